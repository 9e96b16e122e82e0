package io.ringsim.storage;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.ContentReceiver;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableSection;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The files that a store is receiving by streaming. Each is a temporary file until it is sealed, and then an SSTable
 * that is not yet live. A stream, identified by a {@link ReceiveId}, consists of the files that one session receives for
 * one table. All its SSTables become live atomically.
 *
 * <p>A table can become {@linkplain #isObsolete obsolete} while its files arrive. The stream then continues without an
 * error, and its files are discarded.
 *
 * <p>A stream is <em>open</em> from {@link #begin} until it is committed or aborted. Writing to or rewinding a stream that
 * is not open throws an {@link IOException}. So does sealing or committing, unless the table is obsolete. Thread-safe.
 */
final class IncomingFiles implements Closeable {
    private record FileId(ReceiveId id, int sequence) implements Comparable<FileId> {
        private static final Comparator<FileId> ORDER =
                Comparator.comparing(FileId::id).thenComparingInt(FileId::sequence);

        @Override
        public int compareTo(FileId other) {
            return ORDER.compare(this, other);
        }
    }

    /** A step of a stream that has no result. */
    private interface Step {
        void run() throws IOException;
    }

    private final StorageEngine engine;
    private final Supplier<NodeRecord> nodeRecord;

    /** The open streams, each with the SSTables that it has sealed so far. */
    private final SortedMap<ReceiveId, List<SSTableReader>> openStreams = new TreeMap<>();

    /** The receivers of the files that are not sealed yet. */
    private final SortedMap<FileId, ContentReceiver> receivers = new TreeMap<>();

    /** The bytes that each accepted stream has announced, less those of its sealed SSTables. */
    private final SortedMap<ReceiveId, Long> unsealedBytes = new TreeMap<>();

    private long unsealedTotal;

    IncomingFiles(StorageEngine engine, Supplier<NodeRecord> nodeRecord) {
        this.nodeRecord = nodeRecord;
        this.engine = engine;
    }

    /** The incoming files of one table in one stream session. */
    private record TableContent(IncomingFiles files, ReceiveId id) implements IncomingContent {
        @Override
        public ContentReceiver file(int sequence, long offset) throws IOException {
            return files.getOrCreateReceiver(id, sequence, offset);
        }

        @Override
        public long rewind(int sequence) throws IOException {
            return files.rewind(id, sequence);
        }

        @Override
        public void discard(int sequence) throws IOException {
            var receiver = files.detachReceiver(id, sequence);
            if (receiver.isPresent()) {
                receiver.get().close();
            }
        }
    }

    IncomingContent content(ReceiveId id) {
        return new TableContent(this, id);
    }

    /** Opens a stream, unless it is already open. */
    synchronized void begin(ReceiveId id) {
        openStreams.putIfAbsent(id, new ArrayList<>());
    }

    /** Counts the bytes of an open stream as incoming, or rejects the stream if they do not fit. Blocks on the disk. */
    boolean admit(StreamStore.Begin begin) throws IOException {
        long partialBytes = partialFiles().stream()
                .mapToLong(ContentReceiver::receivedBytes)
                .sum();
        long freeBytes = engine.freeBytesForStreams();
        synchronized (this) {
            boolean isAccepted =
                    isOpen(begin.id()) && !begin.rejectIfTooLarge(Math.max(0, unsealedTotal - partialBytes), freeBytes);
            if (isAccepted) {
                setUnsealed(begin.id(), begin.stored());
            }
            return isAccepted;
        }
    }

    private synchronized List<ContentReceiver> partialFiles() {
        return List.copyOf(receivers.values());
    }

    /** The caller must hold the lock. */
    private void setUnsealed(ReceiveId id, long bytes) {
        unsealedTotal += Math.max(0, bytes) - unsealedBytes.getOrDefault(id, 0L);
        unsealedBytes.compute(id, (any, before) -> bytes > 0 ? bytes : null);
    }

    private boolean isOpen(ReceiveId id) {
        return openStreams.containsKey(id);
    }

    private void checkOpen(ReceiveId id) throws IOException {
        if (!isOpen(id)) {
            throw new IOException("no incoming stream is open for " + id.table() + " from " + id.peer());
        }
    }

    void write(ReceiveId id, int sequence, long offset, Bytes content) throws IOException {
        getOrCreateReceiver(id, sequence, offset).append(ByteBuffer.wrap(content.toArray()));
    }

    /** Returns the receiver of a file, creating it if needed, and checks that the file continues at {@code offset}. */
    private ContentReceiver getOrCreateReceiver(ReceiveId id, int sequence, long offset) throws IOException {
        // The table can become unavailable in the middle of a file, so it is checked for every chunk.
        runOrSkipIfObsolete(id, () -> ensureTableAvailable(id));

        ContentReceiver file;
        synchronized (this) {
            checkOpen(id);
            var fileId = new FileId(id, sequence);
            var existing = receivers.get(fileId);
            file = existing == null
                    ? runOrSkipIfObsolete(id, () -> createReceiver(id), ContentReceiver.discarding())
                    : existing;
            receivers.put(fileId, file);
        }
        if (file.receivedBytes() != offset) {
            throw new IOException("file " + sequence + " of " + id.table() + " received data at offset " + offset
                    + ", but expected offset " + file.receivedBytes());
        }
        return file;
    }

    private ContentReceiver createReceiver(ReceiveId id) throws IOException {
        maybeCreatePaxosTable(id);
        return findAvailableTable(id).beginReceiving();
    }

    private void ensureTableAvailable(ReceiveId id) throws IOException {
        maybeCreatePaxosTable(id);
        findAvailableTable(id);
    }

    /** Creates the Paxos table if the stream is for that table, and this node does not have it yet. */
    private void maybeCreatePaxosTable(ReceiveId id) throws IOException {
        if (id.table().equals(LocalStore.PAXOS.id())
                && engine.tables().find(id.table()).isEmpty()) {
            engine.tables().create(List.of(LocalStore.PAXOS));
        }
    }

    /** Returns the table that receives the files of a stream. Throws if the table is missing or unavailable. */
    private TableStore findAvailableTable(ReceiveId id) throws IOException {
        var table = findTable(id);
        table.availability().check();

        return table;
    }

    private TableStore findTable(ReceiveId id) throws IOException {
        return engine.tables()
                .find(id.table())
                .orElseThrow(() -> new IOException("table " + id.table()
                        + " does not exist on this node, but exists on " + id.peer() + "; wait for schema agreement"));
    }

    /** Runs a step of a stream, and ignores its failure if the node no longer needs the table's files. */
    private void runOrSkipIfObsolete(ReceiveId id, Step step) throws IOException {
        try {
            step.run();
        } catch (IOException cause) {
            rethrowUnlessObsolete(id, cause);
        }
    }

    /** Returns the result of a step, or the fallback if the step fails and the node no longer needs the table's files. */
    private <T> T runOrSkipIfObsolete(ReceiveId id, Io.Task<T> step, T fallback) throws IOException {
        try {
            return step.run();
        } catch (IOException cause) {
            rethrowUnlessObsolete(id, cause);
            return fallback;
        }
    }

    private void rethrowUnlessObsolete(ReceiveId id, IOException cause) throws IOException {
        if (!isObsolete(id.table())) {
            throw cause;
        }
        Probe.STREAMED_TABLE_DROPPED.reach();
    }

    /**
     * Returns whether the node no longer needs files of this incarnation of a table. That is the case after a truncation
     * and, if streams are configured to survive schema changes, whenever the schema says so, as after a drop.
     */
    private boolean isObsolete(TableId table) {
        return isTruncated(table) || (engine.streamsSurviveSchemaChanges() && isObsoleteInSchema(table));
    }

    private boolean isTruncated(TableId table) {
        TableId latest =
                engine.tables().latest(table).map(store -> store.table().id()).orElse(table);
        return latest.isSameTable(table) && latest.compareTo(table) > 0;
    }

    private boolean isObsoleteInSchema(TableId table) {
        var schema = nodeRecord.get().metadata().schema();
        return schema.isPresent() && schema.get().isObsolete(table);
    }

    /**
     * Returns whether an open stream must wait for a schema change, because the sender has created or truncated the table
     * and this node has not yet. Always false unless streams are configured to survive schema changes.
     */
    synchronized boolean awaitsSchema(ReceiveId id) {
        boolean mayWait = engine.streamsSurviveSchemaChanges() && !id.table().isInitial();
        return mayWait && isOpen(id) && isNotCreatedYet(id.table());
    }

    private boolean isNotCreatedYet(TableId table) {
        return engine.tables().find(table).isEmpty() && !isObsolete(table);
    }

    /** Discards the unverified tail of a file, and returns the offset at which the transfer must resume. */
    long rewind(ReceiveId id, int sequence) throws IOException {
        ContentReceiver file;
        synchronized (this) {
            checkOpen(id);
            file = receivers.get(new FileId(id, sequence));
        }
        return file == null ? 0 : file.rewind();
    }

    /** Stops receiving a file. The caller must close the returned receiver, which deletes the partial file. */
    synchronized Optional<ContentReceiver> detachReceiver(ReceiveId id, int sequence) {
        return Optional.ofNullable(receivers.remove(new FileId(id, sequence)));
    }

    /** Completes and fsyncs a received SSTable. Fails if the file is incomplete or has keys outside the coverage. */
    void seal(ReceiveId id, int sequence, Coverage coverage) throws IOException {
        runOrSkipIfObsolete(id, () -> finish(id, sequence, coverage));
    }

    /** Turns a file into a sealed SSTable, or deletes it and throws. */
    private void finish(ReceiveId id, int sequence, Coverage coverage) throws IOException {
        var file = detachReceiver(id, sequence)
                .orElseThrow(() -> new IOException("file " + sequence + " of " + id.table() + " was never received"));
        try (file) {
            var sstable = file.finish();
            boolean isSynced = Assertion.RECEIVED_FILES_ARE_DURABLE.check(!sstable.isUnsynced(), "in %s", sstable);
            boolean isValid = isSynced && isWithin(sstable, coverage);
            if (isValid && addSealed(id, sstable)) {
                return;
            }
            deleteSSTable(sstable);
            throw new IOException("file " + sequence + " of " + id.table()
                    + " has keys outside its declared token ranges, or its stream session has ended");
        }
    }

    private static boolean isWithin(SSTableReader sstable, Coverage coverage) throws IOException {
        var sections = sstable.sections(coverage.ranges());
        return sections.stream().mapToLong(SSTableSection::partitions).sum()
                == sstable.stats().partitions();
    }

    /** Adds an SSTable to its stream. Returns false if the stream is no longer open. */
    private synchronized boolean addSealed(ReceiveId id, SSTableReader sstable) {
        var received = openStreams.get(id);
        setUnsealed(id, unsealedBytes.getOrDefault(id, 0L) - sstable.onDiskBytes());
        return received != null && received.add(sstable);
    }

    private static void deleteSSTable(SSTableReader sstable) {
        sstable.markObsolete();
        sstable.release();
    }

    /**
     * Adds all sealed SSTables of a stream to their table atomically, and returns their number. If the table is obsolete,
     * returns 0 and leaves the SSTables for {@link #abort} to delete.
     *
     * @param incomplete the ranges in which the sender lacks data
     */
    int commit(ReceiveId id, List<TokenRange> incomplete) throws IOException {
        return runOrSkipIfObsolete(id, () -> ingest(id, incomplete), /* fallback= */ 0);
    }

    private int ingest(ReceiveId id, List<TokenRange> incomplete) throws IOException {
        maybeCreatePaxosTable(id);
        var table = findAvailableTable(id);
        if (!incomplete.isEmpty()) {
            // This comes first, because the files may have rows whose tombstones the sender has lost.
            table.fill().markIncomplete(incomplete);
            Probe.INCOMPLETE_RANGES_RECEIVED.reach();
        }
        List<SSTableReader> received;
        synchronized (this) {
            checkOpen(id);
            var unsealed = receivers.subMap(new FileId(id, 0), new FileId(id, Integer.MAX_VALUE));
            Assertion.COMMIT_FOLLOWS_LAST_FILE.require(unsealed.isEmpty(), "a file of %s is not sealed", id.table());
            received = List.copyOf(openStreams.getOrDefault(id, List.of()));
            openStreams.remove(id);
            setUnsealed(id, 0);
        }

        table.ingest(received);
        table.observer().onStreamReceived(id.plan(), id.peer());
        table.compactIfDue();
        return received.size();
    }

    /** Stops counting the undelivered bytes of a stream session, so that its successor need not wait for {@link #abort}. */
    synchronized void releaseSpace(String plan, NodeId peer, int session) {
        List.copyOf(unsealedBytes.keySet()).stream()
                .filter(id -> id.belongsTo(plan, peer, session))
                .forEach(id -> setUnsealed(id, 0));
    }

    /** Deletes all files of a stream session that are not committed. */
    void abort(String plan, NodeId peer, int session) throws IOException {
        var partialFiles = new ArrayList<ContentReceiver>();
        var discarded = new ArrayList<SSTableReader>();
        synchronized (this) {
            for (var id : List.copyOf(openStreams.keySet())) {
                if (id.belongsTo(plan, peer, session)) {
                    discarded.addAll(openStreams.getOrDefault(id, List.of()));
                    openStreams.remove(id);
                    setUnsealed(id, 0);
                }
            }
            for (var fileId : List.copyOf(receivers.keySet())) {
                if (!isOpen(fileId.id())) {
                    var file = receivers.remove(fileId);
                    if (file != null) {
                        partialFiles.add(file);
                    }
                }
            }
        }
        Probe.FILES_ABANDONED.reachIf(!discarded.isEmpty());
        discarded.forEach(IncomingFiles::deleteSSTable);
        for (var file : partialFiles) {
            file.close();
        }
    }

    /** Deletes all uncommitted files. Files that cannot be deleted now are deleted at the next startup. */
    @Override
    public void close() throws IOException {
        var partialFiles = new ArrayList<ContentReceiver>();
        var discarded = new ArrayList<SSTableReader>();
        synchronized (this) {
            partialFiles.addAll(receivers.values());
            receivers.clear();
            openStreams.values().forEach(discarded::addAll);
            openStreams.clear();
        }
        discarded.forEach(IncomingFiles::deleteSSTable);
        IOException failure = null;
        for (var file : partialFiles) {
            try {
                file.close();
            } catch (IOException cause) {
                failure = cause;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    synchronized int count() {
        return receivers.size()
                + openStreams.values().stream().mapToInt(List::size).sum();
    }
}
