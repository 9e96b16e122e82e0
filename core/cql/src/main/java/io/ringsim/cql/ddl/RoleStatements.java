package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.cql.statement.RowsResponse;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;

/** Executes the statements that manage and list roles on behalf of a user, with the rules of Cassandra 5.0. */
final class RoleStatements {
    private static final MapType OPTIONS = new MapType(SimpleType.TEXT, SimpleType.TEXT, false);

    /** The maximum length of a role name, in characters. The names of grants are derived from it. */
    private static final int NAME_MAX = 256;

    private final Roles roles;
    private final String user;

    private RoleStatements(Roles roles, String user) {
        this.roles = roles;
        this.user = user;
    }

    /**
     * Executes a statement about roles or permissions.
     *
     * @param micros the current time
     */
    static SchemaChange execute(
            Statement.RoleStatement statement,
            Schema schema,
            Optional<Login> login,
            Optional<String> currentKeyspace,
            long micros) {
        if (login.isEmpty()) {
            throw statement instanceof Statement.CreateRole create
                            && create.options().password().isPresent()
                    ? CqlError.invalid("org.apache.cassandra.auth.CassandraRoleManager doesn't support PASSWORD")
                    : CqlError.unauthorized("You have to be logged in and not anonymous to perform this request");
        }
        var allRoles = new Roles(schema, login.get().configuredUsers());
        var roles = new RoleStatements(allRoles, login.get().user());
        var permissions = new PermissionStatements(allRoles, login.get().user(), currentKeyspace);
        if (statement instanceof Statement.CreateRole create) {
            return roles.create(create, micros);
        } else if (statement instanceof Statement.AlterRole alter) {
            return roles.alter(alter);
        } else if (statement instanceof Statement.DropRole drop) {
            return roles.drop(drop);
        } else if (statement instanceof Statement.ChangeMembership change) {
            return roles.change(change);
        } else if (statement instanceof Statement.ChangePermissions change) {
            return permissions.change(change);
        } else if (statement instanceof Statement.ListPermissions list) {
            return new SchemaChange(Optional.empty(), permissions.list(list));
        }
        return new SchemaChange(Optional.empty(), roles.list((Statement.ListRoles) statement));
    }

    private SchemaChange create(Statement.CreateRole create, long micros) {
        var name = create.name();
        checkPermission(Permission.CREATE, AuthResource.ALL_ROLES);
        checkAuthorized(
                !create.options().isSuperuser().orElse(false) || roles.isSuperuser(user),
                "Only superusers can create a role with superuser status");
        check(!name.isEmpty(), "Role name can't be an empty string");
        check(name.length() <= NAME_MAX, "A role name must not be longer than " + NAME_MAX + " characters");
        if (roles.find(name).isPresent()) {
            check(create.ifNotExists(), name + " already exists");
            return SchemaChange.NO_CHANGE;
        }
        return save(new Role(name, false, false, "", micros).with(create.options()));
    }

