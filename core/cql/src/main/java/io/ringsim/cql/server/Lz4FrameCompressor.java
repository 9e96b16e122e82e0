package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.Compressor;
import io.ringsim.cql.response.CqlError;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/**
 * LZ4 compression for the native protocol. A compressed frame body is prefixed with its uncompressed length, whereas a
 * v5 segment carries that length in its header.
 */
final class Lz4FrameCompressor implements Compressor<WireBuffer> {
    static final String NAME = "lz4";

    private static final int MAX_UNCOMPRESSED_SIZE = 16 << 20;

    /** The highest compression ratio of LZ4. */
    private static final long MAX_RATIO = 255;

    private final LZ4Factory lz4 = LZ4Factory.fastestInstance();
    private final BufferCodec codec = new BufferCodec();

    @Override
    public String algorithm() {
        return NAME;
    }

    @Override
    public WireBuffer compress(WireBuffer plain) {
        var length = WireBuffer.ofSize(Integer.BYTES);
        codec.writeInt(plain.readableBytes(), length);
        return codec.concat(length, compressWithoutLength(plain));
    }

    @Override
    public WireBuffer decompress(WireBuffer compressed) {
        return decompressWithoutLength(compressed, codec.readInt(compressed));
    }

    @Override
    public WireBuffer compressWithoutLength(WireBuffer plain) {
        return WireBuffer.of(lz4.fastCompressor().compress(plain.read(plain.readableBytes())));
    }

    @Override
    public WireBuffer decompressWithoutLength(WireBuffer compressed, int length) {
        long maxLength = Math.min(MAX_UNCOMPRESSED_SIZE, MAX_RATIO * compressed.readableBytes());
        if (length < 0 || length > maxLength) {
            throw CqlError.protocol("A compressed frame of " + length + " bytes is too large");
        }
        try {
            var plain = new byte[length];
            int decompressedLength =
                    lz4.safeDecompressor().decompress(compressed.read(compressed.readableBytes()), plain);
            if (decompressedLength == length) {
                return WireBuffer.of(plain);
            }
        } catch (LZ4Exception e) {
            throw CqlError.protocol("A compressed frame is not valid LZ4 data", e);
        }
        throw CqlError.protocol("A decompressed frame is shorter than its declared length");
    }
}
