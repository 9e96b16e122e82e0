package io.ringsim.network.wire;

import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;

/**
 * Variable-length integer encoding: seven bits per byte, least significant first, with the high bit set if more bytes
 * follow.
 */
public final class Varint {
    private static final int CONTINUATION_BIT = 0x80;
    private static final int VALUE_MASK = 0x7F;
    private static final int BITS_PER_BYTE = 7;

    private Varint() {}

    /** Returns the encoded size in bytes. A negative value takes ten bytes. */
    public static int size(long value) {
        int significantBits = Long.SIZE - Long.numberOfLeadingZeros(value | 1);
        return (significantBits + BITS_PER_BYTE - 1) / BITS_PER_BYTE;
    }

    public static void put(ByteBuffer to, long value) {
        long rest = value;
        while ((rest >>> BITS_PER_BYTE) != 0) {
            to.put((byte) (rest | CONTINUATION_BIT));
            rest >>>= BITS_PER_BYTE;
        }
        to.put((byte) rest);
    }

    /** Reads a varint. */
    public static long get(ByteBuffer from) throws MalformedException {
        // A fast path for values of one or two bytes. A byte is negative if its continuation bit is set.
        if (from.remaining() >= 2) {
            int position = from.position();
            int first = from.get(position);
            if (first >= 0) {
                from.position(position + 1);
                return first;
            }
            int second = from.get(position + 1);
            if (second >= 0) {
                from.position(position + 2);
                return (first & VALUE_MASK) | (second << BITS_PER_BYTE);
            }
        }
        return getAnyLength(from);
    }

    private static long getAnyLength(ByteBuffer from) throws MalformedException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += BITS_PER_BYTE) {
            if (!from.hasRemaining()) {
                throw new MalformedException("truncated number");
            }
            byte next = from.get();
            value |= (long) (next & VALUE_MASK) << shift;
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

    /** Writes the bytes after their length. */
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

    /** Reads one unsigned byte. */
    public static int getByte(ByteBuffer from) throws MalformedException {
        if (!from.hasRemaining()) {
            throw new MalformedException("unexpected end of data");
        }
        return from.get() & 0xFF;
    }
}
