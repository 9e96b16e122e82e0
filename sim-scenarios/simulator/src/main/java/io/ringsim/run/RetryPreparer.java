package io.ringsim.run;

import io.ringsim.history.RunLog;
import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.Rebuild;
import io.ringsim.process.NodeOptions;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Start;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Stops and restarts the nodes of failed operations as an operator would, so that {@link Retries} can repeat
 * the operations.
 *
 * <p>A node that failed to join or leave blocks the replacement of a dead member, and may itself need that member's
 * data. Its process is therefore stopped, and its operation is retried once the dead member has been replaced or removed.
 */
final class RetryPreparer {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

    private final RunningRing ring;
    private final RunLog log;
    private final FaultInjector faults;

    /** Tests whether a dead member still has to be replaced or removed. */
    private final BooleanSupplier hasPendingDeadMember;

    /** The nodes that are stopped until a dead member has been replaced or removed. */
    private final NavigableSet<NodeId> stoppedNodes = new TreeSet<>();

    RetryPreparer(RunningRing ring, RunLog log, FaultInjector faults, BooleanSupplier hasPendingDeadMember) {
        this.ring = ring;
        this.log = log;
        this.faults = faults;
        this.hasPendingDeadMember = hasPendingDeadMember;
    }

    /** Starts a node again if {@link #maybeAbortAttempt} has stopped it for a dead member, unless it has lost its disk. */
    void maybeStartStoppedNode(NodeId node) {
        if (stoppedNodes.remove(node) && !ring.node(node).hasLostDisk()) {
            logAndInject(new Start(node), node);
        }
    }

    /**
     * Restarts the node with {@code cassandra.reset_bootstrap_progress=true} if the node has refused to resume a join or a
     * rebuild, as Cassandra 5.0 does.
     */
    void maybeResetProgress(OperatorAction action) {
        if (isResumeDisabled(action)) {
            log.logAddedStep("restart", action.node(), "the failed operation cannot be retried otherwise");
            restart(ring.node(action.node()), /* resetProgress= */ true);
        }
    }

    /** Stops or restarts the node of a failed operation if its state prevents a retry or blocks a replacement. */
    void maybeAbortAttempt(OperatorAction failedAction) {
        NodeId node = failedAction.node();
        if (ring.find(node).filter(this::isStuckMoving).isPresent()) {
            logAndInject(new Crash(node, Optional.of(RESTART_DELAY)), node);
        } else if (isManualSelfReplacement(failedAction)) {
            // As in Cassandra, a node whose replacement of itself is rejected exits. If it kept running, its new
            // generation would overwrite the gossip state that its peers have of the old generation.
            if (isIdleIn(node, Mode.STARTING)) {
                logAndInject(new Crash(node, /* restartAfter= */ Optional.empty()), node);
            }
        } else if (mustWaitForDeadMember(failedAction)) {
            if (ring.find(node).filter(RetryPreparer::joinsBesideMember).isPresent()) {
                maybeCancelJoin(ring.node(node));
            } else if (isIdleIn(node, Mode.JOINING)
                    || (isIdleIn(node, Mode.STARTING) && hasBegunToJoin(failedAction))) {
                stoppedNodes.add(node);
                logAndInject(new Crash(node, /* restartAfter= */ Optional.empty()), node);
            } else if (isIdleIn(node, Mode.LEAVING)) {
                logAndInject(new Crash(node, Optional.of(RESTART_DELAY)), node);
            }
        }
    }

    /** Discards the new host of a replacement that has no source, and starts the dead host again. */
    void withdraw(OperatorAction.Replace replace) {
        if (!ring.node(replace.node()).hasLostDisk()) {
            log.logAddedStep("start", replace.dead(), "its host has all replicas of a range, and cannot be replaced");
            faults.injectForOperator(new Crash(Crash.Kind.LOSE_DISK, List.of(replace.node()), Optional.empty()));
            faults.injectForOperator(new Start(replace.dead()));
        }
    }

    /** Returns whether an action cannot be retried yet, because another step must first replace or remove a dead member. */
    boolean mustWaitForDeadMember(OperatorAction action) {
        return !targetsDeadMember(action) && hasPendingDeadMember.getAsBoolean();
    }

    private boolean isManualSelfReplacement(OperatorAction action) {
        return action instanceof OperatorAction.Replace replace
                && replace.isSameNode()
                && !ring.deployment().joinsAutomatically();
    }

