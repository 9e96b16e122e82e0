package io.ringsim.cql.statement;

import com.datastax.oss.protocol.internal.response.error.ReadFailure;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.ring.NodeId;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Applies Cassandra's tombstone thresholds to the reads of one page. As in {@code ReadCommand#withMetricsRecording},
 * the thresholds apply to each read separately. A read covers one partition or one token range. Cassandra pages an
 * aggregate internally, so there each internal page is a read of its own.
 */
final class TombstoneCount {
    private static final int WARN_THRESHOLD = 1_000;
    private static final int READ_TOO_MANY_TOMBSTONES = 1;
    private static final int MAX_QUERY_LENGTH = 512;
    private static final List<CqlType> QUOTED_TYPES = List.of(
            SimpleType.TEXT, SimpleType.ASCII, SimpleType.INET, SimpleType.DATE, SimpleType.TIME, SimpleType.TIMESTAMP);

    /** The internal page size of an aggregate for a client that does not page. */
    private static final int DEFAULT_PAGE_SIZE = 10_000;

    private final SelectPlan plan;
    private final ExecutionOptions request;
    private final boolean isSingleAggregate;
    private final int rowsPerRead;
    private final List<String> warnings = new ArrayList<>();
    private Optional<Key> currentKey = Optional.empty();
    private int liveRowCount;
    private int tombstoneCount;

    TombstoneCount(SelectPlan plan, ExecutionOptions request, int remainingRows) {
        this.plan = plan;
        this.request = request;
        this.isSingleAggregate =
                plan.selection().isAggregate() && plan.groupBy().isEmpty();
        int internalPageSize = request.pageSize() == Integer.MAX_VALUE ? DEFAULT_PAGE_SIZE : request.pageSize();
        this.rowsPerRead = isSingleAggregate ? internalPageSize : Math.min(request.pageSize(), remainingRows);
    }

    /**
     * Counts the tombstones in the merged response of some replicas.
     *
     * @param skipped the number of tombstones that the coordinator has already left out
     * @param lastClustering the row at which the query reached a limit; rows that were fetched beyond it do not count
     * @throws CqlError if the failure threshold is exceeded
     */
    void add(Partition partition, int skipped, Optional<Bytes> lastClustering, List<NodeId> replicas) {
        if (plan.restrictions().hasKeys() && !currentKey.equals(Optional.of(partition.key()))) {
            endRead();
        }
        currentKey = Optional.of(partition.key());
        tombstoneCount += skipped;
        countRow(partition.staticRow());
        var content = partition.read(
                Slice.ALL, plan.ordering().isReversed(), plan.table().metadata());
        boolean isAtLimit = false;
        while (!isAtLimit && content.hasNext()) {
            if (content.next() instanceof Row row) {
                countRow(row);
                isAtLimit = lastClustering.isPresent() && lastClustering.get().equals(row.clustering());
            } else {
                tombstoneCount++;
            }
            if (request.tombstoneThreshold() > 0 && tombstoneCount > request.tombstoneThreshold()) {
                throw failure(replicas);
            } else if (isSingleAggregate && liveRowCount == rowsPerRead) {
                endRead();
            }
        }
    }

    private void countRow(Row row) {
        int deadCellCount = 0;
        for (int i = 0; i < row.size(); i++) {
            if (!row.cell(i).isLive(request.nowSeconds()) && isCassandraCell(row.cell(i))) {
                deadCellCount++;
            }
        }
        tombstoneCount += deadCellCount;
        if (row.isLive(request.nowSeconds())) {
            liveRowCount++;
        } else if (deadCellCount == 0 && !row.isEmpty()) {
            tombstoneCount++; // a deleted or expired row without dead cells counts once
        }
    }

    /**
     * Returns true if Cassandra would see this cell. It does not see the cells of a dropped column, and it does not
     * represent the deletion of a whole collection as a cell.
     */
    private boolean isCassandraCell(Cell cell) {
        for (var column : plan.table().columns()) {
            if (column.id().equals(cell.column())) {
                return cell.timestamp() > column.droppedAt()
                        && cell.isElement() == column.type().isMultiCell();
            }
        }
        return false;
    }

    /** Ends the current read, and returns the warnings of all reads. */
    List<String> finish() {
        endRead();
        return warnings;
    }

    private void endRead() {
        if (tombstoneCount > WARN_THRESHOLD) {
            var query = formatQuery(currentKey.orElseThrow());
            warnings.add("Read " + liveRowCount + " live rows and " + tombstoneCount + " tombstone cells for query "
                    + query.substring(0, Math.min(query.length(), MAX_QUERY_LENGTH)) + "; token "
                    + currentKey.orElseThrow().token() + " (see tombstone_warn_threshold)");
        }
        liveRowCount = 0;
        tombstoneCount = 0;
    }

    private String formatQuery(Key partitionKey) {
        var text = new StringBuilder("SELECT * FROM ").append(plan.table());
        var values = KeyTokens.partsOf(partitionKey.bytes(), plan.table());
        for (int i = 0; plan.restrictions().hasKeys() && i < values.size(); i++) {
            var column = plan.table().partitionKey().get(i);
            text.append(i == 0 ? " WHERE " : " AND ")
                    .append(column)
                    .append(" = ")
                    .append(formatLiteral(column, values.get(i)));
        }
        return text + (rowsPerRead == Integer.MAX_VALUE ? "" : " LIMIT " + rowsPerRead) + " ALLOW FILTERING";
    }

    private static String formatLiteral(Column column, Bytes value) {
        var text = KeyTokens.formatValue(column, value);
        return QUOTED_TYPES.contains(column.type()) ? "'" + text.replace("'", "''") + "'" : text;
    }

    /** Returns the read failure. It names only the first replica, because Cassandra's coordinator gives up there. */
    private CqlError failure(List<NodeId> replicas) {
        var address = replicas.stream().findFirst().map(request::addressOf).orElseGet(InetAddress::getLoopbackAddress);
        int required = switch (ConsistencyCodes.levelOf(request.level())) {
            case ONE, LOCAL_ONE -> 1;
            default -> Math.max(1, replicas.size());
        };
        return new CqlError(new ReadFailure(
                "Operation failed - received 0 responses and 1 failures: READ_TOO_MANY_TOMBSTONES from /"
                        + address.getHostAddress() + ":7000",
                request.level(),
                /* received= */ 0,
                required,
                /* numFailures= */ 1,
                Collections.singletonMap(address, READ_TOO_MANY_TOMBSTONES),
                /* dataPresent= */ false));
    }
}
