package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.network.simulated.Route;
import io.ringsim.ring.NodeId;

/** One node's monitoring of one peer: the network routes in both directions, and the failure detector. */
final class HeartbeatWatch {
    final int peer;
    final NodeId peerNode;
    final int generation;
    final Route<ClusterMessage> outbound;
    final Route<ClusterMessage> inbound;
    final FailureDetector detector;

    /** Whether the heartbeats reach the peer, while its routes are steady. */
    boolean isDelivered;

    /** Whether the first heartbeat has been sent. */
    boolean started;

    /** Whether the detector has been given a heartbeat. */
    boolean monitoring;

    boolean unreachable;

    /** Whether the peer is now assigned to other monitors. The watch is kept only until the peer is reachable again. */
    boolean retired;

    HeartbeatWatch(
            int peer,
            NodeId peerNode,
            int generation,
            Route<ClusterMessage> outbound,
            Route<ClusterMessage> inbound,
            FailureDetector detector) {
        this.peer = peer;
        this.peerNode = peerNode;
        this.generation = generation;
        this.outbound = outbound;
        this.inbound = inbound;
        this.detector = detector;
    }

    void heartbeat(long arrival) {
        monitoring = true;
        detector.heartbeat(arrival);
    }
}
