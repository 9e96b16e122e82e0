package io.ringsim.cql.syntax;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An object on which permissions are granted, like Cassandra's {@code DataResource} and {@code RoleResource}.
 *
 * @param keyspace the keyspace name; empty if the kind has none, or for a table whose name is not yet qualified
 * @param name the table or role name; empty for other kinds
 */
public record AuthResource(Kind kind, String keyspace, String name) {
    public static final AuthResource ALL_KEYSPACES =
            new AuthResource(Kind.ALL_KEYSPACES, /* keyspace= */ "", /* name= */ "");
    public static final AuthResource ALL_ROLES = new AuthResource(Kind.ALL_ROLES, /* keyspace= */ "", /* name= */ "");

    public enum Kind {
        ALL_KEYSPACES,
        KEYSPACE,
        ALL_TABLES,
        TABLE,
        ALL_ROLES,
        ROLE
    }

    public static AuthResource ofKeyspace(String keyspace) {
        return new AuthResource(Kind.KEYSPACE, keyspace, /* name= */ "");
    }

    public static AuthResource ofAllTables(String keyspace) {
        return new AuthResource(Kind.ALL_TABLES, keyspace, /* name= */ "");
    }

    public static AuthResource ofTable(String keyspace, String table) {
        return new AuthResource(Kind.TABLE, keyspace, table);
    }

    public static AuthResource ofRole(String role) {
        return new AuthResource(Kind.ROLE, /* keyspace= */ "", role);
    }

    /** Returns this resource, followed by its parents up to the root. A permission on any of them applies to it. */
    public List<AuthResource> chain() {
        var chain = new ArrayList<AuthResource>();
        for (var next = Optional.of(this); next.isPresent(); next = next.get().parent()) {
            chain.add(next.get());
        }
        return chain;
    }

    private Optional<AuthResource> parent() {
        return switch (kind) {
            case ALL_KEYSPACES, ALL_ROLES -> Optional.empty();
            case KEYSPACE -> Optional.of(ALL_KEYSPACES);
            case ALL_TABLES -> Optional.of(ofKeyspace(keyspace));
            case TABLE -> Optional.of(ofAllTables(keyspace));
            case ROLE -> Optional.of(ALL_ROLES);
        };
    }

    public boolean isData() {
        return kind != Kind.ALL_ROLES && kind != Kind.ROLE;
    }

    /** Returns a new, mutable set of the permissions that can be granted on this resource. */
    public Set<Permission> applicablePermissions() {
        var permissions = EnumSet.of(Permission.ALTER, Permission.DROP, Permission.AUTHORIZE);
        permissions.addAll(
                isData()
                        ? List.of(Permission.SELECT, Permission.MODIFY, Permission.UNMASK, Permission.SELECT_MASKED)
                        : List.of(Permission.DESCRIBE));
        if (kind != Kind.TABLE && kind != Kind.ROLE) {
            permissions.add(Permission.CREATE);
        }
        return permissions;
    }

    /** Returns the resource as Cassandra prints it in errors and in LIST PERMISSIONS. */
    @Override
    public String toString() {
        return switch (kind) {
            case ALL_KEYSPACES -> "<all keyspaces>";
            case KEYSPACE -> "<keyspace " + keyspace + ">";
            case ALL_TABLES -> "<all tables in " + keyspace + ">";
            case TABLE -> "<table " + keyspace + "." + name + ">";
            case ALL_ROLES -> "<all roles>";
            case ROLE -> "<role " + name + ">";
        };
    }
}
