package io.ringsim.scenario;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node or network fault. Each implementation is a record that injects, parses and writes the fault;
 * {@link io.ringsim.scenario.fault.Faults} lists the kinds.
 */
public non-sealed interface Fault extends Step.Action, FaultPlugin {
    /** Writes the YAML keys of this fault, except {@code fault:}. */
    void write(InlineYaml step);

    /**
     * Returns the target of the fault as text: {@code n4} for a node, {@code n1 n2 | n7} for the links between groups,
     * {@code n1 -> n7} for one direction, or {@code *} for all links.
     */
    String target();

    /** Returns the part of the ring that the fault makes unhealthy. The default is every link. */
    default Impact impact() {
        return Impact.Network.impaired(LinkSet.all());
    }

    /** Returns whether this fault can crash the node. */
    default boolean mayCrash(NodeId node) {
        return crashed().contains(node);
    }

    /**
     * Returns smaller variants of this fault for shrinking (shorter, or with fewer nodes), the largest reduction first.
     */
    default List<Fault> shrinkCandidates() {
        return List.of();
    }

    /** Returns the nodes that this fault crashes; empty for all other kinds of fault. */
    default List<NodeId> crashed() {
        return List.of();
    }

    /** Returns the time after which the {@link #crashed} nodes restart; empty if they stay down. */
    default Optional<Duration> restartAfter() {
        return Optional.empty();
    }

    /** Returns the nodes that this step restarts. */
    default List<NodeId> restarted() {
        return List.of();
    }

    /** Returns whether a step of the timeline can crash the node. */
    static boolean crashes(List<Step> timeline, NodeId node) {
        return timeline.stream().anyMatch(step -> step.action() instanceof Fault fault && fault.mayCrash(node));
    }

    @Override
    default Optional<String> problem(List<Step> timeline) {
        return Optional.empty();
    }
}
