package io.ringsim.storage.engine;

import io.ringsim.data.TableId;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.LogUsage;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.table.DiskWorkMetrics;
import io.ringsim.storage.table.MemtablePool;
import java.io.IOException;
import java.util.TreeMap;

/**
 * Samples the used and free disk space of a store. Sampling may block on the disk, so it runs periodically. The latest
 * metrics can be read at any time without blocking.
 */
final class DiskSpaceSampler {
    private record Space(long freeBytes, LogUsage log, boolean isFull) {}

    private final Disk disk;
    private final CommitLog log;
    private final DiskWorkMetrics work;
    private final MemtablePool memory;
    private volatile Runnable reclaim = () -> {};
    private volatile Space space = new Space(Long.MAX_VALUE, new LogUsage(0, 0), false);

    DiskSpaceSampler(Disk disk, CommitLog log, DiskWorkMetrics work, MemtablePool memory) {
        this.memory = memory;
        this.disk = disk;
        this.log = log;
        this.work = work;
        measure();
    }

    /**
     * Takes a new sample. Clears the recorded disk failure if a full disk has regained free space. Blocks on the disk.
     */
    void measure() {
        try {
            long free = disk.freeBytes();
            if (work.takeRanOutOfSpace() || free < neededBytes(free)) {
                reclaim.run();
            }
            if (space.isFull() && free >= Reserve.FREE_MIN) {
                work.clearFailure();
            }
            space = new Space(free, log.usage(), free < Reserve.FREE_MIN && Reserve.exists(disk));
        } catch (IOException failure) {
            work.recordFailure(failure);
        }
    }

    void onLowSpace(Runnable task) {
        reclaim = task;
    }

    /** Returns the space for the memtables, and for two more intervals in which the disk fills as fast as in the last one. */
    private long neededBytes(long free) {
        long consumed = space.freeBytes() == Long.MAX_VALUE ? 0 : Math.max(0, space.freeBytes() - free);
        return 2 * (Reserve.FREE_MIN + consumed) + memory.usedBytes();
    }

    /**
     * Returns whether the disk is so full that writes must be rejected, to keep the remaining space for the {@link
     * Reserve}. If the latest sample found the disk full, takes a new sample first, which blocks on the disk.
     */
    boolean isFull() {
        if (space.isFull()) {
            measure();
        }
        return space.isFull();
    }

    /** Combines the latest sample with the current sizes of the tables and memtables. */
    StoreMetrics metrics(Tables tables, MemtablePool memory, ReplayReport replayReport) {
        var quarantined = new TreeMap<TableId, String>();
        long bytes = 0;
        int sstables = 0;
        for (var table : tables.all()) {
            bytes += table.diskBytes();
            sstables += table.liveSSTables().size();
            table.availability()
                    .quarantineReason()
                    .ifPresent(reason -> quarantined.put(table.table().id(), reason));
        }
        var sample = space;
        return new StoreMetrics(
                sample.freeBytes(),
                sample.log(),
                bytes,
                sstables,
                memory.usedBytes(),
                work.totals(),
                quarantined,
                tables.salvage().hintLosses(),
                replayReport.corrupt());
    }
}
