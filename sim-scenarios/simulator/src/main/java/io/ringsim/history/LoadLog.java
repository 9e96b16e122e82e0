package io.ringsim.history;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeResource;
import io.ringsim.metric.Gauge;
import io.ringsim.metric.Gauges;
import io.ringsim.metric.Period;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Samples the utilization of each node's CPU, disk and network interface, and the node's backlogs. Changes are logged
 * as events and added to the {@link Gauges}, from which this class also summarizes the load of the run. Not
 * thread-safe.
 *
 * <p>A utilization is a mean over at least one second. A node is sampled when its load is about to change, and again a
 * second later. Peaks and times in overload therefore do not depend on the length of the run, and an idle node costs
 * almost nothing. A peak covers all nodes, and a mean those that are members at the time.
 */
@SuppressWarnings("EnumOrdinal")
public final class LoadLog {

    private static final NodeResource[] RESOURCES = NodeResource.values();

    /** Successive intervals whose utilizations differ by fewer percentage points are merged. */
    private static final double MERGE_TOLERANCE = 0.05;

    /** An event is logged when a utilization is this far from the logged one, so that rounding alone logs none. */
    private static final double LOGGING_TOLERANCE = 0.75;

    /** The mean utilizations of a node from some time on, in percent and indexed by resource. */
    private static final class Interval {
        private final NodeLoad load;
        private final Duration from;
        private final boolean isMember;
        private final double[] percent = new double[RESOURCES.length];
        private long nanos;

        Interval(NodeLoad load, Duration from, long nanos) {
            this.load = load;
            this.from = from;
            this.isMember = load.isMember;
            this.nanos = nanos;
        }

        /** Extends this interval by the next one, if their utilizations are about equal. */
        boolean tryMerge(Interval next) {
            if (isMember != next.isMember) {
                return false;
            }
            for (int i = 0; i < percent.length; i++) {
                if (Math.abs(percent[i] - next.percent[i]) > MERGE_TOLERANCE) {
                    return false;
                }
            }
            nanos += next.nanos;
            for (int i = 0; i < percent.length; i++) {
                percent[i] += (next.percent[i] - percent[i]) * next.nanos / nanos;
            }
            return true;
        }
    }

    /** The measurements of one node. The arrays are indexed by resource. */
    private static final class NodeLoad {
        private final NodeInspector node;
        /** The cumulative time that had been requested of each resource at the last sample. */
        private final long[] demandNanos = new long[RESOURCES.length];
        /** The utilizations in the node's last {@link RunEvent.Utilization} event. */
        private final long[] loggedPercent = new long[RESOURCES.length];
        /** The utilizations of the node's last interval that has been added to the gauges. */
        private final double[] percentInGauges = new double[RESOURCES.length];
        /** Whether the node was a member in that interval. */
        private final boolean[] isMemberInGauges = new boolean[RESOURCES.length];
        /** The pending interval into which the next sample may be merged, if there is one. */
        private @Nullable Interval lastInterval;

        /** Whether the node was a member at the last sample. */
        private boolean isMember;

        private long sampledAtNanos;
        private long compactionBytes;
        private long hintCount;

        NodeLoad(NodeInspector node, long now) {
            this.node = node;
            this.sampledAtNanos = now;
            this.isMember = node.ownsTokens();
        }

        /** Takes over the utilizations of an interval that differ from the logged ones, and returns whether any did. */
        boolean updateLoggedPercent(Interval interval) {
            boolean hasChanged = false;
            for (int i = 0; i < RESOURCES.length; i++) {
                double cappedPercent = Math.min(100, interval.percent[i]);
                if (Math.abs(cappedPercent - loggedPercent[i]) > LOGGING_TOLERANCE) {
                    loggedPercent[i] = Math.round(cappedPercent);
                    hasChanged = true;
                }
            }
            return hasChanged;
        }
    }

    private final Consumer<RunEvent> events;
    private final RingInspector ring;
    private final Clock clock;
    private final Gauges gauges;
    private final SamplingPeriod period;
    private final OverloadDetector overloadDetector = new OverloadDetector();
    private final Map<NodeId, NodeLoad> loadsByNode = new LinkedHashMap<>();

    /** The nodes whose load may have changed since their last sample. */
    private final Set<NodeLoad> changedLoads = new LinkedHashSet<>();

    /**
     * The earliest clock time at which one of {@link #changedLoads} can be sampled, or the maximum if there is none.
     */
    private long nextSampleNanos = Long.MAX_VALUE;

