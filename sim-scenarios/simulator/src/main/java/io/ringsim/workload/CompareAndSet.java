package io.ringsim.workload;

import static io.ringsim.workload.CqlStatements.blob;
import static io.ringsim.workload.TableRequests.quotedName;

import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/** The conditional write that replaces the value of a register's row, if the row has the expected value. Immutable. */
public record CompareAndSet(TableId table, Key key, Bytes clustering, long expected, long next) implements CasRequest {
    /** The value of a register that has no row. */
    public static final long EMPTY = 0;

    /** Returns the value of a register in its partition. */
    public static long valueIn(Partition partition, Bytes clustering) {
        return partition.rows().stream()
                .filter(row -> row.clustering().equals(clustering))
                .flatMap(row -> row.cell(TableRequests.COLUMN).stream())
                .mapToLong(cell -> cell.value().longAt(0))
                .findFirst()
                .orElse(EMPTY);
    }

    @Override
    public Optional<Mutation> evaluate(Partition current, long timestamp) {
        return valueIn(current, clustering) == expected
                ? Optional.of(Mutation.of(table, partition(Bytes.ofLong(next), timestamp)))
                : Optional.empty();
    }

    private Partition partition(Bytes value, long timestamp) {
        return Partition.of(key, Row.of(clustering, Cell.live(TableRequests.COLUMN, timestamp, value)));
    }

    /** Returns the equivalent CQL statement. If the new value is odd, the update is wrapped in a conditional batch. */
    String toCql() {
        var update = "UPDATE " + quotedName(table) + " SET value = " + blob(Bytes.ofLong(next)) + " WHERE key = "
                + blob(key.bytes()) + " AND column1 = " + blob(clustering) + " IF value = "
                + (expected == EMPTY ? "null" : blob(Bytes.ofLong(expected)));
        return next % 2 == 0 ? update : "BEGIN BATCH " + update + "; APPLY BATCH";
    }

    /**
     * Decodes the result row of {@link #toCql}. Its first column is {@code [applied]}. If the condition failed and the
     * register has a value, the last column is that value.
     */
    ConditionalOutcome decodeOutcome(List<Bytes> result) {
        boolean isApplied = result.get(0).at(0) != 0;
        var lastColumn = result.get(result.size() - 1);
        var current =
                lastColumn.size() == Long.BYTES ? partition(lastColumn, /* timestamp= */ 0) : Partition.empty(key);
        return new ConditionalOutcome.Decided(isApplied, current);
    }
}
