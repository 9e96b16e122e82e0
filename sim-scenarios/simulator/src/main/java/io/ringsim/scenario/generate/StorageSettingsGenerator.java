package io.ringsim.scenario.generate;

import io.ringsim.host.HostSettings.Tuning;
import io.ringsim.host.SettingTable;
import io.ringsim.runtime.Randomness;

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
    static Tuning generate(Tuning defaults, int value, Randomness random) {
        if (random.withProbability(DEFAULTS_PROBABILITY)) {
            return defaults;
        }
        var tuning = SettingTable.MEMTABLE.with(defaults, (long) MEMTABLE_MIN << random.nextInt(DOUBLINGS));
        // Half a segment must hold the batchlog entry of the largest batch.
        long segment = (long) Math.max(SEGMENT_MIN, Integer.highestOneBit(value) << 6) << random.nextInt(DOUBLINGS);
        tuning = SettingTable.COMMITLOG_SEGMENT.with(tuning, segment);
        return SettingTable.MIN_THRESHOLD.with(tuning, 2 + random.nextInt(COMPACTION_MAX - 1));
    }
}
