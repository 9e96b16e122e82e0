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
    private static final long FIRST_RETRY = 1_000_000_000L; // the initial SYN retransmission timeout on Linux
    private static final long LAST_RETRY = 64_000_000_000L;

    private record Pipes(Pipe in, Pipe out) {}

    private final Transport network;
    private final SocketOwner process;
    private final Map<SocketOption<?>, Object> options = new LinkedHashMap<>();
    private final ChannelInterest interest = new ChannelInterest(this);
    private @Nullable InetSocketAddress local;
    private @Nullable InetSocketAddress remote;
    private @Nullable Pipes pipes;
    private @Nullable String failure;
    private boolean connected;
    private boolean inputShut;
    private boolean outputShut;

    public VirtualSocketChannel(Transport network, SocketOwner process) {
        super(null);
        this.network = network;
        this.process = process;
        process.onOpened(this);
    }

    public String host() {
        return process.host();
    }

    boolean isOutputShut() {
        return outputShut;
    }

    @Override
    public ChannelInterest interest() {
        return interest;
    }

    // ---- connecting

    @Override
    public SocketChannel bind(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress wanted) {
            local = Transport.address(host(), wanted.getPort() == 0 ? network.ephemeralPort(host()) : wanted.getPort());
        }
        return this;
    }

    @Override
    public boolean connect(SocketAddress address) throws IOException {
        begin(address);
        return isBlocking() && finishConnect();
    }

    /** Connects, or throws {@code SocketTimeoutException} after the timeout. */
    void connect(SocketAddress address, long nanos) throws IOException {
        begin(address);
        if (!network.await(this::isConnectEnded, nanos, "Socket.connect")) {
            close();
            throw new SocketTimeoutException("Connect timed out");
        }
        finishConnect();
    }

    private void begin(SocketAddress address) {
        if (remote != null) {
            throw new AlreadyConnectedException();
        }
        var to = (InetSocketAddress) address;
        remote = Transport.address(Transport.hostOf(to, process), to.getPort());
        if (local == null) {
            bind(Transport.address(host(), 0));
        }
        sendSyn(remote, FIRST_RETRY);
    }

    private boolean isConnectEnded() {
        return connected || failure != null || !isOpen();
    }

    /**
     * Sends the SYN. It is retransmitted with backoff while the link is cut, and refused if no socket listens on the
     * port.
     */
    private void sendSyn(InetSocketAddress at, long retry) {
        var target = at.getHostString();
        if (!isOpen()) {
            return;
        }
        if (network.isCut(host(), target) || network.isCut(target, host())) {
            if (retry > LAST_RETRY) {
                fail("Connection timed out");
            } else {
                network.schedule(retry, () -> sendSyn(at, 2 * retry));
            }
            return;
        }
        network.send(host(), target, () -> {
            var listener = network.listener(at);
            if (listener == null) {
                network.send(target, host(), () -> fail("Connection refused"));
            } else {
                listener.arrive(this);
            }
        });
    }

    /** Creates the server's end of the connection. This end becomes connected one network latency later. */
    VirtualSocketChannel accepted(SocketOwner by, InetSocketAddress at) {
        var other = new VirtualSocketChannel(network, by);
        other.local = at;
        other.remote = local;
        other.connected = true;
        var outgoing = new Pipe(network, this, other);
        var back = new Pipe(network, other, this);
        pipes = new Pipes(back, outgoing);
        other.pipes = new Pipes(outgoing, back);
        network.send(by.host(), host(), () -> {
            connected = true;
            signal();
        });
        return other;
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (isBlocking()) {
            network.await(this::isConnectEnded, "SocketChannel.connect");
        }
        if (failure != null && !connected) {
            var refused = new ConnectException(failure);
            close();
            throw refused;
        }
        return connected;
    }

    @Override
    public boolean isConnected() {
        return connected;
    }

    @Override
    public boolean isConnectionPending() {
        return remote != null && !connected;
    }

    // ---- reading and writing

    /** Blocks until a read would return data, the end of the stream or an error. Returns false on timeout. */
    boolean awaitReadable(long nanos) throws IOException {
        var from = usable().in;
        return network.await(() -> from.isReadable() || failure != null || !isOpen(), nanos, "Socket.read");
    }

    @Override
    public int read(ByteBuffer buffer) throws IOException {
        var from = usable().in;
        if (isBlocking()) {
            network.await(() -> from.isReadable() || failure != null || !isOpen(), "SocketChannel.read");
            usable();
        }
        return inputShut ? -1 : from.read(buffer);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long totalBytes = 0;
        for (int i = offset; i < offset + length; i++) {
            int read = totalBytes > 0 && !usable().in.isReadable() ? 0 : read(buffers[i]);
            if (read < 0) {
                return totalBytes == 0 ? -1 : totalBytes;
            }
            totalBytes += read;
            if (buffers[i].hasRemaining()) {
                break;
            }
        }
        return totalBytes;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        var to = usable().out;
        if (outputShut) {
            throw new ClosedChannelException();
        }
        int written = to.write(bytes);
        while (isBlocking() && bytes.hasRemaining()) {
            network.await(() -> to.hasRoom() || failure != null || !isOpen(), "SocketChannel.write");
            usable();
            written += to.write(bytes);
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

    private Pipes usable() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (failure != null) {
            throw new SocketException(failure);
        }
        if (pipes == null) {
            throw new NotYetConnectedException();
        }
        return pipes;
    }

    // ---- closing

    /** Breaks the connection. Later operations throw an exception with the given message. */
    void fail(String reason) {
        if (isOpen() && failure == null) {
            failure = reason;
            signal();
        }
    }

    @Override
    public SocketChannel shutdownInput() {
        inputShut = true;
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        if (!outputShut) {
            usable().out.end();
            outputShut = true;
        }
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.onClosed(this);
        if (pipes != null && failure == null) {
            boolean aborts = Integer.valueOf(0).equals(options.get(StandardSocketOptions.SO_LINGER));
            if (aborts || pipes.in.hasUnread()) {
                reset(pipes.out);
            } else if (!outputShut) {
                pipes.out.end();
            }
        }
    }

    private void reset(Pipe out) {
        out.drop();
        var peer = out.reader();
        network.send(host(), peer.host(), () -> peer.fail(Pipe.RESET));
    }

    public void resetIfConnectedTo(String host) {
        if (pipes != null && pipes.out.reader().host().equals(host)) {
            pipes.out.drop();
            fail(Pipe.RESET);
        }
    }

    /** Closes the socket of a crashed process. If the host is still up, the peer gets a connection reset. */
    public void abort(boolean resetsPeer) throws IOException {
        if (pipes != null) {
            if (resetsPeer && failure == null) {
                reset(pipes.out);
            }
            pipes.out.drop();
        }
        failure = "the process has crashed";
        close();
    }

    boolean hasCrashed() {
        return process.hasCrashed();
    }

    // ---- readiness

    @Override
    public int readyOps() {
        if (pipes == null || !connected) {
            return failure == null ? 0 : SelectionKey.OP_CONNECT;
        }
        int ready = SelectionKey.OP_CONNECT;
        if (failure != null || pipes.in.isReadable()) {
            ready |= SelectionKey.OP_READ;
        }
        if (failure != null || pipes.out.hasRoom()) {
            ready |= SelectionKey.OP_WRITE;
        }
        return ready;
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
        return remote == null ? null : network.resolved(remote);
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return local;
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
