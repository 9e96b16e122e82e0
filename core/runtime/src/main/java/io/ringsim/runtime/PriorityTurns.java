package io.ringsim.runtime;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * A run queue that orders turns by random actor priorities, as in probabilistic concurrency testing (PCT; Burckhardt et
 * al., ASPLOS 2010). The ready actor with the highest rank always runs, and at a few random points that actor is demoted
 * below all others. A bug that needs one actor to lag behind for many steps is thus found with a useful probability,
 * whereas a uniformly random choice would have to pass over that actor at every step.
 *
 * <p>An actor's initial rank is a non-negative hash of its ID. A task has no identity, so each task gets a new random
 * rank. Demoted ranks are negative.
 */
final class PriorityTurns implements ReadyTurns {
    /** The top actor is demoted after this many turns, to prevent starvation. */
    private static final int FAIRNESS_INTERVAL = 1_000;

    /** The demotion rate of a run is one of this many evenly spaced values, from 0 to just below 1. */
    private static final int DEMOTION_RATES = 4;

    /** A ready turn. Turns of equal rank run in the order of their sequence numbers. */
    private record Ranked(Turn turn, long rank, long sequence) {}

    private final Randomness randomness;
    private final long prioritySeed;
    private final double demotionRate;
    private final PriorityQueue<Ranked> turns = new PriorityQueue<>(
            Comparator.comparingLong(Ranked::rank).reversed().thenComparingLong(Ranked::sequence));
    private final Map<Long, Long> demotedRanks = new LinkedHashMap<>(); // by actor ID
    private long nextSequence;
    private long choiceCount;
    private int contendedTurns; // consecutive turns for which several actors were ready

    PriorityTurns(Randomness randomness) {
        this.randomness = randomness;
        this.prioritySeed = randomness.nextLong();
        this.demotionRate = randomness.nextInt(DEMOTION_RATES) / (double) DEMOTION_RATES;
    }

    @Override
    public void add(Turn turn) {
        turns.add(new Ranked(turn, rank(turn), nextSequence++));
    }

    private long rank(Turn turn) {
        long actorId = turn.actorId();
        if (actorId == Turn.NO_ACTOR) {
            return randomness.nextLong() >>> 1;
        }
        var demotedRank = demotedRanks.get(actorId);
        return demotedRank == null ? Randomness.mix(actorId ^ prioritySeed) >>> 1 : demotedRank;
    }

    @Override
    public @Nullable Turn next() {
        if (turns.size() < 2) {
            contendedTurns = 0;
        } else {
            contendedTurns++;
            if (contendedTurns % FAIRNESS_INTERVAL == 0 || rollDemotion()) {
                demote(turns.remove().turn);
            }
        }
        var first = turns.poll();
        return first == null ? null : first.turn;
    }

    /** Decides at random whether to demote. The probability falls with each choice, so a run has only a few demotions. */
    private boolean rollDemotion() {
        choiceCount++;
        return randomness.withProbability(demotionRate / choiceCount);
    }

    /** Gives the turn's actor the lowest priority, below all actors demoted earlier. */
    private void demote(Turn turn) {
        long rank = -1 - nextSequence; // negative, and lower with each demotion
        if (turn.actorId() != Turn.NO_ACTOR) {
            demotedRanks.put(turn.actorId(), rank);
        }
        turns.add(new Ranked(turn, rank, nextSequence++));
    }

    @Override
    public boolean isEmpty() {
        return turns.isEmpty();
    }
}
