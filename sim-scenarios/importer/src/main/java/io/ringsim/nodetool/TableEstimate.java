package io.ringsim.nodetool;

import io.ringsim.data.TableId;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An estimate of the size of each table on each node. Nodetool reports only a node's total load, which is divided among
 * the tables that the node replicates: in the proportions of the known table sizes, or else evenly.
 */
final class TableEstimate {
    /** The name of the placeholder table of a keyspace for which no file names a table. */
    private static final String DEFAULT_TABLE = "data";

    private final ClusterFiles files;

    TableEstimate(ClusterFiles files) {
        this.files = files;
    }

    /**
     * Returns the bytes of each table of the selected keyspaces on each member. The sizes on a member without a load are
     * estimated from its ownership.
     */
    Map<TableId, SortedMap<NodeId, Long>> divideLoads(
            TokenRing ring, List<Keyspace> selected, SortedMap<NodeId, Long> loads) {
        Map<TableId, SortedMap<NodeId, Double>> weights = weighTables(ring, selected);
        Map<NodeId, Double> scales = bytesPerWeight(weights, loads);
        var bytesByTable = new LinkedHashMap<TableId, SortedMap<NodeId, Long>>();
        for (var table : weights.entrySet()) {
            var bytes = new TreeMap<NodeId, Long>();
            table.getValue()
                    .forEach((node, weight) -> bytes.put(node, Math.round(weight * scales.getOrDefault(node, 0.0))));
            bytesByTable.put(table.getKey(), bytes);
        }
        return bytesByTable;
    }

    /** Returns the relative size of each table on each node: the table's size times the node's share over the mean share. */
    private Map<TableId, SortedMap<NodeId, Double>> weighTables(TokenRing ring, List<Keyspace> selected) {
        var weights = new LinkedHashMap<TableId, SortedMap<NodeId, Double>>();
        boolean isSized = files.hasTableSizes();
        for (Keyspace keyspace : selected) {
            var shares = ring.ownership(keyspace.replication());
            double mean = shares.values().stream()
                    .mapToDouble(share -> share)
                    .filter(share -> share > 0)
                    .average()
                    .orElse(1);
            List<TableId> named = files.tableIds()
                    .filter(id -> id.keyspace().equals(keyspace.name()))
                    .toList();
            for (TableId id : named.isEmpty() ? List.of(new TableId(keyspace.name(), DEFAULT_TABLE)) : named) {
                double size = isSized ? files.statsOf(id).bytes() : 1.0 / Math.max(1, named.size());
                var weight = new TreeMap<NodeId, Double>();
                shares.forEach((node, share) -> weight.put(node, size * share / mean));
                weights.put(id, weight);
            }
        }
        return weights;
    }

    /** Returns the factor that turns each node's weights into bytes. A node without a load gets the average factor. */
    private Map<NodeId, Double> bytesPerWeight(
            Map<TableId, SortedMap<NodeId, Double>> weights, SortedMap<NodeId, Long> loads) {
        var totals = new TreeMap<NodeId, Double>();
        for (var table : weights.values()) {
            table.forEach((node, weight) -> totals.merge(node, weight, Double::sum));
        }
        boolean isSized = files.hasTableSizes();
        // A load includes the keyspaces that are not selected, so only a fraction of it is divided.
        double selectedFraction = isSized ? files.fractionOfListedBytes(weights.keySet()) : 1;
        List<NodeId> measuredNodes = loads.keySet().stream()
                .filter(node -> totals.getOrDefault(node, 0.0) > 0)
                .toList();
        double measuredBytes = measuredNodes.stream()
                .mapToDouble(node -> loads.getOrDefault(node, 0L))
                .sum();
        double measuredWeight = measuredNodes.stream()
                .mapToDouble(node -> totals.getOrDefault(node, 0.0))
                .sum();
        double defaultScale = isSized ? 1 : 0;
        double averageScale =
                measuredNodes.isEmpty() ? defaultScale : selectedFraction * measuredBytes / measuredWeight;

        var scales = new TreeMap<NodeId, Double>();
        totals.keySet().forEach(node -> scales.put(node, averageScale));
        for (NodeId node : measuredNodes) {
            scales.put(node, selectedFraction * loads.getOrDefault(node, 0L) / totals.getOrDefault(node, 1.0));
        }
        return scales;
    }
}
