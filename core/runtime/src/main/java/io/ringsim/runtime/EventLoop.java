package io.ringsim.runtime;

import akka.actor.ActorCell;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of a simulation. Each step runs a due event, or else a ready turn, or else advances the clock to the
 * next event. {@link TaskThreads} decides which thread runs the loop.
 */
final class EventLoop {
    /** The value of {@link #currentStep} when no turn is running. */
    static final long NO_TURN = -1;

    private final World world;
    private final @Nullable DelayedTurns delays;
    private final VirtualClock clock;
    private final EventQueue events;
    private final ReadyTurns ready;
    private final TaskThreads threads;
    private final PendingErrors pendingErrors;
    private @Nullable Turn turn; // of the current or last step; null if that step is an event
    private @Nullable StepAssertions conditions;
    private boolean hasBlockedThreads;
    private @Nullable Runnable afterTurn;
    private boolean inTurn;
    /**
     * Due events that were scheduled before this {@linkplain EventQueue#mark mark} run ahead of ready turns. Later ones
     * wait until no turn is ready, so that a chain of events without delays cannot starve the actors.
     */
    private long eventMark;

    private long steps;
    private long nextSampleStep = BusyPeriod.STRIDE; // the step at which to sample, unless the loop becomes idle first
    private @Nullable BusyPeriod busyPeriod;
    private volatile boolean isStopRequested;

    EventLoop(World world, ReadyTurns ready) {
        this.world = world;
        this.delays = world.delays;
        this.clock = world.clock;
        this.events = world.events;
        this.threads = world.threads;
        this.pendingErrors = world.pendingErrors;
        this.ready = ready;
    }

    /** Adds a turn to the run queue. */
    void enqueue(Turn turn) {
        world.observe(turn);
        ready.add(turn);
    }

    /** Runs an action between the current turn or event and the next. Replaces an action that has not run yet. */
    void runAfterTurn(Runnable action) {
        afterTurn = action;
    }

    /** Notes that a thread is blocked in mid-turn, so its wait condition must be checked before every step. */
    void noteBlockedThread() {
        hasBlockedThreads = true;
    }

    /** Returns the running turn, or null while an event or the test's own code is running. */
    @Nullable
    Turn turn() {
        return inTurn ? turn : null;
    }

    /** Returns the turn of the last step, or null if that step was an event. */
    @Nullable
    Turn lastTurn() {
        return turn;
    }

    /** Returns the running actor, or null while a task, an event or the test is running. */
    @Nullable
    ActorCell actor() {
        return inTurn && turn != null ? turn.origin().cell() : null;
    }

    boolean isInAkkaTurn() {
        return inTurn && turn != null && turn.isAkkaInternal();
    }

    /** Returns whether a turn or an event is running. */
    boolean isInTurn() {
        return inTurn;
    }

    /** Notes that no turn is running, because the last one has blocked. */
    void leaveTurn() {
        inTurn = false;
    }

    /**
     * Runs one event or turn. Returns false if nothing is due by the deadline. With a deadline of
     * {@link Long#MAX_VALUE}, returns false if only background events remain.
     */
    boolean step(long deadline) {
        if (isStopRequested) {
            isStopRequested = false;
            throw new LimitReachedException(
                    "stopped at " + DurationText.of(Duration.ofNanos(clock.nanos())) + " of virtual time");
        }
        if (hasBlockedThreads) {
            hasBlockedThreads = threads.wakeWaiters();
        }

        // Events that are already due go first. Otherwise a ready turn runs, and only then the next event.
        if (!events.isDue(eventMark)) {
            Turn next = ready.next();
            if (next != null) {
                runOrDefer(next);
                return true;
            }
            long nextTime = events.nextTime();
            if (nextTime > clock.nanos() && !hasDelayedTurns()) {
                endBusyPeriod();
            }
            boolean isFinished = deadline == Long.MAX_VALUE ? !events.hasWork() : nextTime > deadline;
            if (isFinished) {
                return false;
            }
            eventMark = events.mark();
        }
        runTurnOrEvent(/* next= */ null);
        return true;
    }

    private boolean hasDelayedTurns() {
        return delays != null && delays.isDelaying();
    }

    /** Runs a turn, unless its process is paused or has crashed. */
    private void runOrDefer(Turn next) {
        var process = next.process();
        if (process != null && !process.isRunning()) {
            process.defer(next, () -> enqueue(next));
            return;
        }
        runTurnOrEvent(next);
    }

    /** Runs the given turn, or the next event if {@code next} is null. */
    private void runTurnOrEvent(@Nullable Turn next) {
        if (steps >= nextSampleStep) {
            sampleBusyPeriod(next);
        }

        turn = next;
        inTurn = true;
        try {
            if (next != null) {
                recordStart(next);
                next.execute();
            } else if (delays == null) {
                events.runNext();
            } else {
                delays.runNextEvent();
            }
            if (afterTurn != null) {
                var action = afterTurn;
                afterTurn = null;
                action.run();
            }
        } catch (Throwable thrown) {
            pendingErrors.throwIfTimedOut(thrown);
            throw thrown;
        } finally {
            inTurn = false;
        }

        steps++;
        pendingErrors.throwFirst();
        if (conditions != null) {
            conditions.check();
        }
    }

    void checkAfterEachStep(StepAssertions conditions) {
        this.conditions = conditions;
    }

    /** Runs a turn on another thread, in the middle of the running code, until the turn finishes or blocks. */
    void runNested(Turn task) {
        world.observe(task);
        recordStart(task);
        var outerTurn = turn;
        boolean wasInTurn = inTurn;
        turn = task;
        inTurn = true;
        try {
            threads.runNested(task::execute);
        } finally {
            turn = outerTurn;
            inTurn = wasInTurn;
        }
        steps++;
    }

    private void recordStart(Turn next) {
        if (world.observer != null) {
            world.observer.onStarted(next);
        }
    }

    /** Lets the {@link BusyPeriod} sample the next step, and gives due events priority if the busy actors need them. */
    private void sampleBusyPeriod(@Nullable Turn next) {
        if (busyPeriod == null) {
            busyPeriod = new BusyPeriod(world);
        }
        nextSampleStep = steps + busyPeriod.sample(next, ready.isEmpty());
        if (delays != null && delays.endDelaysIfSpinning()) {
            eventMark = events.mark();
        }
        if (busyPeriod.takesTime()) {
            eventMark = events.mark(); // due events no longer wait until the loop is idle
        }
    }

    private void endBusyPeriod() {
        nextSampleStep = steps + BusyPeriod.STRIDE;
        busyPeriod = null;
    }

    /** Returns the current busy period, or null if the loop was idle recently. Other threads may see a stale value. */
    @Nullable
    BusyPeriod busyPeriod() {
        return busyPeriod;
    }

    /** Adds expensive work to the current busy period, if there is one. */
    void charge(int units) {
        if (busyPeriod != null) {
            busyPeriod.charge(units);
        }
    }

    /** Notes that a wait of the test has succeeded. */
    void onProgress(long deadline) {
        if (ready.isEmpty()) {
            endBusyPeriod();
        } else if (busyPeriod != null) {
            busyPeriod.onProgress(deadline);
        }
    }

    /** Makes the next step throw {@link LimitReachedException}. Thread-safe. */
    void stop() {
        isStopRequested = true;
    }

    long steps() {
        return steps;
    }

    /**
     * Returns the step number of the running turn or event, or {@link #NO_TURN}. Other threads may see a stale value.
     */
    long currentStep() {
        return inTurn ? steps : NO_TURN;
    }
}
