package io.ringsim.ring.movement;

import io.ringsim.ring.DatacenterShardStrategy;
import io.ringsim.ring.EverywhereStrategy;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.LocalStrategy;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Plans the transfers for decommissioning a member or removing a dead one. */
final class DecommissionPlanner {
    /** A range and the node that gains it when a member leaves. */
    private record Change(TokenRange range, NodeId gaining) {}

    private DecommissionPlanner() {}

    static MovementPlan decommission(
            RingView view, List<Keyspace> keyspaces, NodeId node, boolean force, Predicate<NodeId> alive) {
        if (!view.ring().isMember(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, node + " is not a member of the token ring yet");
        }
        if (!alive.test(node)) {
            return Refusal.down(node);
        }
        var remaining = view.ringAfterAllLeft();
        if (!view.leaving().contains(node)) {
            var refusal = refusalToLeave(view, remaining, keyspaces, node, force);
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        var transfers = new ArrayList<Transfer>();
        for (var keyspace : keyspaces) {
            for (var change : changes(view, keyspace.replication(), node)) {
                transfers.add(new Transfer(keyspace.name(), change.range(), node, change.gaining()));
            }
        }
        return new RangeMovement(node, transfers, List.of(), List.of()).withDownReceiverWarnings(alive);
    }

    /** Returns why a node may not start to leave, or empty if it may. */
    private static Optional<MovementPlan> refusalToLeave(
            RingView view, TokenRing remaining, List<Keyspace> keyspaces, NodeId node, boolean force) {
        if (remaining.nodes().size() < 2) {
            return Optional.of(new Refusal(
                    Refusal.Kind.TOO_FEW_NODES, "no other normal nodes in the ring; decommission would be pointless"));
        }
        for (var keyspace : keyspaces) {
            var strategy = keyspace.replication();
            if (!force && wouldBeUnderReplicated(remaining, strategy, node)) {
                return Optional.of(tooFew(remaining, keyspace, node));
            }
            if (!view.pendingRanges(strategy).rangesOf(node).isEmpty()) {
                return Optional.of(new Refusal(
                        Refusal.Kind.CONCURRENT_CHANGE,
                        "data is currently moving to " + node + " (keyspace " + keyspace.name()
                                + "); unable to leave the ring"));
            }
        }
        return Optional.empty();
    }

    static MovementPlan remove(RingView view, List<Keyspace> keyspaces, NodeId dead, SourceChoice choice) {
        if (!view.ring().isMember(dead)) {
            return new Refusal(
                    Refusal.Kind.NOT_A_MEMBER, "Node to be removed is not a member of the token ring: " + dead);
        }
        if (choice.alive().test(dead)) {
            return new Refusal(
                    Refusal.Kind.NODE_ALIVE,
                    "Node " + dead + " is alive and owns this ID. Use decommission command to remove it from the ring");
        }
        if (view.ring().nodes().size() == 1) {
            return new Refusal(Refusal.Kind.TOO_FEW_NODES, dead + " is the last node of the ring");
        }
        var plans = keyspaces.stream()
                .map(keyspace -> restore(view, keyspace, dead, choice))
                .toList();
        return RangeMovement.combine(dead, plans);
    }

    private static MovementPlan restore(RingView view, Keyspace keyspace, NodeId dead, SourceChoice choice) {
        var ring = view.ring();
        var restorable = new ArrayList<Change>();
        var candidates = new TreeMap<NodeId, Map<TokenRange, List<NodeId>>>();
        var toDownNodes = new ArrayList<Transfer>();
        var lost = new ArrayList<Transfer>();
        for (var change : changes(view, keyspace.replication(), dead)) {
            var gaining = change.gaining();
            var fromDeadNode = new Transfer(keyspace.name(), change.range(), dead, gaining);
            if (!choice.alive().test(gaining)) {
                toDownNodes.add(fromDeadNode);
                continue;
            }
            var alive = keyspace.replication().replicas(ring, change.range().right()).stream()
                    .filter(source -> !source.equals(gaining) && choice.alive().test(source))
                    .toList();
            var sources = choice.proximity().sorted(gaining, alive, ring::location);
            if (sources.isEmpty()) {
                lost.add(fromDeadNode);
            } else {
                restorable.add(change);
                candidates
                        .computeIfAbsent(gaining, any -> new LinkedHashMap<>())
                        .put(change.range(), sources);
            }
        }
        var chosen = new LinkedHashMap<Change, Transfer>();
        candidates.forEach((gaining, ranges) -> choice.choose(ring, gaining, ring.location(gaining), ranges)
                .forEach((range, source) ->
                        chosen.put(new Change(range, gaining), new Transfer(keyspace.name(), range, source, gaining))));
        var transfers = restorable.stream().map(chosen::get).toList();
        var missing = new ArrayList<>(MissingData.of(toDownNodes, "it was down"));
        var warnings = new ArrayList<MovementWarning>();
        missing.forEach(down -> warnings.add(new MovementWarning.Other(
                "Endpoint " + down.replica() + " is down and will not receive data of keyspace " + keyspace.name()
                        + " for re-replication of " + dead)));
        if (!lost.isEmpty()) {
            missing.addAll(MissingData.of(lost, "no other replica was alive"));
            warnings.add(new MovementWarning.Other(
                    "no replica is left alive for " + lost.size() + " ranges of keyspace " + keyspace.name()));
        }
        return new RangeMovement(dead, transfers, missing, warnings);
    }

    /** Returns the nodes that gain each of the leaving node's ranges once all leaving nodes have left. */
    private static List<Change> changes(RingView view, ReplicationStrategy strategy, NodeId leaver) {
        var remaining = view.ringAfterAllLeft().without(leaver);
        var changes = new ArrayList<Change>();
        for (var range : strategy.rangesOf(view.ring(), leaver)) {
            var gaining = new ArrayList<>(strategy.replicas(remaining, range.right()));
            gaining.removeAll(strategy.replicas(view.ring(), range.right()));
            gaining.forEach(node -> changes.add(new Change(range, node)));
        }
        return changes;
    }

    private static boolean wouldBeUnderReplicated(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        boolean counts = !(strategy instanceof EverywhereStrategy) && !(strategy instanceof LocalStrategy);
        return counts && nodes(remaining, strategy, node) <= factor(remaining, strategy, node);
    }

    private static Refusal tooFew(TokenRing remaining, Keyspace keyspace, NodeId node) {
        return new Refusal(
                Refusal.Kind.TOO_FEW_NODES,
                "Not enough live nodes to maintain replication factor in keyspace " + keyspace.name()
                        + " (RF = " + factor(remaining, keyspace.replication(), node) + ", N = "
                        + nodes(remaining, keyspace.replication(), node)
                        + "). Perform a forceful decommission to ignore.");
    }

    private static int factor(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        return strategy.replicationFactor(remaining.location(node).datacenter());
    }

    private static long nodes(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        if (!(strategy instanceof NetworkTopologyStrategy) && !(strategy instanceof DatacenterShardStrategy)) {
            return remaining.nodes().size();
        }
        var localDatacenter = remaining.location(node).datacenter();
        return remaining.nodes().stream()
                .filter(other -> remaining.location(other).datacenter().equals(localDatacenter))
                .count();
    }
}
