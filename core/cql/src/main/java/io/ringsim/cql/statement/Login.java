package io.ringsim.cql.statement;

import java.util.List;

/**
 * The authenticated user of a connection.
 *
 * @param configuredUsers the names of all users defined in the node's configuration. These users are superusers, and CQL
 *     statements cannot change them.
 * @param roleCreated the creation time of the user's role in microseconds, or 0 for a configured user
 * @param isSuperuser whether the user had superuser status at login, which exempts it from guardrails
 */
public record Login(String user, List<String> configuredUsers, long roleCreated, boolean isSuperuser) {
    public Login {
        configuredUsers = List.copyOf(configuredUsers);
    }

    /** Creates the login of a user that is a superuser only if it is configured. */
    public Login(String user, List<String> configuredUsers, long roleCreated) {
        this(user, configuredUsers, roleCreated, configuredUsers.contains(user));
    }
}
