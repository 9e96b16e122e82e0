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
    private static final int CELLS = 30_000;
    private static final int INTERVALS_MIN = 40;
    private static final int INTERVALS_MAX = 400;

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

    private static NodeGrid of(List<Sample> events, long end) {
        var byNode = events.stream()
                .collect(Collectors.groupingBy(event -> event.node().value(), TreeMap::new, Collectors.toList()));
        int limit = Math.min(INTERVALS_MAX, Math.max(INTERVALS_MIN, CELLS / Math.max(1, byNode.size())));
        var changes = Stream.concat(Stream.of(0L, end), events.stream().map(Sample::start))
                .filter(time -> time <= end)
                .distinct()
                .sorted()
                .toList();
        var edges = Stream.iterate(100L, width -> width * 3 / 2)
                .map(width -> thin(changes, width))
                .filter(kept -> kept.size() <= limit + 1)
                .findFirst()
                .orElseThrow();
        var nodes = new TreeMap<String, List<List<Long>>>();
        byNode.forEach((node, nodeSeries) -> nodes.put(
                node,
                IntStream.range(0, nodeSeries.get(0).values().size())
                        .mapToObj(metric -> peaks(nodeSeries, metric, edges))
                        .toList()));
        return new NodeGrid(edges, nodes);
    }

    /** Merges short intervals up to the given width. A long interval keeps its start, so it does not prolong a burst before it. */
    private static List<Long> thin(List<Long> times, long width) {
        var kept = new ArrayList<Long>();
        for (int i = 0; i < times.size(); i++) {
            long time = times.get(i);
            if (i == 0
                    || i == times.size() - 1
                    || time - kept.get(kept.size() - 1) >= width
                    || times.get(i + 1) - time >= width) {
                kept.add(time);
            }
        }
        return kept;
    }

    private static List<Long> peaks(List<Sample> events, int metric, List<Long> edges) {
        var peaks = new ArrayList<Long>();
        int next = 0;
        long value = 0;
        for (int i = 1; i < edges.size(); i++) {
            long peak = value;
            while (next < events.size() && events.get(next).start() < edges.get(i)) {
                var event = events.get(next++);
                value = event.values().get(metric);
                peak = event.start() <= edges.get(i - 1) ? value : Math.max(peak, value);
            }
            peaks.add(peak);
        }
        return peaks.stream().allMatch(peak -> peak == 0) ? List.of() : peaks;
    }
}
