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
    private final RunSchedule agenda;
    private final RunLog log;
    private final ExpectationChecker checker;
    private final SettlingTracker settling;
    private final InvariantChecks invariants;
    private final FaultInjector faults;
    private final FollowUps followUps;
    /** The nodes that are stopped until a dead member has been replaced or removed. */
    private final NavigableSet<NodeId> stopped = new TreeSet<>();

    /** The operations that are retried until they complete. */
    private final IdentityHashMap<TrackedOperation, Step> retried = new IdentityHashMap<>();

    /** The steps with retries, by operation name and node. An attempt that the node begins by itself belongs to them too. */
    private final SortedMap<String, Step> retriedSteps = new TreeMap<>();

    /** The operations of a running test, which may still inspect their outcomes. */
    private final List<RunLog.RequestedOperation> deferred = new ArrayList<>();

    /** The refused requests of a test that are not in its timeline, so that no expectation can name them. */
    private final List<TrackedOperation> withoutStep = new ArrayList<>();

    /** The operations whose outcomes the test has accepted. */
    private final List<RunLog.RequestedOperation> handled = new ArrayList<>();

    /** The progress of the latest attempt of each step. */
    private final IdentityHashMap<Step, StepProgress> attempts = new IdentityHashMap<>();

    /** The joins that a node began at its start, and whose outcome is that of a later step. */
    private final IdentityHashMap<TrackedOperation, RunLog.RequestedOperation> awaited = new IdentityHashMap<>();

    OperationDriver(
            RunningRing ring,
            Operator operator,
            RunSchedule agenda,
            RunLog log,
            ExpectationChecker checker,
            SettlingTracker settling,
            InvariantChecks invariants,
            FaultInjector faults) {
        this.ring = ring;
        this.operator = operator;
        this.agenda = agenda;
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
        var begun = operator.begin(operation);
        ring.steadyState().end();
        log.requested(ring.now(), operation.name(), begun);
        log.effects().onStep(step, begun);
        if (begun.isAutomatic() && !ring.deployment().joinsAutomatically()) {
            awaited.put(begun, new RunLog.RequestedOperation(operation.name(), begun));
        }
        // A removal that is forced still belongs to the step that began it.
        boolean isRetried =
                step.retry().isPresent() && !(operation instanceof OperatorAction.ForceRemoval && begun.isBegun());
        if (isRetried) {
            retried.put(begun, step);
            retriedSteps.put(begun.toString(), step);
        }
        attempts.put(
                step,
                () -> begun.ended()
                        .filter(any -> !isRetried
                                || Expectation.Outcome.of(begun.outcome().orElseThrow())
                                        == Expectation.Outcome.COMPLETED));
        return () -> requireNonNull(attempts.get(step)).ended();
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
        var operation = operator.begin(action);
        ring.steadyState().end();
        log.requested(ring.now(), action.name(), operation);
        deferred.add(new RunLog.RequestedOperation(action.name(), operation));
        return operation;
    }

    /** Refuses a request of a test without a step. It fails the run unless the test has seen its outcome. */
    TrackedOperation refuseForTest(Request request, Operation.Refused refusal) {
        var operation = TrackedOperation.refused(request.name(), request.node(), ring, refusal);
        withoutStep.add(operation);
        deferred.add(new RunLog.RequestedOperation(request.name(), operation));
        return operation;
    }

    /** Checks the outcomes that the test has not handled. Returns the failures that it has handled, as expectations. */
    List<Expectation> checkDeferred(Predicate<TrackedOperation> wasHandled) {
        var expected = new ArrayList<Expectation>();
        for (var requested : deferred) {
            var operation = requested.operation();
            if (wasHandled.test(operation)) {
                handled.add(requested);
                operation
                        .outcome()
                        .map(Expectation.Outcome::of)
                        .filter(ending -> ending != Expectation.Outcome.COMPLETED && !withoutStep.contains(operation))
                        .ifPresent(ending -> expected.add(
                                new OperationEnds(requested.word(), operation.node(), ending, Optional.empty())));
            }
            if (operation.isDone() && !log.openOperations().contains(requested)) {
                check(
                        requested,
                        operation.outcome().orElseThrow(),
                        operation.ended().orElseThrow());
            }
        }
        deferred.clear();
        return expected;
    }

    private void check(RunLog.RequestedOperation requested, Outcome outcome, Duration at) {
        boolean isExpected = isExpected(requested, Expectation.Outcome.of(outcome));
        invariants.report(Check.OPERATIONS_COMPLETE, OperationOutcomes.check(requested, outcome, isExpected), at);
    }

    /** Retries an operation, unless its goal has been reached in the meantime. */
    private void retry(Step step, OperatorAction operation) {
        startSoon(followUps.removals());
        if (!isForDead(operation) && hasPendingDeadMember()) {
            abort(operation);
            retryLater(step, operation);
            return;
        }
        if (wouldAbortRemoval(operation)) {
            retryLater(step, operation);
            return;
        }
        settling.retried(step);
        if (stopped.remove(operation.node()) && !ring.node(operation.node()).hasLostDisk()) {
            prepareRetry(new Start(operation.node()), operation.node());
        }
        if (!hasJoinedByItself(step) && !operator.isDone(operation, checker.members())) {
            if (isResumeDisabled(operation)) {
                log.add("restart", operation.node(), "the failed operation cannot be retried otherwise");
                restart(ring.node(operation.node()), true);
            }
            add(step, "the step did not complete and has the key retry");
        } else {
            var now = Optional.of(ring.now());
            attempts.put(step, () -> now);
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
            if (step.equals(retried.get(operation))) {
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
        agenda.at(ring.now().plus(step.retry().orElseThrow()), () -> retry(step, operation));
    }

    private static boolean isForDead(OperatorAction operation) {
        return operation instanceof OperatorAction.Replace || operation.evicts();
    }

    /** Returns whether a dead member still has to be replaced or removed. */
    private boolean hasPendingDeadMember() {
        return attempts.keySet().stream()
                .filter(step -> step.retry().isPresent())
                .map(step -> (OperatorAction) step.action())
                .filter(operation -> isForDead(operation) && !hasTakenThePlace(operation))
                .anyMatch(operation -> !operator.isDone(operation, checker.members()));
    }

    /** A replacement stays done when its node later restarts or begins to leave. */
    private boolean hasTakenThePlace(OperatorAction operation) {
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
        steps.forEach(added -> agenda.at(ring.now(), () -> add(added.step(), added.reason())));
        return !steps.isEmpty();
    }

    /** Starts an operation that is not in the timeline. */
    private void add(Step step, String reason) {
        var operation = (OperatorAction) step.action();
        log.add(operation.name(), operation.node(), reason);
        start(step, operation);
    }

    /** Stops or starts a process, as an operator would before a retry. */
    private void prepareRetry(Fault fault, NodeId node) {
        log.add(fault.name(), node, "the failed operation cannot be retried otherwise");
        fault.inject(faults);
    }

    private void noteEnd(TrackedOperation operation) {
        var step = retried.get(operation);
        if (step == null && operation.isAutomatic() && !ring.deployment().joinsAutomatically()) {
            step = retriedSteps.get(operation.toString());
        }
        if (step != null) {
            startSoon(followUps.ended(
                    operation, step, faults.isFaultFreeFor(ring.now().minus(operation.started()))));
        }
    }

    private void abort(OperatorAction failed) {
        if (ring.find(failed.node()).filter(this::isStuckMoving).isPresent()) {
            prepareRetry(new Crash(failed.node(), Optional.of(RESTART_DELAY)), failed.node());
            return;
        }
        boolean replacesItself = failed instanceof OperatorAction.Replace replace
                && replace.isSameNode()
                && !ring.deployment().joinsAutomatically();
        if (!replacesItself && (isForDead(failed) || !hasPendingDeadMember())) {
            return;
        }
        var mode = ring.nodes().stream()
                .filter(node -> node.id().equals(failed.node()) && node.isRunning())
                .filter(node ->
                        node.operation().filter(other -> !other.isDone()).isEmpty())
                .findFirst()
                .map(RunningNode::mode);
        if (replacesItself) {
            // rejected before peers saw the new generation, which would overwrite their state of the old one
            mode.filter(Mode.STARTING::equals)
                    .ifPresent(any -> prepareRetry(new Crash(failed.node(), Optional.empty()), failed.node()));
        } else if (mode.filter(
                        current -> current == Mode.JOINING || (current == Mode.STARTING && hasBegunToJoin(failed)))
                .isPresent()) {
            stopped.add(failed.node());
            prepareRetry(new Crash(failed.node(), Optional.empty()), failed.node());
        } else if (mode.filter(Mode.LEAVING::equals).isPresent()) {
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
                && node.operation().filter(operation -> !operation.isDone()).isEmpty()
                && ring.peek(node)
                        .filter(state ->
                                state.knowledge().placementOf(node.id()).isEmpty())
                        .isPresent();
    }

    /** Checks the outcome of each operation that has ended since the previous call, or schedules its retry. */
    void checkEnded() {
        for (var requested : log.openOperations()) {
            requested.operation().outcome().ifPresent(outcome -> {
                log.sessions()
                        .failSessionsOfStoppedNodes(
                                ring.now(), node -> ring.node(node).isRunning());
                ring.steadyState().end();
                log.ended(ring.now(), requested, outcome);
                noteEnd(requested.operation());
                if (isRetried(requested, outcome)) {
                    var step = requireNonNull(retried.get(requested.operation()));
                    settling.failed(
                            step, requested.word() + " " + requested.operation().node() + ": " + outcome.reason());

                    abort((OperatorAction) step.action());
                    retryLater(step, (OperatorAction) step.action());
                } else if (!deferred.contains(requested)) {
                    check(awaited.getOrDefault(requested.operation(), requested), outcome, ring.now());
                }
            });
        }
    }

    private boolean isRetried(RunLog.RequestedOperation requested, Outcome outcome) {
        return retried.containsKey(requested.operation())
                && Expectation.Outcome.of(outcome) != Expectation.Outcome.COMPLETED;
    }

    /**
     * Returns whether the outcome is acceptable: either the operation is retried, or the scenario expects the outcome.
     */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        return requested
                        .operation()
                        .outcome()
                        .filter(end -> isRetried(requested, end))
                        .isPresent()
                || (requested.operation().isAutomatic() && !awaited.containsKey(requested.operation()))
                || handled.contains(requested)
                || checker.isExpected(awaited.getOrDefault(requested.operation(), requested), outcome);
    }
}
