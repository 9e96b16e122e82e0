package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.history.Limit.Kind;
import io.ringsim.metric.Period;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.DiskFull;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The data that one node receives from one peer in a stream plan. The arriving bytes are charged in batches to the
 * {@link ResourceTimes}. A resource that was in use for about the whole duration of the flow has limited it. Not
 * thread-safe.
 */
final class StreamFlow {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Bytes are charged to the resources about this often, at the rates that apply at the end of each batch. */
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

    /** A resource has limited a flow only if it was in use for at least this share of the flow's duration. */
    private static final double MIN_BUSY_SHARE = 0.6;

    /** Resources that were in use for at least this fraction of the time of the busiest count as equally busy. */
    private static final double TIE_RATIO = 0.9;

    /** A stream policy has limited a flow only if it has added at least this share of the flow's duration. */
    private static final double MIN_POLICY_SHARE = 0.05;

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
    private Duration lastArrival;

    /** The time that the sender's policy had kept its rate below the throttle at the start, and at the last charge. */
    private final Duration policyTimeAtStart;

    private Duration policyTime;

    /** Whether the current file is streamed as an entire SSTable, and not in sections. */
    private boolean isEntire;

    private NodeCpu.StreamCost currentFileCost = new NodeCpu.StreamCost(/* rewriteCost= */ 1, /* threads= */ 1);

    /** Whether a file was announced on the messaging network, so that its content is in chunks. */
    private boolean hasChunks;

    private int openSessionCount;
    private boolean hasEnded;
    private final ResourceTimes times;

    /** The progress of each session at its last event. */
    private final Map<SessionRecord.Id, Long> progressBySession = new HashMap<>();

    private final Map<SessionRecord.Id, Long> reusedBySession = new HashMap<>();

    StreamFlow(RingInspector ring, LoadLog load, NodeInspector sender, NodeInspector receiver) {
        this.ring = ring;
        this.load = load;
        this.sender = sender;
        this.receiver = receiver;

        this.times = new ResourceTimes(ring, load, sender, receiver);
        this.started = ring.now();
        this.chargedAt = started;
        this.lastArrival = started;
        this.policyTimeAtStart = ring.probes().timeBelowThrottle(sender.id());
        this.policyTime = policyTimeAtStart;
    }

    Period period() {
        return new Period(started, chargedAt);
    }

