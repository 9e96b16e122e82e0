package io.ringsim.cql.statement;

import java.util.List;

/**
 * The authenticated user of a connection.
 *
 * @param configuredUsers the names of all users defined in the node's configuration. These users are superusers, and CQL
 *     statements cannot change them.
 * @param roleCreated the creation time of the user's role in microseconds, or 0 for a configured user
 */
public record Login(String user, List<String> configuredUsers, long roleCreated) {
    public Login {
        configuredUsers = List.copyOf(configuredUsers);
    }
}
