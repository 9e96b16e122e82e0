package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A filter that forwards one byte range of a stream to a sink. The caller offers the consecutive pieces of the stream
 * in order.
 */
final class ByteRangeFilter {
    private final ContentSink to;
    private long before;
    private long left;

    /**
     * Creates a filter for {@code count} bytes.
     *
     * @param offset the start of the range, relative to the first piece offered
     * @param length the total length of all pieces
     */
    ByteRangeFilter(long offset, long count, long length, ContentSink to) {
        if (offset < 0 || count < 0 || offset > length - count) {
            throw new IndexOutOfBoundsException(offset + "+" + count + " is not within " + length + " bytes");
        }
        this.before = offset;
        this.left = count;
        this.to = to;
    }

    /** Returns true if the whole range has been forwarded. */
    boolean isComplete() {
        return left == 0;
    }

    /** Skips a piece that lies outside the range and returns true. Returns false if the piece overlaps the range. */
    boolean skip(long length) {
        if (!isComplete() && before < length) {
            return false;
        }
        before -= Math.min(before, length);
        return true;
    }

    void pass(ByteBuffer piece) throws IOException {
        if (!skip(piece.remaining())) {
            int partLength = (int) Math.min(piece.remaining() - before, left);
            var part = piece.slice(piece.position() + (int) before, partLength);
            advance(partLength);
            to.write(part);
        }
    }

    void pass(DiskFile file, long position, long length) throws IOException {
        if (!skip(length)) {
            long from = position + before;
            long partLength = Math.min(length - before, left);
            advance(partLength);
            if (file.size() < from + partLength) {
                throw Header.corrupt(file.path(), file.size(), "the file ends before offset " + (from + partLength));
            }
            to.write(file, from, partLength);
        }
    }

    private void advance(long passed) {
        before = 0;
        left -= passed;
    }
}
