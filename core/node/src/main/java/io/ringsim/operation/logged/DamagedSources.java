package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.maintenance.RepairRequests;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.spi.Recovery;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The steps by which a replacement or removal gets past a corrupt file. It cannot wait for a repair, which needs the dead
 * node. So the source is scrubbed, which turns all its damage into incomplete ranges, and the next stream passes those on.
 */
final class DamagedSources {
    private final OperationContext operation;
    private final Steps steps;
    private final RepairRequests requests;

    /** A scrub finds all corrupt files of a node, so one is enough. */
    private final SortedSet<NodeId> scrubbed = new TreeSet<>();

    private final SortedSet<NodeId> skipped = new TreeSet<>();

    DamagedSources(OperationContext operation, Steps steps) {
        this.operation = operation;
        this.steps = steps;
        this.requests = new RepairRequests(operation, steps);
    }

    /**
     * Scrubs the nodes whose files may have failed the transfers, and continues with {@code retry}. Continues with {@code
     * otherwise} if there is no such failure, or if those nodes have been scrubbed.
     */
    Behavior<Command> scrubOrElse(
            RingKnowledge knowledge, Optional<Failure> failure, List<Transfer> transfers, Next retry, Next otherwise) {
        var suspects = failure.stream()
                .filter(why -> why.cause() == Cause.CORRUPT_REPLICA || why.cause() == Cause.CORRUPT_TRANSFER)
                .flatMap(why -> why.nodes().stream())
                .filter(knowledge.alive(operation.node()).and(node -> !scrubbed.contains(node)))
                .toList();
        var scrubs = transfers.stream()
                .map(Transfer::keyspace)
                .distinct()
                .map(Recovery.Scrub::new)
                .toList();
        if (suspects.isEmpty() || !salvages()) {
            return otherwise.apply(knowledge);
        }
        scrubbed.addAll(suspects);
        Probe.DAMAGED_SOURCE_SCRUBBED.reach();
        steps.report("Verifying the files of " + suspects + ", because a stream has failed on a corrupt file");
        return requests.recover(knowledge, suspects, scrubs, retry, (later, why) -> {
            steps.report("Cannot verify the files: " + why.reason());
            return retry.apply(later);
        });
    }

    private boolean salvages() {
        return operation.settings().rules().has(Improvement.SALVAGES_CORRUPT_TABLES);
    }

    /** Gives up the sources whose sessions have failed on a corrupt file. Returns false if there is no further one. */
    boolean skip(List<SessionResult> sessions) {
        boolean hasNew = skipped.addAll(sessions.stream()
                .filter(session -> session.cause() == FailureCause.CORRUPT_FILE
                        || session.cause() == FailureCause.CORRUPT_TRANSFER)
                .map(SessionResult::peer)
                .toList());
        if (hasNew) {
            steps.report("Continuing without " + skipped + ", whose files are corrupt");
        }
        return hasNew;
    }

    boolean isSkipped(NodeId source) {
        return skipped.contains(source);
    }

    /** Records the missing ranges as incomplete on this node if a source is skipped, which still has most of their writes. */
    Behavior<Command> markUnstreamed(
            RingKnowledge knowledge, List<MissingData> missing, Next next, Steps.OnFailure onFailure) {
        var ranges = missing.stream()
                .map(data -> new KeyspaceRanges(data.keyspace(), data.ranges()))
                .toList();
        return skipped.isEmpty() || ranges.isEmpty() || !salvages()
                ? next.apply(knowledge)
                : requests.recover(
                        knowledge,
                        List.of(operation.node()),
                        List.of(new Recovery.MarkUnstreamed(ranges)),
                        next,
                        onFailure);
    }
}
