package io.ringsim.report;

import io.ringsim.history.RunEvent.Backlog;
import io.ringsim.history.RunEvent.Utilization;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The metrics of every node, as their highest values in intervals that all nodes share. A larger ring gets fewer intervals.
 *
 * @param edges the bounds of the intervals, in milliseconds
 * @param nodes for each node with an event, the values of each metric in each interval; the
 *     list of a metric that was always 0 is empty
 */
record NodeGrid(List<Long> edges, SortedMap<String, List<List<Long>>> nodes) {
    private static final int CELLS_MAX = 30_000;
    private static final int INTERVALS_MIN = 40;
    private static final int INTERVALS_MAX = 400;
    private static final long MIN_WIDTH_MILLIS = 100;

    /** The values of a node's metrics from a time in milliseconds until its next sample. */
    private record Sample(NodeId node, long start, List<Long> values) {}

    /** Returns the percentages of CPU, disk, network in and network out. */
    static NodeGrid ofUtilization(List<Utilization> events, long end) {
        return of(
                events.stream()
                        .map(event -> new Sample(
                                event.node(),
                                event.at().toMillis() - event.millis(),
                                List.of(event.cpu(), event.disk(), event.networkIn(), event.networkOut())))
                        .toList(),
                end);
    }

    /** Returns the compaction backlog in bytes, and the pending hints. */
    static NodeGrid ofBacklogs(List<Backlog> events, long end) {
        return of(
                events.stream()
                        .map(event -> new Sample(
                                event.node(), event.at().toMillis(), List.of(event.compactionBytes(), event.hints())))
                        .toList(),
                end);
    }

    private static NodeGrid of(List<Sample> samples, long end) {
        var samplesByNode = samples.stream()
                .collect(Collectors.groupingBy(sample -> sample.node().value(), TreeMap::new, Collectors.toList()));
        int maxIntervals =
                Math.min(INTERVALS_MAX, Math.max(INTERVALS_MIN, CELLS_MAX / Math.max(1, samplesByNode.size())));
        List<Long> edges = chooseEdges(samples, end, maxIntervals);

        var nodes = new TreeMap<String, List<List<Long>>>();
        samplesByNode.forEach((node, nodeSamples) -> nodes.put(node, peaksByMetric(nodeSamples, edges)));
        return new NodeGrid(edges, nodes);
    }

    /** Starts with an interval for each sample, and merges ever wider intervals until at most {@code maxIntervals} remain. */
    private static List<Long> chooseEdges(List<Sample> samples, long end, int maxIntervals) {
        var times = Stream.concat(Stream.of(0L, end), samples.stream().map(Sample::start))
                .filter(time -> time <= end)
                .distinct()
                .sorted()
                .toList();
        for (long width = MIN_WIDTH_MILLIS; ; width = width * 3 / 2) {
            List<Long> edges = mergeShortIntervals(times, width);
            if (edges.size() <= maxIntervals + 1) {
                return edges;
            }
        }
    }

    /** Merges short intervals up to the given width. A long interval keeps its start, so it does not prolong a burst before it. */
    private static List<Long> mergeShortIntervals(List<Long> times, long width) {
        var edges = new ArrayList<Long>();
        for (int i = 0; i < times.size(); i++) {
            long time = times.get(i);
            boolean isEndpoint = i == 0 || i == times.size() - 1;
            boolean bordersWideInterval =
                    !isEndpoint && (time - edges.get(edges.size() - 1) >= width || times.get(i + 1) - time >= width);
            if (isEndpoint || bordersWideInterval) {
                edges.add(time);
            }
        }
        return edges;
    }

    private static List<List<Long>> peaksByMetric(List<Sample> samples, List<Long> edges) {
        return IntStream.range(0, samples.get(0).values().size())
                .mapToObj(metric -> peaks(samples, metric, edges))
                .toList();
    }

    private static List<Long> peaks(List<Sample> samples, int metric, List<Long> edges) {
        var peaks = new ArrayList<Long>();
        int next = 0;
        long value = 0;
        for (int i = 1; i < edges.size(); i++) {
            long peak = value;
            while (next < samples.size() && samples.get(next).start() < edges.get(i)) {
                var sample = samples.get(next++);
                value = sample.values().get(metric);
                // A sample at the start of the interval replaces the value that was carried over.
                peak = sample.start() <= edges.get(i - 1) ? value : Math.max(peak, value);
            }
            peaks.add(peak);
        }
        return peaks.stream().allMatch(peak -> peak == 0) ? List.of() : peaks;
    }
}
