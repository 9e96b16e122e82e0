package io.ringsim.cql.statement;

import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/** A prepared statement, which can be executed any number of times. */
public interface Prepared {
    /** Returns the bind variables, in order. */
    default List<Variable> variables() {
        return List.of();
    }

    /** Returns the result columns, or an empty list if the statement is not a query. */
    default List<ResultColumn> columns() {
        return List.of();
    }

    /** Returns the table that the statement accesses, if there is exactly one. */
    default Optional<TableId> tableId() {
        return Optional.empty();
    }

    /** Returns the table that the bind variable with the given zero-based index belongs to. */
    default TableId tableOf(int variableIndex) {
        return tableId().orElseThrow();
    }

    /**
     * Returns the bind variable index of each partition key column, or an empty list unless all of them are bind
     * variables.
     */
    default List<Integer> partitionKey() {
        return List.of();
    }

    /** Returns true if this is a query whose filter combines columns that can be updated separately. */
    default boolean filtersSeveralMutableColumns() {
        return false;
    }

    StatementStep execute(ExecutionOptions request);
}
