package io.ringsim.bench.storage;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/** The minimal work needed to write rows durably to a file. It is the baseline for the storage engine. */
@RealWorld("is the baseline, and fsyncs in the background while writing")
final class PlainFile {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final int BYTES_PER_FSYNC = 16 << 20;

    private PlainFile() {}

    /**
     * Appends the rows, each with a CRC32C. Writes whenever the buffer is full, and fsyncs in the background after
     * every second buffer.
     */
    static void append(SampleRows rows, Path path, int bufferBytes) {
        var crc = new CRC32C();
        var buffer = ByteBuffer.allocateDirect(bufferBytes);
        var pendingFsync = CompletableFuture.completedFuture(true);
        int buffersWritten = 0;
        try (var file = open(path)) {
            for (int i = 0; i < rows.count(); i++) {
                int length = rows.key(i).length + rows.value(i).length;
                if (buffer.remaining() < length + Integer.BYTES) {
                    drain(buffer, file);
                    buffersWritten++;
                    if (buffersWritten % 2 == 0) {
                        pendingFsync = pendingFsync.thenApplyAsync(any -> force(file));
                    }
                }
                int start = buffer.position();
                buffer.put(rows.key(i)).put(rows.value(i));
                crc.reset();
                crc.update(buffer.duplicate().flip().position(start));
                buffer.putInt((int) crc.getValue());
            }
            drain(buffer, file);
            pendingFsync.join();
            file.force(false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a zero-filled file with room for the rows, so that appending them does not change the file size. */
    static FileChannel reserve(SampleRows rows, Path path) {
        try {
            var file = open(path);
            var zeros = ByteBuffer.allocateDirect(1 << 20);
            for (long left = rows.bytes() + (long) rows.count() * Integer.BYTES; left > 0; left -= zeros.capacity()) {
                drain(zeros.position(zeros.capacity()), file);
            }
            file.force(true);
            return file.position(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Appends the rows to a preallocated file, each with a CRC32C, and fsyncs after every row. */
    static void appendEach(SampleRows rows, FileChannel file) {
        var crc = new CRC32C();
        var buffer = ByteBuffer.allocateDirect(BLOCK_BYTES);
        try {
            for (int i = 0; i < rows.count(); i++) {
                buffer.put(rows.key(i)).put(rows.value(i));
                crc.reset();
                crc.update(buffer.duplicate().flip());
                drain(buffer.putInt((int) crc.getValue()), file);
                file.force(false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void close(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileChannel open(Path path) throws IOException {
        return FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private static void drain(ByteBuffer buffer, FileChannel file) throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
        buffer.clear();
    }

    /** A file written by {@link #compress}, with the end offset of each block. */
    record Compressed(Path path, List<Integer> ends) {}

    /**
     * Writes rows in LZ4-compressed blocks of 16 KiB, each followed by its CRC32C. Fsyncs in the background every 16
     * MiB.
     */
    static Compressed compress(SampleRows rows, int from, int to, Path path) {
        try (var file = open(path)) {
            var blocks = new Blocks(file);
            for (int i = from; i < to; i++) {
                blocks.reserve(rows.key(i).length + rows.value(i).length)
                        .put(rows.key(i))
                        .put(rows.value(i));
            }
            blocks.finish();
            return new Compressed(path, blocks.ends);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads compressed files, verifies and decompresses their blocks, and writes the blocks round-robin to one output
     * file.
     */
    static void copy(List<Compressed> inputs, Path path) {
        var decompressed = new byte[BLOCK_BYTES];
        try (var file = open(path)) {
            var blocks = new Blocks(file);
            var sources = new ArrayList<Source>();
            for (var input : inputs) {
                sources.add(Source.of(input));
            }
            int maxBlocks = sources.stream().mapToInt(Source::count).max().orElse(0);
            for (int i = 0; i < maxBlocks; i++) {
                for (var source : sources) {
                    int length = i < source.count() ? source.read(i, decompressed) : 0;
                    blocks.reserve(length).put(decompressed, 0, length);
                }
            }
            blocks.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A memory-mapped input of {@link #copy}. */
    private record Source(ByteBuffer file, List<Integer> ends, CRC32C crc, LZ4SafeDecompressor decompressor) {
        static Source of(Compressed input) throws IOException {
            try (var channel = FileChannel.open(input.path(), StandardOpenOption.READ)) {
                var mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
                return new Source(
                        mapped,
                        input.ends(),
                        new CRC32C(),
                        LZ4Factory.fastestInstance().safeDecompressor());
            }
        }

        int count() {
            return ends.size();
        }

        /** Verifies and decompresses a block into the array, and returns its uncompressed length. */
        int read(int block, byte[] into) throws IOException {
            int start = block == 0 ? 0 : ends.get(block - 1);
            int length = ends.get(block) - Integer.BYTES - start;
            crc.reset();
            crc.update(file.slice(start, length));
            if (file.getInt(start + length) != (int) crc.getValue()) {
                throw new IOException("checksum mismatch in block " + block);
            }
            return decompressor.decompress(file, start, length, ByteBuffer.wrap(into), 0, into.length);
        }
    }

    /** Compresses blocks, and writes them to a file through a buffer. */
    @RealWorld("is the baseline, and fsyncs in the background while writing")
    private static final class Blocks {
        private final LZ4Compressor compressor = LZ4Factory.fastestInstance().fastCompressor();
        private final CRC32C crc = new CRC32C();
        private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        private final ByteBuffer output = ByteBuffer.allocate(1 << 20);
        private final int maxCompressedBytes = compressor.maxCompressedLength(BLOCK_BYTES) + Integer.BYTES;
        private final List<Integer> ends = new ArrayList<>();
        private final FileChannel file;
        private int writtenBytes;
        private int unsyncedBytes;
        private CompletableFuture<Boolean> pendingFsync = CompletableFuture.completedFuture(true);

        private Blocks(FileChannel file) {
            this.file = file;
        }

        /** Returns the current block, after starting a new one if it lacks room for the bytes. */
        ByteBuffer reserve(int bytes) throws IOException {
            if (block.remaining() < bytes) {
                writeBlock();
            }
            return block;
        }

        private void writeBlock() throws IOException {
            if (output.remaining() < maxCompressedBytes) {
                write();
            }
            int start = output.position();
            int length = compressor.compress(block.array(), 0, block.position(), output.array(), start);
            crc.reset();
            crc.update(output.array(), start, length);
            output.position(start + length).putInt((int) crc.getValue());
            ends.add(writtenBytes + output.position());
            block.clear();
        }

        private void write() throws IOException {
            writtenBytes += output.position();
            unsyncedBytes += output.position();
            drain(output, file);
            if (unsyncedBytes >= BYTES_PER_FSYNC) {
                unsyncedBytes = 0;
                pendingFsync = pendingFsync.thenApplyAsync(any -> force(file));
            }
        }

        private void finish() throws IOException {
            writeBlock();
            write();
            pendingFsync.join();
            force(file);
        }
    }

    /** Fsyncs a file. Always returns true, so that a future can supply the result. */
    private static boolean force(FileChannel file) {
        try {
            file.force(true);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the files without decoding them, and computes a CRC32C of their content. */
    static long read(Iterable<Path> paths) {
        var crc = new CRC32C();
        var buffer = ByteBuffer.allocateDirect(1 << 20);
        long bytes = 0;
        for (var path : paths) {
            try (var file = FileChannel.open(path, StandardOpenOption.READ)) {
                while (file.read(buffer.clear()) >= 0) {
                    bytes += buffer.position();
                    crc.update(buffer.flip());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return bytes;
    }
}
