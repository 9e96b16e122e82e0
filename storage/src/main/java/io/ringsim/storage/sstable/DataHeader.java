package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.storage.disk.CorruptFileException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The header of a {@link Component#DATA} file. The common header is followed by one byte for the compression algorithm,
 * one byte for the base-2 logarithm of the chunk length, two zero bytes, and the CRC32C of all preceding bytes.
 *
 * @param chunkLength the uncompressed length of a chunk, in bytes; the last chunk may be shorter
 */
record DataHeader(Compression compression, int chunkLength) {
    static final int BYTES = Header.BYTES + 8;

    private static final int MIN_POWER = 10;
    private static final int MAX_POWER = 26;

    /** The maximum chunk length. Every read decompresses a whole chunk, so larger chunks cost more than they save. */
    static final int MAX_CHUNK = 1 << MAX_POWER;

    /** The algorithms, indexed by their code in the header. */
    private static final List<Compression> ALGORITHMS = List.of(Compression.NONE, Compression.LZ4, Compression.ZSTD);

    private static final int MIN_CHUNK = 1 << MIN_POWER;

    DataHeader {
        boolean isInRange = chunkLength >= MIN_CHUNK && chunkLength <= MAX_CHUNK;
        if (Integer.bitCount(chunkLength) != 1 || !isInRange) {
            throw new IllegalArgumentException(
                    "the chunk length must be a power of two from 1 KiB to 64 MiB, but is " + chunkLength + " bytes");
        }
    }

    /** Returns the header for a serialized algorithm and chunk length, which must be {@link #isSupported supported}. */
    static DataHeader decode(int compressionCode, int chunkPower) {
        return new DataHeader(ALGORITHMS.get(compressionCode), 1 << chunkPower);
    }

    static boolean isSupported(int compressionCode, int chunkPower) {
        boolean isKnownAlgorithm = compressionCode >= 0 && compressionCode < ALGORITHMS.size();
        return isKnownAlgorithm && chunkPower >= MIN_POWER && chunkPower <= MAX_POWER;
    }

    byte compressionCode() {
        return (byte) ALGORITHMS.indexOf(compression);
    }

    /** Returns the base-2 logarithm of the chunk length. */
    byte chunkPower() {
        return (byte) Integer.numberOfTrailingZeros(chunkLength);
    }

    void write(ByteBuffer to) {
        int start = to.position();
        Header.write(Component.DATA, to);
        to.put(compressionCode()).put(chunkPower()).putShort((short) 0);
        to.putInt(crc(to, start));
    }

    static DataHeader read(ByteBuffer from, String path) throws CorruptFileException {
        int start = from.position();
        Header.check(Component.DATA, from, path);
        if (from.remaining() < BYTES - Header.BYTES) {
            throw Header.corrupt(path, from.limit(), "truncated header");
        }
        int compression = from.get();
        int power = from.get();
        int reserved = from.getShort();
        int expected = crc(from, start);
        if (from.getInt() != expected) {
            throw Header.corrupt(path, Header.BYTES, "the header checksum does not match");
        }
        if (!isSupported(compression, power) || reserved != 0) {
            throw Header.corrupt(
                    path,
                    Header.BYTES,
                    "unsupported compression " + compression + " with chunks of 2^" + power + " bytes");
        }
        return decode(compression, power);
    }

    private static int crc(ByteBuffer buffer, int start) {
        var crc = new CRC32C();
        crc.update(buffer.duplicate().limit(buffer.position()).position(start));
        return (int) crc.getValue();
    }
}
