package io.ringsim.storage;

import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.KeptFiles.Entry;
import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.ContentReceiver;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableVerifier;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link KeptFiles} of a store with rows, which are SSTables in its {@link KeptDirectory}. Thread-safe. */
final class KeptSSTables {
    /**
     * An SSTable of the directory.
     *
     * @param unsealed the receiver of a file that has not been sealed, and so does not survive the process
     */
    record Handle(SSTableId id, Optional<ContentReceiver> unsealed) {
        static Handle ofSealed(SSTableId id) {
            return new Handle(id, Optional.empty());
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(KeptSSTables.class);

    private final KeptDirectory directory;
    private final LongSupplier nowSeconds;
    private final List<Handle> givenUp = new ArrayList<>();
    private final KeptFiles<Handle> files = new KeptFiles<>(givenUp::add);

    /** Lets a caller that needs the space wait for a deletion that another thread has begun. */
    private final Object deletion = new Object();

    KeptSSTables(KeptDirectory directory, LongSupplier nowSeconds) {
        this.directory = directory;
        this.nowSeconds = nowSeconds;
        // The last seal is the best estimate of the time at which the earlier process has ended.
        var since = directory.found().stream().map(Entry::since).max(Duration::compareTo);
        directory
                .found()
                .forEach(found ->
                        files.add(new Entry<>(found.kept(), Handle.ofSealed(found.handle()), since.orElseThrow())));
    }

    /** Runs a change of the bookkeeping. The files that it gives up remain until {@link #deleteGivenUp}. */
    synchronized void update(Consumer<KeptFiles<Handle>> change) {
        change.accept(files);
    }

    /** Like {@link #update}, for a function with a result. */
    synchronized <T> T call(Function<KeptFiles<Handle>, T> function) {
        return function.apply(files);
    }

    boolean keepsFilesOf(Session session) {
        return call(kept -> kept.keepsFilesOf(session));
    }

    Duration now() {
        return Duration.ofSeconds(nowSeconds.getAsLong());
    }

    ContentReceiver beginReceiving(TableStore table) {
        return table.beginReceiving(KeptDirectory.PATH, directory.newId());
    }

    /** Labels a received file and completes it, so that it survives the process. */
    SSTableReader seal(Session session, StreamableFile file, ContentReceiver receiver) throws IOException {
        var kept = call(all -> all.describe(session, file, file.bytes()));
        var id = receiver.id();
        try {
            if (kept.isPresent() && id.isPresent()) {
                directory.label(id.get(), kept.get(), nowSeconds.getAsLong());
            }
            return receiver.finish();
        } catch (IOException failure) {
            id.map(Handle::ofSealed).ifPresent(this::giveUp);
            throw failure;
        }
    }

    /**
     * Verifies the checksums of a sealed file. A cancelled verification finds nothing, because no commit follows it.
     *
     * @throws CorruptFileException if the file is damaged or unreadable, and has been deleted
     */
    void verify(SSTableId id, BooleanSupplier isCancelled) throws CorruptFileException {
        try {
            var problems = SSTableVerifier.verifyChecksums(directory.disk(), KeptDirectory.PATH, id, isCancelled);
            if (!problems.isEmpty()) {
                throw problems.getFirst();
            }
        } catch (IOException failure) {
            if (!isCancelled.getAsBoolean()) {
                throw deleteDamaged(id, failure);
            }
        }
    }

    /** Opens a verified file. Throws like {@link #verify}. */
    SSTableReader open(SSTableId id, TableStore table) throws CorruptFileException {
        try {
            return SSTableReader.open(directory.disk(), KeptDirectory.PATH, id, table.table(), table.partitioner());
        } catch (IOException failure) {
            throw deleteDamaged(id, failure);
        }
    }

    private CorruptFileException deleteDamaged(SSTableId id, IOException failure) {
        Probe.KEPT_FILE_DAMAGED.reach();
        giveUp(Handle.ofSealed(id));
        deleteGivenUp();
        return new CorruptFileException(
                KeptDirectory.PATH + "/" + id.filePattern(),
                0,
                DiskOutcomes.messageOf(failure),
                "the file is streamed again",
                failure);
    }

    /** Makes sealed files live, and removes them from the directory. Takes ownership of them, even if it fails. */
    void commit(ReceiveId id, TableStore table, List<SSTableReader> sealed, List<TokenRange> incomplete)
            throws IOException {
        var ids = sealed.stream().map(SSTableReader::id).toList();
        sealed.forEach(SSTableReader::release);
        try {
            table.ingest(table.linkFrom(KeptDirectory.PATH, ids));
            update(kept -> kept.onCommitted(id, incomplete, now()));
        } finally {
            ids.stream().map(Handle::ofSealed).forEach(this::giveUp);
            deleteGivenUp();
        }
    }

    /** Returns the entry for a file of a session that is ending. */
    Entry<Handle> entryOf(Session session, StreamableFile file, long validBytes, Handle handle) {
        return new Entry<>(
                call(kept -> kept.describe(session, file, validBytes)).orElseThrow(), handle, now());
    }

    synchronized void giveUp(Handle file) {
        givenUp.add(file);
    }

    synchronized boolean hasGivenUp() {
        return !givenUp.isEmpty();
    }

    /** Deletes the idle files. Blocks on the disk. */
    void evict() {
        update(KeptFiles::evict);
        deleteGivenUp();
    }

    /** Blocks on the disk. A failure is only logged, because no read sees the files. */
    void deleteGivenUp() {
        synchronized (deletion) {
            var handles = takeGivenUp();
            try {
                for (var handle : handles) {
                    if (handle.unsealed().isPresent()) {
                        handle.unsealed().get().close();
                    }
                }
                directory.delete(handles.stream().map(Handle::id).toList());
            } catch (IOException failure) {
                LOG.warn(
                        "could not delete streamed files in {}/ until the next startup: {}",
                        KeptDirectory.PATH,
                        failure.getMessage());
            }
        }
    }

    private synchronized List<Handle> takeGivenUp() {
        var handles = List.copyOf(givenUp);
        givenUp.clear();
        return handles;
    }

    /** Deletes the files that are not sealed. */
    void close() {
        call(KeptFiles::all).stream()
                .map(Entry::handle)
                .filter(handle -> handle.unsealed().isPresent())
                .forEach(this::giveUp);
        deleteGivenUp();
    }
}
