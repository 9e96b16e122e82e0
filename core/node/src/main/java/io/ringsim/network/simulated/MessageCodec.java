package io.ringsim.network.simulated;

import io.ringsim.data.Bytes;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;

/** Serializes the messages of a {@link SimulatedNetwork}, which otherwise passes them by reference. */
public interface MessageCodec {
    /** A message and its sender, as read from the bytes. */
    record Decoded(NodeId from, WireMessage message) {}

    /** Serializes a message when it is sent. */
    Bytes encode(NodeId from, WireMessage message);

    /**
     * Deserializes a message when it is delivered.
     *
     * @throws IllegalStateException if the bytes are not a message of the channel, which is a bug in the codec
     */
    Decoded decode(Channel<?> channel, Bytes bytes);
}
