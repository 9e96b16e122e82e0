package io.ringsim.runtime.socket;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection on the simulated network. In blocking mode, a call that would block yields to the event
 * loop.
 */
public final class VirtualSocketChannel extends SocketChannel implements VirtualChannel {
    /** The initial SYN retransmission timeout on Linux. */
    private static final long INITIAL_SYN_TIMEOUT_NANOS = 1_000_000_000L;

    private static final long MAX_SYN_TIMEOUT_NANOS = 64_000_000_000L;

    private record Pipes(Pipe in, Pipe out) {}

    private final Transport network;
    private final SocketOwner process;
    private final Map<SocketOption<?>, Object> options = new LinkedHashMap<>();
    private final ChannelInterest interest = new ChannelInterest(this);
    private @Nullable InetSocketAddress localAddress;
    private @Nullable InetSocketAddress remoteAddress;
    /** The two directions of the connection, or null until the SYN has reached a listener. */
    private @Nullable Pipes pipes;
    /** The reason why the connection has broken or could not be established, or null if it has not failed. */
    private @Nullable String failureMessage;

    private boolean isConnected;
    private boolean isInputShut;
    private boolean isOutputShut;

    public VirtualSocketChannel(Transport network, SocketOwner process) {
        super(/* provider= */ null);
        this.network = network;
        this.process = process;
        process.onOpened(this);
    }

    public String host() {
        return process.host();
    }

    boolean isOutputShut() {
        return isOutputShut;
    }

    @Override
    public ChannelInterest interest() {
        return interest;
    }

    // ---- connecting

