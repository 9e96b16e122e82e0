package io.ringsim.workload;

import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * The replicas of a key according to a coordinator's ring view.
 *
 * @param changes the number of topology changes that the view includes
 * @param nodes the replicas; for a write, including the pending replicas
 * @param unknownMembers the members that are missing from the view, even as joining nodes
 */
public record KnownReplicas(int changes, List<NodeId> nodes, List<NodeId> unknownMembers) {
    public KnownReplicas {
        nodes = List.copyOf(nodes);
        unknownMembers = List.copyOf(unknownMembers);
    }

    /**
     * Returns whether this view is older than the other and includes a node that is no longer a replica. A read may
     * then miss the other request's write, as in Cassandra while gossip spreads a join or departure.
     */
    public boolean isOlderThan(KnownReplicas others) {
        return changes < others.changes && !others.nodes.containsAll(nodes);
    }

    /**
     * Returns whether one of the other view's replicas is unknown in this view. In Cassandra, a partitioned node
     * removes a joining node from gossip and quarantines it for a minute.
     */
    public boolean lacksReplicaOf(KnownReplicas others) {
        return others.nodes.stream().anyMatch(unknownMembers::contains);
    }
}
