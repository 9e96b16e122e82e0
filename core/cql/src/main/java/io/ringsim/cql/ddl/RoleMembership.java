package io.ringsim.cql.ddl;

import io.ringsim.schema.Described;
import java.util.TreeMap;

/** A role that was granted to another role, its member. Each membership is a definition in the schema. */
public record RoleMembership(String role, String member) {
    static final String KIND = "membership";

    static RoleMembership of(Described membership) {
        var properties = membership.properties();
        return new RoleMembership(properties.getOrDefault("role", ""), properties.getOrDefault("member", ""));
    }

    Described toSchemaEntry() {
        var properties = new TreeMap<String, String>();
        properties.put("role", role);
        properties.put("member", member);
        return new Described(KIND, Role.KEYSPACE, Roles.title(member, role), properties);
    }
}
