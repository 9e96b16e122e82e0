package io.ringsim.process;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.RequestTargets;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.Coverage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Chooses the replicas for the background requests of one table, in one view of the ring. Not thread-safe. */
public final class TrafficRouter {

    /**
     * The ranges whose keys all have the same current and pending replicas, in the same order.
     *
     * @param share their part of the ring, from 0 to 1
     */
    public record Segment(List<TokenRange> ranges, List<NodeId> replicas, double share) {

        /**
         * Returns the coordinators of a group whose requests must be planned, each with the number of nodes that it
         * stands for. A replica of this segment stands only for itself. All other nodes of the group choose the same
         * replicas, so one node stands for all of them.
         *
         * @param group coordinators with the same location and the same unreachable peers
         */
        public Map<NodeId, Integer> representatives(NavigableSet<NodeId> group) {
            var counts = new LinkedHashMap<NodeId, Integer>();
            for (var replica : replicas) {
                if (group.contains(replica)) {
                    counts.put(replica, 1);
                }
            }
            var nonReplica =
                    group.stream().filter(node -> !replicas.contains(node)).findFirst();
            nonReplica.ifPresent(node -> counts.put(node, group.size() - counts.size()));
            return counts;
        }
    }

    /**
     * The state of the ring on which the choice depends.
     *
     * @param slow the replicas that get reads only if no other replica of their datacenter can serve them
     */
    record Placement(RingView view, Keyspace keyspace, List<NodeId> slow) {}

    private record Route(boolean isWrite, Token token, NodeId coordinator) {}

    private static final int CACHED_PLANS_MAX = 10_000;

    /**
     * Caches the plans in which all replicas are alive. After each DOWN mark all requests are planned again, but only the
     * few plans that involve the node change.
     */
    private final Map<Route, RequestTargets> healthyPlans = new HashMap<>();

    private final Placement placement;
    private final RingView view;
    private final ConsistencyLevel level;
    private final Optional<AcknowledgementRule> acknowledgementRule;
    private final List<Segment> segments = new ArrayList<>();
    private final NavigableMap<Double, Segment> segmentStarts = new TreeMap<>();
    private final Set<String> datacenters = new HashSet<>();
    private final Coverage wholeRing;

    TrafficRouter(Placement placement, ConsistencyLevel level, RingSettings settings) {
        this.placement = placement;
        this.view = placement.view;
        this.level = level;
        boolean usesLog = settings.operations().topologyProtocol() == TopologyProtocol.LOG;
        this.acknowledgementRule =
                usesLog ? Optional.empty() : Optional.of(settings.requests().acknowledgements());
        var ringRanges = ranges(view);
        wholeRing = Coverage.of(ringRanges);

        double start = 0;
        for (var entry : groupByReplicas(ringRanges, placement).entrySet()) {
            double share = Coverage.of(entry.getValue()).width().doubleValue()
                    / wholeRing.width().doubleValue();
            var segment = new Segment(entry.getValue(), entry.getKey(), share);
            segments.add(segment);
            segmentStarts.put(start, segment);
            entry.getKey().forEach(node -> datacenters.add(view.location(node).datacenter()));
            start += share;
        }
    }

    private static Map<List<NodeId>, List<TokenRange>> groupByReplicas(List<TokenRange> ranges, Placement placement) {
        var byReplicas = new LinkedHashMap<List<NodeId>, List<TokenRange>>();
        for (var range : ranges) {
            var replicas = placement.view.writeTargets(placement.keyspace.replication(), range.right());
            byReplicas.computeIfAbsent(replicas, any -> new ArrayList<>()).add(range);
        }
        return byReplicas;
    }

    /** Returns the ranges between all current and pending tokens, in ring order. */
    private static List<TokenRange> ranges(RingView view) {
        var tokens = new TreeSet<>(view.ring().tokens());
        NaiveReplicas.ringAfterChanges(view).ifPresent(after -> tokens.addAll(after.tokens()));
        var ranges = new ArrayList<TokenRange>();
        var left = tokens.last();
        for (var token : tokens) {
            ranges.add(new TokenRange(left, token));
            left = token;
        }
        return ranges;
    }

    Placement placement() {
        return placement;
    }

    Coverage wholeRing() {
        return wholeRing;
    }

    public List<Segment> segments() {
        return Collections.unmodifiableList(segments);
    }

    /** Returns the segment of a key, given a uniformly distributed number from 0 to 1. */
    public Segment segmentAt(double position) {
        return Objects.requireNonNull(segmentStarts.floorEntry(position)).getValue();
    }

    /** Returns whether a node is a member in a datacenter that has replicas. Clients use no other coordinators. */
    public boolean canCoordinate(NodeId node) {
        return view.ring().isMember(node)
                && datacenters.contains(view.location(node).datacenter());
    }

    /** Plans a write or a read of a key in a segment. */
    public RequestTargets plan(boolean isWrite, Segment segment, NodeId coordinator, Predicate<NodeId> isAlive) {
        var route = new Route(isWrite, segment.ranges.get(0).right(), coordinator);
        var healthyPlan = healthyPlans.size() < CACHED_PLANS_MAX
                ? healthyPlans.computeIfAbsent(route, any -> plan(isWrite, route.token, coordinator, node -> true))
                : healthyPlans.get(route);
        return healthyPlan != null && healthyPlan.replicas().stream().allMatch(isAlive)
                ? healthyPlan
                : plan(isWrite, route.token, coordinator, isAlive);
    }

    private RequestTargets plan(boolean isWrite, Token token, NodeId coordinator, Predicate<NodeId> isAlive) {
        return isWrite
                ? RequestTargets.ofWrite(
                        view, placement.keyspace, token, level, coordinator, acknowledgementRule, isAlive)
                : RequestTargets.ofRead(
                        view,
                        placement.keyspace,
                        token,
                        level,
                        coordinator,
                        (from, peers, locations) -> byProximity(from, peers),
                        isAlive);
    }

    private List<NodeId> byProximity(NodeId from, Collection<NodeId> peers) {
        var sorted = new ArrayList<>(Proximity.BY_LOCATION.sort(from, List.copyOf(peers), view::location));
        if (!placement.slow.isEmpty()) {
            var local = view.location(from).datacenter();
            sorted.sort(Comparator.comparing(
                            (NodeId peer) -> !view.location(peer).datacenter().equals(local))
                    .thenComparing(placement.slow::contains));
        }
        return sorted;
    }
}
