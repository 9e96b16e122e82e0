package io.ringsim.storage.table;

import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The start of the last complete repair of each token of a table on one node. Part of the {@link Manifest}. Immutable.
 *
 * @param spans consecutive parts of the ring, in token order and starting at the minimum token; empty for a table that
 *     records no repairs
 * @param oldestWriteSeconds the creation time of the oldest write that is safe after the purges so far. It still applies
 *     when {@code gc_grace_seconds} or the number of replicas is raised
 */
record RepairTimes(List<Span> spans, long oldestWriteSeconds) {
    static final RepairTimes NONE = new RepairTimes(List.of(), /* oldestWriteSeconds= */ 0);

    /**
     * A time in seconds since the epoch.
     *
     * @param isRepair whether a repair started then. Otherwise the node knows of no repair, and has been waiting for one
     *     since then: it created the table, or gained the range
     * @param endSeconds the time at which the node recorded that repair
     */
    record Mark(long seconds, boolean isRepair, long endSeconds) {
        Mark(long seconds, boolean isRepair) {
            this(seconds, isRepair, seconds);
        }
    }

    /** The tokens after {@code left}, up to and including the {@code left} of the next span. */
    record Span(Token left, Mark mark) {}

    RepairTimes {
        spans = List.copyOf(spans);
    }

    static RepairTimes unrepairedSince(Token minimum, long seconds) {
        return new RepairTimes(
                List.of(new Span(minimum, new Mark(seconds, /* isRepair= */ false))), /* oldestWriteSeconds= */ 0);
    }

    RepairTimes withOldestWrite(long seconds) {
        return new RepairTimes(spans, seconds);
    }

    Mark at(Token token) {
        int low = 0;
        int high = spans.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (spans.get(middle).left().compareTo(token) < 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return spans.get(low).mark();
    }

    /** Returns the marks of the spans that overlap the ranges. */
    List<Mark> in(List<TokenRange> ranges) {
        var marks = new ArrayList<Mark>();
        split(marksByLeft(), ranges).forEach(part -> marks.addAll(part.values()));
        return marks;
    }

    /** Returns the range of the span at an index. */
    TokenRange range(int index) {
        return new TokenRange(
                spans.get(index).left(), spans.get((index + 1) % spans.size()).left());
    }

    /** Returns a copy in which the marks of the ranges are changed. */
    RepairTimes with(List<TokenRange> ranges, UnaryOperator<Mark> change) {
        var marks = marksByLeft();
        split(marks, ranges).forEach(part -> part.replaceAll((left, mark) -> change.apply(mark)));
        var merged = new ArrayList<Span>();
        for (var span : marks.entrySet()) {
            if (merged.isEmpty() || !merged.get(merged.size() - 1).mark().equals(span.getValue())) {
                merged.add(new Span(span.getKey(), span.getValue()));
            }
        }
        return new RepairTimes(merged, oldestWriteSeconds);
    }

    private TreeMap<Token, Mark> marksByLeft() {
        var marks = new TreeMap<Token, Mark>();
        spans.forEach(span -> marks.put(span.left(), span.mark()));
        return marks;
    }

    /** Starts a new span at each bound of the ranges, and returns views of the spans within them. */
    private static List<SortedMap<Token, Mark>> split(TreeMap<Token, Mark> marks, List<TokenRange> ranges) {
        var parts = new ArrayList<SortedMap<Token, Mark>>();
        for (var range : ranges) {
            for (var part : range.unwrap()) {
                marks.put(part.left(), marks.floorEntry(part.left()).getValue());
                marks.put(part.right(), marks.floorEntry(part.right()).getValue());
                parts.add(
                        part.right().isMinimum()
                                ? marks.tailMap(part.left())
                                : marks.subMap(part.left(), part.right()));
            }
        }
        return parts;
    }
}
