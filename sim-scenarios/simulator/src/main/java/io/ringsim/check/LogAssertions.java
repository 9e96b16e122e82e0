package io.ringsim.check;

import io.ringsim.coordinator.StorageMessage;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory.Link;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Assertion;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asserts the rules of the metadata log that a node cannot assert by itself, because they concern several nodes or the data
 * that has really been fsynced. An entry counts as chosen as soon as any node reports it as committed.
 */
public final class LogAssertions implements RingObserver, NetworkObserver {
    /** An entry that the voters have chosen, and the ring view that derives from it. */
    private record Chosen(ClusterMetadata entry, RingView view) {}

    private final RingInspector ring;
    private final ChangeAssertions changes;
    private final Map<Link, Chosen> chosenEntries = new TreeMap<>();
    private final Map<NodeId, SavedMetadata> metadataOnDisk = new TreeMap<>();

    /** The nodes that have fsynced their acceptance of each entry as voters. */
    private final Map<Link, Set<NodeId>> acceptors = new TreeMap<>();

    /** Whether the nodes report their entries and fsyncs, which custom subsystems need not do. */
    private boolean hasReports;

    /**
     * Creates the observer of a ring.
     *
     * @param isStrict whether all nodes use consistent range movement
     */
    public LogAssertions(RingInspector ring, boolean isStrict) {
        this.ring = ring;
        this.changes = new ChangeAssertions(ring, isStrict);
        for (var node : ring.nodes()) {
            ring.peekState(node)
                    .ifPresent(state -> onStep(
                            node.id(), MetadataStep.LOADED, state.record().metadata()));
        }
    }

    @Override
    public void onMetadata(Duration now, NodeId node, MetadataStep step, SavedMetadata state) {
        hasReports = true;
        onStep(node, step, state);
    }

    /**
     * Records the node's committed entry as chosen. If the state was loaded or saved, also records it as the contents of the
     * node's disk. If the node has learned of its own departure, asserts that it no longer acts as a member.
     */
    private void onStep(NodeId node, MetadataStep step, SavedMetadata state) {
        var entry = state.committed().orElse(null);
        if (entry == null || step == MetadataStep.FAILED) {
            return;
        }
        var link = entry.history().newest();
        if (!chosenEntries.containsKey(link)) {
            var partitioner = ring.design().partitioner();
            onChosen(new Chosen(entry, entry.topology().view(RingView.empty(partitioner))));
        }
        if (step != MetadataStep.LEARNED) {
            metadataOnDisk.put(node, state);
            var accepted = state.vote().accepted().flatMap(Proposal::value);
            if (accepted.isPresent() && state.isVoter(node)) {
                acceptors
                        .computeIfAbsent(accepted.get().history().newest(), any -> new TreeSet<>())
                        .add(node);
            }
        } else if (hasDeparted(node, entry)) {
            boolean isMember = stateOf(node)
                    .filter(nodeState -> nodeState.record().isMember())
                    .isPresent();
            Assertion.DEPARTED_NODE_STOPS.check(!isMember, "%s remains a member after %s", node, entry);
        }
    }

    private static boolean hasDeparted(NodeId node, ClusterMetadata entry) {
        return entry.topology().departureOf(node, /* epochOfNode= */ -1).isPresent()
                && entry.topology().placementOf(node).isEmpty();
    }

    /**
     * Records a chosen entry, and asserts that a majority of the previous entry's voters has accepted it. The first entry of
     * an incarnation of the log is exempt, because it is created without a vote.
     */
    private void onChosen(Chosen next) {
        var history = next.entry().history();
        chosenEntries.put(history.newest(), next);
        boolean isVoted = !history.incarnation().equals(history.newest());
        var previous =
                isVoted ? chosenEntries.get(history.links().get(history.links().size() - 2)) : null;
        if (previous != null) {
            var accepted = acceptors.getOrDefault(history.newest(), new TreeSet<>());
            boolean isMajority = 2 * accepted.size() > previous.entry().voters().size();
            Assertion.VOTERS_CHOOSE_NEXT_ENTRY.check(isMajority, "only %s accepted %s", accepted, next.entry());
        }
        changes.onChosen(next.entry(), next.view());
    }

