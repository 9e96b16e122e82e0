package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.storage.disk.CorruptFileException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An open {@link Component#INDEX} file. Thread-safe.
 *
 * <pre>
 * file        header, pieces
 * piece       byte kind, int length, body of that length, int CRC32C of the preceding bytes of the piece
 *   kind      1 the column index of a partition in the next block, 2 a block of keys
 * keys        long position, entries: 128 in every block except the last
 * entry       bytes key, varint size, varint columns
 * </pre>
 *
 * <p>{@code position} is the data position of the block's first partition, and {@code size} is the partition's uncompressed
 * size. Partitions are contiguous. {@code columns} is the offset of the piece with the partition's column index, or 0.
 */
final class IndexFile implements Closeable {
    static final byte COLUMNS = 1;
    static final byte KEYS = 2;

    /** The minimum size in bytes of a piece (one record of the index file): its kind, length and checksum. */
    static final int MIN_PIECE = 1 + 2 * Integer.BYTES;

    private final FileView file;
    private final Summary summary;
    private final Partitioner partitioner;
    private final long partitions;
    private final long dataLength;

    IndexFile(FileView file, Summary summary, Partitioner partitioner, long partitions, long dataLength) {
        this.file = file;
        this.summary = summary;
        this.partitioner = partitioner;
        this.partitions = partitions;
        this.dataLength = dataLength;
    }

    String path() {
        return file.path();
    }

    long size() {
        return file.size();
    }

    Summary summary() {
        return summary;
    }

    /** Returns the location of the key's partition, or empty if the SSTable does not contain the key. */
    Optional<IndexEntry> locate(Key key, ReadBuffers buffers) throws IOException {
        int block = summary.blockOf(key);
        if (block < 0) {
            return Optional.empty();
        }
        var body = readBlock(block, buffers);
        try {
            long position = body.getLong();
            while (body.hasRemaining()) {
                boolean isMatch = skipKey(body, key.bytes());
                long size = readPartitionSize(body, position);
                long columnsOffset = Varint.get(body);
                if (isMatch) {
                    return Optional.of(new IndexEntry(position, size, readColumnIndex(columnsOffset, size, buffers)));
                }
                position += size;
            }
            return Optional.empty();
        } catch (MalformedException cause) {
            throw corrupt(block, cause);
        }
    }

    /** Advances past the next key, and returns true if it equals the given key. */
    private static boolean skipKey(ByteBuffer body, Bytes key) throws MalformedException {
        int length = Varint.getLength(body);
        int start = body.position();
        body.position(start + length);
        if (length != key.size()) {
            return false;
        }
        // Compare backwards, because neighbouring keys more often share a prefix than a suffix.
        for (int i = length - 1; i >= 0; i--) {
            if (body.get(start + i) != key.at(i)) {
                return false;
            }
        }
        return true;
    }

    /** Reads and validates the size of the partition that starts at the position. */
    long readPartitionSize(ByteBuffer body, long position) throws MalformedException {
        long size = Varint.get(body);
        boolean fitsData = size > 0 && position >= 0 && size <= dataLength - position;
        if (!fitsData) {
            throw new MalformedException("a partition of " + size + " bytes at position " + position
                    + " does not fit data of length " + dataLength);
        }
        return size;
    }

    private Optional<ColumnIndex> readColumnIndex(long offset, long partitionSize, ReadBuffers buffers)
            throws IOException {
        if (offset == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(ColumnIndex.read(readColumnIndexBody(offset, buffers), partitionSize));
        } catch (MalformedException cause) {
            throw Header.corrupt(file.path(), offset, "column index: " + cause.getMessage(), cause);
        }
    }

    /** Returns the verified body of an index block. */
    ByteBuffer readBlock(int block, ReadBuffers buffers) throws IOException {
        var body = readPiece(KEYS, summary.offset(block), summary.length(block), buffers);
        if (body.remaining() <= Long.BYTES) {
            throw Header.corrupt(file.path(), summary.offset(block), "an index block is empty");
        }
        int end = body.limit();
        int checksum = body.duplicate().limit(end + Integer.BYTES).getInt(end);
        if (checksum != summary.checksum(block)) {
            throw Header.corrupt(
                    file.path(), summary.offset(block), "an index block does not match its checksum in the summary");
        }
        return body;
    }

    /** Returns the verified body of an index piece. The checksum follows the buffer's limit. */
    private ByteBuffer readPiece(byte kind, long offset, int length, ReadBuffers buffers) throws IOException {
        try {
            var part = file.readRegion(offset, length, buffers);
            int start = part.position();
            int end = part.limit() - Integer.BYTES;
            int checksum = buffers.crc(part.duplicate().limit(end));
            if (part.getInt(end) != checksum) {
                throw Header.corrupt(file.path(), offset, "the checksum of an index piece does not match");
            }
            if (part.get(start) != kind || part.getInt(start + 1) != length - MIN_PIECE) {
                throw Header.corrupt(file.path(), offset, "an index piece has an unexpected kind or length");
            }
            var body = part.duplicate();
            return body.position(start + 1 + Integer.BYTES).limit(end);
        } catch (InternalError fault) {
            throw new IOException(
                    file.path() + " at offset " + offset
                            + ": I/O error while reading a memory-mapped file; check the disk",
                    fault);
        }
    }

    /**
     * A boundary between two partitions.
     *
     * @param ordinal the number of partitions before the boundary
     * @param position the data position of the next partition, or the end of the data
     */
    record Boundary(long ordinal, long position) {}

    Boundary start() {
        return new Boundary(0, 0);
    }

    Boundary end() {
        return new Boundary(partitions, dataLength);
    }

    /** Returns the boundary after all keys whose token is at most the given token. */
    Boundary boundaryAfter(Token token, ReadBuffers buffers) throws IOException {
        int block = summary.blockOf(token);
        if (block < 0) {
            return start();
        }
        var body = readBlock(block, buffers);
        try {
            long position = body.getLong();
            long ordinal = (long) block * Summary.INTERVAL;
            while (body.hasRemaining()) {
                var key = Varint.getBytes(body);
                if (partitioner.token(key.toArray()).compareTo(token) > 0) {
                    break;
                }
                position += readPartitionSize(body, position);
                Varint.get(body); // Skip the offset of the column index.
                ordinal++;
            }
            return new Boundary(ordinal, position);
        } catch (MalformedException cause) {
            throw corrupt(block, cause);
        }
    }

    CorruptFileException corrupt(int block, MalformedException cause) {
        return Header.corrupt(
                file.path(), summary.offset(block), "malformed index block: " + cause.getMessage(), cause);
    }

    long dataLength() {
        return dataLength;
    }

    int entriesIn(int block) {
        return (int) Math.min(Summary.INTERVAL, partitions - (long) block * Summary.INTERVAL);
    }

    /** Returns the serialized column index at the offset, or an empty buffer if the offset is 0. */
    ByteBuffer readColumnIndexBody(long offset, ReadBuffers buffers) throws IOException {
        if (offset == 0) {
            return ByteBuffer.allocate(0);
        }
        var start = file.readRegion(offset, 1 + Integer.BYTES, buffers);
        int length = start.getInt(start.position() + 1);
        if (length < 0 || length > Integer.MAX_VALUE - MIN_PIECE) {
            throw Header.corrupt(file.path(), offset, "an index piece has an invalid length of " + length + " bytes");
        }
        return readPiece(COLUMNS, offset, length + MIN_PIECE, buffers);
    }

    /** Returns the keys of a block by the positions of their partitions. Reads no column index. */
    SortedMap<Long, Key> keysByPosition(int block) throws IOException {
        var keys = new TreeMap<Long, Key>();
        var body = readBlock(block, new ReadBuffers());
        try {
            for (long position = body.getLong(); body.hasRemaining(); ) {
                keys.put(position, Key.of(partitioner, Varint.getBytes(body)));
                position += readPartitionSize(body, position);
                Varint.get(body); // Skip the offset of the column index.
            }
            return keys;
        } catch (MalformedException cause) {
            throw corrupt(block, cause);
        }
    }

    /** The visitor of the entries of an index. */
    @FunctionalInterface
    interface Visitor {
        void visit(Key key, IndexEntry entry) throws IOException;
    }

    /** Visits all entries in key order, and returns the file offset at which the last block ends. */
    long forEach(ReadBuffers buffers, Visitor visitor) throws IOException {
        long end = Header.BYTES;
        for (int block = 0; block < summary.size(); block++) {
            // Copy the block, because reading a column index reuses the buffers.
            var shared = readBlock(block, buffers);
            var body = ByteBuffer.allocate(shared.remaining()).put(shared).flip();
            try {
                long position = body.getLong();
                while (body.hasRemaining()) {
                    var key = Key.of(partitioner, Varint.getBytes(body));
                    long size = readPartitionSize(body, position);
                    long columnsOffset = Varint.get(body);
                    visitor.visit(key, new IndexEntry(position, size, readColumnIndex(columnsOffset, size, buffers)));
                    position += size;
                }
            } catch (MalformedException cause) {
                throw corrupt(block, cause);
            } catch (IllegalArgumentException cause) {
                throw Header.corrupt(file.path(), summary.offset(block), String.valueOf(cause.getMessage()), cause);
            }
            end = summary.offset(block) + summary.length(block);
        }
        return end;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
