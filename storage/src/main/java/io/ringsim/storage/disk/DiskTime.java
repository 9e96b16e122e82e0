package io.ringsim.storage.disk;

/** The virtual time that a store's disk operations take. On a real disk it is always 0. */
@FunctionalInterface
public interface DiskTime {
    /**
     * Returns the nanoseconds from now until the operations since the previous call complete, or
     * {@link Long#MAX_VALUE} if they never do.
     */
    long takeNanos();

    /** Returns the disk work since the last {@link #takeNanos}, in nanoseconds and without queueing. Changes nothing. */
    default long pendingNanos() {
        return 0;
    }

    /** Marks the start of a partition read. */
    default void beginRead() {}

    /** Marks the end of a partition read that returned the given number of bytes. */
    default void endRead(long bytes) {}
}
