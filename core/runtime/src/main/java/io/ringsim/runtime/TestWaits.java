package io.ringsim.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Keeps injected delays from failing the test's own waits, with two rules.
 *
 * <ol>
 *   <li>Each wait, and each timeout that the test sets, has a budget: the time during which anything may be delayed.
 *   <li>A wait is measured in {@linkplain Cause nominal} time. It continues past its deadline for the timers that
 *       delays have pushed out of it, and postpones the timers that would not have fired in it without delays.
 * </ol>
 *
 * The second rule only makes the test's thread or a timer late, which can also happen on a real machine.
 */
final class TestWaits {
    private static final double RUN_SHARE = 0.4;
    private static final double MAX_WAIT_SHARE = 0.2;
    private static final double WAIT_SHARE_PER_NANO = 0.005 / 1e9; // 45 ms of 3 s, 0.5 s of 10 s, 4.5 s of 30 s
    private static final long MIN_REPORTED_NANOS = 100_000_000;

    /** Permits delays before the time {@code end}, until the run's delayed time reaches {@code cap}. */
    private record Budget(long end, long cap) {}

    private record Timeout(PendingTimers.Timer timer, Budget budget) {}

    final Party test = new Party("the test", Party.Kind.TEST);
    final DelayedTime delayed = new DelayedTime();
    private final VirtualClock clock;
    private final EventQueue events;
    private final PendingTimers timers;
    private final World world;
    private final List<Timeout> timeouts = new ArrayList<>();
    private Budget budget = new Budget(0, 0);
    private long horizon; // the nominal deadline of the current or last wait
    private long lag; // of the test's thread
    private long extension; // the part of the lag by which expired waits ran past their deadlines
    private long requestedEnd; // of the current wait
    private long number;
    private boolean isWaiting;
    private boolean hasCondition;

    TestWaits(World world, PendingTimers timers) {
        this.world = world;
        this.clock = world.clock;
        this.events = world.events;
        this.timers = timers;
        events.setCause(new Cause(test, 0));
    }

    /**
     * Runs one wait of the test, and returns whether its condition holds.
     *
     * @param hasCondition false if the test only lets time pass, as with {@code runFor}
     * @param runUntil runs the simulation until the condition holds or the given time is reached
     */
    boolean run(long deadline, boolean hasCondition, LongPredicate runUntil) {
        if (isWaiting) {
            return runNested(deadline, runUntil);
        }
        long start = clock.nanos() - lag;
        begin(deadline, hasCondition);
        try {
            for (long end = deadline; !runUntil.test(end); end = horizon + lag) {
                // An extension would lengthen the test's partition, perhaps until a member is downed.
                long needed = end == Long.MAX_VALUE || world.network.isPartitionedByTest() ? 0 : timers.lagBy(horizon);
                if (needed <= lag) {
                    extension += end - deadline;
                    return false;
                }
                if (needed - lag >= MIN_REPORTED_NANOS) {
                    var more = InjectionText.length(Duration.ofNanos(needed - lag));
                    world.recordFault(ActorNames.TEST, "waits " + more + " longer, for a timer that a delay made late");
                }
                lag = needed;
            }
            lag = Math.min(events.cause().lag(), clock.nanos() - start); // nominal time never moves backwards
            extension = Math.min(extension, lag);
            return true;
        } finally {
            isWaiting = false;
            events.setCause(new Cause(test, lag));
        }
    }

    /** Runs a wait inside the condition of another wait, without delays. */
    private boolean runNested(long deadline, LongPredicate runUntil) {
        var outer = budget;
        budget = new Budget(0, 0);
        try {
            return runUntil.test(deadline);
        } finally {
            budget = outer;
        }
    }

    private void begin(long deadline, boolean withCondition) {
        isWaiting = true;
        requestedEnd = deadline;
        hasCondition = withCondition;
        timeouts.removeIf(timeout -> !timeout.timer.event.isPending());
        long nominal = deadline == Long.MAX_VALUE ? deadline : deadline - lag;
        var fresh = budget(deadline, withCondition);
        if (nominal == horizon) { // calls such as fishForMessage wait repeatedly for one deadline
            budget = new Budget(deadline, Math.min(budget.cap, fresh.cap));
        } else {
            budget = fresh;
            horizon = nominal;
            number++;
            adoptTimersThatRanAhead();
        }
    }

    /**
     * Gives the test's lag to the timers that started, or ticked, while a delay held the test up. Their next tick may be
     * the first to see what the test did since, so they count as early only if the budget covers the time until then.
     */
    private void adoptTimersThatRanAhead() {
        if (lag == 0) {
            return;
        }
        long nominalNow = clock.nanos() - lag;
        long allowed = budget.cap - delayed.at(clock.nanos());
        for (var timer : timers.all()) {
            if (timer.nominalStart() > nominalNow && timer.nominal() - nominalNow > allowed) {
                timer.cause = timer.cause.withLagOfAtLeast(lag);
            }
        }
    }

    /** Returns a new budget. Its share grows with the timeout: a short wait means that the test expects no pause. */
    private Budget budget(long end, boolean isTimeout) {
        long nanos = end - clock.nanos();
        double share = isTimeout ? Math.min(MAX_WAIT_SHARE, nanos * WAIT_SHARE_PER_NANO) : RUN_SHARE;
        return new Budget(end, delayed.at(clock.nanos()) + (long) (nanos * share));
    }

    /** Keeps delays from causing a timeout of the test or of a persistence plugin. */
    void protect(PendingTimers.Timer timer) {
        timeouts.add(new Timeout(timer, budget(timer.due, timer.cause.party() == test)));
    }

    /** Returns the longest delay that may begin now, in nanoseconds. */
    long room() {
        timeouts.removeIf(this::isOver);
        long room = room(budget);
        for (var timeout : timeouts) {
            room = Math.min(room, room(timeout.budget));
        }
        return room;
    }

    /** The budget of the test's ask outlasts the reply, because the awaited result may be a chain of such asks. */
    private boolean isOver(Timeout timeout) {
        boolean mayContinue = hasCondition && timeout.timer.cause.party() == test && clock.nanos() < timeout.budget.end;
        return !timeout.timer.event.isPending() && !mayContinue;
    }

    /** Leaves at least half of the remaining time for the consequences of the delay, such as a retry. */
    private long room(Budget of) {
        long now = clock.nanos();
        return Math.max(0, Math.min(of.cap - delayed.at(now), (of.end - now) / 2));
    }

    /** Postpones a due timer if the test would otherwise see it earlier than without delays. */
    void postponeIfEarly(PendingTimers.Timer timer) {
        if (timer.nominal() > horizon && timer.cause.lag() < lag) {
            // All later timers move too, so that none overtakes this one.
            timers.all().stream().filter(later -> later.nominal() > horizon).forEach(later -> later.raiseLag(lag));
        } else if (timer.event.isTimeout() && timer.cause.party() == test) {
            timer.raiseLag(timers.lagBy(timer.nominal() - 1));
        }
    }

    /** Returns the time as the test sees it: a wait that expires takes exactly as long as the test requested. */
    long now() {
        return (isWaiting ? Math.min(clock.nanos(), requestedEnd) : clock.nanos()) - extension;
    }

    /** Returns the number of the current wait. */
    long number() {
        return number;
    }

    /** Returns the nanoseconds by which delays have made the test's thread late. */
    long lag() {
        return lag;
    }
}
