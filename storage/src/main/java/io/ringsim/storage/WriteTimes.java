package io.ringsim.storage;

import java.util.ArrayList;
import java.util.List;

/**
 * A set of write times of a size-only table. Immutable.
 *
 * <p>A write time is not a clock time. It is the number of bytes that clients had added to the table before the write, so
 * the amount of data in an interval is proportional to its length. The data with which a table starts has the negative
 * times of {@link #PAST}.
 *
 * @param bounds the inclusive start and the exclusive end of each interval, strictly ascending
 */
public record WriteTimes(List<Long> bounds) {
    /** The times of the initial data. The interval is long enough to split any table with a precision of one byte. */
    public static final WriteTimes PAST = between(-(1L << 56), 0);

    private interface SetOperation {
        boolean contains(boolean isInLeft, boolean isInRight);
    }

    public WriteTimes {
        bounds = List.copyOf(bounds);
    }

    /** Returns one interval, which is empty unless {@code from < until}. */
    public static WriteTimes between(long from, long until) {
        return new WriteTimes(from < until ? List.of(from, until) : List.of());
    }

    public static WriteTimes since(long from) {
        return between(from, Long.MAX_VALUE);
    }

    public boolean isEmpty() {
        return bounds.isEmpty();
    }

    /** Returns the oldest time of a set that is not empty. */
    public long oldest() {
        return bounds.get(0);
    }

    /** Returns the newest time of a set that is not empty. */
    public long newest() {
        return bounds.get(bounds.size() - 1) - 1;
    }

    /** Returns the total length of all intervals. */
    public long length() {
        long length = 0;
        for (int i = 0; i < bounds.size(); i += 2) {
            length += bounds.get(i + 1) - bounds.get(i);
        }
        return length;
    }

    /** Returns the oldest times that make up a share of this set, from 0 to 1. */
    public WriteTimes first(double share) {
        long remaining = share >= 1 ? length() : Math.round(length() * share);
        var first = new ArrayList<Long>();
        for (int i = 0; i < bounds.size() && remaining > 0; i += 2) {
            long intervalLength = Math.min(remaining, bounds.get(i + 1) - bounds.get(i));
            first.add(bounds.get(i));
            first.add(bounds.get(i) + intervalLength);
            remaining -= intervalLength;
        }
        return new WriteTimes(first);
    }

    WriteTimes union(WriteTimes other) {
        return combine(other, Boolean::logicalOr);
    }

    WriteTimes intersect(WriteTimes other) {
        return combine(other, Boolean::logicalAnd);
    }

    public WriteTimes minus(WriteTimes other) {
        return combine(other, (isInLeft, isInRight) -> isInLeft && !isInRight);
    }

    /**
     * Applies a set operation by visiting the bounds of both sets in ascending order. Starts and ends alternate, so a
     * time is inside a set if an odd number of that set's bounds have been passed.
     */
    private WriteTimes combine(WriteTimes other, SetOperation operation) {
        var result = new ArrayList<Long>();
        int left = 0;
        int right = 0;
        while (left < bounds.size() || right < other.bounds.size()) {
            long time = Math.min(boundAt(left), other.boundAt(right));
            if (left < bounds.size() && boundAt(left) == time) {
                left++;
            }
            if (right < other.bounds.size() && other.boundAt(right) == time) {
                right++;
            }
            boolean wasInside = result.size() % 2 == 1;
            if (operation.contains(left % 2 == 1, right % 2 == 1) != wasInside) {
                result.add(time);
            }
        }
        return new WriteTimes(result);
    }

    private long boundAt(int index) {
        return index < bounds.size() ? bounds.get(index) : Long.MAX_VALUE;
    }
}
