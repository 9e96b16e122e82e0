package io.ringsim.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.expectation.OperationEnds;
import io.ringsim.check.operation.OperationOutcomes;
import io.ringsim.history.RunLog;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.process.RingObserver;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Start;
import io.ringsim.spi.NodeRecord;
import io.ringsim.verdict.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Starts the operations of a run, retries those that have a retry interval, and reports unexpected outcomes.
 *
 * <p>A node that failed to join or leave blocks the replacement of a dead member, and may itself need that member's
 * data. Its operation is therefore aborted as an operator would do it: the process is stopped, and the operation is
 * retried once the dead member has been replaced or removed. A node whose replacement of itself is rejected also exits,
 * as Cassandra does, and restarts on the next retry. If Cassandra 5.0 does not resume a join or rebuild, the retry restarts the node
 * with {@code cassandra.reset_bootstrap_progress=true}.
 */
final class OperationDriver implements RingObserver {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

    private final RunningRing ring;
    private final Operator operator;
    private final RunSchedule schedule;
    private final RunLog log;
    private final ExpectationChecker checker;
    private final SettlingTracker settling;
    private final InvariantChecks invariants;
    private final FaultInjector faults;
    private final FollowUps followUps;
    /** The nodes that are stopped until a dead member has been replaced or removed. */
    private final NavigableSet<NodeId> stoppedNodes = new TreeSet<>();

    /** The operations that are retried until they complete. */
    private final IdentityHashMap<TrackedOperation, Step> stepsByRetriedOperation = new IdentityHashMap<>();

    /** The steps with retries, by operation name and node. An attempt that the node begins by itself belongs to them too. */
    private final SortedMap<String, Step> retriedSteps = new TreeMap<>();

    /** The operations of a running test, which may still inspect their outcomes. */
    private final List<RunLog.RequestedOperation> deferredOperations = new ArrayList<>();

    /** The refused requests of a test that are not in its timeline, so that no expectation can name them. */
    private final List<TrackedOperation> refusalsWithoutStep = new ArrayList<>();

    /** The operations whose outcomes the test has accepted. */
    private final List<RunLog.RequestedOperation> handledOperations = new ArrayList<>();

    /** The progress of the latest attempt of each step. */
    private final IdentityHashMap<Step, StepProgress> latestAttempts = new IdentityHashMap<>();

    /** The joins that a node began at its start, and whose outcome is that of a later step. */
    private final IdentityHashMap<TrackedOperation, RunLog.RequestedOperation> awaitedJoins = new IdentityHashMap<>();

    OperationDriver(
            RunningRing ring,
            Operator operator,
            RunSchedule schedule,
            RunLog log,
            ExpectationChecker checker,
            SettlingTracker settling,
            InvariantChecks invariants,
            FaultInjector faults) {
        this.ring = ring;
        this.operator = operator;
        this.schedule = schedule;
        this.log = log;
        this.checker = checker;
        this.settling = settling;
        this.invariants = invariants;
        this.faults = faults;
        this.followUps = new FollowUps(ring);
    }

    StepProgress start(Step step, OperatorAction operation) {
        if (operation instanceof OperatorAction.Resume resume) {
            var joining = ring.find(resume.node())
                    .filter(node -> node.unfinishedJoin().isPresent());
            if (joining.isPresent() && resume.resetProgress().isPresent()) {
                restart(joining.get(), resume.resetProgress().get());
            }
        }

        var tracked = begin(operation);
        log.effects().onStep(step, tracked);
        if (tracked.isAutomatic() && !ring.deployment().joinsAutomatically()) {
            awaitedJoins.put(tracked, new RunLog.RequestedOperation(operation.name(), tracked));
        }

        // A removal that is forced still belongs to the step that began it.
        boolean isRetried =
                step.retry().isPresent() && !(operation instanceof OperatorAction.ForceRemoval && tracked.isBegun());
        if (isRetried) {
            stepsByRetriedOperation.put(tracked, step);
            retriedSteps.put(tracked.toString(), step);
        }
        latestAttempts.put(step, () -> tracked.ended().filter(any -> !isRetried || hasCompleted(tracked)));
        return () -> requireNonNull(latestAttempts.get(step)).ended();
    }

