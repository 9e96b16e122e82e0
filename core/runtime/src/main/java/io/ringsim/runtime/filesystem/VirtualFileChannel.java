package io.ringsim.runtime.filesystem;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;

import io.ringsim.runtime.disk.FileContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file or directory of a {@link Disk}. A directory can only be fsynced. */
final class VirtualFileChannel extends FileChannel {
    /** The position of a read or write that uses and advances the channel's own position. */
    private static final long CHANNEL_POSITION = -1;

    private static final int TRANSFER_BYTES = 64 * 1024;

    private final Disk disk;
    private final List<VirtualFileChannel> openChannels; // of the whole disk
    private final String path;
    private final @Nullable FileContents file; // null for a directory
    private final boolean isReadable;
    private final boolean isWritable;
    private final boolean appends;
    private final boolean syncsEachWrite;
    private final List<FileLock> locks = new ArrayList<>();
    private long position;

    VirtualFileChannel(
            Disk disk,
            List<VirtualFileChannel> openChannels,
            String path,
            @Nullable FileContents file,
            Collection<? extends OpenOption> options) {
        this.disk = disk;
        this.openChannels = openChannels;
        this.path = path;
        this.file = file;
        this.isWritable = VirtualFileSystem.isWritable(options);
        this.isReadable = options.contains(READ) || !isWritable;
        this.appends = options.contains(APPEND);
        this.syncsEachWrite = options.contains(SYNC) || options.contains(DSYNC);
        openChannels.add(this);
    }

    private void checkOpen() throws ClosedChannelException {
        if (!isOpen()) {
            disk.unwindIfCrashed();
            throw new ClosedChannelException();
        }
    }

    /** Returns the content of the file. Throws if the channel is closed or refers to a directory. */
    private FileContents file() throws IOException {
        checkOpen();
        if (file == null) {
            throw new IOException("/" + path + ": Is a directory");
        }
        return file;
    }

    private FileContents writableFile() throws IOException {
        var writable = file();
        if (!isWritable) {
            throw new NonWritableChannelException();
        }
        return writable;
    }

    private static long requireNonNegative(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("a position or size must not be negative, but is " + offset);
        }
        return offset;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return readAt(CHANNEL_POSITION, into);
    }

    @Override
    public int read(ByteBuffer into, long from) throws IOException {
        return readAt(requireNonNegative(from), into);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            int read = read(buffers[i]);
            if (read < 0) {
                return total == 0 ? -1 : total;
            }
            total += read;
        }
        return total;
    }

    private int readAt(long offset, ByteBuffer into) throws IOException {
        var contents = file();
        if (!isReadable) {
            throw new NonReadableChannelException();
        }
        disk.beginTransfer(path, /* isWrite= */ false);
        long from = offset == CHANNEL_POSITION ? position : offset;
        if (from >= contents.size()) {
            return into.hasRemaining() ? -1 : 0;
        }
        int length = (int) Math.min(into.remaining(), contents.size() - from);
        contents.read(from, length, into);
        if (offset == CHANNEL_POSITION) {
            position += length;
        }
        return length;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return writeAt(CHANNEL_POSITION, from);
    }

    @Override
    public int write(ByteBuffer from, long to) throws IOException {
        return writeAt(requireNonNegative(to), from);
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            total += write(buffers[i]);
            if (buffers[i].hasRemaining()) {
                break;
            }
        }
        return total;
    }

    private int writeAt(long offset, ByteBuffer from) throws IOException {
        var contents = writableFile();
        disk.beginTransfer(path, /* isWrite= */ true);
        // On Linux, a file that was opened with APPEND ignores the offset of a write.
        long to = appends || offset == CHANNEL_POSITION ? position() : offset;
        int written = disk.write(path, contents, to, from);
        if (offset == CHANNEL_POSITION) {
            position += written;
        }
        if (syncsEachWrite) {
            force(/* metaData= */ true);
        }
        return written;
    }

    @Override
    public long position() throws IOException {
        checkOpen();
        return appends ? size() : position;
    }

    @Override
    public FileChannel position(long newPosition) throws IOException {
        checkOpen();
        position = requireNonNegative(newPosition);
        return this;
    }

    @Override
    public long size() throws IOException {
        return file().size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        disk.truncate(writableFile(), requireNonNegative(size));
        position = Math.min(position, size);
        return this;
    }

    /** Like fdatasync, {@code force(false)} also makes the file's size durable. */
    @Override
    public void force(boolean metaData) throws IOException {
        checkOpen();
        disk.force(path, file);
    }

    @Override
    public long transferTo(long from, long count, WritableByteChannel target) throws IOException {
        var buffer = ByteBuffer.allocate((int) Math.min(requireNonNegative(count), Math.max(0, size() - from)));
        read(buffer, from);
        return target.write(buffer.flip());
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long to, long count) throws IOException {
        var buffer = ByteBuffer.allocate(TRANSFER_BYTES);
        long total = 0;
        while (to <= size()) {
            buffer.clear().limit((int) Math.min(TRANSFER_BYTES, count - total));
            if (source.read(buffer) <= 0) {
                break;
            }
            buffer.flip();
            while (buffer.hasRemaining()) {
                total += write(buffer, to + total);
            }
        }
        return total;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long from, long size) {
        throw VirtualFileSystem.unsupported("memory-mapped files", "use read and write");
    }

    /**
     * Locks a region of the file. Never blocks, because only one process uses a disk, and an overlapping lock within
     * one process is an error.
     */
    @Override
    public FileLock lock(long from, long size, boolean shared) throws IOException {
        var contents = shared ? file() : writableFile();
        for (var channel : openChannels) {
            if (channel.file == contents && channel.locks.stream().anyMatch(lock -> lock.overlaps(from, size))) {
                throw new OverlappingFileLockException();
            }
        }
        var lock = new FileLock(this, from, size, shared) {
            @Override
            public boolean isValid() {
                return locks.contains(this);
            }

            @Override
            public void release() {
                locks.remove(this);
            }
        };
        locks.add(lock);
        return lock;
    }

    @Override
    public FileLock tryLock(long from, long size, boolean shared) throws IOException {
        return lock(from, size, shared);
    }

    /** Closes the channel, because its process has ended. */
    void abort() {
        try {
            close();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    protected void implCloseChannel() {
        locks.clear();
        openChannels.remove(this);
    }
}
