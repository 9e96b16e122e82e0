package io.ringsim.sim;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * A request to a node. It is updated as the simulation runs. If the node crashes before it responds, the request never
 * completes. Not thread-safe.
 *
 * @param <T> the type of the response
 */
public interface ClientRequest<T> {
    /** {@return the node that received the request} */
    NodeId coordinator();

    /** {@return the virtual time at which the request was sent} */
    Duration began();

    /** {@return the virtual time of the response, or empty if there is no response yet} */
    Optional<Duration> ended();

    /** {@return the response, or empty if there is no response yet} */
    Optional<T> outcome();

    /** {@return whether the node has responded} */
    default boolean isDone() {
        return ended().isPresent();
    }
}
