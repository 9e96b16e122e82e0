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
 * validations therefore process such a row cell by cell. Only a read loads the row, up to {@link #MAX_BYTES}.
 *
 * <p>Each iteration over the cells reads them again from the SSTables that the row came from, and throws an {@link
 * UncheckedIOException} if those SSTables cannot be read.
 */
@API(status = API.Status.INTERNAL)
public final class LazyRow implements RowData {
    /** The limit on the estimated heap usage of a loaded row. Once a row exceeds it, no further cell is loaded. */
    public static final long MAX_BYTES = 16 << 20;

    /** The estimated heap usage of a cell in addition to its data, in bytes. */
    private static final int CELL_OVERHEAD = 64;

    /** Thrown when a row is too large to be loaded. */
    public static final class TooLarge extends UncheckedIOException {
        private static final long serialVersionUID = 1;

        private TooLarge(Key key) {
            super(new IOException("READ_SIZE: a row of partition " + key + " exceeds " + Amounts.bytes(MAX_BYTES)
                    + "; delete the row or overwrite its collections, and spread the elements over several rows"));
        }
    }

    /** The row without its cells. */
    private final Row head;

    private final Iterable<Cell> cells;

    /** An upper bound on the estimated heap usage of the cells if they were all loaded. */
    private final long heapBytes;

    private LazyRow(Row head, Iterable<Cell> cells, long heapBytes) {
        this.head = head;
        this.cells = cells;
        this.heapBytes = heapBytes;
    }

    /**
     * Returns a row whose cells are read on demand.
     *
     * @param head the row without its cells
     * @param serializedBytes the serialized size of the cells
     */
    public static LazyRow of(Row head, Iterable<Cell> cells, int cellCount, long serializedBytes) {
        return new LazyRow(head, cells, serializedBytes + (long) cellCount * CELL_OVERHEAD);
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

    /**
     * Returns the row with its cells on the heap if they are known to fit in {@link #MAX_BYTES}, and otherwise the
     * argument. Loading avoids reading the cells from disk repeatedly when a row is used more than once.
     */
    public static RowData loadIfSmall(RowData data) {
        if (data instanceof LazyRow row && row.heapBytes <= MAX_BYTES) {
            var loaded = new ArrayList<Cell>();
            row.cells.forEach(loaded::add);
            return Row.of(row.clustering(), row.liveness(), row.deletion(), loaded);
        }
        return data;
    }

    /**
     * Returns the union of two versions of a row, by the rules of {@link Row#merge}. The result is on the heap if both
     * versions already are, or if each fits in {@link #MAX_BYTES}. Otherwise the cells are merged during iteration.
     */
    static RowData merge(RowData first, RowData second) {
        if (first instanceof Row firstRow && second instanceof Row secondRow) {
            return firstRow.merge(secondRow);
        }
        var left = of(first);
        var right = of(second);
        if (left.heapBytes <= MAX_BYTES && right.heapBytes <= MAX_BYTES) {
            return merge(loadIfSmall(first), loadIfSmall(second));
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
    public LazyRow dropShadowedBy(Deletion outer) {
        return transform(
                head.dropShadowedBy(outer),
                cell -> outer.deletes(cell.timestamp()) ? Optional.empty() : Optional.of(cell));
    }

    @Override
    public LazyRow purge(Purge purge) {
        return transform(head.purge(purge), purge::apply);
    }

    private LazyRow transform(Row newHead, Function<Cell, Optional<Cell>> change) {
        Iterable<Cell> changed = () -> StreamSupport.stream(cells.spliterator(), /* parallel= */ false)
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

        /** The latest cell for a whole column, which may be the tombstone of the elements that follow it. */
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
                if (!cell.isShadowedBy(deletion, columnCell)) {
                    next = cell;
                }
            }
            return true;
        }

        /**
         * Consumes and returns the cell that sorts first, or null if both sequences are exhausted. Two versions of the
         * same cell are reconciled. A cell that was read but sorts later stays in {@link #leftHead} or {@link
         * #rightHead}.
         */
        private @Nullable Cell takeLowest() {
            var leftCell = leftHead == null && left.hasNext() ? left.next() : leftHead;
            var rightCell = rightHead == null && right.hasNext() ? right.next() : rightHead;
            leftHead = null;
            rightHead = null;
            if (leftCell == null || rightCell == null) {
                return leftCell == null ? rightCell : leftCell;
            }
            int order = leftCell.compareNames(rightCell);
            if (order < 0) {
                rightHead = rightCell;
                return leftCell;
            }
            if (order > 0) {
                leftHead = leftCell;
                return rightCell;
            }
            return leftCell.reconcile(rightCell);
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
