package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A filter that forwards one byte range of a stream to a sink. The caller offers the consecutive pieces of the stream
 * in order.
 */
final class ByteRangeFilter {
    private final ContentSink sink;
    private long bytesToSkip;
    private long bytesToForward;

    /**
     * Creates a filter for {@code count} bytes.
     *
     * @param offset the start of the range, relative to the first piece offered
     * @param length the total length of all pieces
     */
    ByteRangeFilter(long offset, long count, long length, ContentSink sink) {
        if (offset < 0 || count < 0 || offset > length - count) {
            throw new IndexOutOfBoundsException(offset + "+" + count + " is not within " + length + " bytes");
        }
        this.bytesToSkip = offset;
        this.bytesToForward = count;
        this.sink = sink;
    }

    /** Returns true if the whole range has been forwarded. */
    boolean isComplete() {
        return bytesToForward == 0;
    }

    /** Skips a piece that lies outside the range and returns true. Returns false if the piece overlaps the range. */
    boolean trySkip(long length) {
        if (!isComplete() && bytesToSkip < length) {
            return false;
        }
        bytesToSkip -= Math.min(bytesToSkip, length);
        return true;
    }

    void forward(ByteBuffer piece) throws IOException {
        if (!trySkip(piece.remaining())) {
            int partLength = (int) Math.min(piece.remaining() - bytesToSkip, bytesToForward);
            var part = piece.slice(piece.position() + (int) bytesToSkip, partLength);
            advance(partLength);
            sink.write(part);
        }
    }

    void forward(DiskFile file, long position, long length) throws IOException {
        if (!trySkip(length)) {
            long from = position + bytesToSkip;
            long partLength = Math.min(length - bytesToSkip, bytesToForward);
            advance(partLength);
            if (file.size() < from + partLength) {
                throw Header.corrupt(file.path(), file.size(), "the file ends before offset " + (from + partLength));
            }
            sink.write(file, from, partLength);
        }
    }

    private void advance(long forwardedBytes) {
        bytesToSkip = 0;
        bytesToForward -= forwardedBytes;
    }
}
