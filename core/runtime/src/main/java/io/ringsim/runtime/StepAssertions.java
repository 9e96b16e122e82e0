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
        boolean isUndecided; // such a run shows no bug, so it is not shrunk

        /** The calls that cannot be ordered, if a history is not linearizable. */
        transient @Nullable ConflictSpan conflict;

        Violated(String assertion, String problem, @Nullable Throwable cause) {
            super(assertion + " " + problem, cause);
            this.assertion = assertion;
        }
    }

    private record Watched(String assertion, BooleanSupplier condition) {}

    /** The {@code sometimes} assertions, each as the sentence that reports it as not reached. */
    final SweepCoverage<String> coverage = new SweepCoverage<>();

    private final World world;
    private final List<Watched> invariants = new ArrayList<>();
    private final List<Watched> goals = new ArrayList<>();
    private final List<CallHistory<?, ?>> histories = new ArrayList<>();
    private @Nullable Violated violation;
    private boolean isEvaluating;
    private boolean hasEnded;

    StepAssertions(World world) {
        this.world = world;
    }

    void always(String name, BooleanSupplier condition) {
        watch(invariants, new Watched(text("always", name), condition));
    }

    /** Inside a turn the failure is thrown after the step, so that no supervisor can handle it. */
    void always(String name, boolean holds) {
        if (!holds && violation == null) {
            violation = violated(text("always", name), "was false", null);
            if (world.loop.isInTurn()) {
                world.loop.checkAfterEachStep(this);
            } else {
                hasEnded = true;
                throw violation;
            }
        }
    }

    void sometimes(String name, BooleanSupplier condition) {
        sometimes(name, false);
        watch(goals, new Watched(text("sometimes", name), condition));
    }

    void sometimes(String name, boolean holds) {
        observe(text("sometimes", name), holds);
    }

    <C, R extends @Nullable Object> CallHistory<C, R> history(Model<?, C, R> model) {
        var name = histories.isEmpty() ? "the history" : "history " + (histories.size() + 1);
        var history = new CallHistory<>(world, name, model);
        histories.add(history);
        return history;
    }

    /** Notes a failure that the caller throws. Inside a turn, the first failure is also thrown after the step. */
    Violated fail(Violated failure) {
        violation = violation == null ? failure : violation;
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
        for (int i = 0; i < histories.size() && violation == null && !hasEnded; i++) {
            violation = histories.get(i).check().orElse(null);
        }
    }

    private void observe(String assertion, boolean holds) {
        coverage.add(assertion + " was never true", holds);
    }

    private void watch(List<Watched> list, Watched watched) {
        list.add(watched);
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
            if (!holds(invariants.get(i)) && violation == null) {
                violation = violated(invariants.get(i).assertion, "was false", null);
            }
        }
        for (int i = goals.size() - 1; i >= 0 && violation == null; i--) {
            if (holds(goals.get(i))) {
                observe(goals.remove(i).assertion, true);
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
     * of a test that ended early, because its own exception may be only a finding.
     */
    Optional<Violated> violation() {
        checkHistories();
        return Optional.ofNullable(violation);
    }

    /** Prints that a requirement on a whole sweep could not be decided. */
    static void printNotChecked(String uncovered, String reason) {
        System.err.println("RingSim: not checked: " + uncovered + ", but " + reason);
    }

    private boolean holds(Watched watched) {
        isEvaluating = true;
        try {
            return watched.condition.getAsBoolean();
        } catch (RuntimeException | AssertionError thrown) {
            violation = violated(watched.assertion, "threw " + thrown, thrown);
            return false;
        } finally {
            isEvaluating = false;
        }
    }

    private Violated violated(String assertion, String problem, @Nullable Throwable cause) {
        return new Violated(
                assertion, problem + " at " + DurationText.of(world.clock.now()) + " of virtual time", cause);
    }

    private static String text(String kind, String name) {
        return kind + "(\"" + name + "\")";
    }
}
