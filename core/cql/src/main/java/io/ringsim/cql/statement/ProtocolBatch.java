package io.ringsim.cql.statement;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.syntax.Statement.BatchKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Executes a native protocol BATCH request, which combines separately prepared writes. */
public final class ProtocolBatch {
    private ProtocolBatch() {}

    public static StatementStep execute(BatchKind kind, List<BoundStatement> entries, ExecutionOptions request) {
        var parts = new ArrayList<WriteExecution.Part>();
        for (var entry : entries) {
            if (!(entry.prepared() instanceof PreparedWrite write)) {
                throw CqlError.invalid(
                        "Invalid statement in batch: only UPDATE, INSERT and DELETE statements are allowed.");
            }
            parts.add(new WriteExecution.Part(write.modification(), entry.options()));
        }
        PreparedBatch.checkKinds(
                parts.stream().map(WriteExecution.Part::modification).toList(), kind);
        return parts.isEmpty()
                ? new StatementStep.Done(CqlResponse.VOID)
                : WriteExecution.start(parts, request, Optional.of(kind));
    }
}
