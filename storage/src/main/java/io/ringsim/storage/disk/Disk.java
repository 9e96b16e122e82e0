package io.ringsim.storage.disk;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The file system of one node. Paths are relative to the node's directory and use {@code /} as the separator.
 *
 * <p>File content is durable only after {@link DiskFile#force} (fsync). A creation, rename or deletion is durable only
 * after {@link #syncDirectory} on the parent directory. A crash may lose unsynced changes, wholly or partly, and in any
 * order.
 *
 * <p>All methods fail with an {@link IOException} that names the path: {@link NoSpaceLeftException} if the disk is full,
 * {@link ReadOnlyDiskException} if it is read-only, and another type for any other error.
 */
public interface Disk {
    /**
     * Creates a file and any missing parent directories, and opens the file for reading and writing. Fails if the file
     * exists.
     */
    DiskFile create(String path) throws IOException;

    /** Opens a file for reading and writing. */
    DiskFile open(String path) throws IOException;

    /** Opens an immutable file for reading. */
    DiskFile openRead(String path) throws IOException;

    boolean exists(String path) throws IOException;

    /**
     * Returns the sorted names in a directory, or an empty list if the directory does not exist. Names of
     * subdirectories end in {@code /}.
     */
    List<String> list(String directory) throws IOException;

    /** Renames a file atomically, replacing any file with the target name. The target directory must exist. */
    void rename(String from, String to) throws IOException;

    /**
     * Creates a hard link to an immutable, fsynced file, and any missing parent directories. Fails if the link exists.
     */
    void link(String existing, String link) throws IOException;

    /** Deletes a file or an empty directory, if it exists. Open handles of the file remain readable. */
    void delete(String path) throws IOException;

    /** Fsyncs a directory, so that the directory and all creations, renames and deletions in it survive a crash. */
    void syncDirectory(String directory) throws IOException;

    /**
     * Returns true if a power loss could lose a file's name, or any of its first {@code bytes} bytes. Only a simulated disk
     * knows this, so only assertions may ask. The call is not a disk operation.
     */
    default boolean isUnsynced(String path, long bytes) {
        return false;
    }

    /** Returns whether an fsync takes no time, real or virtual, so that writers gain nothing from sharing one. */
    default boolean syncsInstantly() {
        return false;
    }

    /** Returns the free space, in bytes. */
    long freeBytes() throws IOException;

    /** Returns the free space where the next SSTable would be written, in bytes. */
    default long freeBytesForSSTable() throws IOException {
        return freeBytes();
    }

    /** Returns the free space of each file system that takes SSTables. The keys only tell the file systems apart. */
    default Map<Object, Long> freeBytesByVolume() throws IOException {
        return Collections.singletonMap(this, freeBytes());
    }

    /**
     * Locks the disk exclusively for one store, until the returned lock is closed.
     *
     * @throws IOException if another store holds the lock; the message explains how to identify that store
     */
    Closeable lock() throws IOException;
}
