package io.ringsim.storage.table;

import io.ringsim.data.Amounts;
import io.ringsim.storage.memtable.Memtable;
import java.time.Duration;

/**
 * The limits of a single memtable. The memtable is flushed when it reaches any of them. Immutable.
 *
 * @param bytes the maximum size in bytes; positive. Cassandra 0.6's {@code MemtableThroughputInMB}.
 * @param operations the maximum number of updates; positive. Cassandra 0.6's {@code MemtableOperationsInMillions}.
 * @param age the maximum time since the memtable was created; positive. Cassandra 0.6's
 *     {@code MemtableFlushAfterMinutes}.
 */
public record MemtableLimits(long bytes, long operations, Duration age) {
    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a limit is zero or negative
     */
    public MemtableLimits {
        boolean arePositive = bytes > 0 && operations > 0 && age.compareTo(Duration.ZERO) > 0;
        if (!arePositive) {
            throw new IllegalArgumentException("memtable limits must be positive: " + bytes + " bytes, " + operations
                    + " operations, " + Amounts.duration(age));
        }
    }

    /** Returns true if the memtable is not empty and has reached a limit at the given clock time. */
    boolean areReachedBy(Memtable memtable, long nanos) {
        return !memtable.isEmpty()
                && (memtable.bytes() >= bytes
                        || memtable.operations() >= operations
                        || nanos - memtable.createdNanos() >= age.toNanos());
    }

    /** {@return the defaults of Cassandra 0.6: 64 MiB, 314,572 operations (0.3 times 2^20) and 60 minutes} */
    public static MemtableLimits defaults() {
        return new MemtableLimits(64L << 20, 3 * 1024 * 1024 / 10, Duration.ofMinutes(60));
    }
}
