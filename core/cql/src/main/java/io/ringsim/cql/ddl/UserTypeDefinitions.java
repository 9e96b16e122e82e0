package io.ringsim.cql.ddl;

import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.type.CqlName;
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

    private UserTypeDefinitions() {}

    static CqlTypeResolver of(Schema schema, String keyspace) {
        return new CqlTypeResolver(keyspace, name -> find(schema, keyspace, name));
    }

    static Optional<Described> described(Schema schema, String keyspace, String name) {
        return schema.described(KIND, keyspace).stream()
                .filter(each -> each.title().equals(name))
                .findFirst();
    }

    private static Optional<UserType> find(Schema schema, String keyspace, String name) {
        return described(schema, keyspace, name).map(type -> of(schema, type));
    }

    static UserType of(Schema schema, Described described) {
        var types = of(schema, described.keyspace());
        var fields = new ArrayList<UserType.Field>();
        described.properties().forEach((position, field) -> {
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
