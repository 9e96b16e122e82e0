package io.ringsim.hardware;

import akka.actor.typed.Behavior;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.cql.system.DescribeExecution;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Slice;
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
import io.ringsim.storage.WithheldTables;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.engine.Tables;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.RangeScan;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * A node disk that stores real rows beside any size-only tables.
 * Inspections from outside the simulation cost no simulated disk time.
 *
 * <p>The initial rows are written directly into SSTables, few enough not to trigger a compaction.
 */
public final class RowsNodeDisk implements NodeDisk {
    private static final int INITIAL_SSTABLES = 3;
    private static final int SCAN_PAGE_PARTITIONS = 1_000;
    private static final int FLIP_INTERVAL_BYTES = 4 << 10;

    /** The settings and tables that all disks of a ring share. */
    record Shared(
            Clock clock,
            Partitioner partitioner,
            EngineSettings settings,
            SortedMap<TableId, TableRows> tables,
            List<TableId> sizedTables,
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

    private final NodeId node;
    private final Shared shared;
    private final Randomness random;
    private final DiskFaultHistory faultHistory;
    private final SizedNodeDisk sized;
    private SimulatedDisk disk;
    private Consumer<Runnable> checkGate = Runnable::run;
    private boolean isMounted;
    private Optional<StorageEngine> engine = Optional.empty();
    private Consumer<StorageEngine> onOpened = opened -> {};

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

    /** Writes the table's initial rows in the given ranges, before the node's first start. */
    void load(TableRows rows, Coverage owned) {
        inspect(engine -> {
            var store = engine.table(rows.table().id());
            var keys = rows.keysIn(owned);
            var written = new ArrayList<SSTableReader>();
            for (int i = 0; i < Math.min(INITIAL_SSTABLES, keys.size()); i++) {
                written.add(write(store, rows, keys, i));
            }
            store.ingest(written);
            return written.size();
        });
    }

    /** Writes one SSTable with every {@code INITIAL_SSTABLES}-th key, starting at index {@code first}. */
    private static SSTableReader write(TableStore store, TableRows rows, List<Key> keys, int first) throws IOException {
        try (var writer = store.receive(1 + keys.size() / INITIAL_SSTABLES)) {
            for (int i = first; i < keys.size(); i += INITIAL_SSTABLES) {
                writer.append(rows.partition(keys.get(i)).read(store.table()));
            }
            return writer.finish(SSTableOrigin.NONE);
        }
    }

    @Override
    public Behavior<LocalStore.Command> store(StartupLog log) {
        return store(log, SSTableWriter.Options.DEFAULT, opened -> {}, new WithheldTables(List::of));
    }

    /** Sets the {@linkplain StorageEngine#scheduleChecksThrough gate} of the engine that opens next. */
    public void scheduleChecksThrough(Consumer<Runnable> gate) {
        checkGate = gate;
    }

    public SimulatedDisk files() {
        return disk;
    }

    /** Returns the store of a starting node, whose host has its own writer options and reads the engine's metrics. */
    public Behavior<LocalStore.Command> store(
            StartupLog log, SSTableWriter.Options writing, Consumer<StorageEngine> host, WithheldTables withheld) {
        var mounted = disk;
        isMounted = true;
        mounted.shareWith(sized.disk()::used);
        var rows = Storage.create(
                new Storage.Setup(
                        mounted,
                        sized.disk().queue().timeOf(mounted, shared.clock(), shared.readCost()),
                        shared.partitioner(),
                        shared.schema(),
                        shared.settings(),
                        writing,
                        schema -> DescribeExecution.script(schema, shared.partitioner()),
                        opened -> {
                            host.accept(opened);
                            onEngineOpened(opened, mounted);
                        },
                        withheld),
                log);
        return shared.hasSizedTables() ? sized.storeWith(rows, this::hasRows) : rows;
    }

    /** Ignores the engine of a process that has ended, because {@link #release} has replaced its disk. */
    private void onEngineOpened(StorageEngine opened, SimulatedDisk mounted) {
        if (mounted == disk) {
            engine = Optional.of(opened);
            opened.scheduleChecksThrough(checkGate);
            onOpened.accept(opened);
        }
    }

    /** Returns whether a table stores real rows. */
    public boolean hasRows(TableId table) {
        return !shared.sizedTables().contains(table);
    }

    @Override
    public void release(boolean isPowerLoss) {
        faultHistory.set(Cause.HUNG, false);
        disk = isPowerLoss ? disk.crash(random) : disk.restart();
        sized.release(isPowerLoss);
        isMounted = false;
        engine = Optional.empty();
    }

    @Override
    public void writeRecord(NodeRecord record) {
        sized.writeRecord(record);
        untimed(() -> {
            new NodeRecordFile(disk, shared.partitioner()).write(record);
            return record;
        });
    }

    @Override
    public NodeRecord.Stage stage() {
        return untimed(() -> new NodeRecordFile(disk.reached(), shared.partitioner()).read())
                .stage();
    }

    @Override
    public void observe(NodeId owner, DiskObserver observer) {
        if (shared.hasSizedTables()) {
            sized.observe(owner, observer);
        }
        onOpened = opened -> observer.opened(owner, opened, disk);
        engine.ifPresent(onOpened);
    }

    @Override
    public long bytes() {
        return inspect(StorageEngine::bytes).orElse(0L) + sized.bytes();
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
        // bypass the engine's read path, which would fsync the commit log
        return readIfServed(table, engine -> Optional.of(engine.table(table).read(query, Tracing.NONE)));
    }

    /**
     * Returns the copy of a partition that the running node would serve, from the latest table of that name. Empty if the
     * node is down or starting, or the table is unreadable.
     */
    public Optional<Partition> served(PartitionId partition) {
        return openEngine().flatMap(opened -> untimed(() -> copyIn(opened, partition)));
    }

    /** Returns whether the {@link #served} copy of a partition has all the data of another copy. */
    public boolean serves(PartitionId partition, Partition other) {
        var table = table(partition.table());
        var localCopy = served(partition);
        if (table.isEmpty() || localCopy.isEmpty()) {
            return false;
        }
        // Merging the copy with itself gives it the same normal form as the other result.
        var copy = localCopy.get();
        return copy.merge(other, table.get()).equals(copy.merge(copy, table.get()));
    }

    /** Returns the latest table of a name, if the node is running and has one. */
    public Optional<TableMetadata> table(TableId name) {
        return openEngine().flatMap(opened -> opened.tables().latest(name)).map(TableStore::table);
    }

    /** Like {@link #served}, but for a node that is down it returns what a restart would find. */
    public Optional<Partition> contents(PartitionId partition) {
        return readWithoutChange(opened -> copyIn(opened, partition)).flatMap(copy -> copy);
    }

    /** Returns some partitions, the hints and the Paxos state: those of the running node, or what a restart would find. */
    public NodeData contents(Collection<PartitionId> partitions) {
        var copies = new TreeMap<PartitionId, Optional<Partition>>();
        var hints = new ArrayList<StoredHint>();
        var paxos = new ArrayList<Partition>();
        partitions.forEach(partition -> copies.put(partition, Optional.empty()));
        readWithoutChange(opened -> {
            for (var partition : partitions) {
                copies.put(partition, copyIn(opened, partition));
            }
            for (var segment : partitionsOf(opened, LocalStore.HINTS.id())) {
                hints.addAll(hintsIn(segment));
            }
            return paxos.addAll(partitions.isEmpty() ? List.of() : partitionsOf(opened, LocalStore.PAXOS.id()));
        });
        return new NodeData(copies, hints, paxos);
    }

    /** Returns whether an old copy that the node has set aside has a version of the partition that passes a test. */
    public boolean hasInOldCopy(PartitionId partition, Predicate<Partition> test) {
        var key = partition.key();
        return readWithoutChange(opened -> {
                    for (var sstable : opened.tables()
                            .latest(partition.table())
                            .map(TableStore::liveSSTables)
                            .orElse(List.of())) {
                        var entry = sstable.locate(key).filter(any -> !sstable.isLive(key));
                        if (entry.isPresent()
                                && test.test(Partition.of(sstable.read(entry.get(), key, List.of(Slice.ALL), false)))) {
                            return true;
                        }
                    }
                    return false;
                })
                .orElse(false);
    }

    /** Returns whether the node's batchlog has an entry. */
    public boolean hasBatches() {
        return readWithoutChange(opened -> partitionsOf(opened, LocalStore.BATCHES.id())).orElse(List.of()).stream()
                .flatMap(batch -> batch.rows().stream())
                .anyMatch(row -> row.isLive(0));
    }

    private List<StoredHint> hintsIn(Partition segment) {
        try {
            return StoredHint.in(segment);
        } catch (UnreadableException unreadable) {
            throw new UnreadableDiskException(node, new IOException(unreadable));
        }
    }

    private static Optional<Partition> copyIn(StorageEngine engine, PartitionId partition) throws IOException {
        var store = engine.tables().latest(partition.table());
        if (store.isEmpty() || store.get().availability().isDropped()) {
            return Optional.of(Partition.empty(partition.key()));
        }
        try {
            return store.get().quarantined().isPresent()
                    ? Optional.empty()
                    : Optional.of(store.get().readUnpurged(partition.key()));
        } catch (CorruptFileException corrupt) {
            return Optional.empty();
        }
    }

    private List<Partition> partitionsOf(StorageEngine engine, TableId table) throws IOException {
        var partitions = new ArrayList<Partition>();
        var store = engine.tables().find(table);
        if (store.isPresent()) {
            scan(store.get(), partitions::add);
        }
        return partitions;
    }

    private Optional<StorageEngine> openEngine() {
        return engine.filter(opened -> !opened.isClosed());
    }

    /**
     * Reads from the running engine, or else from an engine on a snapshot of the disk, so that the node's next start finds
     * the disk unchanged. Returns empty if the node could not open its storage either.
     */
    private <T> Optional<T> readWithoutChange(EngineAction<T> read) {
        var opened = openEngine();
        if (opened.isPresent()) {
            return Optional.of(untimed(() -> read.apply(opened.get())));
        }
        try (var restarted = open(disk.snapshot())) {
            return Optional.of(read.apply(restarted));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private StorageEngine open(SimulatedDisk files) throws IOException {
        var record = new NodeRecordFile(files, shared.partitioner()).read();
        return StorageEngine.open(
                files,
                new ImmediateIo(),
                shared.clock(),
                shared.partitioner(),
                Storage.tables(files, record, shared.schema()),
                shared.settings(),
                SSTableWriter.Options.DEFAULT);
    }

    /** Returns the complete snapshot of that name. */
    public Optional<Snapshots.Stored> snapshot(String name) {
        return untimed(() -> new SnapshotFiles(disk.reached()).find(Optional.empty())).snapshots().stream()
                .filter(snapshot -> snapshot.spec().name().equals(name))
                .findFirst();
    }

    /** Reads a partition from the SSTables of a snapshot. */
    public Partition read(Snapshots.Stored snapshot, TableId id, Key key) {
        var table = snapshot.spec().schema().table(id).orElseThrow().metadata();
        return untimed(() -> {
            var versions = new ArrayList<>(List.of(Partition.empty(key).read(table)));
            for (var files :
                    snapshot.restrictedTo(table.id()::equals).manifest().tables()) {
                for (long generation : files.generations()) {
                    var sstable =
                            new SnapshotFiles(disk.reached()).open(snapshot, table, generation, shared.partitioner());
                    livePartition(sstable, key).ifPresent(version -> versions.add(version.read(table)));
                    sstable.release();
                }
            }
            return Partition.of(UnfilteredRows.merge(versions, table));
        });
    }

    private static Optional<Partition> livePartition(SSTableReader sstable, Key key) throws IOException {
        var entry = sstable.locate(key);
        if (entry.isEmpty() || !sstable.isLive(key)) {
            return Optional.empty();
        }
        return Optional.of(Partition.of(sstable.read(entry.get(), key, List.of(Slice.ALL), false)));
    }

    /** Returns the rows with which a table started, or empty if the table is size-only or was created later. */
    public Optional<TableRows> initialRows(TableId table) {
        return Optional.ofNullable(shared.tables().get(table));
    }

    /** Reads from a table's store. Returns empty if the table is missing, quarantined or turns out to be corrupt. */
    public <T> Optional<T> readTable(TableId table, TableReader<T> reader) {
        return readIfServed(table, engine -> reader.read(engine.table(table)));
    }

    public DiskFaultHistory faultHistory() {
        return faultHistory;
    }

    /** Inspects a table. Returns empty if the table is missing, quarantined or turns out to be corrupt. */
    private <T> Optional<T> readIfServed(TableId table, EngineAction<Optional<T>> inspect) {
        EngineAction<Optional<T>> unlessCorrupt = engine -> {
            var served = engine.tables()
                    .find(table)
                    .filter(store -> store.quarantined().isEmpty()
                            && !store.availability().isDropped());
            try {
                return served.isEmpty() ? Optional.empty() : inspect.apply(engine);
            } catch (CorruptFileException corrupt) {
                return Optional.empty();
            }
        };
        return inspect(unlessCorrupt).flatMap(result -> result);
    }

    /** Passes all partitions of a table to the consumer, in token order. Returns false if the table cannot be read. */
    public boolean scan(TableId table, Consumer<Partition> consumer) {
        return readIfServed(table, engine -> {
                    scan(engine.table(table), consumer);
                    return Optional.of(table);
                })
                .isPresent();
    }

    private void scan(TableStore store, Consumer<Partition> consumer) throws IOException {
        var minimum = shared.partitioner().minimum();
        var page = RangeScan.of(new TokenRange(minimum, minimum), SCAN_PAGE_PARTITIONS);
        for (var partitions = store.scan(page); !partitions.isEmpty(); partitions = store.scan(page)) {
            partitions.forEach(consumer);
            page = page.from(partitions.get(partitions.size() - 1).key());
        }
    }

    /**
     * Inspects the storage engine. Returns empty while the node is still opening it, or its host is stopping. If the node is down, opens a
     * temporary engine, as a restart would.
     */
    private <T> Optional<T> inspect(EngineAction<T> inspect) {
        if (isMounted) {
            return openEngine().map(opened -> untimed(() -> inspect.apply(opened)));
        }
        return Optional.of(untimed(() -> {
            try (var opened = open(disk)) {
                return inspect.apply(opened);
            }
        }));
    }

    private interface IoAction<T> {
        T run() throws IOException;
    }

    /** Performs I/O that costs no simulated disk time. */
    private <T> T untimed(IoAction<T> action) {
        return disk.untimed(() -> {
            try {
                return action.run();
            } catch (IOException failed) {
                throw new UnreadableDiskException(node, failed);
            }
        });
    }

    /** Permanently flips bits throughout the given number of data files. A host may have only size-only tables. */
    @Override
    public void corruptFiles(int files) {
        if (shared.tables().isEmpty() && shared.hasSizedTables()) {
            sized.corruptFiles(files);
        }
        untimed(() -> {
            var data = dataFiles();
            random.shuffle(data);
            for (var path : data.subList(0, Math.min(files, data.size()))) {
                flipBits(path);
            }
            return data.size();
        });
    }

    private List<String> dataFiles() throws IOException {
        var paths = new ArrayList<String>();
        for (var table : shared.tables().keySet()) {
            var directory = Tables.directoryOf(table);
            for (var name : disk.list(directory)) {
                if (SSTableId.ofData(name).isPresent()) {
                    paths.add(directory + "/" + name);
                }
            }
        }
        return paths;
    }

    /** Returns the temporary files that have been neither completed nor deleted. */
    public List<String> unfinishedFiles() {
        return untimed(() -> {
            var fileNames = new ArrayList<String>();
            for (var table : shared.tables().keySet()) {
                fileNames.addAll(disk.list(Tables.directoryOf(table)));
            }
            fileNames.removeIf(name -> !name.endsWith(".tmp"));
            return fileNames;
        });
    }

    @Override
    public Optional<String> damage() {
        return inspect(engine -> engine.tables().all().stream()
                        .flatMap(table -> table.quarantined().stream())
                        .findFirst()
                        .map(CorruptFileException::getMessage))
                .flatMap(result -> result);
    }

    private void flipBits(String path) throws IOException {
        long size;
        try (var file = disk.openRead(path)) {
            size = file.size();
        }
        for (long offset = random.nextLong(Math.min(size, FLIP_INTERVAL_BYTES));
                offset < size;
                offset += FLIP_INTERVAL_BYTES) {
            disk.flip(path, offset, random.nextInt(Byte.SIZE));
        }
    }

    @Override
    public void slowDown(double factor, Optional<Duration> duration) {
        faultHistory.set(Cause.SLOW, factor > 1);
        sized.slowDown(factor, duration);
    }

    @Override
    public void stall(Duration duration) {
        faultHistory.add(Cause.STUCK, Duration.ZERO, duration.negated());
        sized.stall(duration);
    }

    @Override
    public Runnable hang(int changes, Duration duration) {
        faultHistory.set(Cause.HUNG, true);
        var cancel = disk.faults().hangAfter(changes, random);
        return () -> {
            faultHistory.set(Cause.HUNG, false);
            cancel.run();
        };
    }

    @Override
    public void readOnly(boolean readOnly) {
        faultHistory.set(Cause.READ_ONLY, readOnly);
        disk.faults().readOnly(readOnly);
        sized.readOnly(readOnly);
    }

    @Override
    public void full(boolean full) {
        faultHistory.set(Cause.FULL, full);
        sized.full(full);
        if (full) {
            disk.faults().noSpaceAbove(disk.usedBytes());
        } else {
            disk.faults().clearNoSpace();
        }
    }
}
