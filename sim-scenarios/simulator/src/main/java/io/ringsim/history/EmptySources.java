package io.ringsim.history;

import io.ringsim.balance.LoadCheck;
import io.ringsim.balance.Topology;
import io.ringsim.data.Amounts;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.SizedTable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes that an operation has streamed from, or has left as the only replicas, although they lack the data. Cassandra chooses the nearest replica, so
 * a rebuild in a new datacenter reads from the other new nodes and succeeds (CASSANDRA-17870).
 *
 * @param missed the bytes that the fullest replicas hold beyond what these nodes hold
 * @param datacenter another datacenter that has the data, if there is one
 */
public record EmptySources(List<NodeId> nodes, long missed, Optional<String> datacenter) {
    /** A replica is empty if another holds this many times its data. The load of a new node is small, but never zero. */
    private static final int EMPTY_RATIO = 20;

    /** A smaller difference may be a rounding error in the sizes of narrow ranges, and is not reported. */
    private static final long MIN_MISSED_BYTES = 64 << 10;

    public EmptySources {
        nodes = List.copyOf(nodes);
    }

    /** Compares the source of each transfer with the other replicas of its range. Only size-only tables count. */
    static Optional<EmptySources> among(List<Transfer> transfers, RingInspector ring, Topology before) {
        var emptyNodes = new TreeSet<NodeId>();
        var datacentersWithData = new TreeSet<String>();
        long missedBytes = 0;
        for (var transfer : transfers) {
            long sentBytes = bytesIn(transfer, ring, transfer.from());
            // The receiver may have had the range already, or got it from a second source.
            long threshold = EMPTY_RATIO * Math.max(sentBytes, bytesIn(transfer, ring, transfer.to()));
            var bytesByDatacenter = fullestReplicasAbove(threshold, transfer, ring, before);

            // In another datacenter that has the data, a small load is more likely an outdated reading than an empty
            // node.
            String sourceDatacenter = datacenterOf(ring, transfer.from());
            boolean isOutdated = sentBytes > 0
                    && bytesByDatacenter.containsKey(sourceDatacenter)
                    && !datacenterOf(ring, transfer.to()).equals(sourceDatacenter);
            if (!bytesByDatacenter.isEmpty() && !isOutdated) {
                emptyNodes.add(transfer.from());
                missedBytes += Collections.max(bytesByDatacenter.values()) - sentBytes;
                bytesByDatacenter.remove(sourceDatacenter);
                datacentersWithData.addAll(bytesByDatacenter.keySet());
            }
        }

        if (missedBytes < MIN_MISSED_BYTES) {
            return Optional.empty();
        }
        var datacenter = datacentersWithData.stream().findFirst();
        return Optional.of(new EmptySources(List.copyOf(emptyNodes), missedBytes, datacenter));
    }

    /** Returns the bytes of a transfer's range on the fullest replica of each datacenter, where they exceed a threshold. */
    private static Map<String, Long> fullestReplicasAbove(
            long threshold, Transfer transfer, RingInspector ring, Topology topology) {
        var bytesByDatacenter = new TreeMap<String, Long>();
        for (var replica :
                topology.replicas(transfer.keyspace(), transfer.range().right())) {
            long bytes = bytesIn(transfer, ring, replica);
            if (bytes > threshold) {
                bytesByDatacenter.merge(datacenterOf(ring, replica), bytes, Math::max);
            }
        }
        return bytesByDatacenter;
    }

    /** Compares the data of each keyspace on its replicas before and after a change of the replication. */
    static Optional<EmptySources> afterAlter(RingInspector ring, Topology before, Topology after) {
        for (var keyspace : before.userKeyspaces()) {
            var oldReplicas = bytesByReplica(ring, before, keyspace.name());
            var newReplicas = bytesByReplica(ring, after, keyspace.name());
            var fullest = oldReplicas.entrySet().stream().max(Map.Entry.comparingByValue());
            long maxBytes = fullest.map(Map.Entry::getValue).orElse(0L);
            boolean areNewReplicasEmpty =
                    !newReplicas.isEmpty() && maxBytes > EMPTY_RATIO * Collections.max(newReplicas.values());
            if (maxBytes >= MIN_MISSED_BYTES && areNewReplicasEmpty) {
                var datacenter = datacenterOf(ring, fullest.orElseThrow().getKey());
                return Optional.of(
                        new EmptySources(List.copyOf(newReplicas.keySet()), maxBytes, Optional.of(datacenter)));
            }
        }
        return Optional.empty();
    }

    private static Map<NodeId, Long> bytesByReplica(RingInspector ring, Topology topology, String keyspace) {
        var bytes = new TreeMap<NodeId, Long>();
        for (var node : topology.replicasOf(keyspace)) {
            var tables = ring.node(node).sizedDisk().store().tablesOf(keyspace);
            bytes.put(node, tables.stream().mapToLong(SizedTable::bytes).sum());
        }
        return bytes;
    }

    private static String datacenterOf(RingInspector ring, NodeId node) {
        return ring.node(node).location().datacenter();
    }

    private static long bytesIn(Transfer transfer, RingInspector ring, NodeId node) {
        var range = Coverage.of(List.of(transfer.range()));
        long bytes = 0;
        for (var table : ring.node(node).sizedDisk().store().tablesOf(transfer.keyspace())) {
            bytes += table.bytesIn(range);
        }
        return bytes;
    }

    /** Returns the problem and its remedy. */
    public String describe() {
        return "almost none of the data is on " + LoadCheck.names(nodes) + ", so at least " + Amounts.bytes(missed)
                + " is missed without an error; "
                + datacenter.map(name -> "rebuild from " + name + ", or ").orElse("") + "run repair";
    }
}
