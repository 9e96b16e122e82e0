package io.ringsim.cql.server;

import io.ringsim.client.TracedRequest;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * A SELECT on a {@code system_traces} table, which first fetches the traces from the node.
 *
 * @param withoutTraces the statement prepared against empty trace tables; it supplies the metadata
 * @param withTraces prepares the statement against the fetched traces
 */
record TraceSelect(Prepared withoutTraces, BiFunction<List<TracedRequest>, StatementBudget, Prepared> withTraces)
        implements Prepared {
    @Override
    public List<Variable> variables() {
        return withoutTraces.variables();
    }

    @Override
    public List<ResultColumn> columns() {
        return withoutTraces.columns();
    }

    @Override
    public Optional<TableId> tableId() {
        return withoutTraces.tableId();
    }

    @Override
    public List<Integer> partitionKey() {
        return withoutTraces.partitionKey();
    }

    /** Returns this statement, restricted to the traces that pass a filter. */
    TraceSelect restrictTo(Predicate<TracedRequest> isVisible) {
        return new TraceSelect(
                withoutTraces,
                (traces, budget) ->
                        withTraces.apply(traces.stream().filter(isVisible).toList(), budget));
    }

    @Override
    public StatementStep execute(ExecutionOptions request) {
        return new StatementStep.Ask<>(
                TracedRequest.Known.class,
                ClientCommand.GetTraces::new,
                traces -> withTraces.apply(traces.requests(), request.budget()).execute(request));
    }
}
