package io.ringsim.storage.sstable;

import io.ringsim.data.Position;
import io.ringsim.runtime.copy.CopyStyle;
import org.immutables.value.Value;

/**
 * The statistics of an SSTable.
 *
 * @param partitions the number of partitions, at least 1
 * @param rows the number of rows, excluding static rows
 * @param cells the number of cells, including expiring cells and cell tombstones
 * @param tombstones the number of cell, row and partition tombstones, plus two for each range tombstone
 * @param minTimestamp the smallest write timestamp of any cell, row or deletion
 * @param maxTimestamp the largest write timestamp of any cell, row or deletion; newer data elsewhere supersedes all
 *     data in this SSTable
 * @param minLocalDeletionTime the earliest local deletion time of any tombstone or expiring cell, in seconds since the
 *     epoch; {@link Long#MAX_VALUE} if there is none
 * @param maxLocalDeletionTime the latest local deletion time; {@link Long#MAX_VALUE} if some data never expires
 * @param lowest the smallest clustering position of any row or marker; {@link Position#TOP} if there is none
 * @param highest the largest clustering position of any row or marker; {@link Position#BOTTOM} if there is none
 * @param estimated whether the row, cell and tombstone counts are estimates and the minima and maxima are only bounds,
 *     as in an SSTable that was streamed as sections
 * @param dataLength the uncompressed size of all partitions, in bytes
 * @param dataFileSize the size of the {@link Component#DATA} file, in bytes
 */
@Value.Builder
@CopyStyle
public record SSTableStats(
        long partitions,
        long rows,
        long cells,
        long tombstones,
        long minTimestamp,
        long maxTimestamp,
        long minLocalDeletionTime,
        long maxLocalDeletionTime,
        Position lowest,
        Position highest,
        boolean hasPartitionDeletions,
        boolean estimated,
        long dataLength,
        long dataFileSize,
        DeletionTimes deletionTimes,
        SSTableOrigin origin)
        implements WithSSTableStats {
    public SSTableStats {
        boolean isEmpty = partitions < 1 || dataLength < 1 || dataFileSize < 1;
        boolean hasNegativeCount = rows < 0 || cells < 0 || tombstones < 0;
        if (isEmpty || hasNegativeCount) {
            throw new IllegalArgumentException("invalid SSTable statistics: " + partitions + " partitions, " + rows
                    + " rows, " + cells + " cells, " + tombstones + " tombstones in " + dataLength + " bytes");
        }
    }

    /**
     * Returns whether the SSTable is known to contain data with a TTL, rather than only tombstones. The result is
     * meaningful only for an SSTable in which all data expires or is deleted.
     */
    public boolean hasExpiringData() {
        return cells > tombstones || (!estimated && deletionTimes.countBefore(Long.MAX_VALUE) > tombstones);
    }
}
