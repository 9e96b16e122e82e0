package io.ringsim.cql.server;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.cql.system.SystemTables;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Per-keyspace read and write permissions from {@code access.properties}, which replace grants. All users can read the
 * system keyspaces that drivers need, which excludes {@code system_auth} and {@code system_views}. Any
 * other keyspace is accessible only to the users listed for it. Only the users listed for {@code system_traces} see the
 * traces of other users.
 *
 * @param byKeyspace the access level of each user, by keyspace name and then user name
 */
public record Permissions(SortedMap<String, SortedMap<String, Level>> byKeyspace) {
    /** A user's level of access to a keyspace. */
    public enum Level {
        READ,

        /** Allows reads, writes and schema changes. */
        FULL
    }

    public Permissions {
        byKeyspace = new TreeMap<>(byKeyspace);
    }

    boolean isListed(String user, String keyspace) {
        return byKeyspace.getOrDefault(keyspace, new TreeMap<>()).containsKey(user);
    }

    /**
     * Checks that a user has a permission on a keyspace or anything in it.
     *
     * @throws CqlError if the user lacks the permission
     */
    void check(String user, Permission permission, String keyspace) {
        var required = permission == Permission.SELECT ? Level.READ : Level.FULL;
        boolean showsUsers = keyspace.equals("system_auth") || keyspace.equals("system_views");
        boolean isReadableByAll = SystemTables.isSystemKeyspace(keyspace) && !showsUsers;
        if (required == Level.READ && isReadableByAll) {
            return;
        }
        var level = byKeyspace.getOrDefault(keyspace, new TreeMap<>()).get(user);
        if (level == null || level.compareTo(required) < 0) {
            throw CqlError.unauthorized("User " + user + " may not " + (required == Level.READ ? "read" : "change")
                    + " keyspace " + keyspace);
        }
    }
}
