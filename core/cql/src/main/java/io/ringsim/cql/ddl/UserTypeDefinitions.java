package io.ringsim.cql.ddl;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.UserType;
import io.ringsim.schema.Described;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Converts user-defined types to and from their schema entries. An entry lists the fields in order, each with its type
 * in CQL syntax.
 */
final class UserTypeDefinitions {
    static final String KIND = Described.TYPE;

    /** Matches a stored field: the quoted field name, followed by the type. */
    private static final Pattern FIELD = Pattern.compile("(?s)(\"(?:[^\"]|\"\")*+\") (.*)");

    /** The estimated heap of parsing and resolving a field: a fixed part, and a part for each character. */
    private static final long FIELD_BYTES = 512;

    private static final long CHARACTER_BYTES = 16;

    /** The maximum nesting of types, whose values are processed recursively. */
    private static final int MAX_DEPTH = 64;

    private UserTypeDefinitions() {}

    /** Returns a resolver for one statement or table. It has a budget, because each use of a type expands all its fields. */
    static CqlTypeResolver of(Schema schema, String keyspace) {
        return of(schema, keyspace, new StatementBudget());
    }

    private static CqlTypeResolver of(Schema schema, String keyspace, StatementBudget budget) {
        return new CqlTypeResolver(
                keyspace, name -> described(schema, keyspace, name).map(type -> of(schema, type, budget)));
    }

    /** Returns a changed schema, or rejects it if the keyspace's types and columns no longer resolve within one budget. */
    static Schema checked(Schema schema, String keyspace) {
        var definitions = schema.described(KIND, keyspace);
        if (definitions.isEmpty()) {
            return schema;
        }
        var budget = new StatementBudget();
        definitions.forEach(type -> checkDepth(of(schema, type, budget), 0));
        var types = of(schema, keyspace, budget);
        for (var table : schema.tables(keyspace)) {
            table.columns().forEach(column -> types.of(CqlStatementParser.parseType(column.type())));
        }
        return schema;
    }

    private static void checkDepth(CqlType type, int depth) {
        CqlError.check(depth <= MAX_DEPTH, "A user type cannot be nested more than " + MAX_DEPTH + " levels deep");
        type.parts().forEach(part -> checkDepth(part, depth + 1));
    }

    static Optional<Described> described(Schema schema, String keyspace, String name) {
        return schema.described(KIND, keyspace).stream()
                .filter(definition -> definition.title().equals(name))
                .findFirst();
    }

    static UserType of(Schema schema, Described described) {
        return of(schema, described, new StatementBudget());
    }

    private static UserType of(Schema schema, Described described, StatementBudget budget) {
        var types = of(schema, described.keyspace(), budget);
        var fields = new ArrayList<UserType.Field>();
        described.properties().forEach((position, field) -> {
            budget.charge(FIELD_BYTES + CHARACTER_BYTES * field.length(), "the expanded user types of its keyspace");
            var parts = FIELD.matcher(field);
            if (!parts.matches()) {
                throw new IllegalStateException("malformed field of a user-defined type in the schema: " + field);
            }
            fields.add(new UserType.Field(
                    CqlName.unquoted(parts.group(1)), types.of(CqlStatementParser.parseType(parts.group(2)))));
        });
        return new UserType(described.keyspace(), described.title(), fields, false);
    }

    /** Returns the schema entry for a user-defined type with the given fields. */
    static Described describe(String keyspace, String name, List<UserType.Field> fields) {
        SortedMap<String, String> texts = new TreeMap<>();
        for (var field : fields) {
            texts.put(
                    String.format(java.util.Locale.ROOT, "%04d", texts.size()),
                    '"' + field.name().replace("\"", "\"\"") + "\" " + field.type());
        }
        return new Described(KIND, keyspace, name, texts);
    }
}
