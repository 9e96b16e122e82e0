package io.ringsim.network.remote;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Bytes;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * A message between the messaging services of two hosts. Every frame except {@link Hello} identifies its host
 * connection by the number that the receiver assigned.
 */
sealed interface Frame extends MessagingService.Command {
    /** The version of all frames after the handshake, and of the messages in them. A host rejects other versions with {@link Goodbye}. */
    int VERSION = FormatVersion.current();

    long NO_CONNECTION_ID = 0;

    long connectionId();

    /** Opens a host connection. Carries the sender's messaging service and the sender's number for the connection. */
    record Hello(int version, long number, ActorRef<Frame> service) implements Frame {
        @Override
        public long connectionId() {
            return NO_CONNECTION_ID;
        }
    }

    /** The reply to {@link Hello}, which completes the handshake. */
    record Welcome(long connectionId, int version, long number, ActorRef<Frame> service) implements Frame {}

    /**
     * A heartbeat with the number of reliable messages that the sender has sent and received on this host connection.
     *
     * @param clockMillis the sender's wall-clock time, in milliseconds since the epoch
     */
    record Heartbeat(long connectionId, long sent, long received, long clockMillis) implements Frame {}

    /** Closes the host connection. */
    record Goodbye(long connectionId, String reason) implements Frame {}

    /**
     * A message from one node to another.
     *
     * @param connection the number of the connection between the two nodes on this channel; 0 for a datagram
     * @param sequence the sender's sequence number within that connection, starting at 0
     * @param kind the name of the message type within the channel
     */
    record Envelope(
            long connectionId,
            long connection,
            long sequence,
            NodeId from,
            NodeId to,
            String channel,
            String kind,
            Bytes body)
            implements Frame {
        static final long DATAGRAM = 0;

        boolean isReliable() {
            return connection != DATAGRAM;
        }

        Envelope withConnectionId(long number) {
            return new Envelope(number, connection, sequence, from, to, channel, kind, body);
        }

        Envelope withBody(Bytes newBody) {
            return new Envelope(connectionId, connection, sequence, from, to, channel, kind, newBody);
        }
    }

    /** Messages that were waiting for the same host, in sending order. Artery's cost is mostly per frame. */
    record Batch(long connectionId, List<Envelope> envelopes) implements Frame {}

    /**
     * A fragment of a message that is larger than a frame.
     *
     * @param message the sequence number of the fragmented message on this host connection, starting at 1
     * @param offset the byte offset of this fragment in the message body
     * @param total the size of the whole body in bytes
     * @param piece the envelope of the message, with this fragment as its body
     */
    record Fragment(long message, long offset, long total, Envelope piece) implements Frame {
        @Override
        public long connectionId() {
            return piece.connectionId();
        }
    }

    /** Notifies the receiver that node {@code from} has closed its end of the connection. */
    record Reset(long connectionId, long connection, NodeId from, NodeId to, String channel, String reason)
            implements Frame {
        Reset withConnectionId(long number) {
            return new Reset(number, connection, from, to, channel, reason);
        }
    }

    /** A placeholder for a frame that could not be deserialized. Never sent. */
    record Unreadable(long connectionId, String reason) implements Frame {}
}
