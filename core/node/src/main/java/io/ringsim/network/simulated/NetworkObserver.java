package io.ringsim.network.simulated;

import io.ringsim.data.Bytes;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;

/** A listener for the messages and faults on the simulated network, used for reports. */
public interface NetworkObserver {
    /** Called when a running node sends a message to another node. */
    default void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {}

    /** Called directly after {@link #onSent} with the bytes of the message, if the network has a {@link MessageCodec}. */
    default void onEncoded(WireMessage message, Bytes bytes) {}

    default void onPartitioned(CutLinks partition) {}

    default void onHealed(CutLinks partition) {}

    /** Called when links no longer hold back messages. */
    default void onReleased() {}

    /** Called when the connections on some links are reset. */
    default void onReset(LinkSet links) {}

    /** Called when {@code node} detects that its connection to {@code peer} is broken. */
    default void onConnectionLost(NodeId node, NodeId peer, Channel<?> channel, String reason) {}

    /** Called when a datagram, or one transmission of a reliable message, is lost. */
    default void onDropped(NodeId from, NodeId to, Channel<?> channel, WireMessage message, String reason) {}

    /** Called when a message is delivered to the receiver. */
    default void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {}
}
