package io.ringsim.cql.syntax;

/** A permission that can be granted to a role, in the order of Cassandra 5.0's {@code Permission}. */
public enum Permission {
    CREATE,
    ALTER,
    DROP,
    SELECT,
    MODIFY,
    AUTHORIZE,
    DESCRIBE,
    EXECUTE,
    UNMASK,
    SELECT_MASKED
}
