package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunEvent;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Formats the lines of {@code log.txt} in time order. The nodes that mark a peer up or down at about the same time share
 * one line, so lines are held back for up to {@link #WINDOW} of virtual time.
 */
final class LogLines {
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final int NAMES_MAX = 5;

    /** The same mark of one peer by several nodes. */
    private record Marks(NodeId peer, boolean up, SortedMap<NodeId, Duration> observers) {}

    /** An event, with the marks that it was the first to make. */
    private record Held(RunEvent event, List<Marks> marks) {}

    private final Consumer<String> out;
    private final Deque<Held> held = new ArrayDeque<>();
    private final Map<NodeId, Marks> open = new TreeMap<>();

    LogLines(Consumer<String> out) {
        this.out = out;
    }

    void add(RunEvent event) {
        while (!held.isEmpty() && held.getFirst().event().at().plus(WINDOW).compareTo(event.at()) < 0) {
            write(held.removeFirst());
        }
        var first = new ArrayList<Marks>();
        if (event instanceof RunEvent.LivenessChanged changed) {
            boolean up = changed.down().isEmpty();
            for (var peer : up ? changed.up() : changed.down()) {
                var marks = open.get(peer);
                if (marks == null || marks.up() != up) {
                    marks = new Marks(peer, up, new TreeMap<>());
                    open.put(peer, marks);
                    first.add(marks);
                }
                marks.observers().put(changed.node(), changed.at());
            }
        }
        if (LogLine.isLogged(event)) {
            held.add(new Held(event, first));
        }
        if (open.isEmpty()) {
            flush();
        }
    }

    /** Writes all lines that are held back. */
    void flush() {
        while (!held.isEmpty()) {
            write(held.removeFirst());
        }
    }

    private void write(Held line) {
        if (!(line.event() instanceof RunEvent.LivenessChanged)) {
            out.accept(LogLine.of(line.event()));
        }
        for (var marks : line.marks()) {
            open.remove(marks.peer(), marks);
            out.accept(Amounts.timestamp(line.event().at()) + " " + describe(marks));
        }
    }

    private static String describe(Marks marks) {
        var nodes = marks.observers().keySet().stream().map(NodeId::value).toList();
        var state = marks.up() ? " up" : " down";
        if (nodes.size() == 1) {
            return nodes.get(0) + " marks " + marks.peer() + state;
        }
        return marks.peer() + " is marked" + state + " by "
                + (nodes.size() > NAMES_MAX ? nodes.size() + " nodes" : String.join(" ", nodes)) + ", the last at "
                + Amounts.timestamp(Collections.max(marks.observers().values()));
    }
}
