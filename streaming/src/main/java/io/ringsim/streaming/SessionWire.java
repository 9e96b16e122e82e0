package io.ringsim.streaming;

import io.ringsim.network.Channel;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;

/**
 * The messaging link from one end of a session to its peer.
 *
 * @param isNumbered whether this end sends its messages in {@link StreamMessage.Numbered} envelopes
 */
record SessionWire(
        Network network,
        NodeId self,
        NodeId peer,
        boolean toOtherDatacenter,
        SessionRecorder recorder,
        boolean isNumbered,
        MessageNumbers numbers) {
    static final Channel<StreamMessage> CHANNEL =
            new Channel<>("streaming", StreamMessage.class, Channel.Guarantee.RELIABLE);

    /** Records and sends a message. Drops a chunk that a stream emits after the session's end, while it is being stopped. */
    void send(StreamMessage message) {
        boolean isOpen = recorder.onMessage(Direction.SENT, message);
        if (!isOpen && message instanceof StreamMessage.Chunk) {
            return;
        }
        if (isNumbered) {
            numbers.send(message, this::transmit);
        } else {
            transmit(message);
        }
    }

    void probe(SessionId session) {
        numbers.probe(session, this::transmit);
    }

    private void transmit(StreamMessage message) {
        network.send(self, peer, CHANNEL, message);
    }
}
