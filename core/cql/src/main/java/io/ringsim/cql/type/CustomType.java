package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;

/**
 * A type that has no CQL name, and is declared by the name of its Cassandra class.
 *
 * @param className the class name with its package and parameters
 * @param representation the native type that defines how values are parsed, converted to JSON and validated
 */
public record CustomType(String className, SimpleType representation, ComparatorType order) implements CqlType {
    /** Returns the representation of a custom type, and any other type unchanged. */
    public static CqlType representationOf(CqlType type) {
        return type instanceof CustomType custom ? custom.representation : type;
    }

    /** Returns true if the type is or contains a type whose values RingSim cannot decode, and therefore cannot sort. */
    public static boolean isOpaque(CqlType type) {
        return (type instanceof CustomType custom && custom.representation == SimpleType.BLOB)
                || type.parts().stream().anyMatch(CustomType::isOpaque);
    }

    @Override
    public void validate(Bytes value) {
        representation.validate(value);
    }

    @Override
    public List<CqlType> parts() {
        return List.of();
    }

    @Override
    public String toString() {
        return "'" + className + "'";
    }

    @Override
    public long heapBytes() {
        return CqlType.super.heapBytes() + toString().length();
    }
}
