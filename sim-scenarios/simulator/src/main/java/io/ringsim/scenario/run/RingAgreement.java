package io.ringsim.scenario.run;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.sim.SimulatedRing;

/**
 * Decides when a topology change is done for an operator: when {@code nodetool status} and {@code describecluster} show
 * the same on every live node. Reads the nodes without messages, so that waiting does not change a run.
 */
final class RingAgreement {
    private RingAgreement() {}

    /** Returns whether all running members have the same ring view and keyspaces, without the nodes that have left. */
    static boolean isReached(SimulatedRing ring) {
        var live = ring.nodes().stream()
                .filter(node -> node.isPresent() && !node.isPaused())
                .flatMap(node -> ring.peek(node).stream())
                .filter(state -> state.mode() != Mode.STARTING && !state.mode().hasLeft())
                .map(Node.State::knowledge)
                .toList();
        if (live.isEmpty()) {
            return true;
        }
        var first = live.get(0);
        return live.stream()
                        .allMatch(other -> other.view().equals(first.view())
                                && other.keyspaces().equals(first.keyspaces()))
                && ring.nodes().stream()
                        .noneMatch(node ->
                                node.mode().hasLeft() && first.view().ring().isMember(node.id()));
    }
}
