package io.ringsim.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A row of a partition: its clustering, primary key liveness, row deletion and sorted cells. Immutable.
 */
public final class Row implements RowData {
    private static final Cell[] NO_CELLS = {};

    private final Bytes clustering;
    private final Liveness liveness;
    private final Deletion deletion;
    private final Cell[] cells;

    private Row(Bytes clustering, Liveness liveness, Deletion deletion, Cell[] cells) {
        this.clustering = clustering;
        this.liveness = liveness;
        this.deletion = deletion;
        this.cells = cells;
    }

    /**
     * {@return a row with cells that are already sorted}
     *
     * @param liveness the primary key liveness, or {@link Liveness#NONE}
     * @param deletion the row deletion, or {@link Deletion#LIVE}
     * @param cells the cells in the order of {@link Cell#compareNames}, without duplicates
     */
    public static Row of(Bytes clustering, Liveness liveness, Deletion deletion, List<Cell> cells) {
        return new Row(clustering, liveness, deletion, cells.isEmpty() ? NO_CELLS : cells.toArray(NO_CELLS));
    }

    /**
     * {@return a row built from unsorted cells} Duplicate cells are reconciled, and shadowed cells are dropped.
     *
     * @param liveness the primary key liveness, or {@link Liveness#NONE}
     * @param deletion the row deletion, or {@link Deletion#LIVE}
     * @param cells the cells, in any order
     */
    public static Row ofUnsorted(Bytes clustering, Liveness liveness, Deletion deletion, List<Cell> cells) {
        var row = new Row(clustering, liveness, deletion, NO_CELLS);
        var sorted = new ArrayList<>(cells);
        sorted.sort(Cell::compareNames);
        var distinct = new ArrayList<Cell>(sorted.size());
        for (var cell : sorted) {
            int last = distinct.size() - 1;
            if (last >= 0 && distinct.get(last).compareNames(cell) == 0) {
                distinct.set(last, distinct.get(last).reconcile(cell));
            } else {
                distinct.add(cell);
            }
        }
        // Merging into the row without cells drops the shadowed cells.
        return row.merge(of(clustering, Liveness.NONE, Deletion.LIVE, distinct));
    }

    /** {@return a row with one cell and no primary key liveness} */
    public static Row of(Bytes clustering, Cell cell) {
        return new Row(clustering, Liveness.NONE, Deletion.LIVE, new Cell[] {cell});
    }

    /** {@return a row tombstone} */
    public static Row deleted(Bytes clustering, Deletion deletion) {
        return new Row(clustering, Liveness.NONE, deletion, NO_CELLS);
    }

    /** {@return a row without cells, liveness or deletion} */
    public static Row empty(Bytes clustering) {
        return new Row(clustering, Liveness.NONE, Deletion.LIVE, NO_CELLS);
    }

    /** {@return the serialized clustering, which identifies the row within its partition} */
    @Override
    public Bytes clustering() {
        return clustering;
    }

    @Override
    public Position position() {
        return Position.of(clustering);
    }

    /** {@return the primary key liveness, or {@link Liveness#NONE} if the row was not inserted} */
    @Override
    public Liveness liveness() {
        return liveness;
    }

    /** {@return the row deletion, or {@link Deletion#LIVE} if there is none} */
    @Override
    public Deletion deletion() {
        return deletion;
    }

    /** {@return an unmodifiable list of the sorted cells, including tombstones} */
    @Override
    public List<Cell> cells() {
        return Collections.unmodifiableList(Arrays.asList(cells));
    }

    /** {@return the number of cells, including tombstones} */
    public int size() {
        return cells.length;
    }

    /**
     * {@return the cell at an index}
     *
     * @param index from 0 to {@code size() - 1}
     */
    public Cell cell(int index) {
        return cells[index];
    }

    /** {@return the first cell of a column, which may be a tombstone, or empty if there is none} */
    public Optional<Cell> cell(Bytes column) {
        for (var cell : cells) {
            if (cell.column().equals(column)) {
                return Optional.of(cell);
            }
        }
        return Optional.empty();
    }

    /**
     * {@return an unmodifiable list of all cells of a column} For a collection, these are its elements and any
     * collection tombstone.
     */
    public List<Cell> cells(Bytes column) {
        return cells().stream().filter(cell -> cell.column().equals(column)).toList();
    }

    /** {@return the value of a counter column as the sum of its shards, or empty if it has none} */
    public Optional<Long> counter(Bytes column) {
        return cells(column).stream()
                .filter(cell -> cell.isElement() && !cell.isTombstone())
                .map(cell -> cell.value().longAt(0))
                .reduce(Long::sum);
    }

    /** {@return whether the row has no cells, liveness or deletion} */
    @Override
    public boolean isEmpty() {
        return cells.length == 0 && liveness.isEmpty() && deletion.isLive();
    }

