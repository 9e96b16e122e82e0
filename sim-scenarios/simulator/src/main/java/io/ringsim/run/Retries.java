package io.ringsim.run;

import io.ringsim.check.operation.HangDetector;
import io.ringsim.history.RunLog;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.topology.RemoveNodeSteps;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether the simulated operator retries a step, postpones it or gives it up.
 *
 * <p>The {@link RetryPreparer} stops and restarts nodes where a retry requires it, the {@link RetryLimit} says when to
 * give up, and {@link FollowUps} adds the repairs and removals that are needed afterwards.
 */
final class Retries {
    /** Carries out the decisions. */
    interface Driver {
        /** Starts an attempt of a step. */
        StepProgress start(Step step, OperatorAction action);

        /** Starts the repair of a replica that an attempt has found corrupt. */
        TrackedOperation startAddedRepair(OperatorAction repair);

        /** Judges a step that is being given up. */
        void checkLastFailure(StepAttempts step);
    }

    private final Driver driver;
    private final AttemptIndex attempts;
    private final RunningRing ring;
    private final Operator operator;
    private final RunSchedule schedule;
    private final RunLog log;
    private final ExpectationChecker checker;
    private final SettlingTracker settling;
    private final FaultInjector faults;
    private final FollowUps followUps;
    private final RetryPreparer preparer;
    private final RetryLimit limit;
    private final Set<TrackedOperation> forcedRemovals = new HashSet<>();

    Retries(
            Driver driver,
            AttemptIndex attempts,
            RunningRing ring,
            Operator operator,
            RunSchedule schedule,
            RunLog log,
            ExpectationChecker checker,
            SettlingTracker settling,
            FaultInjector faults,
            HangDetector hangs) {
        this.driver = driver;
        this.attempts = attempts;
        this.ring = ring;
        this.operator = operator;
        this.schedule = schedule;
        this.log = log;
        this.checker = checker;
        this.settling = settling;
        this.faults = faults;
        this.limit = new RetryLimit(ring, settling, hangs);
        this.followUps = new FollowUps(ring);
        this.preparer = new RetryPreparer(ring, log, faults, this::hasPendingDeadMember);
    }

    RetryPreparer preparer() {
        return preparer;
    }

    /** Returns whether the operation is an unfinished join that a node has repeated by itself when it restarted. */
    boolean isJoinRepeatedAtStart(TrackedOperation operation) {
        return operation.isAutomatic() && !ring.deployment().joinsAutomatically();
    }

    /** Schedules the repairs that an attempt has made necessary, and records its progress. Call this whenever one ends. */
    void onEnded(Attempt attempt) {
        var operation = attempt.operation();
        var step = attempt.retryingStep();
        if (step.isEmpty() && isJoinRepeatedAtStart(operation)) {
            step = attempts.findRetriedStepLike(operation);
        }
        if (step.isPresent()) {
            boolean wasFaultFree = faults.isFaultFreeFor(ring.now().minus(operation.startedAt()));
            scheduleNow(followUps.onOperationEnded(operation, step.get().step(), wasFaultFree));
        }
        limit.onEnded(operation);
    }

    /** Schedules the next attempt of a step whose operation has not completed, unless a retry cannot succeed. */
    void retryOrGiveUp(StepAttempts step, RunLog.RequestedOperation requested, Outcome outcome) {
        var operation = requested.operation();
        var action = step.action();
        step.onFailed(operation);
        if (action instanceof OperatorAction.Replace replace && limit.isFutile(replace, outcome)) {
            if (replace.isSameNode() || !checker.expectsDocumentedLoss()) {
                giveUp(step);
                return;
            }
            preparer.withdraw(replace);
            operator.markWithdrawn(ring.node(replace.node()));
        } else if (limit.isReached(operation.startedAt())) {
            giveUp(step);
            return;
        }
        settling.addPendingRetry(step.step(), requested.name() + " " + operation.node() + ": " + outcome.reason());
        preparer.maybeAbortAttempt(action);
        maybeRepairCorruptReplicas(step);
        retryLater(step);
    }

