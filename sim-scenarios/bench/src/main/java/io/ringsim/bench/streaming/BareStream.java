package io.ringsim.bench.streaming;

import io.ringsim.runtime.RealWorld;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.zip.CRC32C;

/**
 * The minimal work needed to transfer files between two processes durably and with checksums. The sender uses
 * {@code transferTo}. The receiver reads into a buffer, computes a checksum and writes, while fsyncs and the closing of
 * the previous file run in the background.
 */
@RealWorld("is the baseline, and uses real sockets and files")
final class BareStream {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int BYTES_PER_FSYNC = 8 << 20;

    private BareStream() {}

    /** Sends the length and content of each file, and blocks until the receiver acknowledges them. */
    static void send(SocketChannel socket, List<Path> files) throws IOException {
        var header = ByteBuffer.allocate(Long.BYTES);
        for (var path : files) {
            try (var file = FileChannel.open(path, StandardOpenOption.READ)) {
                long size = file.size();
                write(socket, header.clear().putLong(size).flip());
                for (long position = 0; position < size; ) {
                    position += file.transferTo(position, size - position, socket);
                }
            }
        }
        if (socket.read(header.clear().limit(1)) < 1) {
            throw new EOFException("the receiver closed the connection without an acknowledgement");
        }
    }

    private static void write(SocketChannel socket, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            socket.write(bytes);
        }
    }

    /** Receives the given number of files into a directory, and acknowledges them once they are fsynced. */
    static long receive(SocketChannel socket, Path directory, int files, ExecutorService executor) throws IOException {
        var buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        var header = ByteBuffer.allocate(Long.BYTES);
        var previousFileClosed = CompletableFuture.completedFuture(true);
        long totalBytes = 0;
        for (int i = 0; i < files; i++) {
            fill(socket, header.clear());
            long size = header.flip().getLong();
            var file = FileChannel.open(
                    directory.resolve(String.valueOf(i)), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            var pendingFsync = receiveFile(socket, file, size, buffer, executor);
            previousFileClosed.join();
            previousFileClosed = pendingFsync.thenApplyAsync(any -> syncAndClose(file), executor);
            totalBytes += size;
        }
        previousFileClosed.join();
        write(socket, header.clear().put((byte) 1).flip());
        return totalBytes;
    }

    /** Receives the content of one file, and returns its last background fsync. */
    private static CompletableFuture<Boolean> receiveFile(
            SocketChannel socket, FileChannel file, long size, ByteBuffer buffer, ExecutorService executor)
            throws IOException {
        var crc = new CRC32C();
        var pendingFsync = CompletableFuture.completedFuture(true);
        long unsyncedBytes = 0;
        for (long position = 0; position < size; ) {
            fill(socket, buffer.clear().limit((int) Math.min(BUFFER_BYTES, size - position)));
            crc.update(buffer.flip());
            buffer.flip();
            unsyncedBytes += buffer.remaining();
            while (buffer.hasRemaining()) {
                position += file.write(buffer, position);
            }
            if (unsyncedBytes >= BYTES_PER_FSYNC && pendingFsync.isDone()) {
                unsyncedBytes = 0;
                pendingFsync = CompletableFuture.supplyAsync(() -> force(file, /* metadata= */ false), executor);
            }
        }
        // Using the checksum keeps the JIT from eliminating its computation.
        if (crc.getValue() == 0) {
            throw new EOFException("unexpected checksum of 0");
        }
        return pendingFsync;
    }

    private static void fill(SocketChannel socket, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                throw new EOFException("the sender closed the connection");
            }
        }
    }

    /** Fsyncs a file. Always returns true, so that a future can supply the result. */
    static boolean force(FileChannel file, boolean metadata) {
        try {
            file.force(metadata);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean syncAndClose(FileChannel file) {
        try (file) {
            return force(file, /* metadata= */ true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
