package io.ringsim.storage.sstable;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.ringsim.network.wire.MalformedException;
import java.nio.ByteBuffer;

/** Zstandard compression at level 1, in frames without a content checksum. */
final class Zstandard implements Compressor {
    private static final int LEVEL = 1;

    private byte[] inputCopy = {};

    Zstandard() {
        // Load the library now, so that a missing dependency is reported here rather than at the first chunk.
        Zstd.compressBound(0);
    }

    @Override
    public int maxCompressedLength(int length) {
        return Math.toIntExact(Zstd.compressBound(length));
    }

    @Override
    public int compress(byte[] from, int offset, int length, byte[] to, int toOffset) {
        long compressed = Zstd.compressByteArray(to, toOffset, to.length - toOffset, from, offset, length, LEVEL);
        if (Zstd.isError(compressed)) {
            throw new IllegalStateException("Zstandard compression failed: " + Zstd.getErrorName(compressed));
        }
        return (int) compressed;
    }

    @Override
    public void decompress(ByteBuffer from, byte[] to, int length) throws MalformedException {
        int size = from.remaining();
        if (inputCopy.length < size) {
            inputCopy = new byte[size];
        }
        from.duplicate().get(inputCopy, 0, size);
        long decompressedLength;
        try {
            decompressedLength = Zstd.decompressByteArray(to, 0, length, inputCopy, 0, size);
        } catch (ZstdException cause) {
            throw new MalformedException("invalid Zstandard chunk: " + cause.getMessage(), cause);
        }
        if (Zstd.isError(decompressedLength)) {
            throw new MalformedException("invalid Zstandard chunk: " + Zstd.getErrorName(decompressedLength));
        }
        if (decompressedLength != length) {
            throw new MalformedException(
                    "a chunk decompresses to " + decompressedLength + " bytes instead of " + length);
        }
    }
}
