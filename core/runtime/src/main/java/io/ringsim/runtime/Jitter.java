package io.ringsim.runtime;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the random scheduling choices of one run: pauses, short delays, and tasks that start at once. The seed
 * determines how frequent each is, so a seed sweep covers both quiet and noisy runs.
 *
 * <p>Choices are made per <em>site</em>: a kind of turn, such as one type of message from one actor to another while
 * the sender's timer is pending. The probability falls with the number of visits to that site only, so new behavior is
 * explored equally well at any point of a run. Each visit has its own random stream, so leaving out one injection does
 * not shift the others.
 *
 * <p>A short delay only reorders: it ends with the last event that it passes, and takes no time if it passes none. So
 * it does not shift the timers of a program whose events are further apart, and tick counts stay exact.
 *
 * <p>A turn's site still depends on what ran before it. So a pause is identified by its turn, and a rerun repeats it
 * there, whatever the site has become.
 */
final class Jitter {
    /** The kind of work of a turn that only starts an actor. */
    static final long START = 1;

    private static final int MIN_MAGNITUDE = 10; // the shortest delay: 2^10 ns, about 1 microsecond
    private static final int SHORTEST_PAUSE = 24; // 2^24 ns, about 17 ms
    private static final long TIMER_STEP = 10_000_000; // the tick duration of Akka's default scheduler
    private static final int SHORT_DELAYS_PER_BUDGET = 16; // so that short delays leave room for pauses
    private static final int REPEATS_PER_BUDGET = 4; // so that pauses at known sites leave room for new sites
    private static final int DELAYED_VISITS = 32; // the visits to a site after which short delays become rarer
    private static final int IMMEDIATE_VISITS = 4; // the same for tasks that start at once
    private static final double FIRST_VISIT = 0.7; // the probability of a pause at a site that the seed has chosen
    private static final double LATER_VISITS = 0.4; // divided by the number of the visit
    private static final int MAX_ROUNDS = 4;
    private static final int MAX_SITES = 100_000;

    /**
     * A delay of a turn.
     *
     * @param pause the number of a pause in the injection log, or 0 for a short delay
     * @param rounds how often the turn then lets all other work of that instant go first
     */
    record Delay(long pause, long nanos, int rounds) {}

    private static final class Site {
        private final long key;
        private long visits;
        private long wait;
        private long visitsInWait;

        private Site(long key) {
            this.key = key;
        }

        private long visit() {
            return Randomness.mix(key + visits) >>> 1;
        }
    }

    private final World world;
    private final PendingTimers timers;
    private final DelayBudget budget;
    private final Map<Long, Site> sites = new LinkedHashMap<>();
    private final Map<Long, Long> turns = new LinkedHashMap<>();
    private final long seed;
    private final long maxPause;
    private final int magnitude;
    private final double delayedShare;
    private final double pausedShare;
    private final double immediateShare;
    private long epoch; // keeps the numbers of turns unique after their counts are discarded

    Jitter(World world, PendingTimers timers, DelayBudget budget) {
        var delays = world.settings.delays();
        var random = world.randomness.fork("delays");
        this.world = world;
        this.timers = timers;
        this.budget = budget;
        this.maxPause = delays.maxPauseNanos();
        this.magnitude = MIN_MAGNITUDE + 1 + random.nextInt(delays.magnitude() - MIN_MAGNITUDE);
        this.delayedShare = random.pick(List.of(0.0, 1 / 16.0, 1 / 4.0, 1.0));
        this.pausedShare = delays.pauseFrequency() * random.pick(List.of(0.0, 1 / 16.0, 1 / 6.0, 1 / 3.0));
        this.immediateShare = random.pick(List.of(0.0, 0.0, 1 / 4.0, 3 / 4.0));
        this.seed = random.nextLong();
    }

    /**
     * Returns the delay of a turn that is about to run, or null for none.
     *
     * @param work a hash of the kind of message or task
     * @param isStart whether the turn starts an actor, which may process its first message in the same turn
     */
    @Nullable
    Delay turnDelay(Party party, Party sender, long work, boolean isStart) {
        var timer = timers.newest();
        // The request of an ask races with its sender's timer, and the reply with its recipient's.
        boolean racesTimer = timer != null && (timer.owner == sender || timer.owner == party);
        int pending = 0;
        if (timer != null) {
            pending = racesTimer ? 1 : 2;
        }
        var site = visit(party, 31 * (31 * sender.id.role + work) + pending);
        var random = Randomness.of(site.visit());
        long brief = isDelayed(site, random) ? logUniform(random, MIN_MAGNITUDE, magnitude) : 0;
        if (party.mayPause()) {
            long chosen = choosePause(site, random, racesTimer);
            var ofStart = isStart && work != START ? admitPause(party, countTurn(party, START), 0) : null;
            long number = countTurn(party, work);
            var pause = ofStart != null ? ofStart : admitPause(party, number, chosen);
            if (pause != null) {
                return pause;
            }
        }
        return brief == 0 ? null : shortDelay(party, brief);
    }