    /**
     * {@return whether the row is visible to reads, because its primary key or any of its cells is live}
     *
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public boolean isLive(long nowSeconds) {
        if (liveness.isLive(nowSeconds)) {
            return true;
        }
        for (var cell : cells) {
            if (cell.isLive(nowSeconds)) {
                return true;
            }
        }
        return false;
    }

    /** {@return the total size of the clustering, column names and values, in bytes} */
    public int dataSize() {
        int size = clustering.size();
        for (var cell : cells) {
            size += cell.dataSize();
        }
        return size;
    }

    /** {@return the union of two versions of a row} Cells are reconciled, and shadowed cells are dropped. */
    public Row merge(Row other) {
        var mergedDeletion = deletion.max(other.deletion);
        var mergedLiveness = liveness.supersedes(other.liveness) ? liveness : other.liveness;
        var merged = new ArrayList<Cell>(Math.max(cells.length, other.cells.length));
        int i = 0;
        int j = 0;
        // The latest cell for a whole column, which may be the tombstone of the collection elements that follow it.
        Cell columnCell = null;
        while (i < cells.length || j < other.cells.length) {
            int order = compareCells(i, other, j);
            Cell cell;
            if (order < 0) {
                cell = cells[i++];
            } else if (order > 0) {
                cell = other.cells[j++];
            } else {
                cell = cells[i++].reconcile(other.cells[j++]);
            }
            columnCell = cell.isElement() ? columnCell : cell;
            if (!cell.isShadowedBy(mergedDeletion, columnCell)) {
                merged.add(cell);
            }
        }
        return of(
                clustering,
                mergedDeletion.deletes(mergedLiveness.timestamp()) ? Liveness.NONE : mergedLiveness,
                mergedDeletion,
                merged);
    }

    /** Compares a cell of this row with a cell of another row by name. The end of a row sorts after every cell. */
    private int compareCells(int index, Row other, int otherIndex) {
        if (index == cells.length) {
            return 1;
        }
        return otherIndex == other.cells.length ? -1 : cells[index].compareNames(other.cells[otherIndex]);
    }

    /** {@return a copy that has only the cells of the given columns} */
    public Row selectColumns(List<Bytes> columns) {
        var selected = new ArrayList<Cell>(size());
        int previousMatch = 0;
        for (int i = 0; i < size(); i++) {
            // Searching from the previous match takes linear time if the columns are in the order of the cells.
            for (int step = 0; step < columns.size(); step++) {
                int index = (previousMatch + step) % columns.size();
                if (columns.get(index).equals(cell(i).column())) {
                    selected.add(cell(i));
                    previousMatch = index;
                    break;
                }
            }
        }
        return selected.size() == size() ? this : of(clustering, liveness, deletion, selected);
    }

    /**
     * {@return this row without the data that a deletion shadows} The result may be an empty row.
     *
     * @param outer the partition or range deletion that covers the row
     */
    @Override
    public Row dropShadowedBy(Deletion outer) {
        if (outer.isLive()) {
            return this;
        }
        boolean deletionStays = deletion.supersedes(outer);
        if (deletionStays && isUnaffectedBy(outer)) {
            return this;
        }
        var retained = new ArrayList<Cell>(cells.length);
        for (var cell : cells) {
            if (!outer.deletes(cell.timestamp())) {
                retained.add(cell);
            }
        }
        return of(
                clustering,
                outer.deletes(liveness.timestamp()) ? Liveness.NONE : liveness,
                deletionStays ? deletion : Deletion.LIVE,
                retained);
    }

    /** Returns whether a deletion shadows neither the primary key liveness nor any cell of this row. */
    private boolean isUnaffectedBy(Deletion outer) {
        if (outer.deletes(liveness.timestamp()) && !liveness.isEmpty()) {
            return false;
        }
        for (var cell : cells) {
            if (outer.deletes(cell.timestamp())) {
                return false;
            }
        }
        return true;
    }

    /**
     * {@return this row with expired cells converted to tombstones and purgeable tombstones dropped} The result may be
     * an empty row.
     */
    @Override
    public Row purge(Purge purge) {
        if (isAllLive(purge)) {
            return this;
        }
        var retained = new ArrayList<Cell>(cells.length);
        for (var cell : cells) {
            purge.apply(cell).ifPresent(retained::add);
        }
        return of(clustering, purge.shouldPurge(liveness) ? Liveness.NONE : liveness, purge.apply(deletion), retained);
    }

    /** Returns whether the row has no tombstone and no expired data, so that a purge would not change it. */
    private boolean isAllLive(Purge purge) {
        boolean isExpired = !liveness.isEmpty() && !liveness.isLive(purge.nowSeconds());
        if (!deletion.isLive() || isExpired) {
            return false;
        }
        for (var cell : cells) {
            if (!cell.isLive(purge.nowSeconds())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Row that
                && clustering.equals(that.clustering)
                && liveness.equals(that.liveness)
                && deletion.equals(that.deletion)
                && Arrays.equals(cells, that.cells);
    }

    @Override
    public int hashCode() {
        return 31 * clustering.hashCode() + Arrays.hashCode(cells);
    }

    @Override
    public String toString() {
        return "Row[" + clustering + ", " + liveness + ", " + deletion + ", " + cells() + "]";
    }
}
