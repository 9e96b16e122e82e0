package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.expectation.OperationEnds;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.check.operation.OperationOutcomes;
import io.ringsim.history.RunLog;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.process.RingObserver;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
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
 * Starts the operations of a run, holds their attempts, and reports unexpected outcomes. {@link Retries} decides what
 * follows an attempt of a step that has a retry interval.
 */
final class OperationDriver implements RingObserver, Retries.Driver {
    private final RunningRing ring;
    private final Operator operator;
    private final RunLog log;
    private final ExpectationChecker checker;
    private final InvariantChecks invariants;
    private final FaultInjector faults;
    private final Retries retries;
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
        this.log = log;
        this.checker = checker;
        this.invariants = invariants;
        this.faults = faults;
        this.retries = new Retries(this, attempts, ring, operator, schedule, log, checker, settling, faults, hangs);
    }

    /**
     * Starts an attempt of a step's operation. A step with a retry interval ends when an attempt has completed, or
     * when the operator gives up.
     */
    @Override
    public StepProgress start(Step step, OperatorAction action) {
        if (action instanceof OperatorAction.Resume resume) {
            var joiningNode = ring.find(resume.node())
                    .filter(node -> node.unfinishedJoin().isPresent());
            if (joiningNode.isPresent() && resume.resetProgress().isPresent()) {
                retries.preparer()
                        .restart(joiningNode.get(), resume.resetProgress().get());
            }
        }

        var attempt = begin(action, Origin.STEP);
        var operation = attempt.operation();
        var stepAttempts = attempts.add(step, action);
        log.operationLog().onStep(step, operation);
        if (retries.isJoinRepeatedAtStart(operation)) {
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

    @Override
    public TrackedOperation startAddedRepair(OperatorAction repair) {
        return begin(repair, Origin.ADDED_REPAIR).operation();
    }

    private Attempt begin(OperatorAction action, Origin origin) {
        retries.preparer().prepareJoin(action);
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

    @Override
    public void checkLastFailure(StepAttempts step) {
        var outcome = step.lastFailure();
        var judged = attempts.get(step.lastFailed()).judged();
        boolean isExpected = checker.isExpected(judged, Expectation.Outcome.of(outcome));
        invariants.report(
                Check.OPERATIONS_COMPLETE,
                OperationOutcomes.check(judged, outcome, isExpected, OptionalInt.of(step.failedCount()), checker));
    }

    /** Schedules the follow-up operations after the timeline has finished. Returns false if there are none. */
    boolean scheduleFollowUps() {
        return retries.scheduleFollowUps();
    }

    /** Lets the operator force an operation that would otherwise hang. Returns whether it has done so. */
    boolean maybeForce(TrackedOperation stuck) {
        return retries.maybeForceRemoval(attempts.get(stuck));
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
        retries.onEnded(attempt);

        if (attempt.needsRetry()) {
            retries.retryOrGiveUp(attempt.retryingStep().orElseThrow(), requested, outcome);
        } else if (!deferredRequests.contains(requested)) {
            checkOutcome(attempt.judged(), outcome, ring.now());
        }
    }

    /** Returns whether the outcome is acceptable: the attempt is excused, or the scenario expects the outcome. */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        var attempt = attempts.get(requested.operation());
        return attempt.isExcused() || checker.isExpected(attempt.judged(), outcome);
    }
}
