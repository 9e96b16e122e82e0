package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.syntax.Statement;
import io.ringsim.schema.Described;
import java.util.TreeMap;

/**
 * A role created with CREATE ROLE. Roles are part of the schema, so they propagate to all nodes and survive restarts.
 *
 * @param hash the bcrypt hash of the password, as in Cassandra; empty if the role has no password
 * @param created the creation time in microseconds, which distinguishes the role from a dropped one of the same name
 */
public record Role(String name, boolean canLogIn, boolean isSuperuser, String hash, long created) {
    static final String KIND = "role";
    static final String KEYSPACE = "system_auth";

    static Role of(Described role) {
        var properties = role.properties();
        return new Role(
                role.title(),
                Boolean.parseBoolean(properties.get("login")),
                Boolean.parseBoolean(properties.get("superuser")),
                properties.getOrDefault("hash", ""),
                Long.parseLong(properties.getOrDefault("created", "0")));
    }

    Described toSchemaEntry() {
        var properties = new TreeMap<String, String>();
        properties.put("login", String.valueOf(canLogIn));
        properties.put("superuser", String.valueOf(isSuperuser));
        properties.put("hash", hash);
        properties.put("created", String.valueOf(created));
        return new Described(KIND, KEYSPACE, name, properties);
    }

    /** Returns a copy of this role with the options of a CREATE ROLE or ALTER ROLE statement applied. */
    Role withOptions(Statement.RoleOptions options) {
        return new Role(
                name,
                options.canLogIn().orElse(canLogIn),
                options.isSuperuser().orElse(isSuperuser),
                options.password().map(Role::hashOf).orElse(hash),
                created);
    }

    private static String hashOf(Statement.Password password) {
        if (password.isHashed()) {
            check(
                    PasswordHashes.isHash(password.text()),
                    "Invalid hashed password value. Please use jBcrypt, with a cost of 4 to 14.");
            return password.text();
        }
        check(
                PasswordHashes.isWithinMaxLength(password.text()),
                "A password must not be longer than " + PasswordHashes.MAX_PASSWORD_BYTES + " bytes");
        return PasswordHashes.hash(password.text());
    }

    /** Returns the role's name. The password hash is omitted to keep it out of logs. */
    @Override
    public String toString() {
        return "role " + name;
    }
}
