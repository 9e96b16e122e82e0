package io.ringsim.runtime;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The run queue: the turns that are ready at the current instant. The scheduling policy chooses the next turn. */
sealed interface ReadyTurns permits ReadyTurns.RandomOrder, ReadyTurns.FifoOrder, PriorityTurns, DelayedTurns {
    void add(Turn turn);

    /** Removes and returns the next turn, or null if no turn is ready. */
    @Nullable
    Turn next();

    boolean isEmpty();

    static ReadyTurns forPolicy(SchedulingPolicy policy, Randomness randomness) {
        return switch (policy.resolve(randomness)) {
            case SEEDED, MIXED -> new RandomOrder(randomness);
            case FIFO -> new FifoOrder();
            case PRIORITIES -> new PriorityTurns(randomness);
        };
    }

    /** Picks the next turn uniformly at random. */
    final class RandomOrder implements ReadyTurns {
        private final Randomness randomness;
        private @Nullable Turn[] turns = new Turn[64];
        private int size;

        private RandomOrder(Randomness randomness) {
            this.randomness = randomness;
        }

        @Override
        public void add(Turn turn) {
            if (size == turns.length) {
                turns = Arrays.copyOf(turns, 2 * size);
            }
            turns[size++] = turn;
        }

        @Override
        public @Nullable Turn next() {
            if (size == 0) {
                return null;
            }
            int index = size == 1 ? 0 : randomIndex(size);
            Turn turn = turns[index];
            size--;
            turns[index] = turns[size];
            turns[size] = null;
            return turn;
        }

        /** Returns a random index by multiply-and-shift, which avoids a division and has negligible bias. */
        private int randomIndex(int bound) {
            return (int) (((randomness.nextLong() >>> 32) * bound) >>> 32);
        }

        @Override
        public boolean isEmpty() {
            return size == 0;
        }
    }

    /** Runs turns in the order in which they became ready. */
    final class FifoOrder implements ReadyTurns {
        private final ArrayDeque<Turn> turns = new ArrayDeque<>();

        @Override
        public void add(Turn turn) {
            turns.addLast(turn);
        }

        @Override
        public @Nullable Turn next() {
            return turns.pollFirst();
        }

        @Override
        public boolean isEmpty() {
            return turns.isEmpty();
        }
    }
}
