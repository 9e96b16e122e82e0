package io.ringsim.storage.sized;

import io.ringsim.storage.sized.SizedSSTable.Origin;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The SSTables of a TWCS table by time window, without the growing one. It follows each change of the table, so that a
 * {@link CompactionPlan} needs no pass over all SSTables. Not thread-safe.
 */
final class TimeWindows {
    private static final class Window {
        final SortedSet<SizedSSTable> sstables = new TreeSet<>(SizedSSTable::compareBySize);
        int newCount;
        long bytes;
    }

    private final TableLayout layout;
    private final Map<Long, Window> windows = new HashMap<>();

    /** The windows that have a new SSTable and enough SSTables for a compaction, newest first. */
    private final NavigableMap<Long, Window> due = new TreeMap<>(Comparator.reverseOrder());

    private long dueBytes;

    TimeWindows(SizedTable table, TableLayout layout) {
        this.layout = layout;
        table.sstables().forEach(this::add);
    }

    void add(SizedSSTable sstable) {
        update(sstable, 1);
    }

    void remove(SizedSSTable sstable) {
        update(sstable, -1);
    }

    private void update(SizedSSTable sstable, int sign) {
        if (sstable.origin() == Origin.GROWING) {
            return;
        }
        long key = layout.windowOf(sstable.data());
        var window = windows.computeIfAbsent(key, any -> new Window());
        dueBytes -= due.remove(key) == null ? 0 : window.bytes;

        if (sign > 0) {
            window.sstables.add(sstable);
        } else {
            window.sstables.remove(sstable);
        }
        window.newCount += CompactionPlan.isNew(sstable) ? sign : 0;
        window.bytes += sign * sstable.bytes();

        if (window.sstables.isEmpty()) {
            windows.remove(key);
        } else if (window.newCount > 0
                && window.sstables.size()
                        >= CompactionPlan.minInputs(Compaction.TIME_WINDOW, window.sstables.first())) {
            due.put(key, window);
            dueBytes += window.bytes;
        }
    }

    /** Returns the SSTables of each due window but the busy ones, smallest first. Valid until the next change. */
    Iterator<SortedSet<SizedSSTable>> dueExcept(Set<Long> busy) {
        return due.entrySet().stream()
                .filter(window -> !busy.contains(window.getKey()))
                .map(window -> window.getValue().sstables)
                .iterator();
    }

    /** Returns the bytes of {@link #dueExcept}. */
    long dueBytesExcept(Set<Long> busy) {
        return dueBytes
                - busy.stream()
                        .map(due::get)
                        .mapToLong(window -> window == null ? 0 : window.bytes)
                        .sum();
    }
}
