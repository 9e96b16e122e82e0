package io.ringsim.file;

import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.RingSpec;
import io.ringsim.yaml.Keys;
import java.util.List;

/**
 * Checks that the initial data of each member fits its disk, as far as its size is known without the tokens, and that
 * the rows of all members fit the heap.
 */
final class CapacityCheck {
    /** An upper bound for the disk space that a table needs in addition to its rows. */
    private static final long TABLE_OVERHEAD_BYTES = 16 << 20;

    /** An upper bound for the disk space that a row needs in addition to its value. */
    private static final long ROW_OVERHEAD_BYTES = 100;

    // The heap that one replica of a row takes in a run with a bootstrap, as measured, plus a tenth. Values are
    // compressed.
    private static final double HEAP_PER_VALUE_BYTE = 0.9;
    private static final long HEAP_PER_ROW_BYTES = 160;

    /** The factor by which the suggested heap exceeds the rows, to leave room for the rest of the run. */
    private static final double HEAP_MARGIN = 1.5;

    private CapacityCheck() {}

    /** Reports an error if the rows of all replicas exceed a heap of the given size. */
    static void checkHeap(Keys root, List<KeyspaceSpec> keyspaces, RingSpec ring, long heapBytes) {
        double bytes = 0;
        for (var keyspace : keyspaces) {
            for (var table : keyspace.rowTables()) {
                int replicas =
                        Replications.replicaCount(Replications.toStrategy(keyspace.replication()), ring.nodeCounts());
                bytes += (HEAP_PER_VALUE_BYTE * table.rowBytes() + HEAP_PER_ROW_BYTES) * table.rows() * replicas;
            }
        }
        if (bytes > heapBytes) {
            root.error(
                    "keyspaces",
                    "the rows of all replicas need about " + Amounts.bytes((long) bytes) + " of heap, but the heap is "
                            + Amounts.bytes(heapBytes),
                    "set RINGSIM_JAVA_OPTS=-Xmx" + (((long) (HEAP_MARGIN * bytes) >> 30) + 1)
                            + "g, lower rows, or use data_per_node");
        }
    }

    /** Reports an error for the first member whose data exceeds its disk. */
    static void check(Keys root, List<KeyspaceSpec> keyspaces, Model model, RingSpec ring) {
        // data_per_node is a mean, so it proves an overflow only if all nodes are alike. ScenarioRing checks the exact
        // load of each node later.
        boolean hasEqualDisks = model.overrides().isEmpty()
                && model.disk().capacities().isEmpty()
                && ring.datacenters().size() == 1;
        long rowBytes = maxBytesOfRowTables(keyspaces);
        boolean hasRows = rowBytes > 0;

        for (RingSpec.Node node : ring.nodes()) {
            long totalBytes = saturatedAdd(bytesOfSizedTables(keyspaces, node, hasEqualDisks), rowBytes);
            long capacity = model.forNode(node.node(), node.location()).disk().capacityOf(node.node());
            if (totalBytes > capacity) {
                root.error(
                        root.has("model") ? "model" : "keyspaces",
                        node.node() + (hasRows ? " may hold " : " holds ") + Units.formatSize(totalBytes)
                                + " on a disk of " + Units.formatSize(capacity),
                        "lower " + (hasRows ? "rows" : "data_per_node") + " or raise model.disk.capacity");
                return;
            }
        }
    }

    /** Returns the space that a node needs if it is a replica of every row. */
    private static long maxBytesOfRowTables(List<KeyspaceSpec> keyspaces) {
        return keyspaces.stream()
                .flatMap(keyspace -> keyspace.rowTables().stream())
                .mapToLong(table -> TABLE_OVERHEAD_BYTES + table.rows() * (table.rowBytes() + ROW_OVERHEAD_BYTES))
                .sum();
    }

    private static long bytesOfSizedTables(List<KeyspaceSpec> keyspaces, RingSpec.Node node, boolean hasEqualDisks) {
        return keyspaces.stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .mapToLong(
                        table -> table.exceptions().getOrDefault(node.node(), hasEqualDisks ? table.dataPerNode() : 0))
                .reduce(0, CapacityCheck::saturatedAdd);
    }

    /** Adds two sizes, saturating at {@code Long.MAX_VALUE}. */
    private static long saturatedAdd(long first, long second) {
        long sum = first + second;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }
}
