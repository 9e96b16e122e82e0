package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;
import java.util.PriorityQueue;

/**
 * Passes heartbeats to a custom detector once they have arrived. {@link Heartbeats} reports the arrival time of a reply
 * in advance, when it sends the request.
 */
final class OrderedHeartbeats implements FailureDetector {
    private final FailureDetector detector;
    private final PriorityQueue<Long> inFlight = new PriorityQueue<>();
    private boolean hasHeartbeat;

    OrderedHeartbeats(FailureDetector detector) {
        this.detector = detector;
    }

    @Override
    public String name() {
        return detector.name();
    }

    @Override
    public void heartbeat(long nowNanos) {
        inFlight.add(nowNanos);
    }

    @Override
    public boolean isAvailable(long nowNanos) {
        while (!inFlight.isEmpty() && inFlight.element() <= nowNanos) {
            detector.heartbeat(inFlight.remove());
            hasHeartbeat = true;
        }
        return !hasHeartbeat || detector.isAvailable(nowNanos);
    }
}
