package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.cql.statement.RowsResponse;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes GRANT, REVOKE and LIST for permissions on behalf of a user, with the rules of Cassandra 5.0. */
record PermissionStatements(Roles roles, String user, Optional<String> currentKeyspace) {
    private static final List<Permission> VALID_FOR_SYSTEM_KEYSPACES = List.of(Permission.SELECT, Permission.ALTER);

    /** The order of Cassandra's {@code PermissionDetails}. */
    private static final Comparator<Grant> ORDER = Comparator.comparing(Grant::role)
            .thenComparing(grant -> !grant.resource().isData())
            .thenComparing(grant -> grant.resource().keyspace())
            .thenComparing(grant -> grant.resource().kind())
            .thenComparing(grant -> grant.resource().name());

    SchemaChange change(Statement.ChangePermissions change) {
        var resource = qualify(change.resource());
        var permissions = resource.applicablePermissions();
        // A statement with ALL PERMISSIONS has an empty list of permissions.
        if (!change.permissions().isEmpty()) {
            permissions.retainAll(change.permissions());
        }
        roles.check(user, Permission.AUTHORIZE, resource);
        permissions.forEach(permission -> roles.check(user, permission, resource));
        check(roles.find(change.grantee()).isPresent(), "Role " + change.grantee() + " doesn't exist");
        check(roles.exists(resource), "Resource " + resource + " doesn't exist");
        boolean isRestricted = isStoredSystemData(resource) && !VALID_FOR_SYSTEM_KEYSPACES.containsAll(permissions);
        if (change.isGrant() && isRestricted) {
            throw CqlError.unauthorized(
                    "Granting permissions on system keyspaces is strictly limited, this operation is not permitted");
        }

        var before = roles.directPermissions(change.grantee(), resource);
        var after = EnumSet.noneOf(Permission.class);
        after.addAll(before);
        boolean isChanged = change.isGrant() ? after.addAll(permissions) : after.removeAll(permissions);
        return new SchemaChange(
                isChanged
                        ? Optional.of(new Grant(change.grantee(), resource, after).saveIn(roles.schema()))
                        : Optional.empty(),
                new CqlResponse(CqlResponse.VOID.message(), warnings(change, resource, before)));
    }

    private static boolean isStoredSystemData(AuthResource resource) {
        return SystemKeyspaceNames.ALL.contains(resource.keyspace())
                && !SystemKeyspaceNames.isVirtual(resource.keyspace());
    }

    /** Returns a warning about the named permissions that the statement does not change. */
    private static List<String> warnings(
            Statement.ChangePermissions change, AuthResource resource, Set<Permission> before) {
        var unchanged = resource.applicablePermissions().stream()
                .filter(permission ->
                        change.permissions().contains(permission) && before.contains(permission) == change.isGrant())
                .map(Permission::name)
                .collect(Collectors.joining(", "));
        if (unchanged.isEmpty()) {
            return List.of();
        }
        return List.of("Role '" + change.grantee() + "' was " + (change.isGrant() ? "already" : "not") + " granted "
                + unchanged + " on " + resource);
    }

    CqlResponse list(Statement.ListPermissions list) {
        Optional<String> role = list.role();
        if (!mayViewPermissionsOf(role)) {
            throw CqlError.unauthorized("You are not authorized to view " + role.orElse("everyone") + "'s permissions");
        }
        Optional<AuthResource> resource = list.resource().map(this::qualify);
        resource.ifPresent(this::checkExists);
        role.map(AuthResource::ofRole).ifPresent(this::checkExists);

        var grants = new ArrayList<>(roles.grants());
        if (role.isPresent()) {
            var grantees = roles.effectiveRoles(role.get());
            grants.removeIf(grant -> !grantees.contains(grant.role()));
        }
        if (resource.isPresent()) {
            var resources = list.isRecursive() ? resource.get().chain() : List.of(resource.get());
            grants.removeIf(grant -> !resources.contains(grant.resource()));
        }
        grants.sort(ORDER);
        return toResponse(grants, list.permissions());
    }

    /**
     * Returns true if the user may list the permissions of a role, or of all roles if {@code role} is empty. This needs
     * the DESCRIBE permission, except for the user's own role and the roles that the user inherits from.
     */
    private boolean mayViewPermissionsOf(Optional<String> role) {
        var resource = role.map(AuthResource::ofRole).orElse(AuthResource.ALL_ROLES);
        return roles.hasPermission(user, Permission.DESCRIBE, resource)
                || role.filter(roles.effectiveRoles(user)::contains).isPresent();
    }

    private void checkExists(AuthResource resource) {
        check(roles.exists(resource), resource + " doesn't exist");
    }

    private static CqlResponse toResponse(List<Grant> grants, List<Permission> permissionFilter) {
        var rows = new ArrayList<List<Value>>();
        for (var grant : grants) {
            for (var permission : grant.permissions()) {
                if (permissionFilter.isEmpty() || permissionFilter.contains(permission)) {
                    rows.add(Stream.of(
                                    grant.role(), grant.role(), grant.resource().toString(), permission.name())
                            .map(text -> Value.of(Bytes.utf8(text)))
                            .toList());
                }
            }
        }
        var table = new TableId(Role.KEYSPACE, "permissions");
        var columns = Stream.of("role", "username", "resource", "permission")
                .map(name -> new ResultColumn(table, name, SimpleType.TEXT))
                .toList();
        return rows.isEmpty() ? CqlResponse.VOID : RowsResponse.of(columns, rows, Optional.empty(), List.of());
    }

    /** Adds the connection's current keyspace to a table that the statement names without a keyspace. */
    private AuthResource qualify(AuthResource resource) {
        return resource.kind() == AuthResource.Kind.TABLE && resource.keyspace().isEmpty()
                ? AuthResource.ofTable(
                        Catalog.keyspaceOf(new QualifiedName(Optional.empty(), resource.name()), currentKeyspace),
                        resource.name())
                : resource;
    }
}