    @Override
    public SocketChannel bind(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress requestedAddress) {
            localAddress = Transport.address(
                    host(),
                    requestedAddress.getPort() == 0 ? network.ephemeralPort(host()) : requestedAddress.getPort());
        }
        return this;
    }

    @Override
    public boolean connect(SocketAddress address) throws IOException {
        beginConnect(address);
        return isBlocking() && finishConnect();
    }

    /** Connects, or throws {@code SocketTimeoutException} after the timeout. */
    void connect(SocketAddress address, long nanos) throws IOException {
        beginConnect(address);
        if (!network.await(this::hasConnectFinished, nanos, "Socket.connect")) {
            close();
            throw new SocketTimeoutException("Connect timed out");
        }
        finishConnect();
    }

    private void beginConnect(SocketAddress address) {
        if (remoteAddress != null) {
            throw new AlreadyConnectedException();
        }
        var target = (InetSocketAddress) address;
        remoteAddress = Transport.address(Transport.hostOf(target, process), target.getPort());
        if (localAddress == null) {
            bind(Transport.address(host(), /* port= */ 0));
        }
        sendSyn(remoteAddress, INITIAL_SYN_TIMEOUT_NANOS);
    }

    private boolean hasConnectFinished() {
        return isConnected || isBrokenOrClosed();
    }

    private boolean isBrokenOrClosed() {
        return failureMessage != null || !isOpen();
    }

    /**
     * Sends the SYN. It is retransmitted with backoff while the link is cut, and refused if no socket listens on the
     * port.
     */
    private void sendSyn(InetSocketAddress serverAddress, long timeoutNanos) {
        var target = serverAddress.getHostString();
        if (!isOpen()) {
            return;
        }
        if (network.isCut(host(), target) || network.isCut(target, host())) {
            if (timeoutNanos > MAX_SYN_TIMEOUT_NANOS) {
                fail("Connection timed out");
            } else {
                network.schedule(timeoutNanos, () -> sendSyn(serverAddress, 2 * timeoutNanos));
            }
            return;
        }
        network.send(host(), target, () -> onSynArrived(serverAddress));
    }

    private void onSynArrived(InetSocketAddress serverAddress) {
        var listener = network.listener(serverAddress);
        if (listener == null) {
            network.send(serverAddress.getHostString(), host(), () -> fail("Connection refused"));
        } else {
            listener.addConnection(this);
        }
    }

    /** Creates the server's end of the connection. This end becomes connected one network latency later. */
    VirtualSocketChannel createServerEnd(SocketOwner serverProcess, InetSocketAddress serverAddress) {
        var serverEnd = new VirtualSocketChannel(network, serverProcess);
        serverEnd.localAddress = serverAddress;
        serverEnd.remoteAddress = localAddress;
        serverEnd.isConnected = true;
        var outgoing = new Pipe(network, this, serverEnd);
        var incoming = new Pipe(network, serverEnd, this);
        pipes = new Pipes(incoming, outgoing);
        serverEnd.pipes = new Pipes(outgoing, incoming);
        network.send(serverProcess.host(), host(), () -> {
            isConnected = true;
            signal();
        });
        return serverEnd;
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (isBlocking()) {
            network.await(this::hasConnectFinished, "SocketChannel.connect");
        }
        if (failureMessage != null && !isConnected) {
            var refused = new ConnectException(failureMessage);
            close();
            throw refused;
        }
        return isConnected;
    }

    @Override
    public boolean isConnected() {
        return isConnected;
    }

    @Override
    public boolean isConnectionPending() {
        return remoteAddress != null && !isConnected;
    }

    // ---- reading and writing

    /** Blocks until a read would return data, the end of the stream or an error. Returns false on timeout. */
    boolean awaitReadable(long nanos) throws IOException {
        var incoming = requireUsablePipes().in;
        return network.await(() -> incoming.isReadable() || isBrokenOrClosed(), nanos, "Socket.read");
    }

    @Override
    public int read(ByteBuffer buffer) throws IOException {
        var incoming = requireUsablePipes().in;
        if (isBlocking()) {
            network.await(() -> incoming.isReadable() || isBrokenOrClosed(), "SocketChannel.read");
            requireUsablePipes();
        }
        return isInputShut ? -1 : incoming.read(buffer);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long totalBytes = 0;
        for (int i = offset; i < offset + length; i++) {
            // Only the first read may block.
            boolean skipsRead = totalBytes > 0 && !requireUsablePipes().in.isReadable();
            int bytesRead = skipsRead ? 0 : read(buffers[i]);
            if (bytesRead < 0) {
                return totalBytes == 0 ? -1 : totalBytes;
            }
            totalBytes += bytesRead;
            if (buffers[i].hasRemaining()) {
                break;
            }
        }
        return totalBytes;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        var outgoing = requireUsablePipes().out;
        if (isOutputShut) {
            throw new ClosedChannelException();
        }
        int written = outgoing.write(bytes);
        while (isBlocking() && bytes.hasRemaining()) {
            network.await(() -> outgoing.pollForRoom() || isBrokenOrClosed(), "SocketChannel.write");
            requireUsablePipes();
            written += outgoing.write(bytes);
        }
        return written;
    }

    @Override
    public long write(ByteBuffer[] bytes, int offset, int length) throws IOException {
        long totalBytes = 0;
        for (int i = offset; i < offset + length; i++) {
            totalBytes += write(bytes[i]);
            if (bytes[i].hasRemaining()) {
                break;
            }
        }
        return totalBytes;
    }

    private Pipes requireUsablePipes() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (failureMessage != null) {
            throw new SocketException(failureMessage);
        }
        if (pipes == null) {
            throw new NotYetConnectedException();
        }
        return pipes;
    }

    // ---- closing

    /** Breaks the connection. Later operations throw an exception with the given message. */
    void fail(String reason) {
        if (isOpen() && failureMessage == null) {
            failureMessage = reason;
            signal();
        }
    }

    @Override
    public SocketChannel shutdownInput() {
        isInputShut = true;
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        if (!isOutputShut) {
            requireUsablePipes().out.end();
            isOutputShut = true;
        }
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.onClosed(this);
        if (pipes != null && failureMessage == null) {
            // TCP resets the connection instead of closing it gracefully if SO_LINGER is 0 or received data is unread.
            boolean hasZeroLinger = Integer.valueOf(0).equals(options.get(StandardSocketOptions.SO_LINGER));
            if (hasZeroLinger || pipes.in.hasUnread()) {
                reset(pipes.out);
            } else if (!isOutputShut) {
                pipes.out.end();
            }
        }
    }

    private void reset(Pipe out) {
        out.dropUnsent();
        var peer = out.reader();
        network.send(host(), peer.host(), () -> peer.fail(Pipe.RESET));
    }

    /** Breaks this end with a connection reset if its peer is on the given host. The peer is not notified. */
    public void resetIfConnectedTo(String host) {
        if (pipes != null && pipes.out.reader().host().equals(host)) {
            pipes.out.dropUnsent();
            fail(Pipe.RESET);
        }
    }

    /**
     * Closes the socket of a crashed process.
     *
     * @param resetsPeer whether the peer gets a connection reset, as it does if the host of the process is still up
     */
    public void abort(boolean resetsPeer) throws IOException {
        if (pipes != null) {
            if (resetsPeer && failureMessage == null) {
                reset(pipes.out);
            }
            pipes.out.dropUnsent();
        }
        failureMessage = "the process has crashed";
        close();
    }

    boolean hasCrashed() {
        return process.hasCrashed();
    }

    // ---- readiness

    /**
     * Returns the operations that would not block. If the outgoing pipe is full, this also arranges a {@link #signal}
     * for when the pipe has room again.
     */
    @Override
    public int readyOps() {
        if (pipes == null || !isConnected) {
            return failureMessage == null ? 0 : SelectionKey.OP_CONNECT;
        }
        int readyOps = SelectionKey.OP_CONNECT;
        if (failureMessage != null || pipes.in.isReadable()) {
            readyOps |= SelectionKey.OP_READ;
        }
        if (failureMessage != null || pipes.out.pollForRoom()) {
            readyOps |= SelectionKey.OP_WRITE;
        }
        return readyOps;
    }

    /** Notifies the registered actor if the channel has become ready. */
    void signal() {
        interest.notifyIfReady();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    // ---- addresses and options

    @Override
    public Socket socket() {
        return new VirtualSocket(this);
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() {
        return remoteAddress == null ? null : network.resolveAddress(remoteAddress);
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return localAddress;
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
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
