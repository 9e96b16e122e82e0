package io.ringsim.history;

import io.ringsim.history.Limit.Kind;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Measurements.CreditWait;
import io.ringsim.metric.Period;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.TableShape;
import io.ringsim.streaming.Pacer;
import io.ringsim.streaming.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Measures the stream sessions, and finds what has limited each operation. Not thread-safe. */
public final class LimitLog implements RingObserver, NetworkObserver {
    /** A wait is reported if it accounts for at least this fraction of the operation's duration. */
    private static final double MIN_SHARE = 0.2;

    /** The waits of a flow within this time are added up. */
    private static final Duration WAIT_MERGE_WINDOW = Duration.ofSeconds(1);

    private final RingInspector ring;
    private final LoadLog load;
    private final FaultHistory faults;

    /** The latest flow of each receiving end. */
    private final Map<SessionKey, StreamFlow> flows = new LinkedHashMap<>();

    private final Map<String, List<StreamFlow>> flowsByPlan = new HashMap<>();
    private final Map<NodeId, List<StreamFlow>> flowsByNode = new HashMap<>();
    private final List<Measurements.Session> sessions = new ArrayList<>();

    private final List<CreditWait> creditWaits = new ArrayList<>();

    /** The index of each flow's last entry in {@link #creditWaits}. */
    private final Map<Pacer.Flow, Integer> lastWaitIndexes = new HashMap<>();

    LimitLog(RingInspector ring, LoadLog load, FaultHistory faults) {
        this.faults = faults;
        this.ring = ring;
        this.load = load;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (!(event instanceof Node.Streamed streamed)) {
            return;
        }
        var node = streamed.node();
        if (streamed.event() instanceof RangeStreamer.Prepared prepared) {
            // A repair can stream from one peer several times, and the pauses belong to no flow.
            var key = new SessionKey(prepared.plan(), node, prepared.peer());
            flows.computeIfPresent(
                    key, (any, flow) -> flow.hasEnded() ? register(prepared.plan(), flow.successor()) : flow);
            flow(prepared.plan(), node, prepared.peer()).onSessionPrepared();
        } else if (streamed.event() instanceof RangeStreamer.Progress progress) {
            if (progress.direction() == RangeStreamer.Direction.RECEIVED) {
                flow(progress.plan(), node, progress.peer()).onReceived(progress);
            }
        } else if (streamed.event() instanceof RangeStreamer.SessionEnded ended) {
            onSessionEnded(now, node, ended);
        }
    }

    private void onSessionEnded(Duration now, NodeId node, RangeStreamer.SessionEnded ended) {
        var result = ended.result();
        var inbound = flow(ended.plan(), node, result.peer());
        inbound.onSessionEnded(result.bytesReceived());
        flow(ended.plan(), result.peer(), node).onSenderEnded(result.bytesSent());

        sessions.add(new Measurements.Session(
                node,
                inbound.isBetweenDatacenters(),
                new Period(inbound.period().from(), now),
                result.bytesReceived(),
                result.bytesSent(),
                result.retries()));
    }

