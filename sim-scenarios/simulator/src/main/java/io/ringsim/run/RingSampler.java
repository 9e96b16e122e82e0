package io.ringsim.run;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.history.LoadLog;
import io.ringsim.history.SamplingPeriod;
import io.ringsim.history.UnderReplication;
import io.ringsim.metric.Gauge;
import io.ringsim.metric.Gauges;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.RunningRing;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.sim.MetricPlugin;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.verdict.Warning;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Samples the gauges that describe the state of the ring: disks, backlogs, balance and replicas. It does so periodically,
 * when the ring or its traffic changes, and whenever a metric is read. Sampling does not change the run.
 */
final class RingSampler implements RingObserver {
    /** A sample reads every node, so a larger ring is not sampled at each step and operation. */
    private static final int NODES_MAX = 500;

    /** The interval between samples while hints are being delivered, in nanoseconds. */
    private static final long DRAIN_INTERVAL_NANOS = 1_000_000_000;

    /** The due time of a sample that is not scheduled. */
    private static final long NEVER = Long.MAX_VALUE;

    private final RunningRing ring;
    private final LoadLog load;
    private final Gauges gauges;
    private final BooleanSupplier hasFaultOfRunningNodes;
    private final PlacementLog placement;
    private final SamplingPeriod period;
    private final DiskSampler disks;
    private final Map<CustomMetric, MetricPlugin> plugins = new HashMap<>();

    /** The indexes of the operations whose end the {@link PlacementLog} has been notified of. */
    private final BitSet reportedOperations = new BitSet();

    private int endedOperations;
    private boolean measuresCompaction;
    private boolean hasHints;
    private long sampledEvents = -1;
    private Duration sampledAt = Duration.ZERO;

    /** The time of the clock at which the next sample is due, regardless of the period; 0 for the next turn. */
    private long sampleDueNanos = NEVER;

    /** The time of the clock at which the latest changes of the ring are sampled. */
    private long changesDueNanos = NEVER;

    RingSampler(RunningRing ring, LoadLog load, Gauges gauges, BooleanSupplier hasFaultOfRunningNodes) {
        this.ring = ring;
        this.load = load;
        this.gauges = gauges;
        this.hasFaultOfRunningNodes = hasFaultOfRunningNodes;
        this.placement = new PlacementLog(ring, gauges);
        this.measuresCompaction = !ring.design().tables().isEmpty();
        this.disks = new DiskSampler(ring);
        this.period = new SamplingPeriod(ring);
        ring.observeWork(load::beforeWork);
        ring.traffic().observe(this::onTrafficChange);
        ring.steadyState().onChange(this::onChange);
        sample();
    }

    private boolean isSmallRing() {
        return ring.nodes().size() <= NODES_MAX;
    }

    private void onTrafficChange() {
        load.sampleAll();
        if (isSmallRing() || hasHints || placement.isAnyMemberDown()) {
            sampleDueNanos = 0;
        }
    }

    private void onChange() {
        if (isSmallRing() && changesDueNanos == NEVER) {
            sampleDueNanos = 0;
            changesDueNanos = ring.clock().nanos() + DRAIN_INTERVAL_NANOS;
        }
    }

    /** Keeps the time between two samples at or below a limit, but not below 1 s. */
    void limitPeriod(Duration limit) {
        period.limit(limit);
    }

    /** Takes the last sample of the compaction backlog. */
    void endBacklogs() {
        sample();
        measuresCompaction = false;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            onProcessChanged(now, ring.node(changed.node()));
        } else if (event instanceof Node.Streamed streamed && streamed.event() instanceof RangeStreamer.SessionEnded) {
            onChange();
        }
    }

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        load.beforeWork(node);
        placement.onNodeChanged(node);
        sampleDraining();
    }

    /** Called after each turn of an actor. */
    void afterTurn() {
        long now = ring.clock().nanos();
        load.afterTurn();
        if (now >= changesDueNanos) {
            changesDueNanos = NEVER;
            load.sampleAll();
            sample();
        } else if ((period.poll(now) && mayHaveChanged()) || now >= sampleDueNanos) {
            sampleDueNanos = Math.max(sampleDueNanos, now + DRAIN_INTERVAL_NANOS);
            sample();
        } else if (ring.endedOperations() > endedOperations) {
            sampleAtBoundary();
        }
    }

    /** Declared writes and the compactions of rows fill a disk without any event in the trace. */
    private boolean mayHaveChanged() {
        return ring.trace().events() != sampledEvents
                || ring.design().hasRows()
                || ring.traffic().isActive();
    }

    /** Called when a step starts or an operation ends. */
    void sampleAtBoundary() {
        if (isSmallRing()) {
            sample();
        } else {
            sampleReplicas();
        }
    }

    /** Samples all built-in gauges of the ring's state. */
    void sample() {
        sampleReplicas();
        // Many expectations can read the metrics at one instant.
        long events = ring.simulation().trace().events();
        if (events == sampledEvents && ring.now().equals(sampledAt)) {
            return;
        }
        sampledEvents = events;
        sampledAt = ring.now();
        disks.sample();
        if (measuresCompaction) {
            sampleBacklog(NodeBacklog.COMPACTION_BACKLOG);
        }
        hasHints = sampleBacklog(NodeBacklog.PENDING_HINTS) > 0;
        sampleDraining();
    }

    /** Samples the peaks of the compactions that are left, which could take many hours of virtual time. */
    void finishCompactions() {
        sample();
        disks.finishCompactions();
    }

    private void sampleReplicas() {
        if (ring.endedOperations() > endedOperations) {
            endedOperations = ring.endedOperations();
            var operations = ring.operations();
            for (int i = reportedOperations.nextClearBit(0);
                    i < operations.size();
                    i = reportedOperations.nextClearBit(i + 1)) {
                if (operations.get(i).isDone()) {
                    reportedOperations.set(i);
                    placement.onOperationEnded(operations.get(i));
                }
            }
        }
        placement.update();
    }

    /** Returns the highest value of a node. */
    private double sampleBacklog(NodeBacklog backlog) {
        var tally = new Gauge.Tally();
        ring.nodes().forEach(node -> tally.add(node.id(), (double) node.backlog(backlog)));
        tally.addTo(gauges.of(backlog), ring.now());
        return tally.highest();
    }

    private void sampleDraining() {
        boolean canDeliverHints = hasHints && !placement.isAnyMemberDown();
        boolean isDraining = (canDeliverHints && !hasFaultOfRunningNodes.getAsBoolean())
                || (hasHints && ring.traffic().isDeliveringHints());
        gauges.drainingHints.add(ring.now(), isDraining ? 1 : 0);
        sampleDueNanos =
                canDeliverHints && isSmallRing() ? ring.simulation().clock().nanos() + DRAIN_INTERVAL_NANOS : NEVER;
    }

    /** Samples the metric of a plug-in. */
    void sample(CustomMetric entry, SimulatedRing readOnly) {
        var name = entry.plugin().name();
        double value =
                plugins.computeIfAbsent(entry, any -> entry.plugin().get()).measure(readOnly);
        if (!Double.isFinite(value)) {
            throw CustomMetric.KIND.invalidResult(name, "measured " + value + ", which is not a finite number");
        }
        gauges.ofPlugin(name).add(ring.now(), value);
    }

    Optional<UnderReplication> risk() {
        return placement.risk();
    }

    List<Warning> repairsDue() {
        return placement.repairsDue();
    }

    DiskSampler disks() {
        return disks;
    }
}
