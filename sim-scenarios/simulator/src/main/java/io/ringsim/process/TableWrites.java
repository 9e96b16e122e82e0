package io.ringsim.process;

import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingDesign;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The data of one table's background writes: what was accepted, where it is stored, and what has expired. Not thread-safe. */
final class TableWrites {
    /** The number of steps in which the data of one TTL expires. */
    private static final int EXPIRY_STEPS = 100;

    private final RunningRing ring;
    private final RingDesign.Table table;
    private final SortedMap<NodeId, HintBacklog> hints = new TreeMap<>();

    /** The write time at each step of the expiry, by seconds since the start. */
    private final NavigableMap<Long, Long> writeTimes = new TreeMap<>();

    private SizedData acceptedData = SizedData.NONE;
    private long writeTime;
    private double unflushedBytes;
    private long version;
    private long flushesSinceRouting;
    private final Set<NodeId> nodesWithoutSpace = new HashSet<>();

    /** For each overloaded node, the part of {@link #unflushedBytes} that it has shed. */
    private final Map<NodeId, Double> shedBytes = new HashMap<>();

    TableWrites(RunningRing ring, RingDesign.Table table) {
        this.ring = ring;
        this.table = table;
        writeTimes.put(0L, 0L);
    }

    /** Returns the hints for each node that has ever been unreachable. */
    SortedMap<NodeId, HintBacklog> hints() {
        return hints;
    }

    boolean hasMissed(NodeId node) {
        return hints.containsKey(node) || nodesWithoutSpace.contains(node);
    }

    /**
     * Returns a number that grows when the set of replicas that lack writes may have changed. A comparison after every flush
     * would be too slow, because each flush during a partition adds an interval of write times.
     */
    long version() {
        return version;
    }

    void onRoutingChanged() {
        flushesSinceRouting = 0;
        version++;
    }

    /**
     * Counts the writes of some seconds, and stores their hints.
     *
     * @param shedShares the share of its writes that each overloaded node sheds
     */
    void add(
            TrafficShares shares,
            long seconds,
            Map<NodeId, Double> shedShares,
            Function<RunningNode, Duration> hintWindow) {
        double bytes = table.shape()
                .compressed(shares.writeRate() * seconds * table.traffic().rowBytes());
        unflushedBytes += bytes;
        shedShares.forEach((node, share) -> shedBytes.merge(node, share * bytes, Double::sum));

        var downReplicas = new HashSet<NodeId>();
        for (var routeEntry : shares.routes().entrySet()) {
            var route = routeEntry.getKey();
            var missedShares = missedShares(shares, route, shedShares);
            route.unreachable().stream().filter(missedShares::containsKey).forEach(downReplicas::add);
            for (var missed : missedShares.entrySet()) {
                var backlog = hints.computeIfAbsent(missed.getKey(), any -> new HintBacklog());
                double rate = missed.getValue() * shares.writesOfCoordinator(route, missed.getKey());
                for (var id : routeEntry.getValue()) {
                    var coordinator = ring.node(id);
                    backlog.miss(coordinator, rate, seconds, hintWindow.apply(coordinator));
                }
            }
        }
        hints.forEach((replica, backlog) -> backlog.pass(seconds, downReplicas.contains(replica)));
    }

    /** Returns the share of a route's writes that each replica misses, because it is unreachable or overloaded. */
    private SortedMap<NodeId, Double> missedShares(
            TrafficShares shares, TrafficShares.Route route, Map<NodeId, Double> shedShares) {
        var missedShares = new TreeMap<>(shedShares);
        route.unreachable().forEach(replica -> missedShares.put(replica, 1.0));
        missedShares
                .keySet()
                .removeIf(node ->
                        shares.of(node).ranges.isEmpty() || ring.node(node).mode() == Mode.DECOMMISSIONED);
        return missedShares;
    }

