package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.HeapLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * An SSTable component that is read into memory whole. It consists of a header, a body, and the CRC32C of both.
 *
 * @param checksum the CRC32C
 * @param size the size of the file, in bytes
 */
record SmallFile(ByteBuffer body, int checksum, long size) {
    /** The maximum size of such a component. */
    static final int LIMIT = 1 << 30;

    /** Reads a component, and checks it against its size and checksum in the statistics. */
    static SmallFile read(Disk disk, String path, Component component, Statistics.Part expected) throws IOException {
        var file = read(disk, path, component, Math.min(LIMIT, expected.size()));
        if (file.checksum() != expected.checksum() || file.size() != expected.size()) {
            throw Header.corrupt(path, 0, "the file is intact, but belongs to another SSTable");
        }
        return file;
    }

    static SmallFile read(Disk disk, String path, Component component, long maxBytes) throws IOException {
        try (var file = disk.openRead(path)) {
            long size = file.size();
            if (size < Header.BYTES + Integer.BYTES || size > maxBytes) {
                throw Header.corrupt(
                        path, size, "invalid size of " + size + " bytes for a " + component.suffix() + " file");
            }
            HeapLimit.check(path, size);
            var content = ByteBuffer.allocate((int) size);
            file.readFully(content, 0);
            content.flip();
            Header.check(component, content, path);
            int end = (int) size - Integer.BYTES;
            int checksum = crc(content.array(), end);
            if (checksum != content.getInt(end)) {
                throw Header.corrupt(path, 0, "checksum mismatch");
            }
            return new SmallFile(content.limit(end).slice(), checksum, size);
        }
    }

    /** Returns the file content for a body: header, body and checksum. */
    static ByteBuffer content(String path, Component component, ByteBuffer body) throws IOException {
        int end = Header.BYTES + body.remaining();
        if (end + Integer.BYTES > LIMIT || end < 0) {
            throw new IOException(path + ": " + body.remaining()
                    + " bytes exceed the size limit of an SSTable component; split the data into several SSTables");
        }
        var content = ByteBuffer.allocate(end + Integer.BYTES);
        Header.write(component, content);
        content.put(body.duplicate());
        return content.putInt(crc(content.array(), end)).flip();
    }

    /** Returns the CRC32C of the bytes before {@code end}. */
    static int crc(byte[] bytes, int end) {
        var crc = new CRC32C();
        crc.update(bytes, 0, end);
        return (int) crc.getValue();
    }

    static CorruptFileException malformed(String path, ByteBuffer body, Exception cause) {
        return Header.corrupt(path, Header.BYTES + body.position(), String.valueOf(cause.getMessage()));
    }
}
