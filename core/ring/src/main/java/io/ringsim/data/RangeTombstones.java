package io.ringsim.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The range tombstones of a partition, sorted and non-overlapping. */
record RangeTombstones(List<RangeTombstone> ranges) {
    static final RangeTombstones NONE = new RangeTombstones(List.of());

    RangeTombstones {
        ranges = List.copyOf(ranges);
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Merges two lists of range tombstones. Where they overlap, the newer deletion wins. */
    RangeTombstones merge(RangeTombstones other, Comparator<Bytes> order) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        var merged = new ArrayList<RangeTombstone>();
        int leftIndex = 0;
        int rightIndex = 0;
        var mergedUpTo = Position.BOTTOM;
        while (leftIndex < ranges.size() || rightIndex < other.ranges.size()) {
            var left = leftIndex < ranges.size() ? ranges.get(leftIndex) : null;
            var right = rightIndex < other.ranges.size() ? other.ranges.get(rightIndex) : null;
            var segment = nextSegment(mergedUpTo, order, left, right);
            append(merged, segment, order);
            mergedUpTo = segment.slice().to();
            if (left != null && left.slice().to().compareTo(mergedUpTo, order) <= 0) {
                leftIndex++;
            }
            if (right != null && right.slice().to().compareTo(mergedUpTo, order) <= 0) {
                rightIndex++;
            }
        }
        return new RangeTombstones(merged);
    }

    /**
     * Returns the next piece of the merged result: the first slice at or after {@code mergedUpTo} that one of the
     * tombstones covers, with the newest deletion that covers it. The slice ends at the next position where one of the
     * tombstones starts or ends.
     *
     * @param heads the first tombstone of each list that has not been merged completely; null for an exhausted list
     */
    private static RangeTombstone nextSegment(
            Position mergedUpTo, Comparator<Bytes> order, @Nullable RangeTombstone... heads) {
        var from = Position.TOP;
        for (var tombstone : heads) {
            if (tombstone != null) {
                from = min(from, max(tombstone.slice().from(), mergedUpTo, order), order);
            }
        }

        var to = Position.TOP;
        var deletion = Deletion.LIVE;
        for (var tombstone : heads) {
            if (tombstone != null && tombstone.slice().from().compareTo(from, order) <= 0) {
                deletion = deletion.max(tombstone.deletion());
                to = min(to, tombstone.slice().to(), order);
            } else if (tombstone != null) {
                to = min(to, tombstone.slice().from(), order);
            }
        }
        return new RangeTombstone(new Slice(from, to), deletion);
    }

    /** Appends a tombstone, or extends the last one if the two are adjacent and have the same deletion. */
    private static void append(List<RangeTombstone> list, RangeTombstone next, Comparator<Bytes> order) {
        if (!list.isEmpty()) {
            var last = list.get(list.size() - 1);
            if (last.deletion().equals(next.deletion())
                    && last.slice().to().compareTo(next.slice().from(), order) == 0) {
                list.set(
                        list.size() - 1,
                        new RangeTombstone(
                                new Slice(last.slice().from(), next.slice().to()), next.deletion()));
                return;
            }
        }
        list.add(next);
    }

    /** Returns the deletion that covers a position, or {@link Deletion#LIVE} if there is none. */
    Deletion deletionAt(Position position, Comparator<Bytes> order) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).slice().to().compareTo(position, order) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < ranges.size() && ranges.get(low).slice().from().compareTo(position, order) < 0
                ? ranges.get(low).deletion()
                : Deletion.LIVE;
    }

    /** Returns the sorted start and end markers of the range tombstones, clipped to the slice. */
    List<RangeTombstoneMarker> markers(Slice slice, Comparator<Bytes> order) {
        var markers = new ArrayList<RangeTombstoneMarker>();
        for (var range : ranges) {
            var from = max(range.slice().from(), slice.from(), order);
            var to = min(range.slice().to(), slice.to(), order);
            if (from.compareTo(to, order) < 0) {
                openRange(markers, from, range.deletion(), order);
                markers.add(new RangeTombstoneMarker(to, range.deletion(), Deletion.LIVE));
            }
        }
        return markers;
    }

    /** Adds the start of a range, combined with the end marker of the previous range if the two are adjacent. */
    private static void openRange(
            List<RangeTombstoneMarker> markers, Position from, Deletion deletion, Comparator<Bytes> order) {
        var last = markers.isEmpty() ? null : markers.get(markers.size() - 1);
        if (last == null || last.position().compareTo(from, order) != 0) {
            markers.add(new RangeTombstoneMarker(from, Deletion.LIVE, deletion));
        } else if (last.before().equals(deletion)) {
            markers.remove(markers.size() - 1); // The previous range continues.
        } else {
            markers.set(markers.size() - 1, new RangeTombstoneMarker(from, last.before(), deletion));
        }
    }

    private static Position min(Position a, Position b, Comparator<Bytes> order) {
        return a.compareTo(b, order) <= 0 ? a : b;
    }

    private static Position max(Position a, Position b, Comparator<Bytes> order) {
        return a.compareTo(b, order) >= 0 ? a : b;
    }
}
