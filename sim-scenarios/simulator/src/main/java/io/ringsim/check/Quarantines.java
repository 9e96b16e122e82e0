package io.ringsim.check;

import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the nodes whose gossip a peer may be ignoring. Cassandra quarantines a silent non-member for a while after
 * removing it from gossip.
 */
public final class Quarantines implements RingObserver {
    private final RingInspector ring;
    private final SortedMap<NodeId, Duration> removedAt = new TreeMap<>();
    private final SortedSet<NodeId> stopped = new TreeSet<>();
    private final SortedMap<NodeId, Duration> restartedAt = new TreeMap<>();

    public Quarantines(RingInspector ring) {
        this.ring = ring;
    }

    public boolean mayBeQuarantined(NodeId node) {
        var at = removedAt.get(node);
        return (at != null && isRecent(at)) || wasDownBeforeItJoined(node);
    }

    /**
     * Returns whether a node that has not joined was recently down, after a fault or a refused join. If it had not
     * announced any status, its peers remove it from gossip without an event, so it does not appear in {@link #removedAt}.
     */
    private boolean wasDownBeforeItJoined(NodeId node) {
        var at = restartedAt.get(node);
        return at != null && isRecent(at) && ring.node(node).disk().stage() != NodeRecord.Stage.COMPLETED;
    }

    private boolean isRecent(Duration time) {
        return ring.now().minus(time).compareTo(ring.maxQuarantine()) < 0;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        if (!node.isRunning()) {
            stopped.add(node.id());
        } else if (stopped.remove(node.id())) {
            restartedAt.put(node.id(), now);
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.EndpointRemoved removed) {
            removedAt.put(removed.node(), now);
        }
    }
}
