package io.ringsim.runtime.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.ServerSocketChannel;
import org.jspecify.annotations.Nullable;

/** The {@code ServerSocket} adapter of a {@link VirtualServerSocketChannel}, which Akka uses to bind the channel. */
final class VirtualServerSocket extends ServerSocket {
    private final VirtualServerSocketChannel channel;

    private VirtualServerSocket(VirtualServerSocketChannel channel) throws IOException {
        this.channel = channel;
    }

    static VirtualServerSocket of(VirtualServerSocketChannel channel) {
        try {
            return new VirtualServerSocket(channel);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible); // the constructor does not bind
        }
    }

    @Override
    public void bind(@Nullable SocketAddress address, int backlog) throws IOException {
        channel.bind(address, backlog);
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return channel.getLocalAddress();
    }

    @Override
    public int getLocalPort() {
        return channel.getLocalAddress() instanceof InetSocketAddress address ? address.getPort() : -1;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return channel.getLocalAddress() instanceof InetSocketAddress address
                ? channel.resolveAddress(address).getAddress()
                : null;
    }

    @Override
    public boolean isBound() {
        return channel.getLocalAddress() != null;
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public ServerSocketChannel getChannel() {
        return channel;
    }

    @Override
    public Socket accept() throws IOException {
        var connection = channel.accept();
        if (connection == null) {
            throw new IllegalBlockingModeException();
        }
        return connection.socket();
    }

    @Override
    public void setReuseAddress(boolean on) {}

    @Override
    public void setReceiveBufferSize(int size) {}

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
