package io.ringsim.storage.memtable;

import io.ringsim.data.Partition;

/** Observes how updates enter a memtable. Each method is called on the writer's thread, after the change. */
public interface MergeObserver {
    /** The observer that ignores everything. */
    MergeObserver NONE = new MergeObserver() {};

    /** Called when an update has become a new partition of the memtable. */
    default void onInserted(Partition update) {}

    /**
     * Called when the merge of a partition and an update has replaced the partition.
     *
     * @param attempts the number of compare-and-set operations; more than 1 if another writer changed the partition first
     */
    default void onMerged(Partition before, Partition update, Partition after, int attempts) {}
}
