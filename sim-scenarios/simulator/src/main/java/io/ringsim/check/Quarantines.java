package io.ringsim.check;

import io.ringsim.history.RunLog;
import io.ringsim.node.Node;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the nodes whose gossip a peer may be ignoring. Cassandra quarantines a silent non-member for a while after
 * removing it from gossip.
 */
public final class Quarantines implements RingObserver {
    private final RingInspector ring;
    private final RunLog log;
    private final Duration maxDuration;
    private final SortedMap<NodeId, Duration> removedAt = new TreeMap<>();

    /**
     * Creates the tracker for a run.
     *
     * @param maxDuration the quarantine period plus the time that gossip needs to spread afterwards
     */
    public Quarantines(RingInspector ring, RunLog log, Duration maxDuration) {
        this.ring = ring;
        this.log = log;
        this.maxDuration = maxDuration;
    }

    public boolean mayBeQuarantined(NodeId node) {
        var at = removedAt.get(node);
        return (at != null && isRecent(at)) || wasDownBeforeItJoined(node);
    }

    /**
     * Returns whether a node that has not joined was recently stopped. If it had not announced any status, its peers remove
     * it from gossip without an event, so it does not appear in {@link #removedAt}.
     */
    private boolean wasDownBeforeItJoined(NodeId node) {
        return ring.node(node).disk().stage() != NodeRecord.Stage.COMPLETED
                && log.faults().anyMatch(fault -> fault.hadImpactOn(Impact.STOPPED, node) && isRecent(fault.endedAt()));
    }

    private boolean isRecent(Duration time) {
        return ring.now().minus(time).compareTo(maxDuration) < 0;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.EndpointRemoved removed) {
            removedAt.put(removed.node(), now);
        }
    }
}
