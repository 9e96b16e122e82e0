package io.ringsim.process;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The distribution of one table's background traffic over the nodes, for one state of the ring. */
final class TrafficShares {
    /** The rates of one node, per second. */
    static final class Share {
        double reads;
        double writes;

        /** The shares of the table's reads and of its writes that reach the node, whatever their rates. */
        private double shareOfReads;

        private double shareOfWrites;

        /** The speculative retries that the node would receive if every read were late. */
        double spareReads;

        /** The messages with a row that the node sends. It receives one small message for each. */
        double rowsSent;

        /** The messages with a row that the node receives. It sends one small message for each. */
        double rowsReceived;

        /** The ranges to which writes go. */
        Coverage ranges = Coverage.NONE;

        /** For each replica with a higher ID, the requests that reach both this node and that replica. */
        private final SortedMap<NodeId, Double> commonRequests = new TreeMap<>();
    }

    /** Coordinators that choose the same replicas, unless they are replicas themselves. */
    private record Group(Location location, List<NodeId> unreachable) {}

    /**
     * Where the writes of some coordinators succeed, and which replicas they do not reach.
     *
     * @param available the ranges in which the writes are accepted
     * @param unreachable the nodes that miss the writes
     */
    record Route(Coverage available, List<NodeId> unreachable) {}

    /** The relative change of a rate after which the traffic is distributed again. Doing so every second is too slow. */
    private static final double RATE_TOLERANCE = 0.01;

    private final SortedMap<NodeId, Share> shares = new TreeMap<>();
    private final Map<Route, Map<NodeId, Double>> routes = new LinkedHashMap<>();
    private final Coverage wholeRing;
    private final double commonRate;
    private final double readRate;
    private final double writeRate;

    /**
     * Distributes the traffic.
     *
     * @param time the time since the traffic started
     * @param serving the nodes that accept clients
     * @param nodes all nodes
     * @param reaches whether a coordinator gets responses from a replica
     */
    TrafficShares(
            TableTraffic traffic,
            Duration time,
            TrafficRouter router,
            List<NodeId> serving,
            List<NodeId> nodes,
            BiPredicate<NodeId, NodeId> reaches) {
        readRate = traffic.reads().at(time);
        writeRate = traffic.writes().at(time);
        wholeRing = router.wholeRing();
        assignRanges(router);

        var groups = groupCoordinators(router, serving, nodes, reaches);
        var connected = new TreeSet<String>();
        groups.keySet().forEach(group -> connected.add(group.location.datacenter()));
        var clientShares = router.clients().shares(connected);

        // Clients retry on another coordinator of their datacenter, so those that cannot serve any read get no traffic.
        groups.keySet().removeIf(group -> !clientShares.containsKey(group.location.datacenter()));
        groups.values().removeIf(members -> !canServeAnyRead(router, members.first(), reaches));
        var coordinatorCounts = new TreeMap<String, Integer>();
        groups.forEach(
                (group, members) -> coordinatorCounts.merge(group.location.datacenter(), members.size(), Integer::sum));
        groups.forEach((group, members) -> {
            var datacenter = group.location.datacenter();
            double weight = clientShares.getOrDefault(datacenter, 0.0) / coordinatorCounts.getOrDefault(datacenter, 1);
            distribute(router, members, weight, group.unreachable);
        });
        commonRate = computeCommonRate();
    }

    private void assignRanges(TrafficRouter router) {
        var rangesByReplica = new TreeMap<NodeId, List<TokenRange>>();
        for (var segment : router.segments()) {
            for (var replica : segment.replicas()) {
                rangesByReplica
                        .computeIfAbsent(replica, any -> new ArrayList<>())
                        .addAll(segment.ranges());
            }
        }
        rangesByReplica.forEach((replica, ranges) -> shareOf(replica).ranges = Coverage.of(ranges));
    }

    private static Map<Group, NavigableSet<NodeId>> groupCoordinators(
            TrafficRouter router, List<NodeId> serving, List<NodeId> nodes, BiPredicate<NodeId, NodeId> reaches) {
        var groups = new LinkedHashMap<Group, NavigableSet<NodeId>>();
        for (var node : serving) {
            if (router.canCoordinate(node)) {
                var unreachable =
                        nodes.stream().filter(peer -> !reaches.test(node, peer)).toList();
                var group = new Group(router.placement().view().location(node), unreachable);
                groups.computeIfAbsent(group, any -> new TreeSet<>()).add(node);
            }
        }
        return groups;
    }

    private static boolean canServeAnyRead(
            TrafficRouter router, NodeId coordinator, BiPredicate<NodeId, NodeId> reaches) {
        Predicate<NodeId> isAlive = peer -> reaches.test(coordinator, peer);
        return router.segments().stream()
                .anyMatch(segment -> !router.plan(/* isWrite= */ false, segment, coordinator, isAlive)
                        .contacts()
                        .isEmpty());
    }

