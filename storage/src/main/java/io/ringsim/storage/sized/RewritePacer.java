package io.ringsim.storage.sized;

import io.ringsim.storage.disk.DiskQueue;
import java.util.function.LongConsumer;

/**
 * Connects the cleanups and compactions of a disk to the other resources of its node. A rewrite advances either in small
 * slices, which queue for the disk, or in large steps, whose duration the pacer computes.
 */
public interface RewritePacer {
    /** The pacer that takes no large steps, so that only the disk and the throttle limit a rewrite. */
    RewritePacer NONE = (bytes, threads, settings, onEnd) -> false;

    /**
     * Tries to start a large step. Returns false if the caller must instead queue a small slice for the disk.
     *
     * @param bytes the total number of bytes that the compaction threads may copy in this step
     * @param settings the speed of the disk, and the compaction throttle
     * @param onEnd called when the step ends, with the number of bytes that were copied
     */
    boolean pace(long bytes, int threads, StorageSettings settings, LongConsumer onEnd);

    /** Ends the running large step, if any, with the bytes that it has copied. */
    default void end() {}

    /** Starts a small slice, and returns the slice's duration in nanoseconds if the disk is not the bottleneck. */
    default long startSlice(long bytes, int threads, StorageSettings settings) {
        return DiskQueue.nanosFor(bytes, settings.cleanupBytesPerSecond());
    }
}
