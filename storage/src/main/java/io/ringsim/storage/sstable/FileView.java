package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.DiskFile;
import io.ringsim.storage.disk.HeapLimit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Random access to an immutable file. Each region is copied into the reader's buffer, from a memory map if the disk
 * supports mapping, so it stays readable after the file is closed.
 */
final class FileView implements Closeable {
    private final DiskFile file;
    private final long size;

    private FileView(DiskFile file, long size) {
        this.file = file;
        this.size = size;
    }

    /** Returns a view that owns the file, and closes it when the view is closed. */
    static FileView of(DiskFile file) throws IOException {
        long size = file.size();
        if (size > 0) {
            file.readFully(ByteBuffer.allocate(1), 0); // An unreadable file fails now, and not in a query.
        }
        return new FileView(file, size);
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
        HeapLimit.check(path(), length);
        var copy = buffers.storedBuffer(length);
        // A device error cuts the copy short, and the JVM reports it later. The buffer's previous region must not pass
        // as this one meanwhile, so its checksum is erased.
        if (length >= Integer.BYTES) {
            copy.putInt(length - Integer.BYTES, 0);
        }
        file.readMapped(copy, offset);
        return copy.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
