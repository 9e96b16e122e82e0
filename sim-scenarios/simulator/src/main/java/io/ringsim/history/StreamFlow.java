package io.ringsim.history;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RunningRing;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.Limit.Kind;
import io.ringsim.metric.Period;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The data that one node receives from one peer in a stream plan, and the time that it has taken on each resource on its
 * way. A resource that was in use for about the whole duration has limited the flow.
 */
final class StreamFlow {
    private static final int MEBIBYTE = 1 << 20;

    /** Bytes are charged in batches, at the rates of the batch's end. */
    private static final Duration BATCH = Duration.ofMillis(100);

    /** A resource that was in use for less of the time has not limited a flow. */
    private static final double BUSY_MIN = 0.6;

    /** Resources that were in use for at least this fraction of the time of the busiest count as equally busy. */
    private static final double TIE = 0.9;

    private final RunningRing ring;
    private final LoadLog load;
    private final RingNode sender;
    private final RingNode receiver;
    private final Duration started;
    private Duration chargedAt;
    private long uncharged;
    private boolean isEntire;
    private int sessions;
    private final Map<String, Long> fileOffsets = new HashMap<>();

    /** The seconds of the resources that all flows of a node share. The limits have no time. */
    private final Map<Limit, Double> shared = new LinkedHashMap<>();

    /** The seconds of the resources that each session has to itself, and of the utilization by all work. */
    private final Map<Limit, Double> own = new LinkedHashMap<>();

    StreamFlow(RunningRing ring, LoadLog load, RingNode sender, RingNode receiver) {
        this.ring = ring;
        this.load = load;
        this.sender = sender;
        this.receiver = receiver;
        this.started = ring.now();
        this.chargedAt = started;
    }

    Period period() {
        return new Period(started, chargedAt);
    }

    boolean hasData() {
        return !shared.isEmpty();
    }

    void onSessionPrepared() {
        sessions++;
    }

    void onFileSent(boolean isEntireSSTable) {
        if (isEntireSSTable != isEntire) {
            charge();
            isEntire = isEntireSSTable;
        }
    }

    void onReceived(RangeStreamer.Progress progress) {
        var before = fileOffsets.put(progress.file(), progress.bytes());
        uncharged += Math.max(0, progress.bytes() - (before == null ? 0 : before));
        if (ring.now().minus(chargedAt).compareTo(BATCH) >= 0) {
            charge();
        }
    }

    void onSessionEnded() {
        charge();
        sessions = Math.max(0, sessions - 1);
        if (sessions == 0) {
            fileOffsets.clear();
        }
    }

    private void charge() {
        if (uncharged > 0) {
            chargeThrottles();
            chargeHardware();
            chargeSession();
            chargeUtilization(new Period(chargedAt, ring.now()).seconds());
            uncharged = 0;
            chargedAt = ring.now();
        }
    }

    private void chargeThrottles() {
        var limits = sender.tuningAt(ring.now()).streaming().throughput();
        boolean hasOwnThrottles = isEntire && limits.entire().isPresent();
        var applied = hasOwnThrottles ? limits.entire().orElseThrow() : limits;
        add(shared, hasOwnThrottles ? Kind.ENTIRE_THROTTLE : Kind.THROTTLE, sender, applied.outbound(), 1);
        if (!sender.location().datacenter().equals(receiver.location().datacenter())) {
            var kind = hasOwnThrottles ? Kind.ENTIRE_INTER_DC_THROTTLE : Kind.INTER_DC_THROTTLE;
            add(shared, kind, sender, applied.interDc(), 1);
        }
    }

    private void chargeHardware() {
        add(shared, Kind.DISK_READ, sender, sender.settings().storage().readBytesPerSecond(), 1);
        add(shared, Kind.DISK_WRITE, receiver, receiver.settings().storage().writeBytesPerSecond(), 1);
        var uses = ring.network().uses(sender.id(), receiver.id());
        add(shared, Kind.NETWORK_OUT, sender, rate(uses.get(0).nanosPerByte()), 1);
        add(shared, Kind.NETWORK_IN, receiver, rate(uses.get(1).nanosPerByte()), 1);
        for (var link : uses.subList(2, uses.size())) {
            add(shared, Kind.LINK, receiver, rate(link.nanosPerByte()), 1);
        }
    }

