package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.SSTableReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * An immutable snapshot of the memtables and SSTables of a table.
 *
 * @param memtables the memtables, oldest first; the last one receives the writes
 * @param sstables the SSTables by descending maximum timestamp
 */
record View(List<Memtable> memtables, List<SSTableReader> sstables) {
    private static final Comparator<SSTableReader> NEWEST_FIRST = Comparator.comparingLong(
                    (SSTableReader sstable) -> sstable.stats().maxTimestamp())
            .reversed()
            .thenComparing(sstable -> sstable.id().generation(), Comparator.reverseOrder());

    View {
        memtables = List.copyOf(memtables);
        sstables = sstables.stream().sorted(NEWEST_FIRST).toList();
    }

    Memtable current() {
        return memtables.get(memtables.size() - 1);
    }

    /** Returns a lower bound of the timestamps that a key has outside the excluded SSTables. Does not read the disk. */
    long oldestTimestamp(Key key, List<SSTableReader> excluded) {
        long oldest = Long.MAX_VALUE;
        for (var memtable : memtables) {
            if (memtable.get(key).isPresent()) {
                oldest = Math.min(oldest, memtable.minTimestamp());
            }
        }
        for (var sstable : sstables) {
            boolean isCandidate = sstable.spans(key) && !excluded.contains(sstable);
            if (isCandidate && sstable.mayContain(key)) {
                oldest = Math.min(oldest, sstable.stats().minTimestamp());
            }
        }
        return oldest;
    }

    /**
     * Returns the SSTables that can be deleted without a compaction. All data of such an SSTable expired before {@code
     * gcBefore}, in seconds since the epoch, and is older than the data of every memtable and of every overlapping
     * SSTable that has not expired. Follows {@code CompactionController.getFullyExpiredSSTables}.
     */
    List<SSTableReader> fullyExpiredSSTables(long gcBefore) {
        return sstables.stream()
                .filter(sstable -> isExpired(sstable, gcBefore) && !mayShadow(sstable, gcBefore))
                .toList();
    }

    private static boolean isExpired(SSTableReader sstable, long gcBefore) {
        return sstable.stats().maxLocalDeletionTime() < gcBefore
                && sstable.oldCopy().isEmpty();
    }

    private boolean mayShadow(SSTableReader expired, long gcBefore) {
        long newest = expired.stats().maxTimestamp();
        for (var other : sstables) {
            boolean overlaps = other.first().compareTo(expired.last()) <= 0
                    && expired.first().compareTo(other.last()) <= 0;
            boolean hasOlderLiveData =
                    !isExpired(other, gcBefore) && other.stats().minTimestamp() <= newest;
            if (overlaps && hasOlderLiveData) {
                return true;
            }
        }
        return memtables.stream().anyMatch(memtable -> memtable.minTimestamp() <= newest);
    }

    View withMemtable(Memtable next) {
        var extended = new ArrayList<>(memtables);
        extended.add(next);
        return new View(extended, sstables);
    }

    View without(Memtable flushed) {
        var rest = new ArrayList<>(memtables);
        rest.remove(flushed);
        return new View(rest, sstables);
    }

    View withReplaced(Collection<SSTableReader> removed, Collection<SSTableReader> added) {
        var changed = new ArrayList<>(sstables);
        changed.removeAll(removed);
        changed.addAll(added);
        return new View(memtables, changed);
    }
}
