package io.ringsim.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** An immutable byte sequence, used for keys, column names and values. Ordered lexicographically as unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {
    /** The empty sequence. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] bytes;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** {@return a sequence that holds a copy of the array} */
    public static Bytes of(byte... bytes) {
        return bytes.length == 0 ? EMPTY : new Bytes(bytes.clone());
    }

    /**
     * {@return a sequence backed by the array, without copying it}
     *
     * @param bytes the array, which the caller must not modify afterwards
     */
    public static Bytes wrap(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new Bytes(bytes);
    }

    /** {@return the UTF-8 encoding of a string} */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * {@return the bytes that a hexadecimal string encodes}
     *
     * @param digits an even number of hexadecimal digits, without a prefix
     * @throws IllegalArgumentException if the string is not valid hexadecimal
     */
    public static Bytes hex(String digits) {
        return wrap(HexFormat.of().parseHex(digits));
    }

    /** {@return the eight-byte, big-endian encoding of a long} */
    public static Bytes ofLong(long value) {
        return wrap(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    /**
     * {@return a copy of the next bytes of a buffer}
     *
     * @param buffer the buffer, whose position is advanced
     * @throws java.nio.BufferUnderflowException if fewer bytes remain
     */
    public static Bytes read(ByteBuffer buffer, int length) {
        if (length == 0) {
            return EMPTY;
        }
        var bytes = new byte[length];
        buffer.get(bytes);
        return new Bytes(bytes);
    }

    /** {@return the number of bytes} */
    public int size() {
        return bytes.length;
    }

    /** {@return whether the size is 0} */
    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /**
     * {@return the byte at an index}
     *
     * @param index the zero-based index
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    public byte at(int index) {
        return bytes[index];
    }

    /**
     * {@return the big-endian long at an index}
     *
     * @param index the index of the first of eight bytes
     * @throws IndexOutOfBoundsException if the bytes are out of range
     */
    public long longAt(int index) {
        return ByteBuffer.wrap(bytes).getLong(index);
    }

    /**
     * {@return the big-endian int at an index}
     *
     * @param index the index of the first of four bytes
     * @throws IndexOutOfBoundsException if the bytes are out of range
     */
    public int intAt(int index) {
        return ByteBuffer.wrap(bytes).getInt(index);
    }

    /**
     * {@return a copy of a subsequence}
     *
     * @param index the index of the first byte
     * @param size the number of bytes
     */
    public Bytes slice(int index, int size) {
        return size == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(bytes, index, index + size));
    }

    /** Returns the index of the first difference, or -1 if the sequences are equal. */
    int mismatch(Bytes other) {
        return Arrays.mismatch(bytes, other.bytes);
    }

    /** Compares a subsequence of these bytes with a subsequence of {@code other}, as unsigned bytes. */
    int compareParts(int from, int size, Bytes other, int otherFrom, int otherSize) {
        return Arrays.compareUnsigned(bytes, from, from + size, other.bytes, otherFrom, otherFrom + otherSize);
    }

    /** {@return the CRC-32C checksum of the bytes} */
    public int crc32c() {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /** {@return a copy of the bytes} */
    public byte[] toArray() {
        return bytes.clone();
    }

    /** {@return a read-only view of the bytes} */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    /**
     * Writes the bytes to a buffer.
     *
     * @param buffer the buffer, whose position is advanced
     * @throws java.nio.BufferOverflowException if the buffer has too little space
     */
    public void writeTo(ByteBuffer buffer) {
        buffer.put(bytes);
    }

    /** {@return the bytes as lower-case hexadecimal digits, without a prefix} */
    public String toHex() {
        return HexFormat.of().formatHex(bytes);
    }

    /** {@return the bytes decoded as UTF-8, with replacement characters for malformed input} */
    public String toUtf8() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the bytes in hexadecimal, as Cassandra prints blobs. */
    @Override
    public String toString() {
        return toHex();
    }
}
