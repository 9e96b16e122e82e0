package io.ringsim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The range tombstones of a partition, sorted and non-overlapping. */
record RangeTombstones(RangeTree ranges) {
    static final RangeTombstones NONE = new RangeTombstones(RangeTree.EMPTY);

    RangeTombstones(List<RangeTombstone> sorted) {
        this(RangeTree.copyOf(sorted));
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /**
     * Merges the tombstones of an update into these. Where they overlap, the newer deletion wins. Visits only the
     * tombstones that the update overlaps or touches.
     */
    RangeTombstones merge(RangeTombstones update, Comparator<Bytes> order) {
        if (isEmpty() || update.isEmpty()) {
            return isEmpty() ? update : this;
        }
        var merged = ranges;
        for (var range : update.ranges) {
            if (range.slice().isEmpty(order)) {
                continue;
            }
            int from = indexOfFirst(
                    merged, slice -> slice.to().compareTo(range.slice().from(), order) >= 0);
            int to = indexOfFirst(
                    merged, slice -> slice.from().compareTo(range.slice().to(), order) > 0);
            merged = merged.replace(from, to, overlay(merged.subList(from, to), range, order));
        }
        return new RangeTombstones(merged);
    }

    /** Returns the sorted and non-overlapping result of adding a tombstone to those that it overlaps or touches. */
    private static List<RangeTombstone> overlay(
            List<RangeTombstone> existing, RangeTombstone added, Comparator<Bytes> order) {
        var merged = new ArrayList<RangeTombstone>();
        var mergedUpTo = added.slice().from();
        for (var range : existing) {
            var from = max(range.slice().from(), mergedUpTo, order);
            var to = min(range.slice().to(), added.slice().to(), order);
            append(merged, range.slice().from(), from, range.deletion(), order);
            append(merged, mergedUpTo, from, added.deletion(), order);
            append(merged, from, to, range.deletion().max(added.deletion()), order);
            append(merged, to, range.slice().to(), range.deletion(), order);
            mergedUpTo = to;
        }
        append(merged, mergedUpTo, added.slice().to(), added.deletion(), order);
        return merged;
    }

    /** Appends a tombstone unless it is empty. Extends the last one if the two are adjacent and have the same deletion. */
    private static void append(
            List<RangeTombstone> list, Position from, Position to, Deletion deletion, Comparator<Bytes> order) {
        if (from.compareTo(to, order) >= 0) {
            return;
        }
        int last = list.size() - 1;
        boolean extendsLast = last >= 0
                && list.get(last).deletion().equals(deletion)
                && list.get(last).slice().to().compareTo(from, order) == 0;
        var start = extendsLast ? list.remove(last).slice().from() : from;
        list.add(new RangeTombstone(new Slice(start, to), deletion));
    }

    /** Searches for the first tombstone whose slice passes a test, which all later ones must pass too. */
    private static int indexOfFirst(List<RangeTombstone> sorted, Predicate<Slice> test) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(sorted.get(middle).slice())) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the deletion that covers a position, or {@link Deletion#LIVE} if there is none. */
    Deletion deletionAt(Position position, Comparator<Bytes> order) {
        int index = indexOfFirst(ranges, slice -> slice.to().compareTo(position, order) >= 0);
        return index < ranges.size() && ranges.get(index).slice().from().compareTo(position, order) < 0
                ? ranges.get(index).deletion()
                : Deletion.LIVE;
    }

    /** Returns the start and end markers of the range tombstones in reading order, clipped to the slice. They are created lazily. */
    Iterator<RangeTombstoneMarker> markers(Slice slice, boolean reversed, Comparator<Bytes> order) {
        if (isEmpty() || slice.isEmpty(order)) {
            return Collections.emptyIterator();
        }
        var overlapping = ranges.subList(
                indexOfFirst(ranges, range -> range.to().compareTo(slice.from(), order) > 0),
                indexOfFirst(ranges, range -> range.from().compareTo(slice.to(), order) >= 0));
        int bounds = 2 * overlapping.size();
        return IntStream.range(0, bounds)
                .mapToObj(i -> markerAt(overlapping, reversed ? bounds - 1 - i : i, slice, order))
                .filter(Optional::isPresent)
                .map(Optional::get)
                .iterator();
    }

    /**
     * Returns the marker for a bound of the tombstones: their starts are even, and their ends are odd. Where two
     * tombstones are adjacent, the start of the second also ends the first.
     */
    private static Optional<RangeTombstoneMarker> markerAt(
            List<RangeTombstone> ranges, int bound, Slice slice, Comparator<Bytes> order) {
        int index = bound / 2;
        var range = ranges.get(index);
        if (range.slice().isEmpty(order)) {
            return Optional.empty();
        }
        if (bound % 2 == 1) {
            var to = min(range.slice().to(), slice.to(), order);
            return continuesPrevious(ranges, index + 1, order)
                    ? Optional.empty()
                    : Optional.of(new RangeTombstoneMarker(to, range.deletion(), Deletion.LIVE));
        }
        var from = max(range.slice().from(), slice.from(), order);
        var before =
                continuesPrevious(ranges, index, order) ? ranges.get(index - 1).deletion() : Deletion.LIVE;
        return before.equals(range.deletion())
                ? Optional.empty()
                : Optional.of(new RangeTombstoneMarker(from, before, range.deletion()));
    }

    private static boolean continuesPrevious(List<RangeTombstone> ranges, int index, Comparator<Bytes> order) {
        return index > 0
                && index < ranges.size()
                && ranges.get(index - 1)
                                .slice()
                                .to()
                                .compareTo(ranges.get(index).slice().from(), order)
                        == 0;
    }

    private static Position min(Position a, Position b, Comparator<Bytes> order) {
        return a.compareTo(b, order) <= 0 ? a : b;
    }

    private static Position max(Position a, Position b, Comparator<Bytes> order) {
        return a.compareTo(b, order) >= 0 ? a : b;
    }
}
