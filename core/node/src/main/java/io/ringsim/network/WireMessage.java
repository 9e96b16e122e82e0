package io.ringsim.network;

/** An internode message. Implementations must be records that hold only values, never actor references. */
public interface WireMessage {
    /** Returns the size on the wire in bytes, including headers. */
    long wireBytes();

    /** Returns the part of {@link #wireBytes} that a simulated network has already carried as a paced transfer. */
    default long pacedBytes() {
        return 0;
    }

    /** Returns whether the latency of this message has passed within a paced transfer, so that it is delivered at once. */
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
}
