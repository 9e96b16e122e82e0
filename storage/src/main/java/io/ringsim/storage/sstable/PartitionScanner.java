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
    private long next;
    private long sectionEnd;
    private @Nullable Content unfinished;
    private @Nullable Key last;

    PartitionScanner(DataFile file, TableMetadata table, Partitioner partitioner, List<SSTableSection> sections) {
        this.file = file;
        this.table = table;
        this.partitioner = partitioner;
        this.sections = sections.iterator();
        this.cursor = new DataCursor(file, new ReadBuffers());
    }

    @Override
    public boolean hasNext() {
        finishPartition();
        while (next >= sectionEnd) {
            if (!sections.hasNext()) {
                return false;
            }
            var section = sections.next();
            next = section.from();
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
            cursor.seek(next);
            var header = PartitionHeader.read(cursor);
            var key = checked(header.key());
            var content = new Content(cursor.position());
            unfinished = content;
            return new UnfilteredRows(key, header.deletion(), header.staticRow(), false, content);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the current offset in the uncompressed data, in bytes. */
    public long position() {
        return unfinished == null ? next : unfinished.reader.position();
    }

    /**
     * Copies the serialized bytes of the partition returned last, whose rows must not have been read yet.
     *
     * @return the number of rows and markers copied, or -1 without copying if the partition has {@code sizeLimit} bytes
     *     or more
     */
    int copy(ChunkWriter to, long sizeLimit) throws IOException {
        long content = cursor.position();
        int items = 0;
        for (long length = cursor.readVarint(); length > 0; length = cursor.readVarint()) {
            cursor.skip(length);
            items++;
        }
        long end = cursor.position();
        if (end - next >= sizeLimit) {
            cursor.seek(content);
            return -1;
        }
        cursor.seek(next);
        while (cursor.position() < end) {
            int partLength = cursor.upToChunkEnd(end - cursor.position());
            to.ensureRemaining(partLength).put(cursor.take(partLength));
        }
        next = end;
        unfinished = null;
        return items;
    }

    private Key checked(Bytes bytes) throws IOException {
        Key key;
        try {
            key = Key.of(partitioner, bytes);
        } catch (IllegalArgumentException cause) {
            throw file.corrupt(next, "invalid partition key: " + cause.getMessage(), cause);
        }
        if (last != null && last.compareTo(key) >= 0) {
            throw file.corrupt(next, "key " + key + " is out of order after " + last);
        }
        last = key;
        return key;
    }

    private void finishPartition() {
        if (unfinished == null) {
            return;
        }
        try {
            cursor.seek(unfinished.reader.position());
            for (long length = cursor.readVarint(); length > 0; length = cursor.readVarint()) {
                cursor.skip(length);
            }
            next = cursor.position();
            unfinished = null;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private final class Content implements Iterator<Unfiltered> {
        private final BlockReader reader;
        private final ArrayDeque<Unfiltered> ready = new ArrayDeque<>();

        private Content(long position) {
            this.reader = new BlockReader(
                    table.comparator(), BlockReader.WHOLE, position, BlockReader.TO_END_MARK, Deletion.LIVE);
        }

        @Override
        public boolean hasNext() {
            if (unfinished != this) {
                return !ready.isEmpty();
            }
            while (ready.isEmpty() && !reader.isFinished()) {
                try {
                    reader.read(cursor, file.table().chunkLength(), ready);
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            }
            return !ready.isEmpty();
        }

        @Override
        public Unfiltered next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return ready.remove();
        }
    }
}
