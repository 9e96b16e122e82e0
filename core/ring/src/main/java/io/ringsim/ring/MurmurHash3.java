package io.ringsim.ring;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * MurmurHash3 x64 128 with seed 0, including a bug that Cassandra keeps for compatibility: the bytes after the last
 * 16-byte block are sign-extended. Keys with trailing bytes of 0x80 or above therefore hash differently from the
 * reference implementation.
 */
final class MurmurHash3 {
    private static final VarHandle LITTLE_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long C1 = 0x87c37b91114253d5L;
    private static final long C2 = 0x4cf5ad432745937fL;
    private static final int BLOCK_BYTES = 2 * Long.BYTES;

    private MurmurHash3() {}

    static long first64Bits(byte[] key) {
        long h1 = 0;
        long h2 = 0;
        int tail = key.length / BLOCK_BYTES * BLOCK_BYTES;
        for (int offset = 0; offset < tail; offset += BLOCK_BYTES) {
            h1 ^= mixFirst((long) LITTLE_ENDIAN.get(key, offset));
            h1 = (Long.rotateLeft(h1, 27) + h2) * 5 + 0x52dce729;
            h2 ^= mixSecond((long) LITTLE_ENDIAN.get(key, offset + Long.BYTES));
            h2 = (Long.rotateLeft(h2, 31) + h1) * 5 + 0x38495ab5;
        }
        h2 ^= mixSecond(readSignExtended(key, tail + Long.BYTES, key.length));
        h1 ^= mixFirst(readSignExtended(key, tail, Math.min(tail + Long.BYTES, key.length)));
        h1 ^= key.length;
        h2 ^= key.length;
        h1 += h2;
        h2 += h1;
        return finalMix(h1) + finalMix(h2);
    }

    private static long readSignExtended(byte[] key, int from, int to) {
        long bits = 0;
        for (int offset = from; offset < to; offset++) {
            bits ^= (long) key[offset] << ((offset - from) * Byte.SIZE);
        }
        return bits;
    }

    private static long mixFirst(long k) {
        return Long.rotateLeft(k * C1, 31) * C2;
    }

    private static long mixSecond(long k) {
        return Long.rotateLeft(k * C2, 33) * C1;
    }

    private static long finalMix(long k) {
        long mixed = (k ^ (k >>> 33)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> 33);
    }

    /**
     * Returns a 16-byte key whose hash starts with the given 64 bits. Inverts the hash, with the second half of its
     * final state set to 0.
     */
    static byte[] keyOf(long first64Bits) {
        long h1 = invertFinalMix(first64Bits);
        long h2 = -h1 ^ BLOCK_BYTES;
        h1 = (h1 + h1) ^ BLOCK_BYTES;
        long second = Long.rotateRight((h2 - 0x38495ab5) * inverse(5) - h1, 31);
        long first = Long.rotateRight((h1 - 0x52dce729) * inverse(5), 27);
        var key = new byte[BLOCK_BYTES];
        LITTLE_ENDIAN.set(key, 0, Long.rotateRight(first * inverse(C2), 31) * inverse(C1));
        LITTLE_ENDIAN.set(key, Long.BYTES, Long.rotateRight(second * inverse(C1), 33) * inverse(C2));
        return key;
    }

    private static long invertFinalMix(long mixed) {
        long k = (mixed ^ (mixed >>> 33)) * inverse(0xc4ceb9fe1a85ec53L);
        k = (k ^ (k >>> 33)) * inverse(0xff51afd7ed558ccdL);
        return k ^ (k >>> 33);
    }

    /** Returns the multiplicative inverse of an odd number modulo 2^64, by Newton's method. */
    private static long inverse(long odd) {
        long inverse = odd;
        for (int bits = 3; bits < Long.SIZE; bits *= 2) {
            inverse *= 2 - odd * inverse;
        }
        return inverse;
    }
}
