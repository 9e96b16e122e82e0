package io.ringsim.scenario.log;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.sim.NodeBacklog;
import io.ringsim.sim.NodeResource;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Samples the utilization of each node's CPU, disk and network interface, and its backlogs. */
final class LoadLog {
    private static final long FIRST_PERIOD = TimeUnit.SECONDS.toNanos(1);

    /** The sampling period doubles after this many samples, since a chart of a long run needs no finer resolution. */
    private static final int SAMPLES_PER_PERIOD = 128;

    private static final double SATURATED = 0.98;
    private static final List<Long> IDLE = List.of(0L, 0L, 0L, 0L);

    /** The samples of one kind of resource. */
    private static final class Meter {
        private final NodeResource resource;
        private final Map<NodeId, Long> demand = new HashMap<>();
        private double used;
        private double offered;
        private double peak;
        private @Nullable NodeId busiest;
        private final BusyTime saturated = new BusyTime();

        Meter(NodeResource resource) {
            this.resource = resource;
        }

        /** Returns the utilization of a node in an interval, in percent. */
        long sample(SimulatedNode node, long from, long to) {
            long total = node.demandNanos(resource);
            long nanos = Math.max(0, total - demand.getOrDefault(node.id(), 0L)); // a new disk counts from 0
            demand.put(node.id(), total);
            double share = (double) nanos / (to - from);
            used += (double) nanos;
            offered += (double) (to - from);
            if (busiest == null || share > peak) {
                peak = share;
                busiest = node.id();
            }
            if (share >= SATURATED) {
                saturated.add(from, to);
            }
            return Math.round(100 * Math.min(1, share));
        }
    }

    /** The samples of one kind of backlog. */
    private static final class Gauge {
        private final NodeBacklog backlog;
        private final Map<NodeId, Long> latest = new TreeMap<>();
        private long peak;
        private @Nullable NodeId highest;

        Gauge(NodeBacklog backlog) {
            this.backlog = backlog;
        }

        /** Returns whether the node's value has changed. */
        boolean sample(SimulatedNode node) {
            long size = node.backlog(backlog);
            if (highest == null || size > peak) {
                peak = size;
                highest = node.id();
            }
            long previous = of(node.id());
            latest.put(node.id(), size);
            return size != previous;
        }

        long of(NodeId node) {
            return latest.getOrDefault(node, 0L);
        }
    }

    private final Consumer<RunEvent> events;
    private final SimulatedRing ring;
    private final VirtualClock clock;
    private final List<Meter> meters =
            Stream.of(NodeResource.values()).map(Meter::new).toList();
    private final Map<NodeId, List<Long>> reported = new HashMap<>();
    private final Gauge compaction = new Gauge(NodeBacklog.COMPACTION_BACKLOG);
    private final Gauge hints = new Gauge(NodeBacklog.PENDING_HINTS);
    private long period = FIRST_PERIOD;
    private int samples;
    private long sampledAt;
    private double backgroundRate;

    LoadLog(Consumer<RunEvent> events, SimulatedRing ring) {
        this.events = events;
        this.ring = ring;
        this.clock = ring.simulation().clock();
        this.sampledAt = clock.nanos();
    }

    /** Takes a sample if one is due. */
    void afterTurn() {
        long now = clock.nanos();
        boolean isDue = now >= sampledAt + period;
        double rate = ring.backgroundRate();
        if (rate != backgroundRate
                && (isDue || rate == 0 || backgroundRate == 0)) { // a start or a stop does not wait for a sample
            backgroundRate = rate;
            events.accept(new RunEvent.BackgroundRate(ring.now(), rate));
        }
        if (isDue) {
            ring.nodes().forEach(node -> sample(node, now));
            sampledAt = now;
            if (++samples % SAMPLES_PER_PERIOD == 0) {
                period *= 2;
            }
        }
    }

    private void sample(SimulatedNode node, long now) {
        var shares =
                meters.stream().map(meter -> meter.sample(node, sampledAt, now)).toList();
        if (!shares.equals(reported.getOrDefault(node.id(), IDLE))) {
            reported.put(node.id(), shares);
            long millis = TimeUnit.NANOSECONDS.toMillis(now - sampledAt);
            events.accept(new RunEvent.Utilization(
                    ring.now(), node.id(), millis, shares.get(0), shares.get(1), shares.get(2), shares.get(3)));
        }
        boolean hasCompactionChanged = compaction.sample(node);
        if (hints.sample(node) || hasCompactionChanged) {
            events.accept(new RunEvent.Backlog(ring.now(), node.id(), compaction.of(node.id()), hints.of(node.id())));
        }
    }

    /** Returns one entry for each backlog that was sampled. Compaction is measured only under background traffic. */
    List<BacklogSize> backlogs() {
        boolean hasTraffic = ring.design().tables().stream()
                .anyMatch(table -> !table.traffic().isIdle());
        return (hasTraffic ? Stream.of(compaction, hints) : Stream.of(hints))
                .flatMap(gauge -> Stream.ofNullable(gauge.highest)
                        .map(node -> new BacklogSize(
                                gauge.backlog, gauge.peak, node, Collections.max(gauge.latest.values()))))
                .toList();
    }

    /** Returns one entry for each kind of resource, or none if the run was too short for a sample. */
    List<ResourceUse> summary() {
        return meters.stream()
                .flatMap(meter -> Stream.ofNullable(meter.busiest)
                        .map(node -> new ResourceUse(
                                meter.resource,
                                rounded(meter.used / meter.offered),
                                rounded(meter.peak),
                                node,
                                Duration.ofNanos(meter.saturated.totalAt(sampledAt)))))
                .toList();
    }

    private static double rounded(double share) {
        return Math.round(share * 1e4) / 1e4;
    }
}
