package io.ringsim.network;

/** An internode message. Implementations must be records that hold only values, never actor references. */
public interface WireMessage {
    /** Returns the size on the wire in bytes, including headers. */
    long wireBytes();

    /**
     * Returns the part of {@link #wireBytes} that a simulation has already accounted for in a <em>paced transfer</em>,
     * which models bulk data as a rate of bytes rather than as individual messages.
     */
    default long pacedBytes() {
        return 0;
    }

    /** Returns whether a paced transfer has already included this message's latency, so that it can be delivered at once. */
    default boolean hasArrived() {
        return false;
    }

    /**
     * Returns a copy with one payload bit flipped, to simulate undetected corruption. Returns this message if it has no
     * payload.
     */
    default WireMessage garbled() {
        return this;
    }

    /** Returns the name under which traffic statistics count this message, such as {@code Prepare}. */
    default String kind() {
        return getClass().getSimpleName();
    }

    /** Returns the message that filters and observers see, which differs only for an envelope. */
    default WireMessage payload() {
        return this;
    }
}
