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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Measures the utilization of each node's CPU, disk and network interface, as means over at least 1 s. A node is read when its
 * load is about to change, and a second later. Peaks and times in overload therefore do not depend on the length of the run,
 * and an idle node costs almost nothing. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal")
public final class LoadLog {

    private static final NodeResource[] RESOURCES = NodeResource.values();

    /** Successive intervals whose utilizations differ by fewer percentage points are merged. */
    private static final double MERGE_TOLERANCE = 0.05;

    /** An event is logged when a utilization is this far from the logged one, so that rounding alone logs none. */
    private static final double LOGGING_TOLERANCE = 0.75;

    /** Under declared traffic, this utilization in percent is an overload too, if it is sustained without a break. */
    private static final double SLIGHTLY_OVERLOADED = 100.1;

    /** The utilization, in percent, that a stream at full speed does not reach by itself. */
    private static final double OVERLOADED = 105;

    /** An overload is reported if the resource was saturated for this long. */
    private static final Duration MIN_OVERLOAD_TIME = Duration.ofSeconds(10);

    /** The mean utilizations of a node from some time on, in percent and indexed by resource. */
    private static final class Interval {
        private final NodeLoad load;
        private final Duration from;
        private final double[] percent = new double[RESOURCES.length];
        private long nanos;

        Interval(NodeLoad load, Duration from, long nanos) {
            this.load = load;
            this.from = from;
            this.nanos = nanos;
        }

        /** Extends this interval by the next one, if their utilizations are about equal. */
        boolean tryMerge(Interval next) {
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
        private final long[] demand = new long[RESOURCES.length];
        private final long[] loggedPercent = new long[RESOURCES.length];
        private final double[] percentInGauges = new double[RESOURCES.length];
        private @Nullable Interval last;
        private long sampledAt;
        private long compaction;
        private long hints;

        NodeLoad(NodeInspector node, long now) {
            this.node = node;
            this.sampledAt = now;
        }
    }

    private final Consumer<RunEvent> events;
    private final RingInspector ring;
    private final Clock clock;
    private final Gauges gauges;
    private final SamplingPeriod period;
    private final Gauge backgroundRates = Gauge.ofLevel();
    private final Gauge sstablesPerRead = Gauge.ofLevel();
    private final Gauge compactionBacklog = Gauge.ofLevel();
    private final Map<NodeId, NodeLoad> byNode = new LinkedHashMap<>();

    /** The nodes whose load may have changed since their last sample, and the time at which the first can be read again. */
    private final Set<NodeLoad> changedLoads = new LinkedHashSet<>();

    private long dueAt = Long.MAX_VALUE;

    /** The intervals that the gauges lack, because an earlier one of another node may still be open. */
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
        return byNode.computeIfAbsent(node.id(), any -> new NodeLoad(node, clock.nanos()));
    }

    /** Brings the gauges up to date at least this often, but at most every second. */
    public void limitPeriod(Duration limit) {
        period.limit(limit);
    }

    /** Called before the load of a node changes. */
    public void beforeWork(NodeInspector node) {
        var load = loadOf(node);
        trySample(load);
        sampleSoon(load);
    }

    private void sampleSoon(NodeLoad load) {
        changedLoads.add(load);
        dueAt = Math.min(dueAt, load.sampledAt + SamplingPeriod.SECOND);
    }

    /** Called after each turn of an actor. */
    public void afterTurn() {
        long now = clock.nanos();
        if (period.poll(now)) {
            sampleAll();
        }
        if (now >= dueAt) {
            changedLoads.removeIf(this::trySample);
            long oldest = changedLoads.stream()
                    .mapToLong(load -> load.sampledAt)
                    .min()
                    .orElse(Long.MAX_VALUE - SamplingPeriod.SECOND);
            dueAt = oldest + SamplingPeriod.SECOND;
        }
    }

    /** Reads all nodes, and brings the gauges up to date. Call this when the load of the whole ring changes. */
    public void sampleAll() {
        var sstables = new Gauge.Tally();
        var backlogs = new Gauge.Tally();
        for (var node : ring.nodes()) {
            var load = loadOf(node);
            if (!trySample(load)) {
                sampleSoon(load);
            }
            load.last = null;
            sampleBacklogs(load);
            sstables.add(node.id(), node.sstablesPerRead());
            backlogs.add(node.id(), (double) load.compaction);
        }
        sstables.addTo(sstablesPerRead, ring.now());
        backlogs.addTo(compactionBacklog, ring.now());
        fillGauges();
        backgroundRates.add(ring.now(), ring.traffic().requestRate());
    }

