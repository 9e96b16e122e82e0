package io.ringsim.cql.statement;

import com.datastax.oss.protocol.internal.response.error.ReadFailure;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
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
 * Applies Cassandra's default tombstone thresholds to the reads of one page. As in {@code ReadCommand#withMetricsRecording},
 * they apply to each read: one partition or token range, and for an aggregate one internal page of it.
 */
final class TombstoneCount {
    private static final int WARN_THRESHOLD = 1_000;
    private static final int FAILURE_THRESHOLD = 100_000;
    private static final int READ_TOO_MANY_TOMBSTONES = 1;
    private static final int MAX_QUERY_LENGTH = 512;

    /** The internal page size of an aggregate for a client that does not page. */
    private static final int DEFAULT_PAGE_SIZE = 10_000;

    private final SelectPlan plan;
    private final ExecutionOptions request;
    private final boolean isAggregate;
    private final int limit;
    private final List<String> warnings = new ArrayList<>();
    private Optional<Key> key = Optional.empty();
    private int liveRows;
    private int tombstones;

    TombstoneCount(SelectPlan plan, ExecutionOptions request, int remainingRows) {
        this.plan = plan;
        this.request = request;
        this.isAggregate = plan.selection().isAggregate() && plan.groupBy().isEmpty();
        int internalPage = request.pageSize() == Integer.MAX_VALUE ? DEFAULT_PAGE_SIZE : request.pageSize();
        this.limit = isAggregate ? internalPage : Math.min(request.pageSize(), remainingRows);
    }

    /**
     * Counts the tombstones in the merged response of some replicas.
     *
     * @param last the row at which the query reached a limit; rows that were fetched beyond it do not count
     * @throws CqlError if the failure threshold is exceeded
     */
    void add(Partition partition, Optional<Bytes> last, List<NodeId> replicas) {
        if (plan.restrictions().hasKeys() && !key.equals(Optional.of(partition.key()))) {
            endRead();
        }
        key = Optional.of(partition.key());
        count(partition.staticRow());
        var content = partition.read(Slice.ALL, plan.isReversed(), plan.table().metadata());
        boolean isAtLimit = false;
        while (!isAtLimit && content.hasNext()) {
            if (content.next() instanceof Row row) {
                count(row);
                isAtLimit = last.isPresent() && last.get().equals(row.clustering());
            } else {
                tombstones++;
            }
            if (tombstones > FAILURE_THRESHOLD) {
                throw failure(replicas);
            } else if (isAggregate && liveRows == limit) {
                endRead();
            }
        }
    }

    private void count(Row row) {
        int dead = 0;
        for (int i = 0; i < row.size(); i++) {
            dead += !row.cell(i).isLive(request.nowSeconds()) && counts(row.cell(i)) ? 1 : 0;
        }
        boolean isLive = row.isLive(request.nowSeconds());
        liveRows += isLive ? 1 : 0;
        tombstones += dead == 0 && !isLive && !row.isEmpty() ? 1 : dead;
    }

    /** Returns false for a dropped column, and for the deletion of a whole collection, which is no cell in Cassandra. */
    private boolean counts(Cell cell) {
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
        if (tombstones > WARN_THRESHOLD) {
            var query = query(key.orElseThrow());
            warnings.add("Read " + liveRows + " live rows and " + tombstones + " tombstone cells for query "
                    + query.substring(0, Math.min(query.length(), MAX_QUERY_LENGTH)) + "; token "
                    + key.orElseThrow().token() + " (see tombstone_warn_threshold)");
        }
        liveRows = 0;
        tombstones = 0;
    }

    private String query(Key read) {
        var text = new StringBuilder("SELECT * FROM ").append(plan.table());
        var values = KeyTokens.partsOf(read.bytes(), plan.table());
        for (int i = 0; plan.restrictions().hasKeys() && i < values.size(); i++) {
            var column = plan.table().partitionKey().get(i);
            text.append(i == 0 ? " WHERE " : " AND ")
                    .append(column)
                    .append(" = ")
                    .append(literal(column, values.get(i)));
        }
        return text + (limit == Integer.MAX_VALUE ? "" : " LIMIT " + limit) + " ALLOW FILTERING";
    }

    private static String literal(Column column, Bytes value) {
        var text = KeyTokens.text(column, value);
        return column.type().toString().matches("text|ascii|inet|date|time|timestamp")
                ? "'" + text.replace("'", "''") + "'"
                : text;
    }

    /** Returns the error for the first replica's failure, at which Cassandra's coordinator gives up. */
    private CqlError failure(List<NodeId> replicas) {
        var address = replicas.stream().findFirst().map(request::addressOf).orElseGet(InetAddress::getLoopbackAddress);
        int required = switch (ConsistencyCodes.of(request.level())) {
            case ONE, LOCAL_ONE -> 1;
            default -> Math.max(1, replicas.size());
        };
        return new CqlError(new ReadFailure(
                "Operation failed - received 0 responses and 1 failures: READ_TOO_MANY_TOMBSTONES from /"
                        + address.getHostAddress() + ":7000",
                request.level(),
                0,
                required,
                1,
                Collections.singletonMap(address, READ_TOO_MANY_TOMBSTONES),
                false));
    }
}