    private Optional<Node.State> stateOf(NodeId node) {
        return ring.find(node).flatMap(ring::peekState);
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        var saved = metadataOnDisk.get(from);
        if (saved == null || !hasReports) {
            return; // the node has no entry yet, or its subsystems do not report their fsyncs
        }
        if (message instanceof MetadataMessage.Applied applied) {
            Assertion.UNSAVED_EPOCH_NOT_ACKNOWLEDGED.check(
                    applied.epoch() <= saved.epoch(),
                    "%s sends %s with epoch %s on disk",
                    from,
                    applied,
                    saved.epoch());
        } else if (message instanceof MetadataMessage.Reached reached) {
            onBarrierResponse(from, to, reached, saved);
        } else if (message instanceof StorageMessage storage && needsEpoch(storage)) {
            checkEpochStamp(from, storage);
        }
    }

    private void onBarrierResponse(NodeId from, NodeId to, MetadataMessage.Reached reached, SavedMetadata saved) {
        Assertion.BARRIER_WAITS_FOR_FSYNC.check(
                reached.epoch() <= saved.epoch(), "%s sends %s with epoch %s on disk", from, reached, saved.epoch());
        Assertion.SET_ASIDE_PRECEDES_CONFIRMATION.check(
                reached.isBusy() || saved.suspended().isEmpty(), "%s still has %s", from, saved.suspended());
        if (!reached.isBusy()) {
            changes.onConfirmed(from, to, reached.epoch());
        }
        stateOf(from).filter(state -> !state.mode().hasLeft()).ifPresent(state -> checkView(state, reached.epoch()));
    }

    private void checkEpochStamp(NodeId from, StorageMessage message) {
        long stamp = message instanceof StorageMessage.Stamped stamped ? stamped.epoch() : 0;
        long senderEpoch =
                stateOf(from).map(state -> state.knowledge().topologyEpoch()).orElse(0L);
        Assertion.MESSAGES_CARRY_EPOCH.check(
                stamp >= senderEpoch, "%s of %s has epoch %s, not %s", message.kind(), from, stamp, senderEpoch);
    }

    /** Returns whether a message must carry its sender's epoch. Hint delivery and traces do not depend on the ring. */
    private static boolean needsEpoch(StorageMessage message) {
        return !(message instanceof StorageMessage.Hint
                || message instanceof StorageMessage.HintStored
                || message instanceof StorageMessage.StoreTrace);
    }

    /** Asserts that a node that confirms an epoch uses the ring view of that epoch's entry, or of a later entry. */
    private void checkView(Node.State state, long confirmedEpoch) {
        var view = state.knowledge().view();
        var links =
                state.record().metadata().committed().orElseThrow().history().links();
        boolean isDerived = links.stream().anyMatch(link -> link.epoch() >= confirmedEpoch && isViewOf(link, view));
        Assertion.VIEW_DERIVES_FROM_ENTRY.check(
                isDerived, "%s confirms epoch %s with the view %s", state.node(), confirmedEpoch, view);
    }

    private boolean isViewOf(Link link, RingView view) {
        var chosenEntry = chosenEntries.get(link);
        boolean isEqual = chosenEntry != null
                && chosenEntry.view().ring().equals(view.ring())
                && chosenEntry.view().altering().equals(view.altering())
                && chosenEntry.view().futureRings().equals(view.futureRings());
        if (isEqual) {
            // The nodes of a simulation share their rings, so the next comparison ends at their identity.
            chosenEntries.computeIfPresent(link, (any, chosen) -> new Chosen(chosen.entry(), view));
        }
        return isEqual;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    /** Returns the observer for {@link ChangeAssertions}. Register it only if the ring logs its topology changes. */
    RingObserver changeObserver() {
        return (now, event) -> {
            if (hasReports) {
                changes.onEvent(now, event);
            }
        };
    }
}
