package io.ringsim.report;

import io.ringsim.scenario.log.RunEvent.Utilization;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The utilization of every node, averaged over intervals that all nodes share. A larger ring gets fewer intervals.
 *
 * @param edges the bounds of the intervals, in milliseconds
 * @param nodes for each node that was ever busy, the percentages of CPU, disk, network in and network out in each
 *     interval; the list of a resource that was always idle is empty
 */
record UtilizationGrid(List<Long> edges, SortedMap<String, List<List<Long>>> nodes) {
    private static final int CELLS = 30_000;
    private static final int INTERVALS_MIN = 40;
    private static final int INTERVALS_MAX = 400;
    private static final List<ToLongFunction<Utilization>> RESOURCES =
            List.of(Utilization::cpu, Utilization::disk, Utilization::networkIn, Utilization::networkOut);

    static UtilizationGrid of(List<Utilization> events, long end) {
        var byNode = events.stream()
                .collect(Collectors.groupingBy(event -> event.node().value(), TreeMap::new, Collectors.toList()));
        int limit = Math.min(INTERVALS_MAX, Math.max(INTERVALS_MIN, CELLS / Math.max(1, byNode.size())));
        var changes = Stream.concat(Stream.of(0L, end), events.stream().map(UtilizationGrid::start))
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
        byNode.forEach((node, own) -> nodes.put(
                node,
                RESOURCES.stream().map(resource -> means(own, resource, edges)).toList()));
        return new UtilizationGrid(edges, nodes);
    }

    private static long start(Utilization event) {
        return event.at().toMillis() - event.millis();
    }

    /** Merges short intervals up to the given width. A long interval keeps its start, so it does not dilute a burst before it. */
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

    private static List<Long> means(List<Utilization> events, ToLongFunction<Utilization> resource, List<Long> edges) {
        var means = new ArrayList<Long>();
        int next = 0;
        long value = 0;
        for (int i = 1; i < edges.size(); i++) {
            long until = edges.get(i);
            long length = until - edges.get(i - 1);
            long area = value * length;
            while (next < events.size() && start(events.get(next)) < until) {
                var event = events.get(next++);
                area += (resource.applyAsLong(event) - value) * (until - start(event));
                value = resource.applyAsLong(event);
            }
            means.add(Math.round((double) area / length));
        }
        return means.stream().allMatch(mean -> mean == 0) ? List.of() : means;
    }
}
