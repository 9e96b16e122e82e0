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

    /**
     * The nodes that have marked one peer UP, or that have marked it DOWN. They share one line of the log.
     *
     * @param observers the time at which each node marked the peer
     */
    private record MarkGroup(NodeId peer, boolean isUp, SortedMap<NodeId, Duration> observers) {}

    /** An event that is held back, with the groups that it opened by being the first to mark a peer UP or DOWN. */
    private record PendingLine(RunEvent event, List<MarkGroup> openedGroups) {}

    private final Consumer<String> output;
    private final Deque<PendingLine> pendingLines = new ArrayDeque<>();

    /** For each peer, the group whose line is not written yet, so that more observers can still join it. */
    private final Map<NodeId, MarkGroup> openGroups = new TreeMap<>();

    LogLines(Consumer<String> output) {
        this.output = output;
    }

    void add(RunEvent event) {
        flushBefore(event.at().minus(WINDOW));

        List<MarkGroup> newGroups = event instanceof RunEvent.LivenessChanged change ? addToGroups(change) : List.of();
        if (LogLine.isLogged(event)) {
            pendingLines.add(new PendingLine(event, newGroups));
        }
        if (openGroups.isEmpty()) {
            flush();
        }
    }

    /** Adds the observing node to the open group of each peer that it marked. Returns the groups that were opened. */
    private List<MarkGroup> addToGroups(RunEvent.LivenessChanged change) {
        var newGroups = new ArrayList<MarkGroup>();
        boolean isUp = change.down().isEmpty();
        for (var peer : isUp ? change.up() : change.down()) {
            var group = openGroups.get(peer);
            if (group == null || group.isUp() != isUp) {
                group = new MarkGroup(peer, isUp, new TreeMap<>());
                openGroups.put(peer, group);
                newGroups.add(group);
            }
            group.observers().put(change.node(), change.at());
        }
        return newGroups;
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
        for (var group : line.openedGroups()) {
            openGroups.remove(group.peer(), group);
            output.accept(Amounts.timestamp(line.event().at()) + " " + describe(group));
        }
    }

    private static String describe(MarkGroup group) {
        var nodes = group.observers().keySet().stream().map(NodeId::value).toList();
        var state = group.isUp() ? " up" : " down";
        if (nodes.size() == 1) {
            return nodes.get(0) + " marks " + group.peer() + state;
        }
        return group.peer() + " is marked" + state + " by "
                + (nodes.size() > NAMES_MAX ? nodes.size() + " nodes" : String.join(" ", nodes)) + ", the last at "
                + Amounts.timestamp(Collections.max(group.observers().values()));
    }
}
