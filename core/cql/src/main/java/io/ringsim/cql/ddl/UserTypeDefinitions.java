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
import java.util.Locale;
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

    /** The estimated heap usage of parsing and resolving a field, in addition to {@link #CHARACTER_BYTES}. */
    private static final long FIELD_BYTES = 512;

    /** The estimated heap usage for each character of a stored field. */
    private static final long CHARACTER_BYTES = 16;

    /** The maximum nesting depth of types. It is limited because values are processed recursively. */
    private static final int MAX_DEPTH = 64;

    private UserTypeDefinitions() {}

    /**
     * Returns a resolver for one statement or table. Each reference to a user-defined type is expanded into all of the
     * type's fields, so the resolver has a memory budget and rejects the statement when the budget is used up.
     */
    static CqlTypeResolver resolver(Schema schema, String keyspace) {
        return resolver(schema, keyspace, new StatementBudget());
    }

    private static CqlTypeResolver resolver(Schema schema, String keyspace, StatementBudget budget) {
        return new CqlTypeResolver(
                keyspace, name -> find(schema, keyspace, name).map(type -> toUserType(schema, type, budget)));
    }

    /**
     * Checks that no type of a keyspace is nested too deeply, and that all of its types and columns together can be
     * resolved within one statement's memory budget. Returns {@code schema}.
     */
    static Schema requireResolvable(Schema schema, String keyspace) {
        var definitions = schema.describedObjects(KIND, keyspace);
        if (definitions.isEmpty()) {
            return schema;
        }
        var budget = new StatementBudget();
        definitions.forEach(type -> checkDepth(toUserType(schema, type, budget), /* depth= */ 0));
        var types = resolver(schema, keyspace, budget);
        for (var table : schema.tables(keyspace)) {
            table.columns().forEach(column -> types.resolve(CqlStatementParser.parseType(column.type())));
        }
        return schema;
    }

    private static void checkDepth(CqlType type, int depth) {
        CqlError.check(depth <= MAX_DEPTH, "A user type cannot be nested more than " + MAX_DEPTH + " levels deep");
        type.parts().forEach(part -> checkDepth(part, depth + 1));
    }

    static Optional<Described> find(Schema schema, String keyspace, String name) {
        return schema.describedObjects(KIND, keyspace).stream()
                .filter(definition -> definition.title().equals(name))
                .findFirst();
    }

    static UserType toUserType(Schema schema, Described entry) {
        return toUserType(schema, entry, new StatementBudget());
    }

    private static UserType toUserType(Schema schema, Described entry, StatementBudget budget) {
        var types = resolver(schema, entry.keyspace(), budget);
        var fields = new ArrayList<UserType.Field>();
        for (String field : entry.properties().values()) {
            budget.charge(FIELD_BYTES + CHARACTER_BYTES * field.length(), "the expanded user types of its keyspace");
            var parts = FIELD.matcher(field);
            if (!parts.matches()) {
                throw new IllegalStateException("malformed field of a user-defined type in the schema: " + field);
            }
            fields.add(new UserType.Field(
                    CqlName.unquote(parts.group(1)), types.resolve(CqlStatementParser.parseType(parts.group(2)))));
        }
        return new UserType(entry.keyspace(), entry.title(), fields, /* isFrozen= */ false);
    }

    /** Returns the schema entry for a user-defined type with the given fields. */
    static Described toSchemaEntry(String keyspace, String name, List<UserType.Field> fields) {
        SortedMap<String, String> fieldsByPosition = new TreeMap<>();
        for (var field : fields) {
            // The keys are zero-padded, so that they sort in the order of the fields.
            fieldsByPosition.put(
                    String.format(Locale.ROOT, "%04d", fieldsByPosition.size()),
                    '"' + field.name().replace("\"", "\"\"") + "\" " + field.type());
        }
        return new Described(KIND, keyspace, name, fieldsByPosition);
    }
}