    @Override
    public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage.File file) {
            flow(file.session().plan(), to, from)
                    .onFileSent(file.table(), file.header().isEntire());
        }
    }

    @Override
    public void onCreditWait(Duration now, Pacer.Flow flow, Duration time) {
        var period = new Period(now.minus(time), now);
        int index = lastWaitIndexes.getOrDefault(flow, -1);
        var last = index < 0 ? null : creditWaits.get(index);
        if (last != null && now.minus(last.period().from()).compareTo(WAIT_MERGE_WINDOW) <= 0) {
            var mergedPeriod = new Period(last.period().from(), now);
            creditWaits.set(index, new CreditWait(flow.from(), mergedPeriod, last.seconds() + period.seconds()));
        } else {
            lastWaitIndexes.put(flow, creditWaits.size());
            creditWaits.add(new CreditWait(flow.from(), period, period.seconds()));
        }
    }

    /** Returns an unmodifiable view of the waits of all senders for credit. */
    public List<CreditWait> creditWaits() {
        return Collections.unmodifiableList(creditWaits);
    }

    private StreamFlow flow(String plan, NodeId receiver, NodeId sender) {
        return flows.computeIfAbsent(
                new SessionKey(plan, receiver, sender),
                any -> register(plan, new StreamFlow(ring, load, ring.node(sender), ring.node(receiver))));
    }

    private StreamFlow register(String plan, StreamFlow flow) {
        flowsByPlan.computeIfAbsent(plan, none -> new ArrayList<>()).add(flow);
        for (var node : flow.nodes()) {
            flowsByNode.computeIfAbsent(node.id(), none -> new ArrayList<>()).add(flow);
        }
        return flow;
    }

    /** Returns the sessions as each of their ends reports them: those that have ended, and then the bytes of the others. */
    public List<Measurements.Session> sessions() {
        var allSessions = new ArrayList<>(sessions);
        flows.values().forEach(flow -> flow.addUnreported(allSessions));
        return allSessions;
    }

    /** Returns what an operation has spent its time on, the longest part first. Its longest flow stands for all. */
    List<Limit> limitsOf(TrackedOperation operation, RunResult.OperationRun run) {
        var duration = run.ended().minus(run.started());
        var operationFlows = flowsWithData(run);
        var streamingTime = Period.total(
                Period.union(operationFlows.stream().map(StreamFlow::period).toList()));

        var limits = new ArrayList<>(limitsOutsideStreaming(operation, duration.minus(streamingTime)));
        limits.removeIf(limit -> !isSignificant(limit.time(), duration));
        if (!operationFlows.isEmpty()) {
            limits.addAll(streamingLimits(operationFlows, streamingTime, duration));
        }

        // In Cassandra, streaming_connections_per_host is missing before 4.0, and adds no threads since then.
        boolean fetchesRanges = operation.has(Effect.JOINS) || operation.is(Rebuild.class);
        if (fetchesRanges && ring.settings().operations().rules().has(Improvement.OWN_STREAM_PROTOCOL)) {
            limits.replaceAll(Limit::withConnections);
        }
        limits.sort(Comparator.comparing(Limit::time).reversed());
        return limits;
    }

    private List<StreamFlow> flowsWithData(RunResult.OperationRun run) {
        return run.sessions().stream()
                .map(RunResult.SessionRun::plan)
                .distinct()
                .flatMap(plan -> flowsByPlan.getOrDefault(plan, List.of()).stream())
                .filter(StreamFlow::hasData)
                .toList();
    }

    /** Splits the time in which an operation did not stream into its fixed delay and its other work. */
    private List<Limit> limitsOutsideStreaming(TrackedOperation operation, Duration time) {
        var fixedDelay = operation
                .request(Request.class)
                .map(request -> request.fixedDelay(ring.settings().operations()))
                .orElse(Duration.ZERO);
        var waitTime = Collections.min(List.of(fixedDelay, time));
        return List.of(
                new Limit(delayKindOf(operation, fixedDelay), operation.node(), 0, waitTime),
                workOf(operation).lasting(time.minus(waitTime)));
    }

    private List<Limit> streamingLimits(List<StreamFlow> operationFlows, Duration streamingTime, Duration duration) {
        var longestFlow = Collections.max(
                operationFlows, Comparator.comparing(flow -> flow.period().length()));
        var competingFlows = new LinkedHashSet<>(operationFlows);
        longestFlow.nodes().forEach(node -> competingFlows.addAll(flowsByNode.getOrDefault(node.id(), List.of())));

        var limits = new ArrayList<Limit>();
        var stall = longestFlow.stall(competingFlows, faults.all());
        stall.ifPresent(limits::add);
        var stallTime = stall.map(Limit::time).orElse(Duration.ZERO);

        var flowLimits = longestFlow.limits(competingFlows, stallTime);
        // Even a short stream shows what would limit more data.
        if (flowLimits.get(0).kind() != Kind.SESSION_OVERHEAD || isSignificant(streamingTime, duration)) {
            flowLimits.forEach(limit -> limits.add(limit.lasting(streamingTime.minus(stallTime))));
        }
        return limits;
    }

    private static boolean isSignificant(Duration part, Duration whole) {
        return part.toNanos() > MIN_SHARE * whole.toNanos();
    }

    private Kind delayKindOf(TrackedOperation operation, Duration delay) {
        var settings = ring.settings().operations();
        if (operation.is(Replace.class)
                && settings.replaceDelay().multipliedBy(2).compareTo(delay) > 0) {
            return Kind.REPLACE_DELAY;
        }
        if (operation.has(Effect.JOINS) && !settings.gossipSettleWait().isZero()) {
            return Kind.JOIN_DELAYS;
        }
        return delay.compareTo(settings.ringDelay()) >= 0 ? Kind.RING_DELAY : Kind.FIXED_DELAY;
    }

    /** Returns what an operation does while it neither streams nor waits for a fixed time. */
    private Limit workOf(TrackedOperation operation) {
        var id = operation.node();
        if (operation.is(Cleanup.class)) {
            return limitOfCleanup(ring.node(id), operation.started());
        }
        if (operation.isRestart()) {
            return new Limit(Kind.DOWNTIME, id, 0, Duration.ZERO);
        }
        var kind = operation.is(Repair.class) ? Kind.VALIDATION : Kind.COORDINATION;
        return new Limit(kind, id, 0, Duration.ZERO);
    }

    /** Returns the slowest of the throttle, the disk, and the cores of the one or two threads. */
    private Limit limitOfCleanup(NodeInspector node, Duration started) {
        long bytes = Math.max(1, node.sizedDisk().store().bytes());
        long throttle = node.tuningAt(started).engine().compaction().throughput();
        long cpuNanos = cleanupCpuNanos(ring, node, TableShape::rewriteCost);
        long diskNanos = node.settings().storage().copyNanos(bytes);
        if (DiskQueue.nanosFor(bytes, throttle) > Math.max(cpuNanos, diskNanos)) {
            return new Limit(Kind.COMPACTION_THROTTLE, node.id(), throttle, Duration.ZERO);
        }
        return new Limit(cpuNanos > diskNanos ? Kind.CLEANUP_CORES : Kind.DISK_COPY, node.id(), 0, Duration.ZERO);
    }

    /** Returns the time that two threads take to rewrite a node's tables. Each SSTable has one thread. */
    public static long cleanupCpuNanos(
            RingInspector ring, NodeInspector node, ToDoubleFunction<TableShape> rewriteCost) {
        double nanos = 0;
        for (var table : node.sizedDisk().store().tables().values()) {
            long bytes = Math.max(table.largestBytes(), table.bytes() / 2);
            nanos += rewriteCost.applyAsDouble(ring.disks().shapeOf(table.id()))
                    * node.settings().costs().rewriteNanos(bytes);
        }
        return (long) nanos;
    }
}
