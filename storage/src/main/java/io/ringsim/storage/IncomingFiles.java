package io.ringsim.storage;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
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
import org.jspecify.annotations.Nullable;

/**
 * The files that a store is receiving by streaming. Each is a temporary file until it is sealed, and then an SSTable
 * that is not yet live. All SSTables that one session received for a table become live atomically. Thread-safe; a call
 * for an aborted session throws.
 */
final class IncomingFiles implements Closeable {
    private record Name(ReceiveId id, int sequence) implements Comparable<Name> {
        private static final Comparator<Name> ORDER =
                Comparator.comparing(Name::id).thenComparingInt(Name::sequence);

        @Override
        public int compareTo(Name other) {
            return ORDER.compare(this, other);
        }
    }

    private final StorageEngine engine;
    private final Supplier<NodeRecord> record;
    private final SortedMap<ReceiveId, List<SSTableReader>> sealed = new TreeMap<>();
    private final SortedMap<Name, ContentReceiver> files = new TreeMap<>();

    IncomingFiles(StorageEngine engine, Supplier<NodeRecord> record) {
        this.record = record;
        this.engine = engine;
    }

    /** The incoming files of one table in one stream session. */
    private record TableContent(IncomingFiles files, ReceiveId id) implements IncomingContent {
        @Override
        public ContentReceiver file(int sequence, long offset) throws IOException {
            return files.receive(id, sequence, offset);
        }

        @Override
        public long rewind(int sequence) throws IOException {
            return files.rewind(id, sequence);
        }

        @Override
        public void discard(int sequence) throws IOException {
            var discarded = files.discard(id, sequence);
            if (discarded.isPresent()) {
                discarded.get().close();
            }
        }
    }

    IncomingContent content(ReceiveId id) {
        return new TableContent(this, id);
    }

    synchronized void begin(ReceiveId id) {
        sealed.putIfAbsent(id, new ArrayList<>());
    }

    private void checkReceiving(ReceiveId id) throws IOException {
        if (!sealed.containsKey(id)) {
            throw new IOException("no incoming stream is open for " + id.table() + " from " + id.peer());
        }
    }

    void write(ReceiveId id, int sequence, long offset, Bytes content) throws IOException {
        receive(id, sequence, offset).append(ByteBuffer.wrap(content.toArray()));
    }

    /** Returns the receiver of a file, creating it if needed, and checks that the file continues at {@code offset}. */
    ContentReceiver receive(ReceiveId id, int sequence, long offset) throws IOException {
        ContentReceiver file;
        unlessObsolete(id, () -> Optional.of(table(id)), Optional.empty());
        synchronized (this) {
            checkReceiving(id);
            var name = new Name(id, sequence);
            var existing = files.get(name);
            file = existing == null
                    ? unlessObsolete(id, () -> table(id).beginReceiving(), ContentReceiver.discarding())
                    : existing;
            files.put(name, file);
        }
        if (file.received() != offset) {
            throw new IOException("file " + sequence + " of " + id.table() + " received data at offset " + offset
                    + ", but expected offset " + file.received());
        }
        return file;
    }

    /** Returns the store that receives a table's files, and checks that it is available. */
    private TableStore table(ReceiveId id) throws IOException {
        if (id.table().equals(LocalStore.PAXOS.id())
                && engine.tables().find(id.table()).isEmpty()) {
            engine.tables().create(List.of(LocalStore.PAXOS));
        }
        var store = engine.tables()
                .find(id.table())
                .orElseThrow(() -> new IOException("table " + id.table()
                        + " does not exist on this node, but exists on " + id.peer() + "; wait for schema agreement"));
        store.availability().check();
        return store;
    }

    /** Runs a step of a stream. Returns the fallback if the step fails and the node no longer needs the table's files. */
    private <T> T unlessObsolete(ReceiveId id, Io.Task<T> step, T fallback) throws IOException {
        try {
            return step.run();
        } catch (IOException failed) {
            if (isObsolete(id.table())) {
                Probe.STREAMED_TABLE_DROPPED.reach();
                return fallback;
            }
            throw failed;
        }
    }

    private boolean isObsolete(TableId table) {
        boolean isTruncated = engine.tables()
                .latest(table)
                .map(store -> store.table().id())
                .filter(latest -> latest.isSameTable(table) && latest.compareTo(table) > 0)
                .isPresent();
        return isTruncated
                || (engine.streamsSurviveSchemaChanges()
                        && record.get()
                                .metadata()
                                .schema()
                                .filter(schema -> schema.isObsolete(table))
                                .isPresent());
    }

    /** Returns whether an open stream is for an incarnation that only a later schema has. */
    synchronized boolean awaitsSchema(ReceiveId id) {
        return engine.streamsSurviveSchemaChanges()
                && !id.table().isInitial()
                && sealed.containsKey(id)
                && engine.tables().find(id.table()).isEmpty()
                && !isObsolete(id.table());
    }

