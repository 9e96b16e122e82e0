package io.ringsim.network.simulated;

import io.ringsim.data.Bytes;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;

/** A listener for the messages and faults on the simulated network, used for reports. */
public interface NetworkObserver {
    /** Called when a running node sends a message to another node. */
    default void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {}

    /** Called directly after {@link #sent} with the bytes of the message, if the network has a {@link MessageCodec}. */
    default void encoded(WireMessage message, Bytes bytes) {}

    default void partitioned(CutLinks partition) {}

    default void healed(CutLinks partition) {}

    /** Called when links no longer hold back messages. */
    default void released() {}

    /** Called when the connections on some links are reset. */
    default void reset(LinkSet links) {}

    /** Called when {@code node} detects that its connection to {@code peer} is broken. */
    default void connectionLost(NodeId node, NodeId peer, Channel<?> channel, String reason) {}

    /** Called when a datagram, or one transmission of a reliable message, is lost. */
    default void dropped(NodeId from, NodeId to, Channel<?> channel, WireMessage message, String reason) {}

    /** Called when a message is delivered to the receiver. */
    default void delivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {}
}
