package io.ringsim.storage;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.KeptSSTables.Handle;
import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.disk.CorruptFileException;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files that a store is receiving by streaming. Each is a temporary file until it is sealed, and then an SSTable
 * that is not yet live. A stream, identified by a {@link ReceiveId}, consists of the files that one session receives for
 * one table. All its SSTables become live atomically. A session that {@linkplain StreamStore.ListKept keeps its files}
 * receives them among the {@link KeptSSTables}, and the others in the directory of their table.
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

    private record Sealed(StreamableFile file, SSTableReader sstable) {}

    private final StorageEngine engine;
    private final Supplier<NodeRecord> nodeRecord;
    private final KeptSSTables kept;

    /** The open streams, each with the SSTables that it has sealed so far. */
    private final SortedMap<ReceiveId, List<Sealed>> openStreams = new TreeMap<>();

    /** The receivers of the files that are not sealed yet. */
    private final SortedMap<FileId, ContentReceiver> receivers = new TreeMap<>();

    /** The sealed files of earlier sessions that the streams reuse, and have not verified yet. */
    private final SortedMap<FileId, KeptFiles.Entry<Handle>> unverified = new TreeMap<>();

    /** The reused files that are not sealed yet, as their earlier sessions have described them. */
    private final SortedMap<FileId, KeptFile> continued = new TreeMap<>();

    /** The bytes that each accepted stream has announced, less those of its sealed SSTables. */
    private final SortedMap<ReceiveId, Long> unsealedBytes = new TreeMap<>();

    private long unsealedTotal;

    IncomingFiles(StorageEngine engine, Supplier<NodeRecord> nodeRecord, KeptSSTables kept) {
        this.kept = kept;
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

    /** Opens a stream whose first files are kept ones. */
    synchronized void begin(ReceiveId id, List<FileIdentity> reused) {
        begin(id);
        for (int sequence = 0; sequence < reused.size(); sequence++) {
            var fileId = new FileId(id, sequence);
            var identity = reused.get(sequence);
            kept.call(files -> files.take(id.session(), identity)).ifPresent(entry -> reuse(fileId, entry));
        }
    }

    private void reuse(FileId fileId, KeptFiles.Entry<Handle> entry) {
        entry.handle()
                .unsealed()
                .ifPresentOrElse(
                        receiver -> {
                            receivers.put(fileId, receiver);
                            continued.put(fileId, entry.kept());
                        },
                        () -> unverified.put(fileId, entry));
    }

    /**
     * Counts the bytes of an open stream as incoming, or rejects the stream if they do not fit even without the idle kept files.
     * Blocks on the disk.
     */
    boolean admit(StreamStore.Begin begin) throws IOException {
        long partialBytes = partialBytes();
        kept.deleteGivenUp();
        long freeBytes = engine.freeBytesForStreams();
        if (kept.call(KeptFiles::idleBytes) > 0 && freeBytes < begin.neededBytes(undelivered(partialBytes))) {
            kept.evict();
            freeBytes = engine.freeBytesForStreams();
        }
        synchronized (this) {
            boolean isAccepted = isOpen(begin.id()) && !begin.rejectIfTooLarge(undelivered(partialBytes), freeBytes);
            if (isAccepted) {
                setUnsealed(begin.id(), begin.stored());
            }
            return isAccepted;
        }
    }

    /** Returns the bytes that the open sessions have delivered of their unsealed files. */
    private long partialBytes() {
        List<ContentReceiver> partial;
        long reusedBytes;
        synchronized (this) {
            partial = List.copyOf(receivers.values());
            reusedBytes =
                    continued.values().stream().mapToLong(KeptFile::validBytes).sum();
        }
        return partial.stream().mapToLong(ContentReceiver::receivedBytes).sum() - reusedBytes;
    }

    private synchronized long undelivered(long partialBytes) {
        return Math.max(0, unsealedTotal - partialBytes);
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
        var table = findAvailableTable(id);
        return kept.keepsFilesOf(id.session()) ? kept.beginReceiving(table) : table.beginReceiving();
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
    boolean isObsolete(TableId table) {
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
        continued.remove(new FileId(id, sequence));
        return Optional.ofNullable(receivers.remove(new FileId(id, sequence)));
    }

    /**
     * Completes and fsyncs a received SSTable, or verifies a reused one. Fails if the file is incomplete or damaged, or has keys
     * outside its sections.
     *
     * @param isCancelled ends a verification
     */
    void seal(ReceiveId id, int sequence, StreamableFile file, BooleanSupplier isCancelled) throws IOException {
        var fileId = new FileId(id, sequence);
        var reused = findUnverified(fileId);
        runOrSkipIfObsolete(id, () -> {
            if (reused.isPresent()) {
                verify(fileId, reused.get(), isCancelled);
            } else {
                finish(fileId, file, isCancelled);
            }
        });
    }

    private synchronized Optional<KeptFiles.Entry<Handle>> findUnverified(FileId fileId) {
        return Optional.ofNullable(unverified.get(fileId));
    }

    /** Adds a kept file to its stream, or deletes it and throws if it is damaged. */
    private void verify(FileId fileId, KeptFiles.Entry<Handle> entry, BooleanSupplier isCancelled) throws IOException {
        var table = findAvailableTable(fileId.id());
        var id = entry.handle().id();
        try {
            kept.verify(id, isCancelled);
            var sstable = kept.open(id, table);
            synchronized (this) {
                unverified.remove(fileId);
                requireNonNull(openStreams.get(fileId.id()))
                        .add(new Sealed(entry.kept().file(), sstable));
            }
        } catch (CorruptFileException damaged) {
            synchronized (this) {
                unverified.remove(fileId);
            }
            throw damaged;
        }
    }

    /** Turns a file into a sealed SSTable, or deletes it and throws. */
    private void finish(FileId fileId, StreamableFile file, BooleanSupplier isCancelled) throws IOException {
        var id = fileId.id();
        var name = "file " + fileId.sequence() + " of " + id.table();
        long reusedBytes = reusedBytesOf(fileId);
        var receiver =
                detachReceiver(id, fileId.sequence()).orElseThrow(() -> new IOException(name + " was never received"));
        try (receiver) {
            boolean isKept = kept.keepsFilesOf(id.session());
            var sstable = isKept ? kept.seal(id.session(), file, receiver) : receiver.finish();
            if (reusedBytes > 0) {
                verifyContinued(sstable, isCancelled);
            }
            boolean isSynced = Assertion.RECEIVED_FILES_ARE_DURABLE.check(!sstable.isUnsynced(), "in %s", sstable);
            boolean isValid = isSynced && isWithin(sstable, file.sections());
            if (isValid && addSealed(id, new Sealed(file, sstable), reusedBytes)) {
                return;
            }
            deleteSSTable(sstable);
            if (isKept) {
                kept.giveUp(Handle.ofSealed(sstable.id()));
            }
            throw new IOException(
                    name + " has keys outside its declared token ranges, or its stream session has ended");
        }
    }

    /** Reads a continued file again, because its first part may have been on the disk for a day. */
    private void verifyContinued(SSTableReader sstable, BooleanSupplier isCancelled) throws IOException {
        try {
            kept.verify(sstable.id(), isCancelled);
        } catch (CorruptFileException damaged) {
            sstable.release();
            throw damaged;
        }
    }

    private synchronized long reusedBytesOf(FileId fileId) {
        return Optional.ofNullable(continued.get(fileId))
                .map(KeptFile::storedBytes)
                .orElse(0L);
    }

    private static boolean isWithin(SSTableReader sstable, Coverage coverage) throws IOException {
        var sections = sstable.sections(coverage.ranges());
        return sections.stream().mapToLong(SSTableSection::partitions).sum()
                == sstable.stats().partitions();
    }

    /** Adds an SSTable to its stream. Returns false if the stream is no longer open. */
    private synchronized boolean addSealed(ReceiveId id, Sealed sealed, long reusedBytes) {
        var received = openStreams.get(id);
        setUnsealed(id, unsealedBytes.getOrDefault(id, 0L) - (sealed.sstable().onDiskBytes() - reusedBytes));
        return received != null && received.add(sealed);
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
     * @param check receives the files before any of them is live, and may throw
     */
    int commit(ReceiveId id, List<TokenRange> incomplete, Consumer<List<StreamableFile>> check) throws IOException {
        return runOrSkipIfObsolete(id, () -> ingest(id, incomplete, check), /* fallback= */ 0);
    }

    private int ingest(ReceiveId id, List<TokenRange> incomplete, Consumer<List<StreamableFile>> check)
            throws IOException {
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
            var sealed = openStreams.getOrDefault(id, List.of());
            check.accept(sealed.stream().map(Sealed::file).toList());
            received = sealed.stream().map(Sealed::sstable).toList();
            openStreams.remove(id);
            setUnsealed(id, 0);
        }

        if (kept.keepsFilesOf(id.session())) {
            kept.commit(id, table, received, incomplete);
        } else {
            table.ingest(received);
        }
        table.observer().onStreamReceived(id.session().plan(), id.peer());
        table.compactIfDue();
        return received.size();
    }

    /** Stops counting the undelivered bytes of a stream session, so that its successor need not wait for {@link #abort}. */
    synchronized void releaseSpace(Session session) {
        List.copyOf(unsealedBytes.keySet()).stream()
                .filter(id -> id.session().equals(session))
                .forEach(id -> setUnsealed(id, 0));
    }

    /** The uncommitted files of a session, which no stream has any more. */
    private record Remains(
            List<Sealed> sealed,
            List<KeptFiles.Entry<Handle>> unverified,
            SortedMap<FileId, ContentReceiver> partial) {}

    private synchronized Remains detach(Session session) {
        var remains = new Remains(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        for (var id : List.copyOf(openStreams.keySet())) {
            if (id.session().equals(session)) {
                remains.sealed().addAll(requireNonNull(openStreams.remove(id)));
                setUnsealed(id, 0);
            }
        }
        Predicate<FileId> isOfSession = fileId -> fileId.id().session().equals(session);
        unverified.forEach((fileId, entry) -> {
            if (isOfSession.test(fileId)) {
                remains.unverified().add(entry);
            }
        });
        remains.partial().putAll(receivers);
        remains.partial().keySet().removeIf(isOfSession.negate());
        List.of(unverified, receivers, continued)
                .forEach(files -> files.keySet().removeIf(isOfSession));
        return remains;
    }

    /**
     * Keeps or deletes all files of a stream session that are not committed. If the session keeps its files, none of its tasks may
     * be running.
     */
    void abort(Session session, List<StreamStore.Unfinished> unfinished) throws IOException {
        var remains = detach(session);
        if (kept.keepsFilesOf(session)) {
            keep(session, remains, unfinished);
        } else {
            Probe.FILES_ABANDONED.reachIf(!remains.sealed().isEmpty());
            remains.sealed().forEach(file -> deleteSSTable(file.sstable()));
        }
        for (var file : remains.partial().values()) {
            file.close();
        }
    }

    private void keep(Session session, Remains remains, List<StreamStore.Unfinished> unfinished) {
        var entries = new ArrayList<>(remains.unverified());
        for (var sealed : remains.sealed()) {
            sealed.sstable().release();
            entries.add(kept.entryOf(
                    session,
                    sealed.file(),
                    sealed.file().bytes(),
                    Handle.ofSealed(sealed.sstable().id())));
        }
        for (var started : unfinished) {
            var fileId = new FileId(new ReceiveId(session, started.file().table()), started.sequence());
            Optional.ofNullable(remains.partial().get(fileId))
                    .flatMap(ContentReceiver::handOver)
                    .map(receiver -> kept.entryOf(
                            session,
                            started.file(),
                            receiver.receivedBytes(),
                            new Handle(receiver.id().orElseThrow(), Optional.of(receiver))))
                    .ifPresent(entries::add);
        }
        kept.update(files -> files.end(session, entries));
        kept.deleteGivenUp();
    }

    /** Deletes all uncommitted files, except the sealed ones that are kept. The next startup deletes what remains. */
    @Override
    public void close() throws IOException {
        IOException failure = null;
        for (var session : openSessions()) {
            try {
                abort(session, /* unfinished= */ List.of());
            } catch (IOException cause) {
                failure = cause;
            }
        }
        kept.close();
        if (failure != null) {
            throw failure;
        }
    }

    private synchronized List<Session> openSessions() {
        return Stream.concat(
                        openStreams.keySet().stream(),
                        receivers.keySet().stream().map(FileId::id))
                .map(ReceiveId::session)
                .distinct()
                .toList();
    }

    synchronized int count() {
        return receivers.size()
                + unverified.size()
                + openStreams.values().stream().mapToInt(List::size).sum();
    }
}