    /**
     * Starts the next attempt of a step. Postpones the attempt if it would conflict with the replacement or removal of
     * a dead member, and ends the step if its goal has been reached in the meantime.
     */
    private void maybeRetry(StepAttempts step) {
        var action = step.action();
        scheduleNow(followUps.takeRemovals());
        if (preparer.mustWaitForDeadMember(action)) {
            preparer.maybeAbortAttempt(action);
            postpone(step);
            return;
        }
        step.removeEndedRepairs();
        if (wouldAbortAnother(action, step.lastFailed()) || step.awaitsRepairs()) {
            postpone(step);
            return;
        }
        settling.removePendingRetry(step.step());
        preparer.maybeStartStoppedNode(action.node());
        boolean hasJoinedByItself =
                ring.deployment().joinsAutomatically() && attempts.hasJoinedByItself(step.step(), ring.operations());
        if (!hasJoinedByItself && !operator.isGoalReached(action, checker.members())) {
            preparer.maybeResetProgress(action);
            startExtraStep(step.step(), action, "the step did not complete and has the key retry");
        } else {
            step.end(ring.now());
        }
    }

    /**
     * Returns whether the action would abort a running operation: another removal of its node, or another change of
     * replication. Two steps with retries would abort each other for ever. An operation from before the last attempt does
     * not count, because it may be waiting for that attempt.
     */
    private boolean wouldAbortAnother(OperatorAction action, TrackedOperation lastAttempt) {
        boolean isRemoval = action.kind() == OperationKind.REMOVE && !action.isForcedRemoval();
        boolean isAlter = action.kind() == OperationKind.ALTER;
        return ring.unfinishedOperations().stream()
                .filter(running -> running.startedAt().compareTo(lastAttempt.startedAt()) >= 0)
                .anyMatch(running -> (isAlter && running.hasRequestType(Alter.class))
                        || (isRemoval
                                && running.hasRequestType(RemoveNode.class)
                                && running.node().equals(action.node())));
    }

    /**
     * Skips an attempt. While the step that it waits for is between two attempts, the step keeps waiting, so that the run
     * reports the failure of that step first.
     */
    private void postpone(StepAttempts step) {
        boolean awaitsRetry = preparer.mustWaitForDeadMember(step.action())
                && settling.hasPendingRetry(other ->
                        other.action() instanceof OperatorAction action && RetryPreparer.targetsDeadMember(action));
        if (!awaitsRetry && limit.isReached(ring.now())) {
            giveUp(step);
        } else {
            retryLater(step);
        }
    }

    /** Ends a step with the outcome of its last attempt. */
    private void giveUp(StepAttempts step) {
        driver.checkLastFailure(step);
        settling.removePendingRetry(step.step());
        step.abandon(ring.now());
    }

    /**
     * Repairs the replicas that an attempt has found corrupt, if a repair can restore them in this profile. Uses force
     * only after a repair has found too few complete replicas, and only if the scenario accepts documented losses.
     */
    private void maybeRepairCorruptReplicas(StepAttempts step) {
        var attempt = step.lastFailed();
        var failure = attempt.outcome().flatMap(Outcome::failure).orElse(null);
        if (failure == null || !ring.settings().operations().rules().has(Improvement.SALVAGES_CORRUPT_TABLES)) {
            return;
        }
        var lastFailure = step.lastFailure().cause();
        boolean acceptsLoss = lastFailure == Operation.Cause.NO_HEALTHY_REPLICA && checker.expectsDocumentedLoss();
        if (failure.cause() != Operation.Cause.CORRUPT_REPLICA && !acceptsLoss) {
            return;
        }
        boolean isRepair = attempt.request(Repair.class)
                .filter(repair -> !repair.options().isPreview())
                .isPresent();
        for (var node : failure.nodes()) {
            if (isRepair && attempt.node().equals(node) && !acceptsLoss) {
                continue; // the next attempt is that repair
            }
            var repair = acceptsLoss ? repairOf(node).withForce() : repairOf(node);
            var action = new OperatorAction.Requested(repair);
            var force = acceptsLoss ? " that only force repairs, and the scenario accepts documented losses" : "";
            log.logAddedStep(action.name(), node, "the retried " + attempt + " found a corrupt SSTable" + force);
            var added = driver.startAddedRepair(action);
            step.awaitRepair(added);
            if (acceptsLoss) {
                followUps.addGaps(added, step.step(), "the forced " + added + " may have given up");
            }
        }
    }

