package io.ringsim.check.statement;

import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.deployment.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.CheckTally;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The acknowledged writes and deletes that replicas must have once the hints are delivered. A replica is owed a write if
 * it was a replica in the coordinator's view and still is one, and if the coordinator could store a hint.
 */
final class OwedWrites {
    /** The time that a coordinator needs to fsync a hint, after its request to a replica has timed out. */
    private static final Duration HINTING = Duration.ofSeconds(3);

    /**
     * A write or delete.
     *
     * @param timestamp the write timestamp, in microseconds
     * @param replicas the replicas of the row in the coordinator's view, when the request was sent
     */
    record Write(Call call, long timestamp, List<NodeId> replicas) {}

    private record Copy(NodeId replica, TableId table, int id) {}

    private final RunningRing ring;
    private final Health health;
    private final Map<Copy, Write> missing = new LinkedHashMap<>();
    private final CheckTally tally = new CheckTally();

    /** Determines what the replicas of a settled ring are owed. */
    OwedWrites(RunningRing ring, Health health, List<Write> writes, Function<TableId, TableHistory> tables) {
        this.ring = ring;
        this.health = health;
        for (var write : writes) {
            var call = write.call();
            var table = tables.apply(call.table().id());
            if (call.isAcknowledged() && !table.mayBeCleared(call)) {
                table.replicaToleranceReason(call, ring.now())
                        .or(() -> toleranceReason(call))
                        .ifPresentOrElse(tally::skip, () -> owe(write));
            }
        }
        tally.examined(missing.size());
    }

    private Optional<String> toleranceReason(Call call) {
        var coordinator = ring.node(call.via());
        var timeout = coordinator.tuningAt(call.start()).requests().writeRequestTimeout();
        var hinted = call.end().plus(timeout).plus(HINTING);
        if (coordinator.tunings(call.start(), hinted).values().stream()
                .map(tuning -> tuning.requests().hints().window())
                .anyMatch(window -> window.isZero() || health.hadAnyFault(hinted.minus(window)))) {
            return Optional.of("writes for which a replica may have been down for longer than max_hint_window");
        }
        return coordinator.ownsTokens()
                        && coordinator.isRunning()
                        && !health.wasImpaired(call.via(), call.start(), hinted)
                ? Optional.empty()
                : Optional.of("writes whose coordinator is gone, or had a fault before it could store hints");
    }

    private void owe(Write write) {
        var call = write.call();
        for (var replica : replicas(ring, call.via(), call.table().id(), call.key())) {
            if (!write.replicas().contains(replica)) {
                continue;
            }
            if (!ring.node(replica).isRunning() || health.hadDiskFault(replica, call.start(), ring.now())) {
                tally.skip("replicas that are down, or whose disk may have rejected the write");
            } else {
                missing.merge(
                        new Copy(replica, call.table().id(), call.key()),
                        write,
                        (one, other) -> one.timestamp() > other.timestamp() ? one : other);
            }
        }
    }

    /** Returns the replicas of a row in the view of a node; empty if the node is down, or does not know the keyspace. */
    static List<NodeId> replicas(RunningRing ring, NodeId viewer, TableId table, int id) {
        return ring.find(viewer).flatMap(ring::peek).stream()
                .filter(state -> state.knowledge().view().ring().size() > 0)
                .flatMap(state -> state.knowledge().keyspaces().stream()
                        .filter(keyspace -> keyspace.name().equals(table.keyspace()))
                        .flatMap(
                                keyspace -> keyspace
                                        .replication()
                                        .replicas(
                                                state.knowledge().view().ring(),
                                                keyOf(ring, id).token())
                                        .stream()))
                .toList();
    }

    static Key keyOf(RunningRing ring, int id) {
        return Key.of(
                ring.design().partitioner(),
                Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(id).array()));
    }

    /** Reads the missing copies from the replicas' disks, and returns whether all have arrived. */
    boolean areDelivered() {
        missing.entrySet().removeIf(owed -> {
            var copy = owed.getKey();
            var node = ring.node(copy.replica());
            return ring.peek(node)
                    .flatMap(state -> state.schema().table(copy.table()))
                    .flatMap(table -> node.disk().read(table.metadata().id(), keyOf(ring, copy.id())))
                    .filter(partition -> newest(partition) >= owed.getValue().timestamp())
                    .isPresent();
        });
        return missing.isEmpty();
    }

    /** Returns the highest timestamp of a cell or a tombstone. */
    private static long newest(Partition partition) {
        long newest = partition.deletion().markedForDeleteAt();
        for (var row : partition.rows()) {
            newest = Math.max(newest, row.deletion().markedForDeleteAt());
            for (var cell : row.cells()) {
                newest = Math.max(newest, cell.timestamp());
            }
        }
        return newest;
    }

    CheckResult result() {
        var result = new CheckTally().add(tally.result());
        var byReplica = new TreeMap<NodeId, List<Write>>();
        missing.forEach((copy, owed) -> byReplica
                .computeIfAbsent(copy.replica(), any -> new ArrayList<>())
                .add(owed));
        byReplica.forEach((replica, owed) -> result.violation(Violation.of(
                        ViolationKind.WRITE_NOT_DELIVERED,
                        replica + " never receives writes that it missed (" + Amounts.count(owed.size(), "row")
                                + "; the first: " + owed.get(0).call() + ")",
                        replica)
                .withRequests(List.of(owed.get(0).call().ref()))
                .withKeys(owed.stream()
                        .map(write -> String.valueOf(write.call().key()))
                        .toList())));
        return result.result();
    }
}
