package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/**
 * A prepared BEGIN BATCH statement.
 *
 * @param tables the table of each bind variable
 */
record PreparedBatch(
        BatchKind kind,
        List<Modification> modifications,
        Optional<Expression> timestamp,
        List<Variable> variables,
        List<TableId> tables,
        List<Integer> partitionKey)
        implements Prepared {
    PreparedBatch {
        boolean hasCounters = modifications.stream()
                .anyMatch(modification -> modification.table().isCounter());
        boolean isConditional = modifications.stream()
                .anyMatch(modification -> !modification.conditions().isNone());
        check(timestamp.isEmpty() || kind != BatchKind.COUNTER, "Cannot provide custom timestamp for counter BATCH");
        check(timestamp.isEmpty() || !isConditional, "Cannot provide custom timestamp for conditional BATCH");
        check(timestamp.isEmpty() || !hasCounters, "Cannot provide custom timestamp for a BATCH containing counters");
        checkKinds(modifications, kind);
        check(
                timestamp.isEmpty() || modifications.stream().noneMatch(Modification::hasTimestamp),
                "Timestamp must be set either on BATCH or individual statements");
    }

    /** Rejects combinations of counter and non-counter statements that the batch type does not allow. */
    static void checkKinds(List<Modification> modifications, BatchKind kind) {
        long counterWriteCount = modifications.stream()
                .filter(modification -> modification.table().isCounter())
                .count();
        check(
                kind != BatchKind.COUNTER || counterWriteCount == modifications.size(),
                "Cannot include non-counter statement in a counter batch");
        check(
                counterWriteCount == 0 || counterWriteCount == modifications.size(),
                "Counter and non-counter mutations cannot exist in the same batch");
        check(
                counterWriteCount == 0 || kind != BatchKind.LOGGED,
                "Cannot include a counter statement in a logged batch");
    }

    @Override
    public TableId tableOf(int variable) {
        return tables.get(variable);
    }

    @Override
    public StatementStep execute(ExecutionOptions request) {
        if (modifications.isEmpty()) {
            return new StatementStep.Done(CqlResponse.VOID);
        }
        var batchRequest = timestamp
                .map(expression -> expression.compute(request.scope()))
                .filter(Value::isPresent)
                .map(value -> request.withTimestamp(value.bytes().longAt(0)))
                .orElse(request);
        var parts = modifications.stream()
                .map(modification -> new WriteExecution.Part(modification, batchRequest))
                .toList();
        return WriteExecution.start(parts, batchRequest, Optional.of(kind));
    }
}
