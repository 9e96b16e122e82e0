package io.ringsim.bench.streaming;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/** A file channel whose writes are throttled by {@link SlowFiles}. */
final class SlowChannel extends FileChannel {
    private final SlowFiles files;
    private final FileChannel delegate;

    SlowChannel(SlowFiles files, FileChannel delegate) {
        this.files = files;
        this.delegate = delegate;
    }

    @Override
    public int write(ByteBuffer from, long position) throws IOException {
        return files.write(delegate, from, position);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int written = files.write(delegate, from, delegate.position());
        delegate.position(delegate.position() + written);
        return written;
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        long written = 0;
        for (int i = offset; i < offset + length; i++) {
            written += write(from[i]);
        }
        return written;
    }

    @Override
    public long transferFrom(ReadableByteChannel from, long position, long count) {
        throw new UnsupportedOperationException("transferFrom would bypass the write throttle");
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        if (mode != MapMode.READ_ONLY) {
            throw new UnsupportedOperationException("a writable mapping would bypass the write throttle");
        }
        return delegate.map(mode, position, size);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return delegate.read(into);
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        return delegate.read(into, position);
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        return delegate.read(into, offset, length);
    }

    @Override
    public long position() throws IOException {
        return delegate.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        delegate.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return delegate.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        delegate.truncate(size);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        delegate.force(metadata);
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel to) throws IOException {
        return delegate.transferTo(position, count, to);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return delegate.lock(position, size, shared);
    }

    @Override
    public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return delegate.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        delegate.close();
    }
}