    boolean hasData() {
        return !times.sharedSeconds().isEmpty();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    List<NodeInspector> nodes() {
        return List.of(sender, receiver);
    }

    boolean isBetweenDatacenters() {
        return !isSameDatacenter(sender, receiver);
    }

    static boolean isSameDatacenter(NodeInspector node, NodeInspector other) {
        return node.location().datacenter().equals(other.location().datacenter());
    }

    void onSessionPrepared() {
        openSessionCount++;
    }

    void onFileSent(TableId table, boolean isEntireSSTable) {
        hasChunks = true;
        var fileCost = ring.streamCost(sender.id(), receiver.id(), table);
        if (isEntireSSTable != isEntire || !fileCost.equals(currentFileCost)) {
            chargeBatch(ring.now());
            isEntire = isEntireSSTable;
            currentFileCost = fileCost;
        }
    }

    void onReceived(RangeStreamer.Progress progress) {
        long bytes = progress.session().received().progressBytes() - reusedBytesOf(progress.session());
        var previousBytes = progressBySession.put(progress.session().id(), bytes);
        long arrived = bytes - (previousBytes == null ? 0 : previousBytes);
        if (arrived <= 0) {
            return;
        }
        unchargedBytes += arrived;
        lastArrival = ring.now();
        if (lastArrival.minus(chargedAt).compareTo(BATCH_INTERVAL) >= 0) {
            chargeBatch(lastArrival);
        }
    }

    /** Returns what a session has taken over when it began. Those bytes have used no link and no throttle. */
    private long reusedBytesOf(SessionRecord session) {
        return reusedBySession.computeIfAbsent(
                session.id(), _ -> session.received().reusedBytes());
    }

    /** Returns the flow of the next sessions between the same nodes. */
    StreamFlow successor() {
        return new StreamFlow(ring, load, sender, receiver);
    }

    /** Ends a session. The time that a failed one has waited after its last byte is no part of the flow. */
    void onSessionEnded(boolean hasFailed) {
        chargeBatch(hasFailed ? lastArrival : ring.now());
        openSessionCount = Math.max(0, openSessionCount - 1);
        hasEnded = openSessionCount == 0;
    }

    /** Fails the sessions that still count as open, because their receiver was killed before it could report their end. */
    void endUnreportedSessions() {
        while (openSessionCount > 0) {
            onSessionEnded(/* hasFailed= */ true);
        }
    }

    /** Adds to each resource the time that the bytes since the previous charge have taken on it. */
    private void chargeBatch(Duration until) {
        if (unchargedBytes > 0) {
            times.chargeThrottles(unchargedBytes, isEntire, isBetweenDatacenters());
            times.chargeHardware(unchargedBytes);
            // Data channels bypass the model of the CPU, and use the flow control of TCP instead of a window of chunks.
            if (hasChunks) {
                int parallelism = Math.max(1, openSessionCount);
                times.chargeCpu(unchargedBytes, isEntire, currentFileCost, parallelism);
                times.chargeLatency(unchargedBytes, parallelism);
            }
            times.chargeUtilization(new Period(chargedAt, until).seconds());
            unchargedBytes = 0;
            chargedAt = until;
            policyTime = ring.probes().timeBelowThrottle(sender.id());
        }
    }

    /**
     * Returns the time for which faults have stalled this flow, or empty if that is less than a second. It is the part
     * of the flow's duration in which the busiest resource was idle, but at most the time that the faults lasted.
     */
    Optional<Limit> findStall(Collection<StreamFlow> competingFlows, List<FaultHistory.Period> faults) {
        var stallingFaults = faults.stream().filter(this::canStall).toList();
        var faultPeriods = Period.union(
                stallingFaults.stream().map(StreamFlow::withBackoff).toList());
        var faultTime = Period.totalLength(Period.intersect(faultPeriods, List.of(period())));

        var stallTime = Collections.min(List.of(idleTime(competingFlows), faultTime));
        if (stallTime.toSeconds() <= 0) {
            return Optional.empty();
        }

        return stallingFaults.stream()
                .max(Comparator.comparing(fault -> fault.endedAt().minus(fault.startedAt())))
                .map(longestFault -> stallBy(longestFault).withTime(stallTime));
    }

    /**
     * Returns the time that the sender's stream policy has added to this flow, or empty if that is insignificant.
     *
     * @param stallTime the part of the idle time that faults explain
     */
    Optional<Limit> findPolicyDelay(Collection<StreamFlow> competingFlows, Duration stallTime) {
        var delay = Collections.min(
                List.of(idleTime(competingFlows).minus(stallTime), policyTime.minus(policyTimeAtStart)));
        return delay.toNanos() > MIN_POLICY_SHARE * period().length().toNanos()
                ? Optional.of(Limit.of(Kind.POLICY, sender.id()).withTime(delay))
                : Optional.empty();
    }

    /** Returns the part of the flow's duration in which its busiest resource was idle. */
    private Duration idleTime(Collection<StreamFlow> competingFlows) {
        double busiestSeconds = Collections.max(secondsByLimit(competingFlows).values());
        return period().length().minusNanos((long) (NANOS_PER_SECOND * busiestSeconds));
    }

    private Limit stallBy(FaultHistory.Period fault) {
        var end = fault.isOn(sender.id()) && !fault.isOn(receiver.id()) ? sender.id() : receiver.id();
        return Limit.of(slowsDiskOf(fault, end) ? Kind.BUSY_DISK : Kind.STALL, end);
    }

    static boolean slowsDiskOf(FaultHistory.Period fault, NodeId node) {
        return fault.hadImpactOn(Impact.DISK, node) && !fault.kind().equals(DiskFull.NAME);
    }

    private boolean canStall(FaultHistory.Period fault) {
        return STALLING_IMPACTS.contains(fault.impact())
                && fault.isOnLink(sender.id(), receiver.id())
                && fault.overlaps(started, chargedAt);
    }

    /** Returns the period of a fault at twice its length, because TCP's backoff can stall a stream for that long. */
    private static Period withBackoff(FaultHistory.Period fault) {
        return new Period(fault.startedAt(), fault.endedAt().multipliedBy(2).minus(fault.startedAt()));
    }

    /** Returns for how long each resource of this flow was in use during the flow, including by the competing flows. */
    private Map<Limit, Double> secondsByLimit(Collection<StreamFlow> competingFlows) {
        var seconds = new LinkedHashMap<>(times.exclusiveSeconds());
        for (var flow : competingFlows) {
            double overlap = flow.period().fractionIn(period());
            for (var limit : times.sharedSeconds().keySet()) {
                seconds.merge(limit, overlap * flow.secondsOf(limit, this), Double::sum);
            }
        }
        return seconds;
    }

    /**
     * Returns the resources that have limited this flow: one, or several that were about equally busy.
     *
     * @param competingFlows the flows that may have shared resources with this one, including this one
     * @param stallTime the time in which the flow waited for a fault to end, or for its policy
     */
    List<Limit> findLimits(Collection<StreamFlow> competingFlows, Duration stallTime) {
        var seconds = secondsByLimit(competingFlows);
        double activeSeconds = period().seconds() - stallTime.toNanos() / NANOS_PER_SECOND;
        double busiestSeconds = Math.min(activeSeconds, Collections.max(seconds.values()));
        double minBusySeconds = Math.max(MIN_BUSY_SHARE * activeSeconds, TIE_RATIO * busiestSeconds);
        var busyLimits = new TreeMap<Kind, Limit>();
        for (var entry : seconds.entrySet()) {
            if (entry.getValue() >= minBusySeconds) {
                busyLimits.putIfAbsent(entry.getKey().kind(), entry.getKey());
            }
        }

        // A saturated disk, CPU or network interface may just be the effect of this flow. It is therefore reported only
        // if no limit of the stream itself explains the duration. Those limits are the kinds before BUSY_DISK.
        var streamLimits = List.copyOf(busyLimits.headMap(Kind.BUSY_DISK).values());
        if (streamLimits.isEmpty()) {
            streamLimits = alternatingLimits(seconds, minBusySeconds);
        }
        if (!streamLimits.isEmpty()) {
            return streamLimits;
        }
        return List.of(
                busyLimits.isEmpty()
                        ? Limit.of(Kind.SESSION_OVERHEAD, receiver.id())
                        : busyLimits.firstEntry().getValue());
    }

    /**
     * Returns the two limits of a flow that alternates between sections and entire SSTables: the busiest resource for
     * each kind of file. Returns no limits unless the two together were in use for {@code minBusySeconds}.
     */
    private static List<Limit> alternatingLimits(Map<Limit, Double> seconds, double minBusySeconds) {
        var limits = new ArrayList<Limit>();
        double totalSeconds = 0;
        for (var kinds : List.of(LIMITS_OF_SECTIONS, LIMITS_OF_ENTIRE_SSTABLES)) {
            var busiest = seconds.entrySet().stream()
                    .filter(entry -> kinds.contains(entry.getKey().kind()))
                    .max(Map.Entry.comparingByValue());
            if (busiest.isPresent()) {
                limits.add(busiest.get().getKey());
                totalSeconds += busiest.get().getValue();
            }
        }
        return totalSeconds >= minBusySeconds ? limits : List.of();
    }

    /**
     * Returns the seconds for which this flow has used a resource that belongs to another flow. The limit of a link
     * names the receiver, but all flows between the same two datacenters share that link.
     */
    private double secondsOf(Limit limit, StreamFlow other) {
        if (limit.kind() != Kind.LINK) {
            return times.sharedSeconds().getOrDefault(limit, 0.0);
        }
        boolean isSameRoute = isSameDatacenter(sender, other.sender) && isSameDatacenter(receiver, other.receiver);
        return isSameRoute
                ? times.sharedSeconds().getOrDefault(Limit.of(Kind.LINK, receiver.id(), limit.bytesPerSecond()), 0.0)
                : 0;
    }
}
