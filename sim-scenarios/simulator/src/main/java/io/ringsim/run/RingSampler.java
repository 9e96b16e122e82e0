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
    private static final long DRAIN_INTERVAL = 1_000_000_000;

    private final RunningRing ring;
    private final LoadLog load;
    private final Gauges gauges;
    private final BooleanSupplier hasFaultOfRunningNodes;
    private final PlacementLog placement;
    private final SamplingPeriod period;
    private boolean measuresCompaction;
    private final DiskSampler disks;
    private final Map<CustomMetric, MetricPlugin> plugins = new HashMap<>();
    private int endedOperations;
    private final BitSet seenOperations = new BitSet();
    private long sampledEvents = -1;
    private Duration sampledAt = Duration.ZERO;
    private boolean hasHints;
    private long dueAt = Long.MAX_VALUE;

    /** The time of the clock at which the latest changes of the ring are sampled. */
    private long changesDueAt = Long.MAX_VALUE;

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
        ring.traffic().observe(() -> {
            load.sampleAll();
            dueAt = ring.nodes().size() <= NODES_MAX || hasHints || placement.isAnyMemberDown() ? 0 : dueAt;
        });
        ring.steadyState().onChange(this::onChange);
        sample();
    }

    private void onChange() {
        if (ring.nodes().size() <= NODES_MAX && changesDueAt == Long.MAX_VALUE) {
            dueAt = 0;
            changesDueAt = ring.clock().nanos() + DRAIN_INTERVAL;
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
        if (now >= changesDueAt) {
            changesDueAt = Long.MAX_VALUE;
            load.sampleAll();
            sample();
        } else if ((period.poll(now) && mayHaveChanged()) || now >= dueAt) {
            dueAt = Math.max(dueAt, now + DRAIN_INTERVAL);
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
        if (ring.nodes().size() <= NODES_MAX) {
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
            for (int i = seenOperations.nextClearBit(0);
                    i < operations.size();
                    i = seenOperations.nextClearBit(i + 1)) {
                if (operations.get(i).isDone()) {
                    seenOperations.set(i);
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
        boolean isDraining = hasHints && !placement.isAnyMemberDown() && !hasFaultOfRunningNodes.getAsBoolean();
        gauges.drainingHints.add(
                ring.now(), isDraining || (hasHints && ring.traffic().isDeliveringHints()) ? 1 : 0);
        boolean mayDrain =
                hasHints && !placement.isAnyMemberDown() && ring.nodes().size() <= NODES_MAX;
        dueAt = mayDrain ? ring.simulation().clock().nanos() + DRAIN_INTERVAL : Long.MAX_VALUE;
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
