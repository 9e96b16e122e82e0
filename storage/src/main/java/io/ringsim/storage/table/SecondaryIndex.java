package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Position;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.data.TableIndex;
import io.ringsim.data.TableMetadata;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local secondary index, which maps terms to partition keys. Thread-safe.
 *
 * <p>As in Cassandra's {@code StorageAttachedIndex}, each memtable holds its own entries, and each SSTable has its own
 * index SSTable. Entries are never deleted one by one: the entry of an overwritten value disappears when a flush or a
 * compaction drops the value. An index SSTable depends only on its base SSTable, so a missing or corrupt one is rebuilt.
 */
final class SecondaryIndex {
    private static final Logger LOG = LoggerFactory.getLogger(SecondaryIndex.class);
    private static final int MAX_NAME_LENGTH = 48;

    private final TableIndex definition;
    private final long fingerprint;
    private final TableContext context;
    private final SSTables baseSSTables;
    private final TableMetadata table;
    private final String directory;
    /** The index SSTables, by the id that they share with their base SSTables. */
    private final ConcurrentSkipListMap<SSTableId, SSTableReader> indexSSTables = new ConcurrentSkipListMap<>();

    private volatile boolean coversMemtables;

    private SecondaryIndex(TableIndex definition, TableContext context, TableId id, SSTables baseSSTables) {
        this.definition = definition;
        this.fingerprint = definition.fingerprint();
        this.context = context;
        this.baseSSTables = baseSSTables;
        var name = definition
                .name()
                .substring(0, Math.min(MAX_NAME_LENGTH, definition.name().length()));
        this.table = TableMetadata.standard(new TableId(id.keyspace(), id.table() + "." + name));
        this.directory = IndexDirectories.of(baseSSTables.directory(), name, fingerprint);
    }

    /** Opens the index SSTables of the live base SSTables, and deletes all other files in the index's directory. */
    static SecondaryIndex open(TableIndex definition, TableContext context, TableId id, SSTables baseSSTables)
            throws IOException {
        var index = new SecondaryIndex(definition, context, id, baseSSTables);
        try {
            SSTableFiles.cleanTemporary(context.disk(), index.directory);
            for (var sstableId : SSTableFiles.list(context.disk(), index.directory)) {
                index.openOrDelete(sstableId);
            }
        } catch (IOException failure) {
            index.close();
            throw failure;
        }
        return index;
    }

    /** Opens an index SSTable. Deletes it instead if it is damaged, or if its base SSTable is not live. */
    private void openOrDelete(SSTableId id) throws IOException {
        if (baseSSTables.currentManifest().sstables().contains(id)) {
            try {
                indexSSTables.put(
                        id, SSTableReader.open(context.disk(), directory, id, table, IndexFormat.PARTITIONER));
                return;
            } catch (CorruptFileException corrupt) {
                logCorrupt(corrupt);
            } catch (NoSuchFileException missing) {
                LOG.warn("rebuilding a missing file of index {}: {}", table.id(), missing.getFile());
            }
        }
        deleteFiles(id);
    }

    private void deleteFiles(SSTableId id) throws IOException {
        SSTableFiles.delete(context.disk(), directory, id, List.of(Component.values()));
    }

    private void logCorrupt(CorruptFileException corrupt) {
        LOG.warn("rebuilding a corrupt file of index {}: {}", table.id(), corrupt.finding());
    }

    /** Logs the live SSTables that have no index SSTable at startup, if there are any. */
    void logMissing() {
        var live = baseSSTables.currentManifest().sstables();
        long missing =
                live.stream().filter(id -> !indexSSTables.containsKey(id)).count();
        if (missing > 0) {
            LOG.warn(
                    "rebuilding index {} for {} of {} SSTables; indexed queries scan the table until then",
                    table.id(),
                    missing,
                    live.size());
        }
    }

    TableIndex definition() {
        return definition;
    }

    String directory() {
        return directory;
    }

    /** Adds the entries of an update to a memtable. */
    void add(Partition update, Memtable memtable) {
        // The indexes of a table share the memtable's entries, and the fingerprint keeps their terms apart.
        LongConsumer addTerm = term -> context.memory().allocate(memtable.index(term ^ fingerprint, update.key()));
        definition.forEachTerm(update.key(), update.staticRow(), addTerm);
        for (int i = 0; i < update.rowCount(); i++) {
            definition.forEachTerm(update.key(), update.row(i), addTerm);
        }
    }

