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

    private static final long NO_FILE = 0;

    private static final ThreadLocal<ReadBuffers> OF_THREAD = ThreadLocal.withInitial(ReadBuffers::new);

    private final CRC32C checksum = new CRC32C();
    private final EnumMap<Compression, Compressor> compressors = new EnumMap<>(Compression.class);
    private byte[] storedBuffer = {};
    private byte[] plainArray = {};
    private byte[] joinBuffer = {};

    /**
     * The number of the file that the cached chunk belongs to. A number is used so that an idle thread does not retain
     * the file.
     */
    private long cachedFile;

    private int cachedIndex;
    private ByteBuffer cachedChunk = ByteBuffer.allocate(0);

    static ReadBuffers ofThread() {
        return OF_THREAD.get();
    }

    /** Returns a buffer for bytes as they are stored on disk. */
    ByteBuffer storedBuffer(int length) {
        // Invalidate the cache: an uncompressed cached chunk may live in this buffer.
        cachedFile = NO_FILE;
        if (length > MAX_RETAINED) {
            return ByteBuffer.allocate(length);
        }
        if (storedBuffer.length < length) {
            storedBuffer = new byte[Math.min(MAX_RETAINED, Math.max(length, 2 * storedBuffer.length))];
        }
        return ByteBuffer.wrap(storedBuffer, 0, length);
    }

    /** Returns an array for a decompressed chunk. */
    byte[] plainArray(int length) {
        cachedFile = NO_FILE;
        if (length > MAX_RETAINED) {
            return new byte[length];
        }
        if (plainArray.length < length) {
            plainArray = new byte[length];
        }
        return plainArray;
    }

    /** Returns a buffer for a value that spans several chunks. */
    ByteBuffer joinBuffer(int length) {
        if (length > MAX_RETAINED) {
            return ByteBuffer.allocate(length);
        }
        if (joinBuffer.length < length) {
            joinBuffer = new byte[Math.min(MAX_RETAINED, Math.max(length, 2 * joinBuffer.length))];
        }
        return ByteBuffer.wrap(joinBuffer, 0, length);
    }

    Compressor compressor(Compression kind) throws IOException {
        var compressor = compressors.get(kind);
        if (compressor == null) {
            compressor = Compressor.of(kind, /* portable= */ false);
            compressors.put(kind, compressor);
        }
        return compressor;
    }

    int crc(ByteBuffer bytes) {
        checksum.reset();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    /** Returns the cached chunk if it is the requested one, otherwise null. */
    @Nullable
    ByteBuffer getCached(long file, int index) {
        return cachedFile == file && cachedIndex == index ? cachedChunk : null;
    }

    /** Caches a chunk, and returns it. */
    ByteBuffer cache(long file, int index, ByteBuffer buffer) {
        cachedFile = file;
        cachedIndex = index;
        cachedChunk = buffer;
        return buffer;
    }
}
