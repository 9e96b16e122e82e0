package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.expectation.OperationEnds;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.check.operation.OperationOutcomes;
import io.ringsim.history.RunLog;
import io.ringsim.node.Node;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.process.RingObserver;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.run.Attempt.Origin;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Start;
import io.ringsim.verdict.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Starts the operations of a run, retries those whose step has a retry interval, and reports unexpected outcomes.
 *
 * <p>The {@link RetryPreparer} stops and restarts nodes where a retry requires it, and {@link FollowUps} adds the
 * repairs and removals that are needed afterwards.
 */
final class OperationDriver implements RingObserver {
    private final RunningRing ring;
    private final Operator operator;
    private final RunSchedule schedule;
    private final RunLog log;
    private final ExpectationChecker checker;
    private final SettlingTracker settling;
    private final InvariantChecks invariants;
    private final FaultInjector faults;
    private final FollowUps followUps;
    private final RetryPreparer preparer;
    private final RetryLimit limit;

    private final AttemptIndex attempts = new AttemptIndex();

    /**
     * The requests of a running test, in the order in which it made them. Their outcomes are checked when the test ends,
     * because it may still accept a failure. Two requests can share one attempt, and each needs its own expectation.
     */
    private final List<RunLog.RequestedOperation> deferredRequests = new ArrayList<>();

    OperationDriver(
            RunningRing ring,
            Operator operator,
            RunSchedule schedule,
            RunLog log,
            ExpectationChecker checker,
            SettlingTracker settling,
            InvariantChecks invariants,
            FaultInjector faults,
            HangDetector hangs) {
        this.ring = ring;
        this.operator = operator;
        this.schedule = schedule;
        this.log = log;
        this.checker = checker;
        this.settling = settling;
        this.invariants = invariants;
        this.faults = faults;
        this.limit = new RetryLimit(ring, settling, hangs);
        this.followUps = new FollowUps(ring);
        this.preparer = new RetryPreparer(ring, log, faults, this::hasPendingDeadMember);
    }

    /**
     * Starts an attempt of a step's operation. A step with a retry interval ends when an attempt has completed, or
     * when the operator {@linkplain RetryLimit gives up}.
     */
    StepProgress start(Step step, OperatorAction action) {
        if (action instanceof OperatorAction.Resume resume) {
            var joiningNode = ring.find(resume.node())
                    .filter(node -> node.unfinishedJoin().isPresent());
            if (joiningNode.isPresent() && resume.resetProgress().isPresent()) {
                preparer.restart(joiningNode.get(), resume.resetProgress().get());
            }
        }

        var attempt = begin(action, Origin.STEP);
        var operation = attempt.operation();
        var stepAttempts = attempts.add(step, action);
        log.operationLog().onStep(step, operation);
        if (isJoinRepeatedAtStart(operation)) {
            attempt.adoptBy(stepAttempts);
        }

        // Forcing a running removal returns the operation of the step that began it, and only that step may retry it.
        boolean forcesRunningRemoval = action.isForcedRemoval()
                && operation.hasBegun()
                && operation.request(RemoveNode.class).filter(RemoveNode::force).isEmpty();
        boolean isRetried = step.retry().isPresent() && !forcesRunningRemoval;
        if (isRetried) {
            attempts.retry(attempt, stepAttempts);
        }
        stepAttempts.follow(() -> operation.endedAt().filter(_ -> !isRetried || !attempt.hasFailed()));
        return stepAttempts;
    }

    /** Starts the process of a node. The step ends with the outcome of the start, which a whole host does not have. */
    StepProgress startNode(Step step, Start start) {
        var node = ring.find(start.node()).filter(any -> !ring.hasHosts());
        if (node.isEmpty()) {
            return faults.start(start, step);
        }
        var operation = ring.starts().track(node.get());
        attempts.add(operation, OperationKind.START, Origin.STEP);
        log.logOperationStart(ring.now(), OperationKind.START, operation);
        log.operationLog().onStep(step, operation);
        faults.start(start, step);
        return operation::endedAt;
    }

    /** Returns whether the operation is an unfinished join that a node has repeated by itself when it restarted. */
    private boolean isJoinRepeatedAtStart(TrackedOperation operation) {
        return operation.isAutomatic() && !ring.deployment().joinsAutomatically();
    }

