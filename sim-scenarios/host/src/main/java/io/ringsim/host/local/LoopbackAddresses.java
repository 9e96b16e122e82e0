package io.ringsim.host.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The CQL addresses of a ring's nodes: 127.0.0.1, 127.0.0.2 and so on with one port, or else 127.0.0.1 with a port for each node.
 * Thread-safe.
 *
 * <p>On Linux, a port that the system chose stays reserved until {@link #close}, by a socket that is bound but does not listen. The
 * system then gives the port to no other server or client, and refuses connections while a node is stopped.
 */
final class LoopbackAddresses implements AutoCloseable {
    private static final int NETWORK = 127 << 24;
    private static final int PORT_MAX = 65_535;

    /**
     * The last byte of the address that tests whether all loopback addresses are local. It is high, so that a machine
     * with only a few loopback aliases fails the test; nodes that are added later could run out of aliases there.
     */
    private static final int PROBED_NUMBER = 254;

    /** With a reservation, macOS lets connections to a stopped node time out, and Windows does not let the node bind. */
    private static final boolean CAN_RESERVE = "Linux".equals(System.getProperty("os.name"));

    private final int firstPort;
    private final boolean isAddressPerNode;
    private final SortedMap<Integer, InetSocketAddress> assigned = new TreeMap<>();
    private final List<SocketChannel> reservations = new ArrayList<>();

    /** Creates addresses in which node 1 has {@code firstPort}, or any free port for 0. */
    LoopbackAddresses(int firstPort, boolean isAddressPerNode) {
        this.firstPort = firstPort;
        this.isAddressPerNode = isAddressPerNode;
    }

    /** Returns whether all of 127.0.0.0/8 is local, as on Linux and Windows. */
    static boolean supportsAddressPerNode() throws IOException {
        return isFree(new InetSocketAddress(loopback(PROBED_NUMBER), 0));
    }

    /** Returns whether a server could bind an address now. */
    static boolean isFree(InetSocketAddress address) {
        try {
            bind(address).close();
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    /** Returns the address of a node, which the first call chooses. */
    synchronized InetSocketAddress assign(int number) throws IOException {
        var address = assigned.get(number);
        if (address == null) {
            address = new InetSocketAddress(loopback(isAddressPerNode ? number : 1), portFor(number));
            assigned.put(number, address);
        }
        return address;
    }

    private int portFor(int number) throws IOException {
        if (isAddressPerNode && number > 1) {
            return assign(1).getPort();
        }
        if (firstPort == 0) {
            return reserve();
        }
        int port = firstPort + number - 1;
        if (port > PORT_MAX) {
            throw new BindException("node " + number + " would need port " + port + ", but the highest is " + PORT_MAX);
        }
        return port;
    }

    /** Binds the wildcard address, so that the port is free on all addresses. */
    private int reserve() throws IOException {
        var socket = bind(new InetSocketAddress(0));
        int port = socket.socket().getLocalPort();
        if (CAN_RESERVE) {
            reservations.add(socket);
        } else {
            socket.close();
        }
        return port;
    }

    private static SocketChannel bind(InetSocketAddress address) throws IOException {
        var socket = SocketChannel.open();
        try {
            return socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    private static InetAddress loopback(int number) throws IOException {
        return InetAddress.getByAddress(
                ByteBuffer.allocate(Integer.BYTES).putInt(NETWORK + number).array());
    }

    @Override
    public synchronized void close() {
        try {
            for (var socket : reservations) {
                socket.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
