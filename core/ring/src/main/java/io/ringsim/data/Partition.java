package io.ringsim.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The data of one partition of a table: a partition deletion, a static row, sorted rows and range tombstones.
 * Immutable. The same class represents the changes of a write, the content of a memtable and the result of a read.
 */
public final class Partition {
    private static final Row[] NO_ROWS = {};
    private static final Row NO_STATIC = Row.empty(Bytes.EMPTY);

    private final Key key;
    private final Deletion deletion;
    private final Row staticRow;
    private final RowTree rows;
    private final RangeTombstones ranges;

    /** The total data size of {@link #rows}, kept so that a merge does not have to visit every row. */
    private final long rowBytes;

    private Partition(Key key, Deletion deletion, Row staticRow, RowTree rows, RangeTombstones ranges, long rowBytes) {
        this.key = key;
        this.deletion = deletion;
        this.staticRow = staticRow;
        this.rows = rows;
        this.ranges = ranges;
        this.rowBytes = rowBytes;
    }

    private Partition(Key key, Deletion deletion, Row staticRow, RowTree rows, RangeTombstones ranges) {
        this(key, deletion, staticRow, rows, ranges, bytesOf(rows));
    }

    private static long bytesOf(RowTree rows) {
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            bytes += rows.get(i).dataSize();
        }
        return bytes;
    }

    /** {@return a partition without data or tombstones} */
    public static Partition empty(Key key) {
        return new Partition(key, Deletion.LIVE, NO_STATIC, RowTree.EMPTY, RangeTombstones.NONE);
    }

    /** {@return a partition with one row} */
    public static Partition of(Key key, Row row) {
        return new Partition(key, Deletion.LIVE, NO_STATIC, RowTree.of(row), RangeTombstones.NONE);
    }

    /**
     * {@return a partition with the given rows}
     *
     * @param sorted the rows, in clustering order
     */
    public static Partition of(Key key, List<Row> sorted) {
        return new Partition(key, Deletion.LIVE, NO_STATIC, RowTree.of(sorted.toArray(NO_ROWS)), RangeTombstones.NONE);
    }

    /** {@return a partition tombstone} */
    public static Partition deleted(Key key, Deletion deletion) {
        return new Partition(key, deletion, NO_STATIC, RowTree.EMPTY, RangeTombstones.NONE);
    }

    /** {@return a partition that contains only a range tombstone} */
    public static Partition deleted(Key key, RangeTombstone range) {
        return new Partition(key, Deletion.LIVE, NO_STATIC, RowTree.EMPTY, new RangeTombstones(List.of(range)));
    }

    /**
     * {@return a partition with the given content}
     *
     * @param deletion the partition deletion, or {@link Deletion#LIVE}
     * @param staticRow the static row, or an empty row
     * @param rows the rows, in clustering order
     * @param ranges the range tombstones, sorted and non-overlapping
     */
    public static Partition of(Key key, Deletion deletion, Row staticRow, List<Row> rows, List<RangeTombstone> ranges) {
        return new Partition(
                key,
                deletion,
                staticRow.isEmpty() ? NO_STATIC : staticRow,
                RowTree.of(rows.toArray(NO_ROWS)),
                ranges.isEmpty() ? RangeTombstones.NONE : new RangeTombstones(ranges));
    }

    /**
     * {@return a partition with the remaining content of an iterator}
     *
     * @param source the content to consume, in clustering order
     */
    public static Partition of(UnfilteredRows source) {
        var rows = new ArrayList<Row>();
        var ranges = new ArrayList<RangeTombstone>();
        var rangeStart = Position.BOTTOM;
        while (source.hasNext()) {
            var next = source.next();
            if (next instanceof Row row) {
                rows.add(row);
            } else if (next instanceof RangeTombstoneMarker marker) {
                if (marker.closes() && !marker.position().equals(rangeStart)) {
                    ranges.add(new RangeTombstone(new Slice(rangeStart, marker.position()), marker.before()));
                }
                rangeStart = marker.position();
            }
        }
        return new Partition(
                source.key(),
                source.deletion(),
                source.staticRow(),
                RowTree.of(rows.toArray(NO_ROWS)),
                ranges.isEmpty() ? RangeTombstones.NONE : new RangeTombstones(ranges));
    }

    /** {@return a copy with the given static row} */
    public Partition withStatic(Row row) {
        return new Partition(key, deletion, row, rows, ranges, rowBytes);
    }

    /** {@return the partition key} */
    public Key key() {
        return key;
    }

    /** {@return the partition deletion, or {@link Deletion#LIVE} if there is none} */
    public Deletion deletion() {
        return deletion;
    }

    /** {@return the static row, which is empty if the partition has no static data} */
    public Row staticRow() {
        return staticRow;
    }

    /** {@return the number of rows, including deleted rows but not the static row} */
    public int rowCount() {
        return rows.size();
    }

    /**
     * {@return the row at an index in clustering order}
     *
     * @param index from 0 to {@code rowCount() - 1}
     */
    public Row row(int index) {
        return rows.get(index);
    }

    /** {@return a new list of the rows in clustering order, including deleted rows} */
    public List<Row> rows() {
        var list = new ArrayList<Row>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            list.add(rows.get(i));
        }
        return list;
    }

    /**
     * {@return the row with the given clustering, or empty if there is none}
     *
     * @param order the clustering comparator of the table
     */
    public Optional<Row> row(Bytes clustering, Comparator<Bytes> order) {
        int index = rows.indexOf(Position.of(clustering), order);
        return index < rows.size() && order.compare(rows.get(index).clustering(), clustering) == 0
                ? Optional.of(rows.get(index))
                : Optional.empty();
    }

    /** {@return an immutable list of the range tombstones, sorted and non-overlapping} */
    public List<RangeTombstone> rangeTombstones() {
        return ranges.ranges();
    }

    /** {@return whether the partition has neither data nor tombstones} */
    public boolean isEmpty() {
        return deletion.isLive() && staticRow.isEmpty() && rows.size() == 0 && ranges.isEmpty();
    }

    /** {@return the union of two versions of a partition, with conflicts resolved by timestamp} */
    public Partition merge(Partition other, TableMetadata table) {
        var union = new Union(rowBytes + other.rowBytes);
        var merged = rows;
        if (merged.size() == 0) {
            merged = other.rows;
        } else {
            for (int i = 0; i < other.rows.size(); i++) {
                merged = merged.upsert(other.rows.get(i), table.comparator(), union);
            }
        }
        return new Partition(
                key,
                deletion.max(other.deletion),
                mergeStaticRow(other.staticRow),
                merged,
                ranges.merge(other.ranges, table.comparator()),
                union.bytes);
    }

    private Row mergeStaticRow(Row other) {
        if (staticRow.isEmpty()) {
            return other;
        }
        return other.isEmpty() ? staticRow : staticRow.merge(other);
    }

    /** Merges two versions of a row, and keeps track of the total data size of all rows of the merged partition. */
    private static final class Union implements BinaryOperator<Row> {
        /** Starts as the size of the rows of both versions, and is corrected for each pair of rows that is merged. */
        private long bytes;

        private Union(long unmergedBytes) {
            bytes = unmergedBytes;
        }

        @Override
        public Row apply(Row existing, Row update) {
            var merged = existing.merge(update);
            bytes += (long) merged.dataSize() - existing.dataSize() - update.dataSize();
            return merged;
        }
    }

    /**
     * {@return the partition or range deletion that covers a row, or {@link Deletion#LIVE} if there is none}
     *
     * @param order the clustering comparator of the table
     */
    public Deletion coveringDeletion(Bytes clustering, Comparator<Bytes> order) {
        return deletion.max(ranges.deletionAt(Position.of(clustering), order));
    }

    /** {@return an iterator over the rows and range tombstone markers in a slice} */
    public UnfilteredRows read(Slice slice, boolean reversed, TableMetadata table) {
        var order = table.comparator();
        int from = rows.indexOf(slice.from(), order);
        int to = rows.indexOf(slice.to(), order);
        var markers = ranges.markers(slice, reversed, order);
        return new UnfilteredRows(
                key,
                deletion,
                staticRow,
                reversed,
                new SliceIterator(rows, markers, from, Math.max(from, to), reversed, order));
    }

    /** {@return an iterator over all rows and range tombstone markers, in clustering order} */
    public UnfilteredRows read(TableMetadata table) {
        return read(Slice.ALL, /* reversed= */ false, table);
    }

    /** Merges the rows and range tombstone markers into one sorted sequence. */
    private static final class SliceIterator implements Iterator<Unfiltered> {
        private final RowTree rows;
        private final Iterator<RangeTombstoneMarker> markers;
        private final int step;
        private final Comparator<Bytes> order;
        private int rowIndex;
        private int rowsLeft;
        private @Nullable RangeTombstoneMarker nextMarker;

        private SliceIterator(
                RowTree rows,
                Iterator<RangeTombstoneMarker> markers,
                int from,
                int to,
                boolean reversed,
                Comparator<Bytes> order) {
            this.rows = rows;
            this.markers = markers;
            this.step = reversed ? -1 : 1;
            this.order = order;
            this.rowIndex = reversed ? to - 1 : from;
            this.rowsLeft = to - from;
            this.nextMarker = markers.hasNext() ? markers.next() : null;
        }

        @Override
        public boolean hasNext() {
            return rowsLeft > 0 || nextMarker != null;
        }

        @Override
        public Unfiltered next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var marker = nextMarker;
            if (marker == null || isRowBefore(marker)) {
                var next = rows.get(rowIndex);
                rowIndex += step;
                rowsLeft--;
                return next;
            }
            nextMarker = markers.hasNext() ? markers.next() : null;
            return marker;
        }

        private boolean isRowBefore(RangeTombstoneMarker marker) {
            // The step is -1 in a reversed read, which inverts the comparison.
            return rowsLeft > 0 && step * rows.get(rowIndex).position().compareTo(marker.position(), order) < 0;
        }
    }

    /** {@return the total size of the key, clusterings, column names and values, in bytes} */
    public long dataSize() {
        return (long) key.bytes().size() + staticRow.dataSize() + rowBytes;
    }

    /** {@return the highest timestamp of any write or deletion in microseconds, or {@link Long#MIN_VALUE} if there is none} */
    public long maxTimestamp() {
        long max = deletion().markedForDeleteAt();
        for (var range : rangeTombstones()) {
            max = Math.max(max, range.deletion().markedForDeleteAt());
        }
        max = Math.max(max, maxTimestampOf(staticRow));
        for (int i = 0; i < rowCount(); i++) {
            max = Math.max(max, maxTimestampOf(row(i)));
        }
        return max;
    }

    private static long maxTimestampOf(Row row) {
        long max = Math.max(row.liveness().timestamp(), row.deletion().markedForDeleteAt());
        for (var cell : row.cells()) {
            max = Math.max(max, cell.timestamp());
        }
        return max;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Partition that
                && key.equals(that.key)
                && deletion.equals(that.deletion)
                && staticRow.equals(that.staticRow)
                && ranges.equals(that.ranges)
                && rows().equals(that.rows());
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }

    @Override
    public String toString() {
        return "Partition[" + key + ", " + deletion + ", " + staticRow + ", " + rows() + ", " + ranges.ranges() + "]";
    }
}
