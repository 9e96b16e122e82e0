package io.ringsim.network.simulated;

/**
 * The random number generator for one message on one link (SplitMix64). Its state depends only on the seed, the link,
 * the channel and the send time. So a fault on one message never changes the outcome for another, and links need no
 * generator of their own.
 */
final class LinkRandom {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private long state;

    /** Starts the sequence of one message. {@code number} distinguishes the sequences of a link at the same instant. */
    void reseed(NetworkNode from, NetworkNode to, int channel, long instant, int number) {
        state = mix(from.salt + mix(to.salt + mix(instant + mix(channel * GOLDEN_GAMMA + number))));
    }

    long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    /** Returns a uniformly distributed number from 0, inclusive, to 1, exclusive. */
    double nextDouble() {
        return (nextLong() >>> 11) * 0x1p-53;
    }

    /** Returns true with the given probability. Consumes no random number if the probability is 0. */
    boolean withProbability(double probability) {
        return probability > 0 && nextDouble() < probability;
    }

    private static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
