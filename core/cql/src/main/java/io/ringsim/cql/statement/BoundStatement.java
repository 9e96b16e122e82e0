package io.ringsim.cql.statement;

import io.ringsim.client.WriteType;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.data.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A statement of a client's request that is ready to be executed.
 *
 * @param keyspace the keyspace of unqualified names, if the client has set one
 * @param options the bound values, and the options of the request
 */
public record BoundStatement(
        String text, Statement parsed, Optional<String> keyspace, Prepared prepared, ExecutionOptions options) {
    /**
     * Returns the write type that a timeout of these writes reports. As in Cassandra's {@code StorageProxy.mutate}, a
     * batch for a single partition is a SIMPLE write.
     */
    public static WriteType writeType(List<BoundStatement> statements, Optional<BatchKind> batch) {
        record MutationKey(String keyspace, Key key) {}
        var mutations = new LinkedHashSet<MutationKey>();
        for (var statement : statements) {
            for (var write : statement.modifications()) {
                if (!write.conditions().isNone()) {
                    return WriteType.CAS;
                } else if (write.table().isCounter()) {
                    return WriteType.COUNTER;
                }
                write.keys(statement.options())
                        .forEach(key ->
                                mutations.add(new MutationKey(write.table().id().keyspace(), key)));
            }
        }
        if (mutations.size() <= 1) {
            return WriteType.SIMPLE;
        }
        return batch.equals(Optional.of(BatchKind.LOGGED)) ? WriteType.BATCH : WriteType.UNLOGGED_BATCH;
    }

    private List<Modification> modifications() {
        if (prepared instanceof PreparedWrite write) {
            return List.of(write.modification());
        }
        return prepared instanceof PreparedBatch batch ? batch.modifications() : List.of();
    }

    /** Returns the text, with passwords masked. */
    @Override
    public String toString() {
        return CqlSecrets.mask(text);
    }
}
