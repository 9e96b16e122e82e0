package io.ringsim.host;

import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts the ranges that a node may stream: those that it owns or that are pending for it, in its current view
 * of the ring. A peer with a different view is rejected ({@code reject_out_of_token_range_requests}). Thread-safe.
 */
final class OwnedRanges implements Predicate<KeyspaceRanges> {
    private final NodeId node;
    private final Supplier<RingKnowledge> knowledge;

    OwnedRanges(NodeId node, Supplier<RingKnowledge> knowledge) {
        this.node = node;
        this.knowledge = knowledge;
    }

    /** Accepts any range of a keyspace whose replication the node does not know, or may know in an older version. */
    @Override
    public boolean test(KeyspaceRanges requested) {
        var current = knowledge.get();
        boolean mayBeBehind = current.otherSchema().keySet().stream()
                .anyMatch(peer -> current.up().contains(peer));
        return mayBeBehind
                || current.keyspaces().stream()
                        .filter(keyspace -> keyspace.name().equals(requested.keyspace()))
                        .allMatch(keyspace -> covers(rangesOf(current.view(), keyspace.replication()), requested));
    }

    private static boolean covers(List<TokenRange> ownedRanges, KeyspaceRanges requested) {
        for (var range : requested.ranges()) {
            boolean isWithinOneRange = ownedRanges.stream().anyMatch(owned -> owned.contains(range));
            if (!isWithinOneRange && !range.subtract(ownedRanges).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private List<TokenRange> rangesOf(RingView view, ReplicationStrategy strategy) {
        var ranges = new ArrayList<>(strategy.rangesOf(view.ring(), node));
        ranges.addAll(view.pendingRanges(strategy).rangesOf(node));
        return ranges;
    }
}
