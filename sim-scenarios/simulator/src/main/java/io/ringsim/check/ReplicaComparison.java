package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the live rows on the disks of all replicas, with their values and write timestamps. Tombstones are not
 * compared, because each replica purges them at its own time. Replicas that disagree are reconciled by timestamp, as in
 * a read at ALL, and only those that differ from the result are reported.
 */
public final class ReplicaComparison {
    private ReplicaComparison() {}

    /** Returns one violation for each replica and table that differs from the reconciled data. */
    static CheckResult of(RingInspector ring, TokenRing members) {
        var tally = new CheckTally();
        for (var keyspace : ring.keyspaces()) {
            for (var table : ring.design().tablesOf(keyspace.name())) {
                compare(ring, members, keyspace.replication(), table, tally);
            }
        }
        return tally.result();
    }

    private static void compare(
            RingInspector ring, TokenRing members, ReplicationStrategy replication, TableId table, CheckTally tally) {
        // hashes, because the rows of all replicas may not fit into memory
        var hashes = new TreeMap<Key, SortedMap<NodeId, Integer>>();
        var readable = new TreeSet<NodeId>();
        for (var node : members.nodes()) {
            if (!ring.design().hasRows(table) || !(ring.node(node).disk() instanceof RowsNodeDisk disk)) {
                return;
            }
            boolean isRead = disk.scan(
                    table,
                    partition -> hashes.computeIfAbsent(partition.key(), any -> new TreeMap<>())
                            .put(node, liveData(ring, partition).hashCode()));
            if (isRead) {
                readable.add(node);
            } else {
                tally.violation(Violation.of(
                        ViolationKind.FILE_UNREADABLE,
                        node + " cannot read " + table + ", so its rows cannot be compared",
                        node));
            }
        }
        var differences = new TreeMap<NodeId, List<Difference>>();
        hashes.forEach((key, byNode) -> {
            var replicas = replication.replicas(members, key.token()).stream()
                    .filter(readable::contains)
                    .toList();
            tally.examined(1);
            if (replicas.stream()
                            .map(node -> byNode.getOrDefault(node, 0))
                            .distinct()
                            .count()
                    > 1) {
                differences(ring, table, key, replicas)
                        .forEach((node, difference) -> differences
                                .computeIfAbsent(node, any -> new ArrayList<>())
                                .add(difference));
            }
        });
        differences.forEach((node, nodeDifferences) -> {
            var first = nodeDifferences.get(0);
            var location = new DataLocator(ring, members, replication, table)
                    .of(first.key())
                    .sentBy(first.senders(), node);
            tally.violation(Violation.of(
                            ViolationKind.REPLICAS_DIFFER,
                            node + (ring.node(node).isRunning() ? "" : ", which is down,")
                                    + " differs from the other replicas: it lacks the latest write or deletion of "
                                    + Amounts.count(
                                            nodeDifferences.stream()
                                                    .mapToLong(Difference::rows)
                                                    .sum(),
                                            "row") + " in "
                                    + Amounts.count(nodeDifferences.size(), "partition") + " of " + table
                                    + ", starting with the " + (first.isDeleted() ? "deletion" : "write") + " of row "
                                    + name(first.row()) + " of key " + DataLocation.name(first.key()),
                            node)
                    .at(location));
        });
    }

    /**
     * How one replica's copy of a partition differs from the reconciled one.
     *
     * @param rows the number of rows that differ
     * @param row the clustering of one of them
     * @param isDeleted whether the replica missed a deletion in that row, rather than a write
     * @param senders the replicas that have that write or deletion
     */
    private record Difference(Key key, long rows, Bytes row, boolean isDeleted, List<NodeId> senders) {}

    private static SortedMap<NodeId, Difference> differences(
            RingInspector ring, TableId table, Key key, List<NodeId> replicas) {
        var metadata = ring.design().rowMetadata().stream()
                .filter(candidate -> candidate.id().equals(table))
                .findFirst()
                .orElseThrow();
        var held = new TreeMap<NodeId, Partition>();
        for (var node : replicas) {
            held.put(node, ring.node(node).disk().read(table, key).orElseGet(() -> Partition.empty(key)));
        }
        var reconciled = liveData(
                ring,
                held.values().stream()
                        .reduce((one, other) -> reconcile(one, other, metadata))
                        .orElseThrow());
        var differences = new TreeMap<NodeId, Difference>();
        held.forEach((node, partition) -> {
            var replicaCells = liveData(ring, partition);
            var differing = Stream.concat(reconciled.stream(), replicaCells.stream())
                    .filter(cell -> replicaCells.contains(cell) != reconciled.contains(cell))
                    .toList();
            if (differing.isEmpty()) {
                return;
            }
            var cell = differing.get(0);
            boolean isDeleted = replicaCells.contains(cell);
            var senders = held.entrySet().stream()
                    .filter(other -> liveData(ring, reconcile(partition, other.getValue(), metadata))
                                    .contains(cell)
                            != isDeleted)
                    .map(Map.Entry::getKey)
                    .toList();
            long rows = differing.stream()
                    .map(differingCell -> differingCell.get(0))
                    .distinct()
                    .count();
            differences.put(node, new Difference(key, rows, (Bytes) cell.get(0), isDeleted, senders));
        });
        return differences;
    }

    /** Merges two copies, without the rows that a partition or range tombstone of the other copy covers. */
    private static Partition reconcile(Partition one, Partition other, TableMetadata table) {
        return Partition.of(UnfilteredRows.merge(List.of(one.read(table), other.read(table)), table));
    }

    private static String name(Bytes clustering) {
        var text = clustering.toUtf8();
        return text.chars().allMatch(c -> c >= ' ' && c < 127) ? "'" + text + "'" : "0x" + clustering.toHex();
    }

    /** Returns the live cells of a partition, each with its row's clustering. A live row without cells counts as one. */
    public static Set<List<Object>> liveData(RingInspector ring, Partition partition) {
        long now = ring.clock().instant().getEpochSecond();
        var live = new LinkedHashSet<List<Object>>();
        for (var row : Stream.concat(Stream.of(partition.staticRow()), partition.rows().stream())
                .toList()) {
            var cells = row.cells().stream().filter(cell -> cell.isLive(now)).toList();
            cells.forEach(cell -> live.add(List.of(row.clustering(), cell)));
            if (cells.isEmpty() && row.isLive(now)) {
                live.add(List.of(row.clustering()));
            }
        }
        return live;
    }
}
