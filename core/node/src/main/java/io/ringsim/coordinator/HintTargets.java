package io.ringsim.coordinator;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/** The {@link Hints} actor's view of which replicas are up, down or gone. Not thread-safe. */
final class HintTargets {
    private final NodeId self;
    private final Clock clock;
    private final SortedMap<NodeId, Long> downSinceNanos = new TreeMap<>();
    private RingSnapshot ring;

    HintTargets(NodeId self, Clock clock, RingSnapshot ring) {
        this.self = self;
        this.clock = clock;
        this.ring = ring;
    }

    /**
     * Switches to a new view of the ring, and records the time for each member that has just been marked down. The time
     * during which this node was cut off does not count, because the members may have been up.
     */
    void onRingChanged(RingSnapshot newRing) {
        if (ring.isCutOff(self)) {
            downSinceNanos.clear();
        }
        ring = newRing;
        var members = ring.view().ring();
        downSinceNanos.keySet().removeIf(node -> members.isMember(node) && isUp(node));
        NodeSet.of(ring.up())
                .absentMembers(members)
                .filter(member -> !isUp(member))
                .forEach(member -> downSinceNanos.putIfAbsent(member, elapsedNanos()));
    }

    /**
     * Returns whether hints can be delivered to the replica. The local node counts as up: it has hints for itself if
     * its own store timed out, or if a leaving peer transferred them. A removed node follows no membership, and so
     * tries every member.
     */
    boolean isUp(NodeId replica) {
        return replica.equals(self) || ring.up().contains(replica) || (ring.isRemoved() && isKnown(replica));
    }

    /** Always false while this node is cut off. */
    boolean isDownLongerThan(NodeId replica, Duration duration) {
        long downNanos = elapsedNanos() - downSinceNanos.getOrDefault(replica, elapsedNanos());
        return downNanos > duration.toNanos() && !ring.isCutOff(self);
    }

    boolean isKnown(NodeId replica) {
        return ring.view().knows(replica);
    }

    boolean hasLeft(NodeId replica) {
        return !isKnown(replica) && !isUp(replica);
    }

    int memberCount() {
        return ring.view().ring().nodes().size();
    }

    /** Returns the monotonic time, including the time that a test has skipped. */
    private long elapsedNanos() {
        return clock.nanos() + clock.offset().toNanos();
    }
}
