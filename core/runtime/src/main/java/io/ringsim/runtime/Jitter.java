package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Generates the random scheduling delays of one run. The seed determines the fraction of delayed turns, the size of the
 * delays and the number of actor pauses, so a seed sweep covers both quiet and noisy runs.
 *
 * <p>The probability of a pause is inversely proportional to the number of turns so far, so short tests get pauses as
 * well as long ones. Most pauses end near the time when an application timer is due, because that is where a slow actor
 * changes the outcome.
 */
final class Jitter {
    private static final int MIN_MAGNITUDE = 10; // the shortest delay: 2^10 ns, about 1 microsecond
    private static final int SHARES = 16;
    private static final int SHORTEST_PAUSE = 20; // 2^20 ns, about 1 ms
    private static final long TIMER_STEP = 10_000_000; // the tick duration of Akka's default scheduler
    private static final int SWEEP = 64;

    private record Timer(EventQueue.Event event, long due, long interval) {
        /**
         * Returns when the timer next fires. For a periodic timer that has already fired, skips the given number of
         * periods.
         */
        private long next(long now, int rounds) {
            return interval == 0 || due > now ? due : due + ((now - due) / interval + 1 + rounds) * interval;
        }
    }

    private final World world;
    private final Randomness random;
    private final long maxPause;
    private final int magnitude;
    private final int share;
    private final double pauses;
    private final PriorityQueue<Timer> testTimers = new PriorityQueue<>(Comparator.comparingLong(Timer::due));
    private final List<Timer> actorTimers = new ArrayList<>();
    private int sweepAt = SWEEP;
    private long turns;
    private boolean suspended;

    private Jitter(World world, Delays delays, Randomness random) {
        this.world = world;
        this.random = random;
        this.maxPause = delays.maxPauseNanos();
        this.magnitude = MIN_MAGNITUDE + 1 + random.nextInt(delays.magnitude() - MIN_MAGNITUDE);
        this.share = List.of(0, 1, 4, SHARES).get(random.nextInt(4));
        this.pauses = delays.pauseFrequency() * random.nextInt(4) / 4.0;
    }

    /** Returns the delay generator for a run, or null for {@link Delays#NONE}. */
    static @Nullable Jitter of(World world, Delays delays, Randomness random) {
        return delays == Delays.NONE ? null : new Jitter(world, delays, random);
    }

    /** Suspends or resumes delays. They are suspended while actor systems start or terminate. */
    void setSuspended(boolean suspended) {
        this.suspended = suspended;
    }

    /** Returns the delay in nanoseconds for a turn that has become ready. */
    long turnDelay(Turn turn) {
        if (suspended || world.isDriverTurn(turn)) {
            return 0;
        }
        boolean isPause = !turn.isAkkaInternal() && random.withProbability(Math.min(0.25, pauses / ++turns));
        long delay = Math.min(isPause ? pause() : shortDelay(), maxDelay());
        var kind = isPause ? Injection.Kind.PAUSE : Injection.Kind.SHORT_DELAYS;
        var target = turn instanceof VirtualMailbox actor ? actor.name() : "a task";
        return delay > 0 && world.injections.admit(kind, target, isPause ? turns : 0, delay) ? delay : 0;
    }

    /**
     * Returns the extra delay in nanoseconds for a timer. A periodic timer keeps its interval, so only its first firing
     * is delayed.
     */
    long timerDelay(long nanos, long interval) {
        if (suspended || !world.loop.isInTurn() || world.loop.isInAkkaTurn() || random.nextInt(SHARES) >= share) {
            return 0;
        }
        long left = world.until() - world.deadlineAfter(nanos);
        long most = left < 0 || world.until() == Long.MAX_VALUE
                ? TIMER_STEP
                : Math.min(TIMER_STEP, interval == 0 ? left : left % interval);
        return most == 0 ? 0 : (random.nextLong() >>> 1) % most;
    }

    /**
     * Tracks a timer. An actor's timer is a candidate end time for pauses; a timer set by the test is an upper bound
     * for all delays.
     */
    EventQueue.Event track(EventQueue.Event event, long nanos, long interval) {
        var timer = new Timer(event, world.deadlineAfter(nanos), interval);
        if (!world.loop.isInTurn()) {
            testTimers.add(timer);
        } else if (!world.loop.isInAkkaTurn()) {
            actorTimers.add(timer);
            if (actorTimers.size() > sweepAt) {
                actorTimers.removeIf(old -> !old.event.isPending());
                sweepAt = SWEEP + 2 * actorTimers.size();
            }
        }
        return event;
    }

    private long shortDelay() {
        return random.nextInt(SHARES) < share ? logUniform(MIN_MAGNITUDE, magnitude) : 0;
    }

    private long pause() {
        long now = world.clock.nanos();
        actorTimers.removeIf(timer -> !timer.event.isPending());
        if (!actorTimers.isEmpty() && random.nextInt(4) > 0) {
            long due = random.pick(actorTimers).next(now, random.nextInt(3)) - now;
            if (due <= maxPause) {
                long off = logUniform(MIN_MAGNITUDE, magnitude);
                return random.nextInt(4) > 0 ? due + off : Math.max(0, due - off);
            }
        }
        return Math.min(maxPause, logUniform(SHORTEST_PAUSE, 64 - Long.numberOfLeadingZeros(maxPause)));
    }

    /** Returns a random value between 2^least and 2^most, with each power of two equally likely. */
    private long logUniform(int least, int most) {
        long scale = 1L << (least + random.nextInt(most - least));
        return scale + (random.nextLong() & (scale - 1));
    }

    /** Returns the maximum delay: the time until the current run call ends or a timer set by the test is due. */
    private long maxDelay() {
        var next = testTimers.peek();
        while (next != null && !next.event.isPending()) {
            testTimers.remove();
            next = testTimers.peek();
        }
        long end = next == null ? world.until() : Math.min(world.until(), next.due - 1);
        return Math.max(0, end - world.clock.nanos());
    }
}
