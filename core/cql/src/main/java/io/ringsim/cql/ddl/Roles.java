package io.ringsim.cql.ddl;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.schema.Schema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The roles, memberships and grants of one schema version, indexed for permission checks. The rules are those of
 * Cassandra 5.0's {@code CassandraAuthorizer} and {@code ClientState}. Immutable.
 */
public final class Roles {
    private record GrantKey(String role, AuthResource resource) {}

    private final Schema schema;
    private final List<String> configuredUsers;
    private final SortedMap<String, Role> byName = new TreeMap<>();
    private final SortedMap<String, List<String>> rolesByMember = new TreeMap<>();
    private final List<RoleMembership> memberships;
    private final List<Grant> grants;

    /** The permissions of {@link #grants}, for lookups. The map is never iterated, so its order does not matter. */
    private final Map<GrantKey, Set<Permission>> permissionsByGrant = new HashMap<>();

    /**
     * Indexes a schema.
     *
     * @param configuredUsers the users from the configuration, which are superusers and hide roles of the same name
     */
    public Roles(Schema schema, List<String> configuredUsers) {
        this.schema = schema;
        this.configuredUsers = List.copyOf(configuredUsers);
        for (var entry : schema.describedObjects(Role.KIND, Role.KEYSPACE)) {
            byName.put(entry.title(), Role.of(entry));
        }
        for (var name : configuredUsers) {
            byName.put(
                    name,
                    new Role(name, /* canLogIn= */ true, /* isSuperuser= */ true, /* hash= */ "", /* created= */ 0));
        }

        memberships = schema.describedObjects(RoleMembership.KIND, Role.KEYSPACE).stream()
                .map(RoleMembership::of)
                .toList();
        for (var membership : memberships) {
            rolesByMember
                    .computeIfAbsent(membership.member(), any -> new ArrayList<>())
                    .add(membership.role());
        }

        grants = schema.describedObjects(Grant.KIND, Role.KEYSPACE).stream()
                .map(Grant::of)
                .toList();
        grants.forEach(
                grant -> permissionsByGrant.put(new GrantKey(grant.role(), grant.resource()), grant.permissions()));
    }

    /**
     * Returns the name under which the schema stores a grant or a membership. It combines a role with a resource or
     * with another role. The length prefix keeps the name unique even if the role's name contains a colon.
     */
    static String title(String role, String other) {
        return role.length() + ":" + role + ":" + other;
    }

    /** Returns the schema that was indexed. */
    public Schema schema() {
        return schema;
    }

    public Optional<Role> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns all roles, sorted by name. */
    public List<Role> all() {
        return List.copyOf(byName.values());
    }

    public List<Grant> grants() {
        return grants;
    }

    public List<RoleMembership> memberships() {
        return memberships;
    }

    boolean isConfigured(String name) {
        return configuredUsers.contains(name);
    }

    /** Returns a role and all roles whose permissions it inherits. */
    NavigableSet<String> effectiveRoles(String role) {
        return grantedTo(role, /* isRecursive= */ true);
    }

    /** Returns a role and the roles that were granted to it: directly, or also through other roles. */
    NavigableSet<String> grantedTo(String role, boolean isRecursive) {
        var grantedRoles = new TreeSet<>(List.of(role));
        var pending = new ArrayDeque<>(grantedRoles);
        while (!pending.isEmpty()) {
            for (var granted : rolesByMember.getOrDefault(pending.remove(), List.of())) {
                if (grantedRoles.add(granted) && isRecursive) {
                    pending.add(granted);
                }
            }
        }
        return grantedRoles;
    }

    /** Returns true if the role is a superuser, or inherits that status. */
    public boolean isSuperuser(String role) {
        return effectiveRoles(role).stream().anyMatch(this::isSuperuserItself);
    }

    private boolean isSuperuserItself(String role) {
        return find(role).filter(Role::isSuperuser).isPresent();
    }

    /** Returns the permissions that were granted to exactly this role on exactly this resource. */
    Set<Permission> directPermissions(String role, AuthResource resource) {
        return permissionsByGrant.getOrDefault(new GrantKey(role, resource), Collections.emptySet());
    }

    /** Returns true if a role has a permission on a resource or its parents, itself or through its granted roles. */
    public boolean hasPermission(String role, Permission permission, AuthResource resource) {
        var chain = resource.chain();
        if (SystemKeyspaceNames.ALL.contains(resource.keyspace())) {
            chain = chain.subList(0, chain.size() - 1); // ALL KEYSPACES excludes the system keyspaces
        }
        for (var grantedRole : effectiveRoles(role)) {
            if (isSuperuserItself(grantedRole)
                    || chain.stream()
                            .anyMatch(ancestor ->
                                    directPermissions(grantedRole, ancestor).contains(permission))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks that a user has a permission.
     *
     * @throws CqlError if the user lacks it
     */
    public void check(String user, Permission permission, AuthResource resource) {
        if (!hasPermission(user, permission, resource)) {
            throw CqlError.unauthorized(
                    "User " + user + " has no " + permission + " permission on " + resource + " or any of its parents");
        }
    }

    /** Returns true if the role of an open connection still exists, and is still permitted to log in. */
    public boolean isActive(Login login) {
        return find(login.user())
                .filter(role -> role.canLogIn() && role.created() == login.roleCreated())
                .isPresent();
    }

    /**
     * Checks that a login {@link #isActive is active}.
     *
     * @throws CqlError if it is not
     */
    public void checkActive(Login login) {
        if (!isActive(login)) {
            throw CqlError.unauthorized("User " + login.user()
                    + " has no permission on this connection: its role was dropped or is not permitted to log in");
        }
    }

    /** Returns true if a resource exists. Everything in a system keyspace counts as existing. */
    boolean exists(AuthResource resource) {
        boolean isSystem = SystemKeyspaceNames.ALL.contains(resource.keyspace());
        return switch (resource.kind()) {
            case ALL_KEYSPACES, ALL_ROLES -> true;
            case KEYSPACE, ALL_TABLES ->
                isSystem || schema.keyspace(resource.keyspace()).isPresent();
            case TABLE ->
                isSystem
                        || schema.table(Catalog.idOf(resource.keyspace(), resource.name()))
                                .isPresent();
            case ROLE -> byName.containsKey(resource.name());
        };
    }
}