    /**
     * Puts the counted writes and the delivered hints on the disks. The routes divide the write times among them.
     *
     * @param onFull receives each node that has no space for its writes
     */
    void flush(TrafficShares shares, Consumer<NodeId> onFull) {
        long bytes = (long) unflushedBytes;
        var newData = SizedData.of(shares.wholeRing(), WriteTimes.between(writeTime, writeTime + bytes), bytes);
        writeTime += bytes;
        unflushedBytes -= bytes;

        // At a low rate, a replica lacks a whole row only after several flushes, so each doubling is a new version.
        flushesSinceRouting++;
        if (Long.bitCount(flushesSinceRouting) == 1) {
            version++;
        }

        var byRoute = splitByRoute(newData, shares);
        byRoute.values().forEach(data -> acceptedData = acceptedData.plus(data));
        for (var node : ring.nodes()) {
            double shedShare = Math.min(1, shedBytes.getOrDefault(node.id(), 0.0) / Math.max(1, bytes));
            var arrivals = takeArrivals(node.id(), shares.of(node.id()).ranges, byRoute, shedShare);
            store(node, arrivals, onFull);
        }
        shedBytes.clear();
    }

    /** Divides data among the routes by their numbers of coordinators, and keeps the part that each route accepts. */
    private static Map<TrafficShares.Route, SizedData> splitByRoute(SizedData data, TrafficShares shares) {
        var byRoute = new LinkedHashMap<TrafficShares.Route, SizedData>();
        var unassigned = data;
        int remaining = shares.coordinators();
        for (var route : shares.routes().entrySet()) {
            var part = unassigned.first((double) route.getValue().size() / remaining);
            unassigned = unassigned.minus(part);
            remaining -= route.getValue().size();
            byRoute.put(route.getKey(), part.within(route.getKey().available()));
        }
        return byRoute;
    }

    /** Writes as much of the data as fits on a node's disk. */
    private void store(RunningNode node, SizedData data, Consumer<NodeId> onFull) {
        var disk = node.sizedDisk();
        long freeBytes = disk.faults().isReadOnly() ? 0 : disk.free();
        if (data.bytes() <= freeBytes) {
            disk.write(table.id(), data);
            return;
        }

        nodesWithoutSpace.add(node.id());
        version++;
        boolean isInjectedFault = disk.faults().isFull() || disk.faults().isReadOnly();
        if (!isInjectedFault) {
            onFull.accept(node.id());
        }
        disk.write(table.id(), data.first((double) freeBytes / data.bytes()));
    }

    /** Returns the writes and hints that reach a node, and moves the writes that it misses to its hints. */
    private SizedData takeArrivals(
            NodeId node, Coverage ranges, Map<TrafficShares.Route, SizedData> byRoute, double shedShare) {
        var received = new ArrayList<SizedData>();
        var missed = new ArrayList<SizedData>();
        byRoute.forEach(
                (route, data) -> (route.unreachable().contains(node) ? missed : received).add(data.within(ranges)));
        if (shedShare > 0) {
            received.forEach(data -> missed.add(data.first(shedShare)));
            received.replaceAll(data -> data.minus(data.first(shedShare)));
        }
        if (hints.containsKey(node)) {
            var delivered = hints.get(node).flush(SizedData.union(missed));
            boolean hasDeliveredLastHint =
                    !delivered.isEmpty() && hints.get(node).data().isEmpty();
            if (hasDeliveredLastHint) {
                version++;
            }
            received.add(delivered.within(ranges));
        }
        return SizedData.union(received);
    }

    /** Expires the writes that are older than the TTL. The initial data was written evenly during one TTL. */
    void expire(long second) {
        long ttl = table.shape().ttl().toSeconds();
        boolean hasExpiringWrites = ttl != 0 && table.traffic().writes().peak() != 0;
        if (!hasExpiringWrites || second - writeTimes.lastKey() < ttl / EXPIRY_STEPS) {
            return;
        }
        writeTimes.put(second, writeTime);
        version++;
        var expired = writeTimes.floorEntry(second - ttl);
        long time = expired == null ? WriteTimes.PAST.oldest() / ttl * (ttl - second) : expired.getValue();
        acceptedData = acceptedData.during(WriteTimes.since(time));
        ring.disks().sized().expire(table.id(), time);
    }

    /**
     * Returns the accepted writes that a node lacks in some ranges. Less than one row is a rounding error.
     *
     * @param includesHinted whether those count that hints will still bring
     */
    SizedData missedBy(NodeId node, Coverage ranges, boolean includesHinted) {
        var stored = ring.node(node).sizedDisk().store().table(table.id()).dataDuring(WriteTimes.since(0));
        var missed = acceptedData.within(ranges).minus(stored);
        if (!includesHinted && hints.containsKey(node)) {
            missed = missed.minus(hints.get(node).data());
        }
        return missed.bytes() < table.shape().compressed(table.traffic().rowBytes()) ? SizedData.NONE : missed;
    }
}
