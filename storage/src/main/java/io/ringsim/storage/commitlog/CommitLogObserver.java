package io.ringsim.storage.commitlog;

import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;

/**
 * Observes the commit log of one node. Each method is called on the thread that does the work, possibly under a lock of
 * the log, and must not change the store.
 */
public interface CommitLogObserver {
    /** The observer that ignores everything. */
    CommitLogObserver NONE = new CommitLogObserver() {};

    /** Called when a segment has been created, as a new file or from the file of a discarded segment. */
    default void onSegmentCreated(long segment, String file, boolean isRecycled) {}

    /** Called when a writer has reserved {@code size} bytes at an offset of a segment, before it fills them. */
    default void onAllocated(long segment, int offset, int size) {}

    /** Called when a mutation of {@code size} bytes and its checksum fill their reserved space, which ends at {@code end}. */
    default void onSerialized(Mutation mutation, int size, int checksum, CommitLogPosition end) {}

    /** Called when the entries up to the position have been written to the operating system. */
    default void onWritten(CommitLogPosition upTo) {}

    /** Called when the sync mode, such as {@code batch}, starts an fsync, for which {@code waiting} writes wait. */
    default void onSyncStarted(String mode, int waiting) {}

    /** Called after each fsync, with the position up to which the log is durable. */
    default void onSynced(CommitLogPosition durable) {}

    /** Called before the writes that have waited for one fsync are acknowledged. */
    default void onReleased(int writes) {}

    /** Called when a table's entries in ({@code after}, {@code upTo}] are no longer needed. */
    default void onMarkedClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {}

    /** Called when a segment has been discarded. Its file is deleted, or is kept for a later segment. */
    default void onSegmentDiscarded(long segment, String file, boolean isKept) {}
}