    private TrackedOperation begin(OperatorAction action) {
        var operation = operator.begin(action);
        ring.steadyState().end();
        log.requested(ring.now(), action.name(), operation);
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
            log.add(operation.name(), operation.node(), "a node repeats an unfinished join when it starts");
        }
        ring.steadyState().end();
        log.requested(now, operation.name(), operation);
    }

    /** Starts an operation of a test. Its outcome is not checked before {@link #checkDeferred}. */
    TrackedOperation startForTest(OperatorAction action) {
        var operation = begin(action);
        deferredOperations.add(new RunLog.RequestedOperation(action.name(), operation));
        return operation;
    }

    /** Refuses a request of a test without a step. It fails the run unless the test has seen its outcome. */
    TrackedOperation refuseForTest(Request request, Operation.Refused refusal) {
        var operation = TrackedOperation.refused(request.name(), request.node(), ring, refusal);
        refusalsWithoutStep.add(operation);
        deferredOperations.add(new RunLog.RequestedOperation(request.name(), operation));
        return operation;
    }

    /** Checks the outcomes that the test has not handled. Returns the failures that it has handled, as expectations. */
    List<Expectation> checkDeferred(Predicate<TrackedOperation> wasHandled) {
        var expected = new ArrayList<Expectation>();
        for (var requested : deferredOperations) {
            var operation = requested.operation();
            if (wasHandled.test(operation)) {
                handledOperations.add(requested);
                operation
                        .outcome()
                        .map(Expectation.Outcome::of)
                        .filter(ending ->
                                ending != Expectation.Outcome.COMPLETED && !refusalsWithoutStep.contains(operation))
                        .ifPresent(ending -> expected.add(
                                new OperationEnds(requested.word(), operation.node(), ending, Optional.empty())));
            }
            if (operation.isDone() && !log.openOperations().contains(requested)) {
                checkOutcome(
                        requested,
                        operation.outcome().orElseThrow(),
                        operation.ended().orElseThrow());
            }
        }
        deferredOperations.clear();
        return expected;
    }

    private void checkOutcome(RunLog.RequestedOperation requested, Outcome outcome, Duration at) {
        boolean isExpected = isExpected(requested, Expectation.Outcome.of(outcome));
        invariants.report(Check.OPERATIONS_COMPLETE, OperationOutcomes.check(requested, outcome, isExpected), at);
    }

    /** Retries an operation, unless its goal has been reached in the meantime. */
    private void retry(Step step, OperatorAction operation) {
        startSoon(followUps.removals());
        if (!targetsDeadMember(operation) && hasPendingDeadMember()) {
            abort(operation);
            retryLater(step, operation);
            return;
        }
        if (wouldAbortRemoval(operation)) {
            retryLater(step, operation);
            return;
        }
        settling.retried(step);
        if (stoppedNodes.remove(operation.node())
                && !ring.node(operation.node()).hasLostDisk()) {
            prepareRetry(new Start(operation.node()), operation.node());
        }
        if (!hasJoinedByItself(step) && !operator.isDone(operation, checker.members())) {
            if (isResumeDisabled(operation)) {
                log.add("restart", operation.node(), "the failed operation cannot be retried otherwise");
                restart(ring.node(operation.node()), true);
            }
            startExtraStep(step, "the step did not complete and has the key retry");
        } else {
            var now = Optional.of(ring.now());
            latestAttempts.put(step, () -> now);
        }
    }

    /** A new removal of a node aborts the running one, so two steps with retries would take turns for ever. */
    private boolean wouldAbortRemoval(OperatorAction action) {
        return action.name().equals(OperationKind.REMOVE.toString())
                && !(action instanceof OperatorAction.ForceRemoval)
                && ring.unfinishedOperations().stream()
                        .anyMatch(running ->
                                running.is(RemoveNode.class) && running.node().equals(action.node()));
    }

    /** Returns whether a host has completed the step's join by its own retries. Its mode does not show that while it restarts. */
    private boolean hasJoinedByItself(Step step) {
        boolean hasJoined = false;
        String attempt = "";
        for (var operation : ring.operations()) {
            if (step.equals(stepsByRetriedOperation.get(operation))) {
                attempt = operation.toString();
                hasJoined = false;
            } else if (operation.isAutomatic() && operation.toString().equals(attempt)) {
                hasJoined |= operation.isCompleted();
            }
        }
        return hasJoined && ring.deployment().joinsAutomatically();
    }

    private boolean isResumeDisabled(OperatorAction action) {
        boolean isRebuild =
                action instanceof OperatorAction.Requested requested && requested.request() instanceof Rebuild;
        boolean isJoin = !(action instanceof OperatorAction.Requested);
        return ring.operations().stream()
                .filter(attempt -> attempt.node().equals(action.node()))
                .filter(attempt -> attempt.is(Rebuild.class) ? isRebuild : isJoin && attempt.leadsTo(Status.NORMAL))
                .reduce((earlier, later) -> later)
                .flatMap(TrackedOperation::outcome)
                .filter(outcome -> outcome.cause() == Operation.Cause.RESUME_DISABLED)
                .isPresent();
    }

    /** Restarts a node with a value for {@code cassandra.reset_bootstrap_progress}. */
    private void restart(RunningNode node, boolean resetProgress) {
        if (node.isRunning()) {
            new Crash(Crash.Kind.KILL, List.of(node.id()), Optional.empty()).inject(faults);
        }
        node.setResetBootstrapProgress(resetProgress);
        new Start(node.id()).inject(faults);
    }

    private void retryLater(Step step, OperatorAction operation) {
        schedule.at(ring.now().plus(step.retry().orElseThrow()), () -> retry(step, operation));
    }

    private static boolean targetsDeadMember(OperatorAction operation) {
        return operation instanceof OperatorAction.Replace || operation.evicts();
    }

    /** Returns whether a dead member still has to be replaced or removed. */
    private boolean hasPendingDeadMember() {
        return latestAttempts.keySet().stream()
                .filter(step -> step.retry().isPresent())
                .map(step -> (OperatorAction) step.action())
                .filter(operation -> targetsDeadMember(operation) && !isCompletedReplacement(operation))
                .anyMatch(operation -> !operator.isDone(operation, checker.members()));
    }

    /** A replacement stays done when its node later restarts or begins to leave. */
    private boolean isCompletedReplacement(OperatorAction operation) {
        return operation instanceof OperatorAction.Replace replace
                && checker.members()
                        .filter(members -> members.isMember(replace.node()) && !members.isMember(replace.dead()))
                        .isPresent();
    }

    /** Schedules the follow-up operations after the timeline has finished. Returns false if there are none. */
    boolean followUp() {
        return startSoon(followUps.removals()) || startSoon(followUps.lastRepairs());
    }

    private boolean startSoon(List<FollowUps.Added> steps) {
        steps.forEach(added -> schedule.at(ring.now(), () -> startExtraStep(added.step(), added.reason())));
        return !steps.isEmpty();
    }

    /** Starts an operation that is not in the timeline. */
    private void startExtraStep(Step step, String reason) {
        var operation = (OperatorAction) step.action();
        log.add(operation.name(), operation.node(), reason);
        start(step, operation);
    }

    /** Stops or starts a process, as an operator would before a retry. */
    private void prepareRetry(Fault fault, NodeId node) {
        log.add(fault.name(), node, "the failed operation cannot be retried otherwise");
        fault.inject(faults);
    }

    private void scheduleRepairsAfter(TrackedOperation operation) {
        var step = stepsByRetriedOperation.get(operation);
        if (step == null && operation.isAutomatic() && !ring.deployment().joinsAutomatically()) {
            step = retriedSteps.get(operation.toString());
        }
        if (step != null) {
            startSoon(followUps.ended(
                    operation, step, faults.isFaultFreeFor(ring.now().minus(operation.started()))));
        }
    }

    /** Stops or restarts the node of a failed operation if its state prevents a retry or blocks a replacement. */
    private void abort(OperatorAction failed) {
        if (ring.find(failed.node()).filter(this::isStuckMoving).isPresent()) {
            prepareRetry(new Crash(failed.node(), Optional.of(RESTART_DELAY)), failed.node());
            return;
        }

        boolean replacesItself = failed instanceof OperatorAction.Replace replace
                && replace.isSameNode()
                && !ring.deployment().joinsAutomatically();
        if (!replacesItself && (targetsDeadMember(failed) || !hasPendingDeadMember())) {
            return;
        }
        var idleNode = ring.nodes().stream()
                .filter(node -> node.id().equals(failed.node()) && node.isRunning() && isIdle(node))
                .findFirst();
        if (idleNode.isEmpty()) {
            return;
        }

        Mode mode = idleNode.get().mode();
        if (replacesItself) {
            // The node was rejected before its peers saw the new generation, which would overwrite their state of the
            // old one.
            if (mode == Mode.STARTING) {
                prepareRetry(new Crash(failed.node(), Optional.empty()), failed.node());
            }
        } else if (mode == Mode.JOINING || (mode == Mode.STARTING && hasBegunToJoin(failed))) {
            stoppedNodes.add(failed.node());
            prepareRetry(new Crash(failed.node(), Optional.empty()), failed.node());
        } else if (mode == Mode.LEAVING) {
            prepareRetry(new Crash(failed.node(), Optional.of(RESTART_DELAY)), failed.node());
        }
    }

    /**
     * Returns whether the node had started to bootstrap. After a restart, its peers see it as joining for as long as it
     * runs.
     */
    private boolean hasBegunToJoin(OperatorAction failed) {
        return ring.node(failed.node()).disk().stage() != NodeRecord.Stage.COMPLETED
                && ring.operations().stream()
                        .anyMatch(tracked -> tracked.is(Bootstrap.class)
                                && tracked.node().equals(failed.node())
                                && tracked.isBegun());
    }

    /** Returns whether a move of the node has failed that the metadata log does not hold, so that only a restart undoes it. */
    private boolean isStuckMoving(RunningNode node) {
        return node.mode() == Mode.MOVING
                && isIdle(node)
                && ring.peek(node)
                        .filter(state ->
                                state.knowledge().placementOf(node.id()).isEmpty())
                        .isPresent();
    }

    private static boolean isIdle(RunningNode node) {
        return node.operation().filter(operation -> !operation.isDone()).isEmpty();
    }

    /** Checks the outcome of each operation that has ended since the previous call, or schedules its retry. */
    void checkEnded() {
        for (var requested : log.openOperations()) {
            requested.operation().outcome().ifPresent(outcome -> onEnded(requested, outcome));
        }
    }

    private void onEnded(RunLog.RequestedOperation requested, Outcome outcome) {
        var operation = requested.operation();
        log.sessions()
                .failSessionsOfStoppedNodes(ring.now(), node -> ring.node(node).isRunning());
        ring.steadyState().end();
        log.ended(ring.now(), requested, outcome);
        scheduleRepairsAfter(operation);

        if (isRetried(requested, outcome)) {
            var step = requireNonNull(stepsByRetriedOperation.get(operation));
            var action = (OperatorAction) step.action();
            settling.failed(step, requested.word() + " " + operation.node() + ": " + outcome.reason());
            abort(action);
            retryLater(step, action);
        } else if (!deferredOperations.contains(requested)) {
            checkOutcome(awaitedJoins.getOrDefault(operation, requested), outcome, ring.now());
        }
    }

    private boolean isRetried(RunLog.RequestedOperation requested, Outcome outcome) {
        return stepsByRetriedOperation.containsKey(requested.operation())
                && Expectation.Outcome.of(outcome) != Expectation.Outcome.COMPLETED;
    }

    /**
     * Returns whether the outcome is acceptable: either the operation is retried, or the scenario expects the outcome.
     */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        var operation = requested.operation();
        boolean willBeRetried =
                operation.outcome().filter(end -> isRetried(requested, end)).isPresent();
        boolean isOutsideTimeline = operation.isAutomatic() && !awaitedJoins.containsKey(operation);
        return willBeRetried
                || isOutsideTimeline
                || handledOperations.contains(requested)
                || checker.isExpected(awaitedJoins.getOrDefault(operation, requested), outcome);
    }
}
