package io.ringsim.runtime;

import io.ringsim.runtime.linearizability.CallOverlap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The {@code always} and {@code sometimes} assertions of one simulation, and its histories. */
final class StepAssertions {
    /** The failure of an assertion. Failures with the same name are of the same kind. */
    static final class Violated extends AssertionError {
        private static final long serialVersionUID = 1;

        final String assertion;
        boolean isUndecided; // the linearizability search hit its limit; that shows no bug, so it is not shrunk

        /** The calls that cannot be ordered, if a history is not linearizable. */
        transient @Nullable ConflictSpan conflict;

        Violated(String assertion, String problem, @Nullable Throwable cause) {
            super(assertion + " " + problem, cause);
            this.assertion = assertion;
        }
    }

    /** An assertion that is evaluated after each step, with its name in reports. */
    private record Condition(String name, BooleanSupplier predicate) {}

    /** The {@code sometimes} assertions, each as the sentence that reports it as not reached. */
    final SweepCoverage<String> coverage = new SweepCoverage<>();

    private final World world;
    private final List<Condition> invariants = new ArrayList<>(); // from always
    private final List<Condition> goals = new ArrayList<>(); // from sometimes, until they have held once
    private final List<CallHistory<?, ?>> histories = new ArrayList<>();
    private @Nullable Violated violation;
    private boolean isEvaluating;
    private boolean hasEnded; // whether checking has stopped, because the test has ended or a violation was thrown

    StepAssertions(World world) {
        this.world = world;
    }

    void always(String name, BooleanSupplier condition) {
        watch(invariants, new Condition(formatAssertion("always", name), condition));
    }

    /**
     * Fails the run unless the value is true. The test gets the violation at once. Inside a turn, the violation is thrown
     * after the step, so that no supervisor can handle it.
     */
    void always(String name, boolean holds) {
        if (!holds && violation == null) {
            violation = createViolation(formatAssertion("always", name), "was false", null);
            if (world.loop.isInTurn()) {
                world.loop.checkAfterEachStep(this);
            } else {
                hasEnded = true;
                throw violation;
            }
        }
    }

    void sometimes(String name, BooleanSupplier condition) {
        sometimes(name, /* holds= */ false); // registers the assertion as not reached yet
        watch(goals, new Condition(formatAssertion("sometimes", name), condition));
    }

    void sometimes(String name, boolean holds) {
        recordCoverage(formatAssertion("sometimes", name), holds);
    }

    <C, R extends @Nullable Object> CallHistory<C, R> history(Model<?, C, R> model) {
        var name = histories.isEmpty() ? "the history" : "history " + (histories.size() + 1);
        var history = new CallHistory<>(world, name, model);
        histories.add(history);
        return history;
    }

    /** Notes a failure that the caller throws. Inside a turn, the first failure is also thrown after the step. */
    Violated fail(Violated failure) {
        if (violation == null) {
            violation = failure;
        }
        if (world.loop.isInTurn()) {
            world.loop.checkAfterEachStep(this);
        } else {
            hasEnded = true;
        }
        return failure;
    }

    /** Returns the overlap of the calls that the histories had when they were last checked. */
    CallOverlap overlap() {
        var overlap = new CallOverlap();
        histories.forEach(history -> overlap.addAll(history.overlap));
        return overlap;
    }

    private void checkHistories() {
        if (hasEnded) {
            return;
        }
        for (int i = 0; i < histories.size() && violation == null; i++) {
            violation = histories.get(i).check().orElse(null);
        }
    }

    private void recordCoverage(String assertion, boolean holds) {
        coverage.add(assertion + " was never true", holds);
    }

    private void watch(List<Condition> conditions, Condition condition) {
        conditions.add(condition);
        world.loop.checkAfterEachStep(this);
    }

    /** Evaluates the conditions. A violation is thrown once, so that the test can still shut its systems down. */
    void check() {
        if (hasEnded) {
            return;
        }
        if (isEvaluating) {
            throw new WorldViolationException(
                    "a condition must only read state, but this one waits or runs the simulation");
        }
        for (int i = 0; i < invariants.size() && violation == null; i++) {
            if (!evaluate(invariants.get(i)) && violation == null) {
                violation = createViolation(invariants.get(i).name, "was false", null);
            }
        }
        for (int i = goals.size() - 1; i >= 0 && violation == null; i--) {
            if (evaluate(goals.get(i))) {
                recordCoverage(goals.remove(i).name, /* holds= */ true);
            }
        }
        if (violation != null) {
            hasEnded = true;
            throw violation;
        }
    }

    /** Evaluates the conditions for the last time, because they need not hold while the systems shut down. */
    void end() {
        checkHistories();
        check();
        hasEnded = true;
    }

    /**
     * Returns the first violation, which the test may have caught, for example in {@code awaitAssert}. Checks the histories
     * of a test that ended early, because the test's own exception may be only a {@linkplain SeedRun finding}.
     */
    Optional<Violated> violation() {
        checkHistories();
        return Optional.ofNullable(violation);
    }

    /** Prints that a requirement on a whole sweep could not be decided. */
    static void printNotChecked(String uncovered, String reason) {
        System.err.println("RingSim: not checked: " + uncovered + ", but " + reason);
    }

    /** Returns whether the condition holds. If it throws, records a violation and returns false. */
    private boolean evaluate(Condition condition) {
        isEvaluating = true;
        try {
            return condition.predicate.getAsBoolean();
        } catch (RuntimeException | AssertionError thrown) {
            violation = createViolation(condition.name, "threw " + thrown, thrown);
            return false;
        } finally {
            isEvaluating = false;
        }
    }

    private Violated createViolation(String assertion, String problem, @Nullable Throwable cause) {
        return new Violated(
                assertion, problem + " at " + DurationText.of(world.clock.now()) + " of virtual time", cause);
    }

    private static String formatAssertion(String kind, String name) {
        return kind + "(\"" + name + "\")";
    }
}