    private SchemaChange alter(Statement.AlterRole alter) {
        var options = alter.options();
        var name = alter.name();
        if (options.isSuperuser().isPresent()) {
            checkAuthorized(
                    !roles.grantedTo(user, true).contains(name),
                    "You aren't allowed to alter your own superuser status or that of a role granted to you");
            checkAuthorized(roles.isSuperuser(user), "Only superusers are allowed to alter superuser status");
        }
        if (name.equals(user)) {
            checkAuthorized(
                    roles.isSuperuser(user) || options.canLogIn().isEmpty(), "You aren't allowed to alter LOGIN");
        } else {
            checkPermission(Permission.ALTER, AuthResource.ofRole(name));
            // Otherwise the ALTER permission would be enough to take over a superuser by setting its password.
            checkAuthorized(
                    !roles.isSuperuser(name) || roles.isSuperuser(user),
                    "Only superusers can alter a role with superuser status");
        }
        check(
                options.password().isPresent()
                        || options.canLogIn().isPresent()
                        || options.isSuperuser().isPresent(),
                "ALTER [ROLE|USER] can't be empty");
        var role = roles.find(name);
        if (role.isEmpty()) {
            check(alter.ifExists(), "Role " + name + " doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        checkNotConfigured(name);
        return save(role.get().with(options));
    }

    private SchemaChange drop(Statement.DropRole drop) {
        var name = drop.name();
        checkPermission(Permission.DROP, AuthResource.ofRole(name));
        checkAuthorized(
                !roles.isSuperuser(name) || roles.isSuperuser(user),
                "Only superusers can drop a role with superuser status");
        var role = roles.find(name);
        if (role.isEmpty()) {
            check(drop.ifExists(), name + " doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        check(!name.equals(user), "Cannot DROP primary role for current login");
        checkNotConfigured(name);
        return changed(roles.schema().without(role.get().described()));
    }

    private SchemaChange change(Statement.ChangeMembership change) {
        var role = change.role();
        var grantee = change.grantee();
        checkPermission(Permission.AUTHORIZE, AuthResource.ofRole(role));
        check(roles.find(role).isPresent(), role + " doesn't exist");
        check(roles.find(grantee).isPresent(), grantee + " doesn't exist");
        var membership = new RoleMembership(role, grantee);
        if (!change.isGrant()) {
            check(roles.memberships().contains(membership), grantee + " is not a member of " + role);
            return changed(roles.schema().without(membership.described()));
        }
        check(!roles.grantedTo(grantee, true).contains(role), grantee + " is a member of " + role);
        check(!roles.grantedTo(role, true).contains(grantee), role + " is a member of " + grantee);
        return changed(roles.schema().with(membership.described()));
    }

    private SchemaChange save(Role role) {
        return changed(roles.schema().with(role.described()));
    }

    private static SchemaChange changed(Schema to) {
        return new SchemaChange(Optional.of(to), CqlResponse.VOID);
    }

    private CqlResponse list(Statement.ListRoles list) {
        boolean seesAll = roles.holds(user, Permission.DESCRIBE, AuthResource.ALL_ROLES);
        list.of().ifPresent(name -> {
            checkAuthorized(
                    seesAll || roles.grantedTo(user, true).contains(name),
                    "You are not authorized to view roles granted to " + name + " ");
            check(roles.find(name).isPresent(), AuthResource.ofRole(name) + " doesn't exist");
        });
        var only = list.of()
                .or(() -> seesAll ? Optional.empty() : Optional.of(user))
                .map(name -> roles.grantedTo(name, list.isRecursive()));
        var listed = roles.all().stream()
                .filter(role -> only.map(names -> names.contains(role.name())).orElse(true))
                .toList();
        return list.usersOnly() ? users(listed) : roles(listed);
    }

    private static CqlResponse roles(List<Role> roles) {
        var table = new TableId("system_auth", "roles");
        var columns = List.of(
                new ResultColumn(table, "role", SimpleType.TEXT),
                new ResultColumn(table, "super", SimpleType.BOOLEAN),
                new ResultColumn(table, "login", SimpleType.BOOLEAN),
                new ResultColumn(table, "options", OPTIONS),
                new ResultColumn(table, "datacenters", SimpleType.TEXT));
        var rows = roles.stream()
                .map(role -> List.of(
                        text(role.name()),
                        flag(role.isSuperuser()),
                        flag(role.canLogIn()),
                        Value.of(OPTIONS.of(List.of())),
                        text("ALL")))
                .toList();
        return RowsResponse.of(columns, rows, Optional.empty(), List.of());
    }

    private CqlResponse users(List<Role> listed) {
        var table = new TableId("system_auth", "users");
        var columns = List.of(
                new ResultColumn(table, "name", SimpleType.TEXT),
                new ResultColumn(table, "super", SimpleType.BOOLEAN),
                new ResultColumn(table, "datacenters", SimpleType.TEXT));
        var rows = listed.stream()
                .filter(Role::canLogIn)
                .map(role -> List.of(text(role.name()), flag(roles.isSuperuser(role.name())), text("ALL")))
                .toList();
        return RowsResponse.of(columns, rows, Optional.empty(), List.of());
    }

    private static Value text(String text) {
        return Value.of(Bytes.utf8(text));
    }

    private static Value flag(boolean flag) {
        return Value.of(ValueText.parse(SimpleType.BOOLEAN, String.valueOf(flag)));
    }

    private void checkPermission(Permission permission, AuthResource resource) {
        checkAuthorized(
                roles.holds(user, permission, resource),
                "User " + user + " does not have sufficient privileges to perform the requested operation");
    }

    private void checkNotConfigured(String role) {
        check(
                !roles.isConfigured(role),
                role + " is defined in the nodes' configuration and can only be changed there");
    }

    private static void checkAuthorized(boolean isAllowed, String message) {
        if (!isAllowed) {
            throw CqlError.unauthorized(message);
        }
    }
}
