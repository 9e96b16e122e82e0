package io.ringsim.check;

import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.hardware.NodeDisk;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.hardware.SizedNodeDisk;
import io.ringsim.hardware.TableRows;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.table.TableStore;
import io.ringsim.verdict.DataLocation;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Compares one table on the disk of a node with what the node should have. A table that is known to be corrupt passes. */
final class DiskContents {
    private DiskContents() {}

    /** Finds the initial data that the disk lacks in the ranges that its node replicates. */
    static Optional<DataLocation.Finding> findMissing(NodeDisk disk, TableId table, Coverage owned) {
        if (disk instanceof RowsNodeDisk withRows && withRows.initialRows(table).isPresent()) {
            var rows = withRows.initialRows(table).orElseThrow();
            return withRows.readTable(table, store -> findMissingRows(store, rows, owned));
        }
        return covers(disk.sized(), table, owned)
                ? Optional.empty()
                : Optional.of(DataLocation.Finding.of(
                        "lacks data of " + table, owned, disk.sized().initialDataRanges(table)));
    }

    private static Optional<DataLocation.Finding> findMissingRows(TableStore store, TableRows rows, Coverage owned)
            throws IOException {
        var table = store.table().id();
        var keys = rows.keysIn(owned);
        var missing = new ArrayList<Key>();
        for (var key : keys) {
            if (!rows.isInitialPartition(store.read(PartitionQuery.all(table, key), Tracing.NONE), key)) {
                missing.add(key);
            }
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(DataLocation.Finding.of(
                        "lacks " + missing.size() + " of its " + keys.size() + " rows of " + table
                                + ", starting with key " + DataLocation.nameOf(missing.get(0)),
                        missing.get(0)));
    }

    /**
     * Returns whether a size-only table has its initial data in all owned ranges, or whether that data has expired. A range
     * that is too narrow to hold one byte, such as from token 0 to 100, is not streamed and does not count as missing.
     */
    private static boolean covers(SizedNodeDisk disk, TableId table, Coverage owned) {
        var stored = disk.initialDataRanges(table).intersect(owned);
        var missingWidth = owned.width().subtract(stored.width());
        // The initial data was written before the run, which starts at time 0.
        boolean hasExpired = disk.disk().unexpiredTimes(table).oldest() >= 0;
        return hasExpired || stored.equals(owned) || isBelowOneByte(missingWidth, stored, disk);
    }

    /** Returns whether a width of tokens holds less than one byte, even if all data of the disk were in the stored ranges. */
    private static boolean isBelowOneByte(BigInteger width, Coverage stored, SizedNodeDisk disk) {
        return width.multiply(BigInteger.valueOf(disk.bytes())).compareTo(stored.width()) < 0;
    }

    /** Finds the data that the disk has outside the ranges that its node replicates. */
    static Optional<DataLocation.Finding> findForeign(
            NodeDisk disk, TableId table, Coverage owned, Predicate<Key> isChecked) {
        if (disk instanceof RowsNodeDisk withRows && withRows.hasRows(table)) {
            var keys = new ArrayList<Key>();
            withRows.scan(table, partition -> keys.add(partition.key()));
            return keys.stream()
                    .filter(key -> !owned.contains(key.token()) && isChecked.test(key))
                    .findFirst()
                    .map(key -> DataLocation.Finding.of(
                            "has a row with key " + DataLocation.nameOf(key) + " in " + table
                                    + ", but is not a replica of that key",
                            key));
        }
        var stored = disk.sized().initialDataRanges(table);
        return stored.intersect(owned).equals(stored)
                ? Optional.empty()
                : Optional.of(
                        DataLocation.Finding.of("has data of " + table + " that it does not replicate", stored, owned));
    }

    /** Finds a partition that an index of the table does not list under one of its values. */
    static Optional<DataLocation.Finding> findUnindexed(NodeDisk disk, TableId table, Partitioner partitioner) {
        if (!(disk instanceof RowsNodeDisk withRows)) {
            return Optional.empty();
        }
        var partitions = new ArrayList<Partition>();
        withRows.scan(table, partitions::add);
        return withRows.readTable(table, store -> findUnindexed(store, partitions, partitioner));
    }

    private static Optional<DataLocation.Finding> findUnindexed(
            TableStore store, List<Partition> partitions, Partitioner partitioner) throws IOException {
        var fullScan = RangeQuery.all(store.table().id(), partitioner, Integer.MAX_VALUE);
        for (var index : store.table().indexed()) {
            // Collect the keys that the index should list under each term, and then remove those that it does list.
            var unlisted = new TreeMap<Long, SortedSet<Key>>();
            for (var partition : partitions) {
                LongConsumer addTerm = term ->
                        unlisted.computeIfAbsent(term, any -> new TreeSet<>()).add(partition.key());
                index.forEachTerm(partition.key(), partition.staticRow(), addTerm);
                partition.rows().forEach(row -> index.forEachTerm(partition.key(), row, addTerm));
            }
            for (var term : unlisted.entrySet()) {
                var keys = term.getValue();
                store.read(fullScan.withCandidates(new Candidates.Indexed(index, term.getKey())), Tracing.NONE)
                        .partitions()
                        .forEach(listed -> keys.remove(listed.key()));
                if (!keys.isEmpty()) {
                    return Optional.of(DataLocation.Finding.of(
                            "has a value of " + index.column().toUtf8() + " in key " + DataLocation.nameOf(keys.first())
                                    + ", which its index " + index.name() + " does not list",
                            keys.first()));
                }
            }
        }
        return Optional.empty();
    }
}
