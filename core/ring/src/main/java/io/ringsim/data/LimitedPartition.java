package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A partition truncated after the last row that a query's limits allow. Immutable.
 *
 * @param partition the rows and tombstones up to the limit
 * @param liveRows the number of live rows in {@code partition}
 * @param tombstones the number of tombstones scanned
 * @param bytes the size of the content, with an overhead for each row and cell
 * @param isCut whether reading stopped at the byte limit, although the row limit was not reached and content remained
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
        int liveRows = 0;
        int tombstones = source.deletion().isLive() ? 0 : 1;
        var openDeletion = Deletion.LIVE;
        long bytes = source.key().bytes().size() + sizeOf(source.staticRow());
        boolean isCut = false;
        while (!isCut && source.hasNext()) {
            var next = source.next();
            if (next instanceof RangeTombstoneMarker marker) {
                openDeletion = source.isReversed() ? marker.before() : marker.after();
                content.add(marker);
                tombstones++;
                bytes += OVERHEAD + marker.position().clustering().size();
                continue;
            }

            var row = select((Row) next, columns);
            content.add(row);
            tombstones += countTombstones(row, nowSeconds);
            liveRows += row.isLive(nowSeconds) ? 1 : 0;
            bytes += sizeOf(row);
            if (liveRows == limit) {
                break;
            }
            isCut = bytes >= maxBytes && canEndEarly(source, liveRows, nowSeconds) && source.hasNext();
        }

        boolean isTruncated = liveRows == limit || isCut;
        if (isTruncated && !openDeletion.isLive()) {
            content.add(closingMarker((Row) content.get(content.size() - 1), openDeletion, source.isReversed()));
        }
        return new LimitedPartition(toPartition(source, content, columns), liveRows, tombstones, bytes, isCut);
    }

    /**
     * Returns whether the byte limit may end the partition at this point. A partition with a live static row must first
     * yield a live row, because it would otherwise be mistaken for a partition that has only static data.
     */
    private static boolean canEndEarly(UnfilteredRows source, int liveRows, long nowSeconds) {
        return liveRows > 0 || !source.staticRow().isLive(nowSeconds);
    }

    /** Builds the partition from content in reading order. */
    private static Partition toPartition(UnfilteredRows source, List<Unfiltered> content, List<Bytes> columns) {
        if (source.isReversed()) {
            Collections.reverse(content);
        }
        var staticRow = select(source.staticRow(), columns);
        return Partition.of(new UnfilteredRows(
                source.key(), source.deletion(), staticRow, /* reversed= */ false, content.iterator()));
    }

    private static Row select(Row row, List<Bytes> columns) {
        return columns.isEmpty() ? row : row.selectColumns(columns);
    }

    private static long sizeOf(Row row) {
        return row.dataSize() + OVERHEAD * (1L + row.size());
    }

    /** Returns the marker that closes a range tombstone that is still open after the last row. */
    private static RangeTombstoneMarker closingMarker(Row last, Deletion openDeletion, boolean reversed) {
        return reversed
                ? new RangeTombstoneMarker(Position.before(last.clustering()), Deletion.LIVE, openDeletion)
                : new RangeTombstoneMarker(Position.after(last.clustering()), openDeletion, Deletion.LIVE);
    }

    private static int countTombstones(Row row, long nowSeconds) {
        int count = row.deletion().isLive() ? 0 : 1;
        for (int i = 0; i < row.size(); i++) {
            count += row.cell(i).isLive(nowSeconds) ? 0 : 1;
        }
        return count;
    }
}
