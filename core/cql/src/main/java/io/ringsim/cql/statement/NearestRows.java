package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import io.ringsim.cql.term.Value;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** One execution of a {@link VectorSearch}, with the best rows so far. The rules are those of {@code SelectStatement#execute}. */
final class NearestRows {
    /** The number of rows per read. It is small because an embedding has several KiB. */
    static final int CHUNK = 500;

    /** The default of Cassandra's {@code cassandra.sai.vector_search.max_top_k}. */
    private static final int MAX_LIMIT = 1_000;

    private static final Comparator<Scored> BEST_FIRST =
            Comparator.comparingDouble(Scored::score).reversed().thenComparingLong(Scored::position);

    private record Scored(float score, long position, RowScope row) {}

    private final SaiTerms terms;
    private final SelectClause selection;
    private final ExecutionOptions request;
    private final Bytes target;
    private final int limit;
    private final TreeSet<Scored> best = new TreeSet<>(BEST_FIRST);
    private long offered;
    private long bestBytes;

    NearestRows(SelectPlan plan, ExecutionOptions request, int limit, int perPartitionLimit) {
        check(
                !plan.selection().isAggregate() && plan.groupBy().isEmpty(),
                "Top-K queries can not be run with aggregation");
        check(
                request.level() != ConsistencyLevel.SERIAL && request.level() != ConsistencyLevel.LOCAL_SERIAL,
                "Top-K queries can only be run with consistency level ONE/LOCAL_ONE. Consistency level "
                        + ConsistencyCodes.of(request.level()) + " was used.");
        check(
                limit != Integer.MAX_VALUE || perPartitionLimit != Integer.MAX_VALUE,
                "Top-K queries must have a limit specified and the limit must be less than the query page size");
        check(perPartitionLimit == Integer.MAX_VALUE, "Top-K queries do not support per-partition limits");
        check(
                limit <= MAX_LIMIT,
                "Use of ANN OF in an ORDER BY clause requires a LIMIT that is not greater than " + MAX_LIMIT
                        + ". LIMIT was " + limit);
        var search = plan.vectorSearch().orElseThrow();
        this.terms = search.terms();
        this.selection = plan.selection();
        this.request = request;
        this.target = Restriction.required(terms.column(), search.target().compute(request.scope()));
        this.limit = limit;
        terms.checkVector(target);
    }

    /** Returns the code of the consistency level of the reads. ANY remains, and is rejected as for every read. */
    int level() {
        return switch (request.level()) {
            case ConsistencyLevel.ANY -> ConsistencyLevel.ANY;
            case ConsistencyLevel.LOCAL_ONE, ConsistencyLevel.LOCAL_QUORUM -> ConsistencyLevel.LOCAL_ONE;
            default -> ConsistencyLevel.ONE;
        };
    }

    void offer(RowScope row) {
        var vector = row.column(terms.column());
        if (!vector.isPresent() || !terms.holdsVector(vector.bytes())) {
            return;
        }
        float score = terms.index().options().similarity().score(vector.bytes(), target);
        best.add(new Scored(score, offered++, row));
        bestBytes += row.heapBytes();
        if (best.size() > limit) {
            bestBytes -= best.last().row().heapBytes();
            best.pollLast();
        }
        row.budget().charge(bestBytes, "the nearest rows");
    }

    /** Returns the result rows, nearest first. Rows with equal scores keep the order in which they were read. */
    List<List<Value>> rows() {
        return best.stream().map(scored -> selection.of(scored.row())).toList();
    }

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        if (level() != request.level()) {
            warnings.add(
                    "Top-K queries can only be run with consistency level ONE / LOCAL_ONE / NODE_LOCAL. Consistency level "
                            + ConsistencyCodes.of(request.level())
                            + " was requested. Downgrading the consistency level to " + ConsistencyCodes.of(level())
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
