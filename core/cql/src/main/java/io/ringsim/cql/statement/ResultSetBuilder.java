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
    private final List<List<Value>> finishedRows = new ArrayList<>();
    private Optional<Group> openGroup = Optional.empty();
    private long heapBytes;

    private record Group(Bytes groupKey, EvaluationScope firstRow, List<Aggregate.Accumulator> accumulators) {}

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
        return !isGrouped
                || openGroup
                        .filter(group -> group.groupKey().equals(groupKey(row)))
                        .isEmpty();
    }

    private Bytes groupKey(EvaluationScope row) {
        return Elements.serializeTuple(
                groupBy.stream().map(term -> term.compute(row).toOptional()).toList());
    }

    void add(EvaluationScope row) {
        if (!isGrouped) {
            addResult(selection.evaluate(row));
            return;
        }
        if (startsNewRow(row)) {
            finishGroup();
            openGroup = Optional.of(new Group(groupKey(row), row, newAccumulators()));
        }
        openGroup.orElseThrow().accumulators().forEach(aggregate -> aggregate.add(row));
    }

    private List<Aggregate.Accumulator> newAccumulators() {
        return selection.aggregates().stream()
                .map(aggregate -> aggregate.new Accumulator())
                .toList();
    }

    private void finishGroup() {
        openGroup.ifPresent(
                group -> addResult(selection.evaluate(new GroupScope(group.firstRow(), group.accumulators()))));
        openGroup = Optional.empty();
    }

    private void addResult(List<Value> row) {
        finishedRows.add(row);
        for (var value : row) {
            heapBytes += VALUE_OVERHEAD + (value.isPresent() ? value.bytes().size() : 0);
        }
    }

    /** Returns the estimated heap of the finished rows, in bytes. */
    long bytes() {
        return heapBytes;
    }

    /** Returns the heap of the finished rows and of the buffers that wrap their values in a response, in bytes. */
    long responseBytes() {
        return heapBytes
                + (long) VALUE_OVERHEAD
                        * finishedRows.size()
                        * selection.expressions().size();
    }

    int size() {
        return finishedRows.size() + (openGroup.isPresent() ? 1 : 0);
    }

    /**
     * Closes the open group and returns all result rows. An aggregate query without GROUP BY returns one row even if
     * there was no input.
     */
    List<List<Value>> build(EvaluationScope request) {
        finishGroup();
        boolean isSingleAggregate = selection.isAggregate() && groupBy.isEmpty();
        if (isSingleAggregate && finishedRows.isEmpty()) {
            finishedRows.add(selection.evaluate(new GroupScope(new NoRow(request), newAccumulators())));
        }
        return finishedRows;
    }

    /** The evaluation scope of a group: its first row and the results of its aggregates. */
    private record GroupScope(EvaluationScope firstRow, List<Aggregate.Accumulator> accumulators)
            implements EvaluationScope {
        @Override
        public Value boundValue(int index) {
            return firstRow.boundValue(index);
        }

        @Override
        public TimeSource timeSource() {
            return firstRow.timeSource();
        }

        @Override
        public StatementBudget budget() {
            return firstRow.budget();
        }

        @Override
        public Value column(Column column) {
            return firstRow.column(column);
        }

        @Override
        public List<CellTimes> cellTimes(Column column) {
            return firstRow.cellTimes(column);
        }

        @Override
        public Value aggregate(int index) {
            return accumulators.get(index).result();
        }
    }

    /** The evaluation scope when no row was found: all columns are null. */
    private record NoRow(EvaluationScope request) implements EvaluationScope {
        @Override
        public Value boundValue(int index) {
            return request.boundValue(index);
        }

        @Override
        public TimeSource timeSource() {
            return request.timeSource();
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
