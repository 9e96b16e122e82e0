package io.ringsim.storage.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An open file of a {@link RealDisk}. Views are slices of lazily created memory maps of up to 1 GiB each. They remain
 * readable after the file is closed or deleted, and hold its disk space until they are garbage collected. A device
 * error in a mapped region surfaces as an {@link InternalError}. Without memory mapping, views are copies.
 */
final class RealFile implements DiskFile {
    private static final int WINDOW_BYTES = 1 << 30;

    /**
     * The limit for one write call. The JDK copies a heap buffer into a direct buffer of the same size, and caches that
     * direct buffer for the thread.
     */
    private static final int MAX_WRITE_BYTES = 1 << 20;

    /** The mapped bytes of the files that this process has closed since it last requested a garbage collection. */
    private static final AtomicLong CLOSED_MAPPED_BYTES = new AtomicLong();

    private final Path root;
    private final String path;
    private final FileChannel channel;
    private final boolean mayMap;
    private volatile List<MappedByteBuffer> windows = List.of();

    RealFile(Path root, String path, FileChannel channel, boolean mayMap) {
        this.root = root;
        this.mayMap = mayMap;
        this.path = path;
        this.channel = channel;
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
    public ByteBuffer view(long position, int length) throws IOException {
        int index = (int) (position / WINDOW_BYTES);
        int offsetInWindow = (int) (position % WINDOW_BYTES);
        boolean spansTwoWindows = offsetInWindow + (long) length > WINDOW_BYTES;
        if (!mayMap || spansTwoWindows) {
            return copy(position, length);
        }
        var mapped = windows;
        if (!isMappedUpTo(mapped, index, offsetInWindow + length)) {
            try {
                mapped = mapWholeFile();
            } catch (UnsupportedOperationException cannotMap) {
                return copy(position, length);
            }
        }
        if (!isMappedUpTo(mapped, index, offsetInWindow + length)) {
            throw new EOFException(
                    path + " ends at offset " + size() + ", but the read extends to offset " + (position + length));
        }
        return mapped.get(index).slice(offsetInWindow, length);
    }

    private static boolean isMappedUpTo(List<MappedByteBuffer> windows, int index, int endInWindow) {
        return index < windows.size() && endInWindow <= windows.get(index).capacity();
    }

    private ByteBuffer copy(long position, int length) throws IOException {
        var copy = ByteBuffer.allocate(length);
        readFully(copy, position);
        return copy.flip().asReadOnlyBuffer();
    }

    private synchronized List<MappedByteBuffer> mapWholeFile() throws IOException {
        var mapped = new ArrayList<MappedByteBuffer>();
        try {
            long size = channel.size();
            for (long from = 0; from < size; from += WINDOW_BYTES) {
                int index = mapped.size();
                int length = (int) Math.min(WINDOW_BYTES, size - from);
                boolean isMapped = index < windows.size() && windows.get(index).capacity() == length;
                mapped.add(isMapped ? windows.get(index) : channel.map(FileChannel.MapMode.READ_ONLY, from, length));
            }
        } catch (IOException cause) {
            throw RealDisk.translateFailure(path, cause);
        }
        windows = List.copyOf(mapped);
        return windows;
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
    public void close() throws IOException {
        windows.forEach(window -> CLOSED_MAPPED_BYTES.addAndGet(window.capacity()));
        windows = List.of();
        try {
            channel.close();
        } catch (IOException cause) {
            throw RealDisk.translateFailure(path, cause);
        }
    }

    /**
     * Requests a garbage collection if the maps of closed files may hold more disk space than is free. Nothing else unmaps a
     * file safely. Cassandra 0.6 does the same in {@code Table.getDataFileLocation}.
     */
    static void unmapClosedFilesAbove(long freeBytes) {
        if (CLOSED_MAPPED_BYTES.getAndUpdate(bytes -> bytes > freeBytes ? 0 : bytes) > freeBytes) {
            System.gc();
        }
    }
}
