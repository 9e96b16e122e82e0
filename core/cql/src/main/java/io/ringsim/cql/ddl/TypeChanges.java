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
import io.ringsim.schema.TableDefinition;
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

    private String keyspaceOf(QualifiedName typeName) {
        return Catalog.keyspaceOf(typeName, currentKeyspace);
    }

    SchemaChange create(Statement.CreateType create) {
        var keyspace = keyspaceOf(create.name());
        var typeName = create.name().name();
        if (SimpleType.findByName(typeName).isPresent()) {
            throw CqlError.syntax("Invalid (reserved) user type name " + typeName);
        }
        check(schema.keyspace(keyspace).isPresent(), "Keyspace '" + keyspace + "' doesn't exist");
        if (UserTypeDefinitions.find(schema, keyspace, typeName).isPresent()) {
            check(create.ifNotExists(), "A user type with name '" + typeName + "' already exists");
            return SchemaChange.NO_CHANGE;
        }
        var fields = new ArrayList<UserType.Field>();
        var types = UserTypeDefinitions.resolver(schema, keyspace);
        for (var field : create.fields()) {
            check(
                    !hasField(fields, field.name()),
                    "Duplicate field name '" + field.name() + "' in type '" + typeName + "'");
            addField(fields, types, typeName, field);
        }
        return changeThatStores(keyspace, typeName, fields, "CREATED");
    }

    /** Validates a field of the named type, and appends it to {@code fields}. */
    private void addField(
            List<UserType.Field> fields, CqlTypeResolver types, String typeName, Statement.ColumnSpec field) {
        boolean isUserType = field.type().parts().isEmpty()
                && SimpleType.findByName(field.type().name()).isEmpty();
        check(!isUserType, "A user type cannot contain non-frozen UDTs");
        var type = types.resolve(field.type());
        check(type != SimpleType.COUNTER, "A user type cannot contain counters");
        check(!(type instanceof UserType) || !type.isMultiCell(), "A user type cannot contain non-frozen UDTs");
        check(
                !hasField(fields, field.name()),
                "Cannot add field " + field.name() + " to type " + types.keyspace() + "." + typeName
                        + ": a field with name " + field.name() + " already exists");
        fields.add(new UserType.Field(field.name(), type));
    }

    private static boolean hasField(List<UserType.Field> fields, String fieldName) {
        return fields.stream().anyMatch(field -> field.name().equals(fieldName));
    }

    private SchemaChange changeThatStores(
            String keyspace, String typeName, List<UserType.Field> fields, String change) {
        return SchemaChange.of(
                UserTypeDefinitions.requireResolvable(
                        schema.withDefinition(UserTypeDefinitions.toSchemaEntry(keyspace, typeName, fields)), keyspace),
                change,
                TARGET,
                keyspace,
                typeName);
    }

    SchemaChange alter(Statement.AlterType alter) {
        var keyspace = keyspaceOf(alter.name());
        var typeName = alter.name().name();
        var before = UserTypeDefinitions.find(schema, keyspace, typeName);
        if (before.isEmpty()) {
            check(alter.ifExists(), "Type " + keyspace + "." + typeName + " doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        var fields = new ArrayList<>(
                UserTypeDefinitions.toUserType(schema, before.get()).fields());
        if (alter.alteration() instanceof Statement.AddColumns adds) {
            if (adds.ifNotExists() && hasField(fields, adds.columns().get(0).name())) {
                return SchemaChange.NO_CHANGE;
            }
            var types = UserTypeDefinitions.resolver(schema, keyspace);
            for (var field : adds.columns()) {
                addField(fields, types, typeName, field);
                checkNewField(
                        keyspace,
                        typeName,
                        field.name(),
                        fields.get(fields.size() - 1).type());
            }
        } else if (alter.alteration() instanceof Statement.RenameColumns renames) {
            renameFields(fields, keyspace, typeName, renames);
        } else {
            throw invalid("Altering field types is no longer supported");
        }
        return changeThatStores(keyspace, typeName, fields, "UPDATED");
    }

    private static void renameFields(
            List<UserType.Field> fields, String keyspace, String typeName, Statement.RenameColumns renames) {
        for (var renaming : renames.renamings()) {
            int index = fields.stream().map(UserType.Field::name).toList().indexOf(renaming.from());
            if (index < 0 && renames.ifExists()) {
                continue;
            }
            check(index >= 0, "Unkown field " + renaming.from() + " in user type " + keyspace + "." + typeName);
            check(!hasField(fields, renaming.to()), "Duplicate field name " + renaming.to() + " in type " + keyspace);
            fields.set(
                    index, new UserType.Field(renaming.to(), fields.get(index).type()));
        }
    }

    /**
     * Rejects a new field if it would create a circular reference, or if the user-defined type is used in a partition
     * key.
     */
    private void checkNewField(String keyspace, String typeName, String field, CqlType type) {
        var errorPrefix = "Cannot add new field " + field + " of type " + formatQualified(type) + " to user type "
                + keyspace + "." + typeName + " as ";
        check(!uses(type, typeName), errorPrefix + "it would create a circular reference");
        var tables = schema.tables(keyspace).stream()
                .filter(table -> partitionKeyUses(table, keyspace, typeName))
                .map(table -> table.metadata().id().toString())
                .collect(Collectors.joining(", "));
        check(
                tables.isEmpty(),
                errorPrefix + "the type is being used in partition key by the following tables: " + tables);
    }

    SchemaChange drop(Statement.DropType drop) {
        var keyspace = keyspaceOf(drop.name());
        var typeName = drop.name().name();
        var before = UserTypeDefinitions.find(schema, keyspace, typeName);
        if (before.isEmpty()) {
            check(drop.ifExists(), "Type '" + keyspace + "." + typeName + "' doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        var dependentTypes = schema.describedObjects(UserTypeDefinitions.KIND, keyspace).stream()
                .filter(type -> !type.title().equals(typeName) && anyFieldUses(type, typeName))
                .map(Described::title)
                .collect(Collectors.joining(", "));
        check(
                dependentTypes.isEmpty(),
                "Cannot drop user type '" + keyspace + "." + typeName + "' as it is still used by user types "
                        + dependentTypes);
        var dependentTables = schema.tables(keyspace).stream()
                .filter(table -> table.columns().stream().anyMatch(column -> columnUses(column, keyspace, typeName)))
                .map(table -> table.metadata().id().table())
                .collect(Collectors.joining(", "));
        check(
                dependentTables.isEmpty(),
                "Cannot drop user type '" + keyspace + "." + typeName + "' as it is still used by tables "
                        + dependentTables);
        return SchemaChange.of(schema.drop(before.get()), "DROPPED", TARGET, keyspace, typeName);
    }

    private boolean anyFieldUses(Described type, String typeName) {
        return UserTypeDefinitions.toUserType(schema, type).fields().stream()
                .anyMatch(field -> uses(field.type(), typeName));
    }

    private boolean partitionKeyUses(TableDefinition table, String keyspace, String typeName) {
        return table.columns().stream()
                .anyMatch(column ->
                        column.kind() == ColumnDefinition.Kind.PARTITION_KEY && columnUses(column, keyspace, typeName));
    }

    private boolean columnUses(ColumnDefinition column, String keyspace, String typeName) {
        var types = UserTypeDefinitions.resolver(schema, keyspace);
        return uses(types.resolve(CqlStatementParser.parseType(column.type())), typeName);
    }

    /** Returns true if {@code type} is the named user-defined type or contains it at any depth. */
    private static boolean uses(CqlType type, String typeName) {
        return (type instanceof UserType user && user.name().equals(typeName))
                || type.parts().stream().anyMatch(part -> uses(part, typeName));
    }

    /** Formats a type for an error message. A user-defined type is qualified with its keyspace. */
    private static String formatQualified(CqlType type) {
        return type instanceof UserType user ? "frozen<" + user.keyspace() + "." + user.name() + ">" : type.toString();
    }
}
