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
 * The data for a chart of per-node metrics over time. The run is divided into intervals that are the same for all nodes,
 * and each cell holds the peak of a metric on one node in one interval. A larger ring gets fewer intervals, which bounds
 * the size of the report.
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
    static NodeGrid ofUtilization(List<Utilization> events, long endMillis) {
        return of(
                events.stream()
                        .map(event -> new Sample(
                                event.node(),
                                event.at().toMillis() - event.millis(),
                                List.of(event.cpu(), event.disk(), event.networkIn(), event.networkOut())))
                        .toList(),
                endMillis);
    }

    /** Returns the compaction backlog in bytes, and the pending hints. */
    static NodeGrid ofBacklogs(List<Backlog> events, long endMillis) {
        return of(
                events.stream()
                        .map(event -> new Sample(
                                event.node(), event.at().toMillis(), List.of(event.compactionBytes(), event.hints())))
                        .toList(),
                endMillis);
    }

    private static NodeGrid of(List<Sample> samples, long endMillis) {
        var samplesByNode = samples.stream()
                .collect(Collectors.groupingBy(sample -> sample.node().value(), TreeMap::new, Collectors.toList()));
        int maxIntervals =
                Math.min(INTERVALS_MAX, Math.max(INTERVALS_MIN, CELLS_MAX / Math.max(1, samplesByNode.size())));
        List<Long> edges = chooseEdges(samples, endMillis, maxIntervals);

        var nodes = new TreeMap<String, List<List<Long>>>();
        samplesByNode.forEach((node, nodeSamples) -> nodes.put(node, peaksByMetric(nodeSamples, edges)));
        return new NodeGrid(edges, nodes);
    }

    /** Starts with an interval for each sample, and merges ever wider intervals until at most {@code maxIntervals} remain. */
    private static List<Long> chooseEdges(List<Sample> samples, long endMillis, int maxIntervals) {
        var times = Stream.concat(Stream.of(0L, endMillis), samples.stream().map(Sample::start))
                .filter(time -> time <= endMillis)
                .distinct()
                .sorted()
                .toList();
        for (long widthMillis = MIN_WIDTH_MILLIS; ; widthMillis = widthMillis * 3 / 2) {
            List<Long> edges = mergeShortIntervals(times, widthMillis, maxIntervals);
            if (edges.size() <= maxIntervals + 1) {
                return edges;
            }
        }
    }

    /**
     * Merges consecutive short intervals until they reach the given width, and returns the remaining edges. An interval
     * that is already wide enough is never merged with its predecessor, because a short burst in the predecessor would
     * then appear to last for the whole interval. Stops as soon as there are more than {@code maxIntervals}.
     */
    private static List<Long> mergeShortIntervals(List<Long> times, long widthMillis, int maxIntervals) {
        var edges = new ArrayList<Long>();
        for (int i = 0; i < times.size() && edges.size() <= maxIntervals + 1; i++) {
            long time = times.get(i);
            boolean isEndpoint = i == 0 || i == times.size() - 1;
            boolean bordersWideInterval = !isEndpoint
                    && (time - edges.get(edges.size() - 1) >= widthMillis || times.get(i + 1) - time >= widthMillis);
            if (isEndpoint || bordersWideInterval) {
                edges.add(time);
            }
        }
        return edges;
    }

    private static List<List<Long>> peaksByMetric(List<Sample> samples, List<Long> edges) {
        return IntStream.range(0, samples.get(0).values().size())
                .mapToObj(metricIndex -> peaks(samples, metricIndex, edges))
                .toList();
    }

    /**
     * Returns the peak of one metric in each interval, or an empty list if all peaks are 0.
     *
     * @param samples the samples of one node, in time order
     * @param metricIndex the index of the metric in {@link Sample#values}
     */
    private static List<Long> peaks(List<Sample> samples, int metricIndex, List<Long> edges) {
        var peaks = new ArrayList<Long>();
        int nextSample = 0;
        long currentValue = 0;
        for (int i = 1; i < edges.size(); i++) {
            long peak = currentValue;
            while (nextSample < samples.size() && samples.get(nextSample).start() < edges.get(i)) {
                var sample = samples.get(nextSample);
                nextSample++;
                currentValue = sample.values().get(metricIndex);
                // A sample at the start of the interval replaces the value that was carried over.
                peak = sample.start() <= edges.get(i - 1) ? currentValue : Math.max(peak, currentValue);
            }
            peaks.add(peak);
        }
        return peaks.stream().allMatch(peak -> peak == 0) ? List.of() : peaks;
    }
}
