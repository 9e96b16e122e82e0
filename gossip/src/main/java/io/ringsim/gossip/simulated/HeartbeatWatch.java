package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.network.simulated.Route;
import io.ringsim.ring.NodeId;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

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

    /** The arrival times of the replies that were still in flight at the tick after their request. Usually null. */
    private @Nullable PriorityQueue<Long> lateReplies;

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

    /**
     * Records the future arrival of a reply. The detector is asked only at ticks, so it can have a reply in advance that
     * arrives before the next one.
     */
    void expect(long arrival, long nextTick) {
        if (arrival <= nextTick && lateReplies == null) {
            heartbeat(arrival);
            return;
        }
        if (lateReplies == null) {
            lateReplies = new PriorityQueue<>();
        }
        lateReplies.add(arrival);
    }

    boolean hasLateReplies() {
        return lateReplies != null;
    }

    /** Passes the replies that have arrived to the detector, and returns its verdict. */
    boolean isAvailable(long now) {
        while (lateReplies != null && lateReplies.element() <= now) {
            heartbeat(lateReplies.remove());
            if (lateReplies.isEmpty()) {
                lateReplies = null;
            }
        }
        return !monitoring || detector.isAvailable(now);
    }

    void heartbeat(long arrival) {
        monitoring = true;
        detector.heartbeat(arrival);
    }
}
