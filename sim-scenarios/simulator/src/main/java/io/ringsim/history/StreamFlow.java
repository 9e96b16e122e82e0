package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.Limit.Kind;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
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
    private static final double NANOS_PER_SECOND = 1e9;

    /** Bytes are charged in batches, at the rates of the batch's end. */
    private static final Duration BATCH = Duration.ofMillis(100);

    /** A resource that was in use for less of the time has not limited a flow. */
    private static final double MIN_BUSY_SHARE = 0.6;

    /** Resources that were in use for at least this fraction of the time of the busiest count as equally busy. */
    private static final double TIE_RATIO = 0.9;

    private static final Set<Impact> STALLING_IMPACTS = EnumSet.of(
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
    private long unchargedBytes;

    /** The bytes that have arrived, and those that each end has reported for its ended sessions. */
    private long arrivedBytes;

    private long reportedByReceiver;
    private long reportedBySender;

    private boolean isEntire;
    private NodeCpu.StreamCost cost = new NodeCpu.StreamCost(1, 1);

    /** Whether a file was announced on the messaging network, so that its content is in chunks. */
    private boolean hasChunks;

    private int openSessions;
    private boolean hasEnded;
    private final Map<Kind, Limit> threadLimits = new EnumMap<>(Kind.class);
    private final Map<String, Long> fileOffsets = new HashMap<>();

    /** The seconds of the resources that all flows of a node share. The limits have no time. */
    private final Map<Limit, Double> sharedSeconds = new LinkedHashMap<>();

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
        return !sharedSeconds.isEmpty();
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
        openSessions++;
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
        var previousOffset = fileOffsets.put(progress.file(), progress.bytes());
        long bytes = Math.max(0, progress.bytes() - (previousOffset == null ? 0 : previousOffset));
        unchargedBytes += bytes;
        arrivedBytes += bytes;
        if (ring.now().minus(chargedAt).compareTo(BATCH) >= 0) {
            charge();
        }
    }

    /** Adds the bytes that have arrived, but that an end has not reported: its session is open or has failed, or it has crashed. */
    void addUnreported(List<Measurements.Session> reports) {
        if (arrivedBytes > reportedByReceiver) {
            reports.add(new Measurements.Session(
                    receiver.id(), isBetweenDatacenters(), period(), arrivedBytes - reportedByReceiver, 0, 0));
        }
        long unsent = Math.max(arrivedBytes, reportedByReceiver) - reportedBySender;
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
        next.arrivedBytes = Math.max(arrivedBytes, reportedByReceiver);
        next.reportedByReceiver = reportedByReceiver;
        next.reportedBySender = reportedBySender;
        return next;
    }

    void onSessionEnded(long bytesReceived) {
        reportedByReceiver += bytesReceived;
        charge();
        openSessions = Math.max(0, openSessions - 1);
        hasEnded = openSessions == 0;
        if (hasEnded) {
            fileOffsets.clear();
        }
    }

    private void charge() {
        if (unchargedBytes > 0) {
            chargeThrottles();
            chargeHardware();
            chargeSession();
            chargeUtilization(new Period(chargedAt, ring.now()).seconds());
            unchargedBytes = 0;
            chargedAt = ring.now();
        }
    }

    private void chargeThrottles() {
        var limits = sender.tuningAt(ring.now()).streaming().throughput();
        boolean hasOwnThrottles = isEntire && limits.entire().isPresent();
        var throttles = hasOwnThrottles ? limits.entire().orElseThrow() : limits;
        chargeShared(hasOwnThrottles ? Kind.ENTIRE_THROTTLE : Kind.THROTTLE, sender, throttles.outbound());
        if (isBetweenDatacenters()) {
            var kind = hasOwnThrottles ? Kind.ENTIRE_INTER_DC_THROTTLE : Kind.INTER_DC_THROTTLE;
            chargeShared(kind, sender, throttles.interDc());
        }
    }

    private void chargeHardware() {
        chargeShared(Kind.DISK_READ, sender, sender.settings().storage().readBytesPerSecond());
        chargeShared(Kind.DISK_WRITE, receiver, receiver.settings().storage().writeBytesPerSecond());

        // The sender's interface comes first, then the receiver's, then any links between them.
        var uses = ring.network().uses(sender.id(), receiver.id());
        chargeShared(Kind.NETWORK_OUT, sender, rate(uses.get(0).nanosPerByte()));
        chargeShared(Kind.NETWORK_IN, receiver, rate(uses.get(1).nanosPerByte()));
        for (var link : uses.subList(2, uses.size())) {
            chargeShared(Kind.LINK, receiver, rate(link.nanosPerByte()));
        }
    }

    private void chargeShared(Kind kind, NodeInspector node, long bytesPerSecond) {
        if (bytesPerSecond > 0) {
            var limit = new Limit(kind, node.id(), bytesPerSecond, Duration.ZERO);
            sharedSeconds.merge(limit, (double) unchargedBytes / bytesPerSecond, Double::sum);
        }
    }

    /** Data channels bypass the model of the CPU, and have the flow control of TCP instead of a window of chunks. */
    private void chargeSession() {
        if (hasChunks) {
            int parallelism = Math.max(1, openSessions);
            chargeCpu(parallelism);
            chargeLatency(parallelism);
        }
    }

    /** Charges the cores of the slower end. */
    private void chargeCpu(int parallelism) {
        double sendNanosPerByte = (double) sender.settings().costs().cpuNanos(MEBIBYTE) / MEBIBYTE;
        double receiveNanosPerByte =
                (double) receiver.settings().costs().receiveNanos(MEBIBYTE, isEntire, cost.rewriteCost()) / MEBIBYTE;
        if (sendNanosPerByte > receiveNanosPerByte) {
            long bytesPerSecond = rate(sendNanosPerByte);
            if (bytesPerSecond > 0) {
                var limit = new Limit(Kind.COPYING_CORE, sender.id(), bytesPerSecond, Duration.ZERO);
                ownSeconds.merge(limit, (double) unchargedBytes / bytesPerSecond / parallelism, Double::sum);
            }
        } else {
            // Tables differ in their cost, but take turns on the same threads.
            var kind = isEntire ? Kind.COPYING_CORE : Kind.REWRITING_THREADS;
            var limit = threadLimits.computeIfAbsent(
                    kind, any -> new Limit(kind, receiver.id(), rate(receiveNanosPerByte), Duration.ZERO));
            ownSeconds.merge(
                    limit,
                    unchargedBytes * receiveNanosPerByte / NANOS_PER_SECOND / cost.threads() / parallelism,
                    Double::sum);
        }
    }

    private void chargeLatency(int parallelism) {
        var chunks = ring.settings().streaming().chunks();
        ring.network().delaysIfClear(sender.id(), receiver.id()).ifPresent(delays -> {
            double nanosPerByte =
                    (double) delays.roundTrip() / chunks.windowBytes() + delays.retransmission() / chunks.bytesMax();
            ownSeconds.merge(
                    new Limit(Kind.LATENCY, receiver.id(), 0, Duration.ZERO),
                    unchargedBytes * nanosPerByte / NANOS_PER_SECOND / parallelism,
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
        return nanosPerByte == 0 ? 0 : Math.round(NANOS_PER_SECOND / nanosPerByte);
    }

    /** Returns the time that faults have cost this flow, if any: the part of their time that no resource explains. */
    Optional<Limit> stall(Collection<StreamFlow> competingFlows, List<FaultHistory.Period> faults) {
        var stallingFaults = faults.stream().filter(this::canStall).toList();
        var faultPeriods = Period.union(
                stallingFaults.stream().map(StreamFlow::withBackoff).toList());
        var faultTime = Period.total(Period.intersect(faultPeriods, List.of(period())));

        double busiestSeconds = Collections.max(secondsByLimit(competingFlows).values());
        var unexplainedTime = period().length().minusNanos((long) (NANOS_PER_SECOND * busiestSeconds));
        var stallTime = Collections.min(List.of(unexplainedTime, faultTime));
        if (stallTime.toSeconds() <= 0) {
            return Optional.empty();
        }

        return stallingFaults.stream()
                .max(Comparator.comparing(fault -> fault.ended().minus(fault.started())))
                .map(longestFault -> new Limit(Kind.STALL, stalledEnd(longestFault), 0, stallTime));
    }

    private boolean canStall(FaultHistory.Period fault) {
        return STALLING_IMPACTS.contains(fault.impact())
                && fault.isOn(sender.id(), receiver.id())
                && fault.overlaps(started, chargedAt);
    }

    /** TCP's backoff can double the time of a fault. */
    private static Period withBackoff(FaultHistory.Period fault) {
        return new Period(fault.started(), fault.ended().multipliedBy(2).minus(fault.started()));
    }

    private NodeId stalledEnd(FaultHistory.Period fault) {
        return fault.isOn(sender.id()) && !fault.isOn(receiver.id()) ? sender.id() : receiver.id();
    }

    private Map<Limit, Double> secondsByLimit(Collection<StreamFlow> competingFlows) {
        var seconds = new LinkedHashMap<>(ownSeconds);
        for (var flow : competingFlows) {
            double overlap = flow.period().fractionIn(period());
            for (var limit : sharedSeconds.keySet()) {
                seconds.merge(limit, overlap * flow.secondsOf(limit, this), Double::sum);
            }
        }
        return seconds;
    }

    /**
     * Returns the resources that have limited this flow: one, or several that were about equally busy.
     *
     * @param competingFlows the flows that may have shared resources with this one, including this one
     * @param stallTime the time in which the flow waited for a fault to end
     */
    List<Limit> limits(Collection<StreamFlow> competingFlows, Duration stallTime) {
        var seconds = secondsByLimit(competingFlows);
        double duration = period().seconds() - stallTime.toNanos() / NANOS_PER_SECOND;
        double busiest = Math.min(duration, Collections.max(seconds.values()));
        double minBusySeconds = Math.max(MIN_BUSY_SHARE * duration, TIE_RATIO * busiest);
        var busyLimits = new TreeMap<Kind, Limit>();
        seconds.forEach((limit, time) -> {
            if (time >= minBusySeconds) {
                busyLimits.putIfAbsent(limit.kind(), limit);
            }
        });

        // The utilization by all work includes this flow, so it explains only what nothing else does.
        var streamLimits = List.copyOf(busyLimits.headMap(Kind.BUSY_DISK).values());
        if (streamLimits.isEmpty()) {
            streamLimits = alternatingLimits(seconds, minBusySeconds);
        }
        busyLimits.put(Kind.SESSION_OVERHEAD, new Limit(Kind.SESSION_OVERHEAD, receiver.id(), 0, Duration.ZERO));
        return streamLimits.isEmpty() ? List.of(busyLimits.firstEntry().getValue()) : streamLimits;
    }

    /** Returns the limit of the entire SSTables and that of the others, if together they reach {@code minBusySeconds} seconds. */
    private static List<Limit> alternatingLimits(Map<Limit, Double> seconds, double minBusySeconds) {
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
        return sum >= minBusySeconds ? limits : List.of();
    }

    /** Returns the seconds for which this flow has used a resource of another flow. A link is shared between its datacenters. */
    private double secondsOf(Limit limit, StreamFlow other) {
        if (limit.kind() != Kind.LINK) {
            return sharedSeconds.getOrDefault(limit, 0.0);
        }
        boolean isSameRoute =
                sender.location().datacenter().equals(other.sender.location().datacenter())
                        && receiver.location()
                                .datacenter()
                                .equals(other.receiver.location().datacenter());
        return isSameRoute
                ? sharedSeconds.getOrDefault(
                        new Limit(Kind.LINK, receiver.id(), limit.bytesPerSecond(), Duration.ZERO), 0.0)
                : 0;
    }
}
