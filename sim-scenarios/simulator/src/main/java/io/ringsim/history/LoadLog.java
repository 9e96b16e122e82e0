package io.ringsim.history;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RunningRing;
import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeResource;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Samples the utilization of each node's CPU, disk and network interface, and its backlogs. */
@SuppressWarnings("EnumOrdinal")
final class LoadLog {
    private static final long FIRST_PERIOD = TimeUnit.SECONDS.toNanos(1);

    /** The sampling period doubles after this many samples, since a chart of a long run needs no finer resolution. */
    private static final int SAMPLES_PER_PERIOD = 128;

    /** A sample reads every node, so the period of a ring with more than 500 nodes doubles sooner. */
    private static final int NODE_SAMPLES_PER_PERIOD = 500 * SAMPLES_PER_PERIOD;

    private static final double SATURATED = 0.98;

    /** The last sample of one node. The arrays are indexed by resource or backlog. */
    private static final class Latest {
        private final long[] demand = new long[NodeResource.values().length];
        private final long[] percent = new long[demand.length];
        private final long[] backlog = new long[NodeBacklog.values().length];
    }

    /** The samples of one kind of resource. */
    private static final class Meter {
        private final NodeResource resource;

        private double used;
        private double offered;
        private double peak;
        private @Nullable NodeId busiest;
        private final BusyTime saturated = new BusyTime();

        Meter(NodeResource resource) {
            this.resource = resource;
        }

        /** Samples the utilization of a node in an interval, and returns whether its percentage has changed. */
        boolean sample(RingNode node, Latest latest, long from, long to) {
            int index = resource.ordinal();
            long total = node.demandNanos(resource);
            long nanos = Math.max(0, total - latest.demand[index]); // a new disk counts from 0
            latest.demand[index] = total;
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
            long previous = latest.percent[index];
            latest.percent[index] = Math.round(100 * Math.min(1, share));
            return latest.percent[index] != previous;
        }
    }

    /** The samples of one kind of backlog. */
    private static final class Gauge {
        private final NodeBacklog backlog;

        private long peak;
        private @Nullable NodeId highest;

        Gauge(NodeBacklog backlog) {
            this.backlog = backlog;
        }

        /** Returns whether the node's value has changed. */
        boolean sample(RingNode node, Latest latest) {
            long size = node.backlog(backlog);
            if (highest == null || size > peak) {
                peak = size;
                highest = node.id();
            }
            long previous = of(latest);
            latest.backlog[backlog.ordinal()] = size;
            return size != previous;
        }

        long of(Latest latest) {
            return latest.backlog[backlog.ordinal()];
        }
    }

    private final Consumer<RunEvent> events;
    private final RunningRing ring;
    private final VirtualClock clock;
    private final List<Meter> meters =
            Stream.of(NodeResource.values()).map(Meter::new).toList();
    private final Map<NodeId, Latest> byNode = new LinkedHashMap<>();
    private final Gauge compaction = new Gauge(NodeBacklog.COMPACTION_BACKLOG);
    private final Gauge hints = new Gauge(NodeBacklog.PENDING_HINTS);
    private long period = FIRST_PERIOD;
    private int samples;
    private long sampledAt;
    private double backgroundRate;

    /** The number of events at the last sample if that found all resources unused, otherwise -1. */
    private long idleAtEvents = -1;

    LoadLog(Consumer<RunEvent> events, RunningRing ring) {
        this.events = events;
        this.ring = ring;
        this.clock = ring.simulation().clock();
        this.sampledAt = clock.nanos();
    }

    /** Takes a sample if one is due. */
    void afterTurn() {
        long now = clock.nanos();
        boolean isDue = now >= sampledAt + period;
        double rate = ring.traffic().requestRate();
        if (rate != backgroundRate
                && (isDue || rate == 0 || backgroundRate == 0)) { // a start or a stop does not wait for a sample
            backgroundRate = rate;
            events.accept(new RunEvent.BackgroundRate(ring.now(), rate));
        }
        if (isDue) {
            sampleAll(now);
            sampledAt = now;
            if (++samples
                    >= Math.min(
                            SAMPLES_PER_PERIOD,
                            NODE_SAMPLES_PER_PERIOD / ring.nodes().size())) {
                samples = 0;
                period *= 2;
            }
        }
    }

    /** Reads no node if all resources were unused at the last sample, and nothing has happened since. */
    private void sampleAll(long now) {
        long eventCount = ring.simulation().trace().events();
        if (eventCount == idleAtEvents && backgroundRate == 0) {
            meters.forEach(meter ->
                    meter.offered += (double) (now - sampledAt) * ring.nodes().size());
        } else {
            double before = totalUsed();
            ring.nodes().forEach(node -> sample(node, now));
            idleAtEvents = totalUsed() == before ? eventCount : -1;
        }
    }

    private double totalUsed() {
        return meters.stream().mapToDouble(meter -> meter.used).sum();
    }

    private void sample(RingNode node, long now) {
        var latest = byNode.computeIfAbsent(node.id(), any -> new Latest());
        boolean hasChanged = false;
        for (var meter : meters) {
            hasChanged |= meter.sample(node, latest, sampledAt, now);
        }
        if (hasChanged) {
            var shares = latest.percent;
            long millis = TimeUnit.NANOSECONDS.toMillis(now - sampledAt);
            events.accept(new RunEvent.Utilization(
                    ring.now(), node.id(), millis, shares[0], shares[1], shares[2], shares[3]));
        }
        boolean hasCompactionChanged = compaction.sample(node, latest);
        if (hints.sample(node, latest) || hasCompactionChanged) {
            events.accept(new RunEvent.Backlog(ring.now(), node.id(), compaction.of(latest), hints.of(latest)));
        }
    }

    /** Returns one entry for each backlog that was sampled. Compaction is measured only under background traffic. */
    List<BacklogSize> backlogs() {
        boolean hasTraffic = ring.design().tables().stream()
                .anyMatch(table -> !table.traffic().isIdle());
        return (hasTraffic ? Stream.of(compaction, hints) : Stream.of(hints))
                .flatMap(gauge -> Stream.ofNullable(gauge.highest)
                        .map(node -> new BacklogSize(
                                gauge.backlog,
                                gauge.peak,
                                node,
                                byNode.values().stream()
                                        .mapToLong(gauge::of)
                                        .max()
                                        .orElseThrow())))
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
