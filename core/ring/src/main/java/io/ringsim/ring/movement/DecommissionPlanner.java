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
    private record GainedRange(TokenRange range, NodeId gaining) {}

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
            for (var change : gainedRanges(view, keyspace.replication(), node)) {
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
                return Optional.of(refuseTooFewNodes(remaining, keyspace, node));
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
                .map(keyspace -> planReReplication(view, keyspace, dead, choice))
                .toList();
        return RangeMovement.combine(dead, plans);
    }

    /**
     * Plans how the surviving replicas restore the dead node's ranges of one keyspace. A range is reported as missing
     * data if its new replica is down, or if none of its old replicas is alive.
     */
    private static MovementPlan planReReplication(RingView view, Keyspace keyspace, NodeId dead, SourceChoice choice) {
        var ring = view.ring();
        var sourcesByGain = new LinkedHashMap<GainedRange, List<NodeId>>();
        var toDownNodes = new ArrayList<Transfer>();
        var lost = new ArrayList<Transfer>();
        for (var change : gainedRanges(view, keyspace.replication(), dead)) {
            var gaining = change.gaining();
            var fromDeadNode = new Transfer(keyspace.name(), change.range(), dead, gaining);
            if (!choice.alive().test(gaining)) {
                toDownNodes.add(fromDeadNode);
                continue;
            }
            var liveReplicas = keyspace
                    .replication()
                    .replicas(ring, change.range().right())
                    .stream()
                    .filter(source -> !source.equals(gaining) && choice.alive().test(source))
                    .toList();
            var sources = choice.proximity().sort(gaining, liveReplicas, ring::location);
            if (sources.isEmpty()) {
                lost.add(fromDeadNode);
            } else {
                sourcesByGain.put(change, sources);
            }
        }
        var transfers = chooseTransfers(ring, keyspace, sourcesByGain, choice);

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

    /** Asks the source policy once for each receiver, and returns the transfers in the order of the map's keys. */
    private static List<Transfer> chooseTransfers(
            TokenRing ring, Keyspace keyspace, Map<GainedRange, List<NodeId>> sourcesByGain, SourceChoice choice) {
        var candidatesByReceiver = new TreeMap<NodeId, Map<TokenRange, List<NodeId>>>();
        sourcesByGain.forEach((change, sources) -> candidatesByReceiver
                .computeIfAbsent(change.gaining(), any -> new LinkedHashMap<>())
                .put(change.range(), sources));

        var transfers = new LinkedHashMap<GainedRange, Transfer>();
        for (var entry : candidatesByReceiver.entrySet()) {
            var receiver = entry.getKey();
            var sourceByRange = choice.choose(ring, receiver, ring.location(receiver), entry.getValue());
            sourceByRange.forEach((range, source) -> transfers.put(
                    new GainedRange(range, receiver), new Transfer(keyspace.name(), range, source, receiver)));
        }
        return sourcesByGain.keySet().stream().map(transfers::get).toList();
    }

    /** Returns the nodes that gain each of the leaving node's ranges once all leaving nodes have left. */
    private static List<GainedRange> gainedRanges(RingView view, ReplicationStrategy strategy, NodeId leaver) {
        var remaining = view.ringAfterAllLeft().without(leaver);
        var gainedRanges = new ArrayList<GainedRange>();
        for (var range : strategy.rangesOf(view.ring(), leaver)) {
            var gaining = new ArrayList<>(strategy.replicas(remaining, range.right()));
            gaining.removeAll(strategy.replicas(view.ring(), range.right()));
            gaining.forEach(node -> gainedRanges.add(new GainedRange(range, node)));
        }
        return gainedRanges;
    }

    private static boolean wouldBeUnderReplicated(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        boolean hasFixedFactor = !(strategy instanceof EverywhereStrategy) && !(strategy instanceof LocalStrategy);
        return hasFixedFactor
                && localNodeCount(remaining, strategy, node) <= localReplicationFactor(remaining, strategy, node);
    }

    private static Refusal refuseTooFewNodes(TokenRing remaining, Keyspace keyspace, NodeId node) {
        return new Refusal(
                Refusal.Kind.TOO_FEW_NODES,
                "Not enough live nodes to maintain replication factor in keyspace " + keyspace.name()
                        + " (RF = " + localReplicationFactor(remaining, keyspace.replication(), node) + ", N = "
                        + localNodeCount(remaining, keyspace.replication(), node)
                        + "). Perform a forceful decommission to ignore.");
    }

    private static int localReplicationFactor(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        return strategy.replicationFactor(remaining.location(node).datacenter());
    }

    /** Counts the nodes of the node's datacenter, or all nodes if the strategy has no factor per datacenter. */
    private static long localNodeCount(TokenRing remaining, ReplicationStrategy strategy, NodeId node) {
        if (!(strategy instanceof NetworkTopologyStrategy) && !(strategy instanceof DatacenterShardStrategy)) {
            return remaining.nodes().size();
        }
        var localDatacenter = remaining.location(node).datacenter();
        return remaining.nodes().stream()
                .filter(other -> remaining.location(other).datacenter().equals(localDatacenter))
                .count();
    }
}
