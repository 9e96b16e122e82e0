package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Assigns ranges to stream sources so that the largest number of ranges per source is minimal. Prefers sources in the
 * local datacenter.
 *
 * <p>Solves a maximum-flow problem from ranges to sources, raising the capacity per source until every range is
 * assigned. Trivially small ranges are excluded from the flow and assigned to the least loaded source.
 */
record MaxFlowSourceAssigner(Partitioner partitioner, Predicate<NodeId> isLocal) {
    private static final long TRIVIAL_RANGE_WIDTH = 1000;

    /** Returns the source of each range. The candidates are listed in order of preference. */
    Map<TokenRange, NodeId> assign(Map<TokenRange, List<NodeId>> candidates) {
        var usable = new LinkedHashMap<TokenRange, List<NodeId>>();
        candidates.forEach((range, sources) -> usable.put(range, preferLocal(sources)));
        var nonTrivialRanges =
                usable.keySet().stream().filter(range -> !isTrivial(range)).toList();
        var flow = new Flow(usable, nonTrivialRanges);
        var assigned = new LinkedHashMap<TokenRange, NodeId>();
        usable.forEach((range, sources) -> assigned.put(range, flow.sourceOf(range, sources)));
        return assigned;
    }

    private List<NodeId> preferLocal(List<NodeId> sources) {
        var localSources = sources.stream().filter(isLocal).toList();
        return localSources.isEmpty() ? sources : localSources;
    }

    private boolean isTrivial(TokenRange range) {
        if (partitioner.preservesOrder() || range.isWrapAround()) {
            return false;
        }
        var width = partitioner.width(range);
        return width.bitLength() < Long.SIZE && width.longValue() < TRIVIAL_RANGE_WIDTH;
    }

    /** The flow network that assigns the non-trivial ranges. */
    private static final class Flow {
        private record Edge(TokenRange range, NodeId source) {}

        private final Map<TokenRange, List<NodeId>> candidates;
        private final Map<TokenRange, NodeId> sourceByRange = new LinkedHashMap<>();
        private final SortedMap<NodeId, List<TokenRange>> rangesBySource = new TreeMap<>();

        Flow(Map<TokenRange, List<NodeId>> candidates, List<TokenRange> nonTrivialRanges) {
            this.candidates = candidates;
            for (var range : nonTrivialRanges) {
                for (var node : candidatesOf(range)) {
                    rangesBySource.computeIfAbsent(node, any -> new ArrayList<>());
                }
            }

            // No assignment can do with less than an even share, rounded up.
            int capacity = rangesBySource.isEmpty()
                    ? 0
                    : (nonTrivialRanges.size() + rangesBySource.size() - 1) / rangesBySource.size();
            for (var range : nonTrivialRanges) {
                while (!tryAssign(range, capacity)) {
                    capacity++;
                }
            }
        }

        /** Returns the source that the flow assigned to a range, or the least loaded of the sources for a trivial range. */
        NodeId sourceOf(TokenRange range, List<NodeId> sources) {
            var source = sourceByRange.get(range);
            if (source != null) {
                return source;
            }
            return sources.stream()
                    .min(Comparator.comparingInt(node -> rangesOf(node).size()))
                    .orElseThrow();
        }

        /**
         * Assigns a source to the range, reassigning other ranges along the shortest augmenting path if its candidates
         * are full.
         */
        private boolean tryAssign(TokenRange range, int capacity) {
            var reachedBy = new TreeMap<NodeId, TokenRange>();
            var queue = new ArrayDeque<Edge>();
            candidatesOf(range).forEach(node -> queue.add(new Edge(range, node)));
            while (!queue.isEmpty()) {
                var edge = queue.remove();
                if (reachedBy.putIfAbsent(edge.source(), edge.range()) != null) {
                    continue;
                }
                if (rangesOf(edge.source()).size() < capacity) {
                    augmentPath(edge, reachedBy);
                    return true;
                }
                for (var other : rangesOf(edge.source())) {
                    candidatesOf(other).forEach(node -> queue.add(new Edge(other, node)));
                }
            }
            return false;
        }

        /** Moves each range on the path to the source that it reached, from the last edge back to the unassigned range. */
        private void augmentPath(Edge last, SortedMap<NodeId, TokenRange> reachedBy) {
            var to = last.source();
            while (true) {
                var range = Objects.requireNonNull(reachedBy.get(to));
                var from = sourceByRange.put(range, to);
                rangesOf(to).add(range);
                if (from == null) {
                    return;
                }
                rangesOf(from).remove(range);
                to = from;
            }
        }

        private List<NodeId> candidatesOf(TokenRange range) {
            return candidates.getOrDefault(range, List.of());
        }

        private List<TokenRange> rangesOf(NodeId node) {
            return rangesBySource.getOrDefault(node, List.of());
        }
    }
}
