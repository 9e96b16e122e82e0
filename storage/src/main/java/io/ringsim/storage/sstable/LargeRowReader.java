package io.ringsim.storage.sstable;

import io.ringsim.data.Cell;
import io.ringsim.data.LazyRow;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.storage.codec.RowCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Reads the cells of a large row one at a time, through a window that grows to the size of a cell. */
final class LargeRowReader implements Iterator<Cell> {
    /** The serialized size above which a row is not decoded at once. */
    private static final int LARGE_BYTES = 128 << 10;

    private static final int WINDOW_BYTES = 16 << 10;

    private interface Decoder<T> {
        T read(ByteBuffer from) throws MalformedException;
    }

    private final DataCursor cursor;
    private final long end;
    private ByteBuffer window = ByteBuffer.allocate(0);

    private LargeRowReader(DataCursor cursor, long end) {
        this.cursor = cursor;
        this.end = end;
    }

    /** Returns whether the item at the cursor, which has the given length, is a large row. Does not move the cursor. */
    static boolean isLargeRow(DataCursor cursor, long length) throws IOException {
        if (length <= LARGE_BYTES) {
            return false;
        }
        int flags = cursor.readByte();
        cursor.seek(cursor.position() - 1);
        return RowCodec.isRow(flags);
    }

    /** Reads the row at the cursor without its cells, and moves the cursor to the end of the row. */
    static LazyRow read(DataCursor cursor, long length) throws IOException {
        long start = cursor.position();
        cursor.skip(length);
        long end = cursor.position();
        var reader = new LargeRowReader(cursor.fork(start), end);
        var head = reader.decode(RowCodec::readHead);
        long firstCellPosition = reader.cursor.position() - reader.window.remaining();
        return LazyRow.of(
                head.toRow(List.of()),
                () -> new LargeRowReader(cursor.fork(firstCellPosition), end),
                head.cells(),
                length);
    }

    @Override
    public boolean hasNext() {
        return window.hasRemaining() || cursor.position() < end;
    }

    @Override
    public Cell next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            return decode(RowCodec::readCell);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Decodes the next value, extending the window until the value fits. A cell has no length prefix, so a decoding
     * failure is the only sign that the window is too short. The failure means corruption only at the end of the row.
     */
    private <T> T decode(Decoder<T> decoder) throws IOException {
        while (true) {
            int start = window.position();
            try {
                return decoder.read(window);
            } catch (MalformedException incomplete) {
                if (cursor.position() == end) {
                    throw cursor.corrupt(String.valueOf(incomplete.getMessage()), incomplete);
                }
                extendWindow(window.position(start));
            }
        }
    }

    private void extendWindow(ByteBuffer undecoded) throws IOException {
        int addedBytes = (int) Math.min(Math.max(WINDOW_BYTES, undecoded.remaining()), end - cursor.position());
        cursor.checkAllocation((long) undecoded.remaining() + addedBytes);
        window = ByteBuffer.allocate(undecoded.remaining() + addedBytes).put(undecoded);
        while (window.hasRemaining()) {
            window.put(cursor.readBytes(cursor.limitToChunkEnd(window.remaining())));
        }
        window.flip();
    }
}
