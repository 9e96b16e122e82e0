package io.ringsim.run;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.RingView;

/**
 * Decides when a topology change is done for an operator: when {@code nodetool status} and {@code describecluster} show
 * the same on every live node. Reads the nodes without messages, so that waiting does not change a run.
 */
final class RingAgreement {
    private RingAgreement() {}

    /** Returns whether all running members have the same keyspaces, and the same view with every completed change. */
    static boolean isReached(RingInspector ring) {
        var liveKnowledge = ring.nodes().stream()
                .filter(node -> node.isPresent() && !node.isPaused())
                .flatMap(node -> ring.peekState(node).stream())
                .filter(state -> state.mode() != Mode.STARTING && !state.mode().hasLeft())
                .map(Node.State::knowledge)
                .toList();
        if (liveKnowledge.isEmpty()) {
            return true;
        }
        var first = liveKnowledge.get(0);
        boolean areViewsEqual = liveKnowledge.stream()
                .allMatch(other ->
                        other.view().equals(first.view()) && other.keyspaces().equals(first.keyspaces()));
        return areViewsEqual && ring.nodes().stream().noneMatch(node -> isBehind(first.view(), node));
    }

    /**
     * Returns whether the view lacks a change that the node has completed. A node that stops just after its operation
     * may have notified no peer, and the peers then agree on an outdated ring.
     */
    private static boolean isBehind(RingView view, NodeInspector node) {
        if (node.mode().hasLeft()) {
            return view.ring().isMember(node.id());
        }
        boolean isSettledMember = node.ownsTokens() && (node.mode() == Mode.NORMAL || node.mode() == Mode.STARTING);
        boolean isPendingInView =
                view.joining().containsKey(node.id()) || view.moving().containsKey(node.id());
        return isSettledMember && isPendingInView;
    }
}
