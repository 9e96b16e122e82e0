package io.ringsim.check.exemption;

import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides whether a gap in the data is the consequence of a repair or rebuild whose last attempt did not complete. The run
 * reports the outcome of that operation, so the gap is not a second defect.
 */
public final class RefillRules {
    private RefillRules() {}

    /**
     * Returns why a node may lack ranges that it gained without streaming, through {@code alter} or a join without a
     * bootstrap.
     *
     * @param lacksOnlyNewRanges whether the node has all ranges of the keyspace's initial replication
     */
    public static Optional<Exemption> mayLackRanges(RunningRing ring, NodeId node, boolean lacksOnlyNewRanges) {
        for (var gain : ring.operations()) {
            boolean hasGained = gain.is(Alter.class)
                    ? lacksOnlyNewRanges
                    : gain.is(Join.class) && gain.node().equals(node);
            if (!gain.isBegun() || !hasGained) {
                continue;
            }
            // An alter whose coordinator crashed can take effect after the repair that was to follow it.
            for (var refill : gain.wasInterrupted() ? ring.operations() : unfinished(ring)) {
                boolean wouldFill = refill.is(Repair.class)
                        || (refill.is(Rebuild.class) && sharesGapsOf(ring, node, refill.node()));
                if (wouldFill && refill.started().compareTo(gain.started()) >= 0) {
                    return Optional.of(didNotComplete(refill.isCompleted() ? gain : refill));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the unfinished repair of one of the given replicas that began after a time. */
    static Optional<Exemption> unfinishedRepair(RunningRing ring, List<NodeId> replicas, Duration since) {
        return unfinished(ring).stream()
                .filter(repair -> repair.is(Repair.class)
                        && replicas.contains(repair.node())
                        && repair.started().compareTo(since) > 0)
                .findFirst()
                .map(RefillRules::didNotComplete);
    }

    private static List<RingOperation> unfinished(RunningRing ring) {
        var last = new TreeMap<String, RingOperation>();
        for (var operation : ring.operations()) {
            if (operation.has(Effect.REFILLS_REPLICAS)) {
                last.put(operation.toString(), operation);
            }
        }
        return last.values().stream()
                .filter(operation -> !operation.isCompleted())
                .toList();
    }

    /** A node that streams from another inherits its gaps. */
    private static boolean sharesGapsOf(RunningRing ring, NodeId node, NodeId other) {
        return node.equals(other)
                || ring.streams().entries().stream()
                        .anyMatch(entry -> entry.node().equals(node)
                                && entry.result().peer().equals(other));
    }

    private static Exemption didNotComplete(RingOperation operation) {
        return Rule.UNFINISHED_REFILL.because(operation.name() + " " + operation.node() + " did not complete");
    }
}
