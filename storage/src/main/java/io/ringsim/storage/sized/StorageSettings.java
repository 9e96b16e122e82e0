package io.ringsim.storage.sized;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.storage.disk.DiskQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.immutables.value.Value;

/**
 * The capacity and speed of the disk of a size-only store. Immutable.
 *
 * @param model the parameters that estimate the bytes streamed for SSTable sections
 * @param readBytesPerSecond the read throughput; 0 makes reads instantaneous
 * @param writeBytesPerSecond the write throughput; 0 makes writes instantaneous
 * @param syncTime the duration of an fsync; not negative
 * @param capacity the disk capacity in bytes; {@link Long#MAX_VALUE} for no limit
 * @param capacities the capacities in bytes of the nodes whose disks differ
 * @param cleanupBytesPerSecond the throttle of cleanups and compactions ({@code compaction_throughput}); 0 for no limit
 * @param checksStreamSpace whether a stream that does not fit is rejected at its start, as in Cassandra 5.0
 * @param rejectsOversizedStreams whether such a stream is rejected as by a store with rows, before any of its data is sent
 */
@Value.Builder
@CopyStyle
public record StorageSettings(
        SizeModel model,
        long readBytesPerSecond,
        long writeBytesPerSecond,
        Duration syncTime,
        long capacity,
        SortedMap<NodeId, Long> capacities,
        long cleanupBytesPerSecond,
        boolean checksStreamSpace,
        boolean rejectsOversizedStreams)
        implements WithStorageSettings {
    /** The default of {@code max_space_usable_for_compactions_in_percentage}. */
    static final int USABLE_PERCENT = 95;

    private static final double USABLE_SPACE = USABLE_PERCENT / 100.0;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a throughput, the sync time or the capacity is negative
     */
    public StorageSettings {
        boolean hasNegativeThroughput = readBytesPerSecond < 0 || writeBytesPerSecond < 0 || cleanupBytesPerSecond < 0;
        boolean hasNegativeCapacity =
                capacity < 0 || capacities.values().stream().anyMatch(bytes -> bytes < 0);
        if (hasNegativeThroughput || syncTime.isNegative() || hasNegativeCapacity) {
            throw new IllegalArgumentException("disk throughput, sync time and capacity must not be negative");
        }
        capacities = Collections.unmodifiableSortedMap(new TreeMap<>(capacities));
    }

    /**
     * {@return the settings of a typical SSD: 400 MiB/s for reads, 300 MiB/s for writes, 2 ms per fsync, and no size limit}
     */
    public static StorageSettings defaults() {
        return new StorageSettings(
                SizeModel.defaults(),
                /* readBytesPerSecond= */ 400L << 20,
                /* writeBytesPerSecond= */ 300L << 20,
                /* syncTime= */ Duration.ofMillis(2),
                /* capacity= */ Long.MAX_VALUE,
                /* capacities= */ new TreeMap<>(),
                /* cleanupBytesPerSecond= */ 64L << 20,
                /* checksStreamSpace= */ false,
                /* rejectsOversizedStreams= */ false);
    }

    /**
     * {@return a copy with the given disk throughput}
     *
     * @param readBytes the read throughput in bytes per second; 0 makes reads instantaneous
     * @param writeBytes the write throughput in bytes per second; 0 makes writes instantaneous
     * @throws IllegalArgumentException if a throughput is negative
     */
    public StorageSettings withSpeed(long readBytes, long writeBytes) {
        return withReadBytesPerSecond(readBytes).withWriteBytesPerSecond(writeBytes);
    }

    /** {@return a node's disk capacity in bytes; {@link Long#MAX_VALUE} for no limit} */
    public long capacityOf(NodeId node) {
        return capacities.getOrDefault(node, capacity);
    }

    /**
     * {@return whether a receiver rejects a stream at its start} See {@code StreamSession#checkDiskSpace}.
     *
     * @param incoming the bytes that this stream, the other streams to the node and its compactions have yet to write
     * @param free the node's free disk space in bytes
     */
    public boolean refusesStream(long incoming, long free) {
        return checksStreamSpace && incoming > free * USABLE_SPACE;
    }

    /**
     * Returns the part of the free bytes that compactions may use ({@code Directories#getAvailableSpaceForCompactions}).
     * {@code min_free_space_per_drive} has the default of {@code min_sstable_size}, and shrinks with it in a scaled-down table.
     */
    static long spaceForCompactions(long free, TableShape table) {
        long reserved = Math.min(table.minSSTableBytes(), TableShape.DEFAULTS.minSSTableBytes());
        return (long) (Math.max(0, free - reserved) * USABLE_SPACE);
    }

    /** Returns the disk time in nanoseconds to read the bytes and to write them again. */
    public long copyNanos(long bytes) {
        return DiskQueue.nanosFor(bytes, readBytesPerSecond) + DiskQueue.nanosFor(bytes, writeBytesPerSecond);
    }
}
