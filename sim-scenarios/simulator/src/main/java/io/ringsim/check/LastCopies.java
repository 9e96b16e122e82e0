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
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that no topology change has lost the last copy of an acknowledged, live row. The other checks excuse such a loss
 * with the death of a node, whereas this one asks whether a surviving member once had the row.
 */
public record LastCopies(RunHistory history) {

    /** Checks the initial rows and the given writes, in a settled ring that has lost a node or moved ranges without streaming. */
    public CheckResult check(Supplier<List<AcknowledgedWrite>> liveWrites) {
        var ring = history.ring();
        var tally = new CheckTally();
        boolean mayHaveLostCopies = ring.storesRows()
                && ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG
                && history.operations().stream()
                        .anyMatch(operation -> operation.dead().isPresent() || operation.has(Effect.SKIPS_STREAMING));
        if (mayHaveLostCopies) {
            history.rings().watch();
            for (var write : Stream.concat(initialRows().stream(), liveWrites.get().stream())
                    .toList()) {
                tally.examined(1);
                findLostCopy(write).ifPresent(tally::violation);
            }
        }
        return tally.result();
    }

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
                        Optional.empty(),
                        Duration.ZERO,
                        Duration.ZERO,
                        replicas,
                        replicas,
                        copy -> rows.isIn(copy, key)));
            }
        }
        return writes;
    }

    private Optional<Violation> findLostCopy(AcknowledgedWrite write) {
        // A quorum of one or two replicas is all of them.
        boolean needsAll = write.acknowledgedBy().isEmpty()
                && write.isOnQuorum()
                && write.sentTo().size() <= 2;
        var holder = (needsAll ? write.sentTo() : write.acknowledgedBy())
                .stream().filter(node -> isIntact(node, write)).findFirst();
        if (holder.isEmpty() || write.survives(history)) {
            return Optional.empty();
        }
        var node = holder.get();
        var partition = write.partition();
        boolean isKept =
                diskOf(node).contents(partition).map(write.isIn()::test).orElse(true)
                        || diskOf(node).hasInOldCopy(partition, write.isIn());
        boolean isOnlySurvivor = history.rings().replicas(partition).contains(node)
                && history.rings().replicasSince(write.began(), partition).stream()
                        .flatMap(List::stream)
                        .allMatch(other -> other.equals(node) || isEvicted(other));
        if (isKept && !isOnlySurvivor) {
            return Optional.empty();
        }

        var message = node + (isKept ? " does not serve" : " has deleted") + " its copy of key "
                + DataLocation.name(partition.key()) + " of " + partition.table() + ", which no other replica has";
        return Optional.of(Violation.of(ViolationKind.LAST_COPY_LOST, message, node));
    }

    /** Returns whether neither a fault nor the operator has taken a write from a member. */
    private boolean isIntact(NodeId node, AcknowledgedWrite write) {
        boolean isCleanedUp = history.operations().stream()
                .anyMatch(operation -> operation.is(Cleanup.class)
                        && operation.node().equals(node)
                        && operation.ended().orElse(write.began()).compareTo(write.began()) >= 0);
        return history.rings().latest().isMember(node)
                && !isCleanedUp
                && history.losses().of(node, Loss.Kind.DISK_LOSS, write.began()).isEmpty()
                && history.losses().of(node, Loss.Kind.POWER_LOSS, write.began()).stream()
                        .noneMatch(loss -> loss.hasDestroyed(write.partition(), write.isIn()));
    }

    private boolean isEvicted(NodeId node) {
        return !history.rings().latest().isMember(node)
                && history.operations().stream()
                        .anyMatch(operation -> operation.dead().equals(Optional.of(node)))
                && history.ring().node(node).mode() != Mode.DECOMMISSIONED;
    }

    private RowsNodeDisk diskOf(NodeId node) {
        return (RowsNodeDisk) history.ring().node(node).disk();
    }
}
