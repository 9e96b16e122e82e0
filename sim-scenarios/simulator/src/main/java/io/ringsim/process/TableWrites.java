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

/**
 * Tracks the data of one table's background writes: accepts it, stores it on the replicas or as hints, and expires it.
 * {@link #add} only counts bytes, which is cheap; {@link #flush} turns them into data on the disks. Not thread-safe.
 */
final class TableWrites {
    /** The number of steps in which the data of one TTL expires. */
    private static final int EXPIRY_STEPS = 100;

    /** The error of a sum of shares. The last route must take all remaining writes, or each flush would leave a gap. */
    private static final double ROUNDING_ERROR = 1e-9;

    private final RunningRing ring;
    private final RingDesign.Table table;
    private final SortedMap<NodeId, HintBacklog> hints = new TreeMap<>();

    /** The {@link #writeTime} at each step of the expiry, by the seconds since the start of the traffic. */
    private final NavigableMap<Long, Long> writeTimes = new TreeMap<>();

    private SizedData acceptedData = SizedData.NONE;
    /** The logical write time, which advances by one with each flushed byte. */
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

    RingDesign.Table table() {
        return table;
    }

    /** Returns the hints for each node that has ever been unreachable. */
    SortedMap<NodeId, HintBacklog> hints() {
        return hints;
    }

    boolean hasMissedWrites(NodeId node) {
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
                .compressedBytes(shares.writeRate() * seconds * table.traffic().rowBytes());
        unflushedBytes += bytes;
        shedShares.forEach((node, share) -> shedBytes.merge(node, share * bytes, Double::sum));

        var downReplicas = new HashSet<NodeId>();
        for (var routeEntry : shares.routes().entrySet()) {
            var route = routeEntry.getKey();
            var missedShares = missedShares(shares, route, shedShares);
            downReplicas.addAll(route.unreachable().stream()
                    .filter(replica -> missedShares.containsKey(replica))
                    .toList());
            for (var missed : missedShares.entrySet()) {
                var backlog = hints.computeIfAbsent(missed.getKey(), any -> new HintBacklog());
                double rate = missed.getValue() * shares.writesOfRoute(route, missed.getKey());
                routeEntry.getValue().forEach((id, weight) -> {
                    var coordinator = ring.node(id);
                    backlog.storeMissedWrites(coordinator, rate * weight, seconds, hintWindow.apply(coordinator));
                });
            }
        }
        hints.forEach((replica, backlog) -> backlog.trackDowntime(seconds, downReplicas.contains(replica)));
    }

    /** Returns the share of a route's writes that each replica misses, because it is unreachable or overloaded. */
    private SortedMap<NodeId, Double> missedShares(
            TrafficShares shares, TrafficShares.Route route, Map<NodeId, Double> shedShares) {
        var missedShares = new TreeMap<>(shedShares);
        route.unreachable().forEach(replica -> missedShares.put(replica, 1.0));
        missedShares
                .keySet()
                .removeIf(node ->
                        shares.shareOf(node).ranges.isEmpty() || ring.node(node).mode() == Mode.DECOMMISSIONED);
        return missedShares;
    }

    /**
     * Puts the counted writes and the delivered hints on the disks. Each route gets a part of the write times.
     *
     * @param onFull receives each node that has no space for its writes
     */
    void flush(TrafficShares shares, Consumer<NodeId> onFull) {
        long bytes = (long) unflushedBytes;
        var newData = SizedData.of(shares.wholeRing(), WriteTimes.between(writeTime, writeTime + bytes), bytes);
        writeTime += bytes;
        unflushedBytes -= bytes;

        // At a low rate, a replica lacks a whole row only after several flushes. The version therefore also grows
        // whenever the number of flushes on the current routes reaches a power of two.
        flushesSinceRouting++;
        if (Long.bitCount(flushesSinceRouting) == 1) {
            version++;
        }

        var byRoute = splitByRoute(newData, shares);
        for (var data : byRoute.values()) {
            acceptedData = acceptedData.plus(data);
        }
        for (var node : ring.nodes()) {
            double shedShare = Math.min(1, shedBytes.getOrDefault(node.id(), 0.0) / Math.max(1, bytes));
            var arrivals = takeArrivals(node.id(), shares.shareOf(node.id()).ranges, byRoute, shedShare);
            store(node, arrivals, onFull);
        }
        shedBytes.clear();
    }

    /** Divides data among the routes by their shares of the requests, and keeps the part that each route accepts. */
    private static Map<TrafficShares.Route, SizedData> splitByRoute(SizedData data, TrafficShares shares) {
        var byRoute = new LinkedHashMap<TrafficShares.Route, SizedData>();
        var unassigned = data;
        double remainingShare = 1;
        for (var route : shares.routes().entrySet()) {
            double share = route.getValue().values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
            var part = remainingShare - share < ROUNDING_ERROR ? unassigned : unassigned.first(share / remainingShare);
            unassigned = unassigned.minus(part);
            remainingShare -= share;
            byRoute.put(route.getKey(), part.within(route.getKey().available()));
        }
        return byRoute;
    }

    /** Writes as much of the data as fits on a node's disk. */
    private void store(RunningNode node, SizedData data, Consumer<NodeId> onFull) {
        var disk = node.sizedDisk();
        long freeBytes = disk.faults().isReadOnly() ? 0 : disk.freeBytes();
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
        for (var route : byRoute.entrySet()) {
            var destination = route.getKey().unreachable().contains(node) ? missed : received;
            destination.add(route.getValue().within(ranges));
        }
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
    void maybeExpire(long second) {
        long ttlSeconds = table.shape().ttl().toSeconds();
        boolean hasExpiringWrites = ttlSeconds != 0 && table.traffic().writes().peak() != 0;
        if (!hasExpiringWrites || second - writeTimes.lastKey() < ttlSeconds / EXPIRY_STEPS) {
            return;
        }
        writeTimes.put(second, writeTime);
        version++;
        var expired = writeTimes.floorEntry(second - ttlSeconds);
        // During the first TTL only initial data expires, whose write times lie before 0.
        long oldestLiveWriteTime =
                expired == null ? WriteTimes.PAST.oldest() / ttlSeconds * (ttlSeconds - second) : expired.getValue();
        acceptedData = acceptedData.during(WriteTimes.since(oldestLiveWriteTime));
        ring.disks().sized().expire(table.id(), oldestLiveWriteTime);
    }

    /**
     * Returns the accepted writes that a node lacks in some ranges. Less than one row is a rounding error.
     *
     * @param includesHinted whether to include the writes that pending hints will still deliver
     */
    SizedData writesMissedBy(NodeId node, Coverage ranges, boolean includesHinted) {
        var stored = ring.node(node).sizedDisk().store().table(table.id()).dataDuring(WriteTimes.since(0));
        var missed = acceptedData.within(ranges).minus(stored);
        if (!includesHinted && hints.containsKey(node)) {
            missed = missed.minus(hints.get(node).data());
        }
        return missed.bytes() < table.shape().compressedBytes(table.traffic().rowBytes()) ? SizedData.NONE : missed;
    }
}
