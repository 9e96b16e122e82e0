package io.ringsim.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;

/** Comparators for serialized values. All of them sort the empty value first. */
final class ValueComparators {
    static final Comparator<Bytes> UNSIGNED = Comparator.naturalOrder();

    /** Compares big-endian signed integers of equal length. */
    static final Comparator<Bytes> SIGNED =
            emptyFirst((left, right) -> Long.compare(decodeLong(left), decodeLong(right)));

    static final Comparator<Bytes> BY_VARINT = emptyFirst(Comparator.comparing(ValueComparators::decodeVarint));
    static final Comparator<Bytes> BY_DECIMAL = emptyFirst(Comparator.comparing(ValueComparators::decodeDecimal));
    static final Comparator<Bytes> BY_FLOAT = emptyFirst((left, right) ->
            Float.compare(Float.intBitsToFloat((int) decodeLong(left)), Float.intBitsToFloat((int) decodeLong(right))));
    static final Comparator<Bytes> BY_DOUBLE = emptyFirst((left, right) ->
            Double.compare(Double.longBitsToDouble(decodeLong(left)), Double.longBitsToDouble(decodeLong(right))));
    static final Comparator<Bytes> BY_BOOLEAN =
            emptyFirst((left, right) -> Boolean.compare(left.at(0) != 0, right.at(0) != 0));
    static final Comparator<Bytes> BY_LEXICAL_UUID = emptyFirst(
            Comparator.<Bytes>comparingLong(uuid -> uuid.longAt(0)).thenComparingLong(uuid -> uuid.longAt(Long.BYTES)));
    static final Comparator<Bytes> BY_TIME = emptyFirst(ValueComparators::compareTimes);
    static final Comparator<Bytes> BY_VERSION = emptyFirst(ValueComparators::compareVersions);

    private ValueComparators() {}

    private static Comparator<Bytes> emptyFirst(Comparator<Bytes> order) {
        return (left, right) -> left.isEmpty() || right.isEmpty()
                ? Integer.compare(left.size(), right.size())
                : order.compare(left, right);
    }

    /** Decodes a big-endian signed integer of up to eight bytes. */
    static long decodeLong(Bytes value) {
        long number = value.at(0);
        for (int i = 1; i < value.size(); i++) {
            number = number << Byte.SIZE | (value.at(i) & 0xFF);
        }
        return number;
    }

    static BigInteger decodeVarint(Bytes value) {
        return new BigInteger(value.toArray());
    }

    static BigDecimal decodeDecimal(Bytes value) {
        int scale = (int) decodeLong(value.slice(0, Integer.BYTES));
        return new BigDecimal(decodeVarint(value.slice(Integer.BYTES, value.size() - Integer.BYTES)), scale);
    }

    private static int compareTimes(Bytes left, Bytes right) {
        int byTime = Long.compareUnsigned(uuidTimestamp(left), uuidTimestamp(right));
        return byTime != 0
                ? byTime
                : Long.compare(toSignedByteOrder(left.longAt(Long.BYTES)), toSignedByteOrder(right.longAt(Long.BYTES)));
    }

    /** Follows Cassandra's {@code db.marshal.UUIDType}. */
    private static int compareVersions(Bytes left, Bytes right) {
        int version = uuidVersion(left);
        int byVersion = Integer.compare(version, uuidVersion(right));
        if (byVersion != 0) {
            return byVersion;
        }
        int byTime = version == 1 ? Long.compareUnsigned(uuidTimestamp(left), uuidTimestamp(right)) : 0;
        return byTime != 0 ? byTime : left.compareTo(right);
    }

    /** Returns the version of a UUID, which is the high nibble of its seventh byte. */
    static int uuidVersion(Bytes uuid) {
        return uuid.at(6) >> 4 & 0xF;
    }

    /** Joins the fields {@code time_hi}, {@code time_mid} and {@code time_low} of a version 1 UUID (RFC 4122). */
    private static long uuidTimestamp(Bytes uuid) {
        long high = uuid.longAt(0);
        return (high & 0x0FFFL) << 48 | (high & 0xFFFF_0000L) << 16 | high >>> 32;
    }

    /** Transforms a long so that signed comparison orders it bytewise, treating each byte as signed. */
    private static long toSignedByteOrder(long value) {
        return value ^ 0x0080_8080_8080_8080L;
    }
}