    /**
     * Indexes the existing contents of the memtables, after which {@link #find} may use the index. The caller must
     * ensure that every write that is still running, or starts later, calls {@link #add}.
     */
    void indexMemtables(List<Memtable> memtables) {
        for (var memtable : memtables) {
            memtable.iterator().forEachRemaining(partition -> add(partition, memtable));
        }
        coversMemtables = true;
    }

    boolean covers(SSTableReader sstable) {
        return indexSSTables.containsKey(sstable.id());
    }

    /** Builds the index SSTable of a base SSTable. Blocks until it is durable. */
    void attach(SSTableReader sstable) throws IOException {
        if (SSTableFiles.list(context.disk(), directory).contains(sstable.id())) {
            deleteFiles(sstable.id()); // These files remain because an earlier attempt to delete them failed.
        }
        indexSSTables.put(
                sstable.id(), new IndexBuild(context, directory, table, baseSSTables::nextId).run(definition, sstable));
    }

    /** Deletes the index SSTable of a base SSTable, if there is one, as soon as no reader uses it. */
    void detach(SSTableId id) {
        var removed = indexSSTables.remove(id);
        if (removed != null) {
            delete(removed);
        }
    }

    static void delete(SSTableReader sstable) {
        sstable.markObsolete();
        sstable.release();
    }

    /**
     * Returns the first keys with the term in token order, starting at {@code from}. Returns empty if the index does not
     * cover all data of the view. If an index SSTable turns out to be corrupt, deletes it so that it will be rebuilt, and
     * returns empty.
     */
    Optional<List<Key>> find(View view, long term, RangeReads.Start from, int limit) throws IOException {
        if (!coversMemtables) {
            return Optional.empty();
        }
        var keys = new TreeSet<Key>();
        for (var memtable : view.memtables()) {
            keys.addAll(memtable.indexedKeys(term ^ fingerprint, from.key(), from.inclusive(), limit));
        }
        var key = IndexFormat.key(term);
        var start = IndexFormat.clustering(from.key());
        var slice = new Slice(from.inclusive() ? Position.before(start) : Position.after(start), Position.TOP);
        for (var sstable : view.sstables()) {
            var indexSSTable = indexSSTables.get(sstable.id());
            if (indexSSTable == null || !indexSSTable.tryAcquire()) {
                return Optional.empty();
            }
            try {
                collectKeys(indexSSTable, key, slice, limit, keys);
            } catch (CorruptFileException corrupt) {
                logCorrupt(corrupt);
                if (indexSSTables.remove(sstable.id(), indexSSTable)) {
                    delete(indexSSTable);
                }
                return Optional.empty();
            } finally {
                indexSSTable.release();
            }
        }
        return Optional.of(new ArrayList<>(keys).subList(0, Math.min(limit, keys.size())));
    }

    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    private void collectKeys(SSTableReader indexSSTable, Key term, Slice slice, int limit, NavigableSet<Key> keys)
            throws IOException {
        if (!indexSSTable.mayContain(term)) {
            return;
        }
        try {
            var entry = indexSSTable.locate(term);
            if (entry.isPresent()) {
                var rows = indexSSTable.read(entry.get(), term, List.of(slice), /* reversed= */ false);
                for (int i = 0; i < limit && rows.hasNext(); i++) {
                    keys.add(IndexFormat.baseKey(((Row) rows.next()).clustering(), context.partitioner()));
                }
            }
        } catch (UncheckedIOException wrapped) {
            throw wrapped.getCause();
        }
    }

    long diskBytes() {
        return Flush.totalBytes(List.copyOf(indexSSTables.values()));
    }

    /** Deletes all index SSTables, as soon as no reader uses them. */
    void drop() {
        indexSSTables.keySet().forEach(this::detach);
    }

    void close() {
        for (var first = indexSSTables.pollFirstEntry(); first != null; first = indexSSTables.pollFirstEntry()) {
            first.getValue().release();
        }
    }
}
