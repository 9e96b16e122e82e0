package io.ringsim.storage.commitlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The commit log positions whose mutations have been flushed to SSTables.
 *
 * @param intervals sorted, disjoint and non-adjacent intervals; immutable
 */
public record FlushedPositions(List<Interval> intervals) {
    public static final FlushedPositions NOTHING = new FlushedPositions(List.of());

    private static final Comparator<Interval> ORDER = Comparator.comparing(Interval::after);

    /** The positions from {@code after} (exclusive) to {@code upTo} (inclusive). */
    public record Interval(CommitLogPosition after, CommitLogPosition upTo) {}

    public FlushedPositions {
        intervals = List.copyOf(intervals);
    }

    /** Returns the union of these positions and the interval ({@code after}, {@code upTo}]. */
    public FlushedPositions union(CommitLogPosition after, CommitLogPosition upTo) {
        if (!upTo.isAfter(after)) {
            return this;
        }
        var sorted = new ArrayList<>(intervals);
        sorted.add(new Interval(after, upTo));
        sorted.sort(ORDER);
        var merged = new ArrayList<Interval>();
        for (var interval : sorted) {
            int last = merged.size() - 1;
            if (last < 0 || interval.after().isAfter(merged.get(last).upTo())) {
                merged.add(interval);
            } else if (interval.upTo().isAfter(merged.get(last).upTo())) {
                merged.set(last, new Interval(merged.get(last).after(), interval.upTo()));
            }
        }
        return new FlushedPositions(merged);
    }

    public FlushedPositions union(FlushedPositions others) {
        var union = this;
        for (var interval : others.intervals) {
            union = union.union(interval.after(), interval.upTo());
        }
        return union;
    }

    public boolean contains(CommitLogPosition position) {
        return covers(position, position);
    }

    /** Returns true if this set contains all positions from {@code first} to {@code last}, both inclusive. */
    boolean covers(CommitLogPosition first, CommitLogPosition last) {
        for (var interval : intervals) {
            if (!first.isAfter(interval.after())) {
                return false;
            }
            if (!last.isAfter(interval.upTo())) {
                return true;
            }
        }
        return false;
    }
}
