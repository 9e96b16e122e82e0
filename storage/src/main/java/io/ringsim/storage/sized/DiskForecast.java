package io.ringsim.storage.sized;

import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * A forecast of the peak disk use in a ring. The peak depends on the sizes of the initial SSTables, which are often
 * unknown. The forecast therefore replays each disk's {@link DiskJournal} under the variants of the {@link
 * TableLayout}, and reports the range of the peaks. Under strategies other than STCS, the replays omit the copies of
 * rewrites, and the top of the range adds an upper bound for them. Reading the forecast does not change the simulation.
 *
 * <p>With many tables, the replays can cost more than the simulation. The forecast then samples the variants, unless a
 * disk has a capacity or the peak is {@linkplain #replayAllVariants compared with a bound}. Not thread-safe.
 */
public final class DiskForecast {
    /** The number of disks that are replayed: those that are most likely to reach the peak. */
    private static final int DISKS_MAX = 16;

    /** The variants are sampled if more tables than this have an uncertain layout. */
    private static final int FEW_TABLES_MAX = 16;

    /** A sample has one of this many variants. */
    private static final int SAMPLE_STRIDE = 4;

    private static final List<Integer> ALL_VARIANTS =
            IntStream.range(0, TableLayout.VARIANTS).boxed().toList();

    /**
     * The usage of one disk at one time. The usage exceeds the capacity if an operation would run out of space.
     *
     * @param capacity the size of the disk in bytes, or {@link Long#MAX_VALUE} if unknown
     * @param nanos the time on the simulation's clock
     */
    public record Level(NodeId node, long capacity, long nanos, DiskUsage usage) {
        public double bytes() {
            return (double) usage.bytes();
        }

        public boolean hasKnownCapacity() {
            return capacity != Long.MAX_VALUE;
        }

        /** Returns the used fraction of the capacity. */
        public double share() {
            return bytes() / capacity;
        }

        private Level required() {
            return new Level(node, capacity, nanos, usage.required());
        }
    }

    /**
     * The peaks of the variants, among the disks whose tables of unknown SSTable sizes have changed. Another disk may be
     * fuller. Compactions never exceed the capacity, so an end above the capacity means that an operation lacks space.
     *
     * @param low the lowest peak of any variant
     * @param high the highest peak of any variant, with the largest copies under TWCS, LCS and UCS
     * @param required the highest required space of any variant
     * @param expected the level that is compared with limits: the median peak or, if that is higher, the required space
     */
    public record Range(Level low, Level high, Level required, Level expected) {}

    /**
     * An interval of the simulation's clock, in nanoseconds. A peak at its first instant belongs to the previous interval.
     * An interval that extends into the future includes the projected usage of the compactions that have yet to finish.
     */
    public record Interval(long from, long until) {
        public boolean contains(long nanos) {
            return from < nanos && nanos <= until;
        }
    }

    /** The property by which the disks are compared. */
    public enum Measure {
        BYTES,
        SHARE
    }

    private record Query(List<Interval> intervals, Measure measure, Optional<NodeId> node) {}

    /**
     * The results of the queries since a journal last changed. They are cached because each window of a metric repeats
     * the query that covers the whole run.
     */
    private final Map<Query, Optional<Range>> cachedRanges = new HashMap<>();

    private final List<DiskJournal> journals = new ArrayList<>();

    private List<Integer> variants;

    DiskForecast(List<TableLayout> tables) {
        var uncertain = tables.stream().filter(TableLayout::isUncertain).toList();
        this.variants = uncertain.size() > FEW_TABLES_MAX ? sampleVariants(uncertain) : ALL_VARIANTS;
    }

    /** Returns variants with evenly spread flush sizes of the largest table, which affects the peak the most. */
    private static List<Integer> sampleVariants(List<TableLayout> tables) {
        var largest = Collections.max(tables, Comparator.comparingLong(TableLayout::highestLoad));
        return ALL_VARIANTS.stream()
                .sorted(Comparator.comparingDouble(largest::flushBytes))
                .gather(Gatherers.windowFixed(SAMPLE_STRIDE))
                .map(similar -> similar.get(SAMPLE_STRIDE / 2))
                .toList();
    }

    /** Makes all later results cover every variant. Call this before a result is compared with a bound. */
    public void replayAllVariants() {
        if (variants.size() < ALL_VARIANTS.size()) {
            variants = ALL_VARIANTS;
            cachedRanges.clear();
        }
    }

    void add(DiskJournal journal) {
        journals.add(journal);
    }

    void onJournalChanged() {
        cachedRanges.clear();
    }

    /** Returns the range of the peak, or empty if no table with unknown SSTable sizes has changed. */
    public Optional<Range> range(List<Interval> intervals, Measure measure) {
        return range(intervals, measure, Optional.empty());
    }

    /** Returns the range of the peak on the given node, or on any node if {@code node} is empty. */
    public Optional<Range> range(List<Interval> intervals, Measure measure, Optional<NodeId> node) {
        var query = new Query(intervals, measure, node);
        maybeReplay(query);
        return cachedRanges.getOrDefault(query, Optional.empty());
    }

    /** Replays the journals of the disks that are most likely to reach the ring's peak within the intervals. */
    public void replayFullestDisks(List<Interval> intervals, Measure measure) {
        maybeReplay(new Query(intervals, measure, Optional.empty()));
    }

    /** Replays the journals that a query needs and caches the resulting range, unless that range is already cached. */
    private void maybeReplay(Query query) {
        if (!cachedRanges.containsKey(query)) {
            Comparator<Level> order =
                    Comparator.comparingDouble(query.measure == Measure.SHARE ? Level::share : Level::bytes);
            cachedRanges.put(query, computeRange(query.intervals, order, query.node));
        }
    }

    /** Returns the nodes whose journals have been replayed, by {@link #replayFullestDisks} or to compute a range. */
    public List<NodeId> replayedNodes() {
        return journals.stream()
                .filter(DiskJournal::isReplayed)
                .map(DiskJournal::node)
                .distinct()
                .toList();
    }

    /** Returns the use of a disk in time order, under the first variant that reaches a peak; empty if none does. */
    public List<Level> historyWith(Level peak) {
        for (var journal : journals) {
            if (!journal.node().equals(peak.node) || !journal.isReplayed()) {
                continue;
            }
            for (int variant : variants) {
                var levels = journal.levels(variant);
                if (containsPeak(levels, peak)) {
                    return levels.stream()
                            .filter(level -> journal.isRelevantAt(level.nanos))
                            .toList();
                }
            }
        }
        return List.of();
    }

    private static boolean containsPeak(List<Level> levels, Level peak) {
        return levels.stream()
                .anyMatch(level -> level.equals(peak) || level.required().equals(peak));
    }

    /** Returns the journals of the disks with the highest estimated peaks. */
    private List<DiskJournal> selectJournals(List<Interval> intervals, Comparator<Level> order, Optional<NodeId> node) {
        return journals.stream()
                .filter(journal -> node.isEmpty() || node.get().equals(journal.node()))
                .filter(journal -> intervals.stream().anyMatch(interval -> journal.isRelevantAt(interval.from)))
                .sorted(Comparator.comparing(DiskJournal::estimate, order.reversed()))
                .limit(DISKS_MAX)
                .toList();
    }

    private Optional<Range> computeRange(List<Interval> intervals, Comparator<Level> order, Optional<NodeId> node) {
        var candidates = selectJournals(intervals, order, node);
        var peaks = new ArrayList<Level>();
        var required = new ArrayList<Level>();
        var highs = new ArrayList<Level>();
        for (int variant : variants) {
            var levels = new ArrayList<Level>();
            for (var journal : candidates) {
                for (var interval : intervals) {
                    var during = levelsDuring(interval, journal.levels(variant));
                    levels.addAll(during);
                    during.stream().map(journal::withAssumedCopies).max(order).ifPresent(highs::add);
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
        var expected = Collections.max(List.of(peaks.get(peaks.size() / 2), highestRequired), order);
        return Optional.of(new Range(peaks.get(0), Collections.max(highs, order), highestRequired, expected));
    }

    /** Returns the levels within the interval, preceded by the level that is in effect at the start of the interval. */
    private static List<Level> levelsDuring(Interval interval, List<Level> levels) {
        return levels.subList(Math.max(0, countUntil(interval.from, levels) - 1), countUntil(interval.until, levels));
    }

    /** Returns the number of levels at or before a time, by binary search. */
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
