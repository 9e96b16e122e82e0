package io.ringsim.streaming;

import io.ringsim.network.Channel;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import java.util.function.Consumer;

/** The messaging link from one end of a session to its peer. */
record SessionWire(
        Network network, NodeId self, NodeId peer, boolean toOtherDatacenter, Consumer<SessionMessage> observer) {
    static final Channel<StreamMessage> CHANNEL =
            new Channel<>("streaming", StreamMessage.class, Channel.Guarantee.RELIABLE);

    void send(StreamMessage message) {
        report(Direction.SENT, message);
        network.send(self, peer, CHANNEL, message);
    }

    /** Reports a message to the observer. A data channel calls this for the messages that bypass the network. */
    void report(Direction direction, StreamMessage message) {
        SessionMessage.of(self, peer, direction, message).ifPresent(observer);
    }
}
