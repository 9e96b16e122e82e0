package io.ringsim.hardware;

import akka.actor.typed.Behavior;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.cql.system.DescribeExecution;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.hardware.DiskFaultHistory.Cause;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Snapshots;
import io.ringsim.spi.StartupLog;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.SnapshotFiles;
import io.ringsim.storage.Storage;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * A node disk that stores real rows in a {@link StorageEngine}, beside any size-only tables. Not thread-safe.
 *
 * <p>Checks inspect the disk from outside the simulation, which costs no simulated disk time. While the node runs, all
 * inspections use the node's engine. They differ for a node that is down: {@link #readServedCopy} and {@link
 * #findTable} return empty, {@link #readContents(PartitionId)} and the other searches for lost data open a snapshot of
 * the files, and {@link #read(PartitionQuery)}, {@link #readTable} and {@link #scan} open the files in place, as a
 * restart would.
 */
public final class RowsNodeDisk implements NodeDisk {

    /** The settings and tables that all disks of a ring share. */
    record Shared(
            Clock clock,
            Partitioner partitioner,
            EngineSettings settings,
            SortedMap<TableId, TableRows> tables,
            Set<TableId> sizedTables,
            LongUnaryOperator readCost) {
        boolean hasSizedTables() {
            return !sizedTables.isEmpty();
        }

        List<TableMetadata> schema() {
            return tables.values().stream().map(rows -> rows.table().metadata()).toList();
        }
    }

    /** A search in the store of a table, which must not change the store. */
    public interface TableReader<T> {
        Optional<T> read(TableStore store) throws IOException;
    }

    /** An operation on an open storage engine. */
    private interface EngineAction<T> {
        T apply(StorageEngine engine) throws IOException;
    }

    /** An operation on the files of the disk. */
    private interface IoAction<T> {
        T run() throws IOException;
    }

    private final NodeId node;
    private final Shared shared;
    private final Randomness random;
    private final DiskFaultHistory faultHistory;
    private final SizedNodeDisk sized;

    /**
     * The files of the engine. {@link #release} replaces this instance, so that a process that has ended can no longer
     * change the files.
     */
    private SimulatedDisk disk;

    private Consumer<Runnable> idleGate = Runnable::run;

    /** Whether a process is using the disk. Its engine may still be opening. */
    private boolean isMounted;

    private Optional<StorageEngine> engine = Optional.empty();
    private Consumer<StorageEngine> engineObserver = opened -> {};

    RowsNodeDisk(NodeId node, Shared shared, SimulatedDisk empty, SizedNodeDisk sized, Randomness random) {
        this.node = node;
        this.shared = shared;
        this.random = random;
        this.faultHistory = new DiskFaultHistory(shared.clock());
        this.disk = empty;
        this.sized = sized;
        sized.disk().shareWith(() -> disk.usedBytes());
    }

    @Override
    public SizedNodeDisk sized() {
        return sized;
    }

    /**
     * Writes the initial rows of each table in the given ranges, before the node's first start. Each table is written
     * by an engine that opens no other table. The last engine opens all, so that its inventory lists them.
     */
    void load(Map<TableId, Coverage> ownedRanges) {
        for (var tables = ownedRanges.entrySet().iterator(); tables.hasNext(); ) {
            var table = tables.next();
            var rows = initialRows(table.getKey()).orElseThrow();
            var schema = tables.hasNext() ? List.of(rows.table().metadata()) : shared.schema();
            openInPlace(schema, opened -> rows.ingestInto(opened.table(table.getKey()), table.getValue()));
        }
    }

    /** Takes over the initial rows of another node, before the first start of either. */
    void copyFilesOf(RowsNodeDisk twin) {
        disk = disk.withFilesOf(twin.disk);
    }

    @Override
    public Behavior<LocalStore.Command> createStore(StartupLog log) {
        return createStore(log, SSTableWriter.Options.DEFAULT, opened -> {});
    }

    /**
     * Sets the {@linkplain StorageEngine#setIdleGate idle gate} of the engines that open from now on. The gate can
     * postpone the periodic checks and fsyncs of an idle engine.
     */
    public void setIdleGate(Consumer<Runnable> gate) {
        idleGate = gate;
    }

    public SimulatedDisk files() {
        return disk;
    }

    /** Returns the store of a starting node, whose host has its own writer options and reads the engine's metrics. */
    public Behavior<LocalStore.Command> createStore(
            StartupLog log, SSTableWriter.Options writerOptions, Consumer<StorageEngine> hostListener) {
        var mounted = disk;
        isMounted = true;
        mounted.shareWith(sized.disk()::usedBytes);
        var rows = Storage.create(
                new Storage.Setup(
                        mounted,
                        sized.disk().queue().timeOf(mounted, shared.clock(), shared.readCost()),
                        shared.partitioner(),
                        shared.schema(),
                        shared.settings(),
                        writerOptions,
                        schema -> DescribeExecution.script(schema, shared.partitioner()),
                        opened -> {
                            hostListener.accept(opened);
                            onEngineOpened(opened, mounted);
                        }),
                log);
        var store = shared.hasSizedTables() ? sized.createMixedStore(rows, this::hasRows) : rows;
        return sized.sentFileDamage().intercept(store, this::hasRows);
    }

    /**
     * Makes a newly opened engine the running one, unless its process has ended in the meantime. In that case {@link
     * #release} has replaced the mounted disk.
     */
    private void onEngineOpened(StorageEngine opened, SimulatedDisk mounted) {
        if (mounted == disk) {
            engine = Optional.of(opened);
            opened.setIdleGate(idleGate);
            engineObserver.accept(opened);
        }
    }

    /** Returns whether a table stores real rows. */
    public boolean hasRows(TableId table) {
        return !shared.sizedTables().contains(table);
    }

    @Override
    public void release(boolean isPowerLoss) {
        faultHistory.setActive(Cause.HUNG, false);
        disk = isPowerLoss ? disk.crash(random) : disk.restart();
        sized.release(isPowerLoss);
        isMounted = false;
        engine = Optional.empty();
    }

    @Override
    public void writeRecord(NodeRecord record) {
        sized.writeRecord(record);
        runUntimed(() -> {
            new NodeRecordFile(disk, shared.partitioner()).write(record);
            return record;
        });
    }

    @Override
    public NodeRecord.Stage stage() {
        return runUntimed(() -> new NodeRecordFile(disk.persistedView(), shared.partitioner()).read())
                .stage();
    }

    @Override
    public void observe(NodeId owner, DiskObserver observer) {
        if (shared.hasSizedTables()) {
            sized.observe(owner, observer);
        }
        engineObserver = opened -> observer.onOpened(owner, opened, disk);
        engine.ifPresent(engineObserver);
    }

    @Override
    public long bytes() {
        return readOrOpenInPlace(StorageEngine::totalBytes).orElse(0L) + sized.bytes();
    }

    @Override
    public Optional<Integer> sstableCount() {
        return runningEngine()
                .map(opened -> sized.sstableCount().orElseThrow()
                        + opened.tables().all().stream()
                                .filter(store -> !store.table()
                                        .id()
                                        .keyspace()
                                        .equals(LocalStore.HINTS.id().keyspace()))
                                .mapToInt(store -> store.liveSSTables().size())
                                .sum());
    }

    @Override
    public long busyNanos() {
        return sized.busyNanos();
    }

    @Override
    public Optional<Partition> read(TableId table, Key key) {
        return read(PartitionQuery.all(table, key));
    }

    public Optional<Partition> read(PartitionQuery query) {
        var table = query.table();
        // Reads the table's store directly, because the engine's read path would fsync the commit log.
        return readIfServed(table, opened -> Optional.of(opened.table(table).read(query, Tracing.NONE)));
    }

    /**
     * Returns the copy of a partition that the running node would serve, from the latest table of that name. Empty if the
     * node is down or starting, or the table is unreadable.
     */
    public Optional<Partition> readServedCopy(PartitionId partition) {
        return runningEngine().flatMap(opened -> runUntimed(() -> EngineReads.readCopy(opened, partition)));
    }

    /** Returns whether the copy of a partition that this node serves includes all the data of another copy. */
    public boolean servesAllOf(PartitionId partition, Partition other) {
        var table = findTable(partition.table());
        var localCopy = readServedCopy(partition);
        if (table.isEmpty() || localCopy.isEmpty()) {
            return false;
        }
        // Merging the copy with itself gives it the same normal form as the other result.
        var copy = localCopy.get();
        return copy.merge(other, table.get()).equals(copy.merge(copy, table.get()));
    }

    /** Returns the latest table of a name, if the node is running and has one. */
    public Optional<TableMetadata> findTable(TableId name) {
        return runningEngine().flatMap(opened -> opened.tables().latest(name)).map(TableStore::table);
    }

    /** Like {@link #readServedCopy}, but for a node that is down it returns what a restart would find. */
    public Optional<Partition> readContents(PartitionId partition) {
        return readOrOpenSnapshot(opened -> EngineReads.readCopy(opened, partition))
                .flatMap(copy -> copy);
    }

    /**
     * Returns the given partitions, the hints and, unless no partition is requested, the Paxos state. For a node that
     * is down, returns the data that a restart would find.
     */
    public NodeData readContents(Collection<PartitionId> partitions) {
        var copies = new TreeMap<PartitionId, Optional<Partition>>();
        var hints = new ArrayList<StoredHint>();
        var paxos = new ArrayList<Partition>();
        partitions.forEach(partition -> copies.put(partition, Optional.empty()));
        readOrOpenSnapshot(opened -> {
            for (var partition : partitions) {
                copies.put(partition, EngineReads.readCopy(opened, partition));
            }
            for (var segment : EngineReads.readAll(opened, LocalStore.HINTS.id(), shared.partitioner())) {
                hints.addAll(hintsIn(segment));
            }
            // A caller that requests no partitions needs only the hints.
            if (!partitions.isEmpty()) {
                paxos.addAll(EngineReads.readAll(opened, LocalStore.PAXOS.id(), shared.partitioner()));
            }
            return copies;
        });
        return new NodeData(copies, hints, paxos);
    }

    /**
     * Returns whether a version of the partition that passes a test is in an old copy: a range of an SSTable that is
     * still on the disk, but that reads ignore.
     */
    public boolean hasInOldCopy(PartitionId partition, Predicate<Partition> test) {
        return readOrOpenSnapshot(opened -> EngineReads.hasInOldCopy(opened, partition, test))
                .orElse(false);
    }

    /** Returns whether the node's batchlog has an entry. */
    public boolean hasBatches() {
        return readOrOpenSnapshot(opened -> EngineReads.readAll(opened, LocalStore.BATCHES.id(), shared.partitioner()))
                .orElse(List.of())
                .stream()
                .flatMap(batch -> batch.rows().stream())
                .anyMatch(row -> row.isLive(/* nowSeconds= */ 0));
    }

    private List<StoredHint> hintsIn(Partition segment) {
        try {
            return StoredHint.readAll(segment);
        } catch (UnreadableException unreadable) {
            throw new UnreadableDiskException(node, new IOException(unreadable));
        }
    }

    private Optional<StorageEngine> runningEngine() {
        return engine.filter(opened -> !opened.isClosed());
    }

    /**
     * Reads from the running engine, or else from an engine on a snapshot of the disk, so that the node's next start finds
     * the disk unchanged. Returns empty if the node could not open its storage either.
     */
    private <T> Optional<T> readOrOpenSnapshot(EngineAction<T> read) {
        var opened = runningEngine();
        if (opened.isPresent()) {
            return Optional.of(runUntimed(() -> read.apply(opened.get())));
        }
        try (var restarted = openTemporaryEngine(disk.snapshot(), shared.schema())) {
            return Optional.of(read.apply(restarted));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private StorageEngine openTemporaryEngine(SimulatedDisk files, List<TableMetadata> schema) throws IOException {
        var record = new NodeRecordFile(files, shared.partitioner()).read();
        return StorageEngine.open(
                files,
                new ImmediateIo(),
                shared.clock(),
                shared.partitioner(),
                Storage.tables(files, record, schema),
                shared.settings(),
                SSTableWriter.Options.DEFAULT);
    }

    /** Returns the complete snapshot of that name. */
    public Optional<Snapshots.Stored> findSnapshot(String name) {
        return runUntimed(() -> new SnapshotFiles(disk.persistedView()).find(Optional.empty())).snapshots().stream()
                .filter(snapshot -> snapshot.spec().name().equals(name))
                .findFirst();
    }

    /** Reads a partition from the SSTables of a snapshot. */
    public Partition readFromSnapshot(Snapshots.Stored snapshot, TableId id, Key key) {
        var table = snapshot.spec().schema().table(id).orElseThrow().metadata();
        return runUntimed(() -> {
            var versions = new ArrayList<>(List.of(Partition.empty(key).read(table)));
            for (var files :
                    snapshot.restrictedTo(table.id()::equals).manifest().tables()) {
                for (long generation : files.generations()) {
                    var sstable = new SnapshotFiles(disk.persistedView())
                            .open(snapshot, table, generation, shared.partitioner());
                    EngineReads.readLive(sstable, key).ifPresent(version -> versions.add(version.read(table)));
                    sstable.release();
                }
            }
            return Partition.of(UnfilteredRows.merge(versions, table));
        });
    }

    /** Returns the rows with which a table started, or empty if the table is size-only or was created later. */
    public Optional<TableRows> initialRows(TableId table) {
        return Optional.ofNullable(shared.tables().get(table));
    }

    /** Reads from a table's store. Returns empty if the table is missing, quarantined or turns out to be corrupt. */
    public <T> Optional<T> readTable(TableId table, TableReader<T> reader) {
        return readIfServed(table, opened -> reader.read(opened.table(table)));
    }

    public DiskFaultHistory faultHistory() {
        return faultHistory;
    }

    /** Inspects a table. Returns empty if the table is missing, quarantined or turns out to be corrupt. */
    private <T> Optional<T> readIfServed(TableId table, EngineAction<Optional<T>> action) {
        return readOrOpenInPlace(opened -> applyIfServed(opened, table, action)).flatMap(result -> result);
    }

    private static <T> Optional<T> applyIfServed(StorageEngine opened, TableId table, EngineAction<Optional<T>> action)
            throws IOException {
        boolean isServed = opened.tables()
                .find(table)
                .filter(store -> store.quarantineCause().isEmpty()
                        && !store.availability().isDropped())
                .isPresent();
        try {
            return isServed ? action.apply(opened) : Optional.empty();
        } catch (CorruptFileException corrupt) {
            return Optional.empty();
        }
    }

    /** Passes all partitions of a table to the consumer, in token order. Returns false if the table cannot be read. */
    public boolean scan(TableId table, Consumer<Partition> consumer) {
        return readIfServed(table, opened -> {
                    EngineReads.scan(opened.table(table), shared.partitioner(), consumer);
                    return Optional.of(table);
                })
                .isPresent();
    }

    /**
     * Applies an action to the running engine. If the node is down, opens a temporary engine on the files themselves,
     * as a restart would. Returns empty while the node is still opening its engine, or while its host is stopping.
     */
    private <T> Optional<T> readOrOpenInPlace(EngineAction<T> action) {
        if (isMounted) {
            return runningEngine().map(opened -> runUntimed(() -> action.apply(opened)));
        }
        try {
            return Optional.of(openInPlace(shared.schema(), action));
        } catch (UnreadableDiskException failure) {
            // An injected full disk keeps the engine from opening intact files. A snapshot lacks that fault.
            if (!faultHistory.wasFull(Duration.ZERO, Duration.ZERO)) {
                throw failure;
            }
            return Optional.of(readOrOpenSnapshot(action).orElseThrow(() -> failure));
        }
    }

    private <T> T openInPlace(List<TableMetadata> schema, EngineAction<T> action) {
        return runUntimed(() -> {
            try (var opened = openTemporaryEngine(disk, schema)) {
                return action.apply(opened);
            }
        });
    }

    /** Performs I/O that costs no simulated disk time. */
    private <T> T runUntimed(IoAction<T> action) {
        return disk.runUntimed(() -> {
            try {
                return action.run();
            } catch (IOException cause) {
                throw new UnreadableDiskException(node, cause);
            }
        });
    }

    @Override
    public void corruptSentFiles(SentFileDamage.Rule rule) {
        sized.corruptSentFiles(rule);
    }

    @Override
    public int corruptSSTables(int files) {
        return runUntimed(() -> TableFiles.corrupt(disk, shared.tables().keySet(), files, random))
                .size();
    }

    @Override
    public Optional<String> damage(Function<String, List<TokenRange>> ranges) {
        return readOrOpenInPlace(opened -> opened.tables().all().stream()
                        .flatMap(table -> table
                                .availability()
                                .quarantineReason()
                                .or(() -> table.availability()
                                        .incompleteReason(
                                                ranges.apply(table.table().id().keyspace())))
                                .stream())
                        .findFirst())
                .flatMap(reason -> reason);
    }

    @Override
    public void slowDown(double factor, Optional<Duration> duration) {
        faultHistory.setActive(Cause.SLOW, factor > 1);
        sized.slowDown(factor, duration);
    }

    @Override
    public void stall(Duration duration) {
        // The stall ends in the future, which is a negative age.
        faultHistory.add(Cause.STUCK, /* fromAge= */ Duration.ZERO, /* untilAge= */ duration.negated());
        sized.stall(duration);
    }

    @Override
    public Runnable hang(int changes, Duration duration) {
        faultHistory.setActive(Cause.HUNG, true);
        if (changes == 0 && shared.hasSizedTables()) {
            sized.stall(duration);
        }
        var cancel = disk.faults().hangAfter(changes, random);
        return () -> {
            faultHistory.setActive(Cause.HUNG, false);
            cancel.run();
        };
    }

    @Override
    public void setReadOnly(boolean readOnly) {
        faultHistory.setActive(Cause.READ_ONLY, readOnly);
        disk.faults().setReadOnly(readOnly);
        sized.setReadOnly(readOnly);
    }

    @Override
    public void setFull(boolean full) {
        faultHistory.setActive(Cause.FULL, full);
        sized.setFull(full);
        if (full) {
            disk.faults().noSpaceAbove(disk.usedBytes());
        } else {
            disk.faults().clearNoSpace();
        }
    }
}
