package io.ringsim.runtime.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The network below the simulated sockets: its clock, its links and its ports. Times are virtual nanoseconds. */
public interface Transport {
    // ---- time

    long nanos();

    /** Runs the event after a delay. */
    void schedule(long nanos, Runnable event);

    /** Blocks until the condition holds, while the simulation continues. */
    void await(BooleanSupplier condition, String operation);

    /** Blocks until the condition holds, while the simulation continues. Returns false on timeout. */
    boolean await(BooleanSupplier condition, long nanos, String operation);

    // ---- links

    /** Returns whether all packets in this direction are dropped. */
    boolean isCut(String from, String to);

    /** Returns whether packets in this direction are held back until the link is released. */
    boolean isHeld(String from, String to);

    /** Registers an action to run when a held link is released. */
    void runOnRelease(Runnable resume);

    /** Returns the latency of the next packet, including any retransmissions. */
    long transitNanos(String from, String to, int bytes);

    /** Flips a bit of a segment that is about to be sent, if an injected fault calls for a corruption. */
    void corruptIfDue(String from, VirtualSocketChannel reader, byte[] segment);

    /** Runs {@code arrival}, now or later, for a segment whose latency has passed. */
    void deliver(String from, VirtualSocketChannel reader, int size, Runnable arrival);

    /** Counts the bytes that have arrived at an open socket. */
    void onBytesArrived(int size);

    /** Runs {@code arrival} after the latency of one packet, unless the link is cut. */
    default void send(String from, String to, Runnable arrival) {
        if (!isCut(from, to)) {
            schedule(transitNanos(from, to, 0), arrival);
        }
    }

    // ---- addresses

    /** Allocates an unused ephemeral port on the host. */
    int ephemeralPort(String host);

    /** Returns the address with its IP address, as a real socket reports its peer. It keeps the name of the host. */
    InetSocketAddress resolveAddress(InetSocketAddress address);

    /** Binds a listener. Throws if the address is in use. */
    void listen(InetSocketAddress address, VirtualServerSocketChannel listener) throws IOException;

    void unlisten(VirtualServerSocketChannel listener);

    @Nullable
    VirtualServerSocketChannel listener(InetSocketAddress address);

    /** Returns the host that an address refers to. Loopback and wildcard addresses mean the process's own host. */
    static String hostOf(InetSocketAddress address, SocketOwner process) {
        var ip = address.getAddress();
        boolean isLocal = ip == null
                ? address.getHostString().equals("localhost")
                : ip.isLoopbackAddress() || ip.isAnyLocalAddress();
        return isLocal ? process.host() : address.getHostString();
    }

    static InetSocketAddress address(String host, int port) {
        return InetSocketAddress.createUnresolved(host, port);
    }
}
