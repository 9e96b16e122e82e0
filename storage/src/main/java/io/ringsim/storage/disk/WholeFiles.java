package io.ringsim.storage.disk;

import io.ringsim.probe.Assertion;
import io.ringsim.runtime.disk.DiskPath;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads and writes small files as a whole. All methods block on the disk. */
public final class WholeFiles {
    private WholeFiles() {}

    /**
     * Returns the content of a small file.
     *
     * @param remedy the advice to the operator in the error
     * @throws CorruptFileException if the size in bytes is outside the given limits, which are inclusive
     */
    public static byte[] read(Disk disk, String path, int minBytes, int maxBytes, String remedy) throws IOException {
        try (var file = disk.openRead(path)) {
            long size = file.size();
            if (size < minBytes || size > maxBytes) {
                throw new CorruptFileException(path, 0, "invalid file size of " + size + " bytes", remedy);
            }
            HeapLimit.check(path, size);
            var content = ByteBuffer.allocate((int) size);
            file.readFully(content, 0);
            return content.array();
        }
    }

    /** Writes and fsyncs a small file, in place of any earlier one. Not atomic, and does not fsync the directory. */
    public static void write(Disk disk, String path, byte[] content) throws IOException {
        disk.delete(path);
        try (var file = disk.create(path)) {
            file.write(ByteBuffer.wrap(content), 0);
            file.force(/* metadata= */ true);
        }
    }

    /** Replaces a small file atomically, by way of the file {@code PATH.tmp}. Fsyncs the file and its directory. */
    public static void replace(Disk disk, String path, byte[] content) throws IOException {
        write(disk, path + ".tmp", content);
        disk.rename(path + ".tmp", path);
        disk.syncDirectory(DiskPath.parent(path));
        requireDurable(disk, path);
    }

    /** Asserts that a file which has just been replaced survives a power loss. */
    public static void requireDurable(Disk disk, String path) {
        Assertion.REPLACED_FILES_ARE_DURABLE.require(!disk.isUnsynced(path, Long.MAX_VALUE), "%s is unsynced", path);
    }
}
