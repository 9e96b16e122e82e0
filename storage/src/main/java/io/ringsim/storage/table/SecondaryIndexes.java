package io.ringsim.storage.table;

import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableIndex;
import io.ringsim.probe.Probe;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secondary indexes of one table, like Cassandra's {@code SecondaryIndexManager}. Thread-safe.
 *
 * <p>A new SSTable is indexed before it becomes live. Live SSTables that lack an index, because the index is new or a
 * file was lost, are indexed one by one on the compaction queue.
 *
 * <p>Until then, a query scans the range. A starting node only opens the index SSTables, so a corrupt chunk is found by
 * the first query that reads it. A replica returns candidates, and the CQL layer filters them after they are
 * reconciled, so a stale replica cannot bring back an overwritten value.
 */
final class SecondaryIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(SecondaryIndexes.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final TableStore store;
    private final TableContext context;
    private final SSTables sstables;
    private final AtomicBoolean isBuilding = new AtomicBoolean();
    private volatile List<SecondaryIndex> indexes = List.of();

    SecondaryIndexes(TableStore store, TableContext context, SSTables sstables) {
        this.store = store;
        this.context = context;
        this.sstables = sstables;
    }

    /** Opens the table's indexes at startup, and deletes the files that dropped indexes left behind. */
    void open(List<TableIndex> definitions) throws IOException {
        var opened = new ArrayList<SecondaryIndex>();
        for (var definition : definitions) {
            var index = SecondaryIndex.open(definition, context, store.table().id(), sstables);
            index.indexMemtables(List.of()); // The memtables are still empty at startup.
            index.logMissing();
            opened.add(index);
            indexes = List.copyOf(opened);
        }
        for (var directory : sstables.indexDirectories()) {
            if (opened.stream().noneMatch(index -> index.directory().equals(directory))) {
                deleteWithFiles(directory);
            }
        }
        buildMissing();
    }

    private void deleteWithFiles(String directory) throws IOException {
        var disk = context.disk();
        for (var file : disk.list(directory)) {
            disk.delete(directory + "/" + file);
        }
        deleteIfEmpty(directory);
    }

    private void deleteIfEmpty(String directory) throws IOException {
        var disk = context.disk();
        if (disk.exists(directory) && disk.list(directory).isEmpty()) {
            disk.syncDirectory(directory);
            disk.delete(directory);
        }
    }

    /** Creates and drops indexes. Must run on the flush queue, so that no memtable is flushed meanwhile. */
    void define(List<TableIndex> definitions) throws IOException {
        for (var index : indexes) {
            if (!definitions.contains(index.definition())) {
                indexes = indexes.stream().filter(other -> !other.equals(index)).toList();
                index.drop();
                deleteIfEmpty(index.directory());
            }
        }
        for (var definition : definitions) {
            if (find(definition).isEmpty()) {
                create(definition);
            }
        }
    }

    private void create(TableIndex definition) throws IOException {
        var index = SecondaryIndex.open(definition, context, store.table().id(), sstables);
        var extended = new ArrayList<>(indexes);
        extended.add(index);
        indexes = List.copyOf(extended);

        context.writes().issue().await(); // Earlier writes may not have seen the new index.
        index.indexMemtables(store.view().memtables());
        Probe.INDEX_CREATED.reach();
        buildMissing();
    }

    private Optional<SecondaryIndex> find(TableIndex definition) {
        return indexes.stream()
                .filter(index -> index.definition().equals(definition))
                .findFirst();
    }

    /** Indexes an update. Call this before the update is put into the memtable. */
    void add(Partition update, Memtable memtable) {
        var current = indexes;
        for (int i = 0; i < current.size(); i++) {
            current.get(i).add(update, memtable);
        }
    }

    /** Indexes SSTables that are about to become live. */
    void attach(Collection<SSTableReader> added) throws IOException {
        for (var index : indexes) {
            for (var sstable : added) {
                attach(index, sstable);
            }
        }
    }

    private void attach(SecondaryIndex index, SSTableReader sstable) throws IOException {
        index.attach(sstable);
        if (!indexes.contains(index)) { // The index was dropped during the build.
            index.drop();
        }
    }

    /** Deletes the index files of an SSTable that is not live. */
    void detach(SSTableId sstable) {
        indexes.forEach(index -> index.detach(sstable));
    }

    /** Starts to index the live SSTables that an index does not cover. Does nothing if there are none. */
    void buildMissing() {
        if (findUnindexed().isPresent() && isBuilding.compareAndSet(false, true)) {
            context.io().run(Io.TaskQueue.COMPACTION, this::buildNext, buildOutcome());
        }
    }

    /** Returns the callback that continues with the next SSTable, or retries after a failure. */
    private Io.Outcome<Object> buildOutcome() {
        return Io.Outcome.of(any -> continueBuilding(), this::scheduleRetry);
    }

    private void continueBuilding() {
        isBuilding.set(false);
        buildMissing();
    }

    private void scheduleRetry(IOException reason) {
        LOG.warn(
                "could not build an index of {}, will retry; indexed queries scan the table until then: {}",
                store.table().id(),
                reason.getMessage());
        context.io().runAfter(RETRY_DELAY, Io.TaskQueue.COMPACTION, () -> true, buildOutcome());
    }

    private record UnindexedSSTable(SecondaryIndex index, SSTableReader sstable) {}

    private Optional<UnindexedSSTable> findUnindexed() {
        for (var index : indexes) {
            for (var sstable : store.view().sstables()) {
                if (!index.covers(sstable) && store.quarantineCause().isEmpty()) {
                    return Optional.of(new UnindexedSSTable(index, sstable));
                }
            }
        }
        return Optional.empty();
    }

    /** Indexes one live SSTable that lacks an index. Returns false if there is none, or it has just been released. */
    private boolean buildNext() throws IOException {
        var unindexed = findUnindexed();
        if (unindexed.isEmpty() || !unindexed.get().sstable().tryAcquire()) {
            return false;
        }
        var index = unindexed.get().index();
        var sstable = unindexed.get().sstable();
        try {
            return store.availability().runGuarded(() -> {
                attach(index, sstable);
                Probe.INDEX_BUILT.reach();
                return true;
            });
        } finally {
            if (!store.view().sstables().contains(sstable)) { // The SSTable was replaced during the build.
                index.detach(sstable.id());
            }
            sstable.release();
        }
    }

    /**
     * Returns up to {@code limit} keys that the index lists under the term, in token order. Returns empty if this node
     * does not have the complete index, and then starts to build the missing parts.
     */
    Optional<List<Key>> find(Candidates.Indexed lookup, RangeReads.Start from, int limit) throws IOException {
        var index = find(lookup.index());
        while (index.isPresent()) {
            var view = store.view();
            var keys = index.get().find(view, lookup.term(), from, limit);
            if (keys.isPresent()) {
                return keys;
            }
            // Retry only if the view has changed, because a compaction may have replaced an SSTable during the lookup.
            if (view.equals(store.view())) {
                break;
            }
        }
        buildMissing();
        return Optional.empty();
    }

    long diskBytes() {
        return indexes.stream().mapToLong(SecondaryIndex::diskBytes).sum();
    }

    void close() {
        var openIndexes = indexes;
        indexes = List.of();
        openIndexes.forEach(SecondaryIndex::close);
    }
}
