package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Table;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A SELECT that is prepared.
 *
 * @param takesEmptyPartitions whether a partition that has only static values is a row of the answer
 * @param filters what the rows must be that were read
 * @param sorting what the rows of several partitions are sorted by together
 * @param isOfPartitions whether it wants each partition once
 * @param virtual the rows of a table that the node makes up, instead of reading them
 */
record SelectPlan(
        Table table,
        SelectClause selection,
        Access access,
        Where where,
        boolean takesEmptyPartitions,
        List<Filter> filters,
        List<Expression> groupBy,
        boolean isReversed,
        List<Column> sorting,
        boolean isOfPartitions,
        Optional<Expression> perPartitionLimit,
        Optional<Expression> limit,
        List<Variable> variables,
        List<Integer> partitionKey,
        List<String> warnings,
        Optional<Supplier<List<Partition>>> virtual)
        implements Prepared {
    @Override
    public List<ResultColumn> columns() {
        return selection.columns();
    }

    @Override
    public Optional<TableId> tableId() {
        return Optional.of(table.id());
    }

    @Override
    public StatementStep execute(Execution request) {
        return new SelectRun(this, request).next();
    }
}
