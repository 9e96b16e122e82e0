package io.ringsim.node.log;

import static java.util.Objects.requireNonNull;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Commit;
import io.ringsim.node.log.MetadataProposer.PushTimedOut;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.SchemaOutcome;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Sends chosen entries of the metadata log to nodes, and tracks which of them serve each entry. Runs on the node's actor. */
final class EntryPushes {
    /**
     * A chosen entry that waits for some nodes to serve it.
     *
     * @param late the nodes that went down or timed out
     * @param unconfirmed the nodes that have not acknowledged the entry; tracked separately so that an assertion can
     *     verify that {@code late} omits none of them
     */
    private record Push(
            ClusterMetadata entry,
            SortedSet<NodeId> waitingFor,
            SortedSet<NodeId> late,
            SortedSet<NodeId> unconfirmed,
            SortedMap<NodeId, List<String>> warnings,
            Consumer<SchemaOutcome.Changed> onEnd) {}

    private final MetadataLog.Setup setup;
    private final SortedMap<Long, Push> pushes = new TreeMap<>();

    EntryPushes(MetadataLog.Setup setup) {
        this.setup = setup;
    }

    /**
     * Sends the entry to the nodes.
     *
     * @param number a unique number, which identifies the push and its timer
     * @param onEnd receives the outcome once all nodes serve the entry, went down or timed out
     */
    void start(long number, ClusterMetadata entry, Collection<NodeId> nodes, Consumer<SchemaOutcome.Changed> onEnd) {
        pushes.put(
                number,
                new Push(entry, new TreeSet<>(nodes), new TreeSet<>(), new TreeSet<>(nodes), new TreeMap<>(), onEnd));
        nodes.forEach(node -> setup.send(node, new Commit(entry, /* acknowledge= */ true)));
        setup.mailbox()
                .startSingleTimer(
                        new PushTimedOut(number), setup.settings().requests().rangeRequestTimeout());
    }

    void onApplied(NodeId node, MetadataMessage.Applied applied) {
        for (var push : pushes.values()) {
            long epoch = push.entry().epoch();
            if (epoch <= applied.epoch()) {
                push.waitingFor().remove(node);
                push.unconfirmed().remove(node);
                var warnings = applied.warnings().stream()
                        .filter(warning -> warning.firstEpoch() <= epoch && epoch <= warning.lastEpoch())
                        .map(MetadataMessage.Warning::text);
                push.warnings().putIfAbsent(node, warnings.toList());
            }
        }
        endCompletedPushes();
    }

    void onDown(List<NodeId> nodes) {
        pushes.values().forEach(push -> markLate(push, nodes));
        endCompletedPushes();
    }

    void onTimeout(PushTimedOut timedOut) {
        var push = pushes.get(timedOut.number());
        if (push != null) {
            markLate(push, List.copyOf(push.waitingFor()));
            endCompletedPushes();
        }
    }

    private static void markLate(Push push, List<NodeId> nodes) {
        for (var node : nodes) {
            if (push.waitingFor().remove(node)) {
                push.late().add(node);
            }
        }
    }

    private void endCompletedPushes() {
        for (var number : List.copyOf(pushes.keySet())) {
            var push = requireNonNull(pushes.get(number));
            if (push.waitingFor().isEmpty()) {
                pushes.remove(number);
                setup.mailbox().cancel(new PushTimedOut(number));
                boolean areAllReported = Assertion.LATE_NODES_ARE_REPORTED.check(
                        push.late().containsAll(push.unconfirmed()),
                        "%s lack epoch %s",
                        push.unconfirmed(),
                        push.entry().epoch());
                var late = areAllReported ? push.late() : push.unconfirmed();
                var warnings =
                        push.warnings().values().stream().flatMap(List::stream).toList();
                push.onEnd().accept(new SchemaOutcome.Changed(push.entry().schema(), late, warnings));
            }
        }
    }
}
