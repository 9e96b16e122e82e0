package io.ringsim.storage.engine;

import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.commitlog.SyncMark;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.DiskWorkMetrics;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtablePool;
import io.ringsim.storage.table.PurgeBounds;
import io.ringsim.storage.table.ResourceLimits;
import io.ringsim.storage.table.SalvageContext;
import io.ringsim.storage.table.TableContext;
import io.ringsim.storage.table.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The LSM storage engine of one node: commit log, memtables and SSTables. Reads and writes are thread-safe. Work that
 * blocks on the disk runs on the {@link Io}.
 *
 * <p>{@link WritePath} logs, applies and acknowledges writes, and {@link PeriodicCheck} does the housekeeping. After a crash,
 * {@link RecoveredLog} restores all durable writes from the commit log.
 */
public final class StorageEngine implements Closeable {
    /** The directory of the commit log on the engine's disk. */
    public static final String LOG_DIRECTORY = "commitlog";

    /** The key and row caches of all tables share half as much as the memtables may use, and at least this many bytes. */
    private static final long CACHE_BYTES_MIN = 8 << 20;

    private final EngineSettings settings;
    private final TableContext context;
    private final Tables tables;
    private final CommitLog log;
    private final DiskSpaceSampler sampler;
    private final LogSync sync;
    private final WritePath writePath;
    private final ReplayReport replayReport;
    private final Closeable diskLock;

    /** See {@link #setIdleGate}. */
    private volatile Consumer<Runnable> idleGate = Runnable::run;

    private StorageEngine(
            EngineSettings settings,
            TableContext context,
            RecoveredLog recoveredLog,
            Tables tables,
            ReplayReport replayReport,
            Closeable diskLock) {
        this.settings = settings;
        this.context = context;
        this.tables = tables;
        this.replayReport = replayReport;
        this.diskLock = diskLock;
        this.log = recoveredLog.log();
        this.sampler = new DiskSpaceSampler(context.disk(), log, context.work(), context.memory());
        this.sync = new LogSync(log, context, settings.sync(), this::schedulePeriodic);

        var flushTriggers = new FlushTriggers(settings, context.memory(), tables);
        this.writePath = new WritePath(context, settings, tables, log, sync, sampler, flushTriggers);
        new PeriodicCheck(
                        context,
                        tables,
                        recoveredLog,
                        sampler,
                        flushTriggers,
                        settings.marksSyncedPosition(),
                        this::schedulePeriodic,
                        writePath::isStopped)
                .schedule();
    }

    /**
     * Opens or creates the store on a disk. Deletes unfinished files, opens all SSTables, replays the commit log into
     * memtables, and flushes them. A corrupt SSTable does not fail this call; its table is quarantined.
     *
     * @throws IOException if another store has locked the disk, the commit log is corrupt and the replay policy is
     *     {@code STOP}, or the disk fails
     */
    public static StorageEngine open(
            Disk disk,
            Io io,
            Clock clock,
            Partitioner partitioner,
            List<TableMetadata> schema,
            EngineSettings settings,
            SSTableWriter.Options writing)
            throws IOException {
        return open(disk, io, clock, partitioner, schema, settings, writing, tables -> {});
    }

    /** Opens a store as the other overload does, and passes its tables to a callback before the commit log replay. */
    public static StorageEngine open(
            Disk disk,
            Io io,
            Clock clock,
            Partitioner partitioner,
            List<TableMetadata> schema,
            EngineSettings settings,
            SSTableWriter.Options writing,
            Consumer<Tables> beforeReplay)
            throws IOException {
        var diskLock = disk.lock();
        try {
            var recoveredLog = new RecoveredLog();
            var cleanStop = SyncMark.read(disk, LOG_DIRECTORY).filter(SyncMark::isClosed);
            var context = new TableContext(
                    disk,
                    io,
                    clock,
                    partitioner,
                    new OpOrder(),
                    recoveredLog,
                    new MemtablePool(settings.memory()),
                    new MemoryBudget(Math.max(settings.memory() / 2, CACHE_BYTES_MIN)),
                    new AtomicReference<>(settings.compaction()),
                    new AtomicReference<>(any -> false), // until keepTombstonesWhile, no table awaits streams
                    settings.purgesAfterRepair(),
                    new AtomicReference<>(any -> PurgeBounds.Replication.LOCAL),
                    new SalvageContext(settings.salvagesCorruptTables()),
                    new DiskWorkMetrics(clock),
                    writing,
                    settings.limits(),
                    cleanStop.isPresent());
            var tables = Tables.open(context, schema);
            if (cleanStop.isPresent() && settings.marksSyncedPosition()) {
                cleanStop.get().reopen(disk, LOG_DIRECTORY);
            }
            beforeReplay.accept(tables);

            var report =
                    recoveredLog.recover(disk, LOG_DIRECTORY, partitioner, tables, settings, writing.writeBehind());
            return new StorageEngine(settings, context, recoveredLog, tables, report, diskLock);
        } catch (IOException | RuntimeException failure) {
            diskLock.close();
            throw failure;
        }
    }

    /** Returns the report of the commit log replay at startup. */
    public ReplayReport replayReport() {
        return replayReport;
    }

    public Tables tables() {
        return tables;
    }

    /** Changes the throttle of compactions, within a second also of those in progress. 0 means no limit. */
    public void setCompactionThroughput(long bytesPerSecond) {
        context.compaction()
                .updateAndGet(old -> new CompactionSettings(old.strategy(), old.automatic(), bytesPerSecond));
    }

    /**
     * Returns the store of a table's latest incarnation.
     *
     * @throws IllegalArgumentException if the table does not exist; the message lists the existing tables
     */
    public TableStore table(TableId id) {
        return tables.latest(id).orElseGet(() -> tables.get(id));
    }

