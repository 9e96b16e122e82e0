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
    private record Marks(NodeId peer, boolean isUp, SortedMap<NodeId, Duration> observers) {}

    /** An event, with the marks that it was the first to make. */
    private record PendingLine(RunEvent event, List<Marks> marks) {}

    private final Consumer<String> output;
    private final Deque<PendingLine> pendingLines = new ArrayDeque<>();

    /** For each peer, the unwritten marks that further observers can still join. */
    private final Map<NodeId, Marks> openMarks = new TreeMap<>();

    LogLines(Consumer<String> output) {
        this.output = output;
    }

    void add(RunEvent event) {
        flushBefore(event.at().minus(WINDOW));

        List<Marks> newMarks = event instanceof RunEvent.LivenessChanged change ? recordMarks(change) : List.of();
        if (LogLine.isLogged(event)) {
            pendingLines.add(new PendingLine(event, newMarks));
        }
        if (openMarks.isEmpty()) {
            flush();
        }
    }

    /** Adds the observer to the open marks of each peer. Returns the marks that this event opened. */
    private List<Marks> recordMarks(RunEvent.LivenessChanged change) {
        var newMarks = new ArrayList<Marks>();
        boolean isUp = change.down().isEmpty();
        for (var peer : isUp ? change.up() : change.down()) {
            var marks = openMarks.get(peer);
            if (marks == null || marks.isUp() != isUp) {
                marks = new Marks(peer, isUp, new TreeMap<>());
                openMarks.put(peer, marks);
                newMarks.add(marks);
            }
            marks.observers().put(change.node(), change.at());
        }
        return newMarks;
    }

    private void flushBefore(Duration time) {
        while (!pendingLines.isEmpty() && pendingLines.getFirst().event().at().compareTo(time) < 0) {
            write(pendingLines.removeFirst());
        }
    }

    /** Writes all lines that are held back. */
    void flush() {
        while (!pendingLines.isEmpty()) {
            write(pendingLines.removeFirst());
        }
    }

    private void write(PendingLine line) {
        if (!(line.event() instanceof RunEvent.LivenessChanged)) {
            output.accept(LogLine.of(line.event()));
        }
        for (var marks : line.marks()) {
            openMarks.remove(marks.peer(), marks);
            output.accept(Amounts.timestamp(line.event().at()) + " " + describe(marks));
        }
    }

    private static String describe(Marks marks) {
        var nodes = marks.observers().keySet().stream().map(NodeId::value).toList();
        var state = marks.isUp() ? " up" : " down";
        if (nodes.size() == 1) {
            return nodes.get(0) + " marks " + marks.peer() + state;
        }
        return marks.peer() + " is marked" + state + " by "
                + (nodes.size() > NAMES_MAX ? nodes.size() + " nodes" : String.join(" ", nodes)) + ", the last at "
                + Amounts.timestamp(Collections.max(marks.observers().values()));
    }
}
