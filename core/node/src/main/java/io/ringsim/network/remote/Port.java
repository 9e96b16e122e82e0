package io.ringsim.network.remote;

import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.Kinds;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;

/** An inbox together with the channel and codec needed to deserialize its messages. */
record Port<M extends WireMessage>(Channel<M> channel, Kinds kinds, Inbox<M> inbox, WireCodec codec) {
    /**
     * Deserializes a message and passes it to the inbox.
     *
     * @throws UnreadableException if the message is corrupt or does not belong to the channel
     */
    void deliver(Frame.Envelope envelope) throws UnreadableException {
        if (envelope.isReliable() != (channel.guarantee() == Channel.Guarantee.RELIABLE)) {
            throw new UnreadableException("channel " + channel.name() + " is " + channel.guarantee() + " on this host");
        }
        var kind = kinds.findByName(envelope.kind());
        if (kind.isEmpty()) {
            throw new UnreadableException(
                    "channel " + channel.name() + " has no message type '" + envelope.kind() + "' on this host");
        }
        var message = codec.read(
                kind.get().asSubclass(channel.type()), envelope.body().toArray());
        inbox.onMessage(envelope.from(), message);
    }

    void notifyConnectionLost(PeerConnection connection, String reason) {
        if (channel.guarantee() == Channel.Guarantee.RELIABLE) {
            inbox.onConnectionLost(connection.remote, reason);
        }
    }
}
