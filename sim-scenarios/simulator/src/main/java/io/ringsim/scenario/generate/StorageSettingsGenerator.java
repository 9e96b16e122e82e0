package io.ringsim.scenario.generate;

import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Model;

/**
 * Generates random storage settings. Most runs get such small memtables and segments that nodes constantly flush,
 * compact and recycle commit log segments.
 */
final class StorageSettingsGenerator {
    private static final double DEFAULTS_PROBABILITY = 0.25;
    private static final int MEMTABLE_MIN = 1 << 10;
    private static final int DOUBLINGS = 5;
    private static final int SEGMENT_MIN = 4 << 10;
    private static final int COMPACTION_MAX = 4;

    private StorageSettingsGenerator() {}

    /**
     * Generates the storage settings of a run.
     *
     * @param value the size of the largest value that clients write, in bytes
     */
    static Model.Storage generate(int value, Randomness random) {
        if (random.withProbability(DEFAULTS_PROBABILITY)) {
            return Model.Storage.DEFAULTS;
        }
        return new Model.Storage(
                (long) MEMTABLE_MIN << random.nextInt(DOUBLINGS),
                // Half a segment must hold the batchlog entry of the largest batch.
                Math.max(SEGMENT_MIN, Integer.highestOneBit(value) << 6) << random.nextInt(DOUBLINGS),
                2 + random.nextInt(COMPACTION_MAX - 1),
                Model.Storage.DEFAULTS.gcGrace(),
                Model.Storage.DEFAULTS.appendDelay());
    }
}