    /** Returns the length of a random pause at this visit of the site in nanoseconds, or 0 for no pause. */
    private long choosePause(Site site, Randomness random, boolean racesTimer) {
        boolean isFirstVisit = site.visitsInWait == 1;
        boolean isChosen = random.withProbability(isFirstVisit ? FIRST_VISIT : LATER_VISITS / site.visitsInWait)
                && Randomness.of(site.key).withProbability(racesTimer ? 2 * pausedShare : pausedShare);
        if (!isChosen) {
            return 0;
        }
        return pause(random, budget.room() / (isFirstVisit ? 1 : REPEATS_PER_BUDGET));
    }

    /** Counts a turn, and returns a number that identifies it as this party's nth turn with this kind of work. */
    long countTurn(Party party, long work) {
        if (turns.size() > MAX_SITES) {
            turns.clear();
            epoch++;
        }
        long key = Randomness.mix(Randomness.mix(party.id.hash + epoch) + work);
        return (key >>> 2) + turns.merge(key, 1L, Long::sum);
    }

    private @Nullable Delay admitPause(Party party, long number, long chosen) {
        long original = world.injections.originalPause(number);
        long nanos = original > chosen ? Math.min(original, budget.room()) : chosen;
        return nanos > 0 && world.injections.admit(Injection.Kind.PAUSE, party.name, number, nanos)
                ? new Delay(number, nanos, 0)
                : null;
    }

    /** Returns the delay of a timer's first firing, or null. A periodic timer only yields to events of the same instant. */
    @Nullable
    Delay timerDelay(Party owner, boolean isPeriodic) {
        var site = visit(owner, 0);
        var random = Randomness.of(site.visit());
        if (!isDelayed(site, random)) {
            return null;
        }
        return shortDelay(owner, isPeriodic ? 0 : random.nextLong(TIMER_STEP));
    }

    /** Returns whether a new task starts, or a message is processed, before the running code continues. */
    boolean startsAtOnce(Injection.Kind kind, Party submitter, long work) {
        var site = visit(submitter, ~work);
        double probability = immediateShare * Math.min(1, (double) IMMEDIATE_VISITS / site.visitsInWait);
        return Randomness.of(site.visit()).withProbability(probability)
                && world.threads.current().canStartTask()
                && world.injections.admit(kind, submitter.name, site.visit(), 0);
    }

    private Site visit(Party party, long detail) {
        if (sites.size() > MAX_SITES) {
            sites.clear();
        }
        var site = sites.computeIfAbsent(Randomness.mix(Randomness.mix(seed + party.id.role) + detail), Site::new);
        site.visits++;
        site.visitsInWait = site.wait == budget.waits() ? site.visitsInWait + 1 : 1;
        site.wait = budget.waits();
        return site;
    }

    private boolean isDelayed(Site site, Randomness random) {
        return random.withProbability(delayedShare * Math.min(1, (double) DELAYED_VISITS / site.visitsInWait));
    }

    private @Nullable Delay shortDelay(Party party, long wanted) {
        long now = world.clock.nanos();
        long nanos = world.events.lastBy(now + Math.min(wanted, budget.room() / SHORT_DELAYS_PER_BUDGET)) - now;
        return world.injections.admit(Injection.Kind.SHORT_DELAYS, party.name, party.id.hash >>> 1, 0)
                ? new Delay(0, nanos, (int) (wanted % MAX_ROUNDS))
                : null;
    }

    /**
     * Returns the length of a pause. Most pauses end near the time when a timer is due, because that is where a slow
     * actor changes the outcome. The newest timer is preferred, since it most likely waits for this turn.
     */
    private long pause(Randomness random, long room) {
        long now = world.clock.nanos();
        long most = Math.min(room, maxPause);
        long off = logUniform(random, MIN_MAGNITUDE, magnitude);
        long untargeted = logUniform(random, SHORTEST_PAUSE, Long.SIZE - Long.numberOfLeadingZeros(maxPause));
        var reachable = timers.all().stream()
                .filter(timer -> timer.due > now && timer.due - now <= most)
                .toList();
        if (reachable.isEmpty() || random.nextInt(8) == 0) {
            return Math.min(untargeted, Math.min(maxPause, room / 4));
        }
        boolean endsAfter = random.nextInt(6) > 0;
        int rounds = random.nextInt(5);
        var timer = random.nextBoolean() ? reachable.get(reachable.size() - 1) : random.pick(reachable);
        long due = Math.min(most, timer.due - now + rounds * Math.min(most, timer.event.interval()));
        if (!endsAfter) {
            return due - off;
        }
        return Math.min(room, due + off + (delayedShare > 0 ? TIMER_STEP : 0));
    }

    /** Returns a random value between 2^least and 2^most, with each power of two equally likely. */
    private static long logUniform(Randomness random, int least, int most) {
        long scale = 1L << (least + random.nextInt(most - least));
        return scale + (random.nextLong() & (scale - 1));
    }
}
