package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.statement.ColumnOperations.Operation;
import io.ringsim.cql.statement.RowBuilder.WriteTime;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Liveness;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A prepared INSERT, UPDATE or DELETE, which produces partition updates when its bind markers are given values.
 *
 * @param verb the kind of statement
 * @param operations the per-column operations; a DELETE without operations deletes whole rows or partitions
 */
record Modification(
        Verb verb,
        CqlTable table,
        PrimaryKeyRestrictions restrictions,
        List<Operation> operations,
        Optional<Expression> timestamp,
        Optional<Expression> ttl,
        WriteConditions conditions) {
    enum Verb {
        INSERT,
        UPDATE,
        DELETE
    }

    /** Returns true if the statement has a USING TIMESTAMP clause. */
    boolean hasTimestamp() {
        return timestamp.isPresent();
    }

    private boolean isStatic(Operation operation) {
        return operation.column().kind() == Kind.STATIC;
    }

    boolean changesStatics() {
        return operations.stream().anyMatch(this::isStatic);
    }

    /**
     * Returns true if the statement targets rows: it restricts a clustering column, or the table has no clustering
     * columns.
     */
    boolean targetsRows() {
        return table.clustering().isEmpty() || !restrictions.selectsWholePartitions();
    }

    /** Returns true if the statement has a condition on a specific row, rather than only on static columns. */
    boolean isConditionalOnRow() {
        return restrictions.selectsSingleRows()
                && (conditions.existence().isPresent() || conditions.hasRegularColumns());
    }

    /** Returns true if any operation requires a read before the write. */
    boolean requiresRead() {
        return operations.stream().anyMatch(Operation::requiresRead);
    }

    /** Returns the reads that must complete before the write can be computed. */
    List<PartitionQuery> reads(ExecutionOptions request) {
        var slices = requiresRead() ? restrictions.slices(request.scope()) : List.<Slice>of();
        if (slices.isEmpty()) {
            return List.of();
        }
        // Every read returns the static row, so a write to static columns asks for one row only. The whole partition
        // could be too large for one read.
        int limit = operations.stream().allMatch(this::isStatic) ? 1 : Integer.MAX_VALUE;
        return keys(request).stream()
                .map(key -> new PartitionQuery(table.id(), key, slices, List.of(), /* reversed= */ false, limit)
                        .withNowSeconds(request.nowSeconds()))
                .map(query -> QueryPager.chargeRead(query, request.scope()))
                .toList();
    }

    List<Key> keys(ExecutionOptions request) {
        return restrictions.keys(request.scope()).stream()
                .map(bytes -> {
                    check(!bytes.isEmpty(), "Key may not be empty");
                    return KeyTokens.decorate(table, bytes);
                })
                .toList();
    }

    /**
     * Computes the update for each affected partition.
     *
     * @param current the partitions that were read before the write, by key
     */
    List<Partition> computeUpdates(ExecutionOptions request, long defaultTimestamp, SortedMap<Key, Partition> current) {
        var scope = request.scope();
        check(
                request.nowSeconds() < Integer.MAX_VALUE,
                "The time of a write must not be after 2038-01-19T03:14:06+00:00; use a lower now_in_seconds");
        long micros =
                timestamp.isPresent() ? resolveTimestamp(timestamp.get(), scope, defaultTimestamp) : defaultTimestamp;
        var time = new WriteTime(micros, timeToLive(scope, request.nowSeconds()), request.nowSeconds());
        return keys(request).stream()
                .map(key -> buildUpdate(key, scope, time, Optional.ofNullable(current.get(key))))
                .toList();
    }

    private static long resolveTimestamp(Expression expression, EvaluationScope scope, long defaultValue) {
        var value = expression.compute(scope);
        check(!value.isNull(), "Invalid null value of timestamp");
        long micros = value.isUnset() ? defaultValue : value.bytes().longAt(0);
        check(
                micros != Long.MIN_VALUE,
                "Out of bound timestamp, must be in [" + -Long.MAX_VALUE + ", " + Long.MAX_VALUE + "]");
        return micros;
    }

    private int timeToLive(EvaluationScope scope, long nowSeconds) {
        int defaultValue = table.metadata().options().defaultTtl();
        var value = ttl.map(expression -> expression.compute(scope)).filter(computed -> !computed.isUnset());
        if (value.isEmpty()) {
            checkExpiration("default ttl", defaultValue, nowSeconds);
            return defaultValue;
        }
        int seconds = value.get().isNull() ? 0 : ValueText.intOf(value.get().bytes());
        check(seconds >= 0, "A TTL must be greater or equal to 0, but was " + seconds);
        check(seconds <= Cell.MAX_TTL, "ttl is too large. requested (" + seconds + ") maximum (" + Cell.MAX_TTL + ")");
        checkExpiration("ttl", seconds, nowSeconds);
        return seconds;
    }

    /** Rejects a TTL that would overflow the expiration time, which cells store as 31-bit seconds since the epoch. */
    private void checkExpiration(String subject, int seconds, long nowSeconds) {
        if (seconds > 0 && nowSeconds + seconds >= Integer.MAX_VALUE) {
            throw CqlError.invalid(
                    "Request on table " + table.id() + " with " + subject + " of " + seconds
                            + " seconds exceeds maximum supported expiration date of 2038-01-19T03:14:06+00:00."
                            + " In order to avoid this use a lower TTL, change the expiration date overflow policy or upgrade to a"
                            + " version where this limitation is fixed. See CASSANDRA-14092 and CASSANDRA-14227 for more details.");
        }
    }

    private Partition buildUpdate(Key key, EvaluationScope scope, WriteTime time, Optional<Partition> current) {
        var deletion = new Deletion(time.timestamp(), time.nowSeconds());
        if (verb == Verb.DELETE && operations.isEmpty()) {
            return buildDeletion(key, scope, deletion);
        }
        var currentStatics =
                current.map(partition -> partition.staticRow().cells()).orElse(List.of());
        var staticRowBuilder = new RowBuilder(scope, time, currentStatics);
        for (var operation : operations) {
            // An empty IN () matches no row, so nothing is written.
            if (isStatic(operation) && !restrictions.clusterings(scope).isEmpty()) {
                operation.change().accept(staticRowBuilder);
            }
        }

        var rows = new ArrayList<Row>();
        if (writesRows()) {
            for (var clustering : restrictions.clusterings(scope)) {
                rows.add(buildRow(clustering, scope, time, current));
            }
        }

        checkIndexed(staticRowBuilder);
        var staticRow = Row.ofUnsorted(Bytes.EMPTY, Liveness.NONE, Deletion.LIVE, staticRowBuilder.cells());
        return Partition.of(key, Deletion.LIVE, staticRow, rows, List.of());
    }

    /** Returns true if the statement changes a regular column, or is an INSERT of a row, which creates the row. */
    private boolean writesRows() {
        return !operations.stream().allMatch(this::isStatic)
                || (verb == Verb.INSERT && restrictions.selectsSingleRows());
    }

    private Row buildRow(Bytes clustering, EvaluationScope scope, WriteTime time, Optional<Partition> current) {
        var currentRow = current.flatMap(partition -> partition.row(clustering, table.order()));
        var builder = new RowBuilder(scope, time, currentRow.map(Row::cells).orElse(List.of()));
        for (var operation : operations) {
            if (!isStatic(operation)) {
                operation.change().accept(builder);
            }
        }
        var liveness = verb == Verb.INSERT
                ? Liveness.expiring(time.timestamp(), time.ttl(), time.nowSeconds())
                : Liveness.NONE;
        checkIndexed(builder);
        return Row.ofUnsorted(clustering, liveness, Deletion.LIVE, builder.cells());
    }

    /**
     * Rejects an indexed value that exceeds the maximum key length. Cassandra uses the indexed value as the partition
     * key of the index table.
     */
    private void checkIndexed(RowBuilder builder) {
        for (var index : table.indexes()) {
            for (var cell : builder.cells()) {
                int size = indexedSize(index, cell);
                boolean isOversized = size > KeyTokens.MAX_LENGTH && !index.isStorageAttached();
                if (isOversized && cell.column().toUtf8().equals(index.column())) {
                    throw CqlError.invalid("Cannot index value of size "
                            + size + " for index " + index.name() + " on " + table + "(" + index.column()
                            + ") (maximum allowed size=" + KeyTokens.MAX_LENGTH + ")");
                }
            }
        }
    }

    /** Returns the size of the indexed part of a cell. Set elements and map keys are stored in the cell path. */
    private static int indexedSize(IndexedColumn index, Cell cell) {
        boolean indexesPath = !cell.path().isEmpty()
                && (index.target() == IndexedColumn.Target.KEYS || cell.value().isEmpty());
        return indexesPath ? cell.path().get(0).size() : cell.value().size();
    }

    private Partition buildDeletion(Key key, EvaluationScope scope, Deletion deletion) {
        if (restrictions.selectsWholePartitions()) {
            return Partition.deleted(key, deletion);
        } else if (restrictions.selectsSingleRows()) {
            return Partition.of(
                    key,
                    restrictions.clusterings(scope).stream()
                            .map(clustering -> Row.deleted(clustering, deletion))
                            .toList());
        }
        var ranges = restrictions.slices(scope).stream()
                .map(slice -> new RangeTombstone(slice, deletion))
                .toList();
        return Partition.of(key, Deletion.LIVE, Row.empty(Bytes.EMPTY), List.of(), ranges);
    }
}