    /** Data channels bypass the model of the CPU, and have the flow control of TCP instead of a window of chunks. */
    private void chargeSession() {
        if (ring.deployment().usesDataChannels()) {
            return;
        }
        int parallel = Math.max(1, sessions);
        double sending = (double) sender.settings().costs().cpuNanos(MEBIBYTE) / MEBIBYTE;
        double receiving = (double) receiver.settings().costs().receiveNanos(MEBIBYTE, isEntire) / MEBIBYTE;
        if (sending > receiving) {
            add(own, Kind.COPYING_CORE, sender, rate(sending), parallel);
        } else {
            add(own, isEntire ? Kind.COPYING_CORE : Kind.REWRITING_CORE, receiver, rate(receiving), parallel);
        }
        var chunks = ring.settings().streaming().chunks();
        ring.network().delaysIfClear(sender.id(), receiver.id()).ifPresent(delays -> {
            double nanosPerByte =
                    (double) delays.roundTrip() / chunks.windowBytes() + delays.retransmission() / chunks.bytesMax();
            own.merge(
                    new Limit(Kind.LATENCY, receiver.id(), 0, Duration.ZERO),
                    uncharged * nanosPerByte / 1e9 / parallel,
                    Double::sum);
        });
    }

    private void chargeUtilization(double seconds) {
        for (var node : List.of(sender, receiver)) {
            var network = node.equals(sender) ? NodeResource.NETWORK_OUT : NodeResource.NETWORK_IN;
            addBusy(Kind.BUSY_DISK, node, seconds * load.utilization(node.id(), NodeResource.DISK));
            addBusy(Kind.BUSY_CPU, node, seconds * load.utilization(node.id(), NodeResource.CPU));
            addBusy(Kind.BUSY_NETWORK, node, seconds * load.utilization(node.id(), network));
        }
    }

    private void addBusy(Kind kind, RingNode node, double seconds) {
        own.merge(new Limit(kind, node.id(), 0, Duration.ZERO), seconds, Double::sum);
    }

    private static long rate(double nanosPerByte) {
        return nanosPerByte == 0 ? 0 : Math.round(1e9 / nanosPerByte);
    }

    private void add(Map<Limit, Double> seconds, Kind kind, RingNode node, long bytesPerSecond, int parallel) {
        if (bytesPerSecond > 0) {
            var limit = new Limit(kind, node.id(), bytesPerSecond, Duration.ZERO);
            seconds.merge(limit, (double) uncharged / bytesPerSecond / parallel, Double::sum);
        }
    }

    /**
     * Returns the resource that has limited this flow.
     *
     * @param flows all flows of the run, including this one
     */
    Limit limit(List<StreamFlow> flows) {
        var seconds = new LinkedHashMap<>(own);
        for (var flow : flows) {
            double overlap = flow.period().fractionIn(period());
            if (overlap > 0) {
                shared.keySet()
                        .forEach(limit -> seconds.merge(limit, overlap * flow.secondsOf(limit, this), Double::sum));
            }
        }
        double duration = period().seconds();
        double busiest = Math.min(
                duration,
                seconds.values().stream().mapToDouble(time -> time).max().orElse(0));
        var limit = new Limit(Kind.SESSION_OVERHEAD, receiver.id(), 0, Duration.ZERO);
        for (var entry : seconds.entrySet()) {
            boolean isBusy = entry.getValue() >= Math.max(BUSY_MIN * duration, TIE * busiest);
            if (isBusy && entry.getKey().kind().compareTo(limit.kind()) < 0) {
                limit = entry.getKey();
            }
        }
        return limit;
    }

    /** Returns the seconds for which this flow has used a resource of another flow. A link is shared between its datacenters. */
    private double secondsOf(Limit limit, StreamFlow other) {
        if (limit.kind() != Kind.LINK) {
            return shared.getOrDefault(limit, 0.0);
        }
        boolean isSameRoute =
                sender.location().datacenter().equals(other.sender.location().datacenter())
                        && receiver.location()
                                .datacenter()
                                .equals(other.receiver.location().datacenter());
        return isSameRoute
                ? shared.getOrDefault(new Limit(Kind.LINK, receiver.id(), limit.bytesPerSecond(), Duration.ZERO), 0.0)
                : 0;
    }
}
