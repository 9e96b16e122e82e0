package io.ringsim.storage.table;

import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableWriter;

/**
 * The components that all tables of a store share.
 *
 * @param writes orders writes against flushes; every write runs in one of its groups
 * @param work the disk metrics of the store
 * @param writing the options for writing SSTables
 */
public record TableContext(
        Disk disk,
        Io io,
        Clock clock,
        Partitioner partitioner,
        OpOrder writes,
        CommitLogAccess log,
        MemtablePool memory,
        CompactionSettings compaction,
        DiskWorkMetrics work,
        SSTableWriter.Options writing,
        ResourceLimits limits) {

    /** Returns the current time, in seconds since the epoch. */
    long nowSeconds() {
        return clock.instant().getEpochSecond();
    }
}
