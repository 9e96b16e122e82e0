package io.ringsim.data;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * One page of the result of a range query. Immutable.
 *
 * @param partitions the partitions in token order, including tombstones
 * @param rows the number of live rows that count toward the limit
 * @param rowsOfLast the number of those rows in the last partition
 * @param end the position at which the row limit or {@link #MAX_BYTES} was reached, or empty if the range is exhausted
 */
public record RangePage(List<Partition> partitions, int rows, int rowsOfLast, Optional<RangeQuery.PagingPosition> end) {
    /** The size in bytes at which a page ends, even if it has fewer rows than the query's limit. */
    public static final int MAX_BYTES = 4 << 20;

    private static final List<Slice> ALL_ROWS = List.of(Slice.ALL);

    /** Creates the page with an immutable copy of the list. */
    public RangePage {
        partitions = List.copyOf(partitions);
    }

    /**
     * {@return the page that the given partitions yield for a query}
     *
     * @param source the partitions of the query's range in token order, starting where the previous page ended; consumed
     *     only until the page is full
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public static RangePage of(
            Iterator<UnfilteredRows> source, RangeQuery query, TableMetadata table, long nowSeconds) {
        var partitions = new ArrayList<Partition>();
        int rows = 0;
        int rowsOfLast = 0;
        long bytes = 0;
        while (source.hasNext()) {
            var content = source.next();
            var key = content.key();
            int rowsInEarlierPages = query.rowsBefore(key);
            int partitionLimit = query.perPartition() - rowsInEarlierPages;
            if (partitionLimit <= 0) {
                continue;
            }

            int rowLimit = Math.min(partitionLimit, query.limit() - rows);
            var slices = query.slicesOf(key, table);
            var selected = slices.equals(ALL_ROWS) ? content : content.restrictTo(slices, table.comparator());
            var limited = LimitedPartition.of(
                    selected, query.columns(), rowLimit, MAX_BYTES - bytes, nowSeconds, table.comparator());
            var partition = limited.partition();
            if (!partition.isEmpty()) {
                bytes += limited.bytes();
                partitions.add(partition);
                boolean hasNoLiveRows = limited.liveRows() == 0 && rowsInEarlierPages == 0 && !limited.isCut();
                rowsOfLast = hasNoLiveRows && staticRowCounts(partition, query, nowSeconds) ? 1 : limited.liveRows();
                rows += rowsOfLast;
            }

            boolean isPageFull = rows == query.limit() || bytes >= MAX_BYTES;
            if (isPageFull) {
                // The next page resumes within this partition if a limit of the page ended it. A partition that has
                // reached the per-partition limit is finished.
                boolean isCutByPageRowLimit = limited.liveRows() == rowLimit && rowLimit < partitionLimit;
                var end = limited.isCut() || isCutByPageRowLimit
                        ? new RangeQuery.PagingPosition(key, limited.last(), rowsInEarlierPages + limited.liveRows())
                        : RangeQuery.PagingPosition.after(key);
                return new RangePage(partitions, rows, rowsOfLast, Optional.of(end));
            }
        }
        return new RangePage(partitions, rows, rowsOfLast, Optional.empty());
    }

    /**
     * Returns whether a partition without live rows counts as one row of the page. It does if its static row is live
     * and the query does not restrict the clustering.
     */
    private static boolean staticRowCounts(Partition partition, RangeQuery query, long nowSeconds) {
        return query.slices().equals(ALL_ROWS) && partition.staticRow().isLive(nowSeconds);
    }
}
