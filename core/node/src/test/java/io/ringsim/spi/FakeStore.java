package io.ringsim.spi;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Key;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An in-memory store whose simulated disk survives restarts. Stores rows for the disk's tables and rejects all other
 * tables. Data never expires.
 */
public final class FakeStore {
    /** The state that survives a restart of the store. */
    public static final class Disk {
        private record Table(TableMetadata metadata, Map<Key, Partition> rows) {}

        private final Map<TableId, Table> tables = new TreeMap<>();
        private NodeRecord record = NodeRecord.NEW;
        private final List<String> cleanups = new ArrayList<>();
        private final List<TableId> rejected = new ArrayList<>();
        private final List<TableId> stalled = new ArrayList<>();
        private final List<Key> unreadable = new ArrayList<>();
        private long largestRead;
        private boolean broken;
        private boolean isFull;
        private boolean cleansForever;

        public Disk(TableMetadata... tables) {
            for (var table : tables) {
                this.tables.put(table.id(), new Table(table, new TreeMap<>()));
            }
        }

        public NodeRecord record() {
            return record;
        }

        public void record(NodeRecord next) {
            record = next;
        }

        /** Builds a Merkle tree with eight leaves for each range and table. */
        private SortedMap<TableId, List<MerkleTree>> trees(List<TokenRange> ranges) {
            var trees = new TreeMap<TableId, List<MerkleTree>>();
            tables.forEach((id, table) -> {
                var ofTable = ranges.stream()
                        .map(range -> MerkleTree.create(range, Partitioner.MURMUR3, 3))
                        .toList();
                table.rows()
                        .forEach((key, rows) -> ofTable.stream()
                                .filter(tree -> tree.range().contains(key.token()))
                                .forEach(tree -> tree.add(key.token(), hash(rows))));
                trees.put(id, ofTable);
            });
            return trees;
        }

        private static byte[] hash(Partition rows) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(rows.toString().hashCode())
                    .putLong(1)
                    .array();
        }

        /** Returns the ranges that each cleanup was asked to keep, and "stopped" for each stop command. */
        public List<String> cleanups() {
            return cleanups;
        }

        /** Prevents cleanups from finishing until they are stopped. */
        public void cleanForever() {
            cleansForever = true;
        }

        /** Sets whether the writes of the record that have a reply fail. */
        public void full(boolean full) {
            isFull = full;
        }

        /** Makes the store reject all reads and writes. */
        public void breakDown() {
            broken = true;
        }

        /** Makes the store reject all reads and writes of one table. */
        public void reject(TableId table) {
            rejected.add(table);
        }

        /** Makes the store reject the partition reads of a table's first key. */
        public void rejectFirstPartition(TableId table) {
            unreadable.add(
                    requireNonNull(tables.get(table)).rows().keySet().iterator().next());
        }

        /** Ends all {@link #reject rejections} and {@link #stall stalls}. */
        public void acceptAll() {
            rejected.clear();
            stalled.clear();
            unreadable.clear();
        }

        /** Makes the store ignore the writes to a table, as if they waited for the disk. */
        public void stall(TableId table) {
            stalled.add(table);
        }

        /** Returns the data size of the largest partition that a read has returned. */
        public long largestRead() {
            return largestRead;
        }

        private boolean keeps(TableId table) {
            return tables.containsKey(table) && !broken && !rejected.contains(table);
        }

        private void apply(Mutation mutation) {
            for (var update : mutation.updates()) {
                var table = requireNonNull(tables.get(update.table()));
                table.rows()
                        .merge(mutation.key(), update.partition(), (old, more) -> old.merge(more, table.metadata()));
            }
        }

        /** Adds a row to a node-local table. */
        public void put(TableMetadata table, Partition partition) {
            tables.putIfAbsent(table.id(), new Table(table, new TreeMap<>()));
            apply(Mutation.of(table.id(), partition));
        }

