package io.ringsim.streaming.channel;

import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.disk.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The two ends of a data channel over TLS. Encryption rules out zero-copy, so content passes through a heap buffer. */
final class TlsChannels {
    private static final int BUFFER_BYTES = 256 << 10;

    private TlsChannels() {}

    @RealWorld("writes to a socket")
    static final class Outgoing implements OutboundChannel {
        private final SocketChannel socket;
        private final OutputStream encrypted;
        private final byte[] buffer = new byte[BUFFER_BYTES];

        Outgoing(SocketChannel socket, OutputStream encrypted) {
            this.socket = socket;
            this.encrypted = encrypted;
        }

        @Override
        public void write(ByteBuffer source) throws IOException {
            while (source.hasRemaining()) {
                int partLength = Math.min(source.remaining(), BUFFER_BYTES);
                source.get(buffer, 0, partLength);
                encrypted.write(buffer, 0, partLength);
            }
        }

        @Override
        public void write(DiskFile file, long position, long count) throws IOException {
            for (long bytesSent = 0; bytesSent < count; ) {
                int maxLength = (int) Math.min(BUFFER_BYTES, count - bytesSent);
                int partLength = file.read(ByteBuffer.wrap(buffer, 0, maxLength), position + bytesSent);
                if (partLength <= 0) {
                    throw new EOFException(file.path() + " ends at " + file.size() + ", before " + (position + count));
                }
                encrypted.write(buffer, 0, partLength);
                bytesSent += partLength;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @RealWorld("reads from a socket")
    static final class Incoming implements InboundChannel {
        private final SocketChannel socket;
        private final InputStream decrypted;
        private final byte[] buffer = new byte[BUFFER_BYTES];

        Incoming(SocketChannel socket, InputStream decrypted) {
            this.socket = socket;
            this.decrypted = decrypted;
        }

        @Override
        public ByteBuffer read(int atMost) throws IOException {
            long deadline = System.nanoTime() + FILL_NANOS;
            int wanted = Math.min(BUFFER_BYTES, atMost);
            int length = 0;
            int partLength;
            do {
                partLength = decrypted.read(buffer, length, wanted - length);
                length += Math.max(0, partLength);
            } while (partLength >= 0 && length < wanted && System.nanoTime() - deadline < 0);
            return ByteBuffer.wrap(buffer, 0, length);
        }

        @Override
        public void abort() throws IOException {
            socket.close();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
