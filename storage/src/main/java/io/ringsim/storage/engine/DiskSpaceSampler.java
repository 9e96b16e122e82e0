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
    private volatile Space space = new Space(Long.MAX_VALUE, new LogUsage(0, 0), false);

    DiskSpaceSampler(Disk disk, CommitLog log, DiskWorkMetrics work) {
        this.disk = disk;
        this.log = log;
        this.work = work;
        measure();
    }

    void measure() {
        try {
            long free = disk.freeBytes();
            if (space.isFull() && free >= Reserve.FREE_MIN) {
                work.recovered();
            }
            space = new Space(free, log.usage(), free < Reserve.FREE_MIN && Reserve.exists(disk));
        } catch (IOException failed) {
            work.failed(failed);
        }
    }

    /** Returns whether writes must leave the free space to the {@link Reserve}. Blocks on the disk only if it was full. */
    boolean isFull() {
        if (space.isFull()) {
            measure();
        }
        return space.isFull();
    }

    StoreMetrics metrics(Tables tables, MemtablePool memory, ReplayReport replayed) {
        var quarantined = new TreeMap<TableId, String>();
        long bytes = 0;
        int sstables = 0;
        for (var table : tables.all()) {
            bytes += table.diskBytes();
            sstables += table.liveSSTables().size();
            table.quarantined()
                    .ifPresent(corrupt -> quarantined.put(table.table().id(), String.valueOf(corrupt.getMessage())));
        }
        var measured = space;
        return new StoreMetrics(
                measured.freeBytes(),
                measured.log(),
                bytes,
                sstables,
                memory.used(),
                work.totals(),
                quarantined,
                replayed.corrupt());
    }
}
