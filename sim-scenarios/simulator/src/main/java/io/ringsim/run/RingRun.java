package io.ringsim.run;

import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.node.Subsystems;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The execution of one scenario with one seed. A run passes through four phases, which share the {@link RunParts}:
 *
 * <ol>
 *   <li>{@link TimelinePhase} executes the steps. With declared traffic or a latency bound, {@link AfterPhase} extends it.
 *   <li>{@link WorkloadPhase} stops the clients, and checks what they wrote.
 *   <li>{@link SettlingPhase} waits until the nodes agree, and checks the ring.
 *   <li>{@link RunVerdict} builds the result.
 * </ol>
 *
 * <p>A {@linkplain RunLimits limit} or a fatal violation skips to the verdict. A {@link ScriptedRun} adds the steps of a
 * Java test, and can return to the first two phases any number of times before it calls {@link #runAfterTest}.
 */
final class RingRun implements AutoCloseable {
    private final RunParts parts;
    private final RunLimits limits;
    private final TimelinePhase timeline;
    private final WorkloadPhase workloads;
    private final RunVerdict verdict;

    RingRun(Scenario writtenScenario, long seed, RunListener listener, UnaryOperator<Subsystems> subsystems) {
        this.parts = new RunParts(writtenScenario, seed, listener, subsystems);
        this.limits = new RunLimits(parts);
        this.timeline = new TimelinePhase(parts, limits);
        this.workloads = new WorkloadPhase(parts, limits);
        this.verdict = new RunVerdict(parts);
    }

    RunParts parts() {
        return parts;
    }

    /**
     * Runs the scenario to the end. The caller fills in the wall-clock time. An exception in an actor, or an unreadable
     * disk, ends the run with a failed result instead of an exception, so that a sweep can continue and the run can be
     * replayed and shrunk.
     */
    RunResult run() {
        return run(Optional.empty());
    }

    private RunResult run(Optional<String> testFailure) {
        try {
            begin();
            var earlyEnd = testFailure.isPresent()
                    ? Optional.of(new EarlyEnd(EarlyEnd.Kind.TEST_FAILED, "the test failed"))
                    : runUnlessEnded(finishWorkload(), () -> new SettlingPhase(parts).finish(limits));
            return verdict.conclude(earlyEnd, testFailure);
        } catch (RuntimeException failure) {
            return verdict.abortIfFatal(failure).orElseThrow(() -> failure);
        }
    }

    /** Runs the next phase, unless the previous one has reached a limit or found a fatal violation. */
    private Optional<EarlyEnd> runUnlessEnded(Optional<EarlyEnd> earlyEnd, Supplier<Optional<EarlyEnd>> nextPhase) {
        return earlyEnd.isEmpty() && !parts.invariants.hasFatalViolation() ? nextPhase.get() : earlyEnd;
    }

    /** Starts the first phase. Only the first call has an effect. */
    void begin() {
        timeline.begin();
    }

    /** Runs the first phase to its end. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> finishSteps() {
        return timeline.finish();
    }

    /** Runs the first two phases to their end. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> finishWorkload() {
        var earlyEnd = runUnlessEnded(finishSteps(), new AfterPhase(parts, limits)::finish);
        parts.ring.traffic().stop();
        return runUnlessEnded(earlyEnd, workloads::finish);
    }

    /** Runs the timeline until a condition is true or the timeout expires. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition, Optional<Duration> within) {
        if (within.isEmpty()) {
            return timeline.runUntil(condition);
        }
        var longestWait = parts.scenario().limits().virtual().plusNanos(1);
        var end = parts.ring.now().plus(Collections.min(List.of(within.get(), longestWait)));
        try {
            return timeline.runUntil(condition, end);
        } finally {
            if (parts.ring.now().compareTo(end) >= 0) {
                workloads.extendWorkloadsTo(end);
            }
        }
    }

    /** Returns the first violation, if a violation has ended the run. */
    Optional<String> fatalViolation() {
        return parts.invariants.fatalViolation().map(first -> first.describe(parts.invariants.firstFailedCheck()));
    }

    /** Updates the record of the timeline, which the run saves for a replay. Executes no step. */
    void amendTimeline(Consumer<List<Step>> change) {
        var steps = new ArrayList<>(parts.scenario().timeline());
        change.accept(steps);
        parts.setScenario(parts.scenario().withTimeline(steps));
        timeline.reopen();
    }

    /** Starts a workload that a test has requested. */
    WorkloadChecks startClients(Workload workload) {
        var started = parts.startClients(workload, List.of());
        timeline.extendForWorkload(workload);
        return started;
    }

    /** Executes an action that a test has requested. */
    void runInteractive(Step.Action action) {
        var step = new Step(new Step.At(parts.ring.now()), action);
        parts.timeline.add(step, parts.dispatcher.start(step));
        parts.agenda.runDue(parts.ring.now());
    }

    /** Starts an operation that a test has requested, and records it as a step. */
    TrackedOperation start(OperatorAction action) {
        var step = new Step(new Step.At(parts.ring.now()), action);
        amendTimeline(steps -> steps.add(step));
        var operation = parts.operations.startForTest(action);
        parts.timeline.add(step, operation::endedAt);
        return operation;
    }

    /**
     * Ends the steps of a test, and returns the result. If the test has passed, the run first continues to its end.
     *
     * @param wasHandled selects the operations whose outcome the test has accepted
     */
    RunResult runAfterTest(Optional<Throwable> thrown, Predicate<TrackedOperation> wasHandled) {
        var expected = parts.operations.checkDeferredOutcomes(wasHandled);
        var scenario = parts.scenario();
        parts.setScenario(scenario.withExpect(
                Stream.concat(scenario.expect().stream(), expected.stream()).toList()));
        var testFailure = thrown.map(RingRun::oneLineMessage);
        return thrown.flatMap(verdict::abortIfFatal).orElseGet(() -> run(testFailure));
    }

    private static String oneLineMessage(Throwable failure) {
        String message = String.valueOf(failure instanceof AssertionError ? failure.getMessage() : failure);
        return message.strip().replaceAll("\\s+", " ");
    }

    /** Returns the given result, unless it has no failure and an assertion has failed while the nodes were stopping. */
    RunResult resultAfterClose(RunResult result) {
        return result.failure().isPresent()
                ? result
                : verdict.abortIfAssertionFailed().orElse(result);
    }

    @Override
    public void close() {
        parts.ring.close();
    }
}
