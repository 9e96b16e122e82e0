package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Statement.Password;
import io.ringsim.cql.syntax.Statement.RoleOptions;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Converts role, user and permission statements from the parse tree. A user is a role with LOGIN enabled. */
final class RoleReader extends CqlBaseVisitor<Statement> {
    @Override
    public Statement visitCreateRole(CqlParser.CreateRoleContext create) {
        return new Statement.CreateRole(
                role(create.roleName()), create.ifNotExists() != null, options(create.roleOption()));
    }

    @Override
    public Statement visitAlterRole(CqlParser.AlterRoleContext alter) {
        return new Statement.AlterRole(role(alter.roleName()), alter.ifExists() != null, options(alter.roleOption()));
    }

    @Override
    public Statement visitCreateUser(CqlParser.CreateUserContext create) {
        return new Statement.CreateRole(
                user(create.roleName()),
                create.ifNotExists() != null,
                options(create.userOptions(), Optional.of(true)));
    }

    @Override
    public Statement visitAlterUser(CqlParser.AlterUserContext alter) {
        return new Statement.AlterRole(
                user(alter.roleName()), alter.ifExists() != null, options(alter.userOptions(), Optional.empty()));
    }

    @Override
    public Statement visitDropRole(CqlParser.DropRoleContext drop) {
        return new Statement.DropRole(
                drop.USER() != null ? user(drop.roleName()) : role(drop.roleName()), drop.ifExists() != null);
    }

    @Override
    public Statement visitListRoles(CqlParser.ListRolesContext list) {
        return new Statement.ListRoles(
                Optional.ofNullable((CqlParser.@Nullable RoleNameContext) list.roleName())
                        .map(RoleReader::role),
                list.NORECURSIVE() == null,
                list.USERS() != null);
    }

    @Override
    public Statement visitChangeMembership(CqlParser.ChangeMembershipContext change) {
        return new Statement.ChangeMembership(
                change.GRANT() != null, role(change.roleName(0)), role(change.roleName(1)));
    }

    @Override
    public Statement visitChangePermissions(CqlParser.ChangePermissionsContext change) {
        var permissions = permissions(change.permissions());
        var resource = resource(change.resource());
        if (!permissions.isEmpty() && Collections.disjoint(permissions, resource.applicablePermissions())) {
            throw new SyntaxError("Resource type " + (resource.isData() ? "DataResource" : "RoleResource")
                    + " does not support any of the requested permissions");
        }
        return new Statement.ChangePermissions(change.GRANT() != null, permissions, resource, role(change.roleName()));
    }

    @Override
    public Statement visitListPermissions(CqlParser.ListPermissionsContext list) {
        return new Statement.ListPermissions(
                permissions(list.permissions()),
                Optional.ofNullable((CqlParser.@Nullable ResourceContext) list.resource())
                        .map(RoleReader::resource),
                Optional.ofNullable((CqlParser.@Nullable RoleNameContext) list.roleName())
                        .map(RoleReader::role),
                list.NORECURSIVE() == null);
    }

    private static List<Permission> permissions(CqlParser.PermissionsContext permissions) {
        return permissions.permission().stream()
                .map(permission -> Permission.valueOf(permission.getText().toUpperCase(Locale.ROOT)))
                .toList();
    }

    private static AuthResource resource(CqlParser.ResourceContext resource) {
        if (resource instanceof CqlParser.OnAllKeyspacesContext) {
            return AuthResource.ALL_KEYSPACES;
        } else if (resource instanceof CqlParser.OnKeyspaceContext on) {
            return AuthResource.ofKeyspace(NameReader.of(on.name()));
        } else if (resource instanceof CqlParser.OnAllTablesContext on) {
            return AuthResource.ofAllTables(NameReader.of(on.name()));
        } else if (resource instanceof CqlParser.OnTableContext on) {
            var table = NameReader.of(on.qualifiedName());
            return AuthResource.ofTable(table.keyspace().orElse(""), table.name());
        } else if (resource instanceof CqlParser.OnAllRolesContext) {
            return AuthResource.ALL_ROLES;
        } else if (resource instanceof CqlParser.OnRoleContext on) {
            return AuthResource.ofRole(role(on.roleName()));
        }
        throw CqlError.unsupported(
                "A permission on " + (resource instanceof CqlParser.OnFunctionsContext ? "functions" : "MBeans"));
    }

    private static String role(CqlParser.RoleNameContext name) {
        return name.STRING() != null ? NameReader.unquoted(name.getText()) : NameReader.of(name.name());
    }

    /** Returns a user name. Unlike a role name, an unquoted user name keeps its case. */
    private static String user(CqlParser.RoleNameContext name) {
        if (name.getText().startsWith("\"")) {
            throw new SyntaxError(
                    "Quoted strings are are not supported for user names and USER is deprecated, please use ROLE");
        }
        return name.STRING() != null ? role(name) : name.getText();
    }

    private static RoleOptions options(CqlParser.UserOptionsContext options, Optional<Boolean> canLogIn) {
        return new RoleOptions(
                options.PASSWORD() == null
                        ? Optional.empty()
                        : Optional.of(new Password(
                                NameReader.unquoted(options.STRING().getText()), options.HASHED() != null)),
                canLogIn,
                options.SUPERUSER() == null && options.NOSUPERUSER() == null
                        ? Optional.empty()
                        : Optional.of(options.SUPERUSER() != null));
    }

    private static RoleOptions options(List<CqlParser.RoleOptionContext> options) {
        for (var option : options) {
            if (option.other != null) {
                // Any other word is not quoted, because it may be a part of a password with an unescaped quote.
                var name = option.other.getText().toUpperCase(Locale.ROOT);
                throw new SyntaxError(
                        (name.equals("OPTIONS") || name.equals("ACCESS") ? name : "This option")
                                + " is not supported for a role; the supported options are PASSWORD, HASHED PASSWORD, LOGIN and SUPERUSER");
            }
        }
        return new RoleOptions(
                only(options, "PASSWORD", option -> option.PASSWORD() != null)
                        .map(option ->
                                new Password(NameReader.unquoted(option.STRING().getText()), option.HASHED() != null)),
                only(options, "LOGIN", option -> option.LOGIN() != null).map(RoleReader::isTrue),
                only(options, "SUPERUSER", option -> option.SUPERUSER() != null).map(RoleReader::isTrue));
    }

    private static Optional<CqlParser.RoleOptionContext> only(
            List<CqlParser.RoleOptionContext> options, String name, Predicate<CqlParser.RoleOptionContext> matches) {
        var matching = options.stream().filter(matches).toList();
        if (matching.size() > 1) {
            throw new SyntaxError("Multiple definition for property '" + name + "'");
        }
        return matching.stream().findFirst();
    }

    private static boolean isTrue(CqlParser.RoleOptionContext option) {
        return Boolean.parseBoolean(option.BOOLEAN().getText());
    }
}
