package io.ringsim.setup;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.node.NodeSettings;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Keyspaces;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.InitialFiles;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.storage.sized.TableLayout;
import io.ringsim.storage.sized.TableShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The initial state of a simulated ring: its members and their tokens, its keyspaces, and its tables. Each table is
 * size-only or stores real rows. Immutable and thread-safe.
 *
 * @param members the initial members; the first three are the seed nodes
 * @param tables the size-only tables; must be empty if there are row tables
 * @param rowTables the tables with real rows
 */
public record RingDesign(
        Partitioner partitioner,
        List<Member> members,
        List<Keyspace> keyspaces,
        List<Table> tables,
        List<RowTable> rowTables) {
    /** The number of initial members that are seeds. */
    public static final int SEEDS = 3;

    /** The number of SSTables that {@link #sizedTables} assumes for a row table on each member. */
    private static final int ROW_SSTABLES = 3;

    /** A range is split into this many parts, and the first part is split again, to obtain a negligible sliver. */
    private static final int SLIVERS = 10_000;

    /** An initial member of the ring. Immutable. */
    public record Member(NodeId node, Location location, List<Token> tokens) {
        /** Creates a member with an immutable copy of the tokens. */
        public Member {
            tokens = List.copyOf(tokens);
        }
    }

    /**
     * A size-only table, which stores no rows. Immutable.
     *
     * @param bytes the bytes on each member; a member that is not listed has none
     * @param files the known files of the members
     * @param traffic the background traffic
     * @param needsCleanup whether each SSTable starts with a few rows that its node does not replicate
     */
    public record Table(
            TableId id,
            SortedMap<NodeId, Long> bytes,
            TableShape shape,
            SortedMap<NodeId, InitialFiles> files,
            TableTraffic traffic,
            boolean needsCleanup) {
        /** Creates a size-tiered table with the given number of SSTables on each member, and without background traffic. */
        public Table(TableId id, SortedMap<NodeId, Long> bytes, int sstables) {
            this(
                    id,
                    bytes,
                    TableShape.DEFAULTS.withSstables(sstables),
                    new TreeMap<>(),
                    TableTraffic.NONE,
                    /* needsCleanup= */ false);
        }

        /** Creates a table with immutable copies of the maps. */
        public Table {
            bytes = Collections.unmodifiableSortedMap(new TreeMap<>(bytes));
            files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        }

        InitialFiles filesOf(NodeId member) {
            return files.getOrDefault(member, InitialFiles.UNKNOWN);
        }
    }

    /**
     * A table with real rows, one per partition. Each member starts with the rows that it replicates. Immutable.
     *
     * @param rows the number of rows in the whole table; at least 1
     * @param rowBytes the size of each row's value, in bytes; at least 1
     * @param gcGrace the minimum time for which tombstones are kept: {@code gc_grace_seconds}
     */
    public record RowTable(TableId id, int rows, int rowBytes, Duration gcGrace, int sstables) {
        /** The number of SSTables with the initial rows of a node, few enough not to trigger a compaction. */
        public static final int DEFAULT_SSTABLES = 3;

        private static final int LARGE_ROW_BYTES = 1 << 10;

        // A small row takes this many bytes on disk, plus this share of its value.
        private static final int SMALL_ROW_OVERHEAD_BYTES = 50;
        private static final double SMALL_ROW_SHARE = 0.6;

        public RowTable(TableId id, int rows, int rowBytes, Duration gcGrace) {
            this(id, rows, rowBytes, gcGrace, DEFAULT_SSTABLES);
        }

        /**
         * Creates a table with the default {@code gc_grace_seconds}.
         *
         * @param rows the number of rows in the whole table; at least 1
         * @param rowBytes the size of each row's value, in bytes; at least 1
         */
        public RowTable(TableId id, int rows, int rowBytes) {
            this(id, rows, rowBytes, TableOptions.defaults().gcGrace());
        }

        /** {@return whether the rows have 1 KiB or more} Their values are generated to take {@link #storedRowBytes}. */
        public boolean hasLargeRows() {
            return rowBytes >= LARGE_ROW_BYTES;
        }

        /** {@return the approximate bytes of a row on disk and in a stream, including its key and index entry} */
        public double storedRowBytes() {
            return hasLargeRows() ? rowBytes / 2.0 : SMALL_ROW_OVERHEAD_BYTES + SMALL_ROW_SHARE * rowBytes;
        }

        /** Returns the table's schema. */
        public TableMetadata metadata() {
            return TableMetadata.standard(id)
                    .withOptions(TableOptions.defaults().withGcGrace(gcGrace));
        }

        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if {@code rows} or {@code rowBytes} is less than 1
         */
        public RowTable {
            if (rows < 1 || rowBytes < 1) {
                throw new IllegalArgumentException(
                        id + " needs a positive row count and row size, but got " + rows + ", " + rowBytes);
            }
        }
    }

    /** Creates a design with immutable copies of the lists. */
    public RingDesign {
        members = List.copyOf(members);
        keyspaces = Keyspaces.copyOf(keyspaces);
        tables = List.copyOf(tables);
        rowTables = List.copyOf(rowTables);
    }

    /** Creates a design with size-only tables. */
    public RingDesign(Partitioner partitioner, List<Member> members, List<Keyspace> keyspaces, List<Table> tables) {
        this(partitioner, members, keyspaces, tables, List.of());
    }

    /** Returns the initial replication of a keyspace, which must exist. */
    public ReplicationStrategy replicationOf(String keyspace) {
        return Keyspaces.copyOf(keyspaces).find(keyspace).orElseThrow().replication();
    }

    /** {@return whether any table stores real rows} */
    public boolean hasRows() {
        return !rowTables.isEmpty();
    }

    /** {@return whether a table stores real rows} */
    public boolean hasRows(TableId table) {
        return rowTables.stream().anyMatch(candidate -> candidate.id().equals(table));
    }

    /** {@return the seed nodes, as in cassandra.yaml: the first three members} */
    public List<NodeId> seeds() {
        return members.stream().map(Member::node).limit(SEEDS).toList();
    }

    /** {@return the tables of each keyspace, in declaration order} A keyspace without tables has no entry. */
    public Map<String, List<TableId>> tablesByKeyspace() {
        return Stream.concat(tables.stream().map(Table::id), rowTables.stream().map(RowTable::id))
                .collect(Collectors.groupingBy(TableId::keyspace));
    }

    /** Returns the keyspaces that have a size-only table, which the schema does not list. */
    public List<String> sizeOnlyKeyspaces() {
        return tables.stream().map(table -> table.id().keyspace()).distinct().toList();
    }

    /** {@return the schemas of the row tables, as an immutable list in declaration order} */
    public List<TableMetadata> rowMetadata() {
        return rowTables.stream().map(RowTable::metadata).toList();
    }

    /**
     * {@return all tables as size-only tables} The size of a row table is estimated from each member's effective
     * ownership.
     */
    public List<Table> sizedTables() {
        if (!hasRows()) {
            return tables;
        }
        var ring = ring();
        var sizedTables = new ArrayList<>(tables);
        var byKeyspace = rowTables.stream()
                .collect(Collectors.groupingBy(table -> table.id().keyspace()));
        for (var keyspace : keyspaces) {
            var shareByNode = ring.ownership(keyspace.replication());
            for (var table : byKeyspace.getOrDefault(keyspace.name(), List.of())) {
                double tableBytes = table.rows() * table.storedRowBytes();
                var bytes = new TreeMap<NodeId, Long>();
                shareByNode.forEach((node, share) -> bytes.put(node, Math.round(tableBytes * share)));
                sizedTables.add(new Table(table.id(), bytes, ROW_SSTABLES));
            }
        }
        return sizedTables;
    }

    /** {@return the token ring of the initial members} */
    public TokenRing ring() {
        return TokenRing.of(
                partitioner,
                members.stream()
                        .map(member -> new TokenRing.Member(member.node(), member.location(), member.tokens()))
                        .toList());
    }

    /** {@return the tables that have real rows or any bytes on a member, by keyspace} A keyspace without such tables has no entry. */
    public Map<String, List<TableId>> tablesWithData() {
        var sized =
                tables.stream().filter(table -> table.bytes().values().stream().anyMatch(bytes -> bytes != 0));
        return Stream.concat(sized.map(Table::id), rowTables.stream().map(RowTable::id))
                .collect(Collectors.groupingBy(TableId::keyspace));
    }

    /** {@return the bytes that the size-only tables and their snapshots take on a node at the start} */
    public long initialBytes(NodeId node) {
        return (long) tables.stream()
                .mapToDouble(table -> table.bytes().getOrDefault(node, 0L)
                        + table.filesOf(node).snapshotSpace())
                .sum();
    }

    /** {@return the layouts of the size-only tables} */
    public List<TableLayout> layouts() {
        return tables.stream().map(this::layoutOf).toList();
    }

    private TableLayout layoutOf(Table table) {
        int replicas = Math.max(1, replicationOf(table.id().keyspace()).replicationFactor());
        var writes = new TableLayout.Writes(
                table.traffic().rowBytes(), table.traffic().writes().peak(), replicas);
        return new TableLayout(table.id(), table.shape(), writes, table.bytes(), table::filesOf);
    }

    /**
     * {@return the initial size-only store of each member} Each table's bytes are spread evenly over the ranges that
     * the member replicates.
     *
     * @param variant see {@link TableLayout#VARIANTS}
     */
    public SortedMap<NodeId, SizedStore> createStores(int variant) {
        var ring = ring();
        var layouts = layouts();
        var stores = new TreeMap<NodeId, SizedStore>();
        for (var member : members) {
            var node = member.node();
            var rangesByKeyspace = new HashMap<String, Coverage>();
            var store = SizedStore.EMPTY;
            for (int i = 0; i < tables.size(); i++) {
                var table = tables.get(i);
                var ranges = rangesByKeyspace.computeIfAbsent(
                        table.id().keyspace(),
                        keyspace -> Coverage.of(replicationOf(keyspace).rangesOf(ring, node)));
                var data = SizedData.of(ranges, WriteTimes.PAST, table.bytes().getOrDefault(node, 0L));
                var sstables = layouts.get(i).divide(data, node, variant);
                store = store.withTable(SizedTable.of(
                        table.id(), table.needsCleanup() ? withForeignRows(sstables, ranges, ring) : sstables));
            }
            stores.put(node, store);
        }
        return stores;
    }

    /** Extends each SSTable by a sliver of the ranges that its node does not replicate, if there are any. */
    private static List<SizedData> withForeignRows(List<SizedData> sstables, Coverage owned, TokenRing ring) {
        var foreign = Coverage.of(ring.ranges()).minus(owned);
        if (foreign.isEmpty()) {
            return sstables;
        }
        var sliver = foreign.split(SLIVERS).get(0).split(SLIVERS).get(0);
        return sstables.stream()
                .map(data -> SizedData.of(
                        data.coverage().union(sliver), data.pieces().get(0).times(), data.bytes()))
                .toList();
    }

    /** Returns the endpoint state that a member with the given load has announced when the ring starts. */
    public Endpoint endpoint(Member member, int generation, long load) {
        return new Endpoint(
                member.node(),
                member.location(),
                generation,
                /* version= */ 1,
                Status.NORMAL,
                member.tokens(),
                /* movingTo= */ List.of(),
                NodeSettings.schemaVersionOf(keyspaces),
                load);
    }
}
