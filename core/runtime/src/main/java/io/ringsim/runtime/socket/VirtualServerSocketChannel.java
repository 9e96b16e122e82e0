package io.ringsim.runtime.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listening socket on the simulated network. */
public final class VirtualServerSocketChannel extends ServerSocketChannel implements VirtualChannel {
    private final Transport network;
    private final SocketOwner process;
    private final Map<SocketOption<?>, Object> options = new LinkedHashMap<>();
    private final ArrayDeque<VirtualSocketChannel> pendingConnections = new ArrayDeque<>();
    private final ChannelInterest interest = new ChannelInterest(this);
    private @Nullable InetSocketAddress address;

    public VirtualServerSocketChannel(Transport network, SocketOwner process) {
        super(/* provider= */ null);
        this.network = network;
        this.process = process;
    }

    InetSocketAddress resolveAddress(InetSocketAddress localAddress) {
        return network.resolveAddress(localAddress);
    }

    public SocketOwner process() {
        return process;
    }

    @Override
    public ChannelInterest interest() {
        return interest;
    }

    /** Binds to a port on the process's host. The host part of the requested address is ignored. */
    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress requestedAddress, int backlog) throws IOException {
        int port = requestedAddress instanceof InetSocketAddress inetAddress ? inetAddress.getPort() : 0;
        var boundAddress = Transport.address(process.host(), port == 0 ? network.ephemeralPort(process.host()) : port);
        network.listen(boundAddress, this);
        address = boundAddress;
        return this;
    }

    /**
     * Completes the handshake for an incoming connection and adds it to the backlog, even if the process is not
     * accepting yet.
     */
    void addConnection(VirtualSocketChannel client) {
        if (address != null) {
            pendingConnections.add(client.createServerEnd(process, address));
            interest.notifyIfReady();
        }
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (address == null) {
            throw new NotYetBoundException();
        }
        if (isBlocking()) {
            network.await(() -> !pendingConnections.isEmpty() || !isOpen(), "ServerSocketChannel.accept");
            if (!isOpen()) {
                throw new AsynchronousCloseException();
            }
        }
        return pendingConnections.poll();
    }

    @Override
    public int readyOps() {
        return pendingConnections.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        network.unlisten(this);
        for (var unaccepted : pendingConnections) {
            unaccepted.close();
        }
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public ServerSocket socket() {
        return VirtualServerSocket.of(this);
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return address;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
        options.put(name, value);
        return this;
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // null if the option was never set
    public <T> T getOption(SocketOption<T> name) {
        return (T) options.get(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return options.keySet();
    }
}
