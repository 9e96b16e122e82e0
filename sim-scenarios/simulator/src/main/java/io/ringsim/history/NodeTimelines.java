package io.ringsim.history;

import io.ringsim.node.Node;
import io.ringsim.process.NodeRole;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The states that each node has had since a workload started. Not thread-safe. */
public final class NodeTimelines {

    /**
     * The state of a node from a given time on.
     *
     * @param state the state; empty while the node is stopped
     * @param roleSince the time since which the node has had its role; empty if it had that role from the start
     */
    private record Entry(Duration at, Optional<Node.State> state, Optional<Duration> roleSince) {
        NodeRole role() {
            return state.map(running -> NodeRole.of(running.mode())).orElse(NodeRole.STOPPED);
        }

        boolean hasRoleFromBefore(Duration time) {
            return roleSince.isEmpty() || roleSince.get().compareTo(time) < 0;
        }
    }

    private final SortedMap<NodeId, List<Entry>> entries = new TreeMap<>();

    /**
     * Records a node's current state. If this is the node's first entry, the node counts as having always had its role.
     */
    void record(Duration now, Node.State state) {
        var role = NodeRole.of(state.mode());
        var roleSince =
                lastEntry(state.node()).flatMap(last -> last.role() == role ? last.roleSince() : Optional.of(now));
        append(state.node(), new Entry(now, Optional.of(state), roleSince));
    }

    /** Records that the node has no process, or that a new process has not reported its state yet. */
    void recordStop(Duration now, NodeId node) {
        append(node, new Entry(now, Optional.empty(), Optional.of(now)));
    }

    private void append(NodeId node, Entry entry) {
        entries.computeIfAbsent(node, any -> new ArrayList<>()).add(entry);
    }

    private Optional<Entry> lastEntry(NodeId node) {
        return Optional.ofNullable(entries.get(node)).map(timeline -> timeline.get(timeline.size() - 1));
    }

    /** Returns the node's role if it has had only one from the given time until now. */
    public Optional<NodeRole> roleSince(NodeId node, Duration time) {
        return lastEntry(node).filter(entry -> entry.hasRoleFromBefore(time)).map(Entry::role);
    }

    /** Returns the states that the node has had from the given time until now, newest first. */
    public List<Node.State> statesSince(NodeId node, Duration time) {
        return statesBetween(node, time, ChronoUnit.FOREVER.getDuration());
    }

    /** Returns the states that the node has had between two times, inclusive, newest first. */
    public List<Node.State> statesBetween(NodeId node, Duration from, Duration until) {
        var states = new ArrayList<Node.State>();
        for (var entry : entries.getOrDefault(node, List.of()).reversed()) {
            if (entry.at().compareTo(until) <= 0) {
                entry.state().ifPresent(states::add);
            }
            if (entry.at().compareTo(from) < 0) {
                break;
            }
        }
        return states;
    }
}
