package io.ringsim.process;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.gossip.GossipState;
import io.ringsim.network.WireMessage;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The processes that run the nodes of a {@link RunningRing}: one actor system for all nodes, or whole hosts.
 * Everything above this interface, such as steps, faults, checks and reports, is the same for both.
 */
public sealed interface Deployment permits SharedSystem, WholeHosts {
    /** Creates the initial members, and runs the simulation until the scenario can begin. */
    void startMembers();

    /** Returns the nodes that start, pause and stop together with the given one, including that node. */
    List<RunningNode> nodesInProcessOf(RunningNode node);

    /**
     * Returns the actor that receives the commands for a starting node, and starts the node's process if need be.
     *
     * @param watcher forwards events to the ring
     */
    Behavior<Node.Command> start(RunningNode node, ActorRef<Node.Event> watcher);

    /** Returns the {@link Node} actor, or empty if the process has not spawned it yet. */
    Optional<ActorRef<Node.Command>> actorOf(RunningNode node);

    /** Returns the node whose actor is the given one or an ancestor of it. */
    Optional<NodeId> nodeOf(ActorPath actor);

    /** Ends the process of a node, and releases its disk once the process no longer uses it. */
    void stop(RunningNode node, Shutdown shutdown);

    /** Pauses the process of a running node, and returns the action that resumes it. */
    Runnable pause(RunningNode node);

    /** Applies the {@linkplain RunningNode#clockAhead clock offset} of a running node. */
    void setClock(RunningNode node);

    /** Erases what the process of a stopped node has stored beside the node's disk. */
    default void erase(RunningNode node) {}

    /** Returns a record with the content of a message. */
    default Object decode(WireMessage message) {
        return message;
    }

    /** Returns the states that a node's gossiper knows; empty without Cassandra's gossip. */
    default List<GossipState> gossipStates(NodeId node) {
        return List.of();
    }

    /**
     * Returns whether a process makes its nodes members by itself, and retries until that succeeds. Otherwise each attempt
     * to join needs a request, or in the Cassandra profiles a start of the node.
     */
    default boolean joinsAutomatically() {
        return false;
    }

    /** Returns whether an orderly stop drains the nodes. Otherwise the caller must drain them first. */
    default boolean drainsOnStop() {
        return false;
    }

    /** Returns whether a process exits when the cluster evicts it, and stops a node that the ring has removed. */
    default boolean obeysEviction() {
        return false;
    }

    /** Returns whether clients can connect over the native protocol. */
    default boolean servesCql() {
        return false;
    }

    /** Returns whether stream sessions have their own TCP connections, which take time to notice a reset. */
    default boolean usesDataChannels() {
        return false;
    }

    /** Returns the time after a connection reset for which messages can still be lost. */
    default Duration reconnectionTime() {
        return Duration.ZERO;
    }

    /** Returns whether the actor with this path belongs to Akka, which handles its exceptions. */
    default boolean isRestartedByAkka(String actor) {
        return false;
    }

    /** Returns whether the process of a node has been stopped in order, and has not ended yet. */
    default boolean isShuttingDown(RunningNode node) {
        return false;
    }

    /** Runs the start-up check of a node's process, if it has one, on a directory that is empty, old or foreign. */
    default void tryWrongDirectory(RunningNode node) {}
}
