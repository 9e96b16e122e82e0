package io.ringsim.history;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * A step that the run added to the timeline, or a step of the timeline whose condition expired.
 *
 * @param action the name of the operation or fault
 * @param node its target, if that is one node
 * @param isAdded whether the step was added, and not left out
 * @param reason a clause that can follow "because"
 */
public record Deviation(Duration at, String action, Optional<NodeId> node, boolean isAdded, String reason) {
    /** Returns a text such as {@code repair n1}. */
    public String label() {
        return action + node.map(id -> " " + id).orElse("");
    }
}
