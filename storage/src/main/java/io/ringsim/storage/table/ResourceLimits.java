package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The concurrency limits, buffer sizes and relative cache sizes of a storage engine, each with the name that it has in
 * the {@code storage-conf.xml} of Cassandra 0.6. Immutable.
 *
 * @param concurrentReads the number of reads in progress above which further reads queue, or 0 for no limit
 *     ({@code ConcurrentReads})
 * @param concurrentWrites the number of unacknowledged writes above which further writes queue, or 0 for no limit
 *     ({@code ConcurrentWrites})
 * @param sliceBuffer the bytes of a partition that a slice reads from an SSTable at a time, or 0 for one chunk
 *     ({@code SlicedBufferSizeInKB})
 * @param flushDataBuffer the bytes that are buffered before a write to the data file of a new SSTable; positive
 *     ({@code FlushDataBufferSizeInMB})
 * @param flushIndexBuffer the bytes that are buffered before a write to the index file of a new SSTable; positive
 * ({@code FlushIndexBufferSizeInMB})
 * @param rowWarningThreshold the partition size in bytes above which a compaction logs a warning; positive
 *     ({@code RowWarningThresholdInMB})
 * @param cacheFractions the tables whose cache capacities follow their size
 */
public record ResourceLimits(
        int concurrentReads,
        int concurrentWrites,
        int sliceBuffer,
        int flushDataBuffer,
        int flushIndexBuffer,
        long rowWarningThreshold,
        SortedMap<TableId, CacheFractions> cacheFractions) {
    private static final int UNLIMITED = 0;
    private static final int ONE_CHUNK = 0;

    /**
     * The cache capacities of a table, as fractions of the number of partitions in its SSTables. Where a fraction is 0,
     * the capacity in the table's options applies. Immutable.
     *
     * @param keys the fraction for the key cache ({@code KeysCached})
     * @param rows the fraction for the row cache ({@code RowsCached})
     */
    public record CacheFractions(double keys, double rows) {
        /** No relative capacities. */
        public static final CacheFractions NONE = new CacheFractions(0, 0);
    }

    /**
     * Validates the limits, and copies the map.
     *
     * @throws IllegalArgumentException if a value is negative, or a flush buffer or the threshold is 0
     */
    public ResourceLimits {
        if (concurrentReads < 0 || concurrentWrites < 0 || sliceBuffer < 0) {
            throw new IllegalArgumentException(
                    "concurrentReads, concurrentWrites and sliceBuffer must not be negative");
        }
        if (flushDataBuffer < 1 || flushIndexBuffer < 1 || rowWarningThreshold < 1) {
            throw new IllegalArgumentException("the flush buffers and rowWarningThreshold must be positive");
        }
        cacheFractions = Collections.unmodifiableSortedMap(new TreeMap<>(cacheFractions));
    }

    /**
     * {@return the defaults} Concurrency is unlimited, a slice reads one chunk at a time, the flush buffers have 1 MiB
     * and 512 KiB, and no partition is large enough for a warning.
     */
    public static ResourceLimits defaults() {
        return new ResourceLimits(
                /* concurrentReads= */ UNLIMITED,
                /* concurrentWrites= */ UNLIMITED,
                /* sliceBuffer= */ ONE_CHUNK,
                /* flushDataBuffer= */ 1 << 20,
                /* flushIndexBuffer= */ 512 << 10,
                /* rowWarningThreshold= */ Long.MAX_VALUE,
                Collections.emptySortedMap());
    }
}
