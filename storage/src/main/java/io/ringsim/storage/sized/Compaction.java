package io.ringsim.storage.sized;

import java.util.Arrays;
import java.util.Optional;

/**
 * The compaction strategy of a size-only table. It determines the tokens that each SSTable spans. An SSTable streams
 * entirely only if one receiver requests all of those tokens ({@code CassandraOutgoingFile#contained}).
 */
public enum Compaction {
    /** SizeTieredCompactionStrategy, the default: every SSTable spans all ranges of its node. */
    SIZE_TIERED("STCS", "SizeTieredCompactionStrategy"),
    /** TimeWindowCompactionStrategy: every SSTable spans all ranges of its node. */
    TIME_WINDOW("TWCS", "TimeWindowCompactionStrategy"),
    /** LeveledCompactionStrategy: disjoint SSTables of 160 MiB. */
    LEVELED("LCS", "LeveledCompactionStrategy"),
    /** UnifiedCompactionStrategy: at least 4 disjoint shards of about 1 GiB, which grow with the table. */
    UNIFIED("UCS", "UnifiedCompactionStrategy");

    /** The limit on the disjoint SSTables per table and node, which bounds the cost of simulating a large table. */
    static final int SHARDS_MAX = 4096;

    /** The size of an SSTable of LCS, in bytes: the default of {@code sstable_size_in_mb}. */
    public static final long LEVELED_BYTES = 160L << 20;

    /** {@code LeveledCompactionStrategy#DEFAULT_LEVEL_FANOUT_SIZE}. */
    public static final int LEVEL_FAN_OUT = 10;

    /** The windows of a TWCS table. Cassandra's documentation of the strategy recommends 20 to 30. */
    public static final int WINDOWS = 30;

    // The defaults of UCS: target_sstable_size, base_shard_count and sstable_growth.
    private static final long UNIFIED_BYTES = 1L << 30;
    private static final int BASE_SHARDS = 4;
    private static final double SSTABLE_GROWTH = 0.333;

    private final String abbreviation;
    private final String className;

    Compaction(String abbreviation, String className) {
        this.abbreviation = abbreviation;
        this.className = className;
    }

    /**
     * {@return the strategy with the given name, or empty if the name is unknown}
     *
     * @param name a simple class name, or an abbreviation such as {@code LCS}
     */
    public static Optional<Compaction> fromName(String name) {
        return Arrays.stream(values())
                .filter(compaction ->
                        compaction.abbreviation.equalsIgnoreCase(name) || compaction.className.equalsIgnoreCase(name))
                .findFirst();
    }

    /** {@return whether the SSTables are disjoint, in which case their number follows from the table's size} */
    public boolean isSharded() {
        return this == LEVELED || this == UNIFIED;
    }

    /**
     * Returns the size in bytes of the SSTables that LCS or UCS writes. The formula for UCS comes from Cassandra's
     * {@code Controller#getNumShards}.
     *
     * @param configuredBytes the SSTable size in the table's options, or 0 for the default of the strategy
     */
    long shardBytes(long tableBytes, long configuredBytes) {
        double doublings =
                StrictMath.log(Math.max(1, (double) tableBytes / (UNIFIED_BYTES * BASE_SHARDS))) / StrictMath.log(2);
        long shards = (long) BASE_SHARDS << Math.round(doublings * (1 - SSTABLE_GROWTH));
        long defaultBytes = this == LEVELED ? LEVELED_BYTES : tableBytes / shards + 1;
        return Math.max(configuredBytes > 0 ? configuredBytes : defaultBytes, tableBytes / SHARDS_MAX);
    }

    /** {@return a phrase for the way in which the strategy divides a table} */
    public String layoutDescription() {
        return switch (this) {
            case SIZE_TIERED -> "size tiers";
            case TIME_WINDOW -> "equal time windows";
            case LEVELED -> "levels";
            case UNIFIED -> "sharded tiers";
        };
    }

    @Override
    public String toString() {
        return abbreviation;
    }
}
