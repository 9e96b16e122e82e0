package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the live rows on the disks of all replicas, with their values and write timestamps. Tombstones are not
 * compared, because each replica purges them at its own time. Replicas that disagree are reconciled by timestamp, as in
 * a read at ALL, and only those that differ from the result are reported.
 */
public final class ReplicaComparison {
    /**
     * A live cell of a partition.
     *
     * @param row the clustering of the cell's row
     * @param cell the cell; empty for a live row that has no live cells
     */
    public record LiveCell(Bytes row, Optional<Cell> cell) {}

    private ReplicaComparison() {}

    /** Returns one violation for each replica and table that differs from the reconciled data. */
    static CheckResult check(RingInspector ring, TokenRing members) {
        var tally = new CheckTally();
        for (var keyspace : ring.keyspaces()) {
            for (var table : ring.design().rowTables()) {
                if (table.id().keyspace().equals(keyspace.name())) {
                    compare(ring, members, keyspace.replication(), table.id(), tally);
                }
            }
        }
        return tally.result();
    }

    /** Compares the hashes of all partitions of a table, and reads again only the partitions whose hashes differ. */
    private static void compare(
            RingInspector ring, TokenRing members, ReplicationStrategy replication, TableId table, CheckTally tally) {
        // Only hashes are kept, because the rows of all replicas may not fit into memory.
        var hashes = new TreeMap<Key, SortedMap<NodeId, Integer>>();
        var readableNodes = new TreeSet<NodeId>();
        for (var node : members.nodes()) {
            if (!(ring.node(node).disk() instanceof RowsNodeDisk disk)) {
                return;
            }
            boolean wasReadable = disk.scan(
                    table,
                    partition -> hashes.computeIfAbsent(partition.key(), any -> new TreeMap<>())
                            .put(node, liveCells(ring, partition).hashCode()));
            if (wasReadable) {
                readableNodes.add(node);
            } else {
                tally.addViolation(Violation.of(
                        ViolationKind.FILE_UNREADABLE,
                        node + " cannot read " + table + ", so its rows cannot be compared",
                        node));
            }
        }

        var differences = new TreeMap<NodeId, List<Difference>>();
        for (var entry : hashes.entrySet()) {
            Key key = entry.getKey();
            var replicas = replication.replicas(members, key.token()).stream()
                    .filter(readableNodes::contains)
                    .toList();
            tally.addExamined(1);
            if (hashesDiffer(entry.getValue(), replicas)) {
                findDifferences(ring, table, key, replicas)
                        .forEach((node, difference) -> differences
                                .computeIfAbsent(node, any -> new ArrayList<>())
                                .add(difference));
            }
        }

        var locator = new DataLocator(ring, members, replication, table);
        differences.forEach((node, nodeDifferences) -> tally.addViolation(violation(locator, node, nodeDifferences)));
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
        long rowCount = differences.stream().mapToLong(Difference::rowCount).sum();
        var message = node + (locator.ring().node(node).isRunning() ? "" : ", which is down,")
                + " differs from the other replicas: it lacks the latest write or deletion of "
                + Amounts.count(rowCount, "row") + " in " + Amounts.count(differences.size(), "partition") + " of "
                + locator.table() + ", starting with the " + (first.isDeleted() ? "deletion" : "write") + " of row "
                + formatClustering(first.row()) + " of key " + DataLocation.nameOf(first.key());
        return Violation.of(ViolationKind.REPLICAS_DIFFER, message, node)
                .withLocation(locator.locate(first.key()).withSender(first.senders(), node));
    }

    /**
     * How one replica's copy of a partition differs from the reconciled one.
     *
     * @param rowCount the number of rows that differ
     * @param row the clustering of one such row, which serves as the example in the message
     * @param isDeleted whether the replica missed a deletion in that row, rather than a write
     * @param senders the replicas that have that write or deletion
     */
    private record Difference(Key key, long rowCount, Bytes row, boolean isDeleted, List<NodeId> senders) {}

    private static SortedMap<NodeId, Difference> findDifferences(
            RingInspector ring, TableId table, Key key, List<NodeId> replicas) {
        var metadata = ring.design().rowMetadata().stream()
                .filter(candidate -> candidate.id().equals(table))
                .findFirst()
                .orElseThrow();
        var copies = new TreeMap<NodeId, Partition>();
        for (var node : replicas) {
            copies.put(node, ring.node(node).disk().read(table, key).orElseGet(() -> Partition.empty(key)));
        }
        var merged = copies.values().stream()
                .reduce((left, right) -> reconcile(left, right, metadata))
                .orElseThrow();
        var expectedCells = liveCells(ring, merged);

        var differences = new TreeMap<NodeId, Difference>();
        for (var copy : copies.entrySet()) {
            var actualCells = liveCells(ring, copy.getValue());
            var wrongCells = Stream.concat(expectedCells.stream(), actualCells.stream())
                    .filter(cell -> actualCells.contains(cell) != expectedCells.contains(cell))
                    .toList();
            if (wrongCells.isEmpty()) {
                continue;
            }
            var example = wrongCells.get(0);
            boolean isDeleted = actualCells.contains(example);
            // The senders are the replicas whose copy would correct the example cell if it were merged into this copy.
            Predicate<Partition> correctsExample = other ->
                    liveCells(ring, reconcile(copy.getValue(), other, metadata)).contains(example) != isDeleted;
            var senders = copies.entrySet().stream()
                    .filter(other -> correctsExample.test(other.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            long rowCount = wrongCells.stream().map(LiveCell::row).distinct().count();
            differences.put(copy.getKey(), new Difference(key, rowCount, example.row(), isDeleted, senders));
        }
        return differences;
    }

    /** Merges two copies, without the rows that a partition or range tombstone of the other copy covers. */
    public static Partition reconcile(Partition copy, Partition other, TableMetadata table) {
        return Partition.of(UnfilteredRows.merge(List.of(copy.read(table), other.read(table)), table));
    }

    private static String formatClustering(Bytes clustering) {
        var text = clustering.toUtf8();
        boolean isPrintableAscii = text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return isPrintableAscii ? "'" + text + "'" : "0x" + clustering.toHex();
    }

    /** Returns the cells of a partition that are live now, starting with those of the static row. */
    public static Set<LiveCell> liveCells(RingInspector ring, Partition partition) {
        long now = ring.clock().instant().getEpochSecond();
        var rows = new ArrayList<>(partition.rows());
        rows.add(0, partition.staticRow());

        var liveCells = new LinkedHashSet<LiveCell>();
        for (var row : rows) {
            var cells = row.cells().stream().filter(cell -> cell.isLive(now)).toList();
            cells.forEach(cell -> liveCells.add(new LiveCell(row.clustering(), Optional.of(cell))));
            if (cells.isEmpty() && row.isLive(now)) {
                liveCells.add(new LiveCell(row.clustering(), Optional.empty()));
            }
        }
        return liveCells;
    }
}
