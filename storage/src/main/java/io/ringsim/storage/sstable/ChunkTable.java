package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.HeapLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The offsets of the chunks in a {@link Component#DATA} file. Each chunk is followed by its CRC32C.
 *
 * <p>A compressed SSTable stores this table as {@link Component#COMPRESSION_INFO}: {@code varint dataLength, varint
 * chunks}, then each chunk's stored length as a {@code varint}. An uncompressed SSTable does not store it, because the
 * offsets can be computed.
 *
 * <p>An SSTable that was streamed as sections keeps the chunks of its source, and some of them are trimmed, so chunk
 * lengths vary. It always has {@link Component#COMPRESSION_INFO}, in the form {@code varint 0, varint dataLength,
 * varint chunks}, then each chunk's uncompressed length and stored length.
 */
final class ChunkTable {
    static final int CHECK_BYTES = Integer.BYTES;

    private final long dataLength;
    private final int chunkLength;
    private final int chunks;
    /** The file offset of each chunk, followed by the file size. Empty if the offsets can be computed. */
    private final long[] offsets;
    /**
     * The uncompressed offset of each chunk, followed by the data length. Empty if all chunks but the last have the
     * same length.
     */
    private final long[] starts;

    private ChunkTable(long dataLength, int chunkLength, int chunks, long[] offsets, long[] starts) {
        this.dataLength = dataLength;
        this.chunkLength = chunkLength;
        this.chunks = chunks;
        this.offsets = offsets;
        this.starts = starts;
    }

    static ChunkTable uncompressed(long dataLength, int chunkLength, String path) throws CorruptFileException {
        if (dataLength / chunkLength >= Integer.MAX_VALUE) {
            throw Header.corrupt(
                    path, Header.BYTES, "too many chunks: " + dataLength + " bytes in chunks of " + chunkLength);
        }
        return new ChunkTable(dataLength, chunkLength, chunkCount(dataLength, chunkLength), new long[0], new long[0]);
    }

    private static int chunkCount(long dataLength, int chunkLength) {
        return Math.toIntExact((dataLength + chunkLength - 1) / chunkLength);
    }

    /** Serializes a table in which all chunks but the last have the same uncompressed length. */
    static ByteBuffer write(long dataLength, int[] storedLengths, int chunks) {
        int size = Varint.size(dataLength) + Varint.size(chunks);
        for (int i = 0; i < chunks; i++) {
            size += Varint.size(storedLengths[i]);
        }
        var body = ByteBuffer.allocate(size);
        Varint.put(body, dataLength);
        Varint.put(body, chunks);
        for (int i = 0; i < chunks; i++) {
            Varint.put(body, storedLengths[i]);
        }
        return body.flip();
    }

    /** Serializes a table of variable-length chunks. */
    static ByteBuffer write(long dataLength, int[] plainLengths, int[] storedLengths, int chunks) {
        int size = 1 + Varint.size(dataLength) + Varint.size(chunks);
        for (int i = 0; i < chunks; i++) {
            size += Varint.size(plainLengths[i]) + Varint.size(storedLengths[i]);
        }
        var body = ByteBuffer.allocate(size);
        Varint.put(body, 0);
        Varint.put(body, dataLength);
        Varint.put(body, chunks);
        for (int i = 0; i < chunks; i++) {
            Varint.put(body, plainLengths[i]);
            Varint.put(body, storedLengths[i]);
        }
        return body.flip();
    }

    private static ChunkTable readIrregular(ByteBuffer body, int chunkLength, String path)
            throws MalformedException, IOException {
        long dataLength = Varint.get(body);
        int chunks = Varint.getInt(body, body.remaining());
        HeapLimit.check(path, 2L * chunks * Long.BYTES);
        var offsets = new long[chunks + 1];
        var starts = new long[chunks + 1];
        offsets[0] = DataHeader.BYTES;
        for (int i = 0; i < chunks; i++) {
            int plain = Varint.getInt(body, chunkLength);
            int stored = Varint.getInt(body, plain);
            if (plain == 0) {
                throw new MalformedException("a chunk is empty");
            }
            starts[i + 1] = starts[i] + plain;
            offsets[i + 1] = offsets[i] + stored + CHECK_BYTES;
        }
        boolean coversData = chunks > 0 && starts[chunks] == dataLength;
        if (!coversData || body.hasRemaining()) {
            throw new MalformedException("the chunk lengths do not match the data length of " + dataLength + " bytes");
        }
        return new ChunkTable(dataLength, chunkLength, chunks, offsets, starts);
    }

    static ChunkTable read(ByteBuffer body, int chunkLength, String path) throws IOException {
        try {
            long dataLength = Varint.get(body);
            if (dataLength == 0) {
                return readIrregular(body, chunkLength, path);
            }
            int chunks = Varint.getInt(body, body.remaining());
            // The first test keeps a corrupt length from overflowing the chunk count.
            boolean isLengthPlausible = dataLength >= 1 && dataLength / chunkLength <= chunks;
            if (!isLengthPlausible || chunkCount(dataLength, chunkLength) != chunks) {
                throw new MalformedException(
                        dataLength + " bytes of data do not match " + chunks + " chunks of " + chunkLength);
            }
            HeapLimit.check(path, (long) chunks * Long.BYTES);
            var offsets = new long[chunks + 1];
            offsets[0] = DataHeader.BYTES;
            for (int i = 0; i < chunks; i++) {
                int storedLength = Varint.getInt(body, plainLength(i, chunks, dataLength, chunkLength));
                offsets[i + 1] = offsets[i] + storedLength + CHECK_BYTES;
            }
            if (body.hasRemaining()) {
                throw new MalformedException("found " + body.remaining() + " unexpected bytes after the last chunk");
            }
            return new ChunkTable(dataLength, chunkLength, chunks, offsets, new long[0]);
        } catch (MalformedException cause) {
            throw SmallFile.malformed(path, body, cause);
        }
    }

    private static int plainLength(int chunk, int chunks, long dataLength, int chunkLength) {
        return chunk < chunks - 1 ? chunkLength : (int) (dataLength - (long) chunk * chunkLength);
    }

    /** Returns the uncompressed size of all partitions, in bytes. */
    long dataLength() {
        return dataLength;
    }

    int chunkLength() {
        return chunkLength;
    }

    int chunks() {
        return chunks;
    }

    /** Returns the uncompressed length of a chunk. */
    int plainLength(int chunk) {
        return starts.length > 0
                ? (int) (starts[chunk + 1] - starts[chunk])
                : plainLength(chunk, chunks, dataLength, chunkLength);
    }

    /** Returns the file offset of a chunk, or the file size for the index after the last chunk. */
    long offset(int chunk) {
        if (offsets.length > 0) {
            return offsets[chunk];
        }
        long dataBefore = Math.min(dataLength, (long) chunk * chunkLength);
        return DataHeader.BYTES + dataBefore + (long) chunk * CHECK_BYTES;
    }

    /**
     * Returns the stored length of a chunk, excluding its checksum. It equals the uncompressed length if the chunk is
     * stored uncompressed.
     */
    int storedLength(int chunk) {
        return (int) (offset(chunk + 1) - offset(chunk)) - CHECK_BYTES;
    }

    long fileSize() {
        return offset(chunks);
    }

    /** Returns the index of the chunk that contains the uncompressed position. */
    int chunkAt(long position) {
        if (starts.length == 0) {
            return (int) (position / chunkLength);
        }
        int index = Arrays.binarySearch(starts, position);
        return index >= 0 ? index : -index - 2;
    }

    /** Returns the offset of a chunk in the uncompressed data. */
    long start(int chunk) {
        return starts.length == 0 ? (long) chunk * chunkLength : starts[chunk];
    }

    @Override
    public String toString() {
        return chunks + " chunks of " + chunkLength + (offsets.length > 0 ? " at " + Arrays.toString(offsets) : "");
    }
}
