package io.ringsim.scenario.conformance;

import io.ringsim.scenario.conformance.Event.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node that the operator has stopped, and what its peers have logged about it.
 *
 * @param name the node, with a number for a repetition: {@code outage of n2 #2}
 * @param down the events from the stop until the return
 * @param back the events from the return until the node's next stop; empty if it does not return
 */
record Outage(String name, Event stop, List<Event> down, List<Event> back) {
    static List<Outage> in(List<Event> events) {
        var outages = new ArrayList<Outage>();
        var stopped = new HashSet<String>();
        for (int i = 0; i < events.size(); i++) {
            var event = events.get(i);
            if (event.returnsNode()) {
                stopped.remove(event.node());
            } else if (event.kind() == Kind.COMPLETED && isDecommission(event, events.subList(0, i))) {
                stopped.add(event.node()); // a node that has left has no outage
            } else if (event.stopsNode() && stopped.add(event.node())) {
                long earlier = outages.stream()
                        .filter(outage -> outage.stop().node().equals(event.node()))
                        .count();
                var name = "outage of " + event.node() + (earlier == 0 ? "" : " #" + (earlier + 1));
                outages.add(from(name, events.subList(i, events.size())));
            }
        }
        return outages;
    }

    private static boolean isDecommission(Event end, List<Event> earlier) {
        return Operation.in(earlier).stream()
                .anyMatch(open -> open.end().isEmpty() && open.name().startsWith("decommission " + end.node()));
    }

    private static Outage from(String name, List<Event> events) {
        var stop = events.get(0);
        var down = events.stream()
                .takeWhile(event -> !(event.returnsNode() && event.node().equals(stop.node())))
                .toList();
        var back = events.stream()
                .skip(down.size())
                .takeWhile(event -> !(event.stopsNode() && event.node().equals(stop.node())))
                .toList();
        return new Outage(name, stop, down, back);
    }

    /** Returns when each peer first logged an event about the node. */
    SortedMap<String, Double> first(Kind kind, List<Event> period) {
        var times = new TreeMap<String, Double>();
        about(kind, period).forEach(event -> times.putIfAbsent(event.node(), event.time()));
        return times;
    }

    /** Returns when each peer delivered its last hints after the return. */
    SortedMap<String, Double> deliveries() {
        var times = new TreeMap<String, Double>();
        about(Kind.HINTS_DELIVERED, back).forEach(event -> times.put(event.node(), event.time()));
        return times;
    }

    private List<Event> about(Kind kind, List<Event> period) {
        return period.stream()
                .filter(event -> event.kind() == kind && event.detail().equals(stop.node()))
                .toList();
    }
}
