package io.ringsim.hardware;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.RangeScan;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads directly from the tables of a storage engine, for the inspections of a {@link RowsNodeDisk}. */
final class EngineReads {
    private static final int SCAN_PAGE_PARTITIONS = 1_000;

    private EngineReads() {}

    /** Returns the stored copy of a partition, with its tombstones, or empty if the table is quarantined, corrupt or incomplete there. */
    static Optional<Partition> readCopy(StorageEngine engine, PartitionId partition) throws IOException {
        var store = engine.tables().latest(partition.table());
        if (store.isEmpty() || store.get().availability().isDropped()) {
            return Optional.of(Partition.empty(partition.key()));
        }
        try {
            return store.get().quarantineCause().isPresent()
                    ? Optional.empty()
                    : Optional.of(store.get().readUnpurged(partition.key()));
        } catch (CorruptFileException corrupt) {
            return Optional.empty();
        }
    }

    /** Returns all partitions of a table, or none if the table does not exist. */
    static List<Partition> readAll(StorageEngine engine, TableId table, Partitioner partitioner) throws IOException {
        var partitions = new ArrayList<Partition>();
        var store = engine.tables().find(table);
        if (store.isPresent()) {
            scan(store.get(), partitioner, partitions::add);
        }
        return partitions;
    }

    /** Passes all partitions of a table to the consumer, in token order. */
    static void scan(TableStore store, Partitioner partitioner, Consumer<Partition> consumer) throws IOException {
        var minimum = partitioner.minimum();
        var page = RangeScan.of(new TokenRange(minimum, minimum), SCAN_PAGE_PARTITIONS);
        for (var partitions = store.scan(page); !partitions.isEmpty(); partitions = store.scan(page)) {
            partitions.forEach(consumer);
            page = page.nextPageAfter(partitions.get(partitions.size() - 1).key());
        }
    }

    /**
     * Returns an SSTable's version of a partition. Returns empty if the SSTable lacks the key, or if the key is in its
     * {@linkplain SSTableReader#oldCopy old copy}, which reads ignore.
     */
    static Optional<Partition> readLive(SSTableReader sstable, Key key) throws IOException {
        var entry = sstable.locate(key);
        if (entry.isEmpty() || !sstable.isLive(key)) {
            return Optional.empty();
        }
        return Optional.of(Partition.of(sstable.read(entry.get(), key, List.of(Slice.ALL), /* reversed= */ false)));
    }

    /**
     * Returns whether the {@linkplain SSTableReader#oldCopy old copy} of any SSTable has a version of the partition
     * that passes a test.
     */
    static boolean hasInOldCopy(StorageEngine engine, PartitionId partition, Predicate<Partition> test)
            throws IOException {
        var key = partition.key();
        var sstables = engine.tables()
                .latest(partition.table())
                .map(TableStore::liveSSTables)
                .orElse(List.of());
        for (var sstable : sstables) {
            var entry = sstable.locate(key);
            if (entry.isPresent() && !sstable.isLive(key)) {
                var version = Partition.of(sstable.read(entry.get(), key, List.of(Slice.ALL), /* reversed= */ false));
                if (test.test(version)) {
                    return true;
                }
            }
        }
        return false;
    }
}
