package io.ringsim.run;

import static java.util.Objects.requireNonNull;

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
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Start;
import io.ringsim.verdict.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Starts the operations of a run, retries those whose step has a retry interval, and reports unexpected outcomes.
 *
 * <p>The {@link RetryPreparer} stops and restarts nodes where a retry requires it, and {@link FollowUps} adds the
 * repairs and removals that are needed afterwards.
 */
final class OperationDriver implements RingObserver {
    /** The attempts of a step that have not completed. */
    private static final class FailedAttempts {
        private int count;
        private RunLog.RequestedOperation last;

        /** The repairs that must end before the next attempt. */
        private final List<TrackedOperation> repairs = new ArrayList<>();

        /** Why the latest of these repairs found too few healthy replicas, if it did. */
        private Optional<String> unrepairable = Optional.empty();

        FailedAttempts(RunLog.RequestedOperation first) {
            last = first;
        }

        void removeEndedRepairs() {
            for (var repair : repairs) {
                unrepairable = repair.outcome()
                        .flatMap(Outcome::failure)
                        .filter(failure -> failure.cause() == Operation.Cause.NO_HEALTHY_REPLICA
                                || failure.cause() == Operation.Cause.NODE_DOWN)
                        .map(Operation.Failure::reason);
            }
            repairs.removeIf(TrackedOperation::isDone);
        }

        Outcome lastOutcome() {
            var outcome = last.operation().outcome().orElseThrow();
            if (unrepairable.isEmpty() || outcome.cause() != Operation.Cause.CORRUPT_REPLICA) {
                return outcome;
            }
            var corrupt = outcome.failure().orElseThrow().nodes();
            var failure = new Operation.Failure(Operation.Cause.NO_HEALTHY_REPLICA, corrupt, unrepairable.get());
            return new Operation.Failed(failure, outcome.sessions());
        }
    }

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

    /** The failed attempts of each step with retries. */
    private final IdentityHashMap<Step, FailedAttempts> failedAttempts = new IdentityHashMap<>();

    /** The steps that the operator has given up. */
    private final List<Step> abandonedSteps = new ArrayList<>();

    /** The repairs of corrupt replicas. If one fails, the next attempt of the retried operation reports the corruption. */
    private final Set<TrackedOperation> addedRepairs = new HashSet<>();

    /** The step of each operation that is retried until it completes. */
    private final IdentityHashMap<TrackedOperation, Step> stepsByRetriedOperation = new IdentityHashMap<>();

    /**
     * The steps with retries, by the label of their operation, such as {@code bootstrap n7}. The label identifies the
     * step of an attempt that a node has begun by itself.
     */
    private final SortedMap<String, Step> retriedStepsByLabel = new TreeMap<>();

    /**
     * The operations of a running test. Their outcomes are checked when the test ends, because it may still accept a
     * failure.
     */
    private final List<RunLog.RequestedOperation> deferredOperations = new ArrayList<>();

    /** The refused requests of a test that are not in its timeline, so that no expectation can name them. */
    private final List<TrackedOperation> refusalsWithoutStep = new ArrayList<>();

    /** The operations whose outcomes the test has accepted. */
    private final List<RunLog.RequestedOperation> handledOperations = new ArrayList<>();

    /** The progress of the latest attempt of each step. */
    private final IdentityHashMap<Step, StepProgress> latestAttempts = new IdentityHashMap<>();

    /**
     * The joins that a node began by itself when it restarted, and that a later step has taken over. The outcome of
     * such a join is checked under the name of that step, which is in the value.
     */
    private final IdentityHashMap<TrackedOperation, RunLog.RequestedOperation> awaitedJoins = new IdentityHashMap<>();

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

        var operation = begin(action);
        log.operationLog().onStep(step, operation);
        if (isJoinRepeatedAtStart(operation)) {
            awaitedJoins.put(operation, new RunLog.RequestedOperation(action.kind(), operation));
        }

