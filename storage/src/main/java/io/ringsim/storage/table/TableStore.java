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
 * A repair can then {@linkplain #beginRefetch refetch} it.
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
    private final PurgeBounds purgeBounds;
    /** The counter behind {@link #purgeCount}, which compactions increment. */
    final AtomicLong purges = new AtomicLong();

    private volatile boolean closed;
    private volatile TableObserver observer = TableObserver.NONE;

    private TableStore(TableContext context, TableMetadata table, SSTables sstables, List<SSTableReader> readers) {
        this.context = context;
        this.table = table;
        this.sstables = sstables;
        this.availability = new TableAvailability(
                table.id(),
                new QuarantineMark(context.disk(), sstables.directory()),
                sstables.currentManifest().refetch());
        this.reads = new PartitionReads(this, table, context.caches());
        this.indexes = new SecondaryIndexes(this, context, sstables);
        this.flush = new Flush(this, context);
        this.compactions = new Compactions(this, context);
        this.tracker = new Tracker(table, context, sstables, readers);
        this.purgeBounds = new PurgeBounds(this, context);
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
        if (store.quarantineCause().isEmpty()) {
            store.replace(List.of(), List.of(), /* flushed= */ null);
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
        table = table.withOptions(options);
        reads.resizeCaches(options);
    }

    /**
     * Creates and drops secondary indexes, so that the table has exactly the given ones. Existing SSTables are indexed
     * in the background. Must run on the flush queue.
     */
    public void defineIndexes(List<TableIndex> definitions) throws IOException {
        indexes.define(definitions);
        table = table.withIndexes(definitions);
    }

    /** Replaces the observer of this table. */
    public void setObserver(TableObserver newObserver) {
        observer = newObserver;
    }

    public TableObserver observer() {
        return observer;
    }

    /** Returns the versions of a partition in the memtables, oldest first. */
    public List<Partition> memtableVersions(Key key) {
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

    public PurgeBounds purgeBounds() {
        return purgeBounds;
    }

    /** Returns the purge rule for reads of a key, which omit the tombstones that a compaction may purge. */
    public Purge readPurge(Key key) {
        return readPurge(key, nowSeconds());
    }

    Purge readPurge(Key key, long now) {
        return new Purge(now, purgeBounds.gcBefore(key.token(), now), Long.MAX_VALUE);
    }

    /** Returns the corruption for which the table is quarantined, or empty if it is not quarantined. */
    public Optional<CorruptFileException> quarantineCause() {
        return availability.quarantineCause();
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
        var memtable = tracker.memtableFor(position);
        memtable.recordLogPosition(position);
        indexes.add(update, memtable);
        context.memory().allocate(memtable.put(update, observer));
        reads.rowCache().invalidate(update.key());
    }

    /** Reads the requested rows of a partition, including tombstones. */
    public Partition read(PartitionQuery query, Tracing trace) throws IOException {
        return availability.runRead(() -> requireReadable(reads.read(query, trace)));
    }

    /**
     * Reads a whole partition for inspection, including the tombstones that a query would omit. Bypasses the row cache.
     */
    public Partition readUnpurged(Key key) throws IOException {
        return availability.runRead(() -> reads.readUnpurged(key));
    }

    /** Reads one page of a token range, limited by the number of rows. */
    public RangePage read(RangeQuery query, Tracing trace) throws IOException {
        return availability.runRead(() -> readPage(query, trace));
    }

    private RangePage readPage(RangeQuery query, Tracing trace) throws IOException {
        var candidates = query.candidates();
        var page = candidates.isPresent()
                ? IndexedReads.read(this, reads, query, candidates.get(), trace)
                : RangeReads.read(this, reads, query);
        page.partitions().forEach(TableStore::requireReadable);
        return page;
    }

    /**
     * Throws if a row exceeds the size limit for reading it from an SSTable. Rows from memtables are held to the same
     * limit, so that a flush does not change what can be read.
     */
    private static Partition requireReadable(Partition partition) {
        if (partition.dataSize() > LazyRow.MAX_BYTES) {
            LazyRow.load(partition.staticRow(), partition.key());
            partition.rows().forEach(row -> LazyRow.load(row, partition.key()));
        }
        return partition;
    }

    /** Reads one page of a token range, limited by the number of partitions. */
    public List<Partition> scan(RangeScan scan) throws IOException {
        return availability.runRead(() -> RangeReads.read(this, scan));
    }

    /** Flushes the current memtable asynchronously, and completes with the number of bytes written. */
    public void flush(FlushReason reason, Io.Outcome<? super Long> outcome) {
        flush.start(reason, outcome);
    }

    /**
     * Flushes the current memtable on the calling thread, and blocks until it is done. Intended for use without
     * concurrent writes, as during recovery.
     */
    public void flushNow() throws IOException {
        flush.flushNow();
    }

    /** Returns true if the current memtable has reached one of the limits. */
    public boolean isFlushDue(MemtableLimits limits) {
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
    public boolean hasSealedMemtable() {
        return view().memtables().size() > 1;
    }

    /** Returns true if a failed flush has left a sealed memtable, and no other flush has started since. */
    public boolean needsFlushRetry() {
        return flush.hasFailed() && hasSealedMemtable();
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
        return availability.isRefetching()
                || requireNonNull(context.awaitsStreams().get()).test(table.id());
    }

    /** Returns how often a compaction has purged a whole partition or a partition tombstone. */
    public long purgeCount() {
        return purges.get();
    }

    ResourceLimits limits() {
        return context.limits();
    }

    /** Returns the commit log position up to which all writes are in SSTables. */
    public CommitLogPosition flushedPosition() {
        return sstables.currentManifest().flushed();
    }

    /**
     * Returns the version of the table's data on disk, a number that grows as SSTables are added. Returns empty if the
     * table has no SSTables, is quarantined, or is dropped.
     */
    public OptionalLong version() {
        var manifest = sstables.currentManifest();
        boolean hasData = !manifest.sstables().isEmpty() && quarantineCause().isEmpty() && !availability.isDropped();
        return hasData ? OptionalLong.of(manifest.nextGeneration()) : OptionalLong.empty();
    }

    /**
     * Returns whether the manifest in a table's directory is older than a {@link #version}. Returns false if the
     * manifest is missing or corrupt, because opening the table handles those cases.
     */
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
     * Replaces SSTables, and the flushed memtable if there is one. The added SSTables are indexed first. The change is
     * durable, and atomic for readers. Takes ownership of the added SSTables, even if it fails.
     */
    void replace(Collection<SSTableReader> removed, Collection<SSTableReader> added, @Nullable Memtable flushed)
            throws IOException {
        replace(removed, added, flushed, () -> true);
    }

    /**
     * Replaces SSTables like {@link #replace(Collection, Collection, Memtable)}, unless the precondition throws. The
     * precondition runs while no other change to the view can happen.
     */
    void replace(
            Collection<SSTableReader> removed,
            Collection<SSTableReader> added,
            @Nullable Memtable flushed,
            Io.Task<?> precondition)
            throws IOException {
        try {
            indexes.attach(added);
            tracker.replace(removed, added, flushed, precondition);
        } catch (IOException | AssertionFailedException failure) {
            added.forEach(indexes::detach);
            added.forEach(sstables::abandon);
            throw failure;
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
        long bytes = clear(Manifest.Refetch.NONE);
        if (availability.refetchId() != 0) {
            sstables.deleteLinkedAside();
        }
        return bytes;
    }

    /**
     * Begins to replace the data of a quarantined table with that of the other replicas. Durably empties the table, and
     * keeps its SSTables in the subdirectory {@code corrupt} until the first cleanup after the refetch. The table then
     * accepts writes and the streams of repairs, but rejects reads until {@link #endRefetch}, also after a restart. Has no effect on
     * a table that is not quarantined.
     */
    public void beginRefetch(Io.Outcome<? super Long> outcome) {
        if (quarantineCause().isEmpty()) {
            outcome.succeeded(0L);
        } else {
            // The quarantine rejects later writes, so none is in progress after the barrier.
            context.io().runAfter(context.writes().issue(), this::setAsideAll, outcome);
        }
    }

    private long setAsideAll() throws IOException {
        if (quarantineCause().isEmpty() || availability.isDropped()) {
            return 0; // A concurrent repair has been faster.
        }
        boolean isOpen = !view().sstables().isEmpty();
        var ids = isOpen ? sstables.currentManifest().sstables() : sstables.listOnDisk();
        sstables.linkAside(ids);
        var refetch = new Manifest.Refetch(sstables.nextId().generation(), /* isIncomplete= */ true);
        availability.setRefetch(refetch); // first, so that no read in progress returns the empty table
        long bytes = clear(refetch);
        if (!isOpen) {
            ids.forEach(sstables::delete);
        }
        availability.onSetAside(ids);
        Probe.REFETCH_BEGUN.reach();
        return bytes;
    }

    /** Durably makes the table readable again, unless a later refetch has begun. Completes with 0. */
    public void endRefetch(long id, Io.Outcome<? super Long> outcome) {
        Io.Task<Long> end = () -> {
            if (availability.isRefetching() && availability.refetchId() == id) {
                var ended = new Manifest.Refetch(id, /* isIncomplete= */ false);
                sstables.replace(List.of(), List.of(), manifest -> manifest.withRefetch(ended));
                availability.setRefetch(ended);
            }
            return 0L;
        };
        context.io().run(Io.TaskQueue.FLUSH, end, outcome);
    }

    /** Durably empties the table, while no write is in progress. Returns the size of the former SSTables in bytes. */
    private long clear(Manifest.Refetch refetch) throws IOException {
        long bytes = indexes.diskBytes();
        var upTo = context.log().appendedPosition();
        try {
            context.log().sync(upTo);
        } catch (NoSpaceLeftException full) {
            // Clear the table even if the disk is full. It is safe for the manifest to record a position that is not
            // durable in the log, because after a restart new writes go to a later segment.
        }
        var removed = tracker.clear(upTo, refetch);
        reads.rowCache().clear();
        availability.clearQuarantineMark();
        bytes += Flush.totalBytes(removed.sstables());
        removed.sstables().forEach(this::discard);
        removed.memtables().forEach(memtable -> context.memory().release(memtable.bytes()));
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
        } catch (IOException failure) {
            received.forEach(sstables::abandon);
            throw failure;
        }
        replace(List.of(), received, /* flushed= */ null);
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
    public SSTableWriter newIngestWriter(long expectedPartitions) throws IOException {
        availability.check();
        return newSSTable(expectedPartitions);
    }

    /**
     * Selects the SSTables that have data in the ranges, without flushing first. Their files remain until the selection
     * is closed.
     */
    public Selection select(List<TokenRange> ranges) throws IOException {
        return availability.runRead(() -> Selection.of(this, TokenRange.normalise(ranges)));
    }

    /**
     * Builds the Merkle tree of a non-wrapping range for repair, with about one leaf per partition in the SSTables.
     *
     * @param gcBefore the time before which tombstones are ignored, in seconds since the epoch
     */
    public MerkleTree validate(TokenRange range, long gcBefore) throws IOException {
        return merkleTree(range, MerkleTrees.depth(view().sstables(), range), gcBefore);
    }

    /** Builds the Merkle tree of a non-wrapping range, with the given depth. */
    public MerkleTree merkleTree(TokenRange range, int depth, long gcBefore) throws IOException {
        var purge = new Purge(nowSeconds(), gcBefore, Long.MAX_VALUE);
        return availability.runRead(() -> MerkleTrees.of(this, range, depth, purge));
    }

    /** Returns the tokens of every 128th key of each SSTable that lie in a non-wrapping range. */
    public List<Token> sampleTokens(TokenRange range) {
        return view().sstables().stream()
                .flatMap(sstable -> sstable.keySample(range).stream())
                .map(Key::token)
                .toList();
    }

    /** Runs a major compaction, and completes with the number of bytes saved. */
    public void compactAll(Io.Outcome<? super Long> outcome) {
        compactions.compactAll(outcome);
    }

    /**
     * Rewrites the SSTables that have partitions outside the owned ranges, without those partitions and without old
     * copies. Also deletes the SSTables that a completed refetch has set aside. Completes with the number of bytes freed.
     *
     * @param keptOldCopies the ranges whose old copies are kept
     * @param isStopped checked before each SSTable; once it returns true, no further SSTable is rewritten
     */
    public void cleanup(
            List<TokenRange> owned,
            List<TokenRange> keptOldCopies,
            BooleanSupplier isStopped,
            Io.Outcome<? super Long> outcome) {
        var ownedRanges = TokenRange.normalise(owned);
        Predicate<SSTableReader> isAffected = sstable -> !isStopped.getAsBoolean()
                && (Compactions.mayHaveUnownedKeys(sstable, ownedRanges)
                        || !sstable.oldCopy().isEmpty());
        var scope = new CompactionTask.Scope(Optional.of(ownedRanges), keptOldCopies, isAffected);
        if (availability.refetchId() == 0) {
            compactions.rewrite(scope, outcome);
        } else {
            context.io()
                    .run(
                            Io.TaskQueue.FLUSH,
                            this::deleteRefetchedSSTables,
                            Io.Outcome.of(any -> compactions.rewrite(scope, outcome), outcome::failed));
        }
    }

    private boolean deleteRefetchedSSTables() throws IOException {
        boolean isRefetched = availability.unreadableCause().isEmpty();
        if (isRefetched) {
            sstables.deleteLinkedAside();
        }
        return isRefetched;
    }

    /**
     * Turns the data in the ranges into an old copy, which stays on disk but is skipped by reads and streams. Flushes
     * first if a memtable has data in the ranges. Completes with 0, because no bytes are freed.
     *
     * @param ranges normalised ranges, to which no write may be in progress
     */
    public void setAside(List<TokenRange> ranges, Io.Outcome<? super Long> outcome) {
        Io.Task<Long> change = () -> tracker.setAside(ranges);
        boolean hasUnflushedData =
                view().memtables().stream().anyMatch(memtable -> ranges.stream().anyMatch(memtable::hasKeyIn));
        if (hasUnflushedData) {
            flush(
                    FlushReason.OWNED_RANGES_CHANGE,
                    Io.Outcome.of(flushed -> changeOldCopies(change, outcome), outcome::failed));
        } else {
            changeOldCopies(change, outcome);
        }
    }

    /** Makes the old copy of the ranges live again. Completes with 0, because no bytes are freed. */
    public void restore(List<TokenRange> ranges, Io.Outcome<? super Long> outcome) {
        changeOldCopies(() -> tracker.restore(ranges), outcome);
    }

    private void changeOldCopies(Io.Task<Long> change, Io.Outcome<? super Long> outcome) {
        context.io().run(Io.TaskQueue.FLUSH, () -> applyOldCopyChange(change), outcome);
    }

    private long applyOldCopyChange(Io.Task<Long> change) throws IOException {
        availability.check();
        long freedBytes = availability.runGuarded(change);
        reads.rowCache().clear();
        observer.onOldCopyChanged();
        return freedBytes;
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
        return Flush.totalBytes(view().sstables()) + indexes.diskBytes();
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
