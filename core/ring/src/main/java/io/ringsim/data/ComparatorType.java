package io.ringsim.data;

import java.util.Comparator;
import java.util.List;

/**
 * A data type that defines the order, validation and text form of serialized values, like Cassandra's
 * {@code AbstractType}. Used for clusterings ({@code CompareWith}), subcolumn names ({@code CompareSubcolumnsWith}) and
 * CQL column values. Immutable.
 *
 * <p>The empty value is valid in every type. {@link #UTF8}, {@link #ASCII} and {@link #BYTES} treat it as an ordinary
 * value; the other types sort it first.
 */
public sealed interface ComparatorType extends Comparator<Bytes>
        permits SingleValueType, ReversedType, FrozenType, CompositeType {
    /** CQL {@code blob}: arbitrary bytes, in unsigned byte order. */
    ComparatorType BYTES = SingleValueType.BYTES;
    /** CQL {@code ascii}: US-ASCII text. */
    ComparatorType ASCII = SingleValueType.ASCII;
    /** CQL {@code text}: UTF-8 text, in unsigned byte order. */
    ComparatorType UTF8 = SingleValueType.UTF8;
    /** CQL {@code bigint}: a signed 64-bit integer. */
    ComparatorType LONG = SingleValueType.LONG;
    /** CQL {@code int}: a signed 32-bit integer. */
    ComparatorType INT32 = SingleValueType.INT32;
    /** CQL {@code smallint}: a signed 16-bit integer. */
    ComparatorType SHORT = SingleValueType.SHORT;
    /** CQL {@code tinyint}: a signed 8-bit integer. */
    ComparatorType BYTE = SingleValueType.BYTE;
    /** CQL {@code varint}: an integer of arbitrary size. */
    ComparatorType INTEGER = SingleValueType.INTEGER;
    /** CQL {@code decimal}: a four-byte scale, followed by the unscaled integer. */
    ComparatorType DECIMAL = SingleValueType.DECIMAL;

    /** CQL {@code float}: a 32-bit floating-point number. */
    ComparatorType FLOAT = SingleValueType.FLOAT;
    /** CQL {@code double}: a 64-bit floating-point number. */
    ComparatorType DOUBLE = SingleValueType.DOUBLE;
    /** CQL {@code boolean}: one byte, where 0 is false. */
    ComparatorType BOOLEAN = SingleValueType.BOOLEAN;
    /** CQL {@code timestamp}: milliseconds since the epoch, in eight bytes. */
    ComparatorType TIMESTAMP = SingleValueType.TIMESTAMP;
    /** CQL {@code date}: an unsigned four-byte day number, where 2^31 is 1970-01-01. */
    ComparatorType DATE = SingleValueType.DATE;
    /** CQL {@code time}: nanoseconds since midnight, in eight bytes. */
    ComparatorType TIME = SingleValueType.TIME;
    /** A UUID, ordered like {@link java.util.UUID#compareTo}: as two signed longs. */
    ComparatorType LEXICAL_UUID = SingleValueType.LEXICAL_UUID;
    /** CQL {@code timeuuid}: a version 1 UUID, ordered by timestamp, then by its remaining bytes as signed values. */
    ComparatorType TIME_UUID = SingleValueType.TIME_UUID;
    /** CQL {@code uuid}: ordered by version; version 1 UUIDs are then ordered by timestamp. */
    ComparatorType UUID = SingleValueType.UUID;
    /** CQL {@code inet}: an IPv4 or IPv6 address of 4 or 16 bytes. */
    ComparatorType INET = SingleValueType.INET;
    /** CQL {@code duration}: months, days and nanoseconds. Durations have no natural order, so they sort as bytes. */
    ComparatorType DURATION = SingleValueType.DURATION;

    /**
     * {@return the type with the given Cassandra class name}
     *
     * @param name a class name with or without its package, followed by any type parameters in parentheses
     * @throws IllegalArgumentException if the type is unknown; the message lists the known types
     */
    static ComparatorType forClassName(String name) {
        return TypeClassName.parse(name, TypeClassName.COMPARATOR_DEPTH_MAX).comparator();
    }

    /** {@return the type of a frozen list} */
    static ComparatorType list(ComparatorType element) {
        return new FrozenType(FrozenType.Kind.LIST, List.of(element));
    }

    /** {@return the type of a frozen set} */
    static ComparatorType set(ComparatorType element) {
        return new FrozenType(FrozenType.Kind.SET, List.of(element));
    }

    /** {@return the type of a frozen map} */
    static ComparatorType map(ComparatorType key, ComparatorType value) {
        return new FrozenType(FrozenType.Kind.MAP, List.of(key, value));
    }

    /**
     * {@return the type of a tuple or frozen user-defined type}
     *
     * @param parts the field types, in order
     */
    static ComparatorType tuple(List<ComparatorType> parts) {
        return new FrozenType(FrozenType.Kind.TUPLE, parts);
    }

    /**
     * {@return the Cassandra class name without its package, such as {@code UTF8Type}} Type parameters follow in
     * parentheses.
     */
    String className();

    /** {@return the text form of a value} */
    String print(Bytes value);

    /**
     * {@return the serialized value parsed from the text}
     *
     * @param text a value in the form that {@link #print} returns; hexadecimal for frozen collections and tuples
     * @throws IllegalArgumentException if the text is not valid for this type
     */
    Bytes parse(String text);

    /**
     * Checks that a value is valid for this type.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    void validate(Bytes value);

    /** {@return this type with its order reversed, for a descending clustering column} */
    ComparatorType descending();

    /**
     * Compares two values that are embedded in larger byte sequences.
     *
     * @param left the sequence that contains the first value
     * @param leftFrom the offset of the first value
     * @param leftSize the length of the first value in bytes
     * @param right the sequence that contains the second value
     * @param rightFrom the offset of the second value
     * @param rightSize the length of the second value in bytes
     * @return a negative number, zero or a positive number if the first value sorts before, with or after the second
     */
    int compareParts(Bytes left, int leftFrom, int leftSize, Bytes right, int rightFrom, int rightSize);
}
