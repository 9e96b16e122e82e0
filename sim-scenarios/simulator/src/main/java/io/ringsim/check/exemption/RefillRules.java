package io.ringsim.check.exemption;

import io.ringsim.history.RunHistory;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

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
    public static Optional<Exemption> mayLackRanges(RingInspector ring, NodeId node, boolean lacksOnlyNewRanges) {
        for (var gain : ring.operations()) {
            boolean hasGained = gain.is(Alter.class)
                    ? lacksOnlyNewRanges
                    : gain.is(Join.class) && gain.node().equals(node);
            if (!gain.isBegun() || !hasGained) {
                continue;
            }
            var exemption = missedRefill(ring, node, gain);
            if (exemption.isPresent()) {
                return exemption;
            }
        }
        return Optional.empty();
    }

    /** Returns the exemption for a repair or rebuild that was to fill the gained ranges, but may not have. */
    private static Optional<Exemption> missedRefill(RingInspector ring, NodeId node, TrackedOperation gain) {
        // An alter whose coordinator crashed can take effect after the repair that was to follow it.
        for (var refill : gain.wasInterrupted() ? ring.operations() : unfinishedRefills(ring)) {
            boolean wouldFill =
                    refill.is(Repair.class) || (refill.is(Rebuild.class) && sharesGapsOf(ring, node, refill.node()));
            if (wouldFill && refill.started().compareTo(gain.started()) >= 0) {
                return Optional.of(didNotComplete(refill.isCompleted() ? gain : refill));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns why a node may lack initial data that no repair can bring back, if the scenario accepts documented losses.
     * Each range with missing data needs a cause, and all of its replicas must lack data.
     */
    public static Optional<Exemption> mayHaveLostRanges(
            RunHistory history,
            Keyspace keyspace,
            TokenRing members,
            NodeId node,
            BiPredicate<NodeId, Coverage> lacksData) {
        var reports = history.rings().reports().stream()
                .filter(report -> report.missing().keyspace().equals(keyspace.name()))
                .toList();
        var reported = Coverage.of(reports.stream()
                .flatMap(report -> report.missing().ranges().stream())
                .toList());
        Optional<Exemption> cause = Optional.empty();
        for (var range : keyspace.replication().rangesOf(members, node)) {
            var tokens = Coverage.of(List.of(range));
            if (!lacksData.test(node, tokens)) {
                continue;
            }
            boolean isLost = keyspace.replication().replicas(members, range.right()).stream()
                    .allMatch(replica -> lacksData.test(replica, tokens));
            cause = lacksData.test(node, tokens.minus(reported))
                    ? unstreamedGain(history, keyspace.name())
                    : Optional.of(Rule.REPORTED_MISSING.because(
                            "an operation reported the ranges as missing, and no replica has them"));
            if (!isLost || cause.isEmpty() || !history.allowsDocumentedLoss()) {
                return Optional.empty();
            }
        }
        return cause;
    }

    /** A node that joins without a bootstrap can displace the last replica. So can a death, after an alter has added empty ones. */
    private static Optional<Exemption> unstreamedGain(RunHistory history, String keyspace) {
        var operations = history.operations();
        boolean hasDeath =
                operations.stream().anyMatch(operation -> operation.dead().isPresent());
        return operations.stream()
                .filter(gain -> gain.is(Join.class) || (hasDeath && gain.is(Alter.class) && gain.concerns(keyspace)))
                .findFirst()
                .map(gain -> Rule.NOT_STREAMED.because(
                        "only replicas are left that " + gain.label() + " added without streaming"));
    }

    /** Returns the unfinished repair of one of the given replicas that began after a time. */
    static Optional<Exemption> unfinishedRepair(RingInspector ring, List<NodeId> replicas, Duration since) {
        return unfinishedRefills(ring).stream()
                .filter(repair -> repair.is(Repair.class)
                        && replicas.contains(repair.node())
                        && repair.started().compareTo(since) > 0)
                .findFirst()
                .map(RefillRules::didNotComplete);
    }

    /** Returns why the rows of a snapshot are back after a DROP or TRUNCATE. */
    public static Exemption restoredSnapshot(TrackedOperation load) {
        return Rule.RESTORED_SNAPSHOT.because(load.node() + " loaded a snapshot that has the row");
    }

    private static List<TrackedOperation> unfinishedRefills(RingInspector ring) {
        var last = new TreeMap<String, TrackedOperation>();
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
    private static boolean sharesGapsOf(RingInspector ring, NodeId node, NodeId other) {
        return node.equals(other)
                || ring.streams().entries().stream()
                        .anyMatch(entry -> entry.node().equals(node)
                                && entry.result().peer().equals(other));
    }

    private static Exemption didNotComplete(TrackedOperation operation) {
        return Rule.UNFINISHED_REFILL.because(operation.name() + " " + operation.node() + " did not complete");
    }
}
