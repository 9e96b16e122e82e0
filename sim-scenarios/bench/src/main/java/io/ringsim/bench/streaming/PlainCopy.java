package io.ringsim.bench.streaming;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.runtime.RealWorld;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.zip.CRC32C;

/**
 * The minimal work needed to copy files within one process durably and with checksums: read into a buffer, compute a
 * checksum and write, with fsyncs in the background.
 */
@RealWorld("is the baseline, and fsyncs in the background while writing")
record PlainCopy(List<Path> files, ExecutorService executor) implements Alternation.Load {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int BYTES_PER_FSYNC = 8 << 20;

    PlainCopy {
        files = List.copyOf(files);
    }

    @Override
    public Alternation.Work prepare() {
        var folder = BenchFolder.create("copy");
        return new Alternation.Work() {
            @Override
            public long run() {
                return copy(folder.path());
            }

            @Override
            public void finish() {
                folder.close();
            }
        };
    }

    private long copy(Path directory) {
        var buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        long bytes = 0;
        for (int i = 0; i < files.size(); i++) {
            try (var from = FileChannel.open(files.get(i), StandardOpenOption.READ);
                    var to = FileChannel.open(
                            directory.resolve(String.valueOf(i)),
                            StandardOpenOption.CREATE_NEW,
                            StandardOpenOption.WRITE)) {
                bytes += copy(from, to, buffer);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return bytes;
    }

    private long copy(FileChannel from, FileChannel to, ByteBuffer buffer) throws IOException {
        var crc = new CRC32C();
        var pendingFsync = CompletableFuture.completedFuture(true);
        long position = 0;
        long syncedPosition = 0;
        while (from.read(buffer.clear(), position) > 0) {
            crc.update(buffer.flip());
            buffer.flip();
            while (buffer.hasRemaining()) {
                position += to.write(buffer, position);
            }
            if (position - syncedPosition >= BYTES_PER_FSYNC && pendingFsync.isDone()) {
                syncedPosition = position;
                pendingFsync =
                        CompletableFuture.supplyAsync(() -> BareStream.force(to, /* metadata= */ false), executor);
            }
        }
        // Using the checksum keeps the JIT from eliminating its computation.
        if (crc.getValue() == 0) {
            throw new EOFException("unexpected checksum of 0");
        }
        pendingFsync.join();
        BareStream.force(to, /* metadata= */ true);
        return position;
    }
}
