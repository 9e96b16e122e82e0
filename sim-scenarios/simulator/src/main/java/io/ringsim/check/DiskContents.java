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
    static Optional<DataLocation.Finding> missing(NodeDisk disk, TableId table, Coverage owned) {
        if (disk instanceof RowsNodeDisk withRows && withRows.initialRows(table).isPresent()) {
            var rows = withRows.initialRows(table).orElseThrow();
            return withRows.readTable(table, store -> missingRows(store, rows, owned));
        }
        return covers(disk.sized(), table, owned)
                ? Optional.empty()
                : Optional.of(DataLocation.Finding.of(
                        "lacks data of " + table, owned, disk.sized().held(table)));
    }

    private static Optional<DataLocation.Finding> missingRows(TableStore store, TableRows rows, Coverage owned)
            throws IOException {
        var table = store.table().id();
        var keys = rows.keysIn(owned);
        var missing = new ArrayList<Key>();
        for (var key : keys) {
            if (!rows.isIn(store.read(PartitionQuery.all(table, key), Tracing.NONE), key)) {
                missing.add(key);
            }
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(DataLocation.Finding.of(
                        "lacks " + missing.size() + " of its " + keys.size() + " rows of " + table
                                + ", starting with key " + DataLocation.name(missing.get(0)),
                        missing.get(0)));
    }

    /** A range too narrow to hold one byte, such as from token 0 to 100, is not streamed and does not count as missing. */
    private static boolean covers(SizedNodeDisk disk, TableId table, Coverage owned) {
        var held = disk.held(table).intersect(owned);
        var lacking = owned.width().subtract(held.width());
        boolean hasExpired = disk.disk().unexpired(table).oldest() >= 0;
        return hasExpired
                || held.equals(owned)
                || lacking.multiply(BigInteger.valueOf(disk.bytes())).compareTo(held.width()) < 0;
    }

    /** Finds the data that the disk has outside the ranges that its node replicates. */
    static Optional<DataLocation.Finding> foreign(
            NodeDisk disk, TableId table, Coverage owned, Predicate<Key> isChecked) {
        if (disk instanceof RowsNodeDisk withRows && withRows.hasRows(table)) {
            var keys = new ArrayList<Key>();
            withRows.scan(table, partition -> keys.add(partition.key()));
            return keys.stream()
                    .filter(key -> !owned.contains(key.token()) && isChecked.test(key))
                    .findFirst()
                    .map(key -> DataLocation.Finding.of(
                            "has a row with key " + DataLocation.name(key) + " in " + table
                                    + ", but is not a replica of that key",
                            key));
        }
        var held = disk.sized().held(table);
        return held.intersect(owned).equals(held)
                ? Optional.empty()
                : Optional.of(
                        DataLocation.Finding.of("has data of " + table + " that it does not replicate", held, owned));
    }

    /** Finds a partition that an index of the table does not list under one of its values. */
    static Optional<DataLocation.Finding> unindexed(NodeDisk disk, TableId table, Partitioner partitioner) {
        if (!(disk instanceof RowsNodeDisk withRows)) {
            return Optional.empty();
        }
        var partitions = new ArrayList<Partition>();
        withRows.scan(table, partitions::add);
        return withRows.readTable(table, store -> unindexed(store, partitions, partitioner));
    }

    private static Optional<DataLocation.Finding> unindexed(
            TableStore store, List<Partition> partitions, Partitioner partitioner) throws IOException {
        var fullScan = RangeQuery.all(store.table().id(), partitioner, Integer.MAX_VALUE);
        for (var index : store.table().indexed()) {
            var unlisted = new TreeMap<Long, SortedSet<Key>>();
            for (var partition : partitions) {
                LongConsumer add = term ->
                        unlisted.computeIfAbsent(term, any -> new TreeSet<>()).add(partition.key());
                index.termsOf(partition.key(), partition.staticRow(), add);
                partition.rows().forEach(row -> index.termsOf(partition.key(), row, add));
            }
            for (var term : unlisted.entrySet()) {
                var keys = term.getValue();
                store.read(fullScan.among(new Candidates.Indexed(index, term.getKey())), Tracing.NONE)
                        .partitions()
                        .forEach(listed -> keys.remove(listed.key()));
                if (!keys.isEmpty()) {
                    return Optional.of(DataLocation.Finding.of(
                            "has a value of " + index.column().toUtf8() + " in key " + DataLocation.name(keys.first())
                                    + ", which its index " + index.name() + " does not list",
                            keys.first()));
                }
            }
        }
        return Optional.empty();
    }
}
