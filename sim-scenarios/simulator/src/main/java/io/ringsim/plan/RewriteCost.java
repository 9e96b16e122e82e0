package io.ringsim.plan;

import io.ringsim.history.LimitLog;
import io.ringsim.metric.Period;
import io.ringsim.operation.Cleanup;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.TableShape;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.streaming.StreamProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The two ends of the uncertain CPU time to rewrite rows, which decide a plan's low and high duration. Unknown rows span
 * the recorded 102 to 8 MiB per CPU-second. Known rows span a factor of two each way, for other CPUs.
 */
enum RewriteCost {
    LOW(40.0 / 102, 0.5),
    HIGH(40.0 / 8, 2);

    static final String NOTE =
            "low and high vary the CPU time to rewrite rows: from 102 to 8 MiB/s for each thread or, given tablestats, by a factor of 2";

    /** The files that one node has sent to another. */
    record Flow(NodeId from, NodeId to, List<StreamMessage.File> files) {}

    private final double ofUnknownRows;
    private final double factor;

    RewriteCost(double ofUnknownRows, double factor) {
        this.ofUnknownRows = ofUnknownRows;
        this.factor = factor;
    }

    /** Returns the {@link TableShape#rewriteCost} of a table at this end. */
    double of(TableShape shape) {
        return shape.knowsRewriteCost() ? factor * shape.rewriteCost() : ofUnknownRows;
    }

    /** Returns how much longer a step takes at this end: the change of the time that its busiest resource needs. */
    Duration delayOf(Plan step, List<Flow> flows, RingInspector ring) {
        double simulatedNanos =
                (double) Period.total(Period.union(step.dataPeriods())).toNanos();
        double variedNanos = busiestNanos(step, flows, ring, this::of);
        double likelyNanos = busiestNanos(step, flows, ring, TableShape::rewriteCost);
        // A cleanup may rewrite only some SSTables, and so take less than the estimate.
        double scale = Math.min(1, simulatedNanos / Math.max(1, likelyNanos));
        return Duration.ofNanos((long)
                (this == LOW
                        ? scale * (variedNanos - likelyNanos)
                        : Math.max(0, scale * variedNanos - simulatedNanos)));
    }

    private static double busiestNanos(
            Plan step, List<Flow> flows, RingInspector ring, ToDoubleFunction<TableShape> cost) {
        return step.operation().is(Cleanup.class)
                ? cleanupNanos(step, ring, cost)
                : streamingNanos(step, flows, ring, cost);
    }

    private static double cleanupNanos(Plan step, RingInspector ring, ToDoubleFunction<TableShape> cost) {
        var node = ring.node(step.node());
        long throttle =
                node.tuningAt(step.run().started()).engine().compaction().throughput();
        return (double) Math.max(
                LimitLog.cleanupCpuNanos(ring, node, cost),
                DiskQueue.nanosFor(node.sizedDisk().store().bytes(), throttle));
    }

    /** Returns the longest time that a receiving thread, or the CPU, throttle or disk of any node, needs for the flows. */
    private static double streamingNanos(
            Plan step, List<Flow> flows, RingInspector ring, ToDoubleFunction<TableShape> cost) {
        var cpuNanos = new TreeMap<NodeId, Double>();
        var throttleNanos = new TreeMap<NodeId, Double>();
        var diskNanos = new TreeMap<NodeId, Double>();
        var times = new ArrayList<>(List.of(0.0));
        for (var flow : flows) {
            var receiver = ring.node(flow.to).settings();
            var receiveNanos = new DoubleSummaryStatistics();
            for (var file : flow.files) {
                var header = file.header();
                double rewriteCost = cost.applyAsDouble(ring.disks().shapeOf(file.table()));
                var limits = ring.node(flow.from)
                        .tuningAt(step.run().started())
                        .streaming()
                        .throughput();
                long throttle = (header.isEntire() ? limits.entire().orElse(limits) : limits).outbound();
                receiveNanos.accept(
                        (double) receiver.costs().receiveNanos(header.bytes(), header.isEntire(), rewriteCost));
                throttleNanos.merge(flow.from, (double) DiskQueue.nanosFor(header.bytes(), throttle), Double::sum);
                diskNanos.merge(
                        flow.to,
                        (double) DiskQueue.nanosFor(
                                header.bytes(), receiver.storage().writeBytesPerSecond()),
                        Double::sum);
            }

            boolean hasThreadPerFile = receiver.streaming().protocol() == StreamProtocol.V4_1;
            times.add(hasThreadPerFile ? receiveNanos.getMax() : receiveNanos.getSum());
            for (var node : hasThreadPerFile ? List.of(flow.from, flow.to) : List.of(flow.to)) {
                cpuNanos.merge(
                        node,
                        receiveNanos.getSum()
                                / ring.node(node).settings().costs().cores(),
                        Double::sum);
            }
        }
        List.of(cpuNanos, throttleNanos, diskNanos).forEach(byNode -> times.addAll(byNode.values()));
        return Collections.max(times);
    }
}
