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
 * The two ends of the range of the CPU time that rewriting rows can take. They determine a plan's low and high duration.
 *
 * <p>If a table's rows are unknown, the range covers the rates that were recorded on real nodes: from 102 down to 8 MiB
 * per CPU-second, where a cost of 1 stands for 40 MiB. If the rows are known, the range is a factor of two in each
 * direction, to allow for faster and slower CPUs.
 */
enum RewriteCost {
    LOW(40.0 / 102, 0.5),
    HIGH(40.0 / 8, 2);

    static final String NOTE =
            "low and high vary the CPU time to rewrite rows: from 102 to 8 MiB/s for each thread or, given tablestats, by a factor of 2";

    /** The files that one node has sent to another. */
    record Flow(NodeId from, NodeId to, List<StreamMessage.File> files) {}

    private final double costOfUnknownRows;
    private final double factorForKnownRows;

    RewriteCost(double costOfUnknownRows, double factorForKnownRows) {
        this.costOfUnknownRows = costOfUnknownRows;
        this.factorForKnownRows = factorForKnownRows;
    }

    /** Returns the {@link TableShape#rewriteCost} of a table at this end. */
    double costOf(TableShape shape) {
        return shape.isRewriteCostKnown() ? factorForKnownRows * shape.rewriteCost() : costOfUnknownRows;
    }

    /**
     * Estimates how much longer a step takes at this end of the range, from the time that its busiest resource needs. The
     * result is negative if the step gets faster.
     */
    Duration delayOf(Plan step, List<Flow> flows, RingInspector ring) {
        double simulatedNanos =
                (double) Period.totalLength(Period.union(step.dataPeriods())).toNanos();
        double variedNanos = busiestNanos(step, flows, ring, this::costOf);
        double likelyNanos = busiestNanos(step, flows, ring, TableShape::rewriteCost);
        // A cleanup may rewrite only some SSTables, and so take less than the estimate.
        double scale = Math.min(1, simulatedNanos / Math.max(1, likelyNanos));
        double delayNanos =
                this == LOW ? scale * (variedNanos - likelyNanos) : Math.max(0, scale * variedNanos - simulatedNanos);
        return Duration.ofNanos((long) delayNanos);
    }

    private static double busiestNanos(
            Plan step, List<Flow> flows, RingInspector ring, ToDoubleFunction<TableShape> cost) {
        return step.operation().hasRequestType(Cleanup.class)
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
        var resourceNanos = new ArrayList<>(List.of(0.0));
        for (var flow : flows) {
            var receiver = ring.node(flow.to).settings();
            var receiveNanos = new DoubleSummaryStatistics();
            for (var file : flow.files) {
                var header = file.header();
                double rewriteCost = cost.applyAsDouble(ring.disks().shapeOf(file.table()));
                long throttle = outboundThrottle(ring, flow.from, step.run().started(), file);
                long writeRate = receiver.storage().writeBytesPerSecond();
                double nanos = (double) receiver.costs().receiveNanos(header.bytes(), header.isEntire(), rewriteCost);
                int count = header.sstableCount();
                receiveNanos.combine(new DoubleSummaryStatistics(count, nanos / count, nanos / count, nanos));
                throttleNanos.merge(flow.from, (double) DiskQueue.nanosFor(header.bytes(), throttle), Double::sum);
                diskNanos.merge(flow.to, (double) DiskQueue.nanosFor(header.bytes(), writeRate), Double::sum);
            }

            // With a thread per file, a flow takes as long as its slowest file, and both ends pay for the CPU time.
            boolean hasThreadPerFile = receiver.streaming().protocol() == StreamProtocol.V4_1;
            resourceNanos.add(hasThreadPerFile ? receiveNanos.getMax() : receiveNanos.getSum());
            for (var node : hasThreadPerFile ? List.of(flow.from, flow.to) : List.of(flow.to)) {
                double nanosPerCore = receiveNanos.getSum()
                        / ring.node(node).settings().costs().cores();
                cpuNanos.merge(node, nanosPerCore, Double::sum);
            }
        }
        List.of(cpuNanos, throttleNanos, diskNanos).forEach(byNode -> resourceNanos.addAll(byNode.values()));
        return Collections.max(resourceNanos);
    }

    /** Returns the sender's limit for a file in bytes per second. Entire SSTables can have a separate limit. */
    private static long outboundThrottle(RingInspector ring, NodeId sender, Duration at, StreamMessage.File file) {
        var limits = ring.node(sender).tuningAt(at).streaming().throughput();
        return (file.header().isEntire() ? limits.entire().orElse(limits) : limits).outbound();
    }
}
