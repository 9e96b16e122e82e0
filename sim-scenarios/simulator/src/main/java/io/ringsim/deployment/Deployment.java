package io.ringsim.deployment;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.gossip.GossipState;
import io.ringsim.network.WireMessage;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The processes that run the nodes of a {@link RunningRing}: one actor system for all nodes, or a whole host for each.
 * Everything above this interface, such as steps, faults, checks and reports, is the same for both.
 */
public sealed interface Deployment permits SharedSystem, WholeHosts {
    /** Creates the initial members, and runs the simulation until the scenario can begin. */
    void startMembers();

    /** Returns the nodes that start, pause and stop together with the given one, including that node. */
    List<RingNode> sharingProcess(RingNode node);

    /**
     * Returns the actor that receives the commands for a starting node, and starts the node's process if need be.
     *
     * @param watcher forwards events to the ring
     */
    Behavior<Node.Command> start(RingNode node, ActorRef<Node.Event> watcher);

    /** Returns the {@link Node} actor, or empty if the process has not spawned it yet. */
    Optional<ActorRef<Node.Command>> actorOf(RingNode node);

    /** Returns the node whose actor is the given one or an ancestor of it. */
    Optional<NodeId> nodeOf(ActorPath actor);

    /** Ends the process of a node, and releases its disk once the process no longer uses it. */
    void stop(RingNode node, Shutdown shutdown);

    /** Pauses the process of a running node, and returns the action that resumes it. */
    Runnable pause(RingNode node);

    /** Applies the {@linkplain RingNode#clockAhead clock offset} of a running node. */
    void setClock(RingNode node);

    /** Erases what the process of a stopped node has stored beside the node's disk. */
    default void erase(RingNode node) {}

    /** Returns a record with the content of a message. */
    default Object decode(WireMessage message) {
        return message;
    }

    /** Returns the states that a node's gossiper knows; empty without Cassandra's gossip. */
    default List<GossipState> gossipStates(NodeId node) {
        return List.of();
    }
}
