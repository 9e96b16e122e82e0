package io.ringsim.storage.sized;

import io.ringsim.storage.disk.DiskQueue;
import java.util.function.LongConsumer;

/** Connects the cleanups and compactions of a disk to the other resources of its node. */
public interface RewritePacer {
    /** Takes no large steps, and knows no limit but the disk and the throttle. */
    RewritePacer NONE = (bytes, threads, settings, onEnd) -> false;

    /**
     * Starts to copy many bytes in one step, or returns false if the next slice has to wait for the disk itself.
     *
     * @param bytes the bytes that all threads copy until the first of them is done
     * @param settings the speed of the disk, and the throttle
     * @param onEnd later receives the bytes that the step has copied
     */
    boolean pace(long bytes, int threads, StorageSettings settings, LongConsumer onEnd);

    /** Ends the running large step, if any, with the bytes that it has copied. */
    default void end() {}

    /** Starts an ordinary slice, and returns the nanoseconds that it takes apart from the disk. */
    default long startSlice(long bytes, int threads, StorageSettings settings) {
        return DiskQueue.nanosFor(bytes, settings.cleanupBytesPerSecond());
    }

    /** Called when the {@linkplain SizedDisk#backlog backlog} of a table has changed. */
    default void onBacklogChanged() {}
}
