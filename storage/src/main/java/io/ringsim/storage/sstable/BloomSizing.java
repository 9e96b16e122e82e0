package io.ringsim.storage.sstable;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The dimensions of a blocked Bloom filter. Keys are distributed unevenly over blocks, so the filter needs more bits
 * per key than a classic Bloom filter.
 *
 * @param probes the number of bits set per key
 */
record BloomSizing(double bitsPerKey, int probes) {
    static final int MAX_PROBES = 14;

    private static final int BLOCK_BITS = 512;
    private static final double BITS_PER_KEY_STEP = 0.5;
    private static final double MAX_BITS_PER_KEY = 64;

    /** The probes for each bit per key. A classic Bloom filter is optimal at ln 2, or about 0.69. */
    private static final double PROBES_PER_BIT = 0.6;

    /** Results cached by false-positive probability. Many SSTables share a few distinct values. */
    private static final Map<Double, BloomSizing> CACHE = new ConcurrentSkipListMap<>();

    /**
     * Returns the smallest sizing whose false-positive rate is at most the target, or the maximum of 64 bits per
     * key.
     */
    static BloomSizing of(double falsePositiveTarget) {
        return CACHE.computeIfAbsent(falsePositiveTarget, BloomSizing::find);
    }

    private static BloomSizing find(double falsePositiveTarget) {
        double bits = 1;
        while (bits < MAX_BITS_PER_KEY && falsePositiveRate(bits, probes(bits)) > falsePositiveTarget) {
            bits += BITS_PER_KEY_STEP;
        }
        return new BloomSizing(bits, probes(bits));
    }

    private static int probes(double bitsPerKey) {
        return Math.max(1, Math.min(MAX_PROBES, (int) Math.round(bitsPerKey * PROBES_PER_BIT)));
    }

    /** Returns the false-positive rate, assuming that the number of keys per block follows a Poisson distribution. */
    private static double falsePositiveRate(double bitsPerKey, int probes) {
        double meanKeys = BLOCK_BITS / bitsPerKey;
        double probability = StrictMath.exp(-meanKeys);
        double falsePositiveRate = 0;
        int maxKeys = (int) (meanKeys * 2 + 40); // The tail of the distribution beyond this is negligible.
        for (int keys = 1; keys <= maxKeys; keys++) {
            probability *= meanKeys / keys;
            double setBitsFraction = 1 - StrictMath.pow(1 - 1.0 / BLOCK_BITS, (double) probes * keys);
            falsePositiveRate += probability * StrictMath.pow(setBitsFraction, probes);
        }
        return falsePositiveRate;
    }
}
