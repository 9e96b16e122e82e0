package io.ringsim.storage.table;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Key;
import io.ringsim.data.LazyRow;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Purge;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableIndex;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.ContentReceiver;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The storage of one table on one node, like Cassandra's {@code ColumnFamilyStore}.
 *
 * <p>Writes go to the current {@link Memtable}. A {@link Flush} writes memtables to SSTables, and {@link Compactions}
 * merges SSTables. The {@link Tracker} holds the live memtables and SSTables.
 *
 * <p>If a file is corrupt, the table is quarantined: it rejects reads and writes, while other tables remain available.
 */
public final class TableStore {
    private final TableContext context;
    private volatile TableMetadata table;
    private final SSTables sstables;
    private final PartitionReads reads;
    private final SecondaryIndexes indexes;
    private final Flush flush;
    private final Compactions compactions;
    private final TableAvailability availability;
    private final Tracker tracker;
    final AtomicLong purges = new AtomicLong();
    private volatile boolean closed;
    private volatile TableObserver observer = TableObserver.NONE;

    private TableStore(TableContext context, TableMetadata table, SSTables sstables, List<SSTableReader> readers) {
        this.context = context;
        this.table = table;
        this.sstables = sstables;
        this.availability = new TableAvailability(table.id(), new QuarantineMark(context.disk(), sstables.directory()));
        this.reads = new PartitionReads(this, table, context.caches());
        this.indexes = new SecondaryIndexes(this, context, sstables);
        this.flush = new Flush(this, context);
        this.compactions = new Compactions(this, context);
        this.tracker = new Tracker(table, context, sstables, readers);
    }

    /**
     * Opens the table in the directory, or creates it. If an SSTable or the manifest is corrupt, the table opens in
     * quarantine.
     */
    public static TableStore open(TableContext context, TableMetadata table, String directory) throws IOException {
        TableStore store;
        try {
            var sstables = SSTables.open(context.disk(), directory);
            store = open(context, table, sstables);
            store.availability.restoreQuarantine();
        } catch (CorruptFileException corrupt) {
            store = new TableStore(context, table, SSTables.none(context.disk(), directory), List.of());
            store.availability.quarantine(corrupt);
        }
        store.indexes.open(table.indexed());
        return store;
    }

    /** Opens the table and writes its manifest, so that the directory shows that the table exists. */
    public static TableStore create(TableContext context, TableMetadata table, String directory) throws IOException {
        var store = open(context, table, directory);
        if (store.quarantined().isEmpty()) {
            store.replace(List.of(), List.of(), null);
        }
        return store;
    }

    private static TableStore open(TableContext context, TableMetadata table, SSTables sstables) throws IOException {
        try {
            return new TableStore(context, table, sstables, sstables.openAll(table, context.partitioner()));
        } catch (CorruptFileException corrupt) {
            var store = new TableStore(context, table, sstables, List.of());
            store.availability.quarantine(corrupt);
            return store;
        }
    }

    public TableMetadata table() {
        return table;
    }

    /** Changes the table options for all later writes, compactions and reads. */
    public void alter(TableOptions options) {
        table = table.with(options);
        reads.resizeCaches(options);
    }

    /**
     * Creates and drops secondary indexes, so that the table has exactly the given ones. Existing SSTables are indexed
     * in the background. Must run on the flush queue.
     */
    public void defineIndexes(List<TableIndex> wanted) throws IOException {
        indexes.define(wanted);
        table = table.indexing(wanted);
    }

    /** Replaces the observer of this table. */
    public void observe(TableObserver other) {
        observer = other;
    }

    public TableObserver observer() {
        return observer;
    }

    /** Returns the versions of a partition in the memtables, oldest first. */
    public List<Partition> inMemtables(Key key) {
        return view().memtables().stream()
                .flatMap(memtable -> memtable.get(key).stream())
                .toList();
    }

    /** Returns the live SSTables without acquiring references, so they are valid only until the table changes. */
    public List<SSTableReader> liveSSTables() {
        return view().sstables();
    }

    Partitioner partitioner() {
        return context.partitioner();
    }

    List<TokenRange> wholeRing() {
        return List.of(new TokenRange(partitioner().minimum(), partitioner().minimum()));
    }

    Tracker tracker() {
        return tracker;
    }

    View view() {
        return tracker.view();
    }

    long nowSeconds() {
        return context.nowSeconds();
    }

    /** Returns the purge rule for reads, which omits tombstones older than {@code gc_grace_seconds}. */
    public Purge readPurge() {
        return readPurge(nowSeconds());
    }

    Purge readPurge(long now) {
        return new Purge(now, now - table.gcGrace().toSeconds(), Long.MAX_VALUE);
    }

