package io.ringsim.storage;

import io.ringsim.data.TableId;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The faults currently injected into a disk. Fault injection changes them between two steps of a simulation. */
public final class DiskFaults {
    private final SortedMap<TableId, SortedSet<String>> corruptSSTables = new TreeMap<>();
    private int corruptReads;
    private int corruptWrites;

    private boolean readOnly;
    private boolean full;

    /** Corrupts the first chunk in each of the next {@code times} reads that start at the beginning of a file. */
    public void corruptNextReads(int times) {
        corruptReads = times;
    }

    /** Corrupts the next {@code times} incoming files, at their first write. */
    public void corruptNextWrites(int times) {
        corruptWrites = times;
    }

    /** Corrupts the SSTable permanently. */
    public void corruptPermanently(TableId table, String sstable) {
        corruptSSTables.computeIfAbsent(table, any -> new TreeSet<>()).add(sstable);
    }

    /** Makes every write fail, as on a file system that was remounted read-only. {@code false} clears the fault. */
    public void readOnly(boolean broken) {
        readOnly = broken;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Makes every write fail because the disk is full. {@code false} clears the fault. */
    public void full(boolean full) {
        this.full = full;
    }

    public boolean isFull() {
        return full;
    }

    public boolean corruptsRead(TableId table, String sstable, long offset) {
        if (offset > 0) {
            return false;
        }
        if (corruptSSTables.containsKey(table) && corruptSSTables.get(table).contains(sstable)) {
            return true;
        }
        corruptReads = Math.max(corruptReads, 0) - 1;
        return corruptReads >= 0;
    }

    public boolean corruptsWrite(long offset) {
        if (offset > 0) {
            return false;
        }
        corruptWrites = Math.max(corruptWrites, 0) - 1;
        return corruptWrites >= 0;
    }
}
