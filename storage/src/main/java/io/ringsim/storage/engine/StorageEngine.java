package io.ringsim.storage.engine;

import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.commitlog.MutationTooLargeException;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.DiskWorkMetrics;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtablePool;
import io.ringsim.storage.table.ResourceLimits;
import io.ringsim.storage.table.TableContext;
import io.ringsim.storage.table.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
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
 * <p>A write joins an {@link OpOrder} group, is appended to the commit log, is applied to the memtables, and is
 * acknowledged when the log is as durable as the {@link SyncMode} requires. After a crash, commit log replay restores
 * all durable writes.
 */
public final class StorageEngine implements Closeable {
    /** The directory of the commit log on the engine's disk. */
    public static final String LOG_DIRECTORY = "commitlog";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The key and row caches of all tables share half as much as the memtables may use, and at least this many bytes. */
    private static final long CACHE_BYTES_MIN = 8 << 20;

    private final Disk disk;
    private final RecoveredLog recovered;
    private final DiskWorkMetrics work;
    private final DiskSpaceSampler sampler;
    private final Io io;
    private final EngineSettings settings;
    private final AtomicReference<Predicate<TableId>> awaitsStreams;
    private final AtomicReference<CompactionSettings> compaction;
    private final Partitioner partitioner;
    private final OpOrder writes;
    private final MemtablePool memory;
    private final CommitLog log;
    private final LogSync sync;
    private final Tables tables;
    private final FlushTriggers flushTriggers;
    private final ReplayReport replayed;
    private final Closeable lock;
    private volatile Consumer<Runnable> checkGate = Runnable::run;
    private volatile boolean stopped;
    private volatile boolean syncsEveryWrite;

    private StorageEngine(
            EngineSettings settings,
            TableContext context,
            RecoveredLog recovered,
            Tables tables,
            ReplayReport replayed,
            Closeable lock) {
        this.disk = context.disk();
        this.recovered = recovered;
        this.log = recovered.log();
        this.work = context.work();
        this.compaction = context.compaction();
        this.awaitsStreams = context.awaitsStreams();
        this.sampler = new DiskSpaceSampler(context.disk(), log, work);
        this.io = context.io();
        this.settings = settings;
        this.partitioner = context.partitioner();
        this.writes = context.writes();
        this.memory = context.memory();
        this.sync = new LogSync(log, io, context.clock(), settings.sync(), work, this::schedulePeriodic);
        this.tables = tables;
        this.flushTriggers = new FlushTriggers(settings, memory, tables);
        this.replayed = replayed;
        this.lock = lock;
        scheduleCheck();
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
        var lock = disk.lock();
        try {
            return open(disk, io, clock, partitioner, schema, settings, writing, beforeReplay, lock);
        } catch (IOException | RuntimeException failed) {
            lock.close();
            throw failed;
        }
    }

    private static StorageEngine open(
            Disk disk,
            Io io,
            Clock clock,
            Partitioner partitioner,
            List<TableMetadata> schema,
            EngineSettings settings,
            SSTableWriter.Options writing,
            Consumer<Tables> beforeReplay,
            Closeable lock)
            throws IOException {
        var marks = new RecoveredLog();
        var context = new TableContext(
                disk,
                io,
                clock,
                partitioner,
                new OpOrder(),
                marks,
                new MemtablePool(settings.memory()),
                new MemoryBudget(Math.max(settings.memory() / 2, CACHE_BYTES_MIN)),
                new AtomicReference<>(settings.compaction()),
                new AtomicReference<>(any -> false),
                new DiskWorkMetrics(clock),
                writing,
                settings.limits());
        var tables = Tables.open(context, schema);
        beforeReplay.accept(tables);
        var report = marks.recover(disk, LOG_DIRECTORY, partitioner, tables, settings, writing.writeBehind());
        return new StorageEngine(settings, context, marks, tables, report, lock);
    }

    /** Returns the report of the commit log replay at startup. */
    public ReplayReport replayed() {
        return replayed;
    }

    public Tables tables() {
        return tables;
    }

