package io.ringsim.streaming.channel;

import io.ringsim.data.Bytes;
import io.ringsim.runtime.BlockingCode;
import io.ringsim.streaming.channel.DataChannels.Address;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * The handshake that opens a data channel.
 * <pre>
 * request (sender)   4 bytes MAGIC, 1 byte VERSION, 3 bytes of zero padding, 16 bytes key
 * reply (receiver)   1 byte: ACCEPTED, VERSION_UNKNOWN or KEY_UNKNOWN
 * </pre>
 *
 * <p>The key is random and valid once. The receiver has sent it over the messaging network, with its host and port. The
 * receiver closes the connection after any reply other than {@code ACCEPTED}.
 */
@BlockingCode("reads from and writes to a socket")
final class ChannelHandshake {
    private static final int MAGIC = 0x52534443;
    private static final byte VERSION = 1;
    private static final int KEY_BYTES = 16;
    private static final int PADDING_BYTES = 3;
    private static final int REQUEST_BYTES = Integer.BYTES + Byte.BYTES + PADDING_BYTES + KEY_BYTES;
    private static final int ACCEPTED = 1;
    private static final int VERSION_UNKNOWN = 2;
    private static final int KEY_UNKNOWN = 3;

    private final DataChannelSettings settings;

    ChannelHandshake(DataChannelSettings settings) {
        this.settings = settings;
    }

    /** An inbound connection that has presented its key and awaits the reply. */
    record PendingInbound(Bytes key, InboundChannel channel, Socket socket, OutputStream replies) {
        void reply(boolean isKeyKnown) throws IOException {
            ChannelHandshake.reply(replies, isKeyKnown ? ACCEPTED : KEY_UNKNOWN);
            socket.setSoTimeout(0);
        }
    }

    /** Performs the sender's side of the handshake. Blocks until the receiver replies. */
    OutboundChannel initiate(SocketChannel channel, Address peer, Bytes key) throws IOException {
        var socket = channel.socket();
        socket.setSoTimeout(settings.handshakeTimeoutMillis());
        var request =
                ByteBuffer.allocate(REQUEST_BYTES).putInt(MAGIC).put(VERSION).put(new byte[PADDING_BYTES]);
        key.writeTo(request);
        if (settings.tls().isEmpty()) {
            socket.getOutputStream().write(request.array());
            checkReply(socket.getInputStream());
            socket.setSoTimeout(0);
            return new TcpChannels.Outgoing(channel);
        }
        var secure = startClientTls(settings.tls().get(), socket, peer);
        secure.getOutputStream().write(request.array());
        checkReply(secure.getInputStream());
        secure.setSoTimeout(0);
        return new TlsChannels.Outgoing(channel, secure.getOutputStream());
    }

    private static void checkReply(InputStream replies) throws IOException {
        int reply = replies.read();
        switch (reply) {
            case ACCEPTED -> {}
            case VERSION_UNKNOWN ->
                throw new IOException("the receiver does not support version " + VERSION
                        + " of the data channel protocol; run the same version on both hosts");
            case KEY_UNKNOWN ->
                throw new IOException(
                        "the receiver rejected the data channel: it does not recognize the handshake key, or no longer expects this transfer");
            case -1 ->
                throw new EOFException(
                        "the receiver closed the connection; check that TLS is enabled on both hosts or on neither");
            default ->
                throw new IOException("unexpected handshake reply " + reply + ": the receiver is not a data channel");
        }
    }

    private static SSLSocket startClientTls(SSLContext tls, Socket socket, Address peer) throws IOException {
        var secure = (SSLSocket)
                tls.getSocketFactory().createSocket(socket, peer.host(), peer.port(), /* autoClose= */ true);
        var parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    /** Performs the receiver's side of the handshake up to reading the key. The caller sends the reply. */
    PendingInbound receive(SocketChannel channel, PageBuffers buffers) throws IOException {
        var socket = channel.socket();
        socket.setSoTimeout(settings.handshakeTimeoutMillis());
        if (settings.tls().isEmpty()) {
            var key = validateRequestAndReadKey(socket.getInputStream(), socket.getOutputStream());
            return new PendingInbound(
                    key, new TcpChannels.Incoming(channel, buffers), socket, socket.getOutputStream());
        }
        var secure = startServerTls(settings.tls().get(), socket);
        var key = validateRequestAndReadKey(secure.getInputStream(), secure.getOutputStream());
        var inbound = new TlsChannels.Incoming(channel, secure.getInputStream());
        return new PendingInbound(key, inbound, secure, secure.getOutputStream());
    }

    /**
     * Creates the server-side TLS socket with the client overload of {@code createSocket}. A socket from the server
     * overload, which takes already consumed bytes, closes the connection when the peer ends the stream and then fails
     * because it is closed.
     */
    private static SSLSocket startServerTls(SSLContext tls, Socket socket) throws IOException {
        var peerHost = socket.getInetAddress().getHostAddress();
        var secure = (SSLSocket)
                tls.getSocketFactory().createSocket(socket, peerHost, socket.getPort(), /* autoClose= */ true);
        secure.setUseClientMode(false);
        secure.setNeedClientAuth(true);
        secure.startHandshake();
        return secure;
    }

    /** Reads the sender's request and returns its key. If the version is unknown, replies so and then throws. */
    private static Bytes validateRequestAndReadKey(InputStream in, OutputStream out) throws IOException {
        var request = ByteBuffer.wrap(in.readNBytes(REQUEST_BYTES));
        if (request.remaining() < REQUEST_BYTES) {
            throw new EOFException("the peer closed the connection during the handshake");
        }
        if (request.getInt() != MAGIC) {
            throw new IOException("not a data channel handshake");
        }
        int version = request.getInt() >>> (PADDING_BYTES * Byte.SIZE);
        if (version != VERSION) {
            reply(out, VERSION_UNKNOWN);
            throw new IOException("unsupported data channel version " + version + ", expected " + VERSION
                    + "; run one release of RingSim on all hosts");
        }
        return Bytes.read(request, KEY_BYTES);
    }

    private static void reply(OutputStream out, int reply) throws IOException {
        out.write(reply);
        out.flush();
    }
}
