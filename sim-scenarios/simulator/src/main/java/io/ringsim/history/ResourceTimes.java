package io.ringsim.history;

import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.Limit.Kind;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The time that the data of one {@link StreamFlow} has taken on each throttle, disk, link and CPU between the sender and
 * the receiver. To charge a resource means to add the time that some bytes take at its current rate. A resource is
 * identified by a {@link Limit} whose time is zero. Not thread-safe.
 */
final class ResourceTimes {
    private static final int MEBIBYTE = 1 << 20;
    private static final double NANOS_PER_SECOND = 1e9;

    private final RingInspector ring;
    private final LoadLog load;
    private final NodeInspector sender;
    private final NodeInspector receiver;
    private final Map<Limit, Double> sharedSeconds = new LinkedHashMap<>();
    private final Map<Limit, Double> exclusiveSeconds = new LinkedHashMap<>();

    /** The limit for each kind of receiving thread. It keeps the rate of the first table that such a thread received. */
    private final Map<Kind, Limit> threadLimits = new EnumMap<>(Kind.class);

    ResourceTimes(RingInspector ring, LoadLog load, NodeInspector sender, NodeInspector receiver) {
        this.ring = ring;
        this.load = load;
        this.sender = sender;
        this.receiver = receiver;
    }

    /** Returns the seconds on the resources that flows share. The seconds of concurrent flows on them add up. */
    Map<Limit, Double> sharedSeconds() {
        return sharedSeconds;
    }

    /**
     * Returns the seconds to which other flows add nothing: those on the threads and the window of each session, and
     * the busy times of the two nodes, which already include all other work.
     */
    Map<Limit, Double> exclusiveSeconds() {
        return exclusiveSeconds;
    }

    /** Charges the sender's stream throttles. Entire SSTables use their own throttles, if those are configured. */
    void chargeThrottles(long bytes, boolean isEntire, boolean isBetweenDatacenters) {
        var limits = sender.tuningAt(ring.now()).streaming().throughput();
        boolean hasOwnThrottles = isEntire && limits.entire().isPresent();
        var throttles = hasOwnThrottles ? limits.entire().orElseThrow() : limits;
        chargeShared(bytes, hasOwnThrottles ? Kind.ENTIRE_THROTTLE : Kind.THROTTLE, sender, throttles.outbound());
        if (isBetweenDatacenters) {
            var kind = hasOwnThrottles ? Kind.ENTIRE_INTER_DC_THROTTLE : Kind.INTER_DC_THROTTLE;
            chargeShared(bytes, kind, sender, throttles.interDc());
        }
    }

    void chargeHardware(long bytes) {
        chargeShared(bytes, Kind.DISK_READ, sender, sender.settings().storage().readBytesPerSecond());
        chargeShared(
                bytes, Kind.DISK_WRITE, receiver, receiver.settings().storage().writeBytesPerSecond());

        // The sender's interface comes first, then the receiver's, then any links between them.
        var hops = ring.network().transferCosts(sender.id(), receiver.id());
        chargeShared(
                bytes, Kind.NETWORK_OUT, sender, toBytesPerSecond(hops.get(0).nanosPerByte()));
        chargeShared(
                bytes, Kind.NETWORK_IN, receiver, toBytesPerSecond(hops.get(1).nanosPerByte()));
        for (var link : hops.subList(2, hops.size())) {
            chargeShared(bytes, Kind.LINK, receiver, toBytesPerSecond(link.nanosPerByte()));
        }
    }

    /** Charges a shared resource, unless its rate is 0, which means unlimited. */
    private void chargeShared(long bytes, Kind kind, NodeInspector node, long bytesPerSecond) {
        if (bytesPerSecond > 0) {
            var limit = Limit.of(kind, node.id(), bytesPerSecond);
            sharedSeconds.merge(limit, (double) bytes / bytesPerSecond, Double::sum);
        }
    }

    /** Charges the cores of the slower end. */
    void chargeCpu(long bytes, boolean isEntire, NodeCpu.StreamCost cost, int parallelism) {
        double sendNanosPerByte = (double) sender.settings().costs().cpuNanos(MEBIBYTE) / MEBIBYTE;
        double receiveNanosPerByte =
                (double) receiver.settings().costs().receiveNanos(MEBIBYTE, isEntire, cost.rewriteCost()) / MEBIBYTE;
        if (sendNanosPerByte > receiveNanosPerByte) {
            long bytesPerSecond = toBytesPerSecond(sendNanosPerByte);
            if (bytesPerSecond > 0) {
                var limit = Limit.of(Kind.COPYING_CORE, sender.id(), bytesPerSecond);
                exclusiveSeconds.merge(limit, (double) bytes / bytesPerSecond / parallelism, Double::sum);
            }
        } else {
            // Tables differ in their cost, but take turns on the same threads.
            var kind = isEntire ? Kind.COPYING_CORE : Kind.REWRITING_THREADS;
            var limit = threadLimits.computeIfAbsent(
                    kind, any -> Limit.of(kind, receiver.id(), toBytesPerSecond(receiveNanosPerByte)));
            exclusiveSeconds.merge(
                    limit, bytes * receiveNanosPerByte / NANOS_PER_SECOND / cost.threads() / parallelism, Double::sum);
        }
    }

    /** Charges the round trip for each window of chunks, and the expected retransmission time for each chunk. */
    void chargeLatency(long bytes, int parallelism) {
        var chunks = ring.settings().streaming().chunks();
        var delays = ring.network().delaysIfClear(sender.id(), receiver.id()).orElse(null);
        if (delays != null) {
            double nanosPerByte =
                    (double) delays.roundTrip() / chunks.windowBytes() + delays.retransmission() / chunks.bytesMax();
            exclusiveSeconds.merge(
                    Limit.of(Kind.LATENCY, receiver.id()),
                    bytes * nanosPerByte / NANOS_PER_SECOND / parallelism,
                    Double::sum);
        }
    }

    /**
     * Charges the share of a period in which the disk, CPU and network interface of each end were busy with any work.
     */
    void chargeUtilization(double seconds) {
        for (var node : List.of(sender, receiver)) {
            var network = node.equals(sender) ? NodeResource.NETWORK_OUT : NodeResource.NETWORK_IN;
            chargeBusy(Kind.BUSY_DISK, node, seconds * load.utilization(node.id(), NodeResource.DISK));
            chargeBusy(Kind.BUSY_CPU, node, seconds * load.utilization(node.id(), NodeResource.CPU));
            chargeBusy(Kind.BUSY_NETWORK, node, seconds * load.utilization(node.id(), network));
        }
    }

    private void chargeBusy(Kind kind, NodeInspector node, double seconds) {
        exclusiveSeconds.merge(Limit.of(kind, node.id()), seconds, Double::sum);
    }

    private static long toBytesPerSecond(double nanosPerByte) {
        return nanosPerByte == 0 ? 0 : Math.round(NANOS_PER_SECOND / nanosPerByte);
    }
}