        // Forcing a running removal returns the operation of the step that began it, and only that step may retry it.
        boolean forcesRunningRemoval = action.isForcedRemoval()
                && operation.hasBegun()
                && operation.request(RemoveNode.class).filter(RemoveNode::force).isEmpty();
        boolean isRetried = step.retry().isPresent() && !forcesRunningRemoval;
        if (isRetried) {
            stepsByRetriedOperation.put(operation, step);
            retriedStepsByLabel.put(operation.toString(), step);
        }
        latestAttempts.put(step, () -> operation.endedAt().filter(any -> !isRetried || hasCompleted(operation)));
        return () -> requireNonNull(latestAttempts.get(step)).endTime();
    }

    /** Starts the process of a node. The step ends with the outcome of the start, which a whole host does not have. */
    StepProgress startNode(Step step, Start start) {
        var node = ring.find(start.node()).filter(any -> !ring.hasHosts());
        if (node.isEmpty()) {
            return faults.start(start, step);
        }
        var operation = ring.starts().track(node.get());
        log.logOperationStart(ring.now(), OperationKind.START, operation);
        log.operationLog().onStep(step, operation);
        faults.start(start, step);
        return operation::endedAt;
    }

    /** Returns whether the operation is an unfinished join that a node has repeated by itself when it restarted. */
    private boolean isJoinRepeatedAtStart(TrackedOperation operation) {
        return operation.isAutomatic() && !ring.deployment().joinsAutomatically();
    }

    private TrackedOperation begin(OperatorAction action) {
        preparer.prepareJoin(action);
        var operation = operator.begin(action);
        ring.steadyState().end();
        log.logOperationStart(ring.now(), action.kind(), operation);
        return operation;
    }

    private static boolean hasCompleted(TrackedOperation endedOperation) {
        return Expectation.Outcome.of(endedOperation.outcome().orElseThrow()) == Expectation.Outcome.COMPLETED;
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
        ring.steadyState().end();
        log.logOperationStart(now, operation.kind(), operation);
    }

    /** Starts an operation of a test. Its outcome is not checked before {@link #checkDeferredOutcomes}. */
    TrackedOperation startForTest(OperatorAction action) {
        var operation = begin(action);
        deferredOperations.add(new RunLog.RequestedOperation(action.kind(), operation));
        return operation;
    }

    /** Refuses a request of a test without a step. It fails the run unless the test has seen its outcome. */
    TrackedOperation refuseForTest(Request request, Operation.Refused refusal) {
        var operation = TrackedOperation.refused(request.kind(), request.node(), ring, refusal);
        refusalsWithoutStep.add(operation);
        deferredOperations.add(new RunLog.RequestedOperation(request.kind(), operation));
        return operation;
    }

    /** Checks the outcomes that the test has not handled. Returns the failures that it has handled, as expectations. */
    List<Expectation> checkDeferredOutcomes(Predicate<TrackedOperation> wasHandled) {
        var expected = new ArrayList<Expectation>();
        for (var requested : deferredOperations) {
            var operation = requested.operation();
            if (wasHandled.test(operation)) {
                handledOperations.add(requested);
                var ending = operation.outcome().map(Expectation.Outcome::of);
                boolean hasFailed = ending.isPresent() && ending.get() != Expectation.Outcome.COMPLETED;
                if (hasFailed && !refusalsWithoutStep.contains(operation)) {
                    expected.add(new OperationEnds(requested.name(), operation.node(), ending.get(), Optional.empty()));
                }
            }
            if (operation.isDone() && !log.openOperations().contains(requested)) {
                checkOutcome(
                        requested,
                        operation.outcome().orElseThrow(),
                        operation.endedAt().orElseThrow());
            }
        }
        deferredOperations.clear();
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
    private void maybeRetry(Step step, OperatorAction action) {
        scheduleNow(followUps.takeRemovals());
        if (preparer.mustWaitForDeadMember(action)) {
            preparer.maybeAbortAttempt(action);
            postpone(step, action);
            return;
        }
        var attempts = requireNonNull(failedAttempts.get(step));
        attempts.removeEndedRepairs();
        if (wouldAbortAnother(action, attempts.last.operation()) || !attempts.repairs.isEmpty()) {
            postpone(step, action);
            return;
        }
        settling.removePendingRetry(step);
        preparer.maybeStartStoppedNode(action.node());
        if (!hasJoinedByItself(step) && !operator.isGoalReached(action, checker.members())) {
            preparer.maybeResetProgress(action);
            startExtraStep(step, "the step did not complete and has the key retry");
        } else {
            var now = Optional.of(ring.now());
            latestAttempts.put(step, () -> now);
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
     * Returns whether a host has completed the join by its own retries since the last attempt of the step. The
     * operations are searched because the mode of a node does not show a completed join while the node restarts.
     */
    private boolean hasJoinedByItself(Step step) {
        boolean hasJoined = false;
        String attemptLabel = "";
        for (var operation : ring.operations()) {
            if (step.equals(stepsByRetriedOperation.get(operation))) {
                attemptLabel = operation.toString();
                hasJoined = false;
            } else if (operation.isAutomatic() && operation.toString().equals(attemptLabel)) {
                hasJoined |= operation.isCompleted();
            }
        }
        return hasJoined && ring.deployment().joinsAutomatically();
    }

    /**
     * Skips an attempt. While the step that it waits for is between two attempts, the step keeps waiting, so that the run
     * reports the failure of that step first.
     */
    private void postpone(Step step, OperatorAction action) {
        boolean awaitsRetry = preparer.mustWaitForDeadMember(action)
                && settling.hasPendingRetry(other -> RetryPreparer.targetsDeadMember((OperatorAction) other.action()));
        if (!awaitsRetry && limit.isReached(ring.now())) {
            giveUp(step);
        } else {
            retryLater(step, action);
        }
    }

    /** Ends a step with the outcome of its last attempt. */
    private void giveUp(Step step) {
        var attempts = requireNonNull(failedAttempts.get(step));
        var outcome = attempts.lastOutcome();
        var requested = awaitedJoins.getOrDefault(attempts.last.operation(), attempts.last);
        boolean isExpected = checker.isExpected(requested, Expectation.Outcome.of(outcome));
        invariants.report(
                Check.OPERATIONS_COMPLETE,
                OperationOutcomes.check(requested, outcome, isExpected, OptionalInt.of(attempts.count), checker));
        settling.removePendingRetry(step);
        abandonedSteps.add(step);
        var now = Optional.of(ring.now());
        latestAttempts.put(step, () -> now);
    }

    /**
     * Repairs the replicas that an attempt has found corrupt, if a repair can restore them in this profile. Uses force
     * only after a repair has found too few complete replicas, and only if the scenario accepts documented losses.
     */
    private void maybeRepairCorruptReplicas(TrackedOperation attempt, FailedAttempts attempts) {
        var failure = attempt.outcome().flatMap(Outcome::failure).orElse(null);
        if (failure == null || !ring.settings().operations().rules().has(Improvement.SALVAGES_CORRUPT_TABLES)) {
            return;
        }
        var lastFailure = attempts.lastOutcome().cause();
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
            var added = begin(action);
            addedRepairs.add(added);
            attempts.repairs.add(added);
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

    private void retryLater(Step step, OperatorAction action) {
        schedule.scheduleAt(ring.now().plus(step.retry().orElseThrow()), () -> maybeRetry(step, action));
    }

    /** Returns whether a dead member still has to be replaced or removed. */
    private boolean hasPendingDeadMember() {
        return latestAttempts.keySet().stream()
                .filter(step -> step.retry().isPresent() && !abandonedSteps.contains(step) && !hasReturnedAfter(step))
                .map(step -> (OperatorAction) step.action())
                .filter(action -> RetryPreparer.targetsDeadMember(action) && !isCompletedReplacement(action))
                .anyMatch(action -> !operator.isGoalReached(action, checker.members()));
    }

    /** Returns whether a step has ended, and another has begun to join its node again. */
    private boolean hasReturnedAfter(Step step) {
        return requireNonNull(latestAttempts.get(step)).isFinished()
                && latestAttempts.keySet().stream()
                        .anyMatch(other -> other.action() instanceof OperatorAction.Rejoin rejoin
                                && ((OperatorAction) step.action()).takesOut(rejoin.node()));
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
                .filter(added -> abandonedSteps.stream()
                        .noneMatch(step -> step.action().equals(added.step().action())))
                .toList();
        steps.forEach(added -> schedule.scheduleAt(ring.now(), () -> startExtraStep(added.step(), added.reason())));
        return !steps.isEmpty();
    }

    /** Starts an operation that is not in the timeline. */
    private void startExtraStep(Step step, String reason) {
        var action = (OperatorAction) step.action();
        log.logAddedStep(action.name(), action.node(), reason);
        start(step, action);
    }

    private void maybeScheduleRepairsAfter(TrackedOperation operation) {
        var step = stepsByRetriedOperation.get(operation);
        if (step == null && isJoinRepeatedAtStart(operation)) {
            step = retriedStepsByLabel.get(operation.toString());
        }
        if (step != null) {
            scheduleNow(followUps.onOperationEnded(
                    operation, step, faults.isFaultFreeFor(ring.now().minus(operation.startedAt()))));
        }
    }

    /** Checks the outcome of each operation that has ended since the previous call, or schedules its retry. */
    void checkEndedOperations() {
        for (var requested : log.openOperations()) {
            requested.operation().outcome().ifPresent(outcome -> onEnded(requested, outcome));
        }
    }

    private void onEnded(RunLog.RequestedOperation requested, Outcome outcome) {
        var operation = requested.operation();
        log.sessions()
                .failSessionsOfStoppedNodes(
                        ring.now(),
                        ring.streams()::current,
                        node -> ring.node(node).isRunning());
        ring.steadyState().end();
        log.logOperationEnd(ring.now(), requested, outcome);
        maybeScheduleRepairsAfter(operation);
        limit.onEnded(operation);

        if (needsRetry(requested, outcome)) {
            retryOrGiveUp(requested, outcome);
        } else if (!deferredOperations.contains(requested)) {
            checkOutcome(awaitedJoins.getOrDefault(operation, requested), outcome, ring.now());
        }
    }

    private void retryOrGiveUp(RunLog.RequestedOperation requested, Outcome outcome) {
        var operation = requested.operation();
        var step = requireNonNull(stepsByRetriedOperation.get(operation));
        var attempts = failedAttempts.computeIfAbsent(step, any -> new FailedAttempts(requested));
        attempts.count++;
        attempts.last = requested;
        var action = (OperatorAction) step.action();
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
        settling.addPendingRetry(step, requested.name() + " " + operation.node() + ": " + outcome.reason());
        preparer.maybeAbortAttempt(action);
        maybeRepairCorruptReplicas(operation, attempts);
        retryLater(step, action);
    }

    private boolean wasGivenUpAfter(TrackedOperation attempt) {
        return abandonedSteps.stream()
                .anyMatch(step -> requireNonNull(failedAttempts.get(step))
                        .last
                        .operation()
                        .equals(attempt));
    }

    private boolean needsRetry(RunLog.RequestedOperation requested, Outcome outcome) {
        return stepsByRetriedOperation.containsKey(requested.operation())
                && Expectation.Outcome.of(outcome) != Expectation.Outcome.COMPLETED;
    }

    /**
     * Returns whether the outcome is acceptable: the operation is retried, or the scenario expects the outcome. A
     * start may have any outcome, because a node that stays out of the ring has changed nothing.
     */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        var operation = requested.operation();
        boolean willBeRetried =
                operation.outcome().filter(end -> needsRetry(requested, end)).isPresent()
                        && !wasGivenUpAfter(operation);
        boolean isOutsideTimeline =
                (operation.isAutomatic() && !awaitedJoins.containsKey(operation)) || addedRepairs.contains(operation);
        return willBeRetried
                || operation.isStart()
                || isOutsideTimeline
                || handledOperations.contains(requested)
                || checker.isExpected(awaitedJoins.getOrDefault(operation, requested), outcome);
    }
}
