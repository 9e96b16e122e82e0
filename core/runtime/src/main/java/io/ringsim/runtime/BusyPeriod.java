package io.ringsim.runtime;

import io.ringsim.runtime.library.AkkaNames;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A long sequence of steps in which the simulation never becomes idle. Turns normally take no virtual time, so such a
 * period would keep all timers from firing. This class estimates the work from a sample of the steps, in units of one
 * simple task, and passes through these phases:
 *
 * <ol>
 *   <li>Time does not advance.
 *   <li>Time advances about as fast as on a real machine, and exponentially after one second. The clock stops short of
 *       pending timeouts and of the test's deadline, so that a finite burst of work causes no timeout.
 *   <li>The clock also passes timeouts, in case one of them ends the work.
 *   <li>The period is reported as a livelock.
 * </ol>
 *
 * <p>Two totals drive the phases. The <em>work</em> determines how far the clock advances, and only grows. The
 * <em>livelock cost</em> determines when phases 3 and 4 begin, and is reset whenever a wait of the test succeeds.
 */
final class BusyPeriod {
    /** The number of steps between samples. It is prime, so that the samples do not follow a short cycle. */
    static final int STRIDE = 1_021;

    /** The work of running a turn on another thread. */
    static final int THREAD_SWITCH = 40;

    /** The work of throwing and logging an exception, and restarting the actor. */
    static final int FAILURE = 500;

    private static final int CATCH_UP_STRIDE = 7; // replaces STRIDE while the clock lags behind targetNanos
    private static final long FREE_WORK = 2_000_000; // takes no virtual time (phase 1)
    private static final long NANOS_PER_UNIT = 250;
    private static final long LINEAR_NANOS = 1_000_000_000; // after this time, the clock advances exponentially
    private static final long UNITS_PER_E_FOLD = 500_000; // in exponential growth, multiplies the elapsed time by e
    private static final long PASS_TIMEOUTS_COST = 11_000_000; // phase 3 begins at this cost
    private static final long MAX_LIVELOCK_COST = 12_000_000; // phase 4 begins at this cost
    private static final long MAX_NANOS_WITHOUT_TIMER = Duration.ofMinutes(10).toNanos();
    private static final String STREAM_PACKAGE = AkkaNames.PACKAGE + "stream.impl.fusing.";

    /** How much a step advances the time, and how much it counts towards a livelock. */
    private enum Weight {
        TASK(1, 1),
        MESSAGE(2, 2),
        /**
         * An actor starts or stops while no other turn is ready, which suggests a loop that spawns one actor after
         * another. When a large system starts, many actors are ready together, and each counts as a {@link #MESSAGE}.
         */
        RESPAWN(32, 32),
        TIMER(8, 8),
        STREAM_SIGNAL(8, 1),
        /** A fused stream resumes itself after 1,000 events. */
        STREAM_BATCH(1_000, 64);

        private final long workUnits;
        private final long livelockCost;

        Weight(long workUnits, long livelockCost) {
            this.workUnits = workUnits;
            this.livelockCost = livelockCost;
        }

        static Weight of(@Nullable Turn turn, boolean isAlone) {
            var envelope = turn == null ? null : turn.nextMessage();
            if (envelope == null) {
                if (turn == null || turn.cell() == null) {
                    return TASK;
                }
                return isAlone ? RESPAWN : MESSAGE;
            }
            var type = envelope.message().getClass().getName();
            if (!type.startsWith(STREAM_PACKAGE)) {
                return type.startsWith(AkkaNames.PACKAGE) && type.endsWith("TimerMsg") ? TIMER : MESSAGE;
            }
            return type.contains("Resume") ? STREAM_BATCH : STREAM_SIGNAL;
        }
    }

    private final World world;
    private final long startNanos;
    private final long firstStep;
    private final Spinners spinners = new Spinners();
    private long workUnits; // advances the time
    private long livelockCost; // counts towards a livelock
    private long workAtLastSample;
    /** The virtual time that corresponds to the work so far. The clock catches up with it one event at a time. */
    private long targetNanos;

    /** The upper limit of {@link #targetNanos}. It is cached until {@link #nextScanStep}, because it needs a scan. */
    private long ceilingNanos;

    private long nextScanStep;
    private long lastSucceededDeadline;
    private int stride = STRIDE;
    private long progress;
    private volatile boolean isOverdue;

    BusyPeriod(World world) {
        this.world = world;
        this.startNanos = world.clock.nanos();
        this.firstStep = world.loop.steps() - STRIDE;
    }

    /** Returns whether the period has lasted so long that its work advances the clock. */
    boolean takesTime() {
        return workUnits > FREE_WORK;
    }

