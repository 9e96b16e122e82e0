package io.ringsim.gossip.cassandra;

import io.ringsim.runtime.Randomness;

/**
 * Decides, with Cassandra's probabilities, whether a gossip round also sends a Syn to an unreachable node and to a
 * seed.
 */
final class Targets {
    private Targets() {}

    /** Decides whether to gossip to an unreachable node, with probability {@code unreachableCount / (liveCount + 1)}. */
    static boolean triesUnreachable(Randomness random, int liveCount, int unreachableCount) {
        return unreachableCount > 0 && random.nextDouble() < unreachableCount / (liveCount + 1.0);
    }

    /**
     * Decides whether to gossip to a seed. The probability is 1 if no peer is live, and otherwise
     * {@code seedCount / (liveCount + unreachableCount)}. It is 0 if this round already reached a seed, unless there
     * are fewer live peers than seeds.
     *
     * @param seedCount the number of seeds, excluding this node
     * @param liveWasSeed whether the live peer that this round has already gossiped to is a seed
     */
    static boolean triesSeed(
            Randomness random, int liveCount, int unreachableCount, int seedCount, boolean liveWasSeed) {
        if (seedCount == 0 || (liveWasSeed && liveCount >= seedCount)) {
            return false;
        }
        return liveCount == 0 || random.nextDouble() <= seedCount / (double) (liveCount + unreachableCount);
    }
}
