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

    /** The index for lookups by token, built on first use. Threads may race to build it, with equal results. */
    private volatile @Nullable RangeSegments segments;

    private PendingRanges(SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var lists = new TreeMap<TokenRange, List<NodeId>>();
        gained.forEach((range, nodes) -> lists.put(range, List.copyOf(nodes)));
        byRange = Collections.unmodifiableSortedMap(lists);
    }

    /** {@return the pending ranges of a view, which are computed once per view and strategy} */
    public static PendingRanges of(RingView view, ReplicationStrategy strategy) {
        return view.cachedPendingRanges(strategy);
    }

    /** {@return an immutable, sorted list of the pending replicas of a token} */
    public List<NodeId> pendingReplicas(Token token) {
        if (byRange.isEmpty()) {
            return List.of();
        }
        var cached = segments;
        if (cached == null) {
            cached = RangeSegments.of(byRange);
            segments = cached;
        }
        return cached.nodesAt(token);
    }

    /** {@return an immutable list of the ranges that are pending for a node} */
    public List<TokenRange> rangesOf(NodeId node) {
        return byRange.entrySet().stream()
                .filter(entry -> entry.getValue().contains(node))
                .map(Map.Entry::getKey)
                .toList();
    }

    static PendingRanges compute(RingView view, ReplicationStrategy strategy) {
        var gained = new TreeMap<TokenRange, SortedSet<NodeId>>();
        boolean isSettled = view.leaving().isEmpty()
                && view.joining().isEmpty()
                && view.moving().isEmpty();
        if (!isSettled) {
            var ringWithoutLeavers = view.ringAfterAllLeft();
            addLeaving(view, strategy, ringWithoutLeavers, gained);
            addJoining(view, strategy, ringWithoutLeavers, gained);
            addMoving(view, strategy, ringWithoutLeavers, gained);
            addMovingTogether(view, strategy, ringWithoutLeavers, gained);
        }
        return new PendingRanges(gained);
    }

    /** Adds the ranges that other nodes take over from the leaving nodes. */
    private static void addLeaving(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing ringWithoutLeavers,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        for (var leaver : view.leaving()) {
            for (var range : strategy.rangesOf(view.ring(), leaver)) {
                var gaining = new ArrayList<>(strategy.replicas(ringWithoutLeavers, range.right()));
                gaining.removeAll(strategy.replicas(view.ring(), range.right()));
                gaining.forEach(node -> add(gained, range, node));
            }
        }
    }

    /** Adds the ranges that each joining node would replicate if it were the only node to join. */
    private static void addJoining(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing ringWithoutLeavers,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        for (var entry : view.joining().entrySet()) {
            var joiner = entry.getKey();
            var joined = ringWithoutLeavers.withTakeover(joiner, view.location(joiner), entry.getValue());
            strategy.rangesOf(joined, joiner).forEach(range -> add(gained, range, joiner));
        }
    }

    /**
     * Adds the ranges that any node gains from each move. A move to the token of another node is ignored. Each move is
     * evaluated in a ring that lacks the moving nodes that were evaluated before it.
     */
    private static void addMoving(
            RingView view,
            ReplicationStrategy strategy,
            TokenRing ringWithoutLeavers,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var before = ringWithoutLeavers;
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
            TokenRing ringWithoutLeavers,
            SortedMap<TokenRange, SortedSet<NodeId>> gained) {
        var movers = view.moving().keySet().stream()
                .filter(ringWithoutLeavers::isMember)
                .toList();
        if (movers.size() <= 1) {
            return;
        }

        // Each bit mask is one subset of the movers that have arrived at their new tokens. If there are more movers
        // than bits, the highest bit stands for all the remaining movers.
        int allArrivedMask = (1 << Math.min(movers.size(), MAX_INDEPENDENT_MOVES)) - 1;
        for (int arrivedMask = 1; arrivedMask <= allArrivedMask; arrivedMask++) {
            var after = ringWithoutLeavers;
            var arrivedNodes = new ArrayList<NodeId>();
            for (int i = 0; i < movers.size(); i++) {
                var node = movers.get(i);
                var token = view.moving().get(node);
                boolean hasArrived = (arrivedMask & (1 << Math.min(i, MAX_INDEPENDENT_MOVES - 1))) != 0;
                if (hasArrived && token != null && after.holder(token) == null) {
                    after = after.with(node, view.location(node), List.of(token));
                    arrivedNodes.add(node);
                }
            }
            addGains(view, strategy, ringWithoutLeavers, after, arrivedNodes, gained);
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
            var currentRanges = strategy.rangesOf(view.ring(), gainer);
            for (var range : strategy.rangesOf(after, gainer)) {
                range.subtract(currentRanges).forEach(part -> add(gained, part, gainer));
            }
        }
    }

    private static void add(SortedMap<TokenRange, SortedSet<NodeId>> gained, TokenRange range, NodeId node) {
        gained.computeIfAbsent(range, any -> new TreeSet<>()).add(node);
    }
}
