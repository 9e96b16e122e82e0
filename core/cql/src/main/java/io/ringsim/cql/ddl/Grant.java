package io.ringsim.cql.ddl;

import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.schema.Described;
import io.ringsim.schema.Schema;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The permissions that one role was granted on one resource. Each grant is a definition in the schema. */
public record Grant(String role, AuthResource resource, Set<Permission> permissions) {
    static final String KIND = "grant";

    public Grant {
        var sorted = EnumSet.noneOf(Permission.class);
        sorted.addAll(permissions);
        permissions = Collections.unmodifiableSet(sorted);
    }

    static Grant of(Described grant) {
        var properties = grant.properties();
        return new Grant(
                properties.getOrDefault("role", ""),
                new AuthResource(
                        AuthResource.Kind.valueOf(properties.getOrDefault("kind", "")),
                        properties.getOrDefault("keyspace", ""),
                        properties.getOrDefault("name", "")),
                Arrays.stream(properties.getOrDefault("permissions", "").split(",", -1))
                        .map(Permission::valueOf)
                        .collect(Collectors.toSet()));
    }

    /** Returns the schema with this grant in place of the previous one. A grant without permissions is removed. */
    Schema saveIn(Schema schema) {
        return permissions.isEmpty() ? schema.drop(toSchemaEntry()) : schema.withDefinition(toSchemaEntry());
    }

    Described toSchemaEntry() {
        var properties = new TreeMap<String, String>();
        properties.put("role", role);
        properties.put("kind", resource.kind().name());
        properties.put("keyspace", resource.keyspace());
        properties.put("name", resource.name());
        properties.put("permissions", permissions.stream().map(Permission::name).collect(Collectors.joining(",")));
        return new Described(KIND, Role.KEYSPACE, Roles.title(role, resource.toString()), properties);
    }
}
