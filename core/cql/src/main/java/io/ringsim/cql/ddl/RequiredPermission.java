package io.ringsim.cql.ddl;

import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;

/**
 * A permission that a statement requires, following the {@code authorize} methods of Cassandra 5.0's statements. Grants
 * and {@code access.properties} are both checked against these requirements.
 *
 * @param keyspace the keyspace that the statement reads, changes or creates
 */
public record RequiredPermission(Permission permission, AuthResource resource, String keyspace) {
    private static final List<String> READABLE_KEYSPACES =
            List.of("system_schema", "system_traces", "system_virtual_schema");
    private static final List<String> READABLE_SYSTEM_TABLES =
            List.of("local", "peers", "peers_v2", "size_estimates", "table_estimates");

    /**
     * Returns the permissions that a statement requires on keyspaces and tables. Role statements have none, because
     * {@link RoleStatements} and {@link PermissionStatements} apply their more complex rules.
     */
    public static List<RequiredPermission> of(Statement statement, Optional<String> currentKeyspace, Schema schema) {
        return switch (statement) {
            case Statement.Select select -> {
                var read = onTable(Permission.SELECT, select.table(), currentKeyspace);
                yield isReadableByAll(read.resource()) ? List.of() : List.of(read);
            }
            case Statement.Write write -> {
                var modify = onTable(Permission.MODIFY, write.table(), currentKeyspace);
                // The result of a conditional write reveals the row.
                yield isConditional(write)
                        ? List.of(modify, onResource(Permission.SELECT, modify.resource()))
                        : List.of(modify);
            }
            case Statement.Batch batch ->
                batch.writes().stream()
                        .flatMap(write -> of(write, currentKeyspace, schema).stream())
                        .distinct()
                        .toList();
            case Statement.Use _, Statement.Describe _, Statement.RoleStatement _, Statement.DropFunction _ ->
                List.of();
            case Statement.Truncate truncate -> List.of(onTable(Permission.MODIFY, truncate.table(), currentKeyspace));
            case Statement.CreateKeyspace create ->
                List.of(new RequiredPermission(Permission.CREATE, AuthResource.ALL_KEYSPACES, create.name()));
            case Statement.AlterKeyspace alter -> List.of(onKeyspace(Permission.ALTER, alter.name()));
            case Statement.DropKeyspace drop -> List.of(onKeyspace(Permission.DROP, drop.name()));
            case Statement.CreateTable create ->
                List.of(onAllTables(Permission.CREATE, create.name(), currentKeyspace));
            case Statement.AlterTable alter -> List.of(onTable(Permission.ALTER, alter.name(), currentKeyspace));
            case Statement.DropTable drop -> List.of(onTable(Permission.DROP, drop.name(), currentKeyspace));
            case Statement.CreateType create -> List.of(onAllTables(Permission.CREATE, create.name(), currentKeyspace));
            case Statement.AlterType alter -> List.of(onAllTables(Permission.ALTER, alter.name(), currentKeyspace));
            case Statement.DropType drop -> List.of(onAllTables(Permission.DROP, drop.name(), currentKeyspace));
            case Statement.CreateIndex create -> List.of(onTable(Permission.ALTER, create.table(), currentKeyspace));
            case Statement.DropIndex drop -> List.of(toDropIndex(drop.name(), currentKeyspace, schema));
            case Statement.DropView drop -> List.of(onAllTables(Permission.ALTER, drop.name(), currentKeyspace));
        };
    }

    private static RequiredPermission toDropIndex(
            QualifiedName index, Optional<String> currentKeyspace, Schema schema) {
        var keyspace = Catalog.keyspaceOf(index, currentKeyspace);
        return new IndexChanges(schema, currentKeyspace)
                .findTableWithIndex(keyspace, index.name())
                .map(table ->
                        AuthResource.ofTable(keyspace, table.metadata().id().table()))
                .map(table -> onResource(Permission.ALTER, table))
                .orElseGet(() -> onAllTables(Permission.ALTER, index, currentKeyspace));
    }

    private static boolean isConditional(Statement.Write write) {
        return switch (write) {
            case Statement.Insert insert -> insert.ifNotExists();
            case Statement.InsertJson insert -> insert.ifNotExists();
            case Statement.Update update -> !update.condition().equals(Statement.Condition.NONE);
            case Statement.Delete delete -> !delete.condition().equals(Statement.Condition.NONE);
        };
    }

    /** Returns true for the tables that drivers and tools read, which need no permission. Traces are filtered by role. */
    private static boolean isReadableByAll(AuthResource table) {
        return READABLE_KEYSPACES.contains(table.keyspace())
                || (table.keyspace().equals("system") && READABLE_SYSTEM_TABLES.contains(table.name()));
    }

    private static RequiredPermission onResource(Permission permission, AuthResource resource) {
        return new RequiredPermission(permission, resource, resource.keyspace());
    }

    private static RequiredPermission onKeyspace(Permission permission, String keyspace) {
        return onResource(permission, AuthResource.ofKeyspace(keyspace));
    }

    private static RequiredPermission onTable(
            Permission permission, QualifiedName table, Optional<String> currentKeyspace) {
        return onResource(permission, AuthResource.ofTable(Catalog.keyspaceOf(table, currentKeyspace), table.name()));
    }

    private static RequiredPermission onAllTables(
            Permission permission, QualifiedName name, Optional<String> currentKeyspace) {
        return onResource(permission, AuthResource.ofAllTables(Catalog.keyspaceOf(name, currentKeyspace)));
    }
}