    /**
     * Adds the requests of one group of coordinators to the shares of the nodes, and records the group's route.
     *
     * @param weight the share of all requests that each of the coordinators gets
     */
    private void distribute(TrafficRouter router, NavigableSet<NodeId> group, double weight, List<NodeId> unreachable) {
        Predicate<NodeId> isAlive = Predicate.not(new HashSet<>(unreachable)::contains);
        var unavailable = new ArrayList<TokenRange>();
        var coordinatorShare = new Share();
        for (var segment : router.segments()) {
            segment.representatives(group).forEach((node, count) -> {
                double requestShare = segment.share() * count * weight;
                var targets = router.plan(/* isWrite= */ false, segment, node, isAlive);
                for (var replica : targets.replicas()) {
                    var candidates = router.equallyNear(segment, node, replica, isAlive);
                    for (var candidate : candidates) {
                        if (targets.contacts().contains(replica)) {
                            addReads(candidate, node, coordinatorShare, requestShare / candidates.size());
                        } else {
                            shareOf(candidate).spareReads += readRate * requestShare / candidates.size();
                        }
                    }
                }
                addCommonRequests(targets.contacts(), readRate * requestShare);

                var writeReplicas =
                        router.plan(/* isWrite= */ true, segment, node, isAlive).contacts();
                addWrites(writeReplicas, node, coordinatorShare, requestShare);
                if (writeReplicas.isEmpty()) {
                    unavailable.addAll(segment.ranges());
                }
            });
        }

        var route = new Route(wholeRing.minus(Coverage.of(unavailable)), unreachable);
        for (var node : group) {
            routes.computeIfAbsent(route, any -> new LinkedHashMap<>()).put(node, weight);
            shareOf(node).rowsSent += coordinatorShare.rowsSent / group.size();
            shareOf(node).rowsReceived += coordinatorShare.rowsReceived / group.size();
        }
    }

    Share shareOf(NodeId node) {
        return shares.computeIfAbsent(node, any -> new Share());
    }

    /** Returns the requests per second that a node serves under this routing, at the client rates of another. */
    double requestsOf(NodeId node, TrafficShares rates) {
        return shareOf(node).shareOfReads * rates.readRate + shareOf(node).shareOfWrites * rates.writeRate;
    }

    /** Returns whether the shares still describe the rates at a time since the traffic started. */
    boolean isCurrent(TableTraffic traffic, Duration time) {
        return Math.abs(traffic.reads().at(time) - readRate) <= RATE_TOLERANCE * readRate
                && Math.abs(traffic.writes().at(time) - writeRate) <= RATE_TOLERANCE * writeRate;
    }

    /** Returns the coordinators of each route, with their shares of all requests. The remaining requests fail. */
    Map<Route, Map<NodeId, Double>> routes() {
        return routes;
    }

    Coverage wholeRing() {
        return wholeRing;
    }

    double writeRate() {
        return writeRate;
    }

    /** Returns the writes per second for a replica if all writes took one route. */
    double writesOfRoute(Route route, NodeId replica) {
        double width =
                shareOf(replica).ranges.intersect(route.available).width().doubleValue();
        return writeRate * width / wholeRing.width().doubleValue();
    }

    /** Returns the requests per second that two replicas of the same request have in common, as a mean over requests. */
    double commonRate() {
        return commonRate;
    }

    /** Returns the mean of the rates that two replicas have in common, with each pair weighted by its rate. */
    private double computeCommonRate() {
        double sum = 0;
        double squares = 0;
        for (var share : shares.values()) {
            for (double rate : share.commonRequests.values()) {
                sum += rate;
                squares += rate * rate;
            }
        }
        return sum == 0 ? 0 : squares / sum;
    }

    /** Adds a share of the table's reads, which one coordinator sends to a replica. */
    private void addReads(NodeId replica, NodeId coordinator, Share coordinatorShare, double share) {
        double reads = readRate * share;
        shareOf(replica).reads += reads;
        shareOf(replica).shareOfReads += share;
        if (!replica.equals(coordinator)) {
            shareOf(replica).rowsSent += reads;
            coordinatorShare.rowsReceived += reads;
        }
    }

    /** Adds a share of the table's writes, which one coordinator sends to the given replicas. */
    private void addWrites(List<NodeId> writeReplicas, NodeId coordinator, Share coordinatorShare, double share) {
        double writes = writeRate * share;
        for (var replica : writeReplicas) {
            shareOf(replica).writes += writes;
            shareOf(replica).shareOfWrites += share;
            if (!replica.equals(coordinator)) {
                shareOf(replica).rowsReceived += writes;
                coordinatorShare.rowsSent += writes;
            }
        }
        addCommonRequests(writeReplicas, writes);
    }

    private void addCommonRequests(List<NodeId> replicas, double rate) {
        for (var replica : replicas) {
            for (var other : replicas) {
                if (replica.compareTo(other) < 0) {
                    shareOf(replica).commonRequests.merge(other, rate, Double::sum);
                }
            }
        }
    }
}