    /**
     * Forces a retried removal that waits only for new replicas which are dead too. In Cassandra, that wait has no end.
     * Does so once, and only if the scenario accepts documented losses.
     */
    boolean maybeForceRemoval(Attempt stuck) {
        var removal = stuck.operation();
        boolean isGossiped = ring.settings().operations().topologyProtocol() != TopologyProtocol.LOG;
        boolean mayForce = isGossiped
                && removal.hasRequestType(RemoveNode.class)
                && stuck.retryingStep().isPresent()
                && checker.expectsDocumentedLoss();
        var awaited = RemoveNodeSteps.awaitedReplicas(removal.step());
        boolean awaitsOnlyDeadNodes = !awaited.isEmpty()
                && awaited.stream().noneMatch(node -> ring.node(node).isRunning());
        if (!mayForce || !awaitsOnlyDeadNodes || !forcedRemovals.add(removal)) {
            return false;
        }
        var force = new OperatorAction.Requested(new RemoveNode(removal.node()).withForce());
        var reason =
                "the retried " + removal + " waits only for dead nodes, and the scenario accepts documented losses";
        log.logAddedStep(force.name(), force.node(), reason);
        operator.begin(force);
        return true;
    }

    /** Returns a repair that leaves out the members that are down, because it would otherwise be refused. */
    private Repair repairOf(NodeId node) {
        var members = checker.members().stream()
                .flatMap(tokenRing -> tokenRing.nodes().stream())
                .toList();
        var running = members.stream()
                .filter(member -> ring.node(member).isRunning())
                .map(NodeId::value)
                .toArray(String[]::new);
        var repair = Repair.of(node.value());
        return running.length < members.size() && members.contains(node) ? repair.withHosts(running) : repair;
    }

    private void retryLater(StepAttempts step) {
        schedule.scheduleAt(ring.now().plus(step.step().retry().orElseThrow()), () -> maybeRetry(step));
    }

    /** Returns whether a dead member still has to be replaced or removed. */
    private boolean hasPendingDeadMember() {
        return attempts.pursuedSteps()
                .map(StepAttempts::action)
                .filter(action -> RetryPreparer.targetsDeadMember(action) && !isCompletedReplacement(action))
                .anyMatch(action -> !operator.isGoalReached(action, checker.members()));
    }

    /**
     * Returns whether the action is a replacement whose new node has taken the place of the dead member. Unlike the
     * mode of the new node, the membership does not change when that node restarts or begins to leave.
     */
    private boolean isCompletedReplacement(OperatorAction action) {
        return action instanceof OperatorAction.Replace replace
                && checker.members()
                        .filter(members -> members.isMember(replace.node()) && !members.isMember(replace.dead()))
                        .isPresent();
    }

    /** Schedules the follow-up operations after the timeline has finished. Returns false if there are none. */
    boolean scheduleFollowUps() {
        return scheduleNow(followUps.takeRemovals()) || scheduleNow(followUps.takeFinalRepairs());
    }

    /** Schedules the steps for the current instant, except operations that were given up. Returns whether there were any. */
    private boolean scheduleNow(List<FollowUps.Added> followUpSteps) {
        var steps = followUpSteps.stream()
                .filter(added -> !attempts.isAbandoned(added.action()))
                .toList();
        steps.forEach(added ->
                schedule.scheduleAt(ring.now(), () -> startExtraStep(added.step(), added.action(), added.reason())));
        return !steps.isEmpty();
    }

    /** Starts an operation that is not in the timeline. */
    private void startExtraStep(Step step, OperatorAction action, String reason) {
        log.logAddedStep(action.name(), action.node(), reason);
        driver.start(step, action);
    }
}