    /** Returns whether a node is running in the given mode, without an unfinished operation. */
    private boolean isIdleIn(NodeId id, Mode mode) {
        return ring.nodes().stream()
                .anyMatch(node -> node.id().equals(id) && node.isRunning() && node.isIdle() && node.mode() == mode);
    }

    /** Returns whether the node has begun a bootstrap and not completed it. Its peers see it as joining while it runs. */
    private boolean hasBegunToJoin(OperatorAction failedAction) {
        return ring.node(failedAction.node()).disk().stage() != NodeRecord.Stage.COMPLETED
                && ring.operations().stream()
                        .anyMatch(tracked -> tracked.hasRequestType(Bootstrap.class)
                                && tracked.node().equals(failedAction.node())
                                && tracked.hasBegun());
    }

    /**
     * Returns whether a move of the node has failed and is not recorded in the metadata log. Only a restart undoes such
     * a move.
     */
    private boolean isStuckMoving(RunningNode node) {
        return node.mode() == Mode.MOVING
                && node.isIdle()
                && ring.peekState(node)
                        .filter(state ->
                                state.knowledge().placementOf(node.id()).isEmpty())
                        .isPresent();
    }

    /** Returns whether a new node's host has a member. The replacement may need that member, so the host must not stop. */
    private static boolean joinsBesideMember(RunningNode node) {
        return node.host().isPresent()
                && !node.ownsTokens()
                && node.nodesInProcess().stream().anyMatch(RunningNode::ownsTokens);
    }

    private void maybeCancelJoin(RunningNode node) {
        var pendingJoin =
                ring.peekState(node).flatMap(state -> state.knowledge().placementOf(node.id()));
        if (pendingJoin.isPresent() && isIdleIn(node.id(), Mode.JOINING)) {
            log.logAddedStep("cancel-join", node.id(), "the failed operation cannot be retried otherwise");
            node.host().orElseThrow().cancelJoin(node.id());
        }
    }

    /** Returns whether the last attempt of this rebuild or join failed because the profile does not resume it. */
    private boolean isResumeDisabled(OperatorAction action) {
        boolean isRebuild =
                action instanceof OperatorAction.Requested requested && requested.request() instanceof Rebuild;
        boolean isJoin = !(action instanceof OperatorAction.Requested);
        return ring.operations().stream()
                .filter(attempt -> attempt.node().equals(action.node()))
                .filter(attempt ->
                        attempt.hasRequestType(Rebuild.class) ? isRebuild : isJoin && attempt.leadsTo(Status.NORMAL))
                .reduce((earlier, later) -> later)
                .flatMap(TrackedOperation::outcome)
                .filter(outcome -> outcome.cause() == Operation.Cause.RESUME_DISABLED)
                .isPresent();
    }

    /** Restarts a node with a value for {@code cassandra.reset_bootstrap_progress}. */
    void restart(RunningNode node, boolean resetProgress) {
        if (node.isRunning()) {
            faults.injectForOperator(new Crash(Crash.Kind.KILL, List.of(node.id()), Optional.empty()));
        }
        faults.injectForOperator(new Start(
                node.id(), NodeOptions.DEFAULTS.with(NodeOptions.Option.RESET_BOOTSTRAP_PROGRESS, resetProgress)));
    }

    /** Configures a node that an action is about to join, and starts it if it has exited or is to join again. */
    void prepareJoin(OperatorAction action) {
        var node = ring.find(action.node());
        if (node.filter(RunningNode::isRunning).isPresent()) {
            return;
        }
        boolean joins = action.kind() == OperationKind.BOOTSTRAP || action.kind() == OperationKind.REPLACE;
        if (joins) {
            ring.starts().setOptions(action.node(), action.options());
        }
        // The Operator starts a node that replaces itself, after it has emptied the disk.
        boolean continuesJoin = action instanceof OperatorAction.Resume || (joins && !isManualSelfReplacement(action));
        if (node.isPresent()
                && (action instanceof OperatorAction.Rejoin
                        || (continuesJoin && node.get().hasExited()))) {
            ring.starts().expectRequest(action.node());
            faults.injectForOperator(new Start(action.node()));
        }
    }

    /** Stops or starts a process, as an operator would before a retry. */
    private void logAndInject(Fault fault, NodeId node) {
        log.logAddedStep(fault.name(), node, "the failed operation cannot be retried otherwise");
        faults.injectForOperator(fault);
    }

    /** Returns whether an action replaces or removes a dead member. */
    static boolean targetsDeadMember(OperatorAction action) {
        return action instanceof OperatorAction.Replace || action.evicts();
    }
}
