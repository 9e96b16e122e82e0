package io.ringsim.storage;

import io.ringsim.data.TableId;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The faults currently injected into a disk. Fault injection changes them between two steps of a simulation. */
public final class DiskFaults {
    private final SortedMap<TableId, SortedSet<String>> corruptSSTables = new TreeMap<>();
    private int corruptReadsLeft;
    private int corruptWritesLeft;

    private boolean isReadOnly;
    private boolean isFull;

    /** Corrupts the first chunk in each of the next {@code times} reads that start at the beginning of a file. */
    public void corruptNextReads(int times) {
        corruptReadsLeft = times;
    }

    /** Corrupts the next {@code times} incoming files, at their first write. */
    public void corruptNextWrites(int times) {
        corruptWritesLeft = times;
    }

    /** Corrupts the SSTable permanently. */
    public void corruptPermanently(TableId table, String sstable) {
        corruptSSTables.computeIfAbsent(table, any -> new TreeSet<>()).add(sstable);
    }

    /** Makes every write fail, as on a file system that was remounted read-only. {@code false} clears the fault. */
    public void setReadOnly(boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
    }

    public boolean isReadOnly() {
        return isReadOnly;
    }

    /** Makes every write fail because the disk is full. {@code false} clears the fault. */
    public void setFull(boolean isFull) {
        this.isFull = isFull;
    }

    public boolean isFull() {
        return isFull;
    }

    /** Returns whether this read is corrupted. A read at offset 0 uses up one of {@link #corruptNextReads}. */
    public boolean takeReadCorruption(TableId table, String sstable, long offset) {
        if (offset > 0) {
            return false;
        }
        if (corruptSSTables.containsKey(table) && corruptSSTables.get(table).contains(sstable)) {
            return true;
        }
        corruptReadsLeft = Math.max(corruptReadsLeft, 0) - 1;
        return corruptReadsLeft >= 0;
    }

    /** Returns whether this write is corrupted. A write at offset 0 uses up one of {@link #corruptNextWrites}. */
    public boolean takeWriteCorruption(long offset) {
        if (offset > 0) {
            return false;
        }
        corruptWritesLeft = Math.max(corruptWritesLeft, 0) - 1;
        return corruptWritesLeft >= 0;
    }
}
