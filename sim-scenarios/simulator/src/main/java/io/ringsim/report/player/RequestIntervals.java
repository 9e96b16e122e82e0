package io.ringsim.report.player;

import io.ringsim.history.RunEvent;
import io.ringsim.report.player.Recording.RequestSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Adds up client requests in intervals of equal length. The length doubles whenever there are too many intervals, which
 * bounds the size of a report.
 *
 * <p>Percentiles are computed from merged histograms, and are never averaged. So that merging does not hide a latency
 * spike, an interval reports the percentile of one of its events instead, if that percentile is higher and the event has
 * enough requests.
 */
final class RequestIntervals {
    private static final int INTERVALS_MAX = 500;

    /** The number of requests that an event needs for its percentiles to count as peaks. Fewer are too noisy. */
    private static final int REQUESTS_MIN = 1_000;

    private static final int[] PERCENTS = {50, 95, 99, 100};

    /** For each source, the counts of its intervals by their start in milliseconds. */
    private final Map<RequestSource, SortedMap<Long, Counts>> intervalsBySource = new LinkedHashMap<>();

    private long intervalMillis = 5_000;

    /** For each source, the time of its last event, in milliseconds. */
    private final Map<RequestSource, Long> countedUntil = new HashMap<>();

    /** Adds the requests of an event to the interval that contains the middle of the event's period. */
    void add(RunEvent.RequestsCounted event) {
        // In a long run, an event can cover a period of any length. The intervals grow to about the same length.
        while (event.millis() >= 2 * intervalMillis) {
            doubleIntervalLength();
        }
        var source = new RequestSource(event.workload(), event.level());
        countedUntil.put(source, event.at().toMillis());
        var intervals = intervalsBySource.computeIfAbsent(source, any -> new TreeMap<>());
        long middle = event.at().toMillis() - (event.millis() + 1) / 2;
        getOrCreateInterval(intervals, middle).add(Counts.of(event));
        if (intervals.size() > INTERVALS_MAX) {
            doubleIntervalLength();
        }
    }

    private void doubleIntervalLength() {
        intervalMillis *= 2;
        intervalsBySource.replaceAll((source, any) -> merge(List.of(source)));
    }

    private Counts getOrCreateInterval(SortedMap<Long, Counts> intervals, long time) {
        return intervals.computeIfAbsent(time / intervalMillis * intervalMillis, any -> new Counts());
    }

    /** Adds up the counts of a group of sources, in intervals of the current length. */
    private SortedMap<Long, Counts> merge(List<RequestSource> group) {
        var merged = new TreeMap<Long, Counts>();
        intervalsBySource.forEach((source, intervals) -> {
            if (group.contains(source)) {
                intervals.forEach(
                        (start, counts) -> getOrCreateInterval(merged, start).add(counts));
            }
        });
        return merged;
    }

    /**
     * Returns a series for all requests, followed by one for each consistency level, each workload, and each combination
     * of the two. A series is omitted if an earlier series covers exactly the same requests.
     */
    List<Recording.RequestSeries> series() {
        var series = new ArrayList<Recording.RequestSeries>();
        groupNames()
                .forEach((group, name) -> series.add(new Recording.RequestSeries(
                        name, group, intervalMillis, countedUntil(group), summarize(group))));
        return series;
    }

    private long countedUntil(List<RequestSource> group) {
        return Collections.max(group.stream().map(countedUntil::get).toList());
    }

    private List<Recording.RequestInterval> summarize(List<RequestSource> group) {
        return merge(group).entrySet().stream()
                .map(entry -> entry.getValue().summary(entry.getKey()))
                .toList();
    }

    /** Returns the name of each series by its sources. A level and a workload with the same sources share a series. */
    private Map<List<RequestSource>, String> groupNames() {
        var names = new LinkedHashMap<List<RequestSource>, String>();
        groupBy(source -> "All requests").forEach((name, group) -> names.put(group, name));
        groupBy(RequestSource::level).forEach((name, group) -> names.putIfAbsent(group, name));
        groupBy(source -> "workload " + source.workload()).forEach((name, group) -> {
            if (group.size() < intervalsBySource.size()) {
                names.merge(group, name, (level, workload) -> level + ", " + workload);
            }
        });
        groupBy(source -> source.level() + ", workload " + source.workload())
                .forEach((name, group) -> names.putIfAbsent(group, name));
        return names;
    }

    private SortedMap<String, List<RequestSource>> groupBy(Function<RequestSource, String> name) {
        return intervalsBySource.keySet().stream()
                .collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
    }

    /** The requests of one interval, counted by kind of error and by latency bucket (upper bound in microseconds). */
    private static final class Counts {
        final SortedMap<String, Long> errors = new TreeMap<>();
        final SortedMap<Long, Long> latencies = new TreeMap<>();
        /** For each of {@link #PERCENTS}, the highest value in any single event that had enough requests. */
        final long[] peakPercentiles = new long[PERCENTS.length];

        long succeeded;
        long unchecked;

        /** The slowest request's latency, rounded up. It caps the percentiles, whose buckets can end far above it. */
        long maxLatencyMicros;

        static Counts of(RunEvent.RequestsCounted event) {
            var counts = new Counts();
            counts.succeeded = event.succeeded();
            counts.unchecked = event.unchecked();
            counts.errors.putAll(event.errorCounts());
            counts.latencies.putAll(event.latencyCounts());
            counts.maxLatencyMicros = (event.longestMs() + 1) * 1000;
            if (event.succeeded() + event.failed() >= REQUESTS_MIN) {
                Arrays.setAll(counts.peakPercentiles, i -> counts.percentile(PERCENTS[i]));
            }
            return counts;
        }

        void add(Counts other) {
            maxLatencyMicros = Math.max(maxLatencyMicros, other.maxLatencyMicros);
            succeeded += other.succeeded;
            unchecked += other.unchecked;
            other.errors.forEach((kind, count) -> errors.merge(kind, count, Long::sum));
            other.latencies.forEach((micros, count) -> latencies.merge(micros, count, Long::sum));
            Arrays.setAll(peakPercentiles, i -> Math.max(peakPercentiles[i], other.peakPercentiles[i]));
        }

        Recording.RequestInterval summary(long start) {
            return new Recording.RequestInterval(
                    start,
                    succeeded,
                    errors,
                    IntStream.range(0, latencies.isEmpty() ? 0 : PERCENTS.length)
                            .mapToObj(i -> Math.max(peakPercentiles[i], percentile(PERCENTS[i])))
                            .toList(),
                    unchecked);
        }

        /** Returns the percentile by nearest rank, or 0 if there are no latencies. */
        private long percentile(int percent) {
            long total = latencies.values().stream().mapToLong(Long::longValue).sum();
            long cumulativeCount = 0;
            for (var bucket : latencies.entrySet()) {
                cumulativeCount += bucket.getValue();
                if (cumulativeCount * 100 >= total * percent) {
                    return Math.min(maxLatencyMicros, bucket.getKey());
                }
            }
            return 0;
        }
    }
}
