package io.ringsim.storage.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An open file of a {@link RealDisk}. The first {@link #readMapped} maps it in a shared {@link Arena}, and {@link #close}
 * unmaps it. That takes a handshake with every thread of the JVM, so only files with many reads are mapped.
 *
 * <p>No part of the mapping leaves this class. The JVM stops a copy from a closed arena with an exception, but it cannot
 * stop native code such as LZ4. A checksum or a channel that used the mapping would also keep the arena from closing.
 */
final class RealFile implements DiskFile {
    /**
     * The limit for one write call. The JDK copies a heap buffer into a direct buffer of the same size, and caches that
     * direct buffer for the thread.
     */
    private static final int MAX_WRITE_BYTES = 1 << 20;

    /** Unmaps the files that are never closed, such as the inputs of a compaction that was queued when its store stopped. */
    private static final Cleaner CLEANER = Cleaner.create();

    private final Path root;
    private final String path;
    private final FileChannel channel;

    /** Null before the first mapped read, and of size 0 if the file cannot be mapped. */
    private volatile @Nullable MemorySegment mapping;

    private Cleaner.Cleanable unmapping = () -> {};

    RealFile(Path root, String path, FileChannel channel, boolean mayMap) {
        this.root = root;
        this.path = path;
        this.channel = channel;
        this.mapping = mayMap ? null : MemorySegment.NULL;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        try {
            return channel.size();
        } catch (IOException cause) {
            throw RealDisk.translateFailure(path, cause);
        }
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        try {
            return channel.read(into, position);
        } catch (IOException cause) {
            throw RealDisk.translateFailure(path, cause);
        }
    }

    @Override
    public void readMapped(ByteBuffer into, long position) throws IOException {
        var mapped = mapping;
        if (mapped == null) {
            mapped = map();
        }
        int length = into.remaining();
        if (position + length > mapped.byteSize()) {
            readFully(into, position);
            return;
        }
        try {
            int offset = into.arrayOffset() + into.position();
            MemorySegment.copy(mapped, ValueLayout.JAVA_BYTE, position, into.array(), offset, length);
            into.position(into.limit());
        } catch (IllegalStateException unmapped) {
            throw new IOException(path + ": the file is closed", unmapped);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // close() closes the arena, which holds nothing if the mapping fails
    private synchronized MemorySegment map() throws IOException {
        if (mapping == null) {
            var arena = Arena.ofShared();
            try {
                mapping = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
                unmapping = CLEANER.register(this, arena::close);
            } catch (UnsupportedOperationException _) {
                mapping = MemorySegment.NULL;
            } catch (IOException cause) {
                throw RealDisk.translateFailure(path, cause);
            }
        }
        return mapping;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel to) throws IOException {
        // A failure here more likely comes from the target channel than from the disk, so it is not translated.
        return channel.transferTo(position, count, to);
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
        try {
            long offset = position;
            while (from.hasRemaining()) {
                int written =
                        channel.write(from.slice(from.position(), Math.min(from.remaining(), MAX_WRITE_BYTES)), offset);
                from.position(from.position() + written);
                offset += written;
            }
        } catch (IOException cause) {
            throw RealDisk.translateWriteFailure(path, cause, root);
        }
    }

    @Override
    public void force(boolean metadata) throws IOException {
        try {
            channel.force(metadata);
        } catch (IOException cause) {
            throw RealDisk.translateWriteFailure(path, cause, root);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        unmapping.clean();
        try {
            channel.close();
        } catch (IOException cause) {
            throw RealDisk.translateFailure(path, cause);
        }
    }
}
