package io.ringsim.cql.system;

import io.ringsim.cql.ddl.Role;
import io.ringsim.cql.ddl.RoleMembership;
import io.ringsim.cql.ddl.Roles;
import io.ringsim.cql.syntax.AuthResource;
import java.util.Map;
import java.util.TreeMap;

/** Generates the rows of the {@code system_auth} tables from the roles and grants in the schema. */
record AuthTables(Roles roles) {
    void fill(String table, VirtualTableBuilder rows) {
        switch (table) {
            case "roles" -> roles.all().forEach(role -> rows.add(roleRow(role)));
            case "role_members" ->
                roles.memberships().forEach(membership -> rows.addValues(membership.role(), membership.member()));
            case "role_permissions" ->
                roles.grants()
                        .forEach(grant -> rows.addValues(grant.role(), path(grant.resource()), grant.permissions()));
            case "resource_role_permissons_index" ->
                roles.grants().forEach(grant -> rows.addValues(path(grant.resource()), grant.role()));
            default -> {
                // No role is restricted to datacenters or bound to a certificate.
            }
        }
    }

    private Map<String, Object> roleRow(Role role) {
        var row = new TreeMap<String, Object>();
        row.put("role", role.name());
        row.put("can_login", role.canLogIn());
        row.put("is_superuser", role.isSuperuser());
        row.put(
                "member_of",
                roles.memberships().stream()
                        .filter(membership -> membership.member().equals(role.name()))
                        .map(RoleMembership::role)
                        .toList());
        if (!role.hash().isEmpty()) {
            row.put("salted_hash", role.hash());
        }
        return row;
    }

    /** Returns the stored name of a resource ({@code DataResource#getName}, {@code RoleResource#getName}). */
    private static String path(AuthResource resource) {
        return switch (resource.kind()) {
            case ALL_KEYSPACES -> "data";
            case KEYSPACE -> "data/" + resource.keyspace();
            case ALL_TABLES -> "data/" + resource.keyspace() + "/*";
            case TABLE -> "data/" + resource.keyspace() + "/" + resource.name();
            case ALL_ROLES -> "roles";
            case ROLE -> "roles/" + resource.name();
        };
    }
}
