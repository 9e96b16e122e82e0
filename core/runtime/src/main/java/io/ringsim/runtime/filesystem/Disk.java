package io.ringsim.runtime.filesystem;

import io.ringsim.runtime.disk.FileContents;
import io.ringsim.runtime.disk.FileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The storage behind a {@link VirtualFileSystem}. The file system validates each operation before it calls the disk, so
 * an {@code IOException} from the disk is always an injected fault. Paths are absolute, without the leading slash.
 */
public interface Disk {
    /** Returns the current directory entries. Lookups take no time and never fail, as if they were cached. */
    FileNames names();

    /** Puts a sorted directory listing into the order in which the caller sees it. */
    void shuffle(List<Path> entries);

    FileContents create(String path) throws IOException;

    void createDirectory(String path) throws IOException;

    void rename(String from, String to, FileContents file) throws IOException;

    void delete(String path) throws IOException;

    /**
     * Blocks for the latency of one read or write. Call this before every read and write, and read the file's size only
     * afterwards, because other threads may change the file during the wait.
     */
    void beginTransfer(String path, boolean isWrite) throws IOException;

    /** Writes the remaining bytes of the buffer, or only some if the disk is full. Returns their number. */
    int write(String path, FileContents file, long position, ByteBuffer from) throws IOException;

    void truncate(FileContents file, long size);

    /** Fsyncs a file, or the directory at the path if the file is null. */
    void force(String path, @Nullable FileContents file) throws IOException;

    /**
     * Throws if the calling code belongs to a process that has crashed. A thread that was blocked during the crash
     * still runs its finally blocks, which a real process would not do, so they must not reach the disk.
     */
    void unwindIfCrashed();
}
