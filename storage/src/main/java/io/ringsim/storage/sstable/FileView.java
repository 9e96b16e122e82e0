package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.DiskFile;
import io.ringsim.storage.disk.HeapLimit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Random access to an immutable file. The whole file is memory-mapped if the disk supports mapping. Otherwise each
 * region is read into the reader's buffer.
 */
final class FileView implements Closeable {
    private static final int SEGMENT_POWER = 30;
    private static final long SEGMENT_BYTES = 1L << SEGMENT_POWER;

    private final DiskFile file;
    private final long size;
    /** The mapped 1 GiB segments of the file; empty if the disk does not map files. */
    private final ByteBuffer[] segments;

    private FileView(DiskFile file, long size, ByteBuffer[] segments) {
        this.file = file;
        this.size = size;
        this.segments = segments;
    }

    /** Returns a view that owns the file, and closes it when the view is closed. */
    static FileView of(DiskFile file) throws IOException {
        long size = file.size();
        if (size == 0 || !file.view(0, 1).isDirect()) {
            return new FileView(file, size, new ByteBuffer[0]);
        }
        var segments = new ByteBuffer[(int) ((size + SEGMENT_BYTES - 1) >>> SEGMENT_POWER)];
        for (int i = 0; i < segments.length; i++) {
            segments[i] = file.view(i * SEGMENT_BYTES, (int) Math.min(size - i * SEGMENT_BYTES, SEGMENT_BYTES));
        }
        return new FileView(file, size, segments);
    }

    DiskFile file() {
        return file;
    }

    String path() {
        return file.path();
    }

    long size() {
        return size;
    }

    /** Returns a region of the file. The buffer is valid until the next read with the same buffers. */
    ByteBuffer readRegion(long offset, int length, ReadBuffers buffers) throws IOException {
        boolean isInFile = offset >= 0 && length >= 0 && offset <= size - length;
        if (!isInFile) {
            throw Header.corrupt(path(), size, "the file ends before offset " + (offset + length));
        }
        HeapLimit.check(path(), length); // callers copy a mapped region too
        int offsetInSegment = (int) (offset & (SEGMENT_BYTES - 1));
        if (segments.length > 0 && offsetInSegment <= SEGMENT_BYTES - length) {
            return segments[(int) (offset >>> SEGMENT_POWER)].slice(offsetInSegment, length);
        }
        var copy = buffers.storedBuffer(length);
        file.readFully(copy, offset);
        return copy.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
