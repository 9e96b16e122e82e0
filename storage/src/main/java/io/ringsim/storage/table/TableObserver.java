package io.ringsim.storage.table;

import io.ringsim.data.Partition;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.memtable.MergeObserver;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.util.List;

/**
 * Observes the data of one table on one node, to explain a simulated run. Each method is called after the change, on the
 * thread that made it, and must not change the store.
 */
public interface TableObserver extends MergeObserver {
    /** The observer that ignores everything. */
    TableObserver NONE = new TableObserver() {};

    /** Called when an update is in the commit log, at the given position, and in a memtable. */
    default void onLogged(Partition update, CommitLogPosition position) {}

    /** Called when an update could not be logged. */
    default void onRejected(Partition update, IOException reason) {}

    /** Called when a flush starts, before the memtable is switched. */
    default void onFlushStarted(FlushReason reason) {}

    /** Called when a memtable has been sealed, and a new memtable takes the later writes. */
    default void onMemtableSwitched(Memtable sealed) {}

    /** Called when a flush has issued its barrier. Writes that started earlier may still be running. */
    default void onBarrierIssued(OpOrder.Barrier barrier) {}

    /** Called when the writes before the barrier of a flush have finished. */
    default void onBarrierPassed() {}

    /** Called when a memtable has been replaced by its SSTable. The list is empty if no data remained to be written. */
    default void onFlushed(List<SSTableReader> written) {}

    /** Called when the output of a compaction or a cleanup has replaced its inputs. */
    default void onCompacted(boolean isCleanup) {}

    /** Called when ranges have been set aside as an old copy, or restored. */
    default void onOldCopyChanged() {}

    /** Called when the SSTables of a stream session have become live. */
    default void onStreamReceived(String plan, NodeId peer) {}

    /** Called when a single-partition read has returned its result. */
    default void onRead(Partition result) {}

    /** Called when a range read has returned a page. */
    default void onRead(RangeQuery query, RangePage result) {}
}
