package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads what the memtables and SSTables of an open table contain for one key, without affecting the simulation. */
final class StoredPartition {
    /**
     * The difference between two sets of live SSTables. SSTables without data for the key are left out.
     *
     * @param added the key's data in each SSTable that has become live
     * @param removed the key's data in each SSTable that is no longer live
     */
    record SSTableChange(SortedMap<SSTableId, Partition> added, SortedMap<SSTableId, Partition> removed) {}

    private final Key key;
    private final TableStore store;
    private final SimulatedDisk disk;
    private final SortedSet<SSTableId> corruptSSTables = new TreeSet<>();

    /** The key's data in each live SSTable that has been read. */
    private SortedMap<SSTableId, Optional<Partition>> dataBySSTable = new TreeMap<>();

    StoredPartition(Key key, TableStore store, SimulatedDisk disk) {
        this.key = key;
        this.store = store;
        this.disk = disk;
    }

    /** Reads the SSTables that have become live since the previous call, and forgets those that no longer are. */
    SSTableChange refreshSSTables() {
        var live = new TreeMap<SSTableId, Optional<Partition>>();
        for (var sstable : store.liveSSTables()) {
            var cached = dataBySSTable.get(sstable.id());
            if (sstable.isLive(key)) {
                live.put(sstable.id(), cached == null ? disk.inspect(() -> find(sstable)) : cached);
            }
        }
        var change = new SSTableChange(onlyIn(live, dataBySSTable), onlyIn(dataBySSTable, live));
        dataBySSTable = live;
        return change;
    }

    /** Returns the SSTables that could not be read. The caller must not modify the set. */
    SortedSet<SSTableId> corruptSSTables() {
        return corruptSSTables;
    }

    /** Returns the key's data in the memtables, and in the SSTables as of the last {@link #refreshSSTables}. */
    List<Partition> versions() {
        var versions = new ArrayList<>(store.memtableVersions(key));
        dataBySSTable.values().forEach(version -> version.ifPresent(versions::add));
        return versions;
    }

    /**
     * Finds the key's data in an SSTable, and records the SSTable as corrupt if it cannot be read. Uses a scan, because a
     * point lookup would replace the thread's cached chunk, and so change the disk times of the run.
     */
    private Optional<Partition> find(SSTableReader sstable) {
        if (!sstable.mayContain(key)) {
            return Optional.empty();
        }
        try {
            for (var partitions = sstable.scan(List.of()); partitions.hasNext(); ) {
                var partition = partitions.next();
                if (partition.key().compareTo(key) >= 0) {
                    return partition.key().equals(key) ? Optional.of(Partition.of(partition)) : Optional.empty();
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            corruptSSTables.add(sstable.id());
        }
        return Optional.empty();
    }

    StoredValues mergedValues(Collection<Partition> versions) {
        return StoredValues.of(Partition.of(merge(versions)));
    }

    /** Merges versions of the partition. Two empty sources are added, because fewer would keep shadowed data. */
    UnfilteredRows merge(Collection<Partition> versions) {
        var sources = new ArrayList<>(List.of(
                UnfilteredRows.empty(key, /* reversed= */ false), UnfilteredRows.empty(key, /* reversed= */ false)));
        versions.forEach(version -> sources.add(version.read(store.table())));
        return UnfilteredRows.merge(sources, store.table());
    }

    /** Returns the key's data in those of the SSTables that are not among the others. */
    private static SortedMap<SSTableId, Partition> onlyIn(
            SortedMap<SSTableId, Optional<Partition>> dataBySSTable,
            SortedMap<SSTableId, Optional<Partition>> otherSSTables) {
        var difference = new TreeMap<SSTableId, Partition>();
        for (var entry : dataBySSTable.entrySet()) {
            if (entry.getValue().isPresent() && !otherSSTables.containsKey(entry.getKey())) {
                difference.put(entry.getKey(), entry.getValue().get());
            }
        }
        return difference;
    }
}