    /**
     * The intervals that have not been added to the gauges yet. Gauges need their samples in time order, and until all
     * nodes are sampled, another node can still produce an interval that starts earlier.
     */
    private final List<Interval> pendingIntervals = new ArrayList<>();

    LoadLog(Consumer<RunEvent> events, RingInspector ring, Gauges gauges) {
        this.events = events;
        this.ring = ring;
        this.gauges = gauges;
        this.clock = ring.clock();
        this.period = new SamplingPeriod(ring);
        ring.nodes().forEach(this::loadOf);
    }

    private NodeLoad loadOf(NodeInspector node) {
        return loadsByNode.computeIfAbsent(node.id(), any -> new NodeLoad(node, clock.nanos()));
    }

    /** Limits the time between two samples of all nodes. A limit below one second counts as one second. */
    public void limitPeriod(Duration limit) {
        period.limitTo(limit);
    }

    /** Called before the load of a node changes. */
    public void beforeWork(NodeInspector node) {
        var load = loadOf(node);
        trySample(load);
        scheduleSample(load);
    }

    private void scheduleSample(NodeLoad load) {
        changedLoads.add(load);
        nextSampleNanos = Math.min(nextSampleNanos, load.sampledAtNanos + SamplingPeriod.NANOS_PER_SECOND);
    }

    /** Takes the samples that are due. Called each time an actor has processed a message. */
    public void afterTurn() {
        long now = clock.nanos();
        if (period.tryBeginPeriod(now)) {
            sampleAll();
        }
        if (now >= nextSampleNanos) {
            sampleChangedLoads();
        }
    }

    /** Samples the changed nodes whose last sample is at least a second old, and schedules the rest. */
    private void sampleChangedLoads() {
        changedLoads.removeIf(this::trySample);
        long oldestSampleNanos = changedLoads.stream()
                .mapToLong(load -> load.sampledAtNanos)
                .min()
                .orElse(Long.MAX_VALUE - SamplingPeriod.NANOS_PER_SECOND);
        nextSampleNanos = oldestSampleNanos + SamplingPeriod.NANOS_PER_SECOND;
    }

    /** Reads all nodes, and brings the gauges up to date. Call this when the load of the whole ring changes. */
    public void sampleAll() {
        var sstables = new Gauge.Tally();
        var backlogs = new Gauge.Tally();
        for (var node : ring.nodes()) {
            var load = loadOf(node);
            if (!trySample(load)) {
                scheduleSample(load);
            }
            // fillGauges consumes the pending intervals below, so no later sample may be merged into one of them.
            load.lastInterval = null;
            sampleBacklogs(load);
            sstables.add(node.id(), node.sstablesPerRead());
            backlogs.add(node.id(), (double) load.compactionBytes);
        }
        fillGauges();
        overloadDetector.recordLoad(
                ring.now(), sstables, backlogs, ring.traffic().requestRate());
    }

    /**
     * Samples a node, and logs its utilizations and backlogs if a utilization has changed. Returns false, and does
     * nothing, if the node's last sample is less than a second old.
     */
    private boolean trySample(NodeLoad load) {
        long nanos = clock.nanos() - load.sampledAtNanos;
        if (nanos < SamplingPeriod.NANOS_PER_SECOND) {
            return false;
        }
        load.sampledAtNanos += nanos;
        var interval = new Interval(load, ring.now().minusNanos(nanos), nanos);
        load.isMember = load.node.ownsTokens();
        for (int i = 0; i < RESOURCES.length; i++) {
            long totalNanos = load.node.demandNanos(RESOURCES[i]);
            // The total decreases when a disk is replaced, because a new disk counts from 0.
            interval.percent[i] = 100.0 * Math.max(0, totalNanos - load.demandNanos[i]) / nanos;
            load.demandNanos[i] = totalNanos;
        }
        boolean hasChanged = load.updateLoggedPercent(interval);

        boolean isMerged = load.lastInterval != null && load.lastInterval.tryMerge(interval);
        if (!isMerged) {
            load.lastInterval = interval;
            pendingIntervals.add(interval);
        }

        if (hasChanged) {
            logUtilization(load, nanos);
            sampleBacklogs(load);
        }
        return true;
    }

    private void logUtilization(NodeLoad load, long intervalNanos) {
        events.accept(new RunEvent.Utilization(
                ring.now(),
                load.node.id(),
                TimeUnit.NANOSECONDS.toMillis(intervalNanos),
                load.loggedPercent[NodeResource.CPU.ordinal()],
                load.loggedPercent[NodeResource.DISK.ordinal()],
                load.loggedPercent[NodeResource.NETWORK_IN.ordinal()],
                load.loggedPercent[NodeResource.NETWORK_OUT.ordinal()]));
    }

