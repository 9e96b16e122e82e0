package io.ringsim.storage.table;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableWriter;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The components that all tables of a store share.
 *
 * @param writes orders writes against flushes; every write runs in one of its groups
 * @param memory the memory budget of all memtables
 * @param caches the memory budget of all key and row caches
 * @param compaction the compaction settings, which can change at runtime
 * @param awaitsStreams tests whether older data of a table may still arrive, so that its tombstones must be kept
 * @param purgesAfterRepair whether replicated tables record their repairs, and purge by them
 * @param replication returns the current replication of a keyspace
 * @param work the disk metrics of the store
 * @param writing the options for writing SSTables
 * @param followsCleanStop whether the store's last stop is known to have left no SSTable that its manifest does not name
 */
public record TableContext(
        Disk disk,
        Io io,
        Clock clock,
        Partitioner partitioner,
        OpOrder writes,
        CommitLogAccess log,
        MemtablePool memory,
        MemoryBudget caches,
        AtomicReference<CompactionSettings> compaction,
        AtomicReference<Predicate<TableId>> awaitsStreams,
        boolean purgesAfterRepair,
        AtomicReference<Function<String, PurgeBounds.Replication>> replication,
        SalvageContext salvage,
        DiskWorkMetrics work,
        SSTableWriter.Options writing,
        ResourceLimits limits,
        boolean followsCleanStop) {

    /** Returns the current time, in seconds since the epoch. */
    long nowSeconds() {
        return clock.instant().getEpochSecond();
    }

    CompactionSettings currentCompaction() {
        return requireNonNull(compaction.get());
    }
}
