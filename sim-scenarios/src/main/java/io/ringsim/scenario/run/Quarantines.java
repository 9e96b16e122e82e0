package io.ringsim.scenario.run;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.sim.RingListener;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/** The nodes whose news a peer may ignore, as Cassandra does for a while after it forgot a silent joiner. */
final class Quarantines implements RingListener {
    /** A quarantine lasts two ring delays at most, and news needs another one to spread. */
    private static final int DELAYS = 3;

    private final Duration longest;
    private final SortedMap<NodeId, Duration> forgottenAt = new TreeMap<>();

    Quarantines(Duration ringDelay) {
        this.longest = ringDelay.multipliedBy(DELAYS);
    }

    boolean mayHold(NodeId node, Duration now) {
        var at = forgottenAt.get(node);
        return at != null && now.minus(at).compareTo(longest) < 0;
    }

    @Override
    public void heard(Duration now, Node.Event event) {}

    @Override
    public void learnt(Duration now, NodeId node, Membership.Event news) {
        if (news instanceof Membership.EndpointRemoved removed) {
            forgottenAt.put(removed.node(), now);
        }
    }
}
