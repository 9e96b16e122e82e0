package io.ringsim.check.exemption;

import io.ringsim.check.DataLocator;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The repairs and rebuilds that a run has asked for, but whose last attempt did not complete. The run reports their
 * outcomes. A gap that they were to fill is the consequence, and not a second defect.
 */
public record UnfinishedRefills(List<RingOperation> operations) {
    static UnfinishedRefills of(RunningRing ring) {
        var last = new TreeMap<String, RingOperation>();
        ring.operations().stream()
                .filter(operation -> operation.has(Effect.REFILLS_REPLICAS))
                .forEach(operation -> last.put(operation.toString(), operation));
        return new UnfinishedRefills(last.values().stream()
                .filter(operation -> !operation.isCompleted())
                .toList());
    }

    /**
     * Returns why a node may lack ranges of a table that it gained without streaming, through {@code alter} or a join
     * without a bootstrap. Returns empty if it lacks other ranges, or if nothing kept the ranges from being filled.
     */
    public static Optional<String> ofRanges(DataLocator table, NodeId node) {
        var ring = table.ring();
        var formerRanges = Coverage.of(table.firstReplication().rangesOf(table.members(), node));
        boolean lacksOnlyNewRanges = table.missing(node, formerRanges).isEmpty();
        return ring.operations().stream()
                .filter(RingOperation::isBegun)
                .filter(gain -> gain.is(Alter.class)
                        ? lacksOnlyNewRanges
                        : gain.is(Join.class) && gain.node().equals(node))
                .flatMap(gain -> {
                    // An alter whose coordinator crashed can take effect after the repair that was to follow it.
                    var candidates = gain.wasInterrupted() ? ring.operations() : of(ring).operations;
                    return candidates.stream()
                            .filter(refill -> refill.is(Repair.class)
                                    || (refill.is(Rebuild.class) && sharesGapsOf(ring, node, refill.node())))
                            .filter(refill -> refill.started().compareTo(gain.started()) >= 0)
                            .map(refill -> reason(refill.isCompleted() ? gain : refill));
                })
                .findFirst();
    }

    /** A node that streams from another inherits its gaps. */
    private static boolean sharesGapsOf(RunningRing ring, NodeId node, NodeId other) {
        return node.equals(other)
                || ring.streams().entries().stream()
                        .anyMatch(entry -> entry.node().equals(node)
                                && entry.result().peer().equals(other));
    }

    /** Returns the unfinished repair of one of the given replicas that began after the given time, as a reason. */
    Optional<String> ofKey(List<NodeId> replicas, Duration since) {
        return operations.stream()
                .filter(repair -> repair.is(Repair.class)
                        && replicas.contains(repair.node())
                        && repair.started().compareTo(since) > 0)
                .findFirst()
                .map(UnfinishedRefills::reason);
    }

    private static String reason(RingOperation operation) {
        return operation.name() + " " + operation.node() + " did not complete";
    }
}
