package io.ringsim.runtime;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One wait of the test, which runs the event loop until a condition holds, a deadline passes or no work is left. */
final class TestWait {
    private static final int INTERRUPT_CHECK_STEPS = 1024; // test frameworks enforce timeouts with an interrupt
    private static final long ENDLESS_STEPS = 5_000_000;
    private static final Duration ENDLESS_TIME = Duration.ofHours(1);

    private final World world;
    private final @Nullable BooleanSupplier condition;
    private final long deadline;
    private final long firstStep;
    private final Duration startTime;
    private boolean hasStepped;
    private boolean isConditionMet;

    /** Creates a wait. Without a condition, the test only lets time pass, as with {@code runFor}. */
    TestWait(World world, @Nullable BooleanSupplier condition, long deadline) {
        this.world = world;
        this.condition = condition;
        this.deadline = deadline;
        this.firstStep = world.loop.steps();
        this.startTime = world.clock.now();
    }

    /** Returns whether the condition holds at the end. */
    boolean run() {
        if (!evaluateCondition()) {
            world.runSteps(this::step);
        }
        return isConditionMet;
    }

    private boolean evaluateCondition() {
        isConditionMet = condition != null && condition.getAsBoolean();
        return isConditionMet;
    }

    /**
     * Runs one step and returns true, or returns false if the wait is over. The limits and the condition are checked at
     * the start of the next call instead of after the step, because a step whose turn blocks may return only after this
     * wait has ended.
     */
    private boolean step() {
        if (hasStepped) {
            checkLimits(world.loop.steps() - firstStep);
            if (evaluateCondition()) {
                return false;
            }
        }
        hasStepped = true;
        if (world.loop.step(deadline)) {
            return true;
        }

        // A blocked actor is a deadlock only if the test cannot continue either.
        boolean isTestBlocked = deadline == Long.MAX_VALUE && condition != null;
        if (isTestBlocked && world.threads.failOneWait()) {
            return true;
        }
        if (deadline != Long.MAX_VALUE && deadline > world.clock.nanos()) {
            world.clock.advanceTo(deadline);
        }
        evaluateCondition();
        return false;
    }

    private void checkLimits(long steps) {
        boolean isSeededTest = world.run != null;
        boolean isInterruptCheckDue = isSeededTest && world.loop.steps() % INTERRUPT_CHECK_STEPS == 0;
        if (isInterruptCheckDue && world.driver().isInterrupted()) {
            world.isStuck = true;
            throw new LimitReachedException(
                    "the test was interrupted at " + DurationText.of(world.clock.now()) + " of virtual time");
        }
        boolean mayBeEndless = steps > ENDLESS_STEPS && deadline == Long.MAX_VALUE;
        if (isSeededTest && mayBeEndless) {
            failIfEndless(world.clock.now().minus(startTime), steps - ENDLESS_STEPS);
        }
        if (steps > world.settings.stepLimit()) {
            throw new LimitReachedException("the step limit was reached after " + world.settings.stepLimit()
                    + " steps, at " + DurationText.of(world.clock.now()) + " of virtual time");
        }
    }

    /**
     * Fails a wait that has no timeout, if timers have kept it going for an hour. If the last step was an event, allows
     * some extra steps first, so that the error can name an actor or task that keeps running.
     */
    private void failIfEndless(Duration waited, long extraSteps) {
        var lastTurn = world.loop.lastTurn();
        boolean canReportNow = lastTurn != null || extraSteps > BusyPeriod.STRIDE;
        if (waited.compareTo(ENDLESS_TIME) >= 0 && canReportNow) {
            world.isStuck = true;
            world.hasWaitedEndlessly = true;
            throw new LimitReachedException("the test has waited without a timeout for " + DurationText.of(waited)
                    + " of virtual time, and timers keep the simulation running"
                    + (lastTurn == null ? "" : ", most recently " + lastTurn.subject())
                    + ". What it waits for may never happen. To wait longer, use runFor, or await with a timeout.");
        }
    }
}
