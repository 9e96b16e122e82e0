package io.ringsim.runtime.filesystem;

import io.ringsim.runtime.disk.FileContents;
import io.ringsim.runtime.disk.FileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The storage behind a {@link VirtualFileSystem}, which validates each operation first. Paths are absolute, without the
 * leading slash. An {@code IOException} is an injected fault.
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

    /** Waits as long as a read or write takes. Call this before each, and before looking at the file's size. */
    void beginTransfer(String path, boolean isWrite) throws IOException;

    /** Writes the remaining bytes of the buffer, or only some if the disk is full. Returns their number. */
    int write(String path, FileContents file, long position, ByteBuffer from) throws IOException;

    void truncate(FileContents file, long size);

    /** Fsyncs a file, or the directory at the path if the file is null. */
    void force(String path, @Nullable FileContents file) throws IOException;

    /** Stops the finally blocks of code that was blocked during a crash, which a real process would not run. */
    void unwindIfCrashed();
}