    /**
     * Logs and applies a write. If memtable memory is exhausted, the write is queued until a flush frees memory, and
     * the calling thread does not block. A full disk rejects the write with {@link NoSpaceLeftException}.
     */
    public void apply(Mutation mutation, PendingWrite outcome) {
        writePath.apply(mutation, outcome);
    }

    /**
     * Logs and applies a write, and blocks until it is acknowledged.
     *
     * @throws IOException if the write was rejected, or its durability is unknown
     */
    public void applyAndWait(Mutation mutation) throws IOException {
        var result = new CompletableFuture<Optional<IOException>>();
        apply(mutation, new PendingWrite() {
            @Override
            public void onAcknowledged() {
                result.complete(Optional.empty());
            }

            @Override
            public void onRefused(IOException reason) {
                result.complete(Optional.of(reason));
            }
        });
        Optional<IOException> failure = result.join();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /**
     * Runs an action that schedules the next run of a periodic task. The action runs immediately, unless a simulation
     * postpones it through {@link #setIdleGate} while the store is idle.
     */
    public void schedulePeriodic(Runnable schedule) {
        idleGate.accept(schedule);
    }

    /**
     * Lets a simulation postpone the periodic checks and fsyncs of an idle store.
     *
     * @param gate receives each action of {@link #schedulePeriodic}, and must run it once, now or later
     */
    public void setIdleGate(Consumer<Runnable> gate) {
        idleGate = gate;
    }

    /**
     * Records that another component failed to write to the engine's disk, so that the metrics report the disk as
     * failing.
     */
    public void recordDiskFailure(IOException reason) {
        context.work().recordFailure(reason);
    }

    /** Returns the current metrics of the store. Never blocks on the disk. */
    public StoreMetrics metrics() {
        return sampler.metrics(tables, context.memory(), replayReport);
    }

    /** Reads the requested rows of a partition, including tombstones, and records the steps in the trace. */
    public Partition read(PartitionQuery query, Tracing tracing) throws IOException {
        var table = tables.getForRequest(query.table());
        var partition = table.read(query, tracing);
        sync.syncWritesTo(query.key());
        table.observer().onRead(partition);
        return partition;
    }

    /** Reads one page of a token range, and records the steps of an indexed read in the trace. */
    public RangePage read(RangeQuery query, Tracing tracing) throws IOException {
        var table = tables.getForRequest(query.table());
        var page = table.read(query, tracing);
        for (var partition : page.partitions()) {
            sync.syncWritesTo(partition.key());
        }
        table.observer().onRead(query, page);
        return page;
    }

    /** Returns the store's time, in seconds since the epoch. */
    public long nowSeconds() {
        return context.clock().instant().getEpochSecond();
    }

    public Partitioner partitioner() {
        return context.partitioner();
    }

    public ResourceLimits limits() {
        return settings.limits();
    }

    /** Returns true if SSTables that lie entirely within the requested ranges are streamed component by component. */
    public boolean streamsEntireSSTables() {
        return settings.streamEntireSSTables();
    }

    public boolean streamsSurviveSchemaChanges() {
        return settings.streamsSurviveSchemaChanges();
    }

    public boolean rejectsOversizedStreams() {
        return settings.rejectsOversizedStreams();
    }

    /** Sets the task that frees space when the disk is about to be full. It runs on any thread, and must not block. */
    public void onLowSpace(Runnable reclaim) {
        sampler.onLowSpace(reclaim);
    }

    /** Returns the free space of all data directories, in bytes. Blocks on the disk. */
    public long freeBytesForStreams() throws IOException {
        return context.disk().freeBytesByVolume().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    public boolean isClosed() {
        return writePath.isStopped();
    }

    /** Acknowledges all later writes only after an fsync, whatever the sync mode. */
    public void syncEveryWrite() {
        writePath.syncEveryWrite();
    }

    /** Returns whether no tombstone is purged while older data may still arrive by streaming. */
    public boolean keepsTombstonesForStreams() {
        return settings.keepsTombstonesForStreams();
    }

    /**
     * Keeps compactions from purging the tombstones of a table while older data may still arrive by streaming. Has no
     * effect on system tables, or if {@link #keepsTombstonesForStreams} is false.
     *
     * @param condition tests whether a table still awaits streams; called on the compaction's thread
     */
    public void keepTombstonesWhile(Predicate<TableId> condition) {
        context.awaitsStreams().set(table -> canKeepTombstones(table) && condition.test(table));
    }

    private boolean canKeepTombstones(TableId table) {
        return keepsTombstonesForStreams() && !LocalStore.isSystemTable(table);
    }

    /** Returns whether Paxos state is fsynced and streamed. */
    public boolean protectsPaxosState() {
        return settings.protectsPaxosState();
    }

    /** Returns the total size of all tables, on disk and in memtables, in bytes. */
    public long totalBytes() {
        return tables.diskBytes() + context.memory().usedBytes();
    }

    public CommitLog log() {
        return log;
    }

    /**
     * Closes all files and releases the disk lock, without flushing: the commit log has all memtable data. All
     * {@link Io} tasks of the engine must have finished.
     */
    @Override
    public void close() throws IOException {
        writePath.stop();
        try {
            log.close();
            if (settings.marksSyncedPosition()) {
                markStopped();
            }
            tables.updateInventory(log.inventory());
        } finally {
            tables.close();
            diskLock.close();
        }
    }

    private void markStopped() throws IOException {
        if (tables.all().stream().anyMatch(TableStore::mayHaveUnrecordedSSTables)) {
            log.markSynced();
        } else {
            log.markClosed();
        }
    }
}
