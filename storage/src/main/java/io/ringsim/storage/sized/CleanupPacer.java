package io.ringsim.storage.sized;

import java.util.function.LongConsumer;

/** Lets a cleanup copy a long, steady part of an SSTable in one step, as a paced transfer on its disk. */
public interface CleanupPacer {
    /** Paces nothing: every slice waits for the disk itself. */
    CleanupPacer NONE = (bytes, settings, onEnd) -> false;

    /**
     * Starts a step, or returns false if the next slice has to wait for the disk itself.
     *
     * @param bytes the bytes of the SSTable that are left to copy
     * @param settings the speed of the disk, and the throttle
     * @param onEnd later receives the bytes that the step has copied
     */
    boolean pace(long bytes, StorageSettings settings, LongConsumer onEnd);
}
