package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Slice;
import io.ringsim.data.Unfiltered;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * An iterator over the rows and markers of a partition that fall within the given slices. Reads only the blocks that
 * the slices need. A forward read proceeds buffer by buffer; a reversed read loads each block whole and reverses it.
 */
final class SliceReader implements Iterator<Unfiltered> {
    /** A block to read, with the range tombstone that is open at its start and the slice parts that it contains. */
    private record BlockToRead(long begin, long end, Deletion open, List<BlockReader.Part> parts) {}

    private final DataFile file;
    private final Comparator<Bytes> order;
    private final boolean reversed;

    /** The bytes to read at a time, or 0 for one chunk of a forward read and one block of a reversed read. */
    private final int bufferSize;

    private final Iterator<BlockToRead> blocksToRead;
    private final ArrayDeque<Unfiltered> buffered = new ArrayDeque<>();
    private BlockReader reader;

    private SliceReader(
            DataFile file, Comparator<Bytes> order, boolean reversed, int bufferSize, List<BlockToRead> blocksToRead) {
        this.bufferSize = bufferSize;
        this.file = file;
        this.order = order;
        this.reversed = reversed;
        if (reversed) {
            Collections.reverse(blocksToRead);
        }
        this.blocksToRead = blocksToRead.iterator();
        this.reader = newReader(this.blocksToRead.next());
    }

    /**
     * Returns an iterator over a partition without a column index. {@code begin} is the position after the partition
     * header.
     */
    static Iterator<Unfiltered> forNarrowPartition(
            DataFile file,
            Comparator<Bytes> order,
            long begin,
            long end,
            List<Slice> slices,
            boolean reversed,
            int bufferSize) {
        var parts = new ArrayList<BlockReader.Part>(slices.size());
        for (var slice : slices) {
            parts.add(new BlockReader.Part(slice, /* begins= */ true, /* ends= */ true));
        }
        var blocksToRead = new ArrayList<BlockToRead>(1);
        blocksToRead.add(new BlockToRead(begin, end, Deletion.LIVE, parts));
        return new SliceReader(file, order, reversed, bufferSize, blocksToRead);
    }

    /** Returns an iterator over a wide partition, which uses the column index to skip blocks. */
    static Iterator<Unfiltered> forWidePartition(
            DataFile file,
            Comparator<Bytes> order,
            long partitionStart,
            ColumnIndex columns,
            List<Slice> slices,
            boolean reversed,
            int bufferSize) {
        var blocksToRead = new ArrayList<BlockToRead>();
        int lastAddedBlock = -1;
        for (var slice : slices) {
            int first = columns.firstBlockOf(slice, order);
            if (first == columns.blocks().size()) {
                break;
            }
            int last = columns.lastBlockOf(slice, first, order);
            for (int i = first; i <= last; i++) {
                var block = columns.blocks().get(i);
                if (i > lastAddedBlock) {
                    blocksToRead.add(new BlockToRead(
                            partitionStart + block.offset(),
                            partitionStart + block.end(),
                            block.open(),
                            new ArrayList<>(1)));
                    lastAddedBlock = i;
                }
                blocksToRead
                        .get(blocksToRead.size() - 1)
                        .parts()
                        .add(new BlockReader.Part(slice, /* begins= */ i == first, /* ends= */ i == last));
            }
        }
        return blocksToRead.isEmpty()
                ? Collections.emptyIterator()
                : new SliceReader(file, order, reversed, bufferSize, blocksToRead);
    }

    private BlockReader newReader(BlockToRead block) {
        return new BlockReader(order, block.parts(), block.begin(), block.end(), block.open());
    }

    @Override
    public boolean hasNext() {
        long bytesToRead = buffered.isEmpty() ? bufferSize : 0;
        while (buffered.isEmpty() || bytesToRead > 0) {
            if (reader.isFinished()) {
                if (!blocksToRead.hasNext()) {
                    return !buffered.isEmpty();
                }
                reader = newReader(blocksToRead.next());
            }
            try {
                long start = reader.position();
                fill(bytesToRead > 0 ? bytesToRead : file.table().chunkLength());
                bytesToRead -= reader.position() - start;
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return true;
    }

    /**
     * Buffers the items in about {@code bytes} more bytes of the current block. A reversed read buffers the whole
     * block.
     */
    private void fill(long bytes) throws IOException {
        var cursor = new DataCursor(file, ReadBuffers.ofThread());
        if (!reversed) {
            reader.read(cursor, bytes, buffered);
            return;
        }
        var block = new ArrayList<Unfiltered>();
        reader.read(cursor, Long.MAX_VALUE, block);
        for (int i = block.size() - 1; i >= 0; i--) {
            buffered.add(block.get(i));
        }
    }

    @Override
    public Unfiltered next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return buffered.remove();
    }
}
