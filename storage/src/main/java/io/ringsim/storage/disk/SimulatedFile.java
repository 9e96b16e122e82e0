package io.ringsim.storage.disk;

import io.ringsim.runtime.disk.FileContents;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;

/** An open file of a {@link SimulatedDisk}. */
final class SimulatedFile implements DiskFile {
    private final String path;
    private final SimulatedDisk disk;
    private final FileContents contents;
    private final boolean writable;
    private boolean isClosed;

    SimulatedFile(String path, SimulatedDisk disk, FileContents contents, boolean writable) {
        this.path = path;
        this.disk = disk;
        this.contents = contents;
        this.writable = writable;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        checkOpen();
        disk.checkPowered(path);
        return contents.size();
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        checkOpen();
        disk.beginOperation(path);
        disk.endOperation(path);
        long remaining = contents.size() - position;
        if (remaining <= 0) {
            return -1;
        }
        int length = (int) Math.min(remaining, into.remaining());
        disk.chargeRead(length);
        contents.read(position, length, into);
        return length;
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
        beginChange();
        int length = from.remaining();
        int fittingBytes = fittingBytes(position, length);
        if (fittingBytes > 0) {
            var bytes = new byte[fittingBytes];
            from.get(bytes);
            disk.write(contents, position, bytes);
        }
        disk.endOperation(path);
        if (fittingBytes < length) {
            throw new NoSpaceLeftException(path);
        }
    }

    /** Returns the number of bytes of a write that fit in the free space. */
    private int fittingBytes(long position, int length) {
        if (contents.growth(position, length) == 0) {
            return length;
        }
        long free = disk.availableBytes();
        long end = position;
        while (end < position + length) {
            long next = Math.min((end / FileContents.PAGE + 1) * FileContents.PAGE, position + length);
            free -= contents.growth(end, (int) (next - end));
            if (free < 0) {
                break;
            }
            end = next;
        }
        return (int) (end - position);
    }

    @Override
    public void force(boolean metadata) throws IOException {
        checkOpen();
        disk.beginOperation(path);
        disk.beginForce(path);
        contents.force();
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private void beginChange() throws IOException {
        checkOpen();
        if (!writable) {
            throw new NonWritableChannelException();
        }
        disk.beginChange(path);
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException(path + ": the file is closed");
        }
    }
}
