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
        for (var entry : hashes.entrySet()) {
            Key key = entry.getKey();
            var replicas = replication.replicas(members, key.token()).stream()
                    .filter(readable::contains)
                    .toList();
            tally.examined(1);
            if (hashesDiffer(entry.getValue(), replicas)) {
                differences(ring, table, key, replicas)
                        .forEach((node, difference) -> differences
                                .computeIfAbsent(node, any -> new ArrayList<>())
                                .add(difference));
            }
        }

        var locator = new DataLocator(ring, members, replication, table);
        differences.forEach((node, nodeDifferences) -> tally.violation(violation(locator, node, nodeDifferences)));
    }

    /** A replica without the partition has the hash of an empty set of cells, which is 0. */
    private static boolean hashesDiffer(Map<NodeId, Integer> hashes, List<NodeId> replicas) {
        return replicas.stream()
                        .map(node -> hashes.getOrDefault(node, 0))
                        .distinct()
                        .count()
                > 1;
    }

    private static Violation violation(DataLocator locator, NodeId node, List<Difference> differences) {
        var first = differences.get(0);
        long rows = differences.stream().mapToLong(Difference::rows).sum();
        var message = node + (locator.ring().node(node).isRunning() ? "" : ", which is down,")
                + " differs from the other replicas: it lacks the latest write or deletion of "
                + Amounts.count(rows, "row") + " in " + Amounts.count(differences.size(), "partition") + " of "
                + locator.table() + ", starting with the " + (first.isDeleted() ? "deletion" : "write") + " of row "
                + name(first.row()) + " of key " + DataLocation.name(first.key());
        return Violation.of(ViolationKind.REPLICAS_DIFFER, message, node)
                .at(locator.of(first.key()).sentBy(first.senders(), node));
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
        var copies = new TreeMap<NodeId, Partition>();
        for (var node : replicas) {
            copies.put(node, ring.node(node).disk().read(table, key).orElseGet(() -> Partition.empty(key)));
        }
        var reconciled = liveData(
                ring,
                copies.values().stream()
                        .reduce((one, other) -> reconcile(one, other, metadata))
                        .orElseThrow());
        var differences = new TreeMap<NodeId, Difference>();
        copies.forEach((node, partition) -> {
            var replicaCells = liveData(ring, partition);
            var differing = Stream.concat(reconciled.stream(), replicaCells.stream())
                    .filter(cell -> replicaCells.contains(cell) != reconciled.contains(cell))
                    .toList();
            if (differing.isEmpty()) {
                return;
            }
            var cell = differing.get(0);
            boolean isDeleted = replicaCells.contains(cell);
            var senders = new ArrayList<NodeId>();
            for (var other : copies.entrySet()) {
                var merged = liveData(ring, reconcile(partition, other.getValue(), metadata));
                boolean correctsCell = merged.contains(cell) != isDeleted;
                if (correctsCell) {
                    senders.add(other.getKey());
                }
            }

            long rows = differing.stream()
                    .map(differingCell -> differingCell.get(0))
                    .distinct()
                    .count();
            differences.put(node, new Difference(key, rows, (Bytes) cell.get(0), isDeleted, List.copyOf(senders)));
        });
        return differences;
    }

    /** Merges two copies, without the rows that a partition or range tombstone of the other copy covers. */
    private static Partition reconcile(Partition one, Partition other, TableMetadata table) {
        return Partition.of(UnfilteredRows.merge(List.of(one.read(table), other.read(table)), table));
    }

    private static String name(Bytes clustering) {
        var text = clustering.toUtf8();
        boolean isPrintableAscii = text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return isPrintableAscii ? "'" + text + "'" : "0x" + clustering.toHex();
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
