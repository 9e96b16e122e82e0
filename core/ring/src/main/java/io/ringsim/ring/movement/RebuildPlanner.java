package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Plans the transfers for a rebuild, in which a member fetches all of its ranges again. */
final class RebuildPlanner {
    private RebuildPlanner() {}

    static MovementPlan fromAnywhere(RingView view, List<Keyspace> keyspaces, NodeId node, SourceChoice choice) {
        return plan(view, keyspaces, node, peer -> true, choice);
    }

    static MovementPlan fromDatacenter(
            RingView view, List<Keyspace> keyspaces, NodeId node, String datacenter, SourceChoice choice) {
        var datacenters = view.ring().datacenters();
        if (!datacenters.contains(datacenter)) {
            return Refusal.invalid("Provided datacenter '" + datacenter + "' is not a valid datacenter, available"
                    + " datacenters are: " + String.join(",", datacenters));
        }
        return plan(
                view,
                keyspaces,
                node,
                peer -> view.ring().location(peer).datacenter().equals(datacenter),
                choice);
    }

    private static MovementPlan plan(
            RingView view, List<Keyspace> keyspaces, NodeId node, Predicate<NodeId> eligible, SourceChoice choice) {
        var ring = view.ring();
        if (!ring.isMember(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, node + " is not a member of the token ring yet");
        }
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        var plans = new ArrayList<MovementPlan>();
        for (var keyspace : keyspaces) {
            var fetch = new FetchPlanner(keyspace, node, ring, ring, eligible, /* strict= */ false, choice);
            plans.add(fetch.plan(keyspace.replication().rangesOf(ring, node)));
        }
        return RangeMovement.combine(node, plans);
    }
}
