package io.ringsim.data;

import java.time.Duration;

/**
 * The tunable options of a table. Immutable. See {@link #defaults()} for the default values.
 *
 * @param gcGrace how long tombstones are kept ({@code gc_grace_seconds}); not negative
 * @param defaultTtl the TTL in seconds of writes that specify none, or 0 for no expiry ({@code default_time_to_live})
 * @param chunkLength the compression chunk size in bytes; a power of two, at least 1024 ({@code chunk_length_in_kb})
 * @param bloomFilterChance the target false-positive rate, above 0 and at most 1; 1 disables the Bloom filter
 * @param columnIndexSize the bytes of partition data per column index entry; positive ({@code column_index_size})
 * @param keysCached the capacity of the key cache, in keys; not negative
 * @param rowsCached the capacity of the row cache, in whole partitions; not negative
 */
public record TableOptions(
        Duration gcGrace,
        int defaultTtl,
        Compression compression,
        int chunkLength,
        double bloomFilterChance,
        int columnIndexSize,
        int keysCached,
        int rowsCached) {
    /** An SSTable compression algorithm. */
    public enum Compression {
        /** No compression. */
        NONE,
        /** LZ4, the default. */
        LZ4,
        /** Zstandard. */
        ZSTD
    }

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if an option is out of range
     */
    public TableOptions {
        if (Integer.bitCount(chunkLength) != 1 || chunkLength < 1024) {
            throw new IllegalArgumentException(
                    "chunk_length must be a power of two of at least 1 KiB, not " + chunkLength + " bytes");
        }
        if (!(bloomFilterChance > 0 && bloomFilterChance <= 1)) {
            throw new IllegalArgumentException(
                    "bloom_filter_fp_chance must be above 0 and at most 1, not " + bloomFilterChance);
        }
        boolean hasNegativeTime = gcGrace.isNegative() || defaultTtl < 0;
        boolean hasNegativeCacheSize = keysCached < 0 || rowsCached < 0;
        if (hasNegativeTime || hasNegativeCacheSize || columnIndexSize < 1) {
            throw new IllegalArgumentException(
                    "gc_grace_seconds, default_time_to_live and cache sizes must not be negative,"
                            + " and column_index_size must be positive");
        }
    }

    /**
     * {@return the default options, which follow Cassandra's} These are a grace period of 10 days, no TTL, LZ4 with 16
     * KiB chunks, a false-positive rate of 1%, a column index size of 64 KiB, 200,000 cached keys and no row cache.
     */
    public static TableOptions defaults() {
        return new TableOptions(
                Duration.ofDays(10),
                /* defaultTtl= */ 0,
                Compression.LZ4,
                /* chunkLength= */ 16 << 10,
                /* bloomFilterChance= */ 0.01,
                /* columnIndexSize= */ 64 << 10,
                /* keysCached= */ 200_000,
                /* rowsCached= */ 0);
    }

    /**
     * {@return a copy with the given tombstone grace period}
     *
     * @param newGcGrace the grace period; not negative
     */
    public TableOptions withGcGrace(Duration newGcGrace) {
        return new TableOptions(
                newGcGrace,
                defaultTtl,
                compression,
                chunkLength,
                bloomFilterChance,
                columnIndexSize,
                keysCached,
                rowsCached);
    }

    /**
     * {@return a copy with the given compression}
     *
     * @param length the chunk size in bytes; a power of two, at least 1024
     */
    public TableOptions withCompression(Compression algorithm, int length) {
        return new TableOptions(
                gcGrace, defaultTtl, algorithm, length, bloomFilterChance, columnIndexSize, keysCached, rowsCached);
    }

    /**
     * {@return a copy with the given column index size}
     *
     * @param bytes the bytes of partition data per index entry; positive
     */
    public TableOptions withColumnIndexSize(int bytes) {
        return new TableOptions(
                gcGrace, defaultTtl, compression, chunkLength, bloomFilterChance, bytes, keysCached, rowsCached);
    }

    /**
     * {@return a copy with the given cache capacities}
     *
     * @param keys the number of keys in the key cache; not negative
     * @param rows the number of partitions in the row cache; not negative
     */
    public TableOptions withCaches(int keys, int rows) {
        return new TableOptions(
                gcGrace, defaultTtl, compression, chunkLength, bloomFilterChance, columnIndexSize, keys, rows);
    }
}
