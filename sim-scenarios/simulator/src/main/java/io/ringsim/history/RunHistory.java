package io.ringsim.history;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.deployment.Shutdown;
import io.ringsim.node.Node;
import io.ringsim.scenario.Impact;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What has happened in a run so far: faults, processes, rings, operations, losses and the attempts of clients. Each is
 * recorded once, when it happens, and the checks and their exemptions read it here. Not thread-safe.
 */
public final class RunHistory implements RingObserver {
    private final RunningRing ring;
    private final FaultHistory faults;
    private final ProcessHistory processes = new ProcessHistory();
    private final RingHistory rings;
    private final LossHistory losses;
    private final List<RunningWorkload> workloads = new ArrayList<>();
    private final List<StatementAttempt> statements = new ArrayList<>();

    /** Starts to record a ring. */
    public RunHistory(RunningRing ring, FaultHistory faults) {
        this.ring = ring;
        this.faults = faults;
        this.rings = new RingHistory(ring);
        this.losses = new LossHistory(ring, rings);
        ring.listen(this);
    }

    /** Returns the ring, for what has no history: its settings, and the present state of its nodes and disks. */
    public RunningRing ring() {
        return ring;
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

    public LossHistory losses() {
        return losses;
    }

    /** Returns the operations that were not rejected, oldest first. */
    public List<RingOperation> operations() {
        return ring.operations().stream().filter(RingOperation::isBegun).toList();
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

    public void add(StatementAttempt ended) {
        statements.add(ended);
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
                        fault.impact() != Impact.STOPPED && fault.started().compareTo(until) <= 0);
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
    public void onProcessChanged(Duration now, RingNode node) {
        processes.record(now, node);
        rings.onProcessChanged(node);
    }

    @Override
    public Runnable beforeStop(RingNode node, Shutdown shutdown) {
        return losses.beforeStop(node, shutdown);
    }

    @Override
    public void beforeDiskLoss(RingNode node) {
        losses.beforeDiskLoss(node);
    }
}
