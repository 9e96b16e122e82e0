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
import io.ringsim.process.StreamLedger;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.SessionRecord;
import io.ringsim.storage.StreamableFile;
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
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the stream sessions and the waits of their senders for credit, and finds the resources and waits that have
 * determined the duration of each operation. Not thread-safe.
 */
public final class LimitLog implements RingObserver, NetworkObserver {
    /** A wait is reported if it accounts for at least this fraction of the operation's duration. */
    private static final double MIN_SHARE = 0.2;

    /** The credit waits of one stream that end within this time of the start of the first are stored as one entry. */
    private static final Duration WAIT_MERGE_WINDOW = Duration.ofSeconds(1);

    private final RingInspector ring;
    private final LoadLog load;
    private final FaultHistory faults;

    /** The latest flow for each plan, receiver and sender. The node of a key is the receiver. */
    private final Map<SessionKey, StreamFlow> flows = new LinkedHashMap<>();

    private final Map<String, List<StreamFlow>> flowsByPlan = new HashMap<>();
    private final Map<NodeId, List<StreamFlow>> flowsByNode = new HashMap<>();

    private final List<CreditWait> creditWaits = new ArrayList<>();

    /** The index of each flow's last entry in {@link #creditWaits}. */
    private final Map<Pacer.Flow, Integer> lastWaitIndexes = new HashMap<>();

