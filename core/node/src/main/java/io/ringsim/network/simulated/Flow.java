package io.ringsim.network.simulated;

import org.jspecify.annotations.Nullable;

/**
 * The messages from one node to another on one channel. A reliable flow exists as long as the network. A datagram flow
 * exists only while it has messages in flight.
 */
final class Flow {
    final Wire wire;
    final NetworkNode from;
    final NetworkNode to;
    final OpenChannel channel;
    final FlowQueue egress = new FlowQueue();
    final FlowQueue ingress = new FlowQueue();

    /** The sender's end of the connection; null for datagram flows. */
    final @Nullable ConnectionEnd end;

    /** The number of datagrams that are queued or in flight; 0 for reliable flows. */
    int inFlight;

    /** The time at which the flow's latest message reaches the receiver's network interface. */
    long lastArrival;

    Flow(Wire wire, NetworkNode from, NetworkNode to, OpenChannel channel) {
        this.wire = wire;
        this.from = from;
        this.to = to;
        this.channel = channel;
        this.end = channel.isReliable() ? new ConnectionEnd(this) : null;
    }
}