    /** Changes the throttle of compactions, from the next step of those in progress. 0 means no limit. */
    public void setCompactionThroughput(long bytesPerSecond) {
        compaction.updateAndGet(old -> new CompactionSettings(old.strategy(), old.automatic(), bytesPerSecond));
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
        if (stopped) {
            outcome.refused(stopped());
        } else if (sampler.isFull()) {
            var full = new NoSpaceLeftException(LOG_DIRECTORY);
            work.failed(full);
            refuse(mutation, outcome, full);
        } else if (memory.admit(() -> apply(mutation, outcome))) {
            applyNow(mutation, outcome);
        }
    }

    private void applyNow(Mutation mutation, PendingWrite outcome) {
        var group = writes.start();
        CommitLogPosition position;
        try {
            checkTables(mutation);
            outcome.check(mutation);
            outcome.tracing().step("Appending to commitlog");
            position = append(mutation);
            sync.logged(mutation.key(), position);
        } catch (IOException refused) {
            group.close();
            refuse(mutation, outcome, refused);
            return;
        } catch (RuntimeException | Error bug) {
            group.close();
            throw bug;
        }
        var delay = settings.commitLog().appendDelay();
        if (delay.isZero()) {
            applyLogged(mutation, position, group, outcome);
        } else {
            var resume = group.suspend(() -> applyLogged(mutation, position, group, outcome));
            Io.Task<Boolean> task = () -> {
                resume.run();
                return true;
            };
            io.runAfter(delay, Io.TaskQueue.READ, task, Io.Outcome.IGNORED); // the only concurrent queue
        }
    }

    /** Applies a logged write to the memtables, closes its group, and acknowledges the write. */
    private void applyLogged(Mutation mutation, CommitLogPosition position, OpOrder.Group group, PendingWrite outcome) {
        var tracing = outcome.tracing();
        try (group) {
            for (var update : mutation.updates()) {
                if (tracing.isEnabled()) {
                    tracing.step("Adding to " + update.table().table() + " memtable");
                }
                var table = tables.get(update.table());
                table.apply(update.partition(), position);
                table.observer().logged(update.partition(), position);
            }
        } catch (IOException refused) {
            refuse(mutation, outcome, refused);
            return;
        } catch (AssertionFailedException bug) {
            refuse(mutation, outcome, new IOException("internal error: " + bug, bug));
            return;
        }
        // A replica that forgot a promise in a power loss could let two conditional writes succeed.
        if (syncsEveryWrite
                || (protectsPaxosState() && mutation.updates().get(0).table().equals(LocalStore.PAXOS.id()))) {
            sync.acknowledgeAfterSync(position, outcome);
        } else {
            sync.acknowledge(position, outcome);
        }
        flushTriggers.afterWrite(mutation);
    }

    private void refuse(Mutation mutation, PendingWrite outcome, IOException reason) {
        for (var update : mutation.updates()) {
            tables.find(update.table()).ifPresent(table -> table.observer().rejected(update.partition(), reason));
        }
        outcome.refused(reason);
    }

