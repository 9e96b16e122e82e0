package io.ringsim.workload;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks how topology changes propagate: the sequence of token rings that have existed, and the latest one that each
 * node has seen.
 */
final class RingViewHistory {
    /**
     * A node's view of the ring.
     *
     * @param changes the number of topology changes that the view includes
     */
    record VersionedView(RingView view, int changes) {}

    private final VersionedView initial;
    private final List<TokenRing> rings = new ArrayList<>();

    /** The time at which each ring but the first was first seen. */
    private final List<Duration> changeTimes = new ArrayList<>();

    private final SortedMap<NodeId, VersionedView> known = new TreeMap<>();

    /** The views that each node has taken from the metadata log, oldest first. */
    private final SortedMap<NodeId, List<TimedView>> logged = new TreeMap<>();

    private record TimedView(Duration since, RingView view) {}

    RingViewHistory(TokenRing first) {
        initial = new VersionedView(RingView.of(first), 0);
        rings.add(first);
    }

    /**
     * Records a node's new view. A token ring that no node has seen before is appended to the sequence.
     *
     * @return whether the node's members or tokens changed
     */
    boolean record(Duration now, NodeId node, RingView view) {
        var before = known.get(node);
        if (before != null && before.view().equals(view)) {
            return false;
        }
        int changes = before == null ? 0 : before.changes();
        while (changes < rings.size() && !rings.get(changes).equals(view.ring())) {
            changes++;
        }
        if (changes == rings.size()) {
            rings.add(view.ring());
            changeTimes.add(now);
        }
        known.put(node, new VersionedView(view, changes));
        return before == null || !before.view().ring().equals(view.ring());
    }

    void recordLogged(Duration now, Node.State state) {
        var views = logged.computeIfAbsent(state.node(), any -> new ArrayList<>());
        var view = state.knowledge().view();
        if (state.knowledge().topology().isPresent()
                && (views.isEmpty() || !views.get(views.size() - 1).view().equals(view))) {
            views.add(new TimedView(now, view));
        }
    }

    /** Returns the views that a node has taken from the metadata log since a time. */
    List<RingView> loggedSince(NodeId node, Duration time) {
        return logged.getOrDefault(node, List.of()).stream()
                .filter(each -> each.since().compareTo(time) >= 0)
                .map(TimedView::view)
                .toList();
    }

    VersionedView of(NodeId node) {
        return known.getOrDefault(node, initial);
    }

    /** Returns all token rings that any node has seen, oldest first. */
    List<TokenRing> rings() {
        return List.copyOf(rings);
    }

    /** Returns the index in {@link #rings} of the newest ring that a node had seen before a time. */
    int ringAt(Duration time) {
        return (int) changeTimes.stream().filter(at -> at.compareTo(time) < 0).count();
    }

    /** Returns the newest token ring that any node has seen. */
    TokenRing latest() {
        return rings.get(rings.size() - 1);
    }
}
