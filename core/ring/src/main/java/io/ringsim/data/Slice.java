package io.ringsim.data;

import java.util.ArrayList;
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

    /** Returns the parts of the slices that come after the given row. */
    static List<Slice> after(List<Slice> slices, Bytes clustering, ComparatorType order) {
        var remaining = new ArrayList<Slice>();
        for (var slice : slices) {
            var from = Position.after(clustering);
            from = slice.from().compareTo(from, order) > 0 ? slice.from() : from;
            if (from.compareTo(slice.to(), order) < 0) {
                remaining.add(new Slice(from, slice.to()));
            }
        }
        return remaining;
    }

    /** Returns the parts of the slices that come before the given row. */
    static List<Slice> before(List<Slice> slices, Bytes clustering, ComparatorType order) {
        var remaining = new ArrayList<Slice>();
        for (var slice : slices) {
            var to = Position.before(clustering);
            to = slice.to().compareTo(to, order) < 0 ? slice.to() : to;
            if (slice.from().compareTo(to, order) < 0) {
                remaining.add(new Slice(slice.from(), to));
            }
        }
        return remaining;
    }

    /** Returns whether the slice starts just before a clustering and ends just after the same clustering. */
    boolean isSingleRow() {
        return from.side() == -1 && to.side() == 1 && from.clustering().equals(to.clustering());
    }

    boolean contains(Row row, ComparatorType order) {
        return from.compareTo(row.position(), order) < 0 && row.position().compareTo(to, order) < 0;
    }

    /** {@return the slice that contains exactly one row} */
    public static Slice of(Bytes clustering) {
        return new Slice(Position.before(clustering), Position.after(clustering));
    }
}