    private Attempt begin(OperatorAction action, Origin origin) {
        preparer.prepareJoin(action);
        var operation = operator.begin(action);
        var attempt = attempts.add(operation, action.kind(), origin);
        ring.steadyState().end();
        log.logOperationStart(ring.now(), action.kind(), operation);
        return attempt;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.OperationProgressed progress && progress.event() instanceof Operation.Step) {
            ring.steadyState().end();
        }
    }

    @Override
    public void onAutomaticOperation(Duration now, TrackedOperation operation) {
        if (!ring.deployment().joinsAutomatically()) {
            log.logAddedStep(operation.name(), operation.node(), "a node repeats an unfinished join when it starts");
        }
        attempts.add(operation, operation.kind(), Origin.NODE);
        ring.steadyState().end();
        log.logOperationStart(now, operation.kind(), operation);
    }

    /** Starts an operation of a test. Its outcome is not checked before {@link #checkDeferredOutcomes}. */
    TrackedOperation startForTest(OperatorAction action) {
        var operation = begin(action, Origin.TEST).operation();
        deferredRequests.add(new RunLog.RequestedOperation(action.kind(), operation));
        return operation;
    }

    /** Refuses a request of a test without a step. It fails the run unless the test has seen its outcome. */
    TrackedOperation refuseForTest(Request request, Operation.Refused refusal) {
        var operation = TrackedOperation.refused(request.kind(), request.node(), ring, refusal);
        attempts.add(operation, request.kind(), Origin.TEST_WITHOUT_STEP);
        deferredRequests.add(new RunLog.RequestedOperation(request.kind(), operation));
        return operation;
    }

    /** Checks the outcomes that the test has not handled. Returns the failures that it has handled, as expectations. */
    List<Expectation> checkDeferredOutcomes(Predicate<TrackedOperation> wasHandled) {
        var expected = new ArrayList<Expectation>();
        for (var requested : deferredRequests) {
            var operation = requested.operation();
            var attempt = attempts.get(operation);
            if (wasHandled.test(operation)) {
                attempt.accept();
                if (attempt.hasFailed() && attempt.origin() != Origin.TEST_WITHOUT_STEP) {
                    var ending = Expectation.Outcome.of(operation.outcome().orElseThrow());
                    expected.add(new OperationEnds(requested.name(), operation.node(), ending, Optional.empty()));
                }
            }
            if (operation.isDone() && !log.openOperations().contains(requested)) {
                checkOutcome(
                        requested,
                        operation.outcome().orElseThrow(),
                        operation.endedAt().orElseThrow());
            }
        }
        deferredRequests.clear();
        return expected;
    }

    private void checkOutcome(RunLog.RequestedOperation requested, Outcome outcome, Duration at) {
        boolean isExpected = isExpected(requested, Expectation.Outcome.of(outcome));
        invariants.report(
                Check.OPERATIONS_COMPLETE,
                OperationOutcomes.check(requested, outcome, isExpected, OptionalInt.empty(), checker),
                at);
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
        checkLastFailure(step);
        settling.removePendingRetry(step.step());
        step.abandon(ring.now());
    }

    private void checkLastFailure(StepAttempts step) {
        var outcome = step.lastFailure();
        var judged = attempts.get(step.lastFailed()).judged();
        boolean isExpected = checker.isExpected(judged, Expectation.Outcome.of(outcome));
        invariants.report(
                Check.OPERATIONS_COMPLETE,
                OperationOutcomes.check(judged, outcome, isExpected, OptionalInt.of(step.failedCount()), checker));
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
            step.awaitRepair(begin(action, Origin.ADDED_REPAIR).operation());
        }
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
        start(step, action);
    }

    private void maybeScheduleRepairsAfter(Attempt attempt) {
        var operation = attempt.operation();
        var step = attempt.retryingStep();
        if (step.isEmpty() && isJoinRepeatedAtStart(operation)) {
            step = attempts.findRetriedStepLike(operation);
        }
        if (step.isPresent()) {
            boolean wasFaultFree = faults.isFaultFreeFor(ring.now().minus(operation.startedAt()));
            scheduleNow(followUps.onOperationEnded(operation, step.get().step(), wasFaultFree));
        }
    }

    /** Checks the outcome of each operation that has ended since the previous call, or schedules its retry. */
    void checkEndedOperations() {
        for (var requested : log.openOperations()) {
            requested.operation().outcome().ifPresent(outcome -> onEnded(requested, outcome));
        }
    }

    private void onEnded(RunLog.RequestedOperation requested, Outcome outcome) {
        var attempt = attempts.get(requested.operation());
        log.sessions()
                .failSessionsOfStoppedNodes(
                        ring.now(),
                        ring.streams()::current,
                        node -> ring.node(node).isRunning());
        ring.steadyState().end();
        log.logOperationEnd(ring.now(), requested, outcome);
        maybeScheduleRepairsAfter(attempt);
        limit.onEnded(attempt.operation());

        if (attempt.needsRetry()) {
            retryOrGiveUp(attempt.retryingStep().orElseThrow(), requested, outcome);
        } else if (!deferredRequests.contains(requested)) {
            checkOutcome(attempt.judged(), outcome, ring.now());
        }
    }

    private void retryOrGiveUp(StepAttempts step, RunLog.RequestedOperation requested, Outcome outcome) {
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

    /** Returns whether the outcome is acceptable: the attempt is excused, or the scenario expects the outcome. */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        var attempt = attempts.get(requested.operation());
        return attempt.isExcused() || checker.isExpected(attempt.judged(), outcome);
    }
}
