package io.ringsim.scenario.hosts;

import io.ringsim.check.CheckResult;
import io.ringsim.check.CheckTally;
import io.ringsim.data.Amounts;
import io.ringsim.data.Partition;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.hosts.HostClients.Mutation;
import io.ringsim.spi.LocalStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The acknowledged writes and deletes that replicas must have once the hints are delivered. A replica is owed a write if
 * it was a replica in the coordinator's view and still is one, and if the coordinator ran long enough to store a hint.
 */
final class OwedWrites {
    /** The time that a coordinator needs to time out on a replica and fsync the hint. */
    private static final Duration HINTING = Duration.ofSeconds(5);

    private record Copy(NodeId replica, String table, int key) {}

    private final Fleet fleet;
    private final Map<Copy, Mutation> missing = new LinkedHashMap<>();
    private final CheckTally tally = new CheckTally();

    /** Determines what the replicas of a settled ring are owed. */
    OwedWrites(Fleet fleet, List<Mutation> mutations, Function<String, TableHistory> tables, Duration now) {
        this.fleet = fleet;
        var reference = fleet.members().get(0);
        for (var mutation : mutations) {
            var call = mutation.call();
            var table = tables.apply(call.table());
            if (!call.isAcknowledged() || table.mayBeCleared(call)) {
                continue;
            }
            var coordinator = fleet.hostOf(call.via());
            var excuse = table.replicaExcuse(call, now);
            if (excuse.isPresent()) {
                tally.skip(excuse.get());
            } else if (!coordinator.isMember()
                    || coordinator.wasInterrupted(call.start(), call.end().plus(HINTING))) {
                tally.skip("writes whose coordinator was removed, or stopped or paused before it could store hints");
            } else {
                reference.replicas(reference.nodes().get(0), call.key()).stream()
                        .filter(mutation.replicas()::contains)
                        .forEach(replica -> missing.merge(
                                new Copy(replica, call.table(), call.key()),
                                mutation,
                                (one, other) -> one.timestamp() > other.timestamp() ? one : other));
            }
        }
        tally.examined(missing.size());
    }

    boolean areDelivered() {
        return missing.isEmpty();
    }

    /** Starts to read the missing copies from the replicas' stores. The results arrive as the simulation runs. */
    void poll() {
        new LinkedHashMap<>(missing)
                .forEach((copy, owed) -> fleet.hostOf(copy.replica())
                        .readLocally(copy.replica(), copy.table(), copy.key(), outcome -> {
                            if (outcome instanceof LocalStore.Rows rows
                                    && newest(rows.partition()) >= owed.timestamp()) {
                                missing.remove(copy);
                            }
                        }));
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
        var byReplica = new TreeMap<NodeId, List<Mutation>>();
        missing.forEach((copy, owed) -> byReplica
                .computeIfAbsent(copy.replica(), any -> new ArrayList<>())
                .add(owed));
        byReplica.forEach((replica, owed) ->
                result.violation(replica + " never receives writes that it missed (" + Amounts.count(owed.size(), "row")
                        + "; the first: " + owed.get(0).call() + ")"));
        return result.result();
    }
}
