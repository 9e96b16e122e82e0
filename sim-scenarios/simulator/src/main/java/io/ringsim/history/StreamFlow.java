package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.Limit.Kind;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.scenario.Impact;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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

    private static final Set<Impact> STALLING = EnumSet.of(
            Impact.PAUSED,
            Impact.DISK,
            Impact.PARTITION,
            Impact.HOLD,
            Impact.LOSS,
            Impact.DELAY,
            Impact.BANDWIDTH,
            Impact.STREAM_MESSAGES);

    private static final List<Kind> LIMITS_OF_SECTIONS =
            List.of(Kind.THROTTLE, Kind.INTER_DC_THROTTLE, Kind.REWRITING_THREADS);
    private static final List<Kind> LIMITS_OF_ENTIRE_SSTABLES =
            List.of(Kind.ENTIRE_THROTTLE, Kind.ENTIRE_INTER_DC_THROTTLE);

    private final RingInspector ring;
    private final LoadLog load;
    private final NodeInspector sender;
    private final NodeInspector receiver;
    private final Duration started;
    private Duration chargedAt;
    private long uncharged;

    /** The bytes that have arrived, and those that each end has reported for its ended sessions. */
    private long arrived;

    private long reportedByReceiver;
    private long reportedBySender;

    private boolean isEntire;
    private NodeCpu.StreamCost cost = new NodeCpu.StreamCost(1, 1);

    /** Whether a file was announced on the messaging network, so that its content is in chunks. */
    private boolean hasChunks;

    private int sessions;
    private boolean hasEnded;
    private final Map<Kind, Limit> threadLimits = new EnumMap<>(Kind.class);
    private final Map<String, Long> fileOffsets = new HashMap<>();

    /** The seconds of the resources that all flows of a node share. The limits have no time. */
    private final Map<Limit, Double> shared = new LinkedHashMap<>();

    /** The seconds of the resources that each session has to itself, and of the utilization by all work. */
    private final Map<Limit, Double> ownSeconds = new LinkedHashMap<>();

    StreamFlow(RingInspector ring, LoadLog load, NodeInspector sender, NodeInspector receiver) {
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

    boolean hasEnded() {
        return hasEnded;
    }

    List<NodeInspector> nodes() {
        return List.of(sender, receiver);
    }

    boolean isBetweenDatacenters() {
        return !sender.location().datacenter().equals(receiver.location().datacenter());
    }

    void onSessionPrepared() {
        sessions++;
    }

    void onFileSent(TableId table, boolean isEntireSSTable) {
        hasChunks = true;
        var next = ring.streamCost(sender.id(), receiver.id(), table);
        if (isEntireSSTable != isEntire || !next.equals(cost)) {
            charge();
            isEntire = isEntireSSTable;
            cost = next;
        }
    }

    void onReceived(RangeStreamer.Progress progress) {
        var before = fileOffsets.put(progress.file(), progress.bytes());
        long bytes = Math.max(0, progress.bytes() - (before == null ? 0 : before));
        uncharged += bytes;
        arrived += bytes;
        if (ring.now().minus(chargedAt).compareTo(BATCH) >= 0) {
            charge();
        }
    }

    /** Adds the bytes that have arrived, but that an end has not reported: its session is open or has failed, or it has crashed. */
    void addUnreported(List<Measurements.Session> reports) {
        if (arrived > reportedByReceiver) {
            reports.add(new Measurements.Session(
                    receiver.id(), isBetweenDatacenters(), period(), arrived - reportedByReceiver, 0, 0));
        }
        long unsent = Math.max(arrived, reportedByReceiver) - reportedBySender;
        if (unsent > 0) {
            reports.add(new Measurements.Session(sender.id(), isBetweenDatacenters(), period(), 0, unsent, 0));
        }
    }

    void onSenderEnded(long bytesSent) {
        reportedBySender += bytesSent;
    }

    /** Returns the flow of the next sessions between the same nodes, which takes over the counts of bytes. */
    StreamFlow successor() {
        var next = new StreamFlow(ring, load, sender, receiver);
        next.arrived = Math.max(arrived, reportedByReceiver);
        next.reportedByReceiver = reportedByReceiver;
        next.reportedBySender = reportedBySender;
        return next;
    }

    void onSessionEnded(long bytesReceived) {
        reportedByReceiver += bytesReceived;
        charge();
        sessions = Math.max(0, sessions - 1);
        hasEnded = sessions == 0;
        if (hasEnded) {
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
        if (isBetweenDatacenters()) {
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
        if (!hasChunks) {
            return;
        }
        int parallel = Math.max(1, sessions);
        double sending = (double) sender.settings().costs().cpuNanos(MEBIBYTE) / MEBIBYTE;
        double receiving =
                (double) receiver.settings().costs().receiveNanos(MEBIBYTE, isEntire, cost.rewriteCost()) / MEBIBYTE;
        if (sending > receiving) {
            add(ownSeconds, Kind.COPYING_CORE, sender, rate(sending), parallel);
        } else {
            // Tables differ in their cost, but take turns on the same threads.
            var kind = isEntire ? Kind.COPYING_CORE : Kind.REWRITING_THREADS;
            var limit = threadLimits.computeIfAbsent(
                    kind, any -> new Limit(kind, receiver.id(), rate(receiving), Duration.ZERO));
            ownSeconds.merge(limit, uncharged * receiving / 1e9 / cost.threads() / parallel, Double::sum);
        }
        var chunks = ring.settings().streaming().chunks();
        ring.network().delaysIfClear(sender.id(), receiver.id()).ifPresent(delays -> {
            double nanosPerByte =
                    (double) delays.roundTrip() / chunks.windowBytes() + delays.retransmission() / chunks.bytesMax();
            ownSeconds.merge(
                    new Limit(Kind.LATENCY, receiver.id(), 0, Duration.ZERO),
                    uncharged * nanosPerByte / 1e9 / parallel,
                    Double::sum);
        });
    }

    private void chargeUtilization(double seconds) {
        for (var node : nodes()) {
            var network = node.equals(sender) ? NodeResource.NETWORK_OUT : NodeResource.NETWORK_IN;
            addBusy(Kind.BUSY_DISK, node, seconds * load.utilization(node.id(), NodeResource.DISK));
            addBusy(Kind.BUSY_CPU, node, seconds * load.utilization(node.id(), NodeResource.CPU));
            addBusy(Kind.BUSY_NETWORK, node, seconds * load.utilization(node.id(), network));
        }
    }

    private void addBusy(Kind kind, NodeInspector node, double seconds) {
        ownSeconds.merge(new Limit(kind, node.id(), 0, Duration.ZERO), seconds, Double::sum);
    }

    private static long rate(double nanosPerByte) {
        return nanosPerByte == 0 ? 0 : Math.round(1e9 / nanosPerByte);
    }

    private void add(Map<Limit, Double> seconds, Kind kind, NodeInspector node, long bytesPerSecond, int parallel) {
        if (bytesPerSecond > 0) {
            var limit = new Limit(kind, node.id(), bytesPerSecond, Duration.ZERO);
            seconds.merge(limit, (double) uncharged / bytesPerSecond / parallel, Double::sum);
        }
    }

    /** Returns the time that faults have cost this flow, if any: the part of their time that no resource explains. */
    Optional<Limit> stall(Collection<StreamFlow> rivals, List<FaultHistory.Period> faults) {
        var obstacles = faults.stream()
                .filter(fault -> STALLING.contains(fault.impact())
                        && fault.isOn(sender.id(), receiver.id())
                        && fault.overlaps(started, chargedAt))
                .toList();
        // TCP's backoff can double the time of a fault.
        var disturbed = Period.union(obstacles.stream()
                .map(fault -> new Period(
                        fault.started(), fault.ended().multipliedBy(2).minus(fault.started())))
                .toList());
        var unexplained = period().length()
                .minusNanos((long) (1e9 * Collections.max(seconds(rivals).values())));
        var time = Collections.min(List.of(unexplained, Period.total(Period.intersect(disturbed, List.of(period())))));
        return obstacles.stream()
                .max(Comparator.comparing(fault -> fault.ended().minus(fault.started())))
                .filter(any -> time.toSeconds() > 0)
                .map(fault -> new Limit(
                        Kind.STALL,
                        fault.isOn(sender.id()) && !fault.isOn(receiver.id()) ? sender.id() : receiver.id(),
                        0,
                        time));
    }

    private Map<Limit, Double> seconds(Collection<StreamFlow> rivals) {
        var seconds = new LinkedHashMap<>(ownSeconds);
        for (var flow : rivals) {
            double overlap = flow.period().fractionIn(period());
            for (var limit : shared.keySet()) {
                seconds.merge(limit, overlap * flow.secondsOf(limit, this), Double::sum);
            }
        }
        return seconds;
    }

    /**
     * Returns the resources that have limited this flow: one, or several that were about equally busy.
     *
     * @param rivals the flows that may have shared resources with this one, including this one
     * @param stalled the time in which the flow waited for a fault to end
     */
    List<Limit> limits(Collection<StreamFlow> rivals, Duration stalled) {
        var seconds = seconds(rivals);
        double duration = period().seconds() - stalled.toNanos() / 1e9;
        double busiest = Math.min(duration, Collections.max(seconds.values()));
        double busyMin = Math.max(BUSY_MIN * duration, TIE * busiest);
        var busy = new TreeMap<Kind, Limit>();
        seconds.forEach((limit, time) -> {
            if (time >= busyMin) {
                busy.putIfAbsent(limit.kind(), limit);
            }
        });
        // The utilization by all work includes this flow, so it explains only what nothing else does.
        var specific = List.copyOf(busy.headMap(Kind.BUSY_DISK).values());
        if (specific.isEmpty()) {
            specific = alternating(seconds, busyMin);
        }
        busy.put(Kind.SESSION_OVERHEAD, new Limit(Kind.SESSION_OVERHEAD, receiver.id(), 0, Duration.ZERO));
        return specific.isEmpty() ? List.of(busy.firstEntry().getValue()) : specific;
    }

    /** Returns the limit of the entire SSTables and that of the others, if together they reach {@code busyMin} seconds. */
    private static List<Limit> alternating(Map<Limit, Double> seconds, double busyMin) {
        var limits = new ArrayList<Limit>();
        double sum = 0;
        for (var kinds : List.of(LIMITS_OF_SECTIONS, LIMITS_OF_ENTIRE_SSTABLES)) {
            var busiest = seconds.entrySet().stream()
                    .filter(entry -> kinds.contains(entry.getKey().kind()))
                    .max(Map.Entry.comparingByValue());
            if (busiest.isPresent()) {
                limits.add(busiest.get().getKey());
                sum += busiest.get().getValue();
            }
        }
        return sum >= busyMin ? limits : List.of();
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
