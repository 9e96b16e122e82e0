package io.ringsim.run;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The replicas of all keyspaces on one token ring. Not thread-safe. */
final class RingPlacement {
    /** The nodes that replicate one or more ranges of a keyspace, and the replication factor of that keyspace. */
    record ReplicaSet(Keyspace keyspace, List<NodeId> nodes, int factor, List<TokenRange> ranges) {}

    private final TokenRing tokenRing;
    private final List<Keyspace> keyspaces;
    private final Map<String, Map<NodeId, Double>> ownershipByKeyspace = new LinkedHashMap<>();
    private final int nodeShortage;

    /** The replica sets to which each node belongs. {@link #replicaSetsOf} fills this cache on first use. */
    private final Map<NodeId, List<ReplicaSet>> replicaSetsByNode = new HashMap<>();

    RingPlacement(TokenRing tokenRing, List<Keyspace> keyspaces) {
        this.tokenRing = tokenRing;
        this.keyspaces = keyspaces;
        int shortage = 0;
        for (var keyspace : keyspaces) {
            var ownership = tokenRing.ownership(keyspace.replication());
            double copies =
                    ownership.values().stream().mapToDouble(share -> share).sum();
            int factor = keyspace.replication().replicationFactor(tokenRing);
            shortage = Math.max(shortage, factor - (int) Math.round(copies));
            ownershipByKeyspace.put(keyspace.name(), ownership);
        }
        this.nodeShortage = shortage;
    }

    boolean isFor(TokenRing otherRing, List<Keyspace> otherKeyspaces) {
        return otherRing.equals(tokenRing) && otherKeyspaces.equals(keyspaces);
    }

    TokenRing tokenRing() {
        return tokenRing;
    }

    List<Keyspace> keyspaces() {
        return keyspaces;
    }

    Map<String, Map<NodeId, Double>> ownershipByKeyspace() {
        return Collections.unmodifiableMap(ownershipByKeyspace);
    }

    /** Returns the number of nodes that the ring lacks for the replication factor of its most demanding keyspace. */
    int nodeShortage() {
        return nodeShortage;
    }

    /** Returns the sets to which a node belongs. All nodes of a set share one instance of it. */
    List<ReplicaSet> replicaSetsOf(NodeId node) {
        if (replicaSetsByNode.isEmpty()) {
            for (var keyspace : keyspaces) {
                indexReplicaSets(keyspace);
            }
        }
        return replicaSetsByNode.getOrDefault(node, List.of());
    }

    /** Groups the ranges of a keyspace by their replicas, and files each group under each of its nodes. */
    private void indexReplicaSets(Keyspace keyspace) {
        int factor = keyspace.replication().replicationFactor(tokenRing);
        var sets = new LinkedHashMap<List<NodeId>, ReplicaSet>();
        keyspace.replication().replicas(tokenRing).forEach((range, nodes) -> {
            var set = sets.computeIfAbsent(nodes, any -> new ReplicaSet(keyspace, nodes, factor, new ArrayList<>()));
            set.ranges.add(range);
        });

        for (var set : sets.values()) {
            for (var replica : set.nodes) {
                replicaSetsByNode
                        .computeIfAbsent(replica, any -> new ArrayList<>())
                        .add(set);
            }
        }
    }
}
