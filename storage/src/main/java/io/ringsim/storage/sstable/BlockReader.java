package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.Slice;
import io.ringsim.data.Unfiltered;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.storage.codec.RowCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Incrementally reads the rows and markers of one partition block that fall within the given slices. Rows before a
 * slice are skipped after decoding only their clustering.
 */
final class BlockReader {
    /**
     * The part of a slice that lies in this block.
     *
     * @param begins whether the slice starts in this block; a range tombstone that covers the start then needs an
     *     opening marker
     * @param ends whether the slice ends in this block; a range tombstone that covers the end then needs a closing
     *     marker
     */
    record Part(Slice slice, boolean begins, boolean ends) {}

    /** Selects all of a partition that consists of a single block. */
    static final List<Part> WHOLE = List.of(new Part(Slice.ALL, true, true));

    /** The end offset of a block whose length is unknown, and which extends to the end-of-partition byte. */
    static final long TO_END_MARK = Long.MAX_VALUE;

    private final Comparator<Bytes> order;
    private final List<Part> parts;
    /** The offset at which the block ends, or {@link #TO_END_MARK}. */
    private final long end;

    private long position;
    private Deletion open;
    private int current;
    private boolean inside;
    private boolean finished;

    BlockReader(Comparator<Bytes> order, List<Part> parts, long position, long end, Deletion open) {
        this.order = order;
        this.parts = parts;
        this.position = position;
        this.end = end;
        this.open = open;
        this.inside = !parts.get(0).begins();
    }

    boolean isFinished() {
        return finished;
    }

    /** Returns the offset of the next unread row or marker. */
    long position() {
        return position;
    }

    /** Reads about {@code budget} more bytes, or up to the end of the slices or of the block. */
    void read(DataCursor cursor, long budget, Collection<Unfiltered> into) throws IOException {
        long stop = budget > Long.MAX_VALUE - position ? Long.MAX_VALUE : position + budget;
        cursor.seek(position);
        while (!finished && position < stop) {
            long length = position < end ? cursor.readVarint() : 0;
            if (length == 0) {
                endBlock(into);
                return;
            }
            if (LargeRowReader.isLargeRow(cursor, length)) {
                readLargeRow(cursor, length, into);
            } else {
                readItem(cursor, length, into);
            }
            if (!finished) {
                position = cursor.position();
            }
        }
    }

    private void readLargeRow(DataCursor cursor, long length, Collection<Unfiltered> into) throws IOException {
        var row = LargeRowReader.read(cursor, length);
        if (inside || row.position().compareTo(parts.get(current).slice().from(), order) > 0) {
            offer(row, true, into);
        }
    }

    private void readItem(DataCursor cursor, long length, Collection<Unfiltered> into) throws IOException {
        var item = cursor.take(length);
        try {
            boolean isRow = RowCodec.isRow(item);
            if (inside || reaches(item, isRow)) {
                offer(RowCodec.read(item), isRow, into);
            }
            if (item.hasRemaining()) {
                throw new MalformedException("a row or marker has " + item.remaining() + " unexpected trailing bytes");
            }
        } catch (MalformedException cause) {
            throw cursor.corrupt(String.valueOf(cause.getMessage()), cause);
        }
    }

    private void offer(Unfiltered unfiltered, boolean isRow, Collection<Unfiltered> into) {
        if (!inside) {
            enter(into);
        }
        var edge = parts.get(current).slice().to();
        while (!(isRow && edge.isEdge()) && unfiltered.position().compareTo(edge, order) >= 0) {
            leave(into);
            if (finished) {
                return;
            }
            var from = parts.get(current).slice().from();
            if (unfiltered.position().compareTo(from, order) <= 0) {
                pass(unfiltered);
                return;
            }
            enter(into);
            edge = parts.get(current).slice().to();
        }
        if (unfiltered instanceof RangeTombstoneMarker marker) {
            open = marker.after();
        }
        into.add(unfiltered);
    }

    /**
     * Returns true if the item is after the start of the current slice. Otherwise skips the item, tracking any range
     * tombstone that it opens or closes.
     */
    private boolean reaches(ByteBuffer item, boolean isRow) throws MalformedException {
        var from = parts.get(current).slice().from();
        if (isRow && from.isEdge()) {
            return from.side() < 0;
        }
        int start = item.position();
        if (RowCodec.readPosition(item).compareTo(from, order) > 0) {
            item.position(start);
            return true;
        }
        item.position(start);
        if (!isRow) {
            pass(RowCodec.read(item));
        }
        item.position(item.limit());
        return false;
    }

    private void pass(Unfiltered unfiltered) {
        if (unfiltered instanceof RangeTombstoneMarker marker) {
            open = marker.after();
        }
    }

    private void enter(Collection<Unfiltered> into) {
        inside = true;
        if (!open.isLive()) {
            into.add(new RangeTombstoneMarker(parts.get(current).slice().from(), Deletion.LIVE, open));
        }
    }

    private void leave(Collection<Unfiltered> into) {
        if (!open.isLive() && parts.get(current).ends()) {
            into.add(new RangeTombstoneMarker(parts.get(current).slice().to(), open, Deletion.LIVE));
        }
        inside = false;
        current++;
        finished = current == parts.size();
    }

    /**
     * Handles the end of the block. An open range tombstone extends to the end of each remaining slice that ends in
     * this block.
     */
    private void endBlock(Collection<Unfiltered> into) {
        while (!finished) {
            if (!inside) {
                enter(into);
            }
            if (!parts.get(current).ends()) {
                finished = true;
                return;
            }
            leave(into);
        }
    }
}
