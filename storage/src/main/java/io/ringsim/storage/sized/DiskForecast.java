package io.ringsim.storage.sized;

import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The peak disk use of a ring under all variants of its SSTable layouts. Reading it does not change the simulation. Not
 * thread-safe.
 */
public final class DiskForecast {
    /** The number of disks that are replayed: those that are most likely to reach the peak. */
    private static final int DISKS_MAX = 16;

    /**
     * The use of a disk at a time of the simulation's clock. It exceeds the capacity if an operation would fail.
     *
     * @param capacity {@link Long#MAX_VALUE} if unknown
     */
    public record Level(NodeId node, long capacity, long nanos, DiskUsage usage) {
        public double bytes() {
            return (double) usage.bytes();
        }

        public double share() {
            return bytes() / capacity;
        }

        private Level required() {
            return new Level(node, capacity, nanos, usage.required());
        }
    }

    /**
     * The peaks of the variants.
     *
     * @param required the highest required space of any variant
     * @param judged the median or, if that is higher, the required space
     */
    public record Range(Level low, Level high, Level required, Level judged) {}

    /** An interval of the simulation's clock, with both ends. The future has the compactions that are left. */
    public record Interval(long from, long until) {
        public boolean contains(long nanos) {
            return from <= nanos && nanos <= until;
        }
    }

    /** The property by which the disks are compared. */
    public enum Measure {
        BYTES,
        SHARE
    }

    private record Query(List<Interval> intervals, Measure measure, Optional<NodeId> node) {}

    /** The answers since the last change of a journal. Each window of a metric asks for the whole run too. */
    private final Map<Query, Optional<Range>> answers = new HashMap<>();

    private final List<DiskJournal> journals = new ArrayList<>();

    DiskForecast() {}

    void add(DiskJournal journal) {
        journals.add(journal);
    }

    void onJournalChanged() {
        answers.clear();
    }

    /** Returns the range of the peak, or empty if no table with an uncertain layout has changed. */
    public Optional<Range> range(List<Interval> intervals, Measure measure) {
        return range(intervals, measure, Optional.empty());
    }

    /** Returns the range of the peak for one node, or else for all. */
    public Optional<Range> range(List<Interval> intervals, Measure measure, Optional<NodeId> node) {
        Comparator<Level> order = Comparator.comparingDouble(measure == Measure.SHARE ? Level::share : Level::bytes);
        return answers.computeIfAbsent(new Query(intervals, measure, node), any -> compute(intervals, order, node));
    }

    /** Returns the nodes for which some range has needed the variants. */
    public List<NodeId> replayed() {
        return journals.stream()
                .filter(DiskJournal::isReplayed)
                .map(DiskJournal::node)
                .distinct()
                .toList();
    }

    /** Returns the use of a disk in time order, under a variant that has the given level of a range. */
    public List<Level> historyWith(Level peak) {
        for (var journal : journals) {
            for (int variant = 0;
                    journal.node().equals(peak.node) && journal.isReplayed() && variant < TableLayout.VARIANTS;
                    variant++) {
                if (journal.levels(variant).stream()
                        .anyMatch(
                                level -> level.equals(peak) || level.required().equals(peak))) {
                    return journal.levels(variant).stream()
                            .filter(level -> journal.mattersAt(level.nanos))
                            .toList();
                }
            }
        }
        return List.of();
    }

    private Optional<Range> compute(List<Interval> intervals, Comparator<Level> order, Optional<NodeId> node) {
        var candidates = journals.stream()
                .filter(journal -> node.isEmpty() || node.get().equals(journal.node()))
                .filter(journal -> intervals.stream().anyMatch(interval -> journal.mattersAt(interval.from)))
                .sorted(Comparator.comparing(DiskJournal::estimate, order.reversed()))
                .limit(DISKS_MAX)
                .toList();
        var peaks = new ArrayList<Level>();
        var required = new ArrayList<Level>();
        for (int variant = 0; variant < TableLayout.VARIANTS; variant++) {
            var levels = new ArrayList<Level>();
            for (var journal : candidates) {
                for (var interval : intervals) {
                    levels.addAll(during(interval, journal.levels(variant)));
                }
            }
            if (levels.isEmpty()) {
                return Optional.empty();
            }
            peaks.add(Collections.max(levels, order));
            levels.replaceAll(Level::required);
            required.add(Collections.max(levels, order));
        }
        peaks.sort(order);
        var highestRequired = Collections.max(required, order);
        var judged = Collections.max(List.of(peaks.get(peaks.size() / 2), highestRequired), order);
        return Optional.of(new Range(peaks.get(0), peaks.get(peaks.size() - 1), highestRequired, judged));
    }

    /** Returns the levels in an interval, and the one with which it starts. */
    private static List<Level> during(Interval interval, List<Level> levels) {
        return levels.subList(Math.max(0, countUntil(interval.from, levels) - 1), countUntil(interval.until, levels));
    }

    private static int countUntil(long nanos, List<Level> levels) {
        int low = 0;
        int high = levels.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (levels.get(middle).nanos <= nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
