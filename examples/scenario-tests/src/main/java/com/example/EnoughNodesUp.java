package com.example;

import io.ringsim.node.Mode;
import io.ringsim.plugin.PluginOptions;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.SimulatedRing;
import java.util.ArrayList;
import java.util.List;

/** Requires every running member to mark at most {@code max_down} of its peers down. */
public final class EnoughNodesUp implements Invariant {
    private int maxDown;

    @Override
    public String name() {
        return "enough-nodes-up";
    }

    @Override
    public void configure(PluginOptions options) {
        maxDown = options.integer("max_down", 1);
    }

    @Override
    public List<String> violations(SimulatedRing ring) {
        var violations = new ArrayList<String>();
        for (var state : ring.nodeStates()) {
            var down = state.down();
            if (state.mode() == Mode.NORMAL && down.size() > maxDown) {
                violations.add(state.node() + " marks " + down + " down");
            }
        }
        return violations;
    }
}
