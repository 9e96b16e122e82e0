package io.ringsim.data;

import java.util.Comparator;
import java.util.List;

/**
 * A contiguous range of rows within a partition. Immutable.
 *
 * @param from the start, which is a position between rows
 * @param to the end, which is a position between rows
 */
public record Slice(Position from, Position to) {
    /** The slice of all rows. */
    public static final Slice ALL = new Slice(Position.BOTTOM, Position.TOP);

    /**
     * Validates the bounds.
     *
     * @throws IllegalArgumentException if a bound is at a row rather than before or after it
     */
    public Slice {
        if (from.isAtRow() || to.isAtRow()) {
            throw new IllegalArgumentException("the bounds of a slice must be positions between rows");
        }
    }

    /** Returns the parts of the slices that lie between two positions. */
    static List<Slice> between(List<Slice> slices, Position start, Position end, Comparator<Bytes> order) {
        return slices.stream()
                .map(slice -> new Slice(
                        slice.from().compareTo(start, order) > 0 ? slice.from() : start,
                        slice.to().compareTo(end, order) < 0 ? slice.to() : end))
                .filter(slice -> !slice.isEmpty(order))
                .toList();
    }

    boolean isEmpty(Comparator<Bytes> order) {
        return from.compareTo(to, order) >= 0;
    }

    /** Returns whether the slice starts just before a clustering and ends just after the same clustering. */
    boolean isSingleRow() {
        return from.side() == -1 && to.side() == 1 && from.clustering().equals(to.clustering());
    }

    /** {@return the slice that contains exactly one row} */
    public static Slice of(Bytes clustering) {
        return new Slice(Position.before(clustering), Position.after(clustering));
    }
}
