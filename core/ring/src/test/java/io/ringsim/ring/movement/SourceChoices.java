package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.TopologyRules;
import java.util.List;
import java.util.function.Predicate;

/** Variants of {@link SourceChoice} for tests. */
public final class SourceChoices {
    /** Treats all peers as equally close. */
    public static final Proximity EQUALLY_CLOSE = (from, peers, locations) -> List.copyOf(peers);

    private SourceChoices() {}

    /** Returns the policy for consistent range movement, assuming that all nodes are alive. */
    public static SourceChoice strict(Proximity proximity) {
        return new SourceChoice(
                /* strict= */ true, node -> true, proximity, SourcePolicies.NEAREST, TopologyRules.RINGSIM);
    }

    static SourceChoice withAlive(SourceChoice choice, Predicate<NodeId> alive) {
        return new SourceChoice(choice.strict(), alive, choice.proximity(), choice.policy(), choice.rules());
    }
}