    /** Ends a node's interval, and returns true, unless it would be shorter than a second. */
    private boolean trySample(NodeLoad load) {
        long nanos = clock.nanos() - load.sampledAt;
        if (nanos < SamplingPeriod.SECOND) {
            return false;
        }
        load.sampledAt += nanos;
        var interval = new Interval(load, ring.now().minusNanos(nanos), nanos);
        var loggedPercent = load.loggedPercent;
        boolean hasChanged = false;
        for (int i = 0; i < RESOURCES.length; i++) {
            long total = load.node.demandNanos(RESOURCES[i]);
            // The total decreases when a disk is replaced, because a new disk counts from 0.
            interval.percent[i] = 100.0 * Math.max(0, total - load.demand[i]) / nanos;
            load.demand[i] = total;
            if (Math.abs(Math.min(100, interval.percent[i]) - loggedPercent[i]) > LOGGING_TOLERANCE) {
                loggedPercent[i] = Math.round(Math.min(100, interval.percent[i]));
                hasChanged = true;
            }
        }

        boolean isMerged = load.last != null && load.last.tryMerge(interval);
        if (!isMerged) {
            load.last = interval;
            pendingIntervals.add(interval);
        }

        if (hasChanged) {
            events.accept(new RunEvent.Utilization(
                    ring.now(),
                    load.node.id(),
                    TimeUnit.NANOSECONDS.toMillis(nanos),
                    loggedPercent[NodeResource.CPU.ordinal()],
                    loggedPercent[NodeResource.DISK.ordinal()],
                    loggedPercent[NodeResource.NETWORK_IN.ordinal()],
                    loggedPercent[NodeResource.NETWORK_OUT.ordinal()]));
            sampleBacklogs(load);
        }
        return true;
    }

    private void sampleBacklogs(NodeLoad load) {
        long compaction = load.node.backlog(NodeBacklog.COMPACTION_BACKLOG);
        long hints = load.node.backlog(NodeBacklog.PENDING_HINTS);
        if (compaction != load.compaction || hints != load.hints) {
            load.compaction = compaction;
            load.hints = hints;
            events.accept(new RunEvent.Backlog(ring.now(), load.node.id(), compaction, hints));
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
        for (int i = 0; i < pendingIntervals.size(); i++) {
            var interval = pendingIntervals.get(i);
            var load = interval.load;
            tally.replace(load.node.id(), load.percentInGauges[resource], interval.percent[resource]);
            load.percentInGauges[resource] = interval.percent[resource];

            boolean isLastAtThisTime = i + 1 == pendingIntervals.size()
                    || !pendingIntervals.get(i + 1).from.equals(interval.from);
            if (isLastAtThisTime) {
                tally = tally.isStale() ? tally(resource) : tally;
                tally.addTo(gauge, interval.from);
            }
        }
    }

    private Gauge.Tally tally(int resource) {
        var tally = new Gauge.Tally();
        byNode.forEach((node, load) -> tally.add(node, load.percentInGauges[resource]));
        return tally;
    }

    /** Returns the utilization of a node's resource in its last interval, from 0 to 1. */
    double utilization(NodeId node, NodeResource resource) {
        var load = byNode.get(node);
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
                long endSize = (long) gauge.end(wholeRun()).orElseThrow().highest();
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
            var saturated = Period.total(gauge.atLeast(Gauges.SATURATED, periods));
            gauge.peak(periods)
                    .ifPresent(peak -> uses.add(new ResourceUse(
                            resource,
                            share(gauge.mean(periods)),
                            share(peak.highest()),
                            peak.node().orElseThrow(),
                            saturated)));
        }
        return uses;
    }

    /** Converts a percentage to a fraction with four decimal places. */
    private static double share(double percent) {
        return Math.round(percent * 100) / 1e4;
    }

    /** Returns one entry for each kind of resource that was overloaded. */
    public List<Overload> overloads() {
        var overloads = new ArrayList<Overload>();
        for (var use : resources()) {
            var periods = overloadedPeriods(gauges.of(use.resource()));
            if (!periods.isEmpty() && use.saturated().compareTo(MIN_OVERLOAD_TIME) >= 0) {
                overloads.add(overloadIn(periods, use));
            }
        }
        return overloads;
    }

    private List<Period> overloadedPeriods(Gauge utilization) {
        var periods = new ArrayList<>(utilization.atLeast(SLIGHTLY_OVERLOADED, periodsWithTraffic(wholeRun())));
        periods.removeIf(period -> period.length().compareTo(MIN_OVERLOAD_TIME) < 0);
        periods.addAll(utilization.atLeast(OVERLOADED, wholeRun()));
        return Period.union(periods);
    }

    private List<Period> periodsWithTraffic(List<Period> periods) {
        return backgroundRates.atLeast(Double.MIN_VALUE, periods);
    }

    private Overload overloadIn(List<Period> periods, ResourceUse use) {
        // The traffic may stop at the end of a period, so the last rate is the one just before that.
        var trafficPeriods = periodsWithTraffic(periods).stream()
                .map(period -> new Period(period.from(), period.until().minusNanos(1)))
                .toList();
        return new Overload(
                use.resource(),
                use.node(),
                use.peak(),
                periods.get(0).from(),
                periods.get(periods.size() - 1).until(),
                highest(backgroundRates.peak(periods)),
                highest(backgroundRates.end(trafficPeriods)),
                (long) highest(compactionBacklog.peak(periods)),
                highest(sstablesPerRead.peak(periods)));
    }

    private static double highest(Optional<Gauge.Sample> sample) {
        return sample.map(Gauge.Sample::highest).orElse(0.0);
    }
}
