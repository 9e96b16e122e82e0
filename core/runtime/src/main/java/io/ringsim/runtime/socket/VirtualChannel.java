package io.ringsim.runtime.socket;

/** A channel of the simulated network, as seen by the selector. */
public interface VirtualChannel {
    /** Returns the operations that would not block, as {@link java.nio.channels.SelectionKey} bits. */
    int readyOps();

    /** Returns the channel's registration for readiness notifications. */
    ChannelInterest interest();
}
