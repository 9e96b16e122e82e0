package io.ringsim.cql.statement;

import java.util.List;

/**
 * The user as whom a client has logged in.
 *
 * @param configured all users of the node's configuration. They are superusers, and no statement changes them.
 */
public record Login(String user, List<String> configured) {
    public Login {
        configured = List.copyOf(configured);
    }
}
