package io.ringsim.cql.syntax;

import io.ringsim.cql.type.CqlName;
import java.util.Optional;

/** The name of a table, type or index, with an optional keyspace. */
public record QualifiedName(Optional<String> keyspace, String name) {
    @Override
    public String toString() {
        return keyspace.map(keyspaceName -> CqlName.quoteIfNeeded(keyspaceName) + ".")
                        .orElse("")
                + CqlName.quoteIfNeeded(name);
    }
}
