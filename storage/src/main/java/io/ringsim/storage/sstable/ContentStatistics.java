package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Position;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.RowData;
import io.ringsim.data.Unfiltered;
import java.util.Comparator;

/** Collects the statistics of an SSTable while it is being written. */
final class ContentStatistics {
    private final Comparator<Bytes> order;
    private long partitions;
    private long rows;
    private long cells;
    private long tombstones;
    private long minTimestamp = Long.MAX_VALUE;
    private long maxTimestamp = Long.MIN_VALUE;
    private long minDeletionTime = Long.MAX_VALUE;
    private long maxDeletionTime = Long.MIN_VALUE;
    private Position lowest = Position.TOP;
    private Position highest = Position.BOTTOM;
    private boolean hasPartitionDeletions;
    private boolean estimated;
    private final DeletionTimes deletionTimes = new DeletionTimes();

    ContentStatistics(Comparator<Bytes> order) {
        this.order = order;
    }

    long partitions() {
        return partitions;
    }

    void addPartition(Deletion deletion) {
        partitions++;
        if (!deletion.isLive()) {
            hasPartitionDeletions = true;
            add(deletion);
        }
    }

    /**
     * Records a partition that was copied without decoding. Only its row count is known; other values are estimated
     * from the source SSTable.
     */
    void addVerbatim(int rowCount, SSTableStats source) {
        partitions++;
        rows += rowCount;
        cells += source.rows() == 0 ? 0 : rowCount * source.cells() / source.rows();
        addTimestamp(source.minTimestamp());
        addTimestamp(source.maxTimestamp());
        addDeletionTime(source.minLocalDeletionTime());
        addDeletionTime(source.maxLocalDeletionTime());
        addExtent(source.lowest(), source.highest());
        estimated = true;
    }

    void addStatic(RowData row) {
        addContent(row);
    }

    void add(Unfiltered unfiltered) {
        if (unfiltered instanceof RowData row) {
            rows++;
            addContent(row);
        } else if (unfiltered instanceof RangeTombstoneMarker marker) {
            if (marker.closes()) {
                add(marker.before());
            }
            if (marker.opens()) {
                add(marker.after());
            }
        }
    }

    /** Widens the clustering bounds to include a partition's first and last position. */
    void addExtent(Position first, Position last) {
        if (first.compareTo(lowest, order) < 0) {
            lowest = first;
        }
        if (last.compareTo(highest, order) > 0) {
            highest = last;
        }
    }

    private void addContent(RowData row) {
        var liveness = row.liveness();
        if (!liveness.isEmpty()) {
            addTimestamp(liveness.timestamp());
            addDeletionTime(liveness.localExpirationTime());
            if (liveness.isExpiring()) {
                deletionTimes.add(liveness.localExpirationTime());
            }
        }
        if (!row.deletion().isLive()) {
            add(row.deletion());
        }
        for (var cell : row.cells()) {
            cells++;
            addTimestamp(cell.timestamp());
            addDeletionTime(cell.localDeletionTime());
            if (cell.localDeletionTime() != Cell.NEVER) {
                tombstones += cell.isTombstone() ? 1 : 0;
                deletionTimes.add(cell.localDeletionTime());
            }
        }
    }

    private void add(Deletion deletion) {
        tombstones++;
        addTimestamp(deletion.markedForDeleteAt());
        addDeletionTime(deletion.localDeletionTime());
        deletionTimes.add(deletion.localDeletionTime());
    }

    private void addTimestamp(long timestamp) {
        minTimestamp = Math.min(minTimestamp, timestamp);
        maxTimestamp = Math.max(maxTimestamp, timestamp);
    }

    private void addDeletionTime(long time) {
        minDeletionTime = Math.min(minDeletionTime, time);
        maxDeletionTime = Math.max(maxDeletionTime, time);
    }

    SSTableStats finish(long dataLength, long dataFileSize, SSTableOrigin origin) {
        return new SSTableStats(
                partitions,
                rows,
                cells,
                tombstones,
                minTimestamp,
                maxTimestamp,
                minDeletionTime,
                maxDeletionTime,
                lowest,
                highest,
                hasPartitionDeletions,
                estimated,
                dataLength,
                dataFileSize,
                deletionTimes,
                origin);
    }
}