    /** Returns the corruption for which the table is quarantined, or empty if it is not quarantined. */
    public Optional<CorruptFileException> quarantined() {
        return availability.quarantined();
    }

    public TableAvailability availability() {
        return availability;
    }

    /**
     * Applies an update to the memtable and the indexes. The caller must be in a group of {@link TableContext#writes()}
     * that started before the write was logged.
     *
     * @param position the write's position in the commit log
     */
    public void apply(Partition update, CommitLogPosition position) throws IOException {
        availability.check();
        var memtable = tracker.accepting(position);
        memtable.logged(position);
        indexes.add(update, memtable);
        context.memory().allocated(memtable.put(update, observer));
        reads.rowCache().invalidate(update.key());
    }

    /** Reads the requested rows of a partition, including tombstones. */
    public Partition read(PartitionQuery query, Tracing trace) throws IOException {
        availability.check();
        return availability.guarded(() -> requireReadable(reads.read(query, trace)));
    }

    /** Reads a whole partition past the row cache, including the tombstones that a query would omit. For inspections. */
    public Partition readUnpurged(Key key) throws IOException {
        availability.check();
        return availability.guarded(() -> reads.readUnpurged(key));
    }

    /** Reads one page of a token range, limited by the number of rows. */
    public RangePage read(RangeQuery query, Tracing trace) throws IOException {
        availability.check();
        var candidates = query.candidates();
        return availability.guarded(() -> {
            var page = candidates.isPresent()
                    ? IndexedReads.read(this, query, candidates.get(), trace)
                    : RangeReads.read(this, query);
            page.partitions().forEach(TableStore::requireReadable);
            return page;
        });
    }

    /** Applies the limit of a row to those that were on the heap anyway, so that a flush does not change what can be read. */
    private static Partition requireReadable(Partition partition) {
        if (partition.dataSize() > LazyRow.MAX_BYTES) {
            LazyRow.load(partition.staticRow(), partition.key());
            partition.rows().forEach(row -> LazyRow.load(row, partition.key()));
        }
        return partition;
    }

    /** Reads one page of a token range, limited by the number of partitions. */
    public List<Partition> scan(RangeScan scan) throws IOException {
        availability.check();
        return availability.guarded(() -> RangeReads.read(this, scan));
    }

    /** Flushes the current memtable asynchronously, and completes with the number of bytes written. */
    public void flush(FlushReason reason, Io.Outcome<? super Long> then) {
        flush.start(reason, then);
    }

    /**
     * Flushes the current memtable on the calling thread, and blocks until it is done. Intended for use without
     * concurrent writes, as during recovery.
     */
    public void flushNow() throws IOException {
        flush.flushNow();
    }

    /** Returns true if the current memtable has reached one of the limits. */
    public boolean isDue(MemtableLimits limits) {
        return limits.areReachedBy(view().current(), context.clock().nanos());
    }

    /** Returns the size of all memtables in bytes, including those being flushed. */
    public long memtableBytes() {
        return view().memtables().stream().mapToLong(Memtable::bytes).sum();
    }

    /** Returns the size in bytes of the current memtable, including its index entries. */
    public long unflushedBytes() {
        return view().current().bytes();
    }

    /** Returns true if a memtable has a write from the commit log segment. */
    public boolean needsSegment(long segment) {
        return view().memtables().stream().anyMatch(memtable -> memtable.hasWriteFrom(segment));
    }

    /** Returns the commit log position after which the writes of the oldest memtable start. */
    public CommitLogPosition unflushedFrom() {
        return view().memtables().get(0).from();
    }

    /** Returns true if a sealed memtable is waiting to be flushed. */
    public boolean hasSealed() {
        return view().memtables().size() > 1;
    }

    /** Returns true if a failed flush has left a sealed memtable, and no other flush has started since. */
    public boolean needsFlushRetry() {
        return flush.hasFailed() && hasSealed();
    }

    SecondaryIndexes indexes() {
        return indexes;
    }

    Compactions compactions() {
        return compactions;
    }

    SSTableWriter newSSTable(long expectedPartitions) throws IOException {
        return SSTableWriter.create(
                context.disk(),
                sstables.directory(),
                sstables.nextId(),
                table,
                Math.max(1, expectedPartitions),
                context.writing().withBuffers(limits().flushDataBuffer(), limits().flushIndexBuffer()));
    }

    /** Returns true if older data may still arrive by streaming, so that no tombstone may be purged. */
    boolean awaitsStreams() {
        return requireNonNull(context.awaitsStreams().get()).test(table.id());
    }

