package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Position;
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
 * Incrementally reads the items (rows and range tombstone markers) of one partition block that fall within the given
 * slices. Rows before a slice are skipped after decoding only their clustering.
 *
 * <p>A range tombstone that crosses a bound of a slice is cut at that bound: the reader adds a marker there, so that
 * each slice opens and closes its own tombstones.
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
    static final List<Part> WHOLE = List.of(new Part(Slice.ALL, /* begins= */ true, /* ends= */ true));

    /** The end offset of a block whose length is unknown, and which extends to the end-of-partition byte. */
    static final long TO_END_MARK = Long.MAX_VALUE;

    /** The byte that ends a partition, where the length of another item would be. */
    private static final int END_OF_PARTITION = 0;

    private final Comparator<Bytes> order;
    private final List<Part> parts;
    /** The offset at which the block ends, or {@link #TO_END_MARK}. */
    private final long end;

    private long position;
    /** The range tombstone that is open at the position, or {@code LIVE}. */
    private Deletion openDeletion;

    private int partIndex;
    /** Whether the position is past the start of the current part's slice. */
    private boolean isInsideSlice;

    private boolean finished;

    BlockReader(Comparator<Bytes> order, List<Part> parts, long position, long end, Deletion openDeletion) {
        this.order = order;
        this.parts = parts;
        this.position = position;
        this.end = end;
        this.openDeletion = openDeletion;
        this.isInsideSlice = !parts.get(0).begins();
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
        boolean isBudgetUnlimited = budget > Long.MAX_VALUE - position;
        long stop = isBudgetUnlimited ? Long.MAX_VALUE : position + budget;
        cursor.seek(position);
        while (!finished && position < stop) {
            if (position >= end) {
                endBlock(into);
                return;
            }
            long length = cursor.readVarint();
            if (length == END_OF_PARTITION) {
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
        if (isInsideSlice || isAfterSliceStart(row.position())) {
            offer(row, /* isRow= */ true, into);
        }
    }

    private void readItem(DataCursor cursor, long length, Collection<Unfiltered> into) throws IOException {
        var item = cursor.readBytes(length);
        try {
            boolean isRow = RowCodec.isRow(item);
            if (isInsideSlice || isAfterSliceStart(item, isRow)) {
                offer(RowCodec.read(item), isRow, into);
            } else {
                skip(item, isRow);
            }
            if (item.hasRemaining()) {
                throw new MalformedException("a row or marker has " + item.remaining() + " unexpected trailing bytes");
            }
        } catch (MalformedException cause) {
            throw cursor.corrupt(String.valueOf(cause.getMessage()), cause);
        }
    }

    /**
     * Processes an item that lies after the start of the current slice. Leaves each slice that ends before the item,
     * and adds the item to the output unless it lies in a gap between slices or after the last slice.
     */
    private void offer(Unfiltered unfiltered, boolean isRow, Collection<Unfiltered> into) {
        if (!isInsideSlice) {
            enterSlice(into);
        }
        while (isPastSlice(unfiltered, isRow)) {
            leaveSlice(into);
            if (finished) {
                return;
            }
            if (!isAfterSliceStart(unfiltered.position())) {
                trackDeletion(unfiltered);
                return;
            }
            enterSlice(into);
        }
        trackDeletion(unfiltered);
        into.add(unfiltered);
    }

    private boolean isPastSlice(Unfiltered unfiltered, boolean isRow) {
        var sliceEnd = currentSlice().to();
        if (isRow && sliceEnd.isEdge()) {
            return false; // No row lies past the end of the partition, so the comparison is not needed.
        }
        return unfiltered.position().compareTo(sliceEnd, order) >= 0;
    }

    private boolean isAfterSliceStart(Position itemPosition) {
        return itemPosition.compareTo(currentSlice().from(), order) > 0;
    }

    /** Returns whether a serialized item lies after the start of the current slice. Does not consume the buffer. */
    private boolean isAfterSliceStart(ByteBuffer item, boolean isRow) throws MalformedException {
        var sliceStart = currentSlice().from();
        if (isRow && sliceStart.isEdge()) {
            // The slice starts before or after all rows, so the row's clustering need not be decoded.
            return sliceStart.side() == Position.BOTTOM.side();
        }
        int start = item.position();
        var itemPosition = RowCodec.readPosition(item);
        item.position(start);
        return isAfterSliceStart(itemPosition);
    }

    /** Consumes an item that lies before the current slice, and tracks the range tombstone that it opens or closes. */
    private void skip(ByteBuffer item, boolean isRow) throws MalformedException {
        if (!isRow) {
            trackDeletion(RowCodec.read(item));
        }
        item.position(item.limit());
    }

    private Slice currentSlice() {
        return parts.get(partIndex).slice();
    }

    private void trackDeletion(Unfiltered unfiltered) {
        if (unfiltered instanceof RangeTombstoneMarker marker) {
            openDeletion = marker.after();
        }
    }

    private void enterSlice(Collection<Unfiltered> into) {
        isInsideSlice = true;
        if (!openDeletion.isLive()) {
            into.add(new RangeTombstoneMarker(currentSlice().from(), Deletion.LIVE, openDeletion));
        }
    }

    private void leaveSlice(Collection<Unfiltered> into) {
        if (!openDeletion.isLive() && parts.get(partIndex).ends()) {
            into.add(new RangeTombstoneMarker(currentSlice().to(), openDeletion, Deletion.LIVE));
        }
        isInsideSlice = false;
        partIndex++;
        finished = partIndex == parts.size();
    }

    /**
     * Handles the end of the block. An open range tombstone extends to the end of each remaining slice that ends in
     * this block.
     */
    private void endBlock(Collection<Unfiltered> into) {
        while (!finished) {
            if (!isInsideSlice) {
                enterSlice(into);
            }
            if (!parts.get(partIndex).ends()) {
                finished = true;
                return;
            }
            leaveSlice(into);
        }
    }
}