    /** Discards the unverified tail of a file, and returns the offset at which the transfer must resume. */
    long rewind(ReceiveId id, int sequence) throws IOException {
        ContentReceiver file;
        synchronized (this) {
            checkReceiving(id);
            file = files.get(new Name(id, sequence));
        }
        return file == null ? 0 : file.rewind();
    }

    /** Stops receiving a file. The caller must close the returned receiver, which deletes the partial file. */
    Optional<ContentReceiver> discard(ReceiveId id, int sequence) {
        return Optional.ofNullable(take(id, sequence));
    }

    private synchronized @Nullable ContentReceiver take(ReceiveId id, int sequence) {
        return files.remove(new Name(id, sequence));
    }

    /** Completes and fsyncs a received SSTable. Fails if the file is incomplete or has keys outside the coverage. */
    void seal(ReceiveId id, int sequence, Coverage coverage) throws IOException {
        unlessObsolete(id, () -> finish(id, sequence, coverage), false);
    }

    private boolean finish(ReceiveId id, int sequence, Coverage coverage) throws IOException {
        var file = take(id, sequence);
        if (file == null) {
            throw new IOException("file " + sequence + " of " + id.table() + " was never received");
        }
        try (file) {
            var sstable = file.finish();
            boolean isSynced = Assertion.RECEIVED_FILES_ARE_DURABLE.check(!sstable.isUnsynced(), "in %s", sstable);
            if (isSynced && isWithin(sstable, coverage) && addSealed(id, sstable)) {
                return true;
            }
            discard(sstable);
            throw new IOException("file " + sequence + " of " + id.table()
                    + " has keys outside its declared token ranges, or its stream session has ended");
        }
    }

    private static boolean isWithin(SSTableReader sstable, Coverage coverage) throws IOException {
        var sections = sstable.sections(coverage.ranges());
        return sections.stream().mapToLong(SSTableSection::partitions).sum()
                == sstable.stats().partitions();
    }

    private synchronized boolean addSealed(ReceiveId id, SSTableReader sstable) {
        var received = sealed.get(id);
        return received != null && received.add(sstable);
    }

    private static void discard(SSTableReader sstable) {
        sstable.markObsolete();
        sstable.release();
    }

    /** Adds all sealed SSTables to their table atomically, and returns their number. Those of an obsolete table are left to {@link #abort}. */
    int commit(ReceiveId id) throws IOException {
        return unlessObsolete(id, () -> ingest(id), 0);
    }

    private int ingest(ReceiveId id) throws IOException {
        var table = table(id);
        List<SSTableReader> received;
        synchronized (this) {
            checkReceiving(id);
            var unsealed = files.subMap(new Name(id, 0), new Name(id, Integer.MAX_VALUE));
            Assertion.COMMIT_FOLLOWS_LAST_FILE.require(unsealed.isEmpty(), "a file of %s is not sealed", id.table());
            received = List.copyOf(sealed.getOrDefault(id, List.of()));
            sealed.remove(id);
        }

        table.ingest(received);
        table.observer().received(id.plan(), id.peer());
        table.compactIfDue();
        return received.size();
    }

    /** Deletes all files of a stream session that are not committed. */
    void abort(String plan, NodeId peer, int session) throws IOException {
        var dropped = new ArrayList<ContentReceiver>();
        var discarded = new ArrayList<SSTableReader>();
        synchronized (this) {
            for (var id : List.copyOf(sealed.keySet())) {
                if (id.isOf(plan, peer, session)) {
                    discarded.addAll(sealed.getOrDefault(id, List.of()));
                    sealed.remove(id);
                }
            }
            for (var name : List.copyOf(files.keySet())) {
                if (!sealed.containsKey(name.id())) {
                    var file = files.remove(name);
                    if (file != null) {
                        dropped.add(file);
                    }
                }
            }
        }
        Probe.FILES_ABANDONED.reachIf(!discarded.isEmpty());
        discarded.forEach(IncomingFiles::discard);
        for (var file : dropped) {
            file.close();
        }
    }

    /** Deletes all uncommitted files. Files that cannot be deleted now are deleted at the next startup. */
    @Override
    public void close() throws IOException {
        var dropped = new ArrayList<ContentReceiver>();
        var discarded = new ArrayList<SSTableReader>();
        synchronized (this) {
            dropped.addAll(files.values());
            files.clear();
            sealed.values().forEach(discarded::addAll);
            sealed.clear();
        }
        discarded.forEach(IncomingFiles::discard);
        IOException failure = null;
        for (var file : dropped) {
            try {
                file.close();
            } catch (IOException failed) {
                failure = failed;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    synchronized int count() {
        return files.size() + sealed.values().stream().mapToInt(List::size).sum();
    }
}