    /** Returns how often a compaction has purged a whole partition or a partition tombstone. */
    public long purgeCount() {
        return purges.get();
    }

    ResourceLimits limits() {
        return context.limits();
    }

    /** Returns the commit log position up to which all writes are in SSTables. */
    public CommitLogPosition flushed() {
        return sstables.current().flushed();
    }

    /** Returns a number that grows whenever an SSTable is added, or empty if the table has no SSTables to lose. */
    public OptionalLong version() {
        var manifest = sstables.current();
        boolean hasData = !manifest.sstables().isEmpty() && quarantined().isEmpty() && !availability.isDropped();
        return hasData ? OptionalLong.of(manifest.nextGeneration()) : OptionalLong.empty();
    }

    /** Returns whether a table's directory is below a {@link #version}. A missing or corrupt manifest causes a quarantine instead. */
    public static boolean isOlder(Disk disk, String directory, long version) throws IOException {
        try {
            return Manifest.read(disk, directory)
                    .filter(manifest -> manifest.nextGeneration() < version)
                    .isPresent();
        } catch (CorruptFileException corrupt) {
            return false;
        }
    }

    /**
     * Replaces SSTables, and the flushed memtable if there is one. The added SSTables are indexed first. The change is durable, and atomic for readers. Takes
     * ownership of the added SSTables, even if it fails.
     */
    void replace(Collection<SSTableReader> removed, Collection<SSTableReader> added, @Nullable Memtable flushed)
            throws IOException {
        replace(removed, added, flushed, () -> true);
    }

    void replace(
            Collection<SSTableReader> removed,
            Collection<SSTableReader> added,
            @Nullable Memtable flushed,
            Io.Task<?> precondition)
            throws IOException {
        try {
            indexes.attach(added);
            tracker.replace(removed, added, flushed, precondition);
        } catch (IOException | AssertionFailedException failed) {
            added.forEach(indexes::detach);
            added.forEach(sstables::abandon);
            throw failed;
        }
        removed.forEach(this::discard);
        indexes.buildMissing(); // An index may have been created since the SSTables were indexed.
    }

    /** Releases an SSTable that is no longer live. Its files are deleted when the last reader finishes. */
    private void discard(SSTableReader sstable) {
        reads.invalidateKeyCache(sstable.id());
        indexes.detach(sstable);
        sstables.markObsolete(sstable);
        sstable.release();
    }

    /** Rejects all new requests. Requests in progress run to completion. */
    public void beginDropping() {
        Probe.TABLE_DROPPING.reach();
        availability.drop();
    }

    /**
     * Durably deletes all data. The manifest stays, and marks the table's commit log entries as obsolete. Call this after
     * {@link #beginDropping}, when no write is in progress.
     *
     * @return the bytes that are freed, now or when readers finish
     */
    public long drop() throws IOException {
        long bytes = indexes.diskBytes();
        var upTo = context.log().appended();
        try {
            context.log().sync(upTo);
        } catch (NoSpaceLeftException full) {
            // The manifest may be ahead of the log, because a restart continues in a later segment.
        }
        var removed = tracker.empty(upTo);
        reads.rowCache().clear();
        availability.clearQuarantineMark();
        bytes += Flush.bytes(removed.sstables());
        removed.sstables().forEach(this::discard);
        removed.memtables().forEach(memtable -> context.memory().released(memtable.bytes()));
        context.log().markClean(table.id(), removed.memtables().get(0).from(), upTo);
        return bytes;
    }

    /** Records in the commit log that the memtable's mutations have been flushed. */
    void markClean(Memtable flushed) throws IOException {
        context.log().markClean(table.id(), flushed.from(), flushed.upTo());
    }

    /**
     * Indexes the streamed SSTables, and then adds them to the table atomically. Takes ownership of the SSTables, even
     * if it fails.
     */
    public void ingest(List<SSTableReader> received) throws IOException {
        try {
            availability.check();

        } catch (IOException failed) {
            received.forEach(sstables::abandon);
            throw failed;
        }
        replace(List.of(), received, null);
        reads.rowCache().clear();
    }

    /** Starts a compaction in the background if the strategy selects any SSTables, as after a flush. */
    public void compactIfDue() {
        compactions.maybeStart();
    }

    /** Deletes, in the background, the SSTables that have fully expired and shadow no older data. */
    public void dropExpiredSSTables() {
        compactions.dropExpired();
    }

    /** Returns a receiver for a streamed SSTable. */
    public ContentReceiver beginReceiving() throws IOException {
        availability.check();
        return ContentReceiver.create(
                context.disk(),
                sstables.directory(),
                sstables.nextId(),
                table,
                context.partitioner(),
                context.writing());
    }

