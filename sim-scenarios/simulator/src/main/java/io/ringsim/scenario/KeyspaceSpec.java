package io.ringsim.scenario;

import io.ringsim.ring.NodeId;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.sized.Compaction;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A keyspace of a scenario: its replication strategy and its tables, which hold either real rows or only sizes. */
public record KeyspaceSpec(String name, Replication replication, List<Table> tables, List<RowTable> rowTables) {
    public KeyspaceSpec {
        tables = List.copyOf(tables);
        rowTables = List.copyOf(rowTables);
    }

    /** Creates a keyspace with size-only tables. */
    public KeyspaceSpec(String name, Replication replication, List<Table> tables) {
        this(name, replication, tables, List.of());
    }

    /** Returns a copy in which each size-only table is changed. */
    public KeyspaceSpec mapTables(UnaryOperator<Table> change) {
        return new KeyspaceSpec(name, replication, tables.stream().map(change).toList(), rowTables);
    }

    /**
     * A table that stores real rows.
     *
     * @param rows the number of rows in the whole table, each in its own partition
     * @param rowBytes the size of each row's value, in bytes
     */
    public record RowTable(String name, int rows, int rowBytes) {}

    /**
     * A replication strategy, as written in {@code CREATE KEYSPACE}.
     *
     * @param className the simple class name, such as {@code NetworkTopologyStrategy}
     * @param options {@code replication_factor}, or one factor per datacenter
     */
    public record Replication(String className, SortedMap<String, String> options) {
        /** The replication of a ring without keyspaces. */
        public static final Replication NONE = new Replication("", new TreeMap<>());

        public Replication {
            options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        }

        /** Reads the form of {@link #toString}. */
        public static Replication parse(String text) {
            var words = text.split(" ", -1);
            var options = new TreeMap<String, String>();
            for (var word : words) {
                int colon = word.lastIndexOf(':');
                if (colon > 0) {
                    options.put(word.substring(0, colon), word.substring(colon + 1));
                }
            }
            return new Replication(words[0], options);
        }

        /** Returns the form that run folders store: {@code NetworkTopologyStrategy dc1:3 dc2:2}. */
        @Override
        public String toString() {
            var words = new StringBuilder(className);
            options.forEach((name, value) -> words.append(" " + name + ":" + value));
            return words.toString();
        }
    }

    /**
     * A size-only table, modelled as a number of bytes and SSTables on each node.
     *
     * @param dataPerNode the bytes on each node that is not listed in {@code exceptions}
     * @param sstables the number of SSTables on each node that contain any one token; 1 for LCS and UCS
     * @param needsCleanup whether each SSTable starts with a few rows that its node does not replicate
     */
    public record Table(
            String name,
            long dataPerNode,
            SortedMap<NodeId, Long> exceptions,
            int sstables,
            TableTraffic traffic,
            Compaction compaction,
            boolean needsCleanup) {
        /** Creates a size-tiered table without background traffic. */
        public Table(String name, long dataPerNode, SortedMap<NodeId, Long> exceptions, int sstables) {
            this(name, dataPerNode, exceptions, sstables, TableTraffic.NONE, Compaction.SIZE_TIERED, false);
        }

        /** Returns a copy with the given background traffic. */
        public Table with(TableTraffic other) {
            return new Table(name, dataPerNode, exceptions, sstables, other, compaction, needsCleanup);
        }

        /** Returns a copy with the given compaction strategy. */
        public Table with(Compaction other) {
            return new Table(name, dataPerNode, exceptions, sstables, traffic, other, needsCleanup);
        }

        /** Returns a copy with another value of {@link #needsCleanup}. */
        public Table needingCleanup(boolean isNeeded) {
            return new Table(name, dataPerNode, exceptions, sstables, traffic, compaction, isNeeded);
        }

        /** Returns a copy whose size on each node is multiplied by a factor. */
        public Table times(double factor) {
            var sizes = new TreeMap<>(exceptions);
            sizes.replaceAll((node, bytes) -> Math.round(bytes * factor));
            return new Table(
                    name, Math.round(dataPerNode * factor), sizes, sstables, traffic, compaction, needsCleanup);
        }

        public Table {
            sstables = compaction.isSharded() ? 1 : sstables;
            exceptions = Collections.unmodifiableSortedMap(new TreeMap<>(exceptions));
        }

        /** Returns the bytes of this table on the node at the start of the run. */
        public long dataOn(NodeId node) {
            return exceptions.getOrDefault(node, dataPerNode);
        }
    }
}
