package io.ringsim.network.remote;

import io.ringsim.ring.NodeId;

/**
 * A local node's end of its successive connections to a remote node on one channel. Both ends number the connections
 * identically, so that messages from an earlier connection can be recognised.
 */
final class PeerConnection {
    private static final long NONE = 0;

    final NodeId local;
    final NodeId remote;
    final String channel;
    final HostConnection hostConnection;
    /** The number of the open connection, or {@link #NONE}. */
    private long currentNumber = NONE;

    /** The highest connection number that this end has used. */
    private long highestNumber = NONE;

    private long nextSequence;
    private long expectedSequence;

    PeerConnection(NodeId local, NodeId remote, String channel, HostConnection hostConnection) {
        this.local = local;
        this.remote = remote;
        this.channel = channel;
        this.hostConnection = hostConnection;
    }

    boolean isOpen() {
        return currentNumber != NONE;
    }

    boolean isCurrent(long number) {
        return isOpen() && currentNumber == number;
    }

    boolean isNew(long number) {
        return number > highestNumber;
    }

    void open(long number) {
        currentNumber = number;
        highestNumber = number;
        nextSequence = 0;
        expectedSequence = 0;
    }

    void close() {
        currentNumber = NONE;
    }

    /** Wraps the next outgoing message, opening a new connection if none is open. */
    Frame.Envelope nextEnvelope(MessagingService.Dispatch message) {
        if (!isOpen()) {
            open(highestNumber + 1);
        }
        return new Frame.Envelope(
                Frame.NO_CONNECTION_ID,
                currentNumber,
                nextSequence++,
                local,
                remote,
                channel,
                message.kind(),
                message.body());
    }

    /** Returns the number of messages missing before the given sequence number. */
    long missingBefore(long sequence) {
        return sequence - expectedSequence;
    }

    void markReceived(long sequence) {
        expectedSequence = sequence + 1;
    }

    Frame.Reset resetFrame(String reason) {
        return new Frame.Reset(Frame.NO_CONNECTION_ID, currentNumber, local, remote, channel, reason);
    }
}
