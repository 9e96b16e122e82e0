package io.ringsim.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A large row whose cells stay on disk. Appends to a collection can make a row larger than the heap. Compactions and
 * validations therefore pass through such a row cell by cell, and only a read loads it, up to {@link #MAX_BYTES}.
 *
 * <p>Each iteration reads the cells again, and needs the SSTables that the row came from. It throws an
 * {@link UncheckedIOException} if they cannot be read.
 */
@API(status = API.Status.INTERNAL)
public final class LazyRow implements RowData {
    /** The estimated heap of a row's cells beyond which no further cell is loaded. */
    public static final long MAX_BYTES = 16 << 20;

    /** The estimated heap of a cell in addition to its data. */
    private static final int CELL_OVERHEAD = 64;

    /** Thrown when a row is too large to be loaded. */
    public static final class TooLarge extends UncheckedIOException {
        private static final long serialVersionUID = 1;

        private TooLarge(Key key) {
            super(new IOException("READ_SIZE: a row of partition " + key + " exceeds " + Amounts.bytes(MAX_BYTES)
                    + "; delete the row or overwrite its collections, and spread the elements over several rows"));
        }
    }

    private final Row head;
    private final Iterable<Cell> cells;

    /** An upper bound of the estimated heap of the cells. */
    private final long heapBytes;

    private LazyRow(Row head, Iterable<Cell> cells, long heapBytes) {
        this.head = head;
        this.cells = cells;
        this.heapBytes = heapBytes;
    }

    /**
     * Returns a stored row.
     *
     * @param head the row without its cells
     * @param bytes the serialized size of the cells
     */
    public static LazyRow of(Row head, Iterable<Cell> cells, int count, long bytes) {
        return new LazyRow(head, cells, bytes + (long) count * CELL_OVERHEAD);
    }

    private static LazyRow of(RowData data) {
        if (data instanceof Row row) {
            var head = Row.of(row.clustering(), row.liveness(), row.deletion(), List.of());
            return of(head, row.cells(), row.size(), row.dataSize());
        }
        return (LazyRow) data;
    }

    /**
     * Returns a row with all its cells on the heap.
     *
     * @throws TooLarge if the cells before the last one exceed {@link #MAX_BYTES}
     */
    public static Row load(RowData row, Key key) {
        var loaded = new ArrayList<Cell>();
        long bytes = 0;
        for (var cell : row.cells()) {
            if (bytes > MAX_BYTES) {
                throw new TooLarge(key);
            }
            loaded.add(cell);
            bytes += cell.dataSize() + CELL_OVERHEAD;
        }
        return Row.of(row.clustering(), row.liveness(), row.deletion(), loaded);
    }

    /** Loads a row unless it may be too large. That saves the repeated reading of a row that is used more than once. */
    public static RowData loadIfSmall(RowData data) {
        if (data instanceof LazyRow row && row.heapBytes <= MAX_BYTES) {
            var loaded = new ArrayList<Cell>();
            row.cells.forEach(loaded::add);
            return Row.of(row.clustering(), row.liveness(), row.deletion(), loaded);
        }
        return data;
    }

    /** Returns the union of two versions, by the rules of {@link Row#merge}. It is on the heap if both versions are small. */
    static RowData merge(RowData one, RowData other) {
        if (one instanceof Row first && other instanceof Row second) {
            return first.merge(second);
        }
        var left = of(one);
        var right = of(other);
        if (left.heapBytes <= MAX_BYTES && right.heapBytes <= MAX_BYTES) {
            return merge(loadIfSmall(one), loadIfSmall(other));
        }
        var head = left.head.merge(right.head);
        Iterable<Cell> cells = () -> new Union(left.cells.iterator(), right.cells.iterator(), head.deletion());
        return new LazyRow(head, cells, left.heapBytes + right.heapBytes);
    }

    @Override
    public Position position() {
        return head.position();
    }

    @Override
    public Bytes clustering() {
        return head.clustering();
    }

    @Override
    public Liveness liveness() {
        return head.liveness();
    }

    @Override
    public Deletion deletion() {
        return head.deletion();
    }

    @Override
    public Iterable<Cell> cells() {
        return cells;
    }

    @Override
    public boolean isEmpty() {
        return head.isEmpty() && !cells.iterator().hasNext();
    }

    @Override
    public LazyRow without(Deletion outer) {
        return with(
                head.without(outer), cell -> outer.deletes(cell.timestamp()) ? Optional.empty() : Optional.of(cell));
    }

    @Override
    public LazyRow purge(Purge purge) {
        return with(head.purge(purge), purge::apply);
    }

    private LazyRow with(Row newHead, Function<Cell, Optional<Cell>> change) {
        Iterable<Cell> changed = () -> StreamSupport.stream(cells.spliterator(), false)
                .flatMap(cell -> change.apply(cell).stream())
                .iterator();
        return new LazyRow(newHead, changed, heapBytes);
    }

    /** Reconciles two sorted sequences of cells, and drops those that a row or collection tombstone shadows. */
    private static final class Union implements Iterator<Cell> {
        private final Iterator<Cell> left;
        private final Iterator<Cell> right;
        private final Deletion deletion;
        private @Nullable Cell leftHead;
        private @Nullable Cell rightHead;
        private @Nullable Cell columnCell;
        private @Nullable Cell next;

        Union(Iterator<Cell> left, Iterator<Cell> right, Deletion deletion) {
            this.left = left;
            this.right = right;
            this.deletion = deletion;
        }

        @Override
        public boolean hasNext() {
            while (next == null) {
                var cell = takeLowest();
                if (cell == null) {
                    return false;
                }
                columnCell = cell.isElement() ? columnCell : cell;
                if (!deletion.deletes(cell.timestamp()) && (columnCell == null || !columnCell.covers(cell))) {
                    next = cell;
                }
            }
            return true;
        }

        private @Nullable Cell takeLowest() {
            var head = leftHead == null && left.hasNext() ? left.next() : leftHead;
            var other = rightHead == null && right.hasNext() ? right.next() : rightHead;
            leftHead = null;
            rightHead = null;
            if (head == null || other == null) {
                return head == null ? other : head;
            }
            int order = head.compareNames(other);
            if (order < 0) {
                rightHead = other;
                return head;
            }
            if (order > 0) {
                leftHead = head;
                return other;
            }
            return head.reconcile(other);
        }

        @Override
        public Cell next() {
            var cell = hasNext() ? next : null;
            if (cell == null) {
                throw new NoSuchElementException();
            }
            next = null;
            return cell;
        }
    }
}