    /** Adds work that the samples do not show. */
    void charge(int units) {
        workUnits += units;
        livelockCost += units;
    }

    /**
     * Notes that a wait of the test has succeeded, which shows that the work so far was no livelock. Repeated waits for
     * one deadline, as in {@code fishForMessage}, count once.
     */
    void onProgress(long deadline) {
        if (deadline == lastSucceededDeadline && deadline != Long.MAX_VALUE) {
            return;
        }
        lastSucceededDeadline = deadline;
        livelockCost = 0;
        nextScanStep = 0;
        progress++;
        endAttribution();
    }

    /** Returns the number of the test's waits that have succeeded. Other threads may see a stale value. */
    long progress() {
        return progress;
    }

    /** Notes that the period has used more CPU time than the turn timeout. Thread-safe. */
    void onOverdue() {
        isOverdue = true;
    }

    /**
     * Samples a step that is about to run, and may advance the clock, at most to the next event.
     *
     * @param turn the turn, or null for an event
     * @param isAlone whether no other turn is ready
     * @return the number of steps until the next sample
     */
    int sample(@Nullable Turn turn, boolean isAlone) {
        if (livelockCost > MAX_LIVELOCK_COST || isOverdue) {
            attributeStep(turn);
            stride = 1;
            return stride;
        }
        var weight = Weight.of(turn, isAlone);
        long chargedWork = Math.max(workAtLastSample, FREE_WORK);
        workUnits += stride * weight.workUnits;
        livelockCost += stride * weight.livelockCost;
        workAtLastSample = workUnits;
        if (workUnits > chargedWork) {
            advanceClock(workUnits - chargedWork);
        }
        stride = targetNanos > world.clock.nanos() ? CATCH_UP_STRIDE : STRIDE;
        return stride;
    }

    private void advanceClock(long units) {
        long now = world.clock.nanos();
        if (world.loop.steps() >= nextScanStep) {
            nextScanStep = world.loop.steps() + Math.max(STRIDE, world.events.size());
            ceilingNanos = computeCeiling();
        }
        long from = Math.max(targetNanos, now);
        double rate =
                from - startNanos < LINEAR_NANOS ? NANOS_PER_UNIT : (double) (from - startNanos) / UNITS_PER_E_FOLD;
        targetNanos = Math.min(Math.min(ceilingNanos, world.waitDeadline()), (long) (from + rate * units));
        world.clock.advanceTo(Math.max(now, Math.min(targetNanos, world.events.nextTime())));
    }

    /**
     * Returns the time up to which the work may advance the clock. The limit is the test's deadline, or in phase 2 the
     * next timeout if that is earlier. The clock may reach the last one-shot timer within the limit, because that timer
     * could end the work. Without such a timer it advances at most ten minutes, and in phase 2 only halfway to the limit.
     */
    private long computeCeiling() {
        boolean avoidsTimeouts = livelockCost < PASS_TIMEOUTS_COST;
        long limitNanos =
                avoidsTimeouts ? Math.min(world.waitDeadline(), world.events.nextTimeout() - 1) : world.waitDeadline();
        long spanNanos = Math.min(MAX_NANOS_WITHOUT_TIMER, (limitNanos - startNanos) / (avoidsTimeouts ? 2 : 1));
        return Math.max(startNanos + spanNanos, world.events.lastOneShotTimeUpTo(limitNanos));
    }

    /** Counts a step for its actor or task. After enough steps, reports a livelock that names the busiest ones. */
    private void attributeStep(@Nullable Turn turn) {
        spinners.countStep(turn == null ? "a timer or event without a delay" : subject(turn), turn);
        if (!spinners.hasEnoughSteps()) {
            return;
        }
        // If a period has only used too much CPU time and many actors share its steps, the simulation is merely large.
        if (livelockCost > MAX_LIVELOCK_COST || spinners.areFew()) {
            world.isStuck = true;
            world.pendingErrors.throwLater(new LimitReachedException(formatReport()));
            livelockCost = 0;
        }
        endAttribution();
    }

    private String subject(Turn turn) {
        return turn.cell() == null && world.delays != null
                ? world.events.cause().party().name
                : turn.subject();
    }

    private void endAttribution() {
        isOverdue = false;
        spinners.clear();
    }

    private String formatReport() {
        return "livelock: the simulation has run " + (world.loop.steps() - firstStep) + " steps since "
                + DurationText.of(Duration.ofNanos(startNanos)) + " of virtual time without becoming idle. "
                + spinners.describe()
                + "\nEnd the loop, or if this much work is intended, pace it with a timer or a throttle.";
    }
}
