package io.ringsim.history;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.Shutdown;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.spi.Recovery;
import io.ringsim.workload.CqlReply;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The history of a run so far: faults, processes, rings, operations, losses and the attempts of clients. Each is
 * recorded once, when it happens, and the checks and their exemptions read it here. Not thread-safe.
 */
public final class RunHistory implements RingObserver {
    private final RingInspector ring;
    private final FaultHistory faults;
    private final boolean allowsDocumentedLoss;
    private final ProcessHistory processes = new ProcessHistory();
    private final RingHistory rings;
    private final LossHistory losses;
    private final List<RunningWorkload> workloads = new ArrayList<>();
    private final List<StatementAttempt> statements = new ArrayList<>();
    private final SortedMap<Integer, StatementAttempt> openStatements = new TreeMap<>();

    private final UnjudgedData unjudged = new UnjudgedData();
    private Optional<Duration> lastKeyedWrite = Optional.empty();

    /** Creates an empty history. The caller must register it as an observer of the ring. */
    public RunHistory(RingInspector ring, FaultHistory faults, boolean allowsDocumentedLoss) {
        this.allowsDocumentedLoss = allowsDocumentedLoss;
        this.ring = ring;
        this.faults = faults;
        this.rings = new RingHistory(ring);
        this.losses = new LossHistory(ring, rings);
    }

    /** Returns the ring, which provides the settings and the current state of the nodes and disks. */
    public RingInspector ring() {
        return ring;
    }

    /** Returns whether the scenario accepts a loss of data that a documented behavior of Cassandra explains. */
    public boolean allowsDocumentedLoss() {
        return allowsDocumentedLoss;
    }

    /** Returns the operation that has last streamed a key to a replica. */
    public Optional<TrackedOperation> lastStreamingOperation(PartitionId partition, NodeId replica) {
        var operations = ring.operations();
        for (int i = operations.size() - 1; i >= 0; i--) {
            for (var transfer : operations.get(i).progress().transfers()) {
                boolean coversPartition =
                        transfer.keyspace().equals(partition.table().keyspace())
                                && transfer.range().contains(partition.key().token());
                if (coversPartition && transfer.to().equals(replica)) {
                    return Optional.of(operations.get(i));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the operation that last streamed a key to a replica, if it was a decommission or join that failed and was
     * then repeated. The repetition skips the ranges that were already streamed, so the replica misses the writes
     * between the two attempts.
     */
    public Optional<TrackedOperation> findSkippedAttempt(PartitionId partition, NodeId replica) {
        if (ring.settings().operations().forgetsStreamedRanges()) {
            return Optional.empty();
        }
        return lastStreamingOperation(partition, replica)
                .filter(attempt -> attempt.hasRequestType(Decommission.class) || attempt.hasEffect(Effect.JOINS))
                .filter(this::wasRepeated);
    }

    private boolean wasRepeated(TrackedOperation attempt) {
        if (!attempt.isDone() || attempt.isCompleted()) {
            return false;
        }
        var operations = ring.operations();
        var laterOperations = operations.subList(operations.indexOf(attempt) + 1, operations.size());
        return laterOperations.stream()
                .filter(TrackedOperation::hasBegun)
                .anyMatch(later ->
                        later.name().equals(attempt.name()) && later.node().equals(attempt.node()));
    }

    public FaultHistory faults() {
        return faults;
    }

    public ProcessHistory processes() {
        return processes;
    }

    public RingHistory rings() {
        return rings;
    }

    public UnjudgedData unjudged() {
        return unjudged;
    }

    public LossHistory losses() {
        return losses;
    }

    /** Returns the operations that were not rejected, oldest first. */
    public List<TrackedOperation> operations() {
        return ring.operations().stream().filter(TrackedOperation::hasBegun).toList();
    }

    /** Returns an unmodifiable view of the workloads, each with its attempts, in the order of their starts. */
    public List<RunningWorkload> workloads() {
        return Collections.unmodifiableList(workloads);
    }

    /** Adds a workload that has just started. */
    public void add(RunningWorkload workload) {
        workloads.add(workload);
        workload.partitions().forEach(losses::track);
    }

    /** Returns an unmodifiable view of the attempts of the timeline's CQL steps, in the order of their ends. */
    public List<StatementAttempt> statements() {
        return Collections.unmodifiableList(statements);
    }

    /** Returns the attempts without a response. Like an attempt that has timed out now, each may have taken effect. */
    public List<StatementAttempt> openStatements() {
        var unknown = CqlReply.failed(CqlReply.Status.UNKNOWN, MeasuredRequest.CLIENT_TIMEOUT, "no response yet");
        return openStatements.values().stream()
                .map(attempt -> attempt.withResponse(ring.now(), unknown))
                .toList();
    }

    /** Records an attempt before any node can apply it. */
    public void onSent(StatementAttempt attempt) {
        openStatements.put(attempt.number(), attempt);
    }

    /** Adds an attempt that has ended. */
    public void add(StatementAttempt attempt) {
        openStatements.remove(attempt.number());
        statements.add(attempt);
    }

    /** Returns the time at which the last request of a workload, or the last write of a step, ended. */
    public Optional<Duration> lastRequestEnd() {
        var workloadEnds = workloads.stream()
                .flatMap(workload -> workload.requests().stream())
                .map(MeasuredRequest::ended);
        var stepEnds = statements.stream()
                .filter(attempt -> attempt.kind().changesRows())
                .map(StatementAttempt::end);
        return Stream.concat(Stream.concat(workloadEnds, stepEnds), lastKeyedWrite.stream())
                .max(Comparator.naturalOrder());
    }

    /** Records that the write of a {@code cql} step, or of a step with a key, was acknowledged now. */
    public void onKeyedWrite() {
        lastKeyedWrite = Optional.of(ring.now());
    }

    /** Returns whether a fault began, or a node was stopped or paused, at or before a time. */
    public boolean hadFault(Duration until) {
        return processes.hadOutage(until) || hadFaultOfRunningNodes(until);
    }

    /** Like {@link #hadFault}, but ignores nodes that have stayed down, because no node streams from them. */
    public boolean hadTemporaryFault(Duration until) {
        return processes.hadTemporaryOutage(until) || hadFaultOfRunningNodes(until);
    }

    private boolean hadFaultOfRunningNodes(Duration until) {
        return faults.all().stream()
                .anyMatch(fault ->
                        fault.impact() != Impact.STOPPED && fault.startedAt().compareTo(until) <= 0);
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.OperationProgressed progress) {
            rings.onProgress(progress);
        } else if (event instanceof Node.ModeChanged changed) {
            rings.onModeChanged(ring.node(changed.node()));
        }
    }

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        processes.record(now, node);
        rings.onProcessChanged(node);
    }

    @Override
    public Runnable beforeStop(NodeInspector node, Shutdown shutdown) {
        return losses.beforeStop(node, shutdown);
    }

    @Override
    public void beforeDiskLoss(NodeInspector node) {
        losses.beforeDiskLoss(node);
    }

    @Override
    public void beforeFill(NodeId node, Recovery.BeginFill fill) {
        losses.beforeFill(node, fill);
    }
}
