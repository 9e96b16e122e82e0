package io.ringsim.cql.server;

import io.ringsim.cql.ddl.RequiredPermission;
import io.ringsim.cql.ddl.Roles;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.syntax.Statement;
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
    private final Optional<Permissions> fromFile;
    private volatile Roles latest;

    Authorizer(Supplier<Schema> schema, CqlAccessSettings access) {
        this.schema = schema;
        this.configuredUsers = List.copyOf(access.passwords().byUser().keySet());
        this.fromFile = access.permissions();
        this.latest = new Roles(schema.get(), configuredUsers);
    }

    @SuppressWarnings("ReferenceEquality") // comparing the content of two schemas is too slow for each request
    private Roles roles() {
        var current = schema.get();
        var cachedRoles = latest;
        if (cachedRoles.schema() != current) {
            cachedRoles = new Roles(current, configuredUsers);
            latest = cachedRoles;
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
     * Checks that a user may prepare a statement. As in Cassandra, that needs no grant. {@code access.properties} hides
     * keyspaces completely, as in Cassandra 0.6, so it also restricts PREPARE and USE.
     *
     * @throws CqlError if the user is not authorized
     */
    void checkPrepare(Login login, Statement statement, Optional<String> currentKeyspace) {
        roles().checkActive(login);
        if (fromFile.isEmpty()) {
            return;
        } else if (statement instanceof Statement.RoleStatement) {
            throw CqlError.invalid(
                    "Roles are not supported when keyspace permissions are configured in access.properties");
        } else if (statement instanceof Statement.Use use) {
            fromFile.get().check(login.user(), Permission.SELECT, use.keyspace());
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
            if (fromFile.isPresent()) {
                fromFile.get().check(login.user(), required.permission(), required.keyspace());
            } else {
                roles.check(login.user(), required.permission(), required.resource());
            }
        }
    }
}
