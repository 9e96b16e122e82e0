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
 * <p>A short delay only reorders events. It is cut off at the last scheduled event within its length, and takes no time
 * if there is no such event. It therefore does not shift the timers of a program whose events are further apart.
 *
 * <p>The site of a turn depends on what ran before, and may change when a rerun leaves out other injections. A pause is
 * therefore identified by the {@linkplain #countTurn number of its turn}, and a rerun repeats the pause at that turn.
 */
final class Jitter {
    /** The kind of work of a turn that only starts an actor. */
    static final long START = 1;

    private static final int MIN_MAGNITUDE = 10; // the shortest delay: 2^10 ns, about 1 microsecond
    private static final int MIN_PAUSE_MAGNITUDE = 24; // 2^24 ns, about 17 ms
    private static final long TICK_NANOS = 10_000_000; // the tick duration of Akka's default scheduler
    private static final int SHORT_DELAYS_PER_BUDGET = 16; // so that short delays leave room for pauses
    private static final int REPEATS_PER_BUDGET = 4; // so that pauses at known sites leave room for new sites
    private static final int DELAYED_VISITS = 32; // the visits to a site after which short delays become rarer
    private static final int IMMEDIATE_VISITS = 4; // the visits after which starting at once becomes rarer
    private static final double FIRST_VISIT_PROBABILITY = 0.7; // of a pause at a site that the seed has chosen
    private static final double LATER_VISIT_PROBABILITY = 0.4; // divided by the number of the visit
    private static final int MAX_ROUNDS = 4;
    private static final int MAX_SITES = 100_000;
    private static final int UNTARGETED_ONE_IN = 8; // pauses that ignore the pending timers
    private static final int UNTARGETED_PAUSES_PER_BUDGET = 4;
    private static final int ENDS_EARLY_ONE_IN = 6; // pauses that end just before their timer is due
    private static final int MAX_EXTRA_PERIODS = 4; // of a periodic timer, which a pause may also outlast

    // The states of the newest pending timer, which are part of a site's identity.
    private static final int NO_TIMER = 0;
    private static final int RACING_TIMER = 1;
    private static final int UNRELATED_TIMER = 2;

    /**
     * A delay of a turn.
     *
     * @param pauseNumber the number of a pause in the injection log, or 0 for a short delay
     * @param rounds how often the turn, after the time has passed, lets all other work of that instant go first
     */
    record Delay(long pauseNumber, long nanos, int rounds) {}

    /** The visits to one site, in total and during the test's current wait. */
    private static final class Site {
        private final long key;
        private long visits;
        private long waitNumber;
        private long visitsInWait;

        private Site(long key) {
            this.key = key;
        }

        /** Returns a number that identifies the current visit, and seeds its random choices. */
        private long visitId() {
            return Randomness.mix(key + visits) >>> 1;
        }
    }

    private final World world;
    private final PendingTimers timers;
    private final DelayBudget budget;
    private final Map<Long, Site> sites = new LinkedHashMap<>();
    private final Map<Long, Long> turnCounts = new LinkedHashMap<>();
    private final long seed;
    private final long maxPauseNanos;
    private final int maxDelayMagnitude; // the base-2 logarithm of this run's longest short delay in nanoseconds
    private final double delayedShare; // the share of turns and timers that get a short delay
    private final double pausedShare; // the share of sites at which turns may be paused
    private final double immediateShare; // the share of tasks and messages that run before their sender continues
    private long epoch; // keeps the numbers of turns unique after their counts are discarded

    Jitter(World world, PendingTimers timers, DelayBudget budget) {
        var delays = world.settings.delays();
        var random = world.randomness.fork("delays");
        this.world = world;
        this.timers = timers;
        this.budget = budget;
        this.maxPauseNanos = delays.maxPauseNanos();
        this.maxDelayMagnitude = MIN_MAGNITUDE + 1 + random.nextInt(delays.magnitude() - MIN_MAGNITUDE);
        this.delayedShare = random.pick(List.of(0.0, 1 / 16.0, 1 / 4.0, 1.0));
        this.pausedShare = delays.pauseFrequency() * random.pick(List.of(0.0, 1 / 16.0, 1 / 6.0, 1 / 3.0));
        this.immediateShare = random.pick(List.of(0.0, 0.0, 1 / 4.0, 3 / 4.0));
        this.seed = random.nextLong();
    }

    /**
     * Returns the delay of a turn that is about to run, or null for none.
     *
     * @param workKind a hash of the kind of message or task
     * @param isStart whether the turn starts an actor, which may process its first message in the same turn
     */
    @Nullable
    Delay turnDelay(Party party, Party sender, long workKind, boolean isStart) {
        var timer = timers.newest();
        // The request of an ask races with its sender's timer, and the reply with its recipient's.
        boolean racesTimer = timer != null && (timer.owner == sender || timer.owner == party);
        int timerState = NO_TIMER;
        if (timer != null) {
            timerState = racesTimer ? RACING_TIMER : UNRELATED_TIMER;
        }
        var site = countVisit(party, 31 * (31 * sender.id.role + workKind) + timerState);

        var random = Randomness.of(site.visitId());
        long shortDelayNanos = rollShortDelay(site, random) ? logUniform(random, MIN_MAGNITUDE, maxDelayMagnitude) : 0;
        if (party.mayPause()) {
            long chosenNanos = choosePause(site, random, racesTimer);
            // A turn that both starts an actor and processes its first message counts as two turns, because another run
            // of the seed may do the two separately. The start only repeats a pause of the original run.
            var startPause = isStart && workKind != START
                    ? admitPause(party, countTurn(party, START), /* chosenNanos= */ 0)
                    : null;
            long number = countTurn(party, workKind);
            var pause = startPause != null ? startPause : admitPause(party, number, chosenNanos);
            if (pause != null) {
                return pause;
            }
        }
        return shortDelayNanos == 0 ? null : admitShortDelay(party, shortDelayNanos);
    }

    /** Returns the length of a random pause at this visit of the site in nanoseconds, or 0 for no pause. */
    private long choosePause(Site site, Randomness random, boolean racesTimer) {
        boolean isFirstVisit = site.visitsInWait == 1;
        double visitProbability = isFirstVisit ? FIRST_VISIT_PROBABILITY : LATER_VISIT_PROBABILITY / site.visitsInWait;
        double siteProbability = racesTimer ? 2 * pausedShare : pausedShare;
        boolean isChosen = random.withProbability(visitProbability)
                && Randomness.of(site.key).withProbability(siteProbability);
        if (!isChosen) {
            return 0;
        }
        return choosePauseLength(random, budget.maxDelayNanos() / (isFirstVisit ? 1 : REPEATS_PER_BUDGET));
    }

    /** Counts a turn, and returns a number that identifies it as this party's nth turn with this kind of work. */
    long countTurn(Party party, long workKind) {
        if (turnCounts.size() > MAX_SITES) {
            turnCounts.clear();
            epoch++;
        }
        long key = Randomness.mix(Randomness.mix(party.id.hash + epoch) + workKind);
        return (key >>> 2) + turnCounts.merge(key, 1L, Long::sum);
    }

    /** Returns the chosen pause, or the longer pause that the original run had at this turn, or null for no pause. */
    private @Nullable Delay admitPause(Party party, long number, long chosenNanos) {
        long originalNanos = world.injections.originalPause(number);
        long nanos = originalNanos > chosenNanos ? Math.min(originalNanos, budget.maxDelayNanos()) : chosenNanos;
        return nanos > 0 && world.injections.admit(Injection.Kind.PAUSE, party.name, number, nanos)
                ? new Delay(number, nanos, /* rounds= */ 0)
                : null;
    }

    /** Returns the delay of a timer's first firing, or null. A periodic timer only yields to events of the same instant. */
    @Nullable
    Delay timerDelay(Party owner, boolean isPeriodic) {
        var site = countVisit(owner, /* detail= */ 0);
        var random = Randomness.of(site.visitId());
        if (!rollShortDelay(site, random)) {
            return null;
        }
        return admitShortDelay(owner, isPeriodic ? 0 : random.nextLong(TICK_NANOS));
    }

    /** Returns whether a new task starts, or a message is processed, before the running code continues. */
    boolean startsAtOnce(Injection.Kind kind, Party submitter, long workKind) {
        var site = countVisit(submitter, ~workKind); // inverted, to keep these sites apart from those of delays
        double probability = immediateShare * Math.min(1, (double) IMMEDIATE_VISITS / site.visitsInWait);
        boolean isChosen = Randomness.of(site.visitId()).withProbability(probability);
        if (!isChosen || !world.threads.current().canStartTask()) {
            return false;
        }
        return world.injections.admit(kind, submitter.name, site.visitId(), /* nanos= */ 0);
    }

    /** Counts a visit to the site that the party's role and the detail identify, and returns that site. */
    private Site countVisit(Party party, long detail) {
        if (sites.size() > MAX_SITES) {
            sites.clear();
        }
        var site = sites.computeIfAbsent(Randomness.mix(Randomness.mix(seed + party.id.role) + detail), Site::new);
        site.visits++;
        site.visitsInWait = site.waitNumber == budget.waitNumber() ? site.visitsInWait + 1 : 1;
        site.waitNumber = budget.waitNumber();
        return site;
    }

    private boolean rollShortDelay(Site site, Randomness random) {
        return random.withProbability(delayedShare * Math.min(1, (double) DELAYED_VISITS / site.visitsInWait));
    }

    /**
     * Returns a delay that ends with the last event within the wanted time, or null if a rerun leaves out the party's
     * short delays. The low bits of the wanted time serve as the random number of rounds.
     */
    private @Nullable Delay admitShortDelay(Party party, long wantedNanos) {
        long now = world.clock.nanos();
        long nanos = world.events.lastEventTimeUpTo(
                        now + Math.min(wantedNanos, budget.maxDelayNanos() / SHORT_DELAYS_PER_BUDGET))
                - now;
        return world.injections.admit(Injection.Kind.SHORT_DELAYS, party.name, party.id.hash >>> 1, /* nanos= */ 0)
                ? new Delay(/* pauseNumber= */ 0, nanos, (int) (wantedNanos % MAX_ROUNDS))
                : null;
    }

    /**
     * Returns the length of a pause. Most pauses end near the time when a timer is due, because that is where a slow
     * actor changes the outcome. The newest timer is preferred, since it most likely waits for this turn.
     */
    private long choosePauseLength(Randomness random, long budgetNanos) {
        long now = world.clock.nanos();
        long longestPauseNanos = Math.min(budgetNanos, maxPauseNanos);
        long offsetNanos = logUniform(random, MIN_MAGNITUDE, maxDelayMagnitude);
        long untargetedNanos =
                logUniform(random, MIN_PAUSE_MAGNITUDE, Long.SIZE - Long.numberOfLeadingZeros(maxPauseNanos));
        var reachableTimers = timers.pruneAndList().stream()
                .filter(timer -> timer.dueNanos > now && timer.dueNanos - now <= longestPauseNanos)
                .toList();
        if (reachableTimers.isEmpty() || random.nextInt(UNTARGETED_ONE_IN) == 0) {
            return Math.min(untargetedNanos, Math.min(maxPauseNanos, budgetNanos / UNTARGETED_PAUSES_PER_BUDGET));
        }

        boolean endsAfter = random.nextInt(ENDS_EARLY_ONE_IN) > 0;
        int extraPeriods = random.nextInt(MAX_EXTRA_PERIODS + 1);
        var timer =
                random.nextBoolean() ? reachableTimers.get(reachableTimers.size() - 1) : random.pick(reachableTimers);
        long dueInNanos = Math.min(
                longestPauseNanos,
                timer.dueNanos - now + extraPeriods * Math.min(longestPauseNanos, timer.event.interval()));
        if (!endsAfter) {
            return dueInNanos - offsetNanos;
        }
        // In a run with short delays the timer may fire up to a tick late, and the pause must still outlast it.
        return Math.min(budgetNanos, dueInNanos + offsetNanos + (delayedShare > 0 ? TICK_NANOS : 0));
    }

    /** Returns a random value between 2^minExponent and 2^maxExponent, with each power of two equally likely. */
    private static long logUniform(Randomness random, int minExponent, int maxExponent) {
        long scale = 1L << (minExponent + random.nextInt(maxExponent - minExponent));
        return scale + (random.nextLong() & (scale - 1));
    }
}
