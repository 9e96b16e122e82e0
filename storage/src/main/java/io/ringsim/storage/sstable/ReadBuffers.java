package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The reusable buffers for decoding chunks, and a cache of the last chunk read. Each thread has an instance for point
 * reads, and each scan has its own.
 */
final class ReadBuffers {
    /** The maximum size of a buffer that is retained for reuse. */
    private static final int MAX_RETAINED = 1 << 20;

    private static final long NONE = 0;

    private static final ThreadLocal<ReadBuffers> OF_THREAD = ThreadLocal.withInitial(ReadBuffers::new);

    private final CRC32C check = new CRC32C();
    private final EnumMap<Compression, Compressor> compressors = new EnumMap<>(Compression.class);
    private byte[] stored = {};
    private byte[] plain = {};
    private byte[] joined = {};

    /**
     * The number of the file that the cached chunk belongs to. A number is used so that an idle thread does not retain
     * the file.
     */
    private long owner;

    private int chunk;
    private ByteBuffer content = ByteBuffer.allocate(0);

    static ReadBuffers ofThread() {
        return OF_THREAD.get();
    }

    /** Returns a buffer for bytes as they are stored on disk. */
    ByteBuffer stored(int length) {
        // Invalidate the cache: an uncompressed cached chunk may live in this buffer.
        owner = NONE;
        if (length > MAX_RETAINED) {
            return ByteBuffer.allocate(length);
        }
        if (stored.length < length) {
            stored = new byte[Math.min(MAX_RETAINED, Math.max(length, 2 * stored.length))];
        }
        return ByteBuffer.wrap(stored, 0, length);
    }

    /** Returns an array for a decompressed chunk. */
    byte[] plain(int length) {
        owner = NONE;
        if (length > MAX_RETAINED) {
            return new byte[length];
        }
        if (plain.length < length) {
            plain = new byte[length];
        }
        return plain;
    }

    /** Returns a buffer for a value that spans several chunks. */
    ByteBuffer joined(int length) {
        if (length > MAX_RETAINED) {
            return ByteBuffer.allocate(length);
        }
        if (joined.length < length) {
            joined = new byte[Math.min(MAX_RETAINED, Math.max(length, 2 * joined.length))];
        }
        return ByteBuffer.wrap(joined, 0, length);
    }

    Compressor compressor(Compression kind) throws IOException {
        var compressor = compressors.get(kind);
        if (compressor == null) {
            compressor = Compressor.of(kind, false);
            compressors.put(kind, compressor);
        }
        return compressor;
    }

    int crc(ByteBuffer bytes) {
        check.reset();
        check.update(bytes);
        return (int) check.getValue();
    }

    /** Returns the cached chunk if it is the requested one, otherwise null. */
    @Nullable
    ByteBuffer cached(long file, int index) {
        return owner == file && chunk == index ? content : null;
    }

    /** Caches a chunk, unless it is memory-mapped: caching would then keep the mapping alive. */
    ByteBuffer cache(long file, int index, ByteBuffer buffer) {
        if (!buffer.isDirect()) {
            owner = file;
            chunk = index;
            content = buffer;
        }
        return buffer;
    }
}
