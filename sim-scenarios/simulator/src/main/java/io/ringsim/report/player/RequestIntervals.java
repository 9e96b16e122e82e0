package io.ringsim.report.player;

import io.ringsim.history.RunEvent;
import java.util.ArrayList;
import java.util.Arrays;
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
 * bounds the size of a report. Percentiles come from the merged histograms, and are never averaged. An
 * interval keeps the highest percentiles of its parts, if those have enough requests.
 */
final class RequestIntervals {
    private static final int INTERVALS_MAX = 500;

    /** Percentiles of fewer requests are too noisy to keep as the peaks of an interval. */
    private static final int REQUESTS_MIN = 1_000;

    private static final int[] PERCENTS = {50, 95, 99, 100};

    private record Source(String workload, String level) {}

    private final Map<Source, SortedMap<Long, Counts>> sources = new LinkedHashMap<>();
    private long intervalMillis = 5_000;

    void add(RunEvent.RequestsCounted event) {
        while (event.millis() >= 2 * intervalMillis) {
            widen(); // the clients count less often while they pause
        }
        var intervals = sources.computeIfAbsent(new Source(event.workload(), event.level()), any -> new TreeMap<>());
        long middle = event.at().toMillis() - (event.millis() + 1) / 2;
        intervalAt(intervals, middle).add(Counts.of(event));
        if (intervals.size() > INTERVALS_MAX) {
            widen();
        }
    }

    private void widen() {
        intervalMillis *= 2;
        sources.replaceAll((source, narrow) -> merge(List.of(source)));
    }

    private Counts intervalAt(SortedMap<Long, Counts> intervals, long time) {
        return intervals.computeIfAbsent(time / intervalMillis * intervalMillis, any -> new Counts());
    }

    private SortedMap<Long, Counts> merge(List<Source> group) {
        var merged = new TreeMap<Long, Counts>();
        sources.forEach((source, intervals) -> {
            if (group.contains(source)) {
                intervals.forEach((start, counts) -> intervalAt(merged, start).add(counts));
            }
        });
        return merged;
    }

    /** Returns the series of all requests, then those of each level, workload and pair of both that select other requests. */
    List<Recording.RequestSeries> series() {
        var series = new ArrayList<Recording.RequestSeries>();
        groupNames()
                .forEach((group, name) ->
                        series.add(new Recording.RequestSeries(name, intervalMillis, summarize(group))));
        return series;
    }

    private List<Recording.RequestInterval> summarize(List<Source> group) {
        return merge(group).entrySet().stream()
                .map(entry -> entry.getValue().summary(entry.getKey()))
                .toList();
    }

    /** Returns each distinct group of sources with its name. */
    private Map<List<Source>, String> groupNames() {
        var names = new LinkedHashMap<List<Source>, String>();
        groupBy(source -> "All requests").forEach((name, group) -> names.put(group, name));
        groupBy(Source::level).forEach((name, group) -> names.putIfAbsent(group, name));
        groupBy(source -> "workload " + source.workload()).forEach((name, group) -> {
            if (group.size() < sources.size()) {
                names.merge(group, name, (level, workload) -> level + ", " + workload);
            }
        });
        groupBy(source -> source.level() + ", workload " + source.workload())
                .forEach((name, group) -> names.putIfAbsent(group, name));
        return names;
    }

    private SortedMap<String, List<Source>> groupBy(Function<Source, String> name) {
        return sources.keySet().stream().collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
    }

    private static final class Counts {
        final SortedMap<String, Long> errors = new TreeMap<>();
        final SortedMap<Long, Long> latencies = new TreeMap<>();
        final long[] peaks = new long[PERCENTS.length];
        long succeeded;

        /** An upper bound in microseconds, which for a slow request is tighter than the bound of its bucket. */
        long maxLatencyMicros;

        static Counts of(RunEvent.RequestsCounted event) {
            var counts = new Counts();
            counts.succeeded = event.succeeded();
            counts.errors.putAll(event.errorCounts());
            counts.latencies.putAll(event.latencyCounts());
            counts.maxLatencyMicros = (event.longestMs() + 1) * 1000;
            if (event.succeeded() + event.failed() >= REQUESTS_MIN) {
                Arrays.setAll(counts.peaks, i -> counts.percentile(PERCENTS[i]));
            }
            return counts;
        }

        void add(Counts other) {
            maxLatencyMicros = Math.max(maxLatencyMicros, other.maxLatencyMicros);
            succeeded += other.succeeded;
            other.errors.forEach((kind, count) -> errors.merge(kind, count, Long::sum));
            other.latencies.forEach((micros, count) -> latencies.merge(micros, count, Long::sum));
            Arrays.setAll(peaks, i -> Math.max(peaks[i], other.peaks[i]));
        }

        Recording.RequestInterval summary(long start) {
            return new Recording.RequestInterval(
                    start,
                    succeeded,
                    errors,
                    IntStream.range(0, PERCENTS.length)
                            .mapToObj(i -> Math.max(peaks[i], percentile(PERCENTS[i])))
                            .toList());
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
