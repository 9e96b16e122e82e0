package io.ringsim.cql.ddl;

import java.util.List;

/** The names of the system keyspaces. */
public final class SystemKeyspaceNames {
    public static final List<String> ALL = List.of(
            "system",
            "system_auth",
            "system_distributed",
            "system_schema",
            "system_traces",
            "system_views",
            "system_virtual_schema");

    private SystemKeyspaceNames() {}

    /** Returns true if the keyspace is virtual in Cassandra, meaning that its rows are generated on read. */
    public static boolean isVirtual(String keyspace) {
        return keyspace.equals("system_views") || keyspace.equals("system_virtual_schema");
    }
}