    private void sampleBacklogs(NodeLoad load) {
        long compactionBytes = load.node.backlog(NodeBacklog.COMPACTION_BACKLOG);
        long hintCount = load.node.backlog(NodeBacklog.PENDING_HINTS);
        if (compactionBytes != load.compactionBytes || hintCount != load.hintCount) {
            load.compactionBytes = compactionBytes;
            load.hintCount = hintCount;
            events.accept(new RunEvent.Backlog(ring.now(), load.node.id(), compactionBytes, hintCount));
        }
    }

    /** Adds a sample of the whole ring for each time at which the utilization of a node has changed. */
    private void fillGauges() {
        pendingIntervals.sort(Comparator.comparing(interval -> interval.from));
        for (int i = 0; i < RESOURCES.length; i++) {
            fillGauge(i);
        }
        pendingIntervals.clear();
    }

    private void fillGauge(int resource) {
        var gauge = gauges.of(RESOURCES[resource]);
        var tally = tally(resource);
        boolean needsNewTally = false;
        for (int i = 0; i < pendingIntervals.size(); i++) {
            var interval = pendingIntervals.get(i);
            var load = interval.load;
            tally.replace(load.node.id(), load.percentInGauges[resource], interval.percent[resource]);
            load.percentInGauges[resource] = interval.percent[resource];
            // A tally can replace only the values of members.
            needsNewTally |= !interval.isMember || !load.isMemberInGauges[resource];
            load.isMemberInGauges[resource] = interval.isMember;

            boolean isLastAtThisTime = i + 1 == pendingIntervals.size()
                    || !pendingIntervals.get(i + 1).from.equals(interval.from);
            if (isLastAtThisTime) {
                tally = needsNewTally || tally.isStale() ? tally(resource) : tally;
                needsNewTally = false;
                tally.addTo(gauge, interval.from);
            }
        }
    }

    private Gauge.Tally tally(int resource) {
        var tally = new Gauge.Tally();
        loadsByNode.forEach((node, load) -> {
            if (load.isMemberInGauges[resource]) {
                tally.add(node, load.percentInGauges[resource]);
            } else {
                tally.addToHighest(node, load.percentInGauges[resource]);
            }
        });
        return tally;
    }

    /** Returns the last logged utilization of a node's resource, from 0 to 1. */
    double utilization(NodeId node, NodeResource resource) {
        var load = loadsByNode.get(node);
        return load == null ? 0 : load.loggedPercent[resource.ordinal()] / 100.0;
    }

    private List<Period> wholeRun() {
        return Period.fromStart(ring.now());
    }

    /** Returns one entry for each backlog that was sampled. */
    public List<BacklogSize> backlogs() {
        var backlogs = new ArrayList<BacklogSize>();
        for (var backlog : NodeBacklog.values()) {
            var gauge = gauges.of(backlog);
            var peak = gauge.peak(wholeRun()).orElse(null);
            if (peak != null) {
                long endSize = (long) gauge.lastSample(wholeRun()).orElseThrow().highest();
                backlogs.add(new BacklogSize(
                        backlog, (long) peak.highest(), peak.node().orElseThrow(), endSize));
            }
        }
        return backlogs;
    }

    /** Returns one entry for each kind of resource, or none if the run was too short for a sample. */
    public List<ResourceUse> resources() {
        return resources(wholeRun());
    }

    /** Returns the utilization in some periods. */
    public List<ResourceUse> resources(List<Period> periods) {
        var uses = new ArrayList<ResourceUse>();
        for (var resource : NodeResource.values()) {
            var gauge = gauges.of(resource);
            var saturatedTime = Period.totalLength(gauge.periodsAtLeast(Gauges.SATURATED, periods));
            var peak = gauge.peak(periods).orElse(null);
            if (peak != null) {
                double mean = toFraction(gauge.mean(periods));
                uses.add(new ResourceUse(
                        resource, mean, toFraction(peak.highest()), peak.node().orElseThrow(), saturatedTime));
            }
        }
        return uses;
    }

    /** Converts a percentage to a fraction with four decimal places. */
    private static double toFraction(double percent) {
        return Math.round(percent * 100) / 1e4;
    }

    /** Returns one entry for each kind of resource that was overloaded. */
    public List<Overload> overloads() {
        var overloads = new ArrayList<Overload>();
        for (var use : resources()) {
            overloadDetector.find(use, gauges.of(use.resource()), wholeRun()).ifPresent(overloads::add);
        }
        return overloads;
    }
}
