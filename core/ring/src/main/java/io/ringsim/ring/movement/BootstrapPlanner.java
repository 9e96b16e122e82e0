package io.ringsim.ring.movement;

import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Plans the transfers to a node that bootstraps or replaces a dead member. */
final class BootstrapPlanner {
    private BootstrapPlanner() {}

    static MovementPlan bootstrap(
            RingView view,
            List<Keyspace> keyspaces,
            NodeId node,
            Location location,
            List<Token> tokens,
            SourceChoice choice) {
        var before = view.ring();
        if (before.isMember(node)) {
            return new Refusal(
                    Refusal.Kind.ALREADY_A_MEMBER,
                    node + " is already a member of the token ring; bootstrap aborted. To replace a dead"
                            + " node, remove the old one from the ring first, or replace it.");
        }
        if (choice.strict() && isChanging(view, node)) {
            return refuseConcurrentChange(view, node, choice);
        }
        for (var token : tokens) {
            var owner = ownerOrJoiner(view, token, node);
            if (owner.isPresent()) {
                return new Refusal(
                        Refusal.Kind.TOKEN_TAKEN,
                        "Bootstrapping to existing token " + token + " is not allowed: it belongs to " + owner.get()
                                + " (choose another, or decommission that node first)");
            }
        }
        if (before.size() == 0) {
            return Refusal.invalid(
                    "the ring has no members to bootstrap from; the first node must start without bootstrapping");
        }

        var after = before.with(node, location, tokens);
        var plans = new ArrayList<MovementPlan>();
        for (var keyspace : keyspaces) {
            boolean mayDisplaceReplica = choice.rules().has(Improvement.ALWAYS_STRICT_SOURCES)
                    || hasMoreNodesThanReplicas(view, keyspace.replication(), node, location);
            boolean strict = choice.strict() && mayDisplaceReplica;
            var fetch = new FetchPlanner(keyspace, node, before, after, peer -> true, strict, choice);
            plans.add(fetch.plan(keyspace.replication().rangesOf(after, node)));
        }
        return RangeMovement.combine(node, plans);
    }

    static MovementPlan replace(
            RingView view, List<Keyspace> keyspaces, NodeId dead, NodeId node, Location location, SourceChoice choice) {
        var before = view.ring();
        if (!before.isMember(dead)) {
            return new Refusal(
                    Refusal.Kind.NOT_A_MEMBER, "Cannot replace " + dead + " because it is not a member of the ring");
        }
        if (choice.alive().test(dead)) {
            return new Refusal(
                    Refusal.Kind.NODE_ALIVE,
                    "Cannot replace a live node: " + dead + " is alive; decommission it instead");
        }
        if (choice.strict() && isChanging(view, node)) {
            return refuseConcurrentChange(view, node, choice);
        }
        if (!node.equals(dead) && before.isMember(node)) {
            return new Refusal(
                    Refusal.Kind.ALREADY_A_MEMBER,
                    node + " is already a member of the token ring; it cannot replace " + dead);
        }
        var displacement = RangeMovement.displacement(before, keyspaces, dead, location);
        if (displacement.isPresent() && choice.rules().has(Improvement.REPLACEMENT_KEEPS_REPLICAS)) {
            return Refusal.invalid(displacement.get());
        }

        var after = before.without(dead).with(node, location, before.tokensOf(dead));
        var plans = new ArrayList<MovementPlan>();
        for (var keyspace : keyspaces) {
            var fetch = new FetchPlanner(
                    keyspace, node, before, after, peer -> !peer.equals(dead), /* strict= */ false, choice);
            plans.add(fetch.plan(keyspace.replication().rangesOf(after, node)));
        }
        return RangeMovement.combine(node, plans);
    }

    /**
     * Returns whether another topology change blocks this bootstrap. Nodes that started joining concurrently do not
     * block each other, which would deadlock.
     */
    static boolean isChanging(RingView view, NodeId node) {
        boolean othersJoin = !view.joining().isEmpty() && !view.joining().containsKey(node);
        return othersJoin || !view.leaving().isEmpty() || !view.moving().isEmpty();
    }

    static Refusal refuseConcurrentChange(RingView view, NodeId node, SourceChoice choice) {
        var joining = new TreeSet<>(view.joining().keySet());
        joining.remove(node);
        return Refusal.inconsistent(
                Refusal.Kind.CONCURRENT_CHANGE,
                "Other bootstrapping/leaving/moving nodes detected, cannot bootstrap while"
                        + " their ranges are moving. Nodes detected, bootstrapping: " + joinNames(joining)
                        + "; leaving: " + joinNames(view.leaving()) + "; moving: "
                        + joinNames(view.moving().keySet()) + "; wait until they are done",
                choice.rules());
    }

    private static String joinNames(Iterable<NodeId> nodes) {
        var names = new ArrayList<String>();
        nodes.forEach(node -> names.add(node.value()));
        return String.join(",", names);
    }

    /** Returns the member that holds a token, or else another joining node that claims it. */
    private static Optional<NodeId> ownerOrJoiner(RingView view, Token token, NodeId node) {
        var owner = view.ring().holder(token);
        if (owner != null) {
            return Optional.of(owner);
        }
        for (var joiner : view.joining().entrySet()) {
            if (!joiner.getKey().equals(node) && joiner.getValue().contains(token)) {
                return Optional.of(joiner.getKey());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether there are more nodes than replicas, counting joining nodes, and only datacenters that hold
     * replicas. Otherwise Cassandra assumes that no replica loses a range.
     */
    private static boolean hasMoreNodesThanReplicas(
            RingView view, ReplicationStrategy strategy, NodeId node, Location location) {
        var locations = new ArrayList<Location>();
        view.ring().nodes().forEach(member -> locations.add(view.ring().location(member)));
        for (var joiner : view.joinerLocations().entrySet()) {
            if (!joiner.getKey().equals(node)) {
                locations.add(joiner.getValue());
            }
        }
        locations.add(location);
        long nodeCount = locations.stream()
                .filter(nodeLocation -> strategy.replicationFactor(nodeLocation.datacenter()) > 0)
                .count();
        return nodeCount > strategy.replicationFactor(view.ring());
    }
}
