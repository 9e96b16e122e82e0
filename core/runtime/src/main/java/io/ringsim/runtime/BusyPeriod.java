package io.ringsim.runtime;

import io.ringsim.runtime.inspect.MessageText;
import io.ringsim.runtime.library.AkkaNames;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A long sequence of steps in which the simulation never becomes idle. Turns normally take no virtual time, so such a
 * period would keep all timers from firing. This class estimates the work from a sample of the steps, in units of one
 * simple task, and passes through these phases:
 *
 * <ol>
 *   <li>Time does not advance.
 *   <li>Time advances about as on a real machine, and after one second exponentially. It stays clear of pending
 *       timeouts and of the test's deadline, so that a finite burst of work causes no timeout.
 *   <li>Time also passes timeouts, in case one of them ends the work.
 *   <li>The period is reported as a livelock.
 * </ol>
 */
final class BusyPeriod {
    /** The number of steps between samples. It is prime, so that the samples do not follow a short cycle. */
    static final int STRIDE = 1_021;

    /** The work of running a turn on another thread. */
    static final int THREAD_SWITCH = 40;

    /** The work of throwing and logging an exception, and restarting the actor. */
    static final int FAILURE = 500;

    private static final int CATCH_UP_STRIDE = 7; // while timers are overdue
    private static final long FREE_WORK = 2_000_000;
    private static final long NANOS_PER_UNIT = 250;
    private static final long LINEAR_NANOS = 1_000_000_000;
    private static final long UNITS_PER_E_FOLD = 500_000;
    private static final long CHEAP_COST = 11_000_000;
    private static final long LIVELOCK_COST = 12_000_000;
    private static final long MAX_NANOS_WITHOUT_TIMER = Duration.ofMinutes(10).toNanos();
    private static final String STREAMS = AkkaNames.PACKAGE + "stream.impl.fusing.";
    private static final int NAMED_STEPS = 3_000; // more than one actor can take in a row under PRIORITIES
    private static final int NAMES = 8;

    /** How much a step advances the time, and how much it counts towards a livelock. */
    private enum Weight {
        TASK(1, 1),
        MESSAGE(2, 2),
        /** Actors that start and stop one after another, unlike those of a large system that start together. */
        RESPAWN(32, 32),
        TIMER(8, 8),
        STREAM_SIGNAL(8, 1),
        /** A fused stream resumes itself after 1,000 events. */
        STREAM_BATCH(1_000, 64);

        private final long work;
        private final long cost;

        Weight(long work, long cost) {
            this.work = work;
            this.cost = cost;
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
            if (!type.startsWith(STREAMS)) {
                return type.startsWith(AkkaNames.PACKAGE) && type.endsWith("TimerMsg") ? TIMER : MESSAGE;
            }
            return type.contains("Resume") ? STREAM_BATCH : STREAM_SIGNAL;
        }
    }

    private record Spinner(String message, int steps) {}

    private final World world;
    private final long start;
    private final long firstStep;
    private final Map<String, Spinner> spinners = new LinkedHashMap<>();
    private long work; // advances the time
    private long cost; // counts towards a livelock
    private long counted; // the work at the last sample
    private long target;
    private long ceiling;
    private long nextScan;
    private long lastDeadline;
    private int stride = STRIDE;
    private int named;
    private long progress;
    private volatile boolean isOverdue;

    BusyPeriod(World world) {
        this.world = world;
        this.start = world.clock.nanos();
        this.firstStep = world.loop.steps() - STRIDE;
    }

    boolean takesTime() {
        return work > FREE_WORK;
    }

    /** Adds work that the samples do not show. */
    void charge(int units) {
        work += units;
        cost += units;
    }

    /**
     * Notes that a wait of the test has succeeded, which shows that the work so far was no livelock. Repeated waits for
     * one deadline, as in {@code fishForMessage}, count once.
     */
    void onProgress(long deadline) {
        if (deadline == lastDeadline && deadline != Long.MAX_VALUE) {
            return;
        }
        lastDeadline = deadline;
        cost = 0;
        nextScan = 0;
        progress++;
        forgetNames();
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
        if (cost > LIVELOCK_COST || isOverdue) {
            name(turn);
            stride = 1;
            return stride;
        }
        var weight = Weight.of(turn, isAlone);
        long before = Math.max(counted, FREE_WORK);
        work += stride * weight.work;
        cost += stride * weight.cost;
        counted = work;
        if (work > before) {
            advance(work - before);
        }
        stride = target > world.clock.nanos() ? CATCH_UP_STRIDE : STRIDE;
        return stride;
    }

    private void advance(long units) {
        long now = world.clock.nanos();
        if (world.loop.steps() >= nextScan) {
            nextScan = world.loop.steps() + Math.max(STRIDE, world.events.size());
            ceiling = ceiling();
        }
        long from = Math.max(target, now);
        double rate = from - start < LINEAR_NANOS ? NANOS_PER_UNIT : (double) (from - start) / UNITS_PER_E_FOLD;
        target = Math.min(Math.min(ceiling, world.until()), (long) (from + rate * units));
        world.clock.advanceTo(Math.max(now, Math.min(target, world.events.nextTime())));
    }

    /** Returns the time up to which the work may advance the clock: the last timer that could end it, or halfway. */
    private long ceiling() {
        boolean isCheap = cost < CHEAP_COST;
        long barrier = isCheap ? Math.min(world.until(), world.events.nextTimeout() - 1) : world.until();
        long span = Math.min(MAX_NANOS_WITHOUT_TIMER, (barrier - start) / (isCheap ? 2 : 1));
        return Math.max(start + span, world.events.lastOneShotBy(barrier));
    }

    private void name(@Nullable Turn turn) {
        var envelope = turn == null ? null : turn.nextMessage();
        var subject = turn == null ? "a timer or event without a delay" : subject(turn);
        var spinner = spinners.getOrDefault(subject, new Spinner("", 0));
        var message = envelope == null || !spinner.message.isEmpty()
                ? spinner.message
                : " receives " + MessageText.of(envelope.message());
        spinners.put(subject, new Spinner(message, spinner.steps + 1));
        if (++named < NAMED_STEPS) {
            return;
        }
        if (cost > LIVELOCK_COST || spinners.size() <= NAMES) { // many slow actors are just a large simulation
            world.isStuck = true;
            world.pendingErrors.throwLater(new LimitReachedException(report()));
            cost = 0;
        }
        forgetNames();
    }

    private String subject(Turn turn) {
        return turn.cell() == null && world.delays != null
                ? world.events.cause().party().name
                : turn.subject();
    }

    private void forgetNames() {
        named = 0;
        isOverdue = false;
        spinners.clear();
    }

    private String report() {
        var busiest = spinners.entrySet().stream()
                .sorted((first, other) -> Integer.compare(other.getValue().steps, first.getValue().steps))
                .limit(NAMES)
                .map(entry ->
                        "\n  " + entry.getKey() + entry.getValue().message + " (" + entry.getValue().steps + " steps)")
                .collect(Collectors.joining());
        return "livelock: the simulation has run " + (world.loop.steps() - firstStep) + " steps since "
                + DurationText.of(Duration.ofNanos(start)) + " of virtual time without becoming idle. In the last "
                + NAMED_STEPS + " steps:" + busiest
                + (spinners.size() > NAMES ? "\n  and " + (spinners.size() - NAMES) + " more" : "")
                + "\nEnd the loop, or if this much work is intended, pace it with a timer or a throttle.";
    }
}
