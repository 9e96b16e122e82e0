package io.ringsim.streaming.channel;

import io.ringsim.data.Bytes;
import io.ringsim.network.guard.ConnectionSlots;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.runtime.BlockingCode;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A host's endpoint for streamed file content: accepts inbound data channels for its nodes, and opens outbound ones. A
 * receiving node registers and gets an address and a random one-time key, which it sends to the peer over the messaging
 * network. Connections without a registered key are closed. Channels between nodes of the same host are in-process.
 * Thread-safe.
 */
@BlockingCode("listens on a socket with a dedicated thread")
public final class DataChannels implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DataChannels.class);
    private static final int KEY_BYTES = 16;
    private static final long IDLE_SECONDS = 10;
    /** The buffer size: large enough to amortize system calls, and small enough for the CPU cache. */
    private static final int BUFFER_BYTES = 1 << 20;

    private static final int MAX_IDLE_BUFFERS = 64;

    private static final int BACKLOG = 1024;

    /** The pause after a failed accept, which fails again at once while the process has no free file descriptor. */
    private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

    private final DataChannelSettings settings;
    private final ServerSocketChannel server;
    private final int port;
    private final Address address;
    private final ChannelHandshake handshake;
    private final PageBuffers buffers = new PageBuffers(BUFFER_BYTES, MAX_IDLE_BUFFERS);
    private final SecureRandom random = new SecureRandom();
    private final Map<Bytes, Consumer<InboundChannel>> registrations = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor handshakeExecutor;
    private final Thread acceptor = newDaemon(this::acceptConnections, "ringsim-data-accept");
    private final ConnectionSlots handshakeSlots;
    private final ThrottledLog rejectionLog = new ThrottledLog(LOG::warn);

    /** The address at which a host accepts data channels. */
    public record Address(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    private DataChannels(DataChannelSettings settings, ServerSocketChannel server, int port) {
        this.settings = settings;
        this.server = server;
        this.port = port;
        this.address =
                new Address(settings.advertised(), settings.advertisedPort() == 0 ? port : settings.advertisedPort());
        this.handshake = new ChannelHandshake(settings);
        this.handshakeExecutor = new ThreadPoolExecutor(
                settings.maxHandshakes(),
                settings.maxHandshakes(),
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(BACKLOG),
                task -> newDaemon(task, "ringsim-data-greeting"));
        handshakeExecutor.allowCoreThreadTimeOut(true);
        this.handshakeSlots = new ConnectionSlots(settings.maxHandshakes());
    }

    private static Thread newDaemon(Runnable task, String name) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Binds the server socket and starts accepting connections.
     *
     * @throws IOException if the address cannot be bound; the message names the address
     */
    public static DataChannels open(DataChannelSettings settings) throws IOException {
        var server = ServerSocketChannel.open();
        try {
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            server.bind(new InetSocketAddress(settings.bind(), settings.port()), BACKLOG);
            int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
            var channels = new DataChannels(settings, server, port);
            channels.acceptor.start();
            return channels;
        } catch (IOException e) {
            server.close();
            throw new IOException(
                    "cannot listen for data channels on " + settings.bind() + ":" + settings.port() + ": "
                            + e.getMessage() + "; choose another port, or 0 for any free port",
                    e);
        }
    }

    /** Returns the address that is advertised to peers. */
    public Address address() {
        return address;
    }

    /** Returns the local listening port. */
    public int port() {
        return port;
    }

    /** A registration for one inbound channel, with the address and one-time key that the sender needs. */
    public final class Registration implements Closeable {
        private final Bytes key;

        private Registration(Bytes key) {
            this.key = key;
        }

        public Bytes key() {
            return key;
        }

        public Address address() {
            return address;
        }

        /** Cancels the registration, which invalidates its key. */
        @Override
        public void close() {
            registrations.remove(key);
        }
    }

    /**
     * Registers for one inbound channel.
     *
     * @param onConnected called with the channel once the sender connects, on another thread
     */
    public Registration expect(Consumer<InboundChannel> onConnected) {
        var bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        var key = Bytes.wrap(bytes);
        registrations.put(key, onConnected);
        return new Registration(key);
    }

    /** An outbound connection attempt. Closing it from any thread aborts the attempt or the established channel. */
    public final class Connector implements Closeable {
        private final SocketChannel socket;
        private final InProcessChannel inProcessChannel = new InProcessChannel(buffers);

        private Connector() throws IOException {
            socket = SocketChannel.open();
        }

        /** Connects and presents the key. Blocks until the peer accepts the key. */
        public OutboundChannel connect(Address peer, Bytes key) throws IOException {
            if (peer.equals(address)) {
                socket.close();
                return connectInProcess(inProcessChannel, key);
            }
            try {
                socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
                socket.socket()
                        .connect(new InetSocketAddress(peer.host(), peer.port()), settings.handshakeTimeoutMillis());
                return handshake.initiate(socket, peer, key);
            } catch (IOException e) {
                socket.close();
                throw new IOException("cannot send content to " + peer + ": " + e.getMessage(), e);
            }
        }

        @Override
        public void close() throws IOException {
            inProcessChannel.close();
            abort();
        }

        /**
         * Shuts down output before closing. Closing alone would not wake a thread that is blocked sending a file to a
         * stalled peer, and the file would stay open.
         */
        private void abort() throws IOException {
            try {
                if (socket.isConnected()) {
                    socket.shutdownOutput();
                }
            } catch (IOException e) {
                LOG.debug("a data channel was already disconnected when it was aborted", e);
            } finally {
                socket.close();
            }
        }
    }

    public Connector newConnector() throws IOException {
        return new Connector();
    }

    private OutboundChannel connectInProcess(InProcessChannel channel, Bytes key) throws IOException {
        var onConnected = registrations.remove(key);
        if (onConnected == null) {
            throw new IOException("the data channel key is no longer registered at " + address);
        }
        onConnected.accept(channel);
        return channel;
    }

    private void acceptConnections() {
        while (server.isOpen()) {
            try {
                startHandshake(server.accept());
            } catch (IOException e) {
                if (server.isOpen()) {
                    rejectionLog.warn("cannot accept a data channel connection at " + address + ": " + e.getMessage());
                    LockSupport.parkNanos(ACCEPT_PAUSE.toNanos());
                }
            }
        }
    }

    private void startHandshake(SocketChannel socket) {
        var peerHost = socket.socket().getInetAddress().getHostAddress();
        var slot = handshakeSlots.add(peerHost, () -> reject(socket, peerHost, "too many concurrent handshakes"));
        try {
            handshakeExecutor.execute(() -> handleConnection(socket, peerHost, slot));
        } catch (RejectedExecutionException busy) {
            slot.release();
            reject(socket, peerHost, "too many concurrent handshakes");
        }
    }

    private void handleConnection(SocketChannel socket, String peerHost, ConnectionSlots.Slot slot) {
        try {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            var inbound = handshake.receive(socket, buffers);
            if (!slot.release()) {
                return; // This handshake was evicted, and the eviction has closed the socket.
            }
            var onConnected = registrations.remove(inbound.key());
            inbound.reply(onConnected != null);
            if (onConnected == null) {
                throw new IOException("unknown key");
            }
            onConnected.accept(inbound.channel());
        } catch (IOException e) {
            slot.release();
            reject(socket, peerHost, String.valueOf(e.getMessage()));
        }
    }

    private void reject(SocketChannel socket, String peerHost, String reason) {
        if (server.isOpen()) {
            rejectionLog.warn("rejected a data channel connection from " + peerHost + " at " + address + ": " + reason);
        }
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a rejected data channel connection could not be closed", e);
        }
    }

    /**
     * Stops listening, aborts unfinished handshakes and cancels all registrations. Established channels stay open. The
     * port can be bound again as soon as this method returns.
     */
    @Override
    public void close() throws IOException {
        server.close();
        try {
            // The operating system keeps the port bound until the blocked accept has returned.
            acceptor.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        handshakeSlots.evictAll();
        handshakeExecutor.shutdown();
        registrations.clear();
    }
}
