package io.ringsim.data;

import java.util.Comparator;

/**
 * A position in the clustering order of a partition: at a row, or just before or after it. Slices and range tombstones
 * are bounded by positions between rows, so they need no inclusive or exclusive flag. Immutable.
 *
 * @param clustering the clustering of the row; empty for {@link #BOTTOM} and {@link #TOP}
 * @param side -1 for just before the row, 0 for the row itself, 1 for just after it; -2 and 2 for before and after all
 *     rows
 */
public record Position(Bytes clustering, int side) {
    /** The absolute value of the side of {@link #BOTTOM} and {@link #TOP}. */
    private static final int EDGE = 2;

    /** The position before all rows. */
    public static final Position BOTTOM = new Position(Bytes.EMPTY, -EDGE);

    /** The position after all rows. */
    public static final Position TOP = new Position(Bytes.EMPTY, EDGE);

    /**
     * Validates the side.
     *
     * @throws IllegalArgumentException if the side is not between -2 and 2, or is -2 or 2 with a non-empty clustering
     */
    public Position {
        boolean isEdgeWithClustering = Math.abs(side) == EDGE && !clustering.isEmpty();
        if (side < -EDGE || side > EDGE || isEdgeWithClustering) {
            throw new IllegalArgumentException("invalid side for clustering " + clustering + ": " + side);
        }
    }

    /** {@return the position of a row} */
    public static Position of(Bytes clustering) {
        return new Position(clustering, 0);
    }

    /** {@return the position just before a row} */
    public static Position before(Bytes clustering) {
        return new Position(clustering, -1);
    }

    /** {@return the position just after a row} */
    public static Position after(Bytes clustering) {
        return new Position(clustering, 1);
    }

    /** Returns whether this is the position of a row, as opposed to a position between rows. */
    boolean isAtRow() {
        return side == 0;
    }

    /** {@return whether this position is {@link #BOTTOM} or {@link #TOP}} */
    public boolean isEdge() {
        return Math.abs(side) == EDGE;
    }

    /**
     * Compares two positions in clustering order.
     *
     * @param comparator the clustering comparator of the table
     * @return a negative number, zero or a positive number if this position is before, at or after the other
     */
    public int compareTo(Position other, Comparator<Bytes> comparator) {
        if (isEdge() || other.isEdge()) {
            return Integer.compare(isEdge() ? side : 0, other.isEdge() ? other.side : 0);
        }
        int byClustering = comparator.compare(clustering, other.clustering);
        return byClustering != 0 ? byClustering : Integer.compare(side, other.side);
    }
}
