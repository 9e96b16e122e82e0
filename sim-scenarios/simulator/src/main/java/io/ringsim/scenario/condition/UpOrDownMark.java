package io.ringsim.scenario.condition;

import io.ringsim.node.Mode;
import io.ringsim.process.NodeInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * True when every other running member marks the node up, or down. A node that is up must also accept clients.
 *
 * @param up true for {@code is up}, false for {@code is down}
 * @param group all nodes that the condition's subject names; they need not mark each other down
 */
public record UpOrDownMark(NodeId node, boolean up, List<NodeId> group) implements Condition {
    static Optional<Function<NodeId, Condition>> read(String description, List<NodeId> group) {
        boolean up = description.equalsIgnoreCase("is up");
        return up || description.equalsIgnoreCase("is down")
                ? Optional.of(node -> new UpOrDownMark(node, up, group))
                : Optional.empty();
    }

    @Override
    public String subject() {
        return node.value();
    }

    @Override
    public String description() {
        return up ? "is up" : "is down";
    }

    @Override
    public boolean holds(Observations run) {
        return run.find(node)
                .filter(inspector -> up ? inspector.isUp() : isMarkedDown(inspector))
                .isPresent();
    }

    /** A new node that is still starting is not down, although no member marks it up yet. */
    private boolean isMarkedDown(NodeInspector inspector) {
        boolean isStartingUp = !inspector.ownsTokens() && inspector.isRunning() && inspector.mode() == Mode.STARTING;
        return !isStartingUp && inspector.isDown(group);
    }

    @Override
    public boolean dependsOnLiveness() {
        return true;
    }

    /** Arms {@code is down} at once, and {@code is up} only when the node is unavailable. */
    @Override
    public boolean isArmed(Observations run) {
        return !up || run.find(node).filter(this::isUnavailable).isPresent();
    }

    private boolean isUnavailable(NodeInspector inspector) {
        return !inspector.acceptsClients() || inspector.isPaused() || inspector.isDown(group);
    }
}
