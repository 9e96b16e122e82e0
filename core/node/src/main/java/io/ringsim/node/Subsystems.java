package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.client.RequestListener;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Network;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import org.apiguardian.api.API;

/**
 * Spawns the three subsystems of a node as its children, and provides the network. Each runtime mode has its own
 * implementation.
 */
@API(status = API.Status.INTERNAL)
public interface Subsystems {
    /** Returns the network that the node's coordinator uses to reach its peers. */
    Network network();

    /** Returns the listener for completed client requests. */
    default RequestListener requests() {
        return RequestListener.NONE;
    }

    /**
     * Returns whether a node that restarts during its join keeps the ranges that it has fetched, as Cassandra's resumable
     * bootstrap does. It then lacks the writes to those ranges that it missed in the meantime.
     */
    default boolean resumesJoinAfterRestart() {
        return true;
    }

    /** Begins the start-up log of a node. Called once for each start, before all other methods that name the node. */
    default Launch launch(ActorContext<?> node, NodeId self) {
        return Launch.unlogged();
    }

    /** Offers direct access to the state of a node that has loaded it. On other threads, only its knowledge is current. */
    default void expose(NodeId self, ExposedState state) {}

    /** Reports a step of a node's metadata log, on the node's actor. */
    default void onMetadata(NodeId self, MetadataStep step, SavedMetadata state) {}

    /** Spawns the store. Called first, because the store holds the node's saved state. */
    ActorRef<LocalStore.Command> store(ActorContext<?> node, NodeId self);

    ActorRef<Membership.Command> membership(ActorContext<?> node, Self self);

    /**
     * Spawns the streamer, which reports all of the node's sessions to the watcher, including those that peers
     * initiate.
     */
    ActorRef<RangeStreamer.Command> streamer(
            ActorContext<?> node,
            Self self,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super RangeStreamer.Event> watcher);

    /**
     * The identity and startup state of the node, as passed to its subsystems.
     *
     * @param record the saved state, with the generation of this start
     */
    record Self(NodeId node, Location location, NodeRecord record, String schema) {}
}
