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

    /** Whether the last heartbeat with a certain outcome reached the peer. If so, skipped ticks also count a reply. */
    boolean isDelivered;

    /** Whether the first heartbeat has been sent. */
    boolean isStarted;

    /** Whether the detector has been given a heartbeat. */
    boolean isMonitoring;

    boolean isUnreachable;

    /** Whether the peer is now assigned to other monitors. The watch is kept only until the peer is reachable again. */
    boolean isRetired;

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
     * Records that a reply will arrive at the given time. The detector is queried only at ticks, so a reply that arrives
     * by the next tick is passed to it at once. Any later reply is queued, as are all replies while the queue is in use.
     */
    void expectReply(long arrivalNanos, long nextTickNanos) {
        if (arrivalNanos <= nextTickNanos && lateReplies == null) {
            recordHeartbeat(arrivalNanos);
            return;
        }
        if (lateReplies == null) {
            lateReplies = new PriorityQueue<>();
        }
        lateReplies.add(arrivalNanos);
    }

    boolean hasLateReplies() {
        return lateReplies != null;
    }

    /** Passes the replies that have arrived to the detector, and returns its verdict. */
    boolean pollAvailability(long nowNanos) {
        while (lateReplies != null && lateReplies.element() <= nowNanos) {
            recordHeartbeat(lateReplies.remove());
            if (lateReplies.isEmpty()) {
                lateReplies = null;
            }
        }
        return !isMonitoring || detector.isAvailable(nowNanos);
    }

    void recordHeartbeat(long arrivalNanos) {
        isMonitoring = true;
        detector.heartbeat(arrivalNanos);
    }
}