    private CommitLogPosition append(Mutation mutation) throws IOException {
        try {
            return log.append(mutation);
        } catch (MutationTooLargeException tooLarge) {
            throw tooLarge;
        } catch (IOException refused) {
            work.failed(refused);
            throw refused;
        }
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
            public void acknowledged() {
                result.complete(Optional.empty());
            }

            @Override
            public void refused(IOException reason) {
                result.complete(Optional.of(reason));
            }
        });
        var refused = result.join();
        if (refused.isPresent()) {
            throw refused.get();
        }
    }

    private static IOException stopped() {
        return new IOException("the store is stopped and rejects writes");
    }

    /**
     * Checks that all tables of a mutation are available. Runs before the append, because every logged mutation must be
     * applicable.
     */
    private void checkTables(Mutation mutation) throws IOException {
        for (var update : mutation.updates()) {
            tables.known(update.table()).availability().check();
        }
    }

    private void scheduleCheck() {
        Consumer<Boolean> checked = isRunning -> {
            if (isRunning) {
                scheduleCheck();
            }
        };
        var outcome = Io.Outcome.of(checked, reason -> scheduleCheck());
        schedulePeriodic(() -> io.runAfter(CHECK_INTERVAL, Io.TaskQueue.LOG, this::check, outcome));
    }

    /** Runs an action that schedules the next turn of a periodic check. A simulation may postpone it while the store is idle. */
    public void schedulePeriodic(Runnable schedule) {
        checkGate.accept(schedule);
    }

    /**
     * Lets a simulation postpone the periodic checks and fsyncs of an idle store.
     *
     * @param gate receives each action of {@link #schedulePeriodic}, and must run it once, now or later
     */
    public void scheduleChecksThrough(Consumer<Runnable> gate) {
        checkGate = gate;
    }

    /**
     * Runs the periodic check. Flushes expired memtables, retries failed flushes, and flushes the tables in the oldest
     * segments if the commit log is too large. On a full disk, frees as much of the commit log as possible.
     * Drops fully expired SSTables.
     */
    private boolean check() throws IOException {
        if (stopped) {
            return false;
        }
        tables.all().forEach(TableStore::dropExpiredSSTables);
        sampler.measure();
        if (sampler.isFull()) {
            memory.resumeAll(); // the flush that they wait for may never fit, and they hold up all later writes
            Reserve.useHalf(disk, log::shrink);
            Reserve.useHalf(
                    disk,
                    () -> flushTriggers.flushSmallest(
                            disk.freeBytesForSSTable(), log.usage().bytes()));
        } else {
            flushTriggers.flushExpired();
            log.overflow().ifPresent(upTo -> flushTriggers.dirty(log.dirtyTables(upTo)));
        }
        memory.resume();
        recovered.discardIfFlushed(disk, tables);
        tables.listIn(log.inventory());
        return true;
    }

    /** Counts a failed write of a file beside the engine's, so that the metrics report the disk as failing. */
    public void countFailure(IOException reason) {
        work.failed(reason);
    }

    /** Returns the current metrics of the store. Never blocks on the disk. */
    public StoreMetrics metrics() {
        return sampler.metrics(tables, memory, replayed);
    }

    /** Reads the requested rows of a partition, including tombstones, and records the steps in the trace. */
    public Partition read(PartitionQuery query, Tracing tracing) throws IOException {
        var table = tables.known(query.table());
        var partition = table.read(query, tracing);
        sync.syncWritesTo(query.key());
        table.observer().read(partition);
        return partition;
    }

    /** Reads one page of a token range, and records the steps of an indexed read in the trace. */
    public RangePage read(RangeQuery query, Tracing tracing) throws IOException {
        var table = tables.known(query.table());
        var page = table.read(query, tracing);
        for (var partition : page.partitions()) {
            sync.syncWritesTo(partition.key());
        }
        table.observer().read(query, page);
        return page;
    }

    public Partitioner partitioner() {
        return partitioner;
    }

    public ResourceLimits limits() {
        return settings.limits();
    }

    /** Returns true if SSTables that lie entirely within the requested ranges are streamed component by component. */
    public boolean streamsEntire() {
        return settings.streamEntireSSTables();
    }

    public boolean streamsSurviveSchemaChanges() {
        return settings.streamsSurviveSchemaChanges();
    }

    public boolean isClosed() {
        return stopped;
    }

    /** Acknowledges all later writes only after an fsync, whatever the sync mode. */
    public void syncEveryWrite() {
        syncsEveryWrite = true;
    }

    /** Returns whether no tombstone is purged while older data may still arrive by streaming. */
    public boolean keepsTombstonesForStreams() {
        return settings.keepsTombstonesForStreams();
    }

    /** Sets the test whether older data of a table may still arrive. Compactions call it, on their own thread. */
    public void keepTombstonesWhile(Predicate<TableId> condition) {
        awaitsStreams.set(
                table -> keepsTombstonesForStreams() && !LocalStore.isSystemTable(table) && condition.test(table));
    }

    /** Returns whether Paxos state is fsynced and streamed. */
    public boolean protectsPaxosState() {
        return settings.protectsPaxosState();
    }

    /** Returns the total size of all tables, on disk and in memtables, in bytes. */
    public long bytes() {
        return tables.diskBytes() + memory.used();
    }

    public CommitLog log() {
        return log;
    }

    public MemtablePool memory() {
        return memory;
    }

    /**
     * Closes all files and releases the disk lock, without flushing: the commit log has all memtable data. All
     * {@link Io} tasks of the engine must have finished.
     */
    @Override
    public void close() throws IOException {
        stopped = true;
        sync.close();
        memory.resumeAll();
        try {
            log.close();
            tables.listIn(log.inventory());
        } finally {
            tables.close();
            lock.close();
        }
    }
}
