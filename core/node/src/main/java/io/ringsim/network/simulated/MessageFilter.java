package io.ringsim.network.simulated;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Drops, delays or duplicates messages after they have reached the receiver, like an overloaded stage of Cassandra.
 * Unlike a {@link LinkRule}, a filter acts above TCP: a dropped message is not retransmitted, and later messages
 * overtake a delayed one, unless the filter {@link #keepsOrder keeps their order}.
 */
@FunctionalInterface
public interface MessageFilter {
    /** Leaves the message to the remaining filters, and delivers it once if none of them applies. */
    List<Duration> PASS = List.of(Duration.ZERO);

    /** Returns the delay of each delivery of the message, in ascending order. An empty list drops the message. */
    List<Duration> deliveries(NodeId from, NodeId to, WireMessage message);

    /** Returns whether the message keeps its order. Among such messages on a link, none overtakes a delayed one. */
    default boolean keepsOrder(WireMessage message) {
        return false;
    }
}
