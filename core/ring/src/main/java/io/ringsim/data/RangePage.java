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

    private static final List<Slice> WHOLE = List.of(Slice.ALL);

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
        int ofLast = 0;
        long bytes = 0;
        while (source.hasNext()) {
            var next = source.next();
            int before = query.rowsBefore(next.key());
            int wanted = query.perPartition() - before;
            if (wanted <= 0) {
                continue;
            }
            int rowLimit = Math.min(wanted, query.limit() - rows);
            var slices = query.slicesOf(next.key(), table);
            var taken = LimitedPartition.of(
                    rowsIn(slices, next, table), query.columns(), rowLimit, MAX_BYTES - bytes, nowSeconds);
            var partition = within(slices, taken.partition(), table);
            if (!partition.isEmpty()) {
                bytes += taken.bytes();
                partitions.add(partition);
                boolean onlyStatic = taken.liveRows() == 0 && before == 0 && selectsAllRows(query);
                ofLast = onlyStatic && partition.staticRow().isLive(nowSeconds) ? 1 : taken.liveRows();
                rows += ofLast;
            }
            if (rows == query.limit() || bytes >= MAX_BYTES) {
                boolean isTruncated = taken.isCut() || (taken.liveRows() == rowLimit && rowLimit < wanted);
                var end = isTruncated
                        ? new RangeQuery.PagingPosition(
                                next.key(), Optional.of(last(partition)), before + taken.liveRows())
                        : RangeQuery.PagingPosition.after(next.key());
                return new RangePage(partitions, rows, ofLast, Optional.of(end));
            }
        }
        return new RangePage(partitions, rows, ofLast, Optional.empty());
    }

    /** Skips the rows outside the slices while the partition is read, because it may be larger than the heap. */
    private static UnfilteredRows rowsIn(List<Slice> slices, UnfilteredRows partition, TableMetadata table) {
        if (slices.equals(WHOLE)) {
            return partition;
        }
        return partition.only(clustering ->
                slices.stream().anyMatch(slice -> slice.contains(Row.empty(clustering), table.comparator())));
    }

    /** Restricts the range tombstones to the slices. */
    private static Partition within(List<Slice> slices, Partition partition, TableMetadata table) {
        if (slices.equals(WHOLE) || partition.rangeTombstones().isEmpty()) {
            return partition;
        }
        return slices.isEmpty()
                ? Partition.of(partition.key(), partition.deletion(), partition.staticRow(), List.of(), List.of())
                : Partition.of(UnfilteredRows.concat(slices.stream()
                        .map(slice -> partition.read(slice, false, table))
                        .toList()));
    }

    private static boolean selectsAllRows(RangeQuery query) {
        return query.slices().equals(WHOLE);
    }

    private static Bytes last(Partition partition) {
        return partition.row(partition.rowCount() - 1).clustering();
    }
}
