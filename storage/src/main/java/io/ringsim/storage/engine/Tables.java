package io.ringsim.storage.engine;

import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.PurgeBounds;
import io.ringsim.storage.table.SalvageContext;
import io.ringsim.storage.table.TableContext;
import io.ringsim.storage.table.TableDroppedException;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The table stores of one node. Tables are created and dropped as the schema changes. Operations on several tables
 * process one table at a time.
 *
 * <p>Creating or truncating a table starts a new <i>incarnation</i> of the table, which has its own {@link TableId},
 * store and directory. An <i>old copy</i> is data that was {@linkplain #setAside set aside}: it stays on disk, but is
 * not served.
 */
public final class Tables {
    /** A name that precedes the name of every table. */
    private static final String FIRST_NAME = "\0";

    private static final TableId.Incarnation MAX_INCARNATION =
            new TableId.Incarnation(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

    private final TableContext context;
    private final NavigableMap<TableId, TableStore> stores = new ConcurrentSkipListMap<>();

    /** The dropped incarnations whose directories still exist. Only tasks of the flush queue use this list. */
    private final List<TableId> undeleted = new ArrayList<>();

    private volatile Consumer<TableStore> onCreated = store -> {};

    private Tables(TableContext context) {
        this.context = context;
    }

    /** Opens the tables of the schema, and creates those that do not exist on disk. */
    static Tables open(TableContext context, List<TableMetadata> schema) throws IOException {
        var tables = new Tables(context);
        var versions = Inventory.read(context.disk());
        for (var table : schema) {
            var path = TableDirectories.pathOf(table.id());
            tables.stores.put(table.id(), TableStore.open(context, table, path, versions.getOrDefault(path, 0L)));
        }
        return tables;
    }

    /** Returns an unmodifiable view of all tables, sorted by keyspace and name. */
    public Collection<TableStore> all() {
        return Collections.unmodifiableCollection(stores.values());
    }

    /** Passes each table to the action: the existing tables at once, and later tables before their first write. */
    public void observe(Consumer<TableStore> action) {
        onCreated = action;
        stores.values().forEach(action);
    }

    /** Makes the tables purge by the replication in an entry of the metadata log. Without one, all purge by time alone. */
    public void setReplication(ClusterMetadata entry) {
        var byKeyspace = new HashMap<String, PurgeBounds.Replication>();
        for (var keyspace : entry.keyspaces()) {
            long lossSeconds = entry.history().lastUnstreamedLossSeconds(keyspace.name());
            byKeyspace.put(
                    keyspace.name(),
                    new PurgeBounds.Replication(entry.hasOneReplica(keyspace.replication()), lossSeconds));
        }
        setReplication(keyspace -> byKeyspace.getOrDefault(keyspace, PurgeBounds.Replication.LOCAL));
    }

    void setReplication(Function<String, PurgeBounds.Replication> byKeyspace) {
        context.replication().set(byKeyspace);
    }

    public Optional<TableStore> find(TableId id) {
        return Optional.ofNullable(stores.get(id));
    }

    /** Returns the store of the latest incarnation that has the name of the given table. */
    public Optional<TableStore> latest(TableId id) {
        return Optional.ofNullable(stores.floorEntry(id.withIncarnation(MAX_INCARNATION)))
                .filter(entry -> entry.getKey().withoutIncarnation().equals(id.withoutIncarnation()))
                .map(Map.Entry::getValue);
    }

    /**
     * Returns the store of a table.
     *
     * @throws IllegalArgumentException if the table does not exist; the message lists the existing tables
     */
    public TableStore get(TableId id) {
        return find(id).orElseThrow(() ->
                new IllegalArgumentException("unknown table " + id + "; known tables: " + stores.keySet()));
    }

    /**
     * Returns the store of a table that a request names. Throws a checked exception, because a request can race with a
     * schema change.
     */
    TableStore getForRequest(TableId id) throws IOException {
        var store = stores.get(id);
        if (store == null) {
            boolean isReplaced = latest(id)
                    .filter(later -> later.table().id().compareTo(id) > 0)
                    .isPresent();
            throw isReplaced ? new TableDroppedException(id) : new IOException("unknown table " + id);
        }
        return store;
    }

    /**
     * Returns the latest loss of the table whose rows or Paxos state a query reads, or 0 if there was none.
     *
     * @throws IOException if that table is incomplete at the key, so that the replica must not vote either
     */
    public long lossIdFor(PartitionQuery query) throws IOException {
        var candidates = query.table().equals(LocalStore.PAXOS.id())
                ? stores
                : stores.subMap(query.table(), true, query.table(), true);
        for (var store : candidates.values()) {
            long id = store.availability().lossId();
            if (id != 0 && LocalStore.readsStateOf(query, store.table().id())) {
                store.availability().checkComplete(query.key().token());
                return id;
            }
        }
        return 0;
    }

    public SalvageContext salvage() {
        return context.salvage();
    }

    /** Verifies the SSTables of a keyspace and of the Paxos state, and salvages the corrupt ones. */
    public void scrub(String keyspace, Io.Outcome<? super Long> then) {
        var tables = Stream.concat(inKeyspace(keyspace).stream(), find(LocalStore.PAXOS.id()).stream())
                .toList();
        SequentialTableRunner.run(tables, (table, next) -> table.salvage().scrub(next), then);
    }

    /** Returns the tables of a keyspace, excluding dropped tables. */
    public List<TableStore> inKeyspace(String keyspace) {
        if (keyspace.isBlank()) {
            return List.of(); // TableId rejects such a name
        }
        return stores.tailMap(new TableId(keyspace, FIRST_NAME)).values().stream()
                .takeWhile(table -> table.table().id().keyspace().equals(keyspace))
                .filter(table -> !table.availability().isDropped())
                .toList();
    }

    private List<TableStore> inKeyspaces(Collection<String> keyspaces) {
        var selected = new HashSet<>(keyspaces);
        return stores.values().stream()
                .filter(table -> selected.contains(table.table().id().keyspace()))
                .toList();
    }

    /** Records in the inventory which table directories have SSTables. */
    void updateInventory(Inventory inventory) throws IOException {
        var versions = new LinkedHashMap<String, Long>();
        stores.forEach((id, store) ->
                store.version().ifPresent(version -> versions.put(TableDirectories.pathOf(id), version)));
        inventory.replace(TableDirectories.ROOT, versions);
    }

    /** Returns the size of all tables on disk, in bytes. */
    public long diskBytes() {
        return stores.values().stream().mapToLong(TableStore::diskBytes).sum();
    }

    /**
     * Drops a table, and completes with the number of bytes freed. The table rejects all requests immediately. Its
     * files are deleted as soon as no reader uses them.
     *
     * <p>The table remains registered until the store is closed. If the store is reopened with the table in its schema,
     * the table is empty. A drop that failed on a disk error can be retried.
     *
     * @throws IllegalArgumentException if the table does not exist
     */
    public void drop(TableId id, Io.Outcome<? super Long> then) {
        var table = get(id);
        table.beginDropping();
        context.io().runAfter(context.writes().issue(), table::drop, then);
    }

    /**
     * Applies a schema change: creates missing tables, updates the options and indexes of existing tables, and then drops tables.
     * Completes with the number of bytes freed, once all tables are available.
     *
     * @param precondition runs first on the flush queue; if it fails, nothing is changed
     */
    public void define(
            Io.Task<?> precondition,
            List<TableId> dropped,
            List<TableMetadata> definitions,
            Io.Outcome<? super Long> then) {
        Io.Task<List<TableStore>> create = () -> {
            precondition.run();
            create(definitions);
            return dropped.stream().flatMap(id -> find(id).stream()).toList();
        };
        context.io().run(Io.TaskQueue.FLUSH, create, Io.Outcome.of(removed -> remove(removed, then), then::failed));
    }

    /** Makes all the tables reject requests, drops them one at a time, and then unregisters them. */
    private void remove(List<TableStore> removed, Io.Outcome<? super Long> then) {
        if (removed.isEmpty()) {
            then.succeeded(0L);
            return;
        }
        for (var store : removed) {
            if (isReplacedByTruncation(store.table().id())) {
                store.availability().markTruncated();
            }
            store.beginDropping();
        }
        Consumer<Long> unregister =
                bytes -> context.io().run(Io.TaskQueue.FLUSH, () -> unregister(removed, bytes), then);
        SequentialTableRunner.run(
                removed, (table, next) -> drop(table.table().id(), next), Io.Outcome.of(unregister, then::failed));
    }

    private boolean isReplacedByTruncation(TableId id) {
        TableId latestId = latest(id).map(store -> store.table().id()).orElse(id);
        return latestId.isSameTable(id) && !latestId.equals(id);
    }

    /** Closes and unregisters dropped tables, and deletes the directories that are no longer in use. */
    private long unregister(List<TableStore> dropped, long freedBytes) {
        for (var store : dropped) {
            stores.remove(store.table().id());
            store.close();
            undeleted.add(store.table().id());
        }
        // A table that was created again has taken over its directory.
        undeleted.removeIf(id -> stores.containsKey(id) || TableDirectories.deleteIfUnused(context.disk(), id));
        return freedBytes;
    }

    /** Creates the missing tables, and updates the options and indexes of the others. Blocks on the disk. */
    public synchronized void create(List<TableMetadata> definitions) throws IOException {
        for (var table : definitions) {
            var existing = stores.get(table.id());
            if (existing != null) {
                existing.alter(table.options());
                existing.defineIndexes(table.indexed());
            } else {
                var store = TableStore.create(context, table, TableDirectories.pathOf(table.id()));
                onCreated.accept(store);
                stores.put(table.id(), store);
            }
        }
    }

    /** Runs a major compaction on each table, and completes with the number of bytes saved. */
    public void compactAll(Io.Outcome<? super Long> then) {
        SequentialTableRunner.run(List.copyOf(stores.values()), TableStore::compactAll, then);
    }

    /**
     * Removes the partitions outside the owned ranges, and completes with the number of bytes freed.
     *
     * @param owned the ranges to keep, by keyspace. Other keyspaces are unaffected.
     * @param unfilled returns the ranges of a keyspace whose old copies must be kept
     * @param isStopped returns whether the cleanup has been cancelled
     */
    public void cleanup(
            SortedMap<String, List<TokenRange>> owned,
            Function<String, List<TokenRange>> unfilled,
            BooleanSupplier isStopped,
            Io.Outcome<? super Long> then) {
        SequentialTableRunner.run(
                inKeyspaces(owned.keySet()),
                (table, next) -> {
                    var keyspace = table.table().id().keyspace();
                    table.cleanup(owned.getOrDefault(keyspace, List.of()), unfilled.apply(keyspace), isStopped, next);
                },
                then);
    }

    /**
     * Turns the data in the ranges into an old copy, once the writes and stream commits in progress have finished. The
     * caller must hold back later writes to the ranges.
     */
    public void setAside(List<KeyspaceRanges> ranges, Io.Outcome<? super Long> then) {
        var rangesOf = KeyspaceRanges.index(ranges);
        Consumer<List<TableStore>> setAside = tables -> SequentialTableRunner.run(
                tables,
                (table, next) ->
                        table.setAside(rangesOf.apply(table.table().id().keyspace()), ignoringDrop(table, next)),
                then);
        context.io().runAfter(context.writes().issue(), () -> tablesIn(ranges), Io.Outcome.of(setAside, then::failed));
    }

    /** Makes the old copies of the ranges live again. */
    public void restore(List<KeyspaceRanges> ranges, Io.Outcome<? super Long> then) {
        var rangesOf = KeyspaceRanges.index(ranges);
        SequentialTableRunner.run(
                tablesIn(ranges),
                (table, next) ->
                        table.restore(rangesOf.apply(table.table().id().keyspace()), ignoringDrop(table, next)),
                then);
    }

    private List<TableStore> tablesIn(List<KeyspaceRanges> ranges) {
        return inKeyspaces(ranges.stream().map(KeyspaceRanges::keyspace).toList());
    }

    /** Returns a callback that treats a failure as success if the table has been dropped, since it has no data then. */
    private static Io.Outcome<Long> ignoringDrop(TableStore table, Io.Outcome<Long> then) {
        return Io.Outcome.of(then::succeeded, reason -> {
            if (table.availability().isDropped()) {
                then.succeeded(0L);
            } else {
                then.failed(reason);
            }
        });
    }

    /** Flushes the selected tables of the given keyspaces, so that another table cannot fail the flush. */
    public void flush(
            List<String> keyspaces, Predicate<TableId> isSelected, FlushReason reason, Io.Outcome<? super Long> then) {
        var selected = inKeyspaces(keyspaces).stream()
                .filter(store -> isSelected.test(store.table().id()))
                .toList();
        SequentialTableRunner.run(selected, (table, next) -> table.flush(reason, next), then);
    }

    /** Flushes the listed tables that exist. A table that is dropped meanwhile does not fail the flush. */
    public void flushForSnapshot(List<TableId> tables, Io.Outcome<? super Long> then) {
        SequentialTableRunner.run(
                tables.stream().flatMap(id -> find(id).stream()).toList(),
                (table, next) -> table.flush(FlushReason.SNAPSHOT, ignoringDrop(table, next)),
                then);
    }

    /** Flushes all tables. Completes when all are flushed, or with the first failure. */
    public void flush(FlushReason reason, Io.Outcome<? super Long> then) {
        SequentialTableRunner.run(List.copyOf(stores.values()), (table, next) -> table.flush(reason, next), then);
    }

    void close() {
        stores.values().forEach(TableStore::close);
    }
}
