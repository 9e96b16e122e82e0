package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A partition truncated after the last row that a query's limits allow. Immutable.
 *
 * @param partition the rows and tombstones up to the limit
 * @param liveRows the number of live rows in {@code partition}
 * @param tombstones the number of tombstones scanned
 * @param bytes the size of the content, with an overhead for each row and cell
 * @param last the clustering up to which the partition was read, if it was truncated. It may be the bound of a range
 *     tombstone
 * @param isCut whether reading stopped at the byte limit, although the row limit was not reached and content remained
 */
public record LimitedPartition(
        Partition partition, int liveRows, int tombstones, long bytes, Optional<Bytes> last, boolean isCut) {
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
     * @param order the clustering comparator of the table
     */
    public static LimitedPartition of(
            UnfilteredRows source,
            List<Bytes> columns,
            int limit,
            long maxBytes,
            long nowSeconds,
            Comparator<Bytes> order) {
        var content = new ArrayList<Unfiltered>();
        int liveRows = 0;
        int tombstones = source.deletion().isLive() ? 0 : 1;
        var openDeletion = Deletion.LIVE;
        long bytes = source.key().bytes().size() + sizeOf(source.staticRow());
        boolean isCut = false;
        while (liveRows < limit && source.hasNext()) {
            var next = source.next();
            isCut = bytes >= maxBytes && canEndBefore(next.position(), content, order);
            if (isCut) {
                break;
            }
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
        }

        var last = liveRows == limit || isCut
                ? Optional.of(content.get(content.size() - 1).position().clustering())
                : Optional.<Bytes>empty();
        if (last.isPresent() && !openDeletion.isLive()) {
            content.add(closingMarker(last.get(), openDeletion, source.isReversed()));
        }
        return new LimitedPartition(toPartition(source, content, columns), liveRows, tombstones, bytes, last, isCut);
    }

    /**
     * Returns whether the byte limit may end the content before a position. The next read resumes after a clustering, so
     * a row stays together with the markers on both of its sides. A first marker may only repeat where this read resumed.
     */
    private static boolean canEndBefore(Position next, List<Unfiltered> content, Comparator<Bytes> order) {
        boolean hasAdvanced = content.size() > 1 || (content.size() == 1 && content.get(0) instanceof Row);
        return hasAdvanced
                && !next.isEdge()
                && order.compare(content.get(content.size() - 1).position().clustering(), next.clustering()) != 0;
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

    /** Returns the marker that closes a range tombstone that is still open after the last clustering. */
    private static RangeTombstoneMarker closingMarker(Bytes last, Deletion openDeletion, boolean reversed) {
        return reversed
                ? new RangeTombstoneMarker(Position.before(last), Deletion.LIVE, openDeletion)
                : new RangeTombstoneMarker(Position.after(last), openDeletion, Deletion.LIVE);
    }

    private static int countTombstones(Row row, long nowSeconds) {
        int count = row.deletion().isLive() ? 0 : 1;
        for (int i = 0; i < row.size(); i++) {
            count += row.cell(i).isLive(nowSeconds) ? 0 : 1;
        }
        return count == 0 && !row.isLive(nowSeconds) ? 1 : count;
    }
}
