package io.ringsim.storage.disk;

import java.nio.file.FileSystemException;

/**
 * Thrown when a write fails because the disk is read-only, like a file system that was remounted read-only after an
 * error.
 */
final class ReadOnlyDiskException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    ReadOnlyDiskException(String path) {
        super(path, null, "the file system is read-only; check the disk and remount it read-write");
    }
}