        /** Returns the stored rows that match the query. */
        public Partition read(PartitionQuery query) {
            var table = requireNonNull(tables.get(query.table()));
            var all = table.rows().getOrDefault(query.key(), Partition.empty(query.key()));
            var read = FakeStore.read(all, query, table.metadata());
            largestRead = Math.max(largestRead, read.dataSize());
            return read;
        }
    }

    private FakeStore() {}

    private static LocalStore.ReadOutcome read(Disk disk, RangeQuery query) {
        if (LocalStore.isSystemTable(query.table()) && !disk.tables.containsKey(query.table())) {
            return LocalStore.Page.EMPTY;
        }
        if (!disk.keeps(query.table())) {
            return new LocalStore.Refused("this store keeps no rows");
        }
        var table = requireNonNull(disk.tables.get(query.table()));
        var known = new ArrayList<UnfilteredRows>();
        for (var range : query.remainingRanges()) {
            table.rows().forEach((key, partition) -> {
                boolean isRead = query.after()
                        .filter(last -> range.contains(last.key().token()))
                        .filter(last ->
                                key.compareTo(last.key()) < (last.clustering().isPresent() ? 0 : 1))
                        .isPresent();
                if (range.contains(key.token()) && !isRead) {
                    var all = PartitionQuery.all(query.table(), key);
                    known.add(read(partition, all, table.metadata()).read(table.metadata()));
                }
            });
        }
        return new LocalStore.Page(RangePage.of(known.iterator(), query, table.metadata(), 0));
    }

    public static Behavior<LocalStore.Command> create(Disk disk, long load) {
        return Behaviors.receive(LocalStore.Command.class)
                .onMessage(LocalStore.Apply.class, apply -> {
                    if (disk.stalled.contains(apply.mutation().updates().get(0).table())) {
                        return Behaviors.same();
                    }
                    if (apply.mutation().updates().stream().allMatch(update -> disk.keeps(update.table()))) {
                        disk.apply(apply.mutation());
                        apply.replyTo().tell(new LocalStore.Applied());
                    } else {
                        apply.replyTo().tell(new LocalStore.Refused("this store keeps no rows"));
                    }
                    return Behaviors.same();
                })
                .onMessage(LocalStore.Read.class, read -> {
                    read.replyTo()
                            .tell(
                                    disk.keeps(read.query().table())
                                                    && !disk.unreadable.contains(
                                                            read.query().key())
                                            ? new LocalStore.Rows(disk.read(read.query()))
                                            : new LocalStore.Refused("this store keeps no rows"));
                    return Behaviors.same();
                })
                .onMessage(LocalStore.ReadRange.class, read -> {
                    read.replyTo().tell(read(disk, read.query()));
                    return Behaviors.same();
                })
                .onMessage(LocalStore.DefineTables.class, define -> {
                    define.dropped().forEach(disk.tables::remove);
                    define.tables()
                            .forEach(table ->
                                    disk.tables.putIfAbsent(table.id(), new Disk.Table(table, new TreeMap<>())));
                    define.replyTo().tell(new LocalStore.Applied());
                    return Behaviors.same();
                })
                .onMessage(LocalStore.GetLoad.class, get -> {
                    get.replyTo().tell(new LocalStore.Load(load));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.SaveRecordAndReply.class, note -> {
                    if (disk.isFull) {
                        note.replyTo().tell(new Maintenance.Failed("no space left"));
                        return Behaviors.same();
                    }
                    disk.record(note.record());
                    note.replyTo().tell(new Maintenance.Done(0));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.Flush.class, flush -> {
                    flush.replyTo().tell(new Maintenance.Done(0));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.Cleanup.class, cleanup -> {
                    cleanup.owned().forEach(kept -> disk.cleanups.add(kept.keyspace() + " " + kept.ranges()));
                    if (!disk.cleansForever) {
                        cleanup.replyTo().tell(new Maintenance.Done(0));
                    }
                    return Behaviors.same();
                })
                .onMessage(Maintenance.SetAside.class, setAside -> {
                    setAside.replyTo().tell(new Maintenance.Done(0));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.CompactOldCopies.class, compact -> Behaviors.same())
                .onMessage(Maintenance.RestoreOldCopies.class, restore -> {
                    restore.replyTo().tell(new Maintenance.Done(0));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.Reclaim.class, reclaim -> Behaviors.same())
                .onMessage(Maintenance.ResumeRanges.class, serve -> Behaviors.same())
                .onMessage(Maintenance.StopCleanup.class, stop -> {
                    disk.cleanups.add("stopped");
                    return Behaviors.same();
                })
                .onMessage(Maintenance.Validate.class, validate -> {
                    validate.replyTo()
                            .tell(new Maintenance.Validated(
                                    disk.trees(validate.ranges().ranges())));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.GetRepairState.class, get -> {
                    get.replyTo().tell(Maintenance.RepairState.WITHOUT_ROWS);
                    return Behaviors.same();
                })
                .onMessage(Maintenance.GetSplitToken.class, halve -> {
                    var range = halve.range();
                    var partitioner = Partitioner.of(range.right());
                    halve.replyTo().tell(new Maintenance.SplitToken(partitioner.midpoint(range.left(), range.right())));
                    return Behaviors.same();
                })
                .onMessage(LocalStore.LoadRecord.class, recall -> {
                    recall.replyTo().tell(disk.record());
                    return Behaviors.same();
                })
                .onMessage(LocalStore.SaveRecord.class, remember -> {
                    disk.record(remember.record());
                    return Behaviors.same();
                })
                .build();
    }

    /** Applies a query to a partition: drops shadowed data, and stops at the limit of live rows. */
    public static Partition read(Partition all, PartitionQuery query, TableMetadata table) {
        var parts = new ArrayList<UnfilteredRows>();
        for (var slice : query.slices()) {
            parts.add(all.read(slice, false, table));
        }
        var nothing = UnfilteredRows.empty(query.key(), false);
        var known = Partition.of(UnfilteredRows.merge(List.of(UnfilteredRows.concat(parts), nothing), table));
        var rows = new ArrayList<>(known.rows());
        if (query.reversed()) {
            Collections.reverse(rows);
        }
        var taken = new ArrayList<Row>();
        int live = 0;
        for (int i = 0; i < rows.size() && live < query.limit(); i++) {
            taken.add(query.columns().isEmpty() ? rows.get(i) : rows.get(i).selectColumns(query.columns()));
            live += taken.get(i).isLive(0) ? 1 : 0;
        }
        taken.sort(Comparator.comparing(Row::clustering, table.comparator()));
        return Partition.of(query.key(), known.deletion(), known.staticRow(), taken, known.rangeTombstones());
    }
}
