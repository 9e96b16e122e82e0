package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.network.wire.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Compresses and decompresses chunks. Not thread-safe. */
interface Compressor {
    /** Returns the maximum compressed size of {@code length} input bytes. */
    int maxCompressedLength(int length);

    /** Compresses into an array with room for {@link #maxCompressedLength} bytes, and returns the compressed length. */
    int compress(byte[] from, int offset, int length, byte[] to, int toOffset);

    /**
     * Decompresses the remaining bytes of the buffer into the first {@code length} bytes of {@code to}.
     *
     * @throws MalformedException if the input is invalid, or does not decompress to exactly {@code length} bytes
     */
    void decompress(ByteBuffer from, byte[] to, int length) throws MalformedException;

    /**
     * Returns a compressor for the algorithm.
     *
     * @param portable whether the output must be identical on every machine, regardless of native libraries
     * @throws IOException if the library or its native code cannot be loaded
     */
    static Compressor of(Compression kind, boolean portable) throws IOException {
        try {
            return switch (kind) {
                case NONE -> new Stored();
                case LZ4 -> new Lz4(portable);
                case ZSTD -> new Zstandard();
            };
        } catch (LinkageError failure) {
            var library = kind == Compression.LZ4 ? "at.yawk.lz4:lz4-java" : "com.github.luben:zstd-jni";
            throw new IOException(
                    "cannot load the " + kind + " compressor; add " + library
                            + ", set java.io.tmpdir to a writable directory that is not mounted noexec, and restart",
                    failure);
        }
    }

    /** The no-op compressor for uncompressed tables. */
    final class Stored implements Compressor {
        @Override
        public int maxCompressedLength(int length) {
            return length;
        }

        @Override
        public int compress(byte[] from, int offset, int length, byte[] to, int toOffset) {
            System.arraycopy(from, offset, to, toOffset, length);
            return length;
        }

        @Override
        public void decompress(ByteBuffer from, byte[] to, int length) throws MalformedException {
            throw new MalformedException("found a compressed chunk in an uncompressed SSTable");
        }
    }
}
