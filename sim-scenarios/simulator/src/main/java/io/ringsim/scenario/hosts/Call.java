package io.ringsim.scenario.hosts;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.HostStep.Statement;
import io.ringsim.scenario.HostStep.Statement.Kind;
import io.ringsim.scenario.HostsSpec;
import java.time.Duration;
import java.util.Optional;

/**
 * A CQL request and its response.
 *
 * <p>Everything that a request stores contains the request's number, so a read tells which requests took effect: a write
 * stores it as the value, ALTER adds the column {@code added_N}, and CREATE includes the column {@code created_N}.
 *
 * @param number the position in the order of sending, which is also the order of the write timestamps
 * @param key the row, or {@link #ALL_KEYS}
 * @param end the time of the response or of the client's timeout
 */
record Call(int number, Kind kind, String table, int key, NodeId via, Duration start, Duration end, Response response) {
    static final int ALL_KEYS = -1;

    Call ended(Duration now, Response answer) {
        return new Call(number, kind, table, key, via, start, now, answer);
    }

    boolean isAcknowledged() {
        return response.status() == Response.Status.OK;
    }

    /** Returns whether the request took effect, or may have. */
    boolean isPossible() {
        return isAcknowledged() || response.status() == Response.Status.UNKNOWN;
    }

    /** Returns the column that identifies this CREATE or ALTER. */
    String column() {
        return (kind == Kind.CREATE ? "created_" : "added_") + number;
    }

    /** Returns the statement that must succeed first, if this request creates a table with its own keyspace. */
    Optional<String> prerequisite() {
        return kind == Kind.CREATE && hasOwnKeyspace()
                ? Optional.of("CREATE KEYSPACE IF NOT EXISTS " + Statement.keyspaceOf(table)
                        + " WITH replication = {'class': 'NetworkTopologyStrategy', '" + HostsSpec.DATACENTER + "': "
                        + HostsSpec.REPLICATION_FACTOR + "}")
                : Optional.empty();
    }

    private boolean hasOwnKeyspace() {
        return !Statement.keyspaceOf(table).equals(HostsSpec.KEYSPACE);
    }

    String cql() {
        var name = Statement.keyspaceOf(table) + ".\"" + Statement.nameOf(table) + "\"";
        return switch (kind) {
            case CREATE -> "CREATE TABLE " + name + " (id int PRIMARY KEY, v int, " + column() + " int)";
            case ALTER -> "ALTER TABLE " + name + " ADD " + column() + " int";
            case DROP -> hasOwnKeyspace() ? "DROP KEYSPACE " + Statement.keyspaceOf(table) : "DROP TABLE " + name;
            case TRUNCATE -> "TRUNCATE " + name;
            case WRITE -> "INSERT INTO " + name + " (id, v) VALUES (" + key + ", " + number + ")";
            case DELETE -> "DELETE FROM " + name + " WHERE id = " + key;
            case READ -> "SELECT * FROM " + name + (key == ALL_KEYS ? "" : " WHERE id = " + key);
        };
    }

    /** Describes the request for a failure message. */
    @Override
    public String toString() {
        return cql().replace("\"", "") + " through " + via + " at " + Amounts.timestamp(start);
    }
}
