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

    private SizedData accepted = SizedData.NONE;
    private long writeTime;
    private double unflushed;
    private long version;
    private long flushesOfRouting;
    private final Set<NodeId> withoutSpace = new HashSet<>();

    /** For each overloaded node, the part of {@link #unflushed} that it has shed. */
    private final Map<NodeId, Double> shed = new HashMap<>();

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
        return hints.containsKey(node) || withoutSpace.contains(node);
    }

    /**
     * Returns a number that grows when the set of replicas that lack writes may have changed. A comparison after every flush
     * would be too slow, because each flush during a partition adds an interval of write times.
     */
    long version() {
        return version;
    }

    void onRoutingChanged() {
        flushesOfRouting = 0;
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
        unflushed += bytes;
        shedShares.forEach((node, share) -> shed.merge(node, share * bytes, Double::sum));
        var down = new HashSet<NodeId>();
        shares.routes().forEach((route, coordinators) -> {
            var missedShares = new TreeMap<>(shedShares);
            route.unreachable().forEach(replica -> missedShares.put(replica, 1.0));
            missedShares
                    .keySet()
                    .removeIf(node ->
                            shares.of(node).ranges.isEmpty() || ring.node(node).mode() == Mode.DECOMMISSIONED);
            route.unreachable().stream().filter(missedShares::containsKey).forEach(down::add);
            missedShares.forEach((replica, share) -> {
                var backlog = hints.computeIfAbsent(replica, any -> new HintBacklog());
                double rate = share * shares.writesOfCoordinator(route, replica);
                coordinators.stream()
                        .map(ring::node)
                        .forEach(node -> backlog.miss(node, rate, seconds, hintWindow.apply(node)));
            });
        });
        hints.forEach((replica, backlog) -> backlog.pass(seconds, down.contains(replica)));
    }

    /**
     * Puts the counted writes and the delivered hints on the disks. The routes divide the write times among them.
     *
     * @param onFull receives each node that has no space for its writes
     */
    void flush(TrafficShares shares, Consumer<NodeId> onFull) {
        long bytes = (long) unflushed;
        var unassigned = SizedData.of(shares.wholeRing(), WriteTimes.between(writeTime, writeTime + bytes), bytes);

        writeTime += bytes;
        unflushed -= bytes;
        // At a low rate, a replica lacks a whole row only after several flushes.
        flushesOfRouting++;
        version += Long.bitCount(flushesOfRouting) == 1 ? 1 : 0;
        var byRoute = new LinkedHashMap<TrafficShares.Route, SizedData>();
        int remaining = shares.coordinators();
        for (var route : shares.routes().entrySet()) {
            var part = unassigned.first((double) route.getValue().size() / remaining);
            unassigned = unassigned.minus(part);
            remaining -= route.getValue().size();
            byRoute.put(route.getKey(), part.within(route.getKey().available()));
        }
        byRoute.values().forEach(data -> accepted = accepted.plus(data));
        for (var node : ring.nodes()) {
            double shedShare = Math.min(1, shed.getOrDefault(node.id(), 0.0) / Math.max(1, bytes));
            var data = arrivalsOf(node.id(), shares.of(node.id()).ranges, byRoute, shedShare);
            var disk = node.sizedDisk();
            long free = disk.faults().isReadOnly() ? 0 : disk.free();
            if (data.bytes() > free) {
                withoutSpace.add(node.id());
                version++;
                data = data.first((double) free / data.bytes());
                if (!disk.faults().isFull() && !disk.faults().isReadOnly()) {
                    onFull.accept(node.id());
                }
            }
            disk.write(table.id(), data);
        }
        shed.clear();
    }

    private SizedData arrivalsOf(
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
            version += !delivered.isEmpty() && hints.get(node).data().isEmpty() ? 1 : 0;
            received.add(delivered.within(ranges));
        }
        return SizedData.union(received);
    }

    /** Expires the writes that are older than the TTL. The initial data was written evenly during one TTL. */
    void expire(long second) {
        long ttl = table.shape().ttl().toSeconds();
        if (ttl == 0 || table.traffic().writes().peak() == 0 || second - writeTimes.lastKey() < ttl / EXPIRY_STEPS) {
            return;
        }
        writeTimes.put(second, writeTime);
        version++;
        var expired = writeTimes.floorEntry(second - ttl);
        long time = expired == null ? WriteTimes.PAST.oldest() / ttl * (ttl - second) : expired.getValue();
        accepted = accepted.during(WriteTimes.since(time));
        ring.disks().sized().expire(table.id(), time);
    }

    /**
     * Returns the accepted writes that a node lacks in some ranges. Less than one row is a rounding error.
     *
     * @param includesHinted whether those count that hints will still bring
     */
    SizedData missedBy(NodeId node, Coverage ranges, boolean includesHinted) {
        var stored = ring.node(node).sizedDisk().store().table(table.id()).dataDuring(WriteTimes.since(0));
        var missed = accepted.within(ranges).minus(stored);
        if (!includesHinted && hints.containsKey(node)) {
            missed = missed.minus(hints.get(node).data());
        }
        return missed.bytes() < table.shape().compressed(table.traffic().rowBytes()) ? SizedData.NONE : missed;
    }
}
