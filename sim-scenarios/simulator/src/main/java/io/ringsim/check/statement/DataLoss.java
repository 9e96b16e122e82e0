package io.ringsim.check.statement;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The loss of a node's copy of some writes, and of its hints: by a lost disk, a removal, or a power loss before an fsync.
 *
 * @param process the nodes of the process that lost the data, which count as one replica
 * @param from the time from which writes are affected
 * @param streamed the time at which a replacement or removal had streamed the data from all surviving replicas
 * @param repaired the time by which every member had completed a repair that started after the loss
 */
record DataLoss(
        List<NodeId> process, Duration from, Duration at, Optional<Duration> streamed, Optional<Duration> repaired) {
    /**
     * Returns the losses of a run so far.
     *
     * @param streamsFromAll whether a replacement or removal streams each range from all surviving replicas
     */
    static List<DataLoss> of(RunningRing ring, boolean streamsFromAll) {
        var losses = new ArrayList<DataLoss>();
        for (var loss : ring.diskLosses()) {
            losses.add(of(ring, loss.node(), loss.from(), loss.at(), streamsFromAll && loss.isTotal()));
        }
        for (var operation : ring.operations()) {
            operation
                    .dead()
                    .filter(dead -> operation.isBegun())
                    .ifPresent(dead -> losses.add(of(ring, dead, Duration.ZERO, operation.started(), streamsFromAll)));
        }
        return losses;
    }

    private static DataLoss of(RunningRing ring, NodeId node, Duration from, Duration at, boolean canBeStreamed) {
        var process =
                ring.node(node).sharingProcess().stream().map(RingNode::id).toList();
        var streamed = allDone(
                ring,
                process,
                at,
                (dead, operation) -> canBeStreamed
                        && operation.dead().equals(Optional.of(dead))
                        && operation.has(Effect.STREAMS_GAINED_RANGES)
                        && operation.outcome().orElse(null) instanceof Operation.Completed completed
                        && completed.missing().stream()
                                .allMatch(data -> operation.has(Effect.LEAVES) && process.contains(data.replica())));
        var members = ring.members().stream().map(NodeId::new).toList();
        var repaired = allDone(
                ring, members, at, (member, operation) -> operation.node().equals(member) && operation.hasRepaired());
        return new DataLoss(process, from, at, streamed, repaired);
    }

    /** Returns the time by which each node had a matching operation that started at or after the given time. */
    private static Optional<Duration> allDone(
            RunningRing ring, List<NodeId> nodes, Duration since, BiPredicate<NodeId, RingOperation> matches) {
        var ends = nodes.stream()
                .flatMap(node -> ring.operations().stream()
                        .filter(operation -> operation.started().compareTo(since) >= 0 && matches.test(node, operation))
                        .flatMap(operation -> operation.ended().stream())
                        .limit(1))
                .toList();
        return ends.stream().max(Comparator.naturalOrder()).filter(any -> ends.size() == nodes.size());
    }

    /** Returns whether an acknowledged write can be on less than a quorum at the given time. */
    boolean isOpenAt(Duration time) {
        return at.compareTo(time) <= 0
                && Stream.concat(streamed.stream(), repaired.stream()).noneMatch(end -> end.compareTo(time) <= 0);
    }
}
