package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.Storage;
import io.ringsim.streaming.Streamer;
import java.util.Optional;
import org.apiguardian.api.API;

/** The points at which the simulator observes the nodes of a host, and puts them on simulated hardware. */
@API(status = API.Status.INTERNAL)
public interface NodeHooks {
    /** Observes and changes nothing. */
    NodeHooks NONE = new NodeHooks() {};

    /** Returns the behavior of a starting node. */
    default Behavior<Node.Command> node(NodeSettings settings, Subsystems subsystems, ActorRef<Node.Event> watcher) {
        return Node.create(settings, subsystems, watcher);
    }

    /** Returns the behavior of a starting node's store. */
    default Behavior<LocalStore.Command> store(NodeId node, Storage.Setup setup, StartupLog log) {
        return Storage.create(setup, log);
    }

    /** Spawns the streamer of a starting node. */
    default ActorRef<RangeStreamer.Command> streamer(ActorContext<?> node, Streamer.Setup setup) {
        return node.spawn(Streamer.create(setup), "streamer");
    }

    /** See {@link Subsystems#expose}. */
    default void expose(NodeId node, ExposedState state) {}

    /** See {@link Subsystems#onMetadata}. */
    default void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {}

    default void onStartupStep(StartupLog.Entry step) {}

    default void onEvent(Node.Event event) {}

    /** Receives the outcome of each attempt of the host to make a node a member. */
    default void onJoinAttempted(NodeId node, Operation.Outcome outcome) {}

    /**
     * Called when a node has stopped, or could not start.
     *
     * @param problem the reason; empty if the host has stopped the node
     */
    default void onStopped(NodeId node, Optional<String> problem) {}

    /** Called when a corrupt file has kept a node from starting, and no other node of the host runs. */
    default void onUnreadable(String reason) {}

    /** Called when the host's actor has stopped, after all of its nodes. */
    default void onHostStopped() {}
}
