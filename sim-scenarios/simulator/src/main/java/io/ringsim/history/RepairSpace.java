package io.ringsim.history;

import io.ringsim.balance.Topology;
import io.ringsim.data.Amounts;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.sized.SizedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The disk space that a node needs for the ranges that it has gained by a change of the replication. The change itself
 * streams nothing. The sizes are estimated from the node's ownership, and only size-only tables count.
 *
 * @param missingBytes the bytes of those ranges on one replica
 * @param streamedBytes the bytes that the node receives. A repair streams the ranges from every replica that has them.
 * @param freeBytes the free bytes on the node's disk
 */
public record RepairSpace(NodeId node, long missingBytes, long streamedBytes, long freeBytes) {
    /** Returns the nodes that have less free space than they will receive, in the order of their names. */
    static List<RepairSpace> shortages(RingInspector ring, Topology before, Topology after) {
        var needs = new TreeMap<NodeId, RepairSpace>();
        for (var newKeyspace : after.userKeyspaces()) {
            for (var oldKeyspace : before.userKeyspaces()) {
                if (oldKeyspace.name().equals(newKeyspace.name())) {
                    ofKeyspace(ring, after, oldKeyspace, newKeyspace)
                            .forEach(need -> needs.merge(need.node(), need, RepairSpace::plus));
                }
            }
        }
        return needs.values().stream()
                .filter(need -> need.streamedBytes > need.freeBytes)
                .toList();
    }

    private static List<RepairSpace> ofKeyspace(
            RingInspector ring, Topology topology, Keyspace oldKeyspace, Keyspace newKeyspace) {
        var oldShares = topology.ownership(oldKeyspace);
        double replicationFactor =
                oldShares.values().stream().mapToDouble(Double::doubleValue).sum();
        long totalBytes = 0;
        for (var node : topology.ring().nodes()) {
            var tables = ring.node(node).sizedDisk().store().tablesOf(oldKeyspace.name());
            totalBytes += tables.stream().mapToLong(SizedTable::bytes).sum();
        }

        var needs = new ArrayList<RepairSpace>();
        for (var entry : topology.ownership(newKeyspace).entrySet()) {
            var node = ring.node(entry.getKey());
            double oldShare = oldShares.getOrDefault(node.id(), 0.0);
            long streamedBytes = Math.round(totalBytes * (entry.getValue() - oldShare));
            if (streamedBytes > 0 && node.capacity().isPresent()) {
                long missing = Math.round(streamedBytes / Math.max(1, replicationFactor));
                long free = node.capacity().get() - node.sizedDisk().usage().data();
                needs.add(new RepairSpace(node.id(), missing, streamedBytes, free));
            }
        }
        return needs;
    }

    private RepairSpace plus(RepairSpace other) {
        return new RepairSpace(node, missingBytes + other.missingBytes, streamedBytes + other.streamedBytes, freeBytes);
    }

    /** Returns whether the ranges fit once compaction has merged their duplicates. */
    public boolean fitsAfterCompaction() {
        return missingBytes <= freeBytes;
    }

    /** Returns the bytes that the node lacks: for its ranges if those do not fit, otherwise for their duplicates. */
    public long deficit() {
        return (fitsAfterCompaction() ? streamedBytes : missingBytes) - freeBytes;
    }

    /** Returns the problem and its remedy. */
    public String describe() {
        var text = node + " has " + Amounts.bytes(freeBytes) + " free, and gains about " + Amounts.bytes(missingBytes);
        return fitsAfterCompaction()
                ? text + "; repair streams that from each replica, up to " + Amounts.bytes(streamedBytes)
                        + ", so repair a few ranges at a time and let compaction finish"
                : text + " with its new ranges; " + Risks.MORE_SPACE;
    }
}
