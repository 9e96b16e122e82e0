package io.ringsim.storage.table;

/**
 * The compaction settings of a storage engine. Immutable.
 *
 * @param strategy the parameters of size-tiered compaction
 * @param automatic whether a compaction starts automatically when enough SSTables of similar size exist
 * @param throughput the limit on the bytes per second that a compaction reads, or 0 for no limit; Cassandra's
 *     {@code compaction_throughput}
 */
public record CompactionSettings(SizeTiered strategy, boolean automatic, long throughput) {
    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if the throughput is negative
     */
    public CompactionSettings {
        if (throughput < 0) {
            throw new IllegalArgumentException("compaction_throughput must not be negative: " + throughput);
        }
    }

    /** {@return the default settings: automatic size-tiered compaction, limited to 64 MiB/s} */
    public static CompactionSettings defaults() {
        return new CompactionSettings(SizeTiered.defaults(), /* automatic= */ true, /* throughput= */ 64L << 20);
    }
}
