package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import io.ringsim.cql.term.Value;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * One execution of a {@link VectorSearch}. It scores the rows that the query reads, and keeps those that are nearest to
 * the target vector. The validation and the warnings follow {@code SelectStatement#execute}.
 */
final class NearestRows {
    /** The number of rows per read. It is small because an embedding has several KiB. */
    static final int CHUNK = 500;

    /** The default of Cassandra's {@code cassandra.sai.vector_search.max_top_k}. */
    private static final int MAX_LIMIT = 1_000;

    private static final Comparator<ScoredRow> BEST_FIRST =
            Comparator.comparingDouble(ScoredRow::score).reversed().thenComparingLong(ScoredRow::readOrder);

    private record ScoredRow(float score, long readOrder, RowScope row) {}

    private final SaiTerms terms;
    private final SelectClause selection;
    private final ExecutionOptions request;
    private final Bytes target;
    private final int limit;
    private final TreeSet<ScoredRow> bestRows = new TreeSet<>(BEST_FIRST);
    private long nextReadOrder;
    private long bestRowsHeapBytes;

    NearestRows(SelectPlan plan, ExecutionOptions request, int limit, int perPartitionLimit) {
        check(
                !plan.selection().isAggregate() && plan.groupBy().isEmpty(),
                "Top-K queries can not be run with aggregation");
        check(
                request.level() != ConsistencyLevel.SERIAL && request.level() != ConsistencyLevel.LOCAL_SERIAL,
                "Top-K queries can only be run with consistency level ONE/LOCAL_ONE. Consistency level "
                        + ConsistencyCodes.levelOf(request.level()) + " was used.");
        check(
                limit != Integer.MAX_VALUE || perPartitionLimit != Integer.MAX_VALUE,
                "Top-K queries must have a limit specified and the limit must be less than the query page size");
        check(perPartitionLimit == Integer.MAX_VALUE, "Top-K queries do not support per-partition limits");
        check(
                limit <= MAX_LIMIT,
                "Use of ANN OF in an ORDER BY clause requires a LIMIT that is not greater than " + MAX_LIMIT
                        + ". LIMIT was " + limit);
        var search = plan.ordering().vectorSearch().orElseThrow();
        this.terms = search.terms();
        this.selection = plan.selection();
        this.request = request;
        this.target = Restriction.requireBytes(terms.column(), search.target().compute(request.scope()));
        this.limit = limit;
        terms.checkVector(target);
    }

    /**
     * Returns the protocol code of the consistency level for the reads, which is downgraded to ONE or LOCAL_ONE. ANY is
     * not changed, so that it is rejected as it is for every other read.
     */
    int level() {
        return switch (request.level()) {
            case ConsistencyLevel.ANY -> ConsistencyLevel.ANY;
            case ConsistencyLevel.LOCAL_ONE, ConsistencyLevel.LOCAL_QUORUM -> ConsistencyLevel.LOCAL_ONE;
            default -> ConsistencyLevel.ONE;
        };
    }

    /** Scores a row, and keeps it if it is among the best {@code limit} rows. Skips a vector that is not indexed. */
    void offer(RowScope row) {
        var vector = row.column(terms.column());
        if (!vector.isPresent() || !terms.holdsVector(vector.bytes())) {
            return;
        }
        float score = terms.index().options().similarity().score(vector.bytes(), target);
        bestRows.add(new ScoredRow(score, nextReadOrder++, row));
        bestRowsHeapBytes += row.heapBytes();
        if (bestRows.size() > limit) {
            bestRowsHeapBytes -= bestRows.last().row().heapBytes();
            bestRows.pollLast();
        }
        row.budget().charge(bestRowsHeapBytes, "the nearest rows");
    }

    /** Returns the result rows, nearest first. Rows with equal scores keep the order in which they were read. */
    List<List<Value>> rows() {
        return bestRows.stream().map(scored -> selection.evaluate(scored.row())).toList();
    }

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        if (level() != request.level()) {
            warnings.add(
                    "Top-K queries can only be run with consistency level ONE / LOCAL_ONE / NODE_LOCAL. Consistency level "
                            + ConsistencyCodes.levelOf(request.level())
                            + " was requested. Downgrading the consistency level to "
                            + ConsistencyCodes.levelOf(level())
                            + ".");
        }
        if (request.pageSize() < limit) {
            warnings.add("Top-K queries do not support paging and the page size is set to " + request.pageSize()
                    + ", which is less than LIMIT " + limit + ". The page size has been set to " + limit
                    + " to match the LIMIT.");
        }
        return warnings;
    }
}
