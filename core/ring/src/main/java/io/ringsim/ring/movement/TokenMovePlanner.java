package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the transfers for moving a member to another token. The node sends the ranges that it loses and fetches the
 * ranges that it gains.
 */
final class TokenMovePlanner {
    private TokenMovePlanner() {}

    static MovementPlan plan(RingView view, List<Keyspace> keyspaces, NodeId node, Token token, SourceChoice choice) {
        var ring = view.ring();
        if (!ring.isMember(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, node + " is not a member of the token ring yet");
        }
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        if (!ring.partitioner().owns(token)) {
            return Refusal.invalid(
                    token + " is not a token of " + ring.partitioner().name());
        }
        var owner = ring.holder(token);
        if (owner != null) {
            return new Refusal(Refusal.Kind.TOKEN_TAKEN, "target token " + token + " is already owned by " + owner);
        }
        if (ring.tokensOf(node).size() > 1) {
            return Refusal.invalid(
                    node + " has more than one token and cannot be moved; decommission it and bootstrap it"
                            + " with other tokens");
        }
        boolean isAnnounced = view.moving().containsKey(node);
        for (var keyspace : keyspaces) {
            if (!isAnnounced && hasPendingRanges(view, keyspace, node)) {
                return new Refusal(
                        Refusal.Kind.CONCURRENT_CHANGE,
                        "data is currently moving to " + node + " (keyspace " + keyspace.name()
                                + "); unable to leave the ring");
            }
        }

        var plans = keyspaces.stream()
                .map(keyspace -> planKeyspace(view, keyspace, node, token, choice))
                .toList();
        var combined = RangeMovement.combine(node, plans);
        return combined instanceof RangeMovement movement
                ? movement.withDownReceiverWarnings(choice.alive())
                : combined;
    }

    private static boolean hasPendingRanges(RingView view, Keyspace keyspace, NodeId node) {
        return !view.pendingRanges(keyspace.replication()).rangesOf(node).isEmpty();
    }

    private static MovementPlan planKeyspace(
            RingView view, Keyspace keyspace, NodeId node, Token token, SourceChoice choice) {
        var before = view.ring();
        var location = before.location(node);
        long localNodeCount = before.nodes().stream()
                .filter(other -> before.location(other).datacenter().equals(location.datacenter()))
                .count();
        if (localNodeCount < 2) {
            return new RangeMovement(node, List.of(), List.of(), List.of());
        }

        var strategy = keyspace.replication();
        var oldRanges = strategy.rangesOf(before, node);
        var newRanges = strategy.rangesOf(before.with(node, location, List.of(token)), node);
        var after = settledRing(view, node, token);
        var outgoing = outgoingTransfers(keyspace, before, after, node, subtract(oldRanges, newRanges));
        var fetchPlan = new FetchPlanner(keyspace, node, before, after, peer -> true, choice.strict(), choice)
                .plan(subtract(newRanges, oldRanges));
        return RangeMovement.combine(node, List.of(new RangeMovement(node, outgoing, List.of(), List.of()), fetchPlan));
    }

    /**
     * Returns the ring after all pending decommissions and moves have completed. Of two moves to one token, the later
     * one wins, as in Cassandra's {@code TokenMetadata.cloneAfterAllSettled}.
     */
    private static TokenRing settledRing(RingView view, NodeId node, Token token) {
        var ring = view.ringAfterAllLeft();
        for (var mover : view.moving().entrySet()) {
            if (!mover.getKey().equals(node) && ring.isMember(mover.getKey())) {
                ring = ring.withTakeover(mover.getKey(), ring.location(mover.getKey()), List.of(mover.getValue()));
            }
        }
        return ring.withTakeover(node, view.location(node), List.of(token));
    }

    private static List<TokenRange> subtract(List<TokenRange> ranges, List<TokenRange> others) {
        return ranges.stream().flatMap(range -> range.subtract(others).stream()).toList();
    }

    private static List<Transfer> outgoingTransfers(
            Keyspace keyspace, TokenRing before, TokenRing after, NodeId node, List<TokenRange> ranges) {
        var transfers = new ArrayList<Transfer>();
        for (var range : ranges) {
            var gaining = new ArrayList<>(keyspace.replication().replicas(after, range.right()));
            gaining.removeAll(keyspace.replication().replicas(before, range.right()));
            for (var to : gaining) {
                for (var part : after.primaryRange(range.right()).intersection(range)) {
                    transfers.add(new Transfer(keyspace.name(), part, node, to));
                }
            }
        }
        return transfers;
    }
}
