package io.ringsim.data;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A timestamped column value or cell tombstone. Immutable, provided that the path is: the list is not copied.
 *
 * <p>A non-frozen collection has one cell per element. A tombstone for the whole column deletes the elements that were
 * written at or before its timestamp.
 *
 * @param path the cell path of a collection element (a set element or map key), otherwise empty; column and path
 *     together are unique within a row
 * @param timestamp the write timestamp, by convention in microseconds
 * @param ttl the time to live in seconds, or 0 for no expiry
 * @param localDeletionTime the time of expiry or deletion, in seconds since the epoch; {@link #NEVER} if neither
 *     applies
 * @param value the serialized value; empty for a tombstone
 */
public record Cell(Bytes column, List<Bytes> path, long timestamp, int ttl, long localDeletionTime, Bytes value) {
    /** The local deletion time of a cell that is neither deleted nor expiring. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The maximum TTL in seconds: 20 years. */
    public static final int MAX_TTL = 20 * 365 * 24 * 60 * 60;

    /**
     * Validates the TTL.
     *
     * @throws IllegalArgumentException if the TTL is not between 0 and {@link #MAX_TTL}, or an expiring cell has no
     *     expiry time
     */
    public Cell {
        if (ttl < 0 || ttl > MAX_TTL) {
            throw new IllegalArgumentException("TTL must be between 0 and " + MAX_TTL + " s, not " + ttl);
        }
        if (ttl > 0 && localDeletionTime == NEVER) {
            throw new IllegalArgumentException("a cell with a TTL of " + ttl + " s must have an expiry time");
        }
    }

    /**
     * Creates a cell that is not a collection element.
     *
     * @param timestamp the write timestamp, by convention in microseconds
     * @param ttl the time to live in seconds, or 0 for no expiry
     * @param localDeletionTime the time of expiry or deletion, in seconds since the epoch, or {@link #NEVER}
     */
    public Cell(Bytes column, long timestamp, int ttl, long localDeletionTime, Bytes value) {
        this(column, List.of(), timestamp, ttl, localDeletionTime, value);
    }

    /**
     * {@return a cell that does not expire}
     *
     * @param timestamp the write timestamp, by convention in microseconds
     */
    public static Cell live(Bytes column, long timestamp, Bytes value) {
        return new Cell(column, timestamp, /* ttl= */ 0, NEVER, value);
    }

    /**
     * {@return a cell that expires {@code ttl} seconds from now}
     *
     * @param timestamp the write timestamp, by convention in microseconds
     * @param ttl the time to live in seconds, or 0 for no expiry
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public static Cell expiring(Bytes column, long timestamp, int ttl, long nowSeconds, Bytes value) {
        return ttl == 0 ? live(column, timestamp, value) : new Cell(column, timestamp, ttl, nowSeconds + ttl, value);
    }

    /**
     * {@return a tombstone for a column}
     *
     * @param timestamp the timestamp of the deletion, in microseconds
     * @param localDeletionTime the time of the deletion, in seconds since the epoch
     */
    public static Cell tombstone(Bytes column, long timestamp, long localDeletionTime) {
        return new Cell(column, timestamp, /* ttl= */ 0, localDeletionTime, Bytes.EMPTY);
    }

    /**
     * {@return a cell for one element of a collection}
     *
     * @param timestamp the write timestamp, by convention in microseconds
     * @param ttl the time to live in seconds, or 0 for no expiry
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public static Cell element(Bytes column, Bytes path, long timestamp, int ttl, long nowSeconds, Bytes value) {
        return new Cell(column, List.of(path), timestamp, ttl, ttl == 0 ? NEVER : nowSeconds + ttl, value);
    }

    /**
     * {@return a tombstone for one element of a collection}
     *
     * @param timestamp the timestamp of the deletion, in microseconds
     * @param localDeletionTime the time of the deletion, in seconds since the epoch
     */
    public static Cell tombstone(Bytes column, Bytes path, long timestamp, long localDeletionTime) {
        return new Cell(column, List.of(path), timestamp, /* ttl= */ 0, localDeletionTime, Bytes.EMPTY);
    }

    /** Converts an expired cell to a tombstone whose local deletion time is the time of the original write. */
    Cell toTombstone() {
        return new Cell(column, path, timestamp, /* ttl= */ 0, localDeletionTime - ttl, Bytes.EMPTY);
    }

    /** {@return whether this cell is an element of a collection} */
    public boolean isElement() {
        return !path.isEmpty();
    }

    /**
     * {@return the cell path of this collection element}
     *
     * @throws IndexOutOfBoundsException if this cell is not a collection element
     */
    public Bytes element() {
        return path.get(0);
    }

    /**
     * Compares two cells of a row by column, then by path. A cell for a whole column sorts before its elements.
     *
     * @return a negative number, zero or a positive number if this cell sorts before, with or after the other
     */
    public int compareNames(Cell other) {
        int byColumn = column.compareTo(other.column);
        if (byColumn != 0 || (path.isEmpty() && other.path.isEmpty())) {
            return byColumn;
        }
        return path.isEmpty() || other.path.isEmpty()
                ? Integer.compare(path.size(), other.path.size())
                : element().compareTo(other.element());
    }

    /**
     * Returns whether the row deletion or the tombstone of the whole collection deletes this cell.
     *
     * @param columnCell the closest cell for a whole column at or before this cell in its row, or null if there is none
     */
    boolean isShadowedBy(Deletion rowDeletion, @Nullable Cell columnCell) {
        return rowDeletion.deletes(timestamp) || (columnCell != null && columnCell.covers(this));
    }

    /** Returns whether this cell is a column tombstone that deletes the given collection element. */
    boolean covers(Cell other) {
        if (timestamp < other.timestamp || !isTombstone()) {
            return false;
        }
        return !isElement() && other.isElement() && column.equals(other.column);
    }

    /** {@return whether this cell has a TTL} */
    public boolean isExpiring() {
        return ttl > 0;
    }

    /** {@return whether this cell is a tombstone} An expired cell is not a tombstone until it is purged. */
    public boolean isTombstone() {
        return ttl == 0 && localDeletionTime != NEVER;
    }

    /**
     * {@return whether this cell is neither deleted nor expired}
     *
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public boolean isLive(long nowSeconds) {
        return localDeletionTime == NEVER || (ttl > 0 && nowSeconds < localDeletionTime);
    }

    /**
     * {@return the winner of two versions of a cell} The higher timestamp wins. Ties go to a tombstone, then an
     * expiring cell, then the later deletion time, then the shorter TTL, then the greater value. Follows Cassandra's
     * {@code Cells.resolveRegular}.
     */
    public Cell reconcile(Cell other) {
        if (timestamp != other.timestamp) {
            return timestamp > other.timestamp ? this : other;
        }
        int byKind = Integer.compare(precedence(), other.precedence());
        if (byKind != 0) {
            return byKind > 0 ? this : other;
        }
        if (localDeletionTime != other.localDeletionTime) {
            return localDeletionTime > other.localDeletionTime ? this : other;
        }
        if (ttl != other.ttl) {
            return ttl < other.ttl ? this : other;
        }
        return value.compareTo(other.value) >= 0 ? this : other;
    }

    /** Ranks cells of equal timestamp: a tombstone above an expiring cell, and that above a regular cell. */
    private int precedence() {
        if (isTombstone()) {
            return 2;
        }
        return isExpiring() ? 1 : 0;
    }

    /** {@return the total size of the column name, path and value, in bytes} */
    public int dataSize() {
        return column.size() + (isElement() ? element().size() : 0) + value.size();
    }
}