    /** The times at which a fill began to wait for the writes in progress. */
    private final List<Duration> fillTimes = new ArrayList<>();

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
            onSessionPrepared(prepared.session().id());
        } else if (streamed.event() instanceof RangeStreamer.Progress progress) {
            if (progress.direction() == RangeStreamer.Direction.RECEIVED) {
                getOrCreateFlow(progress.plan(), node, progress.peer()).onReceived(progress);
            }
        } else if (streamed.event() instanceof RangeStreamer.SessionEnded ended) {
            getOrCreateFlow(ended.plan(), node, ended.peer())
                    .onSessionEnded(ended.session().failure().isPresent());
        }
    }

    private void onSessionPrepared(SessionRecord.Id id) {
        // A repair can stream from one peer several times. Each time gets a new flow, so that the pauses in between do
        // not count as streaming time.
        var key = SessionKey.of(id);
        var previousFlow = flows.get(key);
        if (previousFlow != null && id.attempt() > 0 && isOnlyPreparedEnd(id)) {
            previousFlow.endUnreportedSessions();
        }
        if (previousFlow != null && previousFlow.hasEnded()) {
            flows.put(key, register(id.plan(), previousFlow.successor()));
        }
        getOrCreateFlow(id.plan(), id.node(), id.peer()).onSessionPrepared();
    }

    private boolean isOnlyPreparedEnd(SessionRecord.Id id) {
        return ring.streams().openEnds().stream()
                .filter(end -> end.preparedAt().isPresent())
                .map(end -> end.record().id())
                .allMatch(other -> other.equals(id) || !SessionKey.of(other).equals(SessionKey.of(id)));
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage.File file) {
            getOrCreateFlow(file.session().plan(), to, from)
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

    @Override
    public void beforeFill(NodeId node, Recovery.BeginFill fill) {
        fillTimes.add(ring.now());
    }

    /** Returns an unmodifiable view of the waits of all senders for credit. */
    public List<CreditWait> creditWaits() {
        return Collections.unmodifiableList(creditWaits);
    }

    private StreamFlow getOrCreateFlow(String plan, NodeId receiver, NodeId sender) {
        return flows.computeIfAbsent(
                new SessionKey(plan, receiver, sender),
                any -> register(plan, new StreamFlow(ring, load, ring.node(sender), ring.node(receiver))));
    }

    private StreamFlow register(String plan, StreamFlow flow) {
        flowsByPlan.computeIfAbsent(plan, any -> new ArrayList<>()).add(flow);
        for (var node : flow.nodes()) {
            flowsByNode.computeIfAbsent(node.id(), any -> new ArrayList<>()).add(flow);
        }
        return flow;
    }

    /** Returns one entry for each end of a session that has been prepared, or has ended. */
    public List<Measurements.Session> sessions() {
        return ring.streams().ends().stream()
                .filter(end -> end.endedAt().isPresent() || end.preparedAt().isPresent())
                .map(this::measure)
                .toList();
    }

    private Measurements.Session measure(StreamLedger.End end) {
        var session = end.record();
        var until = end.endedAt().orElseGet(ring::now);
        return new Measurements.Session(
                session.id().node(),
                !StreamFlow.isSameDatacenter(
                        ring.node(session.id().node()), ring.node(session.id().peer())),
                new Period(end.preparedAt().orElse(until), until),
                session.received().bytes(),
                session.sent().bytes(),
                session.retries(),
                session.sent().durableFiles() + session.received().durableFiles(),
                Stream.of(session.sent(), session.received())
                        .flatMap(side -> side.files().stream())
                        .filter(file ->
                                file.isDurable() && file.components() > StreamableFile.sstableCountOf(file.sstable()))
                        .mapToInt(SessionRecord.File::components)
                        .sum(),
                session.failure().isPresent(),
                session.id().node().equals(session.id().initiator()),
                newlyReused(session, record -> record.received().reusedBytes()),
                (int) newlyReused(session, SessionRecord::reusedFiles));
    }

    /** Returns what a session has reused beyond its predecessors, so that a further break does not count that again. */
    private long newlyReused(SessionRecord session, ToLongFunction<SessionRecord> reused) {
        long earlier = IntStream.range(0, session.id().attempt())
                .mapToObj(attempt -> ring.streams().end(session.id().withAttempt(attempt)))
                .flatMap(Optional::stream)
                .mapToLong(end -> reused.applyAsLong(end.record()))
                .max()
                .orElse(0);
        return Math.max(0, reused.applyAsLong(session) - earlier);
    }

    /**
     * Returns what an operation has spent its time on, the longest part first. The limits of the operation's longest
     * flow are taken as those of its whole streaming time.
     */
    List<Limit> limitsOf(TrackedOperation operation, RunResult.OperationRun run) {
        var duration = run.ended().minus(run.started());
        var operationFlows = flowsWithData(run);
        var streaming =
                Period.union(operationFlows.stream().map(StreamFlow::period).toList());
        var streamingTime = Period.totalLength(streaming);
        var waits = waitsOfBrokenStreams(run, streaming);
        var otherTime = waits.stream().map(Limit::time).reduce(duration.minus(streamingTime), Duration::minus);
        var limits = new ArrayList<>(limitsOutsideStreaming(operation, otherTime, streaming));
        limits.addAll(waits);
        limits.removeIf(limit -> !isSignificant(limit.time(), duration));
        if (!operationFlows.isEmpty()) {
            limits.addAll(streamingLimits(operationFlows, streamingTime, duration));
        }

        // More connections are a remedy only with RingSim's own stream protocol. Cassandra has no
        // streaming_connections_per_host before 4.0, and from 4.0 on that setting adds no receiving threads.
        boolean fetchesRanges = operation.hasEffect(Effect.JOINS) || operation.hasRequestType(Rebuild.class);
        if (fetchesRanges && ring.settings().operations().rules().has(Improvement.OWN_STREAM_PROTOCOL)) {
            limits.replaceAll(Limit::withConnectionsAsRemedy);
        }
        return Limit.sum(limits);
    }

    /** Splits the time that failed sessions have cost into the wait for their successors and the stall before it. */
    private List<Limit> waitsOfBrokenStreams(RunResult.OperationRun run, List<Period> streaming) {
        var last = run.sessions().stream()
                .filter(session -> session.attempt() > 0)
                .max(Comparator.comparing(RunResult.SessionRun::started));
        if (last.isEmpty()) {
            return findFailedSessionStall(run, streaming).stream().toList();
        }
        var outages = outagesOf(run);
        var wait = Limit.of(Kind.RESUMPTION, last.get().peer()).withTime(lengthOutside(outages, streaming));
        var explained =
                Period.union(Stream.concat(streaming.stream(), outages.stream()).toList());
        return Stream.concat(Stream.of(wait), findFailedSessionStall(run, explained).stream())
                .toList();
    }

    /** Returns the parts of an operation between the break of a session and the handshake or failure of its successor. */
    private List<Period> outagesOf(RunResult.OperationRun run) {
        var plans = run.sessions().stream().map(RunResult.SessionRun::plan).collect(Collectors.toSet());
        var outages = new ArrayList<Period>();
        for (var end : ring.streams().ends()) {
            var id = end.record().id();
            if (id.attempt() > 0 && id.node().equals(id.initiator()) && plans.contains(id.plan())) {
                var until = end.preparedAt().or(end::endedAt).orElseGet(ring::now);
                ring.streams()
                        .end(id.withAttempt(id.attempt() - 1))
                        .flatMap(StreamLedger.End::endedAt)
                        .ifPresent(brokenAt -> outages.add(new Period(brokenAt, until)));
            }
        }
        return Period.intersect(Period.union(outages), List.of(new Period(run.started(), run.ended())));
    }

    /** Returns the time in which an operation had no stream but those that were going to fail. */
    private static Optional<Limit> findFailedSessionStall(RunResult.OperationRun run, List<Period> streaming) {
        var failed = run.sessions().stream()
                .filter(session -> !session.failure().isEmpty())
                .toList();
        var open = Period.intersect(
                Period.union(failed.stream()
                        .map(session -> new Period(session.started(), session.ended()))
                        .toList()),
                List.of(new Period(run.started(), run.ended())));
        return failed.stream()
                .max(Comparator.comparing(RunResult.SessionRun::ended))
                .map(last -> Limit.of(Kind.FAILED_SESSION, last.peer()).withTime(lengthOutside(open, streaming)));
    }

    private static Duration lengthOutside(List<Period> periods, List<Period> excluded) {
        return Period.totalLength(periods).minus(Period.totalLength(Period.intersect(periods, excluded)));
    }

    private List<StreamFlow> flowsWithData(RunResult.OperationRun run) {
        return run.sessions().stream()
                .filter(session -> session.started().compareTo(run.ended()) <= 0)
                .map(RunResult.SessionRun::plan)
                .distinct()
                .flatMap(plan -> flowsByPlan.getOrDefault(plan, List.of()).stream())
                .filter(StreamFlow::hasData)
                .toList();
    }

    /** Splits the time in which an operation did not stream into its fixed delay, a slow disk and its other work. */
    private List<Limit> limitsOutsideStreaming(TrackedOperation operation, Duration time, List<Period> streaming) {
        var fixedDelay = operation
                .request(Request.class)
                .map(request -> request.fixedDelay(ring.settings().operations()))
                .orElse(Duration.ZERO);
        for (var fill : fillTimes) {
            boolean isDuring = fill.compareTo(operation.startedAt()) >= 0
                    && fill.compareTo(operation.endedAt().orElse(fill)) <= 0;
            if (isDuring && operation.hasRequestType(Repair.class)) {
                fixedDelay = fixedDelay.plus(ring.settings().operations().batchlogTimeout());
            }
        }
        var waitTime = Collections.min(List.of(fixedDelay, time));
        var workTime = time.minus(waitTime);
        var work = limitOfWork(operation);
        var diskTime = work.kind() == Kind.COORDINATION
                ? Collections.min(List.of(workTime, lengthOutside(diskFaultPeriods(operation), streaming)))
                : Duration.ZERO;
        return List.of(
                Limit.of(delayKindOf(operation, fixedDelay), operation.node()).withTime(waitTime),
                Limit.of(Kind.BUSY_DISK, operation.node()).withTime(diskTime),
                work.withTime(workTime.minus(diskTime)));
    }

    /** Returns the parts of an operation in which a fault has slowed the disk of its node. */
    private List<Period> diskFaultPeriods(TrackedOperation operation) {
        var periods = faults.all().stream()
                .filter(fault -> StreamFlow.slowsDiskOf(fault, operation.node()))
                .map(fault -> new Period(fault.startedAt(), fault.endedAt()))
                .toList();
        var whole = new Period(operation.startedAt(), operation.endedAt().orElseGet(ring::now));
        return Period.intersect(Period.union(periods), List.of(whole));
    }

    /** Divides the streaming time of an operation between a stall by faults, a stream policy and the resources that limited the rest. */
    private List<Limit> streamingLimits(List<StreamFlow> operationFlows, Duration streamingTime, Duration duration) {
        var longestFlow = Collections.max(
                operationFlows, Comparator.comparing(flow -> flow.period().length()));
        var competingFlows = new LinkedHashSet<>(operationFlows);
        longestFlow.nodes().forEach(node -> competingFlows.addAll(flowsByNode.getOrDefault(node.id(), List.of())));

        var limits = new ArrayList<Limit>();
        var stall = longestFlow.findStall(competingFlows, faults.all());
        stall.ifPresent(limits::add);
        longestFlow
                .findPolicyDelay(competingFlows, stall.map(Limit::time).orElse(Duration.ZERO))
                .ifPresent(limits::add);
        var stallTime = limits.stream().map(Limit::time).reduce(Duration.ZERO, Duration::plus);

        var flowLimits = longestFlow.findLimits(competingFlows, stallTime);
        // A limiting resource is reported even for a short stream, because it would also limit a larger one. The
        // overhead of sessions is reported only if streaming took a significant part of the operation.
        if (flowLimits.get(0).kind() != Kind.SESSION_OVERHEAD || isSignificant(streamingTime, duration)) {
            flowLimits.forEach(limit -> limits.add(limit.withTime(streamingTime.minus(stallTime))));
        }
        return limits;
    }

    private static boolean isSignificant(Duration part, Duration whole) {
        return part.toNanos() > MIN_SHARE * whole.toNanos();
    }

    private Kind delayKindOf(TrackedOperation operation, Duration delay) {
        var settings = ring.settings().operations();
        boolean isMostlyReplaceDelay = operation.hasRequestType(Replace.class)
                && settings.replaceDelay().multipliedBy(2).compareTo(delay) > 0;
        if (isMostlyReplaceDelay) {
            return Kind.REPLACE_DELAY;
        }
        if (operation.hasEffect(Effect.JOINS) && !settings.gossipSettleWait().isZero()) {
            return Kind.JOIN_DELAYS;
        }
        return delay.compareTo(settings.ringDelay()) >= 0 ? Kind.RING_DELAY : Kind.FIXED_DELAY;
    }

    /** Returns what an operation does while it neither streams nor waits for a fixed time. */
    private Limit limitOfWork(TrackedOperation operation) {
        var id = operation.node();
        if (operation.hasRequestType(Cleanup.class)) {
            return limitOfCleanup(ring.node(id), operation.startedAt());
        }
        if (operation.isRestart()) {
            return Limit.of(Kind.DOWNTIME, id);
        }
        var kind = operation.hasRequestType(Repair.class) ? Kind.VALIDATION : Kind.COORDINATION;
        return Limit.of(kind, id);
    }

    /** Returns the slowest of a cleanup's three resources: the compaction throttle, the disk and the CPU. */
    private Limit limitOfCleanup(NodeInspector node, Duration started) {
        long bytes = Math.max(1, node.sizedDisk().store().bytes());
        long throttle = node.tuningAt(started).engine().compaction().throughput();
        long cpuNanos = cleanupCpuNanos(ring, node, TableShape::rewriteCost);
        long diskNanos = node.settings().storage().copyNanos(bytes);
        if (DiskQueue.nanosFor(bytes, throttle) > Math.max(cpuNanos, diskNanos)) {
            return Limit.of(Kind.COMPACTION_THROTTLE, node.id(), throttle);
        }
        return Limit.of(cpuNanos > diskNanos ? Kind.CLEANUP_CORES : Kind.DISK_COPY, node.id());
    }

    /**
     * Returns the time that two threads take to rewrite a node's tables. Only one thread can work on an SSTable, so a
     * table takes at least as long as its largest SSTable.
     */
    public static long cleanupCpuNanos(
            RingInspector ring, NodeInspector node, ToDoubleFunction<TableShape> rewriteCost) {
        double nanos = 0;
        for (var table : node.sizedDisk().store().tables()) {
            long bytes = Math.max(table.largestBytes(), table.bytes() / 2);
            nanos += rewriteCost.applyAsDouble(ring.disks().shapeOf(table.id()))
                    * node.settings().costs().rewriteNanos(bytes);
        }
        return (long) nanos;
    }
}
