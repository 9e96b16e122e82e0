package io.ringsim.storage.engine;

import io.ringsim.data.TableId;
import io.ringsim.storage.commitlog.LogUsage;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.table.DiskWorkMetrics;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of the metrics of a store.
 *
 * @param freeBytes the free disk space at the latest sample
 * @param log the commit log's disk usage at the latest sample
 * @param tableBytes the size of all tables on disk
 * @param memtableBytes the size of all memtables
 * @param quarantined the tables that reject reads because of corruption, each with the reason
 * @param hintLosses how often a corrupt file has cost hints
 * @param leftOut the corrupt commit log regions that replay skipped at startup; their writes are lost on this node
 */
public record StoreMetrics(
        long freeBytes,
        LogUsage log,
        long tableBytes,
        int sstables,
        long memtableBytes,
        DiskWorkMetrics.Totals work,
        SortedMap<TableId, String> quarantined,
        long hintLosses,
        List<ReplayReport.SkippedRegion> leftOut) {
    public StoreMetrics {
        leftOut = List.copyOf(leftOut);
        quarantined = Collections.unmodifiableSortedMap(new TreeMap<>(quarantined));
    }

    /** Returns the disk space used by tables and the commit log, in bytes. */
    public long usedBytes() {
        return tableBytes + log.bytes();
    }
}
