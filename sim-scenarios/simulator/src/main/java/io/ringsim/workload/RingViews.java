package io.ringsim.workload;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;

/** The views of the ring that the nodes have reported, from which clients learn the topology. */
public interface RingViews {
    /** Returns the newest token ring that any node has seen. */
    TokenRing latestRing();

    /** Returns the last view that a node has reported while it served clients, or else the initial ring. */
    RingView viewOf(NodeId node);

    /** Returns the number of changes of the token ring that {@link #viewOf} includes. */
    int changesSeenBy(NodeId node);

    /** Returns the replication of a keyspace that goes with {@link #viewOf}. */
    ReplicationStrategy replicationOn(NodeId node, String keyspace);
}
