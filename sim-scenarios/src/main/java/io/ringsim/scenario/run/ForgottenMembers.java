package io.ringsim.scenario.run;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.sim.RingListener;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks at once when a node forgets another. Silence alone never takes a member out of the ring: it has to leave, or an
 * operator has to remove or replace it. Only the first members are judged, since a peer may not have heard that a later one
 * became a member.
 */
final class ForgottenMembers implements RingListener {
    static final String NAME = "members are not forgotten";

    /** A quarantine lasts two ring delays at most, and news needs another one to spread. */
    private static final int DELAYS = 3;

    private final SimulatedRing ring;
    private final InvariantChecks invariants;
    private final Duration ringDelay;
    private final SortedMap<NodeId, Duration> forgottenAt = new TreeMap<>();

    ForgottenMembers(SimulatedRing ring, InvariantChecks invariants, Duration ringDelay) {
        this.ring = ring;
        this.invariants = invariants;
        this.ringDelay = ringDelay;
    }

    /** Whether a peer may still ignore news of the node, as Cassandra does for a while after it forgot a silent joiner. */
    boolean mayBeInQuarantine(NodeId node) {
        var at = forgottenAt.get(node);
        return at != null && ring.now().minus(at).compareTo(ringDelay.multipliedBy(DELAYS)) < 0;
    }

    @Override
    public void heard(Duration now, Node.Event event) {}

    @Override
    public void learnt(Duration now, NodeId node, Membership.Event news) {
        if (news instanceof Membership.EndpointRemoved removed) {
            forgottenAt.put(removed.node(), now);
            invariants.addAlways(
                    NAME,
                    isMember(removed.node())
                            ? List.of(node + " forgot " + removed.node() + ", which has not left and was not removed")
                            : List.of());
        }
    }

    private boolean isMember(NodeId node) {
        return ring.design().ring().isMember(node)
                && ring.operations().stream()
                        .noneMatch(operation ->
                                operation.dead().filter(node::equals).isPresent())
                && ring.node(node).disk().stage() == NodeRecord.Stage.COMPLETED;
    }
}
