package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.Unfiltered;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.Partitioner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * An iterator over the partitions of an SSTable, in key order. Advancing to the next partition skips the unread rows of
 * the previous one. Not thread-safe. An {@link IOException} is thrown as an {@link UncheckedIOException}.
 */
public final class PartitionScanner implements Iterator<UnfilteredRows> {
    private final DataFile file;
    private final TableMetadata table;
    private final Partitioner partitioner;
    private final Iterator<SSTableSection> sections;
    private final DataCursor cursor;
    /** The position of the current partition while it is being read, and otherwise that of the next partition. */
    private long partitionStart;

    private long sectionEnd;
    /** The items of the partition returned last; null once the scanner has moved past that partition. */
    private @Nullable ItemIterator currentItems;

    private @Nullable Key lastKey;

    PartitionScanner(DataFile file, TableMetadata table, Partitioner partitioner, List<SSTableSection> sections) {
        this(file, new DataCursor(file, new ReadBuffers()), table, partitioner, sections);
    }

    PartitionScanner(
            DataFile file,
            DataCursor cursor,
            TableMetadata table,
            Partitioner partitioner,
            List<SSTableSection> sections) {
        this.file = file;
        this.table = table;
        this.partitioner = partitioner;
        this.sections = sections.iterator();
        this.cursor = cursor;
    }

    @Override
    public boolean hasNext() {
        finishPartition();
        while (partitionStart >= sectionEnd) {
            if (!sections.hasNext()) {
                return false;
            }
            var section = sections.next();
            partitionStart = section.from();
            sectionEnd = section.to();
        }
        return true;
    }

    @Override
    public UnfilteredRows next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            cursor.seek(partitionStart);
            var header = PartitionHeader.read(cursor);
            var key = parseKey(header.key());
            var items = new ItemIterator(cursor.position());
            currentItems = items;
            return new UnfilteredRows(key, header.deletion(), header.staticRow(), /* reversed= */ false, items);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Moves past the partition returned last, and returns the offset at which it ends. */
    long endOfPartition() {
        finishPartition();
        return partitionStart;
    }

    /** Returns the current offset in the uncompressed data, in bytes. */
    public long position() {
        return currentItems == null ? partitionStart : currentItems.reader.position();
    }

    /**
     * Copies the serialized bytes of the partition returned last, whose rows must not have been read yet.
     *
     * @return the number of rows and markers copied, or -1 without copying if the partition has {@code sizeLimit} bytes
     *     or more
     */
    int copy(ChunkWriter to, long sizeLimit) throws IOException {
        long itemsStart = cursor.position();
        int items = skipItems();
        long end = cursor.position();
        if (end - partitionStart >= sizeLimit) {
            cursor.seek(itemsStart);
            return -1;
        }
        cursor.seek(partitionStart);
        while (cursor.position() < end) {
            int partLength = cursor.limitToChunkEnd(end - cursor.position());
            to.ensureRemaining(partLength).put(cursor.readBytes(partLength));
        }
        partitionStart = end;
        currentItems = null;
        return items;
    }

    private Key parseKey(Bytes bytes) throws IOException {
        Key key;
        try {
            key = Key.of(partitioner, bytes);
        } catch (IllegalArgumentException cause) {
            throw file.corrupt(partitionStart, "invalid partition key: " + cause.getMessage(), cause);
        }
        if (lastKey != null && lastKey.compareTo(key) >= 0) {
            throw file.corrupt(partitionStart, "key " + key + " is out of order after " + lastKey);
        }
        lastKey = key;
        return key;
    }

    private void finishPartition() {
        if (currentItems == null) {
            return;
        }
        try {
            cursor.seek(currentItems.reader.position());
            skipItems();
            partitionStart = cursor.position();
            currentItems = null;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Moves the cursor past the end of the partition, and returns the number of rows and markers skipped. */
    private int skipItems() throws IOException {
        int items = 0;
        for (long length = cursor.readVarint(); length > 0; length = cursor.readVarint()) {
            cursor.skip(length);
            items++;
        }
        return items;
    }

    /** The rows and markers of one partition. Reads no more once the scanner has moved on. */
    private final class ItemIterator implements Iterator<Unfiltered> {
        private final BlockReader reader;
        private final ArrayDeque<Unfiltered> buffered = new ArrayDeque<>();

        private ItemIterator(long position) {
            this.reader = new BlockReader(
                    table.comparator(), BlockReader.WHOLE, position, BlockReader.TO_END_MARK, Deletion.LIVE);
        }

        @Override
        public boolean hasNext() {
            if (currentItems != this) {
                return !buffered.isEmpty();
            }
            while (buffered.isEmpty() && !reader.isFinished()) {
                try {
                    reader.read(cursor, file.table().chunkLength(), buffered);
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            }
            return !buffered.isEmpty();
        }

        @Override
        public Unfiltered next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return buffered.remove();
        }
    }
}
