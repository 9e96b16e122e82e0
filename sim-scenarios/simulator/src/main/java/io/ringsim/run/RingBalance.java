package io.ringsim.run;

import io.ringsim.file.Replications;
import io.ringsim.metric.Gauges;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Records how evenly the token ring distributes the data of the declared keyspaces over the nodes. Not thread-safe. */
final class RingBalance {
    private final RingInspector ring;
    private final Gauges gauges;

    /** The initial bytes of each declared keyspace, before replication. */
    private final Map<String, Double> keyspaceBytes = new HashMap<>();

    RingBalance(RingInspector ring, Gauges gauges) {
        this.ring = ring;
        this.gauges = gauges;
        // Each keyspace starts with one byte, so that the keyspaces have equal weights if they are all empty.
        ring.design().keyspaces().forEach(keyspace -> keyspaceBytes.put(keyspace.name(), 1.0));
        var nodeCounts = new TreeMap<String, Integer>();
        ring.design()
                .members()
                .forEach(member -> nodeCounts.merge(member.location().datacenter(), 1, Integer::sum));
        for (var table : ring.design().sizedTables()) {
            var keyspace = table.id().keyspace();
            double replicatedBytes =
                    table.bytes().values().stream().mapToDouble(bytes -> bytes).sum();
            int replicas = Replications.replicaCount(ring.design().replicationOf(keyspace), nodeCounts);
            keyspaceBytes.merge(keyspace, replicatedBytes / Math.max(1, replicas), Double::sum);
        }
    }

    /**
     * Records the imbalance of each declared keyspace, and of all of them together, weighted by their sizes.
     *
     * @param ownershipByKeyspace for each keyspace name, the share of the ring that each node replicates
     */
    void sample(TokenRing tokenRing, Map<String, Map<NodeId, Double>> ownershipByKeyspace) {
        var bytesByNode = new TreeMap<NodeId, Double>();
        ownershipByKeyspace.forEach((keyspace, ownership) -> {
            var bytes = keyspaceBytes.get(keyspace);
            if (bytes != null) {
                gauges.skewOf(keyspace).add(ring.now(), imbalance(ownership, tokenRing));
                ownership.forEach((node, share) -> bytesByNode.merge(node, share * bytes, Double::sum));
            }
        });
        gauges.balance.add(ring.now(), imbalance(bytesByNode, tokenRing));
    }

    /** Returns the highest ratio, in any datacenter, of the largest amount of a node to the mean amount. */
    private static double imbalance(Map<NodeId, Double> amounts, TokenRing tokenRing) {
        var byDatacenter = new TreeMap<String, DoubleSummaryStatistics>();
        amounts.forEach((node, amount) -> byDatacenter
                .computeIfAbsent(tokenRing.location(node).datacenter(), any -> new DoubleSummaryStatistics())
                .accept(amount));
        double highest = 1;
        for (var statistics : byDatacenter.values()) {
            if (statistics.getAverage() > 0) {
                highest = Math.max(highest, statistics.getMax() / statistics.getAverage());
            }
        }
        return highest;
    }
}
