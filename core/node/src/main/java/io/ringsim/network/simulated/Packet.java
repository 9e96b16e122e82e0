package io.ringsim.network.simulated;

import io.ringsim.data.Bytes;
import io.ringsim.network.WireMessage;
import org.jspecify.annotations.Nullable;

/** A message in flight. Also the scheduled event for its arrival at the receiver's network interface. */
final class Packet implements Runnable {
    final Flow flow;
    WireMessage message;
    final long bytes;

    /** The serialized message; null if the network has no {@link MessageCodec}. */
    @Nullable
    Bytes encoded;

    /** The connection number, on reliable flows only. */
    int connection;

    /** The sequence number within the connection, on reliable flows only. */
    long sequence;

    /** The time at which the last byte left the sender. */
    long sentAt;

    /** The duration of the transmission that ended at {@link #sentAt}. */
    long transmissionNanos;

    /** The next packet in the same {@link FlowQueue}. */
    @Nullable
    Packet next;

    Packet(Flow flow, WireMessage message) {
        this.flow = flow;
        this.message = message;
        this.bytes = Math.max(1, message.wireBytes() - message.pacedBytes());
    }

    @Override
    public void run() {
        flow.wire.passBottlenecks(this);
    }
}
