package io.ringsim.streaming.channel;

import io.ringsim.runtime.BlockingCode;
import io.ringsim.storage.disk.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** The two ends of a data channel over plain TCP. */
final class TcpChannels {
    private TcpChannels() {}

    /** The sending end, which transfers files from the page cache to the socket with zero-copy. */
    @BlockingCode("writes to a socket")
    record Outgoing(SocketChannel socket) implements OutboundChannel {
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                socket.write(bytes);
            }
        }

        @Override
        public void write(DiskFile file, long position, long count) throws IOException {
            for (long bytesSent = 0; bytesSent < count; ) {
                long transferred = file.transferTo(position + bytesSent, count - bytesSent, socket);
                if (transferred <= 0) {
                    throw new EOFException(file.path() + " ends at " + file.size() + ", before " + (position + count));
                }
                bytesSent += transferred;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** The receiving end, which reads into a pooled buffer. */
    @BlockingCode("reads from a socket")
    static final class Incoming implements InboundChannel {
        private final SocketChannel socket;
        private final PageBuffers buffers;
        /** Null before the first read and after close. */
        private @Nullable ByteBuffer buffer;

        private boolean hasEnded;

        Incoming(SocketChannel socket, PageBuffers buffers) {
            this.socket = socket;
            this.buffers = buffers;
        }

        @Override
        public ByteBuffer read(int atMost) throws IOException {
            var readBuffer = buffer == null ? buffers.take() : buffer;
            buffer = readBuffer;
            readBuffer.clear().limit(Math.min(readBuffer.capacity(), atMost));
            long deadline = System.nanoTime() + FILL_NANOS;
            boolean isLate = false;
            while (!hasEnded && !isLate && readBuffer.hasRemaining()) {
                hasEnded = socket.read(readBuffer) < 0;
                isLate = System.nanoTime() - deadline > 0;
            }
            return readBuffer.flip();
        }

        @Override
        public void abort() throws IOException {
            socket.close();
        }

        @Override
        public void close() throws IOException {
            if (buffer != null) {
                buffers.release(buffer);
                buffer = null;
            }
            socket.close();
        }
    }
}
