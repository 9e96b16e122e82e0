package io.ringsim.cql.type;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.Comparator;
import java.util.List;

/**
 * A CQL data type. A type compares and validates its values, and its {@code toString} returns its name in CQL syntax.
 *
 * <p>Values are serialized as in native protocol v3 and later. For most types, a zero-length value is valid and sorts
 * first. Null is not a value of any type.
 */
public sealed interface CqlType extends Comparator<Bytes>
        permits SimpleType, ListType, SetType, MapType, TupleType, UserType, VectorType, CustomType {
    /** Returns the storage engine's comparator for values of this type. */
    ComparatorType order();

    @Override
    default int compare(Bytes left, Bytes right) {
        return order().compare(left, right);
    }

    /**
     * Validates a serialized value.
     *
     * @throws InvalidValueException with Cassandra's error message, if the bytes are not a valid value of this type
     */
    void validate(Bytes value);

    /**
     * Returns the value with all sets and maps in it sorted. Clients may send them in any order, but equal values must
     * have identical bytes.
     */
    default Bytes sortCollections(Bytes value, StatementBudget budget) {
        return value;
    }

    /** Returns true if this type is {@code duration} or contains it at any depth. Such types have no ordering. */
    default boolean hasDuration() {
        return this == SimpleType.DURATION || parts().stream().anyMatch(CqlType::hasDuration);
    }

    /** Describes this type for an error message about durations, for example "tuples containing durations". */
    default String describeWithDurations() {
        if (this instanceof UserType) {
            return "UDTs containing durations";
        }
        return this instanceof TupleType ? "tuples containing durations" : "collections containing durations";
    }

    /** Returns true if a column of this type stores each element or field in a separate cell. */
    default boolean isMultiCell() {
        return false;
    }

    /** Returns the frozen variant of this type, which stores a whole value in one cell. */
    default CqlType frozen() {
        return this;
    }

    /** Returns the types of the elements, keys or fields, or an empty list for a simple type. */
    List<CqlType> parts();

    /**
     * Returns the estimated heap that a function needs to process a value, in bytes. Arithmetic and formatting of
     * arbitrary-precision numbers create many copies.
     */
    default long workingBytes(Bytes value) {
        int longNumberBytes = 1024;
        int longNumberCopies = 512;
        boolean isArbitraryPrecision = this == SimpleType.VARINT || this == SimpleType.DECIMAL;
        boolean isLongNumber = isArbitraryPrecision && value.size() > longNumberBytes;
        long copies = isLongNumber ? longNumberCopies : 2; // usually just the input and the result
        return copies * value.size();
    }

    /** Returns the estimated heap of this type in a plan or in result metadata, in bytes. */
    default long heapBytes() {
        long bytes = 2L * StatementBudget.VALUE_BYTES;
        for (var part : parts()) {
            bytes += part.heapBytes();
        }
        return bytes;
    }
}
