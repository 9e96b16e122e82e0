package io.ringsim.host;

import akka.actor.typed.ActorRef;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A snapshot of an embedded host, which the host publishes whenever its nodes change.
 *
 * @param nodes the nodes that the host starts and joins by itself, without those that a caller has added or cancelled
 * @param coordinator a node that can coordinate requests, if the host has one
 * @param running the actors of all running nodes
 */
record HostView(
        RingHost.Phase phase,
        List<HostedNode> nodes,
        Optional<Member> coordinator,
        List<ActorRef<Node.Command>> running) {
    static final HostView STARTING = new HostView(RingHost.Phase.WAITING, List.of(), Optional.empty(), List.of());

    /** A node of the ring, and those stores of its host that reject requests. */
    record Member(ActorRef<Node.Command> actor, Node.State state, SortedMap<NodeId, HostMetrics.Store> impaired) {}

    /** Returns what the host waits for, or empty once each of its nodes has joined the ring or stopped. */
    Optional<String> startingReason() {
        if (phase == RingHost.Phase.WAITING) {
            return Optional.of(nodes.stream()
                    .flatMap(node -> node.problem().stream())
                    .findFirst()
                    .orElse("the host is starting"));
        }
        return nodes.stream()
                .filter(node -> node.running() && node.isOutsideRing())
                .findFirst()
                .map(node -> node.problemDescription().orElse(node.node() + " is " + node.mode()));
    }

    /** Returns whether operations can run: the host has started, or the join of a node has hit a problem. */
    boolean acceptsOperations() {
        boolean hasProblem =
                nodes.stream().anyMatch(node -> node.running() && node.problem().isPresent());
        return phase != RingHost.Phase.WAITING && (startingReason().isEmpty() || hasProblem);
    }

    /** Returns whether a node is streaming its data, or waiting to. That can take hours. */
    boolean hasJoiningNode() {
        return nodes.stream().anyMatch(node -> node.running() && node.mode() == Mode.JOINING);
    }

    /** Returns the first problem if all nodes have failed, for example because they cannot open their stores. */
    Optional<String> failure() {
        boolean haveAllFailed = phase == RingHost.Phase.RUNNING
                && coordinator.isEmpty()
                && nodes.stream()
                        .allMatch(node -> !node.running() && node.problem().isPresent());
        return haveAllFailed ? nodes.stream().findFirst().flatMap(HostedNode::problemDescription) : Optional.empty();
    }
}
