package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A partition truncated after the last live row that a query's limit allows. Immutable.
 *
 * @param partition the rows and tombstones up to the limit
 * @param liveRows the number of live rows in the partition
 * @param tombstones the number of tombstones scanned
 * @param bytes the size of the content, with an overhead for each row and cell
 * @param isCut whether the limit in bytes ended the partition before the row limit and before its end
 */
public record LimitedPartition(Partition partition, int liveRows, int tombstones, long bytes, boolean isCut) {
    /** The bytes that a row, a cell or a tombstone counts for in addition to its data. */
    private static final int OVERHEAD = 24;

    /**
     * {@return the content of a partition up to a limit of live rows or of bytes}
     *
     * @param source the content to consume
     * @param columns the columns to keep; empty for all
     * @param limit the maximum number of live rows
     * @param maxBytes the size after which no further row is taken
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public static LimitedPartition of(
            UnfilteredRows source, List<Bytes> columns, int limit, long maxBytes, long nowSeconds) {
        var content = new ArrayList<Unfiltered>();
        int live = 0;
        int tombstones = source.deletion().isLive() ? 0 : 1;
        var open = Deletion.LIVE;
        long bytes = source.key().bytes().size() + sizeOf(source.staticRow());
        boolean isCut = false;
        while (!isCut && source.hasNext()) {
            var next = source.next();
            if (next instanceof RangeTombstoneMarker marker) {
                open = source.isReversed() ? marker.before() : marker.after();
                content.add(marker);
                tombstones++;
                bytes += OVERHEAD + marker.position().clustering().size();
                continue;
            }
            var row = columns.isEmpty() ? (Row) next : ((Row) next).only(columns);
            content.add(row);
            tombstones += tombstones(row, nowSeconds);
            live += row.isLive(nowSeconds) ? 1 : 0;
            bytes += sizeOf(row);
            if (live == limit) {
                break;
            }
            // A live static row without any live row would be taken for a result of its own.
            isCut = bytes >= maxBytes && (live > 0 || !source.staticRow().isLive(nowSeconds)) && source.hasNext();
        }
        if ((live == limit || isCut) && !open.isLive()) {
            content.add(end((Row) content.get(content.size() - 1), open, source.isReversed()));
        }
        if (source.isReversed()) {
            Collections.reverse(content);
        }
        var staticRow =
                columns.isEmpty() ? source.staticRow() : source.staticRow().only(columns);
        var partition =
                Partition.of(new UnfilteredRows(source.key(), source.deletion(), staticRow, false, content.iterator()));
        return new LimitedPartition(partition, live, tombstones, bytes, isCut);
    }

    private static long sizeOf(Row row) {
        return row.dataSize() + OVERHEAD * (1L + row.size());
    }

    /** Returns the marker that closes a range tombstone that is still open after the last row. */
    private static RangeTombstoneMarker end(Row last, Deletion open, boolean reversed) {
        return reversed
                ? new RangeTombstoneMarker(Position.before(last.clustering()), Deletion.LIVE, open)
                : new RangeTombstoneMarker(Position.after(last.clustering()), open, Deletion.LIVE);
    }

    private static int tombstones(Row row, long nowSeconds) {
        int count = row.deletion().isLive() ? 0 : 1;
        for (int i = 0; i < row.size(); i++) {
            count += row.cell(i).isLive(nowSeconds) ? 0 : 1;
        }
        return count;
    }
}
