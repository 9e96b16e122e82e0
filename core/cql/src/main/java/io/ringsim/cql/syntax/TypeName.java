package io.ringsim.cql.syntax;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An unresolved type name, as written in a statement.
 *
 * @param parts the type parameters in angle brackets
 * @param dimension the vector dimension in angle brackets, or 0 if there is none
 */
public record TypeName(Optional<String> keyspace, String name, List<TypeName> parts, int dimension) {
    public TypeName {
        parts = List.copyOf(parts);
    }

    @Override
    public String toString() {
        var qualifiedName = keyspace.map(keyspaceName -> keyspaceName + ".").orElse("") + name;
        if (parts.isEmpty()) {
            return qualifiedName;
        }
        return qualifiedName + "<" + parts.stream().map(TypeName::toString).collect(Collectors.joining(", "))
                + (dimension > 0 ? ", " + dimension : "") + ">";
    }
}
