package io.ringsim.cql.statement;

import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/** A statement that can be executed again and again. */
public interface Prepared {
    /** The values it needs. */
    default List<Variable> variables() {
        return List.of();
    }

    /** The columns of its answer, if it reads. */
    default List<ResultColumn> columns() {
        return List.of();
    }

    /** The table it is about. */
    default Optional<TableId> tableId() {
        return Optional.empty();
    }

    /** The table of which the variable of that number is a column; the first is 0. */
    default TableId tableOf(int variable) {
        return tableId().orElseThrow();
    }

    /** For each part of the partition key the variable that gives it; empty if not all are variables. */
    default List<Integer> partitionKey() {
        return List.of();
    }

    StatementStep execute(Execution request);
}
