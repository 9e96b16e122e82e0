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
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.ContentReceiver;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The storage of one table on one node, like Cassandra's {@code ColumnFamilyStore}.
 *
 * <p>Writes go to the current {@link Memtable}. A {@link Flush} writes memtables to SSTables, and {@link Compactions}
 * merges SSTables. The {@link Tracker} holds the live memtables and SSTables.
 *
 * <p>If a file is corrupt, the table is quarantined: it rejects reads and writes, while other tables remain available.
 * A {@link Salvage} then keeps what is readable, and a repair {@linkplain Fill fills} the rest.
 */
public final class TableStore {
    /** A step that has no result. */
    interface Step {
        void run() throws IOException;
    }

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
    private final Salvage salvage;
    private final Fill fill;
    /** The counter behind {@link #purgeCount}, which compactions increment. */
    final AtomicLong purges = new AtomicLong();

    private volatile boolean closed;
    private volatile TableObserver observer = TableObserver.NONE;

    private TableStore(TableContext context, TableMetadata table, SSTables sstables, List<SSTableReader> readers) {
        this.context = context;
        this.table = table;
        this.sstables = sstables;
        this.availability = new TableAvailability(
                this, context.salvage(), new QuarantineMark(context.disk(), sstables.directory()));
        this.salvage = new Salvage(this, context, sstables);
        this.fill = new Fill(this, sstables);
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
     *
     * @param knownVersion the {@link #version} that the table is known to have reached, or 0. It reveals a lost directory
     */
    public static TableStore open(TableContext context, TableMetadata table, String directory, long knownVersion)
            throws IOException {
        var sstables = SSTables.open(context, directory, knownVersion);
        var store = new TableStore(context, table, sstables, sstables.openAll(table, context.partitioner()));
        var corruption = sstables.corruption();
        if (corruption.isPresent()) {
            store.availability.quarantine(corruption.get());
        } else {
            store.availability.restoreQuarantine();
        }
        store.indexes.open(table.indexed());
        return store;
    }

    /** Opens the table and writes its manifest, so that the directory shows that the table exists. */
    public static TableStore create(TableContext context, TableMetadata table, String directory) throws IOException {
        var store = open(context, table, directory, /* knownVersion= */ 0);
        if (store.quarantineCause().isEmpty()) {
            store.replace(List.of(), List.of(), /* flushed= */ null);
        }
        return store;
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

    public Partitioner partitioner() {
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

    /** Returns the store's time, in seconds since the epoch. */
    public long nowSeconds() {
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

    public Salvage salvage() {
        return salvage;
    }

    public Fill fill() {
        return fill;
    }

    IncompleteRanges incomplete() {
        return sstables.currentManifest().incomplete();
    }

    /** Durably changes the incomplete ranges. Returns true, to serve as an {@link Io.Task}. */
    boolean changeIncomplete(UnaryOperator<IncompleteRanges> change) throws IOException {
        synchronized (tracker) {
            availability.checkNotDropped();
            tracker.change(
                    List.of(), List.of(), manifest -> manifest.withIncomplete(change.apply(manifest.incomplete())));
        }
        return true;
    }

    /** Durably records that a cause has cost data in the ranges. Does nothing if the table is dropped. */
    void markIncomplete(Loss.Cause cause, List<TokenRange> ranges) throws IOException {
        availability.runUnlessDropped(
                () -> changeIncomplete(old -> old.withLoss(cause, ranges, nowSeconds())), /* fallback= */ false);
    }

    /** Durably records that a cause no longer costs data in the ranges. */
    void undo(Loss.Cause cause, List<TokenRange> ranges) throws IOException {
        synchronized (tracker) {
            if (!availability.isDropped()) {
                tracker.undo(cause, ranges);
            }
        }
        clearRowCache();
    }

    /**
     * Returns whether the commit log may be replayed into the table. A quarantine that can end without a restart must not
     * keep the table from its logged writes.
     */
    public boolean acceptsReplay() {
        return quarantineCause().isEmpty() || (context.salvage().isEnabled() && !sstables.isManifestLost());
    }

    public TableAvailability availability() {
        return availability;
    }

    /**
     * Applies an update to the memtable and the indexes. The caller must be in a group of {@link TableContext#writes()}
     * that started before the write was logged.
     *
     * @param createdAtSeconds the creation time of the write's mutation
     * @param position the write's position in the commit log
     */
    public void apply(Partition update, long createdAtSeconds, CommitLogPosition position) throws IOException {
        availability.checkNotDropped();
        var memtable = tracker.memtableFor(position);
        memtable.recordLogPosition(position);
        memtable.recordCreationTime(createdAtSeconds);
        indexes.add(update, memtable);
        context.memory().allocate(memtable.put(update, observer));
        reads.rowCache().invalidate(update.key());
    }

    /** Reads the requested rows of a partition, including tombstones. */
    public Partition read(PartitionQuery query, Tracing trace) throws IOException {
        return availability.runRead(
                () -> availability.checkComplete(query.key().token()), () -> requireReadable(reads.read(query, trace)));
    }

    /**
     * Reads a whole partition for inspection, including the tombstones that a query would omit. Bypasses the row cache.
     */
    public Partition readUnpurged(Key key) throws IOException {
        return availability.runRead(() -> availability.checkComplete(key.token()), () -> reads.readUnpurged(key));
    }

    /** Reads one page of a token range, limited by the number of rows. */
    public RangePage read(RangeQuery query, Tracing trace) throws IOException {
        return availability.runRead(
                () -> availability.checkComplete(query.remainingRanges()), () -> readPage(query, trace));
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

    /** Reads one page of a token range for inspection, limited by the number of partitions. Includes incomplete ranges. */
    public List<Partition> scan(RangeScan scan) throws IOException {
        return availability.runRead(() -> {}, () -> RangeReads.read(this, scan));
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
                sstables.reserveId(),
                table,
                Math.max(1, expectedPartitions),
                context.writing().withBuffers(limits().flushDataBuffer(), limits().flushIndexBuffer()));
    }

    /** Empties the row cache, after a change that is not a write. */
    void clearRowCache() {
        reads.rowCache().clear();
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
    public CommitLogPosition flushedPosition() {
        return sstables.currentManifest().flushed();
    }

    /** Returns whether an SSTable may have been begun since the latest manifest. */
    public boolean mayHaveUnrecordedSSTables() {
        return sstables.hasUnrecordedIds();
    }

    /**
     * Returns the version of the table's data on disk, a number that grows as SSTables are added. Returns empty if the
     * table has nothing to lose, or is dropped. Without a salvage, an operator ends a quarantine by moving the directory away, so
     * the result is empty then too.
     */
    public OptionalLong version() {
        var manifest = sstables.currentManifest();
        boolean mayBeMoved = quarantineCause().isPresent() && !context.salvage().isEnabled();
        boolean hadSSTables = !manifest.sstables().isEmpty()
                || !manifest.incomplete().ranges().isEmpty();
        // Only its directory or this version makes a start replay the commit log into a system table.
        boolean isSalvagedSystemTable = context.salvage().isEnabled() && LocalStore.isSystemTable(table.id());
        boolean hasData = (hadSSTables || isSalvagedSystemTable) && !mayBeMoved && !availability.isDropped();
        return hasData ? OptionalLong.of(manifest.nextGeneration()) : OptionalLong.empty();
    }

    /** Returns whether a file name is that of a manifest. */
    public static boolean isManifest(String name) {
        return !Manifest.namesIn(List.of(name)).isEmpty();
    }

    /**
     * Returns whether the manifest in a table's directory is older than a {@link #version}. Returns false if the
     * manifest is missing or corrupt, because opening the table handles those cases.
     */
    public static boolean isOlder(Disk disk, String directory, Partitioner partitioner, long version)
            throws IOException {
        try {
            return Manifest.read(disk, directory, partitioner.minimum())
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
        publish(removed, added, () -> tracker.replace(removed, added, flushed, precondition));
    }

    /** Indexes the added SSTables, runs the change of the {@link Tracker} that makes them live, and discards the removed ones. */
    void publish(Collection<SSTableReader> removed, Collection<SSTableReader> added, Step change) throws IOException {
        try {
            indexes.attach(added);
            change.run();
        } catch (IOException | AssertionFailedException failure) {
            added.forEach(sstable -> indexes.detach(sstable.id()));
            added.forEach(sstables::abandon);
            throw failure;
        }
        removed.forEach(this::discard);
        indexes.buildMissing(); // An index may have been created since the SSTables were indexed.
    }

    /** Releases an SSTable that is no longer live. Its files are deleted when the last reader finishes. */
    private void discard(SSTableReader sstable) {
        reads.invalidateKeyCache(sstable.id());
        indexes.detach(sstable.id());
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
        boolean hasLostData = availability.lossId() != 0;
        long bytes = indexes.diskBytes();
        var upTo = context.log().appendedPosition();
        try {
            context.log().sync(upTo);
        } catch (NoSpaceLeftException full) {
            // Clear the table even if the disk is full. It is safe for the manifest to record a position that is not
            // durable in the log, because after a restart new writes go to a later segment.
        }
        var removed = tracker.clear(upTo);
        reads.rowCache().clear();
        availability.endQuarantine();
        if (hasLostData) {
            sstables.unlisted().deleteLinkedAside();
        }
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
        return beginReceiving(sstables.directory(), sstables.reserveId());
    }

    /** Returns a receiver that writes to another directory, from which {@link #linkFrom} takes the SSTable. */
    public ContentReceiver beginReceiving(String directory, SSTableId id) {
        return ContentReceiver.create(context.disk(), directory, id, table, context.partitioner(), context.writing());
    }

    /** Durably links the SSTables of another directory into the table's, and opens them there for {@link #ingest}. */
    public List<SSTableReader> linkFrom(String directory, List<SSTableId> ids) throws IOException {
        return sstables.linkFrom(directory, ids, table, context.partitioner());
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
        return select(ranges, () -> availability.checkComplete(ranges));
    }

    /** Selects like {@link #select(List)}, also in incomplete ranges, which the caller must pass on with the data. */
    public Selection selectReadable(List<TokenRange> ranges) throws IOException {
        return select(ranges, () -> {});
    }

    /** Selects all data like {@link #select}, but the table need only be complete in the ranges that its node owns. */
    public Selection selectAll(List<TokenRange> owned) throws IOException {
        return select(wholeRing(), () -> availability.checkComplete(owned));
    }

    /** Selects like {@link #select(List)}, also in the incomplete ranges that a repair is filling. */
    public Selection selectForRepair(List<TokenRange> ranges) throws IOException {
        return select(ranges, () -> availability.checkAdmitted(incomplete(), ranges));
    }

    private Selection select(List<TokenRange> ranges, Step checkComplete) throws IOException {
        availability.check();
        var selection = availability.runGuarded(() -> Selection.of(this, TokenRange.normalise(ranges)));
        try {
            checkComplete.run();
        } catch (IOException incomplete) {
            selection.close();
            throw incomplete;
        }
        return selection;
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
        return availability.runRead(
                () -> availability.checkAdmitted(incomplete(), List.of(range)),
                () -> MerkleTrees.of(this, range, depth, purge));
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
     * copies. Forgets the losses outside those ranges. Completes with the number of bytes freed.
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
        var kept = Stream.concat(keptOldCopies.stream(), incomplete().setAside().stream())
                .toList();
        var scope = new CompactionTask.Scope(Optional.of(ownedRanges), kept, isAffected);
        Consumer<Long> forgetLosses = bytes -> context.io()
                .run(
                        Io.TaskQueue.FLUSH,
                        () -> !isStopped.getAsBoolean()
                                && availability.runUnlessDropped(
                                        () -> fill.afterCleanup(ownedRanges), /* fallback= */ false),
                        Io.Outcome.of(any -> outcome.succeeded(bytes), outcome::failed));
        compactions.rewrite(scope, availability.lossId() == 0 ? outcome : Io.Outcome.of(forgetLosses, outcome::failed));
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
