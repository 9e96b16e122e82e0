package io.ringsim.runtime.socket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The {@code Socket} adapter of a {@link VirtualSocketChannel}, with options, addresses, streams and timeouts. */
final class VirtualSocket extends Socket {
    private final VirtualSocketChannel channel;
    private int readTimeoutMillis; // 0 means no timeout

    VirtualSocket(VirtualSocketChannel channel) {
        this.channel = channel;
    }

    @Override
    public void bind(@Nullable SocketAddress address) {
        channel.bind(address);
    }

    @Override
    public void connect(SocketAddress address) throws IOException {
        connect(address, 0);
    }

    @Override
    public void connect(SocketAddress address, int millis) throws IOException {
        channel.connect(address, timeoutNanos(millis));
    }

    private static long timeoutNanos(int millis) {
        return millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var singleByte = new byte[1];
                return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!channel.awaitReadable(timeoutNanos(readTimeoutMillis))) {
                    throw new SocketTimeoutException("Read timed out");
                }
                return channel.read(ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int singleByte) throws IOException {
                write(new byte[] {(byte) singleByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                channel.write(ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public synchronized void setSoTimeout(int millis) {
        readTimeoutMillis = millis;
    }

    @Override
    public synchronized int getSoTimeout() {
        return readTimeoutMillis;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return channel.getRemoteAddress() instanceof InetSocketAddress address ? address.getAddress() : null;
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return channel.getRemoteAddress();
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return channel.getLocalAddress();
    }

    @Override
    public int getPort() {
        return channel.getRemoteAddress() instanceof InetSocketAddress address ? address.getPort() : 0;
    }

    @Override
    public int getLocalPort() {
        return channel.getLocalAddress() instanceof InetSocketAddress address ? address.getPort() : -1;
    }

    @Override
    public boolean isConnected() {
        return channel.isConnected();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public boolean isOutputShutdown() {
        return channel.isOutputShut();
    }

    @Override
    @SuppressWarnings("PMD.PreserveStackTrace") // like the JDK's, has no cause; the root cause identifies a failure
    public void shutdownOutput() throws SocketException {
        try {
            channel.shutdownOutput();
        } catch (SocketException failure) {
            throw failure;
        } catch (IOException closed) {
            throw new SocketException(String.valueOf(closed.getMessage()));
        }
    }

    @Override
    public void setSoLinger(boolean on, int seconds) {
        channel.setOption(StandardSocketOptions.SO_LINGER, on ? seconds : -1);
    }

    @Override
    public synchronized void close() throws IOException {
        channel.close();
    }

    // These options have no effect on a simulated socket.

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public void setKeepAlive(boolean on) {}

    @Override
    public void setOOBInline(boolean on) {}

    @Override
    public void setReuseAddress(boolean on) {}

    @Override
    public void setSendBufferSize(int size) {}

    @Override
    public void setReceiveBufferSize(int size) {}

    @Override
    public void setTrafficClass(int type) {}
}
