package io.ringsim.history;

import io.ringsim.node.Node;
import io.ringsim.process.NodeRole;
import io.ringsim.ring.NodeId;
import java.time.Duration;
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
            return roleOf(state);
        }
    }

    private final SortedMap<NodeId, List<Entry>> entries = new TreeMap<>();

    private static NodeRole roleOf(Optional<Node.State> state) {
        return state.map(running -> NodeRole.of(running.mode())).orElse(NodeRole.STOPPED);
    }

    /** Records the state of a node that has been running since before the workload started, or a change of it. */
    void record(Duration now, Node.State state) {
        add(state.node(), now, Optional.of(state));
    }

    /** Records that the node has no process, or that a new process has not reported its state yet. */
    void stopped(Duration now, NodeId node) {
        entries.computeIfAbsent(node, any -> new ArrayList<>()).add(new Entry(now, Optional.empty(), Optional.of(now)));
    }

    private void add(NodeId node, Duration now, Optional<Node.State> state) {
        var since = last(node).flatMap(last -> last.role() == roleOf(state) ? last.roleSince() : Optional.of(now));
        entries.computeIfAbsent(node, any -> new ArrayList<>()).add(new Entry(now, state, since));
    }

    private Optional<Entry> last(NodeId node) {
        return Optional.ofNullable(entries.get(node)).map(timeline -> timeline.get(timeline.size() - 1));
    }

    /** Returns the node's role if it has had only one from the given time until now. */
    public Optional<NodeRole> roleSince(NodeId node, Duration time) {
        return last(node)
                .filter(last -> last.roleSince()
                        .filter(since -> since.compareTo(time) >= 0)
                        .isEmpty())
                .map(Entry::role);
    }

    /** Returns the states that the node has had from the given time until now, newest first. */
    public List<Node.State> statesSince(NodeId node, Duration time) {
        var timeline = entries.getOrDefault(node, List.of());
        var states = new ArrayList<Node.State>();
        for (int i = timeline.size() - 1; i >= 0; i--) {
            timeline.get(i).state().ifPresent(states::add);
            if (timeline.get(i).at().compareTo(time) < 0) {
                break;
            }
        }
        return states;
    }
}
