package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.Described;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Computes the schema changes for CREATE, ALTER and DROP TYPE. */
final class TypeChanges {
    private static final String TARGET = "TYPE";

    private final Schema schema;
    private final Optional<String> currentKeyspace;

    TypeChanges(Schema schema, Optional<String> currentKeyspace) {
        this.schema = schema;
        this.currentKeyspace = currentKeyspace;
    }

    private String keyspaceOf(QualifiedName name) {
        return Catalog.keyspaceOf(name, currentKeyspace);
    }

    SchemaChange create(Statement.CreateType create) {
        var keyspace = keyspaceOf(create.name());
        var name = create.name().name();
        if (SimpleType.named(name).isPresent()) {
            throw CqlError.syntax("Invalid (reserved) user type name " + name);
        }
        check(schema.keyspace(keyspace).isPresent(), "Keyspace '" + keyspace + "' doesn't exist");
        if (UserTypeDefinitions.described(schema, keyspace, name).isPresent()) {
            check(create.ifNotExists(), "A user type with name '" + name + "' already exists");
            return SchemaChange.NO_CHANGE;
        }
        var fields = new ArrayList<UserType.Field>();
        var types = UserTypeDefinitions.of(schema, keyspace);
        for (var field : create.fields()) {
            check(
                    fields.stream().noneMatch(existing -> existing.name().equals(field.name())),
                    "Duplicate field name '" + field.name() + "' in type '" + name + "'");
            add(fields, types, name, field);
        }
        return changed(keyspace, name, fields, "CREATED");
    }

    private void add(List<UserType.Field> fields, CqlTypeResolver types, String name, Statement.ColumnSpec field) {
        boolean isUserType = field.type().parts().isEmpty()
                && SimpleType.named(field.type().name()).isEmpty();
        check(!isUserType, "A user type cannot contain non-frozen UDTs");
        var type = types.of(field.type());
        check(type != SimpleType.COUNTER, "A user type cannot contain counters");
        check(!(type instanceof UserType) || !type.isMultiCell(), "A user type cannot contain non-frozen UDTs");
        check(
                fields.stream().noneMatch(existing -> existing.name().equals(field.name())),
                "Cannot add field " + field.name() + " to type " + types.keyspace() + "." + name
                        + ": a field with name " + field.name() + " already exists");
        fields.add(new UserType.Field(field.name(), type));
    }

    private SchemaChange changed(String keyspace, String name, List<UserType.Field> fields, String change) {
        return SchemaChange.of(
                UserTypeDefinitions.checked(
                        schema.with(UserTypeDefinitions.describe(keyspace, name, fields)), keyspace),
                change,
                TARGET,
                keyspace,
                name);
    }

    SchemaChange alter(Statement.AlterType alter) {
        var keyspace = keyspaceOf(alter.name());
        var name = alter.name().name();
        var before = UserTypeDefinitions.described(schema, keyspace, name);
        if (before.isEmpty()) {
            check(alter.ifExists(), "Type " + keyspace + "." + name + " doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        var fields =
                new ArrayList<>(UserTypeDefinitions.of(schema, before.get()).fields());
        if (alter.alteration() instanceof Statement.AddColumns adds) {
            if (adds.ifNotExists()
                    && fields.stream()
                            .anyMatch(existing ->
                                    existing.name().equals(adds.columns().get(0).name()))) {
                return SchemaChange.NO_CHANGE;
            }
            var types = UserTypeDefinitions.of(schema, keyspace);
            adds.columns().forEach(field -> {
                add(fields, types, name, field);
                checkNewField(
                        keyspace,
                        name,
                        field.name(),
                        fields.get(fields.size() - 1).type());
            });
        } else if (alter.alteration() instanceof Statement.RenameColumns renames) {
            for (var renaming : renames.renamings()) {
                int index = fields.stream().map(UserType.Field::name).toList().indexOf(renaming.from());
                if (index < 0 && renames.ifExists()) {
                    continue;
                }
                check(index >= 0, "Unkown field " + renaming.from() + " in user type " + keyspace + "." + name);
                check(
                        fields.stream().noneMatch(existing -> existing.name().equals(renaming.to())),
                        "Duplicate field name " + renaming.to() + " in type " + keyspace);
                fields.set(
                        index,
                        new UserType.Field(renaming.to(), fields.get(index).type()));
            }
        } else {
            throw invalid("Altering field types is no longer supported");
        }
        return changed(keyspace, name, fields, "UPDATED");
    }

    /**
     * Rejects a new field if it would create a circular reference, or if the user-defined type is used in a partition
     * key.
     */
    private void checkNewField(String keyspace, String name, String field, CqlType type) {
        var errorPrefix = "Cannot add new field " + field + " of type " + qualified(type) + " to user type " + keyspace
                + "." + name + " as ";
        check(!uses(type, name), errorPrefix + "it would create a circular reference");
        var tables = schema.tables(keyspace).stream()
                .filter(table -> table.columns().stream()
                        .anyMatch(column -> column.kind() == ColumnDefinition.Kind.PARTITION_KEY
                                && uses(
                                        UserTypeDefinitions.of(schema, keyspace)
                                                .of(CqlStatementParser.parseType(column.type())),
                                        name)))
                .map(table -> table.metadata().id().toString())
                .collect(Collectors.joining(", "));
        check(
                tables.isEmpty(),
                errorPrefix + "the type is being used in partition key by the following tables: " + tables);
    }

    SchemaChange drop(Statement.DropType drop) {
        var keyspace = keyspaceOf(drop.name());
        var name = drop.name().name();
        var before = UserTypeDefinitions.described(schema, keyspace, name);
        if (before.isEmpty()) {
            check(drop.ifExists(), "Type '" + keyspace + "." + name + "' doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        var types = schema.described(UserTypeDefinitions.KIND, keyspace).stream()
                .filter(type -> !type.title().equals(name)
                        && UserTypeDefinitions.of(schema, type).fields().stream()
                                .anyMatch(field -> uses(field.type(), name)))
                .map(Described::title)
                .collect(Collectors.joining(", "));
        check(
                types.isEmpty(),
                "Cannot drop user type '" + keyspace + "." + name + "' as it is still used by user types " + types);
        var users = schema.tables(keyspace).stream()
                .filter(table -> table.columns().stream()
                        .anyMatch(column -> uses(
                                UserTypeDefinitions.of(schema, keyspace)
                                        .of(CqlStatementParser.parseType(column.type())),
                                name)))
                .map(table -> table.metadata().id().table())
                .collect(Collectors.joining(", "));
        check(
                users.isEmpty(),
                "Cannot drop user type '" + keyspace + "." + name + "' as it is still used by tables " + users);
        return SchemaChange.of(schema.without(before.get()), "DROPPED", TARGET, keyspace, name);
    }

    /** Returns true if {@code type} is the named user-defined type or contains it at any depth. */
    private static boolean uses(CqlType type, String name) {
        return (type instanceof UserType user && user.name().equals(name))
                || type.parts().stream().anyMatch(part -> uses(part, name));
    }

    /** Formats a type for an error message. A user-defined type is qualified with its keyspace. */
    private static String qualified(CqlType type) {
        return type instanceof UserType user ? "frozen<" + user.keyspace() + "." + user.name() + ">" : type.toString();
    }
}
