package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Enforces Cassandra's default limits on mutations and batches. See {@code Mutation#validateSize}, and
 * {@code BatchStatement#verifyBatchSize}, {@code #verifyBatchType} and {@code #getMutations}.
 */
final class WriteLimits {
    private static final int WARN_THRESHOLD_BYTES = 5 * 1024;
    private static final int FAIL_THRESHOLD_BYTES = 50 * 1024;
    private static final int MAX_MUTATION_BYTES = 16 << 20;

    /**
     * The size limit of a conditional write. It is less than half of {@link #MAX_MUTATION_BYTES}, because a replica stores
     * the last Paxos commit and the next proposal in one mutation, whereas Cassandra stores them separately.
     */
    private static final int MAX_CONDITIONAL_BYTES = 7 << 20;

    private static final int UNLOGGED_PARTITIONS_WARN_THRESHOLD = 10;

    // Overhead in bytes, in addition to the values: timestamps, TTLs and deletion times.
    private static final int PARTITION_OVERHEAD = 8;
    private static final int ROW_OVERHEAD = 21;
    private static final int CELL_OVERHEAD = 20;
    private static final int DELETION_OVERHEAD = 12;

    private WriteLimits() {}

    static void checkSize(Mutation mutation, Function<TableId, CqlTable> tables) {
        checkSize(mutation, tables, MAX_MUTATION_BYTES);
    }

    static void checkConditionalSize(Mutation mutation, CqlTable table) {
        checkSize(mutation, any -> table, MAX_CONDITIONAL_BYTES);
    }

    private static void checkSize(Mutation mutation, Function<TableId, CqlTable> tables, int limitBytes) {
        long size = mutation.dataSize();
        if (size > limitBytes) {
            var keys = mutation.updates().stream()
                    .map(update -> keyText(mutation, tables.apply(update.table())))
                    .collect(Collectors.joining(", "));
            throw CqlError.invalid("Rejected an oversized mutation (" + size + "/" + limitBytes + ") for keyspace: "
                    + mutation.keyspace() + ". Top keys are: " + keys);
        }
    }

    private static String keyText(Mutation mutation, CqlTable table) {
        var values = KeyTokens.partsOf(mutation.key().bytes(), table);
        return table.partitionKey().stream()
                .map(column -> KeyTokens.formatValue(column, values.get(column.position())))
                .collect(Collectors.joining(":", table.id().table() + ".", ""));
    }

    /**
     * Checks the size of a batch and returns the client warnings for it.
     *
     * @throws io.ringsim.cql.response.CqlError if the batch exceeds the failure threshold
     */
    static List<String> checkBatch(List<Mutation> batch, BatchKind kind, Function<TableId, CqlTable> tables) {
        var writtenTables = batch.stream()
                .flatMap(mutation -> mutation.updates().stream())
                .map(Mutation.Update::table)
                .distinct()
                .sorted()
                .map(tables)
                .toList();
        var zeroGcGraceTables = writtenTables.stream()
                .filter(table -> table.metadata().gcGrace().isZero())
                .toList();
        long partitionCount = batch.stream().map(Mutation::key).distinct().count();
        var warnings = new ArrayList<String>();
        if (kind == BatchKind.LOGGED && !zeroGcGraceTables.isEmpty()) {
            warnings.add("Executing a LOGGED BATCH on " + describeTables(zeroGcGraceTables)
                    + ", configured with a gc_grace_seconds of 0. The gc_grace_seconds is used to TTL batchlog entries,"
                    + " so setting gc_grace_seconds too low on tables involved in an atomic batch might cause batchlog"
                    + " entries to expire before being replayed.");
        }
        warnings.addAll(checkBatchSize(batch, tables));
        if (kind != BatchKind.LOGGED && partitionCount > UNLOGGED_PARTITIONS_WARN_THRESHOLD) {
            warnings.add("Unlogged batch covering " + partitionCount + " partitions detected against "
                    + describeTables(writtenTables)
                    + ". You should use a logged batch for atomicity, or asynchronous writes for performance.");
        }
        return warnings;
    }

    private static String describeTables(List<CqlTable> tables) {
        return (tables.size() == 1 ? "table " : "tables ") + tables;
    }

    /** Rejects a batch above the failure threshold, and returns the warning for one above the warning threshold. */
    private static List<String> checkBatchSize(List<Mutation> batch, Function<TableId, CqlTable> tables) {
        if (batch.size() < 2) {
            return List.of();
        }
        long size = 0;
        var tableIds = new TreeSet<TableId>();
        for (var mutation : batch) {
            for (var update : mutation.updates()) {
                size += sizeOf(update.partition(), tables.apply(update.table()));
                tableIds.add(update.table());
            }
        }
        check(size <= FAIL_THRESHOLD_BYTES, "Batch too large");
        return size <= WARN_THRESHOLD_BYTES
                ? List.of()
                : List.of("Batch for " + tableIds + " is of size " + size + ", exceeding specified threshold of "
                        + WARN_THRESHOLD_BYTES + " by " + (size - WARN_THRESHOLD_BYTES) + ".");
    }

    private static long sizeOf(Partition partition, CqlTable table) {
        long size = PARTITION_OVERHEAD + sizeOf(partition.staticRow(), table);
        for (var row : partition.rows()) {
            size += sizeOf(row, table)
                    + KeyTokens.length(table.clusteringCodec().decode(row.clustering()));
        }
        return size + (long) DELETION_OVERHEAD * partition.rangeTombstones().size();
    }

    private static long sizeOf(Row row, CqlTable table) {
        long size = (long) ROW_OVERHEAD + (row.liveness().isExpiring() ? DELETION_OVERHEAD : 0);
        for (var column : table.columns()) {
            var cells = row.cells(column.id());
            boolean hasElements = column.type().isMultiCell() && !cells.isEmpty();
            size += hasElements ? DELETION_OVERHEAD : 0;
            size += cells.stream()
                    .filter(cell -> cell.isElement() == hasElements)
                    .mapToLong(WriteLimits::sizeOf)
                    .sum();
        }
        return size;
    }

    private static long sizeOf(Cell cell) {
        return (long) CELL_OVERHEAD
                + cell.value().size()
                + (cell.isElement() ? cell.element().size() : 0);
    }
}
