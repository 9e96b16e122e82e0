package io.ringsim.data;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One page of the result of a range query. Immutable.
 *
 * @param partitions the partitions in token order, including tombstones
 * @param rows the number of live rows that count toward the limit
 * @param rowsOfLast the number of those rows in the last partition
 * @param end the position at which the limit was reached, or empty if the range is exhausted
 */
public record RangePage(List<Partition> partitions, int rows, int rowsOfLast, Optional<RangeQuery.PagingPosition> end) {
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
    @API(status = API.Status.INTERNAL)
    public static RangePage of(
            Iterator<UnfilteredRows> source, RangeQuery query, TableMetadata table, long nowSeconds) {
        var partitions = new ArrayList<Partition>();
        int rows = 0;
        int ofLast = 0;
        while (source.hasNext()) {
            var next = source.next();
            int before = query.rowsBefore(next.key());
            int wanted = query.perPartition() - before;
            if (wanted <= 0) {
                continue;
            }
            int allowed = Math.min(wanted, query.limit() - rows);
            var taken = LimitedPartition.of(query.of(next, table), query.columns(), allowed, nowSeconds);
            var partition = taken.partition();
            if (!partition.isEmpty()) {
                partitions.add(partition);
                boolean onlyStatic = taken.liveRows() == 0 && before == 0 && selectsAllRows(query);
                ofLast = onlyStatic && partition.staticRow().isLive(nowSeconds) ? 1 : taken.liveRows();
                rows += ofLast;
            }
            if (rows == query.limit()) {
                boolean isTruncated = taken.liveRows() == allowed && allowed < wanted;
                var end = isTruncated
                        ? new RangeQuery.PagingPosition(
                                next.key(), Optional.of(last(partition)), before + taken.liveRows())
                        : RangeQuery.PagingPosition.after(next.key());
                return new RangePage(partitions, rows, ofLast, Optional.of(end));
            }
        }
        return new RangePage(partitions, rows, ofLast, Optional.empty());
    }

    private static boolean selectsAllRows(RangeQuery query) {
        return query.slices().equals(List.of(Slice.ALL));
    }

    private static Bytes last(Partition partition) {
        return partition.row(partition.rowCount() - 1).clustering();
    }
}
