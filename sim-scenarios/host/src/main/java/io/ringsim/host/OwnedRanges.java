package io.ringsim.host;

import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts the ranges that a node may stream: those that it owns or that are pending for it, in the host's current view
 * of the ring. A peer with a different view is rejected ({@code reject_out_of_token_range_requests}). Thread-safe.
 */
final class OwnedRanges implements Predicate<KeyspaceRanges> {
    /** The node's ranges by keyspace, cached for one list of endpoints and one list of keyspaces. */
    private record CachedRanges(
            List<Endpoint> of, List<Keyspace> keyspaces, SortedMap<String, List<TokenRange>> ranges) {}

    private final NodeId node;
    private final Partitioner partitioner;
    private final Supplier<List<Keyspace>> keyspaces;
    private final Supplier<List<Endpoint>> ring;
    private volatile CachedRanges known = new CachedRanges(List.of(), List.of(), Collections.emptySortedMap());

    /**
     * Creates the predicate.
     *
     * @param keyspaces returns the keyspaces whose replication is known; ranges of any other keyspace are accepted
     */
    OwnedRanges(
            NodeId node, Partitioner partitioner, Supplier<List<Keyspace>> keyspaces, Supplier<List<Endpoint>> ring) {
        this.node = node;
        this.partitioner = partitioner;
        this.keyspaces = keyspaces;
        this.ring = ring;
    }

    /** Returns a node's keyspaces, or none while a live peer has another schema, which may be the newer one. */
    static List<Keyspace> agreedKeyspaces(RingKnowledge knowledge) {
        return knowledge.otherSchema().keySet().stream()
                        .anyMatch(peer -> knowledge.up().contains(peer))
                ? List.of()
                : knowledge.keyspaces();
    }

    @Override
    public boolean test(KeyspaceRanges requested) {
        var own = ranges().get(requested.keyspace());
        if (own == null) {
            return true;
        }
        return requested.ranges().stream()
                .allMatch(range -> own.stream().anyMatch(mine -> mine.contains(range))
                        || range.subtract(own).isEmpty());
    }

    private SortedMap<String, List<TokenRange>> ranges() {
        var now = ring.get();
        var live = keyspaces.get();
        var last = known;
        if (!last.of().equals(now) || !last.keyspaces().equals(live)) {
            last = new CachedRanges(
                    now, live, ranges(RingView.empty(partitioner).withAll(now), live));
            known = last;
        }
        return last.ranges();
    }

    private SortedMap<String, List<TokenRange>> ranges(RingView view, List<Keyspace> live) {
        var all = new TreeMap<String, List<TokenRange>>();
        for (var keyspace : live) {
            var strategy = keyspace.replication();
            var own = new ArrayList<>(strategy.rangesOf(view.ring(), node));
            own.addAll(view.pendingRanges(strategy).rangesOf(node));
            all.put(keyspace.name(), own);
        }
        return all;
    }
}
