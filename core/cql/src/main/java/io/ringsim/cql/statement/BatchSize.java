package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.schema.CqlTable;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Enforces the size limits of a multi-partition batch. The thresholds and the size calculation match Cassandra's
 * defaults, so a batch that is accepted here is also accepted by Cassandra. See {@code BatchStatement.verifyBatchSize}.
 */
final class BatchSize {
    private static final int WARN_THRESHOLD_BYTES = 5 * 1024;
    private static final int FAIL_THRESHOLD_BYTES = 50 * 1024;

    // Overhead in bytes, in addition to the values: timestamps, TTLs and deletion times.
    private static final int PARTITION_OVERHEAD = 8;
    private static final int ROW_OVERHEAD = 21;
    private static final int CELL_OVERHEAD = 20;
    private static final int DELETION_OVERHEAD = 12;

    private BatchSize() {}

    /**
     * Checks the size of a batch and returns the client warnings for it.
     *
     * @throws io.ringsim.cql.response.CqlError if the batch exceeds the failure threshold
     */
    static List<String> warnings(List<Mutation> batch, Function<TableId, CqlTable> tables) {
        if (batch.size() < 2) {
            return List.of();
        }
        long size = 0;
        var names = new TreeSet<TableId>();
        for (var mutation : batch) {
            for (var update : mutation.updates()) {
                size += sizeOf(update.partition(), tables.apply(update.table()));
                names.add(update.table());
            }
        }
        check(size <= FAIL_THRESHOLD_BYTES, "Batch too large");
        return size <= WARN_THRESHOLD_BYTES
                ? List.of()
                : List.of("Batch for " + names + " is of size " + size + ", exceeding specified threshold of "
                        + WARN_THRESHOLD_BYTES + " by " + (size - WARN_THRESHOLD_BYTES) + ".");
    }

    private static long sizeOf(Partition partition, CqlTable table) {
        long size = PARTITION_OVERHEAD + sizeOf(partition.staticRow(), table);
        for (var row : partition.rows()) {
            size += sizeOf(row, table)
                    + KeyTokens.length(table.clusteringCodec().split(row.clustering()));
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
                    .mapToLong(BatchSize::sizeOf)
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
