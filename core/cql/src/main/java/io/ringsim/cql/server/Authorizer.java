package io.ringsim.cql.server;

import io.ringsim.cql.ddl.RequiredPermission;
import io.ringsim.cql.ddl.Roles;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.syntax.Relation;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.data.TableId;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Authorizes the statements of a node's clients, against {@code access.properties} if it is configured and otherwise
 * against the grants in the node's latest schema. Connections cache nothing, so a REVOKE or DROP ROLE applies to their
 * next request. This class is thread-safe.
 */
final class Authorizer {
    private final Supplier<Schema> schema;
    private final List<String> configuredUsers;
    private final Optional<Permissions> filePermissions;
    private volatile Roles latestRoles;

    Authorizer(Supplier<Schema> schema, CqlAccessSettings access) {
        this.schema = schema;
        this.configuredUsers = List.copyOf(access.passwords().byUser().keySet());
        this.filePermissions = access.permissions();
        this.latestRoles = new Roles(schema.get(), configuredUsers);
    }

    /** Returns the roles of the node's current schema. They are cached until the schema changes. */
    @SuppressWarnings("ReferenceEquality") // comparing the content of two schemas is too slow for each request
    private Roles roles() {
        var currentSchema = schema.get();
        var cachedRoles = latestRoles;
        if (cachedRoles.schema() != currentSchema) {
            cachedRoles = new Roles(currentSchema, configuredUsers);
            latestRoles = cachedRoles;
        }
        return cachedRoles;
    }

    /** Returns true unless the role of a connection was dropped or may no longer log in. */
    boolean isActive(Login login) {
        return roles().isActive(login);
    }

    boolean isSuperuser(Login login) {
        return roles().isSuperuser(login.user());
    }

    /**
     * Checks that a user may prepare a statement. As in Cassandra, preparing needs an active login but no grant. If
     * {@code access.properties} is configured, it hides keyspaces completely, as in Cassandra 0.6. Then preparing needs
     * the same permissions as executing, and USE needs the permission to read the keyspace.
     *
     * @throws CqlError if the user is not authorized
     */
    void checkPrepare(Login login, Statement statement, Optional<String> currentKeyspace) {
        roles().checkActive(login);
        if (filePermissions.isEmpty()) {
            return;
        } else if (statement instanceof Statement.RoleStatement) {
            throw CqlError.invalid(
                    "Roles are not supported when keyspace permissions are configured in access.properties");
        } else if (statement instanceof Statement.Use use) {
            filePermissions.get().check(login.user(), Permission.SELECT, use.keyspace());
        }
        checkExecute(login, statement, currentKeyspace);
    }

    /**
     * Checks that a user has all permissions that a statement requires.
     *
     * @throws CqlError if the user is not authorized
     */
    void checkExecute(Login login, Statement statement, Optional<String> currentKeyspace) {
        var roles = roles();
        for (var required : RequiredPermission.of(statement, currentKeyspace, roles.schema())) {
            if (filePermissions.isPresent()) {
                filePermissions.get().check(login.user(), required.permission(), required.keyspace());
            } else {
                roles.check(login.user(), required.permission(), required.resource());
            }
        }
    }

    /**
     * Restricts a SELECT on {@code system_traces} to the user's own traces, unless the user may read the whole table.
     * Returns any other statement unchanged.
     *
     * <p>A trace has no owner if its coordinator requires no login. The client may fetch it
     * from this node, so a query that names its session id finds it, but a scan does not.
     */
    Prepared restrictRows(Login login, Statement statement, Prepared prepared) {
        if (!(prepared instanceof TraceSelect traces)
                || mayReadAll(login, traces.tableId().orElseThrow())) {
            return prepared;
        }
        var owner = Tracer.ownerParameter(login);
        boolean namesSession = ((Statement.Select) statement).where().stream().anyMatch(Authorizer::isSessionId);
        return traces.restrictTo(trace -> trace.parameters().stream()
                .filter(parameter -> parameter.name().equals(owner.name()))
                .findFirst()
                .map(owner::equals)
                .orElse(namesSession));
    }

    private boolean mayReadAll(Login login, TableId table) {
        var resource = AuthResource.ofTable(table.keyspace(), table.table());
        return filePermissions.isPresent()
                ? filePermissions.get().isListed(login.user(), table.keyspace())
                : roles().hasPermission(login.user(), Permission.SELECT, resource);
    }

    private static boolean isSessionId(Relation relation) {
        return relation instanceof Relation.ColumnComparison restriction
                && restriction.column().equals("session_id")
                && restriction.comparison() == Relation.Comparison.EQUAL;
    }
}
