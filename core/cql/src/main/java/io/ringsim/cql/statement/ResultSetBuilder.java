package io.ringsim.cql.statement;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.Elements;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the result rows of a SELECT: one per input row, or one per group if the query has aggregates or GROUP BY. */
final class ResultSetBuilder {
    /** The estimated heap of a value in a result, in addition to its bytes. */
    private static final int VALUE_OVERHEAD = 32;

    private final SelectClause selection;
    private final List<Expression> groupBy;
    private final boolean isGrouped;
    private final List<List<Value>> finished = new ArrayList<>();
    private Optional<Group> open = Optional.empty();
    private long bytes;

    private record Group(Bytes key, EvaluationScope first, List<Aggregate.Accumulator> running) {}

    /**
     * Creates an empty builder.
     *
     * @param groupBy the GROUP BY terms
     */
    ResultSetBuilder(SelectClause selection, List<Expression> groupBy) {
        this.selection = selection;
        this.groupBy = groupBy;
        this.isGrouped = selection.isAggregate() || !groupBy.isEmpty();
    }

    /** Returns true if adding this row would start a new result row. */
    boolean startsNewRow(EvaluationScope row) {
        return !isGrouped || open.filter(group -> group.key().equals(key(row))).isEmpty();
    }

    private Bytes key(EvaluationScope row) {
        return Elements.toTuple(
                groupBy.stream().map(term -> term.compute(row).toOptional()).toList());
    }

    void add(EvaluationScope row) {
        if (!isGrouped) {
            addResult(selection.of(row));
            return;
        }
        if (startsNewRow(row)) {
            finish();
            open = Optional.of(new Group(key(row), row, running()));
        }
        open.orElseThrow().running().forEach(aggregate -> aggregate.add(row));
    }

    private List<Aggregate.Accumulator> running() {
        return selection.aggregates().stream()
                .map(aggregate -> aggregate.new Accumulator())
                .toList();
    }

    private void finish() {
        open.ifPresent(group -> addResult(selection.of(new GroupScope(group.first(), group.running()))));
        open = Optional.empty();
    }

    private void addResult(List<Value> row) {
        finished.add(row);
        for (var value : row) {
            bytes += VALUE_OVERHEAD + (value.isPresent() ? value.bytes().size() : 0);
        }
    }

    /** Returns the estimated heap of the finished rows, in bytes. */
    long bytes() {
        return bytes;
    }

    /** Returns the heap of the finished rows and of the buffers that wrap their values in a response, in bytes. */
    long responseBytes() {
        return bytes
                + (long) VALUE_OVERHEAD
                        * finished.size()
                        * selection.expressions().size();
    }

    int size() {
        return finished.size() + (open.isPresent() ? 1 : 0);
    }

    /**
     * Closes the open group and returns all result rows. An aggregate query without GROUP BY returns one row even if
     * there was no input.
     */
    List<List<Value>> rows(EvaluationScope request) {
        finish();
        if (finished.isEmpty() && selection.isAggregate() && groupBy.isEmpty()) {
            finished.add(selection.of(new GroupScope(new NoRow(request), running())));
        }
        return finished;
    }

    /** The evaluation scope of a group: its first row and the results of its aggregates. */
    private record GroupScope(EvaluationScope first, List<Aggregate.Accumulator> running) implements EvaluationScope {
        @Override
        public Value bound(int index) {
            return first.bound(index);
        }

        @Override
        public TimeSource moment() {
            return first.moment();
        }

        @Override
        public StatementBudget budget() {
            return first.budget();
        }

        @Override
        public Value column(Column column) {
            return first.column(column);
        }

        @Override
        public List<CellTimes> cellTimes(Column column) {
            return first.cellTimes(column);
        }

        @Override
        public Value aggregate(int index) {
            return running.get(index).result();
        }
    }

    /** The evaluation scope when no row was found: all columns are null. */
    private record NoRow(EvaluationScope request) implements EvaluationScope {
        @Override
        public Value bound(int index) {
            return request.bound(index);
        }

        @Override
        public TimeSource moment() {
            return request.moment();
        }

        @Override
        public StatementBudget budget() {
            return request.budget();
        }

        @Override
        public Value column(Column column) {
            return Value.NULL;
        }

        @Override
        public List<CellTimes> cellTimes(Column column) {
            return List.of();
        }

        @Override
        public Value aggregate(int index) {
            return Value.NULL;
        }
    }
}
