package io.ringsim.check;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.Loss;
import io.ringsim.history.RunHistory;
import io.ringsim.node.Mode;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that no topology change has lost the last copy of an acknowledged, live row. The other checks excuse such a loss
 * with the death of a node, whereas this one asks whether a surviving member once had the row.
 */
public record LastCopies(RunHistory history) {

    /** Checks the initial rows and the given writes, in a settled ring that has lost a node or moved ranges without streaming. */
    public CheckResult check(Supplier<List<AcknowledgedWrite>> liveWrites) {
        var ring = history.ring();
        var tally = new CheckTally();
        boolean isApplicable =
                ring.storesRows() && ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG;
        if (isApplicable && history.operations().stream().anyMatch(LastCopies::mayLoseCopies)) {
            history.rings().startWatching(); // findLostCopy needs the ring views of the nodes
            var writes = new ArrayList<>(initialRows());
            writes.addAll(liveWrites.get());
            for (var write : writes) {
                tally.addExamined(1);
                findLostCopy(write).ifPresent(tally::addViolation);
            }
        }
        return tally.result();
    }

    private static boolean mayLoseCopies(TrackedOperation operation) {
        return operation.deadNode().isPresent() || operation.hasEffect(Effect.SKIPS_STREAMING);
    }

    /** Returns the rows with which the ring started, as writes that all replicas acknowledged at time zero. */
    private List<AcknowledgedWrite> initialRows() {
        var design = history.ring().design();
        var members = design.ring();
        var writes = new ArrayList<AcknowledgedWrite>();
        for (var table : design.rowTables()) {
            var rows = diskOf(design.members().get(0).node())
                    .initialRows(table.id())
                    .orElseThrow();
            var replication = design.replicationOf(table.id().keyspace());
            for (var key : rows.keys()) {
                var replicas = replication.replicas(members, key.token());
                writes.add(new AcknowledgedWrite(
                        new PartitionId(table.id(), key),
                        ConsistencyLevel.ALL,
                        /* coordinator= */ Optional.empty(),
                        /* began= */ Duration.ZERO,
                        /* ended= */ Duration.ZERO,
                        /* acknowledgedBy= */ replicas,
                        /* sentTo= */ replicas,
                        copy -> rows.isInitialPartition(copy, key)));
            }
        }
        return writes;
    }

    /**
     * Returns a violation if the write has not survived, although an intact member once stored it. The member has then either
     * deleted its copy, or is the only surviving replica and does not serve its copy.
     */
    private Optional<Violation> findLostCopy(AcknowledgedWrite write) {
        // The client may not know which replicas acknowledged the write. With at most two replicas, a quorum is all of
        // them.
        boolean isKnownOnAllReplicas = write.acknowledgedBy().isEmpty()
                && write.isOnQuorum()
                && write.sentTo().size() <= 2;
        var knownHolders = isKnownOnAllReplicas ? write.sentTo() : write.acknowledgedBy();
        var holder = knownHolders.stream()
                .filter(node -> shouldStillHave(node, write))
                .findFirst();
        if (holder.isEmpty() || write.survives(history)) {
            return Optional.empty();
        }
        var node = holder.get();
        var partition = write.partition();
        boolean hasCopy =
                diskOf(node).readContents(partition).map(write.isIn()::test).orElse(true)
                        || diskOf(node).hasInOldCopy(partition, write.isIn());
        boolean isOnlySurvivor = history.rings().replicas(partition).contains(node)
                && history.rings().replicasSince(write.began(), partition).stream()
                        .flatMap(List::stream)
                        .allMatch(other -> other.equals(node) || isEvicted(other));
        if (hasCopy && !isOnlySurvivor) {
            return Optional.empty();
        }

        var message = node + (hasCopy ? " does not serve" : " has deleted") + " its copy of key "
                + DataLocation.nameOf(partition.key()) + " of " + partition.table() + ", which no other replica has";
        return Optional.of(Violation.of(ViolationKind.LAST_COPY_LOST, message, node));
    }

    /** Returns whether the node is still a member, and neither a fault nor a cleanup can have removed the write from it. */
    private boolean shouldStillHave(NodeId node, AcknowledgedWrite write) {
        boolean isCleanedUp = history.operations().stream()
                .filter(operation -> operation.hasRequestType(Cleanup.class)
                        && operation.node().equals(node))
                .anyMatch(cleanup -> cleanup.endedAt().orElse(write.began()).compareTo(write.began()) >= 0);
        return history.rings().latestRing().isMember(node) && !isCleanedUp && !isDestroyedByFault(node, write);
    }

    private boolean isDestroyedByFault(NodeId node, AcknowledgedWrite write) {
        boolean hasLostDisk = history.losses()
                .findEmptying(node, write.partition(), write.began())
                .isPresent();
        // No fill records the loss of a copy that a former replica had kept.
        boolean mayHaveRotted = history.faults().anyMatch(fault -> fault.hadImpactOn(Impact.FILES, node))
                && history.rings().replicasSince(write.began(), write.partition()).stream()
                        .anyMatch(replicas -> !replicas.contains(node));
        return hasLostDisk
                || mayHaveRotted
                || history.losses().lossesSince(node, Loss.Kind.POWER_LOSS, write.began()).stream()
                        .anyMatch(loss -> loss.hasDestroyed(write.partition(), write.isIn()));
    }

    /** Returns whether a node was removed or replaced, rather than decommissioned. */
    private boolean isEvicted(NodeId node) {
        return !history.rings().latestRing().isMember(node)
                && history.operations().stream()
                        .anyMatch(operation -> operation.deadNode().equals(Optional.of(node)))
                && history.ring().node(node).mode() != Mode.DECOMMISSIONED;
    }

    private RowsNodeDisk diskOf(NodeId node) {
        return (RowsNodeDisk) history.ring().node(node).disk();
    }
}
