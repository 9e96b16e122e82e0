package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The ranges that nodes will gain from the topology changes in progress. Writes go to these pending replicas as well as
 * to the natural replicas. Immutable and thread-safe.
 *
 * <p>The calculation errs on the side of too many pending ranges. All leaving nodes are treated as having left. Each
 * joining or moving node is considered on its own, and concurrent moves are also considered in every order of
 * completion.
 *
 * <p>A replacement node joins at the tokens of the member that it replaces. If it is in the same rack, all of that
 * member's ranges are pending for it. The member remains their natural replica until the replacement completes.
 */
@API(status = API.Status.INTERNAL)
public final class PendingRanges {
    /** Limits the combinations of concurrent moves. Moves beyond this number are assumed to complete together. */
    private static final int MAX_INDEPENDENT_MOVES = 4;

    private final SortedMap<TokenRange, List<NodeId>> byRange;
    private volatile @Nullable RangeSegments segments;

    private PendingRanges(SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var lists = new TreeMap<TokenRange, List<NodeId>>();
        gained.forEach((range, nodes) -> lists.put(range, List.copyOf(nodes)));
        byRange = Collections.unmodifiableSortedMap(lists);
    }

    /** {@return the pending ranges of a view, which are computed once per view and strategy} */
    public static PendingRanges of(RingView view, ReplicationStrategy strategy) {
        return view.cached(strategy);
    }

    /** {@return an immutable, sorted list of the pending replicas of a token} */
    public List<NodeId> pending(Token token) {
        if (byRange.isEmpty()) {
            return List.of();
        }
        var cached = segments;
        if (cached == null) {
            cached = RangeSegments.of(byRange);
            segments = cached;
        }
        return cached.at(token);
    }

    /** {@return an immutable list of the ranges that are pending for a node} */
    public List<TokenRange> rangesOf(NodeId node) {
        return byRange.entrySet().stream()
                .filter(entry -> entry.getValue().contains(node))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** {@return an unmodifiable map from each pending range to its pending replicas} Ranges may overlap. */
    public SortedMap<TokenRange, List<NodeId>> asMap() {
        return byRange;
    }

    static PendingRanges compute(RingView view, ReplicationStrategy strategy) {
        var gained = new TreeMap<TokenRange, SortedSet<NodeId>>();
        if (!view.leaving().isEmpty()
                || !view.joining().isEmpty()
                || !view.moving().isEmpty()) {
            var remaining = view.ringAfterAllLeft();
            addLeaving(view, strategy, remaining, gained);
            addJoining(view, strategy, remaining, gained);
            addMoving(view, strategy, remaining, gained);
            addMovingTogether(view, strategy, remaining, gained);
        }
        return new PendingRanges(gained);
    }

    private static void addLeaving(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing remaining,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        for (var leaver : view.leaving()) {
            for (var range : strategy.rangesOf(view.ring(), leaver)) {
                var gaining = new ArrayList<>(strategy.replicas(remaining, range.right()));
                gaining.removeAll(strategy.replicas(view.ring(), range.right()));
                gaining.forEach(node -> add(gained, range, node));
            }
        }
    }

    private static void addJoining(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing remaining,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        view.joining().forEach((joiner, tokens) -> {
            var joined = remaining.takenOverBy(joiner, view.location(joiner), tokens);
            strategy.rangesOf(joined, joiner).forEach(range -> add(gained, range, joiner));
        });
    }

    /**
     * Adds the ranges that any node gains from each move. A processed node is removed from the ring for later moves.
     */
    private static void addMoving(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing remaining,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var before = remaining;
        for (var mover : view.moving().entrySet()) {
            var node = mover.getKey();
            var owner = before.holder(mover.getValue());
            if (owner != null && !owner.equals(node)) {
                continue;
            }
            var after = before.with(node, view.location(node), List.of(mover.getValue()));
            addGains(view, strategy, before, after, List.of(node), gained);
            before = after.without(node);
        }
    }

    /**
     * Adds the ranges for concurrent moves, any subset of which can complete while the others are at their old tokens.
     */
    private static void addMovingTogether(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing remaining,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var movers = view.moving().keySet().stream().filter(remaining::isMember).toList();
        int allArrived = (1 << Math.min(movers.size(), MAX_INDEPENDENT_MOVES)) - 1;
        for (int arrived = 1; arrived <= allArrived && movers.size() > 1; arrived++) {
            var after = remaining;
            var arrivedNodes = new ArrayList<NodeId>();
            for (int i = 0; i < movers.size(); i++) {
                var node = movers.get(i);
                var token = view.moving().get(node);
                boolean hasArrived = (arrived & (1 << Math.min(i, MAX_INDEPENDENT_MOVES - 1))) != 0;
                if (hasArrived && token != null && after.holder(token) == null) {
                    after = after.with(node, view.location(node), List.of(token));
                    arrivedNodes.add(node);
                }
            }
            addGains(view, strategy, remaining, after, arrivedNodes, gained);
        }
    }

    /** Adds the ranges that nodes replicate after the given moves but do not replicate now. */
    private static void addGains(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing before,
            TokenRing after,
            List<NodeId> moved,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var affected = new TreeSet<TokenRange>();
        for (var node : moved) {
            affected.addAll(strategy.rangesOf(before, node));
            affected.addAll(strategy.rangesOf(after, node));
        }
        var gaining = new TreeSet<NodeId>();
        for (var range : affected) {
            var added = new ArrayList<>(strategy.replicas(after, range.right()));
            added.removeAll(strategy.replicas(view.ring(), range.right()));
            gaining.addAll(added);
        }
        for (var gainer : gaining) {
            var held = strategy.rangesOf(view.ring(), gainer);
            for (var range : strategy.rangesOf(after, gainer)) {
                range.subtract(held).forEach(part -> add(gained, part, gainer));
            }
        }
    }

    private static void add(SortedMap<TokenRange, SortedSet<NodeId>> gained, TokenRange range, NodeId node) {
        gained.computeIfAbsent(range, any -> new TreeSet<>()).add(node);
    }
}
