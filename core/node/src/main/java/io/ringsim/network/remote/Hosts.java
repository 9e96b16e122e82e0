package io.ringsim.network.remote;

import akka.actor.Address;
import io.ringsim.ring.NodeId;
import java.util.Optional;

/**
 * Resolves a node to its host. The result may change over time. Called for every message and from any thread, so
 * implementations must be fast and thread-safe.
 */
@FunctionalInterface
public interface Hosts {
    /**
     * Returns the address of the ActorSystem that runs the node, including host and port, or empty if it is unknown.
     */
    Optional<Address> hostOf(NodeId node);

    /**
     * Returns whether the node is marked down. {@link #hostOf} is then only its last known host: a node of that name may have
     * started elsewhere, and needs replies before it can announce itself.
     */
    default boolean isDown(NodeId node) {
        return false;
    }
}
