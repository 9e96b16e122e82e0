package io.ringsim.cql.ddl;

import io.ringsim.cql.response.CqlResponse;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;

/**
 * The result of applying a statement to a schema: the new schema and the response for the client.
 *
 * @param newSchema the new schema; empty if the statement changes nothing
 */
record SchemaChange(Optional<Schema> newSchema, CqlResponse response) {
    static final SchemaChange NO_CHANGE = new SchemaChange(Optional.empty(), CqlResponse.VOID);

    static SchemaChange of(Schema newSchema, String change, String target, String keyspace, String name) {
        return of(newSchema, change, target, keyspace, name, List.of());
    }

    /**
     * Returns a change whose response is a SCHEMA_CHANGE result of the native protocol.
     *
     * @param change {@code CREATED}, {@code UPDATED} or {@code DROPPED}
     * @param target the kind of the changed object: {@code KEYSPACE}, {@code TABLE} or {@code TYPE}
     * @param name the name of the table or type; empty if the target is a keyspace
     */
    @SuppressWarnings("NullAway") // the protocol library takes null for an absent name and absent function arguments
    static SchemaChange of(
            Schema newSchema, String change, String target, String keyspace, String name, List<String> warnings) {
        var message = new com.datastax.oss.protocol.internal.response.result.SchemaChange(
                change, target, keyspace, name.isEmpty() ? null : name, null);
        return new SchemaChange(Optional.of(newSchema), new CqlResponse(message, warnings));
    }
}
