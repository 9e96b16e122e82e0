package io.ringsim.cql.term;

import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SimpleType;

/** The degree to which a term can be a value of a type, from the worst to the best. [cql3/AssignmentTestable] */
enum Match {
    NONE,

    /** It can be one, but it is meant for another type or for none in particular. */
    WEAK,
    EXACT;

    static Match weakIf(boolean fits) {
        return fits ? WEAK : NONE;
    }

    /** A value of one type can be one of another if its bytes are: an int is a varint, and everything is a blob. */
    static Match of(CqlType given, CqlType wanted) {
        if (given.frozen().equals(wanted.frozen())) {
            return EXACT;
        }
        return weakIf(wanted instanceof SimpleType simple
                && switch (simple) {
                    case BLOB -> true;
                    case TEXT -> given == SimpleType.ASCII;
                    case UUID -> given == SimpleType.TIMEUUID;
                    case DATE -> given == SimpleType.INT;
                    case TIME, TIMESTAMP -> given == SimpleType.BIGINT;
                    case BIGINT -> given == SimpleType.TIMESTAMP;
                    case VARINT ->
                        given == SimpleType.INT || given == SimpleType.BIGINT || given == SimpleType.TIMESTAMP;
                    default -> false;
                });
    }

    boolean fits() {
        return this != NONE;
    }

    /** The worse of the two. */
    Match and(Match other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
