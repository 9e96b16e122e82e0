package io.ringsim.network.wire;

import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;

/**
 * Variable-length integer encoding: seven bits per byte, least significant first, with the high bit set if more bytes
 * follow.
 */
public final class Varint {
    private static final int MORE = 0x80;
    private static final int BITS = 7;

    private Varint() {}

    /** Returns the encoded size in bytes. A negative value takes ten bytes. */
    public static int size(long value) {
        int significant = 64 - Long.numberOfLeadingZeros(value | 1);
        return (significant + BITS - 1) / BITS;
    }

    public static void put(ByteBuffer to, long value) {
        long rest = value;
        while ((rest & -MORE) != 0) {
            to.put((byte) (rest | MORE));
            rest >>>= BITS;
        }
        to.put((byte) rest);
    }

    public static long get(ByteBuffer from) throws MalformedException {
        if (from.remaining() >= 2) {
            int at = from.position();
            int first = from.get(at);
            if (first >= 0) {
                from.position(at + 1);
                return first;
            }
            int second = from.get(at + 1);
            if (second >= 0) {
                from.position(at + 2);
                return (first & ~MORE & 0xFF) | (second << BITS);
            }
        }
        return getLonger(from);
    }

    private static long getLonger(ByteBuffer from) throws MalformedException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += BITS) {
            if (!from.hasRemaining()) {
                throw new MalformedException("truncated number");
            }
            byte next = from.get();
            value |= (long) (next & ~MORE & 0xFF) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new MalformedException("varint is longer than 64 bits");
    }

    /** Reads a varint and checks that it is between 0 and {@code max}. */
    public static int getInt(ByteBuffer from, int max) throws MalformedException {
        long value = get(from);
        if (value < 0 || value > max) {
            throw new MalformedException("expected a number from 0 to " + max + ", but found " + value);
        }
        return (int) value;
    }

    public static int size(Bytes bytes) {
        return size(bytes.size()) + bytes.size();
    }

    public static void put(ByteBuffer to, Bytes bytes) {
        put(to, bytes.size());
        bytes.writeTo(to);
    }

    public static Bytes getBytes(ByteBuffer from) throws MalformedException {
        return Bytes.read(from, getLength(from));
    }

    /** Reads a length prefix and checks that it does not exceed the remaining bytes. */
    public static int getLength(ByteBuffer from) throws MalformedException {
        long value = get(from);
        if (value < 0 || value > from.remaining()) {
            throw new MalformedException(value + " bytes expected, but the remaining length is " + from.remaining());
        }
        return (int) value;
    }

    /** Reads a fixed-width, big-endian long. */
    public static long getLong(ByteBuffer from) throws MalformedException {
        if (from.remaining() < Long.BYTES) {
            throw new MalformedException("truncated number");
        }
        return from.getLong();
    }

    public static int getByte(ByteBuffer from) throws MalformedException {
        if (!from.hasRemaining()) {
            throw new MalformedException("unexpected end of data");
        }
        return from.get() & 0xFF;
    }
}
