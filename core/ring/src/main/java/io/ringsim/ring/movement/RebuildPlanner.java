package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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

    /** As in Cassandra's {@code StorageService#rebuild}, each range must lie within a single range of the node. */
    static MovementPlan ofRanges(
            RingView view,
            Keyspace keyspace,
            NodeId node,
            List<TokenRange> ranges,
            Predicate<NodeId> eligible,
            SourceChoice choice) {
        var owned = keyspace.replication().rangesOf(view.ring(), node);
        var tokenType = view.ring().partitioner().minimum().getClass();
        for (var range : ranges) {
            if (!tokenType.isInstance(range.left()) || owned.stream().noneMatch(local -> local.contains(range))) {
                return Refusal.invalid("The specified range " + range + " is not a range that is owned by this node;"
                        + " name ranges that " + node + " replicates, and split them at the tokens of the ring");
            }
        }
        return plan(view, List.of(keyspace), node, any -> ranges, eligible, choice);
    }

    private static MovementPlan plan(
            RingView view, List<Keyspace> keyspaces, NodeId node, Predicate<NodeId> eligible, SourceChoice choice) {
        return plan(
                view,
                keyspaces,
                node,
                keyspace -> keyspace.replication().rangesOf(view.ring(), node),
                eligible,
                choice);
    }

    private static MovementPlan plan(
            RingView view,
            List<Keyspace> keyspaces,
            NodeId node,
            Function<Keyspace, List<TokenRange>> rangesOf,
            Predicate<NodeId> eligible,
            SourceChoice choice) {
        var ring = view.ring();
        if (!ring.isMember(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, node + " is not a member of the token ring yet");
        }
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        // No replica loses a range, so consistent range movement only decides whether a single replica needs a source.
        boolean strict = choice.strict() && choice.rules().countsRebuildingNodeAsSource();
        var plans = new ArrayList<MovementPlan>();
        for (var keyspace : keyspaces) {
            var fetch = new FetchPlanner(keyspace, node, ring, ring, eligible, strict, choice);
            plans.add(fetch.plan(rangesOf.apply(keyspace)));
        }
        // A range without a source has this node as its only replica, so the rebuild has nothing to add. Since 4.0,
        // RangeStreamer#calculateRangesToFetchWithPreferredEndpoints warns, and succeeds.
        var plan = RangeMovement.combine(node, plans);
        return plan instanceof RangeMovement movement
                ? new RangeMovement(node, movement.transfers(), List.of(), movement.warnings())
                : plan;
    }
}
