package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskFile;
import io.ringsim.storage.disk.HeapLimit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An open {@link Component#DATA} file, read in chunks. Thread-safe.
 *
 * <pre>
 * file        header, byte compression (0 none, 1 LZ4, 2 Zstandard), byte power, byte 0, byte 0, int CRC32C of these 12 bytes,
 *             chunks to the end of the file
 * chunk       stored bytes, int CRC32C of the stored bytes
 * </pre>
 *
 * <p>The concatenated partitions are the uncompressed data, and a position is an offset in that data. It is split into
 * chunks of 2^power bytes, with a power from 10 to 26. A chunk is stored as an LZ4 block or a Zstandard frame, or
 * uncompressed if compression would not make it smaller. It is therefore compressed exactly when its stored length is
 * less than its uncompressed length.
 *
 * <pre>
 * partition   bytes key, byte flags, [deletion], [item static row], items in order, byte 0
 *   flags     1 has a partition deletion, 2 has a static row
 * item        varint length (at least 1), a row or a marker of that length
 * </pre>
 *
 * <p>{@link io.ringsim.storage.codec.RowCodec} specifies rows and markers. A static row has an empty clustering. Items
 * are ordered by the table's comparator, then by side, and each marker closes the deletion that the previous one
 * opened. Empty rows and partitions are not written. The length of an item lets a reader skip it without decoding it.
 */
final class DataFile implements Closeable {
    private static final AtomicLong OPENED = new AtomicLong();

    /** The process-wide unique number of this open file, starting at 1. */
    private final long number = OPENED.incrementAndGet();

    private final FileView file;
    private final Compression compression;
    private final ChunkTable table;

    DataFile(FileView file, Compression compression, ChunkTable table) {
        this.file = file;
        this.compression = compression;
        this.table = table;
    }

    static DataHeader readHeader(Disk disk, String path) throws IOException {
        try (var file = disk.openRead(path)) {
            if (file.size() < DataHeader.BYTES) {
                throw Header.corrupt(path, file.size(), "truncated header");
            }
            var buffer = ByteBuffer.allocate(DataHeader.BYTES);
            file.readFully(buffer, 0);
            return DataHeader.read(buffer.flip(), path);
        }
    }

    static DataFile open(Disk disk, String path, Compression compression, ChunkTable table) throws IOException {
        var file = FileView.of(disk.openRead(path));
        if (file.size() != table.fileSize()) {
            file.close();
            throw Header.corrupt(
                    path,
                    Math.min(file.size(), table.fileSize()),
                    "the file has " + file.size() + " bytes, but its chunks add up to " + table.fileSize());
        }
        return new DataFile(file, compression, table);
    }

    Compression compression() {
        return compression;
    }

    /** Returns the underlying file. */
    DiskFile file() {
        return file.file();
    }

    ChunkTable table() {
        return table;
    }

    /**
     * Returns the verified, uncompressed content of a chunk. The buffer's position is unspecified, and it is valid
     * until the next read with the same buffers.
     */
    ByteBuffer readChunk(int index, ReadBuffers buffers) throws IOException {
        var cached = buffers.getCached(number, index);
        return cached != null ? cached : buffers.cache(number, index, read(index, buffers));
    }

    private ByteBuffer read(int index, ReadBuffers buffers) throws IOException {
        long offset = table.offset(index);
        int storedLength = table.storedLength(index);
        int plainLength = table.plainLength(index);
        try {
            var stored = file.readRegion(offset, storedLength + ChunkTable.CHECK_BYTES, buffers);
            int expected = stored.getInt(stored.position() + storedLength);
            stored.limit(stored.position() + storedLength);
            if (buffers.crc(stored.duplicate()) != expected) {
                throw Header.corrupt(file.path(), offset, "the checksum of chunk " + index + " does not match");
            }
            if (storedLength == plainLength) {
                return stored.slice();
            }
            HeapLimit.check(file.path(), plainLength);
            var plain = buffers.plainArray(plainLength);
            buffers.compressor(compression).decompress(stored, plain, plainLength);
            return ByteBuffer.wrap(plain, 0, plainLength).slice();
        } catch (MalformedException cause) {
            throw Header.corrupt(file.path(), offset, "chunk " + index + ": " + cause.getMessage(), cause);
        } catch (InternalError fault) {
            throw new IOException(
                    file.path() + " at offset " + offset
                            + ": I/O error while reading a memory-mapped file; check the disk",
                    fault);
        }
    }

    /** Returns the exception for data that passed its checksum but is malformed. */
    CorruptFileException corrupt(long position, String problem) {
        int chunk = Math.min(table.chunkAt(Math.max(0, position)), table.chunks());
        return Header.corrupt(
                file.path(), table.offset(chunk), problem + " at position " + position + " of the uncompressed data");
    }

    CorruptFileException corrupt(long position, String problem, Throwable cause) {
        var corrupt = corrupt(position, problem);
        corrupt.initCause(cause);
        return corrupt;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
