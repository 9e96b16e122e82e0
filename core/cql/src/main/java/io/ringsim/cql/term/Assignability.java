package io.ringsim.cql.term;

import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SimpleType;

/**
 * How well a term can be assigned to a type, ordered from worst to best. Corresponds to Cassandra's
 * {@code AssignmentTestable.TestResult}.
 */
enum Assignability {
    NONE,

    /** The term is assignable, but has a different type or no specific type. */
    WEAK,
    EXACT;

    static Assignability weakIf(boolean isAssignable) {
        return isAssignable ? WEAK : NONE;
    }

    /**
     * Tests whether a value of type {@code source} can be assigned to the target type. Assignment is allowed if the
     * serialized forms are compatible: for example, an int is a valid varint, and any value is a valid blob.
     */
    static Assignability of(CqlType source, CqlType target) {
        if (source.frozen().equals(target.frozen())) {
            return EXACT;
        }
        return weakIf(target instanceof SimpleType simple
                && switch (simple) {
                    case BLOB -> true;
                    case TEXT -> source == SimpleType.ASCII;
                    case UUID -> source == SimpleType.TIMEUUID;
                    case DATE -> source == SimpleType.INT;
                    case TIME, TIMESTAMP -> source == SimpleType.BIGINT;
                    case BIGINT -> source == SimpleType.TIMESTAMP;
                    case VARINT ->
                        source == SimpleType.INT || source == SimpleType.BIGINT || source == SimpleType.TIMESTAMP;
                    default -> false;
                });
    }

    boolean isAssignable() {
        return this != NONE;
    }

    /** Returns the worse of the two results. */
    Assignability and(Assignability other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