    /** Returns a writer for a new SSTable, which becomes live only when it is passed to {@link #ingest}. */
    public SSTableWriter receive(long expectedPartitions) throws IOException {
        availability.check();
        return newSSTable(expectedPartitions);
    }

    /**
     * Selects the SSTables that have data in the ranges, without flushing first. Their files remain until the selection
     * is closed.
     */
    public Selection select(List<TokenRange> ranges) throws IOException {
        availability.check();
        return availability.guarded(() -> Selection.of(this, TokenRange.normalise(ranges)));
    }

    /** Builds the Merkle tree of a non-wrapping range for repair, with about one leaf per partition in the SSTables. */
    public MerkleTree merkleTree(TokenRange range) throws IOException {
        return merkleTree(range, MerkleTrees.depth(view().sstables(), range));
    }

    /** Builds the Merkle tree of a non-wrapping range, with the given depth. */
    public MerkleTree merkleTree(TokenRange range, int depth) throws IOException {
        availability.check();
        return availability.guarded(() -> MerkleTrees.of(this, range, depth));
    }

    /** Returns the tokens of every 128th key of each SSTable that lie in a non-wrapping range. */
    public List<Token> sample(TokenRange range) {
        return view().sstables().stream()
                .flatMap(sstable -> sstable.keySample(range).stream())
                .map(Key::token)
                .toList();
    }

    /** Runs a major compaction, and completes with the number of bytes saved. */
    public void compactAll(Io.Outcome<? super Long> then) {
        compactions.compactAll(then);
    }

    /**
     * Rewrites the SSTables that have partitions outside the owned ranges, without those partitions and without old
     * copies. If it is stopped, it starts on no further SSTable. Completes with the number of bytes freed.
     *
     * @param unfilled the ranges whose old copies are kept
     */
    public void cleanup(
            List<TokenRange> owned,
            List<TokenRange> unfilled,
            BooleanSupplier isStopped,
            Io.Outcome<? super Long> then) {
        var kept = TokenRange.normalise(owned);
        Predicate<SSTableReader> isAffected = sstable -> !isStopped.getAsBoolean()
                && (Compactions.mayHaveUnownedKeys(sstable, kept)
                        || !sstable.oldCopy().isEmpty());
        compactions.rewrite(new CompactionTask.Scope(Optional.of(kept), unfilled, isAffected), then);
    }

    /** Turns the data in normalised ranges, to which no write may be in progress, into an old copy. Completes with 0. */
    public void setAside(List<TokenRange> ranges, Io.Outcome<? super Long> then) {
        Io.Task<Long> change = () -> tracker.setAside(ranges);
        if (view().memtables().stream().anyMatch(memtable -> ranges.stream().anyMatch(memtable::hasKeyIn))) {
            flush(
                    FlushReason.OWNED_RANGES_CHANGE,
                    Io.Outcome.of(flushed -> changeOldCopies(change, then), then::failed));
        } else {
            changeOldCopies(change, then);
        }
    }

    /** Makes the old copy of the ranges live again. Completes with 0. */
    public void restore(List<TokenRange> ranges, Io.Outcome<? super Long> then) {
        changeOldCopies(() -> tracker.restore(ranges), then);
    }

    private void changeOldCopies(Io.Task<Long> change, Io.Outcome<? super Long> then) {
        Io.Task<Long> task = () -> {
            availability.check();
            long result = availability.guarded(change);
            reads.rowCache().clear();
            observer.oldCopyChanged();
            return result;
        };
        context.io().run(Io.TaskQueue.FLUSH, task, then);
    }

    /** Compacts each SSTable that has an old copy, in the background. */
    public void compactOldCopies() {
        compactions.rewrite(
                new CompactionTask.Scope(
                        Optional.empty(),
                        wholeRing(),
                        sstable -> !sstable.oldCopy().isEmpty()),
                Io.Outcome.IGNORED);
    }

    public int sstableCount() {
        return view().sstables().size();
    }

    /** Returns the size of the SSTables of this table and its indexes, in bytes. */
    public long diskBytes() {
        long bytes = 0;
        for (var sstable : view().sstables()) {
            bytes += sstable.onDiskBytes();
        }
        return bytes + indexes.diskBytes();
    }

    void checkOpen() throws IOException {
        if (closed) {
            throw new IOException(table.id() + " is closed");
        }
    }

    /** Aborts running compactions and releases all SSTables. Later requests may fail. */
    public void close() {
        closed = true;
        reads.clearCaches();
        compactions.close();
        indexes.close();
        view().sstables().forEach(SSTableReader::release);
    }
}
