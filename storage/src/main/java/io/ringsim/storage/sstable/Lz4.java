package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * LZ4 compression in the block format, without frames. The native library compresses three times as fast as the Java
 * implementation, and produces different bytes for about one chunk in thirty. Each can decompress the other's output.
 *
 * <p>Simulations therefore write with the Java implementation, whose output is the same on every machine, and real
 * hosts with the native one. Reads always use the fastest.
 */
final class Lz4 implements Compressor {
    private final LZ4Compressor compressor;
    private final LZ4SafeDecompressor decompressor;

    Lz4(boolean portable) {
        this.compressor = (portable ? LZ4Factory.safeInstance() : LZ4Factory.fastestInstance()).fastCompressor();
        this.decompressor = LZ4Factory.fastestInstance().safeDecompressor();
    }

    @Override
    public int maxCompressedLength(int length) {
        return compressor.maxCompressedLength(length);
    }

    @Override
    public int compress(byte[] from, int offset, int length, byte[] to, int toOffset) {
        return compressor.compress(from, offset, length, to, toOffset, to.length - toOffset);
    }

    @Override
    public void decompress(ByteBuffer from, byte[] to, int length) throws MalformedException {
        try {
            int decompressedLength = decompressor.decompress(
                    from, from.position(), from.remaining(), ByteBuffer.wrap(to, 0, length), 0, length);
            if (decompressedLength != length) {
                throw new MalformedException(
                        "a chunk decompresses to " + decompressedLength + " bytes instead of " + length);
            }
        } catch (LZ4Exception cause) {
            throw new MalformedException("invalid LZ4 chunk: " + cause.getMessage(), cause);
        }
    }
}
