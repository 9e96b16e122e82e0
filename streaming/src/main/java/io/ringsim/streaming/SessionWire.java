package io.ringsim.streaming;

import io.ringsim.network.Channel;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;

/** The messaging link from one end of a session to its peer. */
record SessionWire(Network network, NodeId self, NodeId peer, boolean toOtherDatacenter) {
    static final Channel<StreamMessage> CHANNEL =
            new Channel<>("streaming", StreamMessage.class, Channel.Guarantee.RELIABLE);

    void send(StreamMessage message) {
        network.send(self, peer, CHANNEL, message);
    }
}
