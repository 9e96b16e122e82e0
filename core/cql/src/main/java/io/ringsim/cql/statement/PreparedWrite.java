package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.term.Variables.Variable;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;

/** A prepared INSERT, UPDATE or DELETE, which can be executed alone or as part of a batch. */
record PreparedWrite(Modification modification, List<Variable> variables, List<Integer> partitionKey)
        implements Prepared {
    @Override
    public Optional<TableId> tableId() {
        return Optional.of(modification.table().id());
    }

    @Override
    public StatementStep execute(ExecutionOptions request) {
        if (!modification.conditions().isNone()) {
            return ConditionalWriteExecution.start(
                    List.of(new WriteExecution.Part(modification, request)), request, /* isBatch= */ false);
        }
        if (modification.table().isCounter()) {
            check(
                    ConsistencyCodes.levelOf(request.level()) != ConsistencyLevel.ANY,
                    "Consistency level ANY is not yet supported for counter table "
                            + modification.table().id().table());
            check(!ConsistencyCodes.isSerial(request.level()), "Counter operations are inherently non-serializable");
        }
        check(!ConsistencyCodes.isSerial(request.level()), "You must use conditional updates for serializable writes");
        return WriteExecution.start(List.of(new WriteExecution.Part(modification, request)), request, Optional.empty());
    }
}
