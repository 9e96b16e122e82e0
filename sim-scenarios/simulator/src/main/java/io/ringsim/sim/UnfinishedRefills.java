package io.ringsim.sim;

import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The repairs and rebuilds that a run has asked for, but whose last attempt did not complete. The run reports their
 * outcomes. A gap that they were to fill is the consequence, and not a second defect.
 */
record UnfinishedRefills(List<RunningOperation> operations) {
    static UnfinishedRefills of(SimulatedRing ring) {
        var last = new TreeMap<String, RunningOperation>();
        ring.operations().stream()
                .filter(operation -> operation.has(Effect.REFILLS_REPLICAS))
                .forEach(operation -> last.put(operation.toString(), operation));
        return new UnfinishedRefills(last.values().stream()
                .filter(operation -> !operation.hasCompleted())
                .toList());
    }

    /**
     * Returns why a node may lack ranges that it gained without streaming, through {@code alter} or a join without a
     * bootstrap. Returns empty if the run had no such operation, or if nothing kept the ranges from being filled.
     */
    static Optional<String> ofRanges(SimulatedRing ring, NodeId node) {
        var gains = ring.operations().stream()
                .filter(operation -> operation.isBegun() && operation.has(Effect.SKIPS_STREAMING))
                .filter(operation -> operation.has(Effect.REASSIGNS_RANGES)
                        || (operation.has(Effect.JOINS) && operation.node().equals(node)))
                .toList();
        // An alter whose coordinator crashed can take effect after the repair that was to follow it.
        var interrupted = gains.stream()
                .filter(gain -> gain.wasInterrupted()
                        && ring.operations().stream()
                                .anyMatch(refill -> refill.has(Effect.REFILLS_REPLICAS)
                                        && refill.started().compareTo(gain.started()) >= 0));
        var refills = of(ring).operations.stream()
                .filter(refill -> !gains.isEmpty()
                        && (refill.is(Repair.class) || refill.node().equals(node)));
        return Stream.concat(interrupted, refills).findFirst().map(UnfinishedRefills::reason);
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

    private static String reason(RunningOperation operation) {
        return operation.name() + " " + operation.node() + " did not complete";
    }
}
