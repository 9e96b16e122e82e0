package io.ringsim.history;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.CqlReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A CQL request and its response.
 *
 * <p>Everything that a request stores contains the request's number, so a read tells which requests took effect: a write
 * stores it as the value, ALTER adds the column {@code added_N}, and CREATE includes the column {@code created_N}.
 *
 * @param number the position in the order of sending, which is also the order of the write timestamps
 * @param key the row, or {@link #ALL_KEYS}
 * @param row what a write or delete changes; empty for other statements
 * @param end the time of the response or of the client's timeout
 */
public record StatementAttempt(
        int number,
        Kind kind,
        Table table,
        int key,
        Optional<Row> row,
        ConsistencyLevel level,
        NodeId via,
        Duration start,
        Duration end,
        CqlReply response) {
    public static final int ALL_KEYS = -1;

    /**
     * The table of a request.
     *
     * @param replication the replication of a keyspace that is created and dropped with the table, as a CQL map
     */
    public record Table(TableId id, Optional<String> replication) {}

    /**
     * The row of a write or delete.
     *
     * @param sentTo the current and pending replicas in the view of the coordinator, when the request was sent
     * @param timestamp the write timestamp, in microseconds
     */
    public record Row(PartitionId partition, ReplicationStrategy replication, List<NodeId> sentTo, long timestamp) {}

    /** Returns the column {@code v} of the response's rows, by {@code id}. */
    public SortedMap<Integer, Integer> rows() {
        var values = new TreeMap<Integer, Integer>();
        for (var cells : response.rows()) {
            var value = cells.get(response.columns().indexOf("v"));
            values.put(
                    cells.get(response.columns().indexOf("id")).toBuffer().getInt(),
                    value.isEmpty() ? 0 : value.toBuffer().getInt());
        }
        return values;
    }

    /** Returns this attempt with its response, which arrived now. */
    public StatementAttempt withResponse(Duration now, CqlReply reply) {
        return new StatementAttempt(number, kind, table, key, row, level, via, start, now, reply);
    }

    public RequestRef ref() {
        return new RequestRef(via, start);
    }

    public boolean isAcknowledged() {
        return response.status() == CqlReply.Status.OK;
    }

    /** Returns whether the request took effect, or may have. */
    public boolean mayHaveTakenEffect() {
        return isAcknowledged() || response.status() == CqlReply.Status.UNKNOWN;
    }

    /** Returns the column that identifies this CREATE or ALTER. */
    public String column() {
        return (kind == Kind.CREATE ? "created_" : "added_") + number;
    }

    /** Returns the statement that must succeed first, if this request creates a table with its own keyspace. */
    public Optional<String> prerequisite() {
        if (kind != Kind.CREATE) {
            return Optional.empty();
        }
        return table.replication()
                .map(replication ->
                        "CREATE KEYSPACE IF NOT EXISTS " + keyspace() + " WITH replication = " + replication);
    }

    private String keyspace() {
        return '"' + table.id().keyspace() + '"';
    }

    public String cql() {
        var name = keyspace() + ".\"" + table.id().table() + '"';
        return switch (kind) {
            case CREATE -> "CREATE TABLE " + name + " (id int PRIMARY KEY, v int, " + column() + " int)";
            case ALTER -> "ALTER TABLE " + name + " ADD " + column() + " int";
            case DROP -> table.replication().isPresent() ? "DROP KEYSPACE " + keyspace() : "DROP TABLE " + name;
            case TRUNCATE -> "TRUNCATE " + name;
            case CREATE_INDEX -> "CREATE INDEX IF NOT EXISTS " + table.id().table() + "_v ON " + name + " (v)";
            case DROP_INDEX ->
                "DROP INDEX IF EXISTS " + keyspace() + "." + table.id().table() + "_v";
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
