package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.error.Unprepared;
import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;
import com.datastax.oss.protocol.internal.response.result.SchemaChange;
import com.datastax.oss.protocol.internal.response.result.SetKeyspace;
import io.ringsim.client.RequestTrace;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.response.InvalidRequestException;
import io.ringsim.cql.statement.BoundStatement;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.ProtocolBatch;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.term.Variables;
import io.ringsim.data.Bytes;
import io.ringsim.schema.Schema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes the QUERY, PREPARE, EXECUTE and BATCH requests of one connection, and tracks its current keyspace and
 * logged-in user.
 */
final class RequestExecutor {

    private final QueryProcessor node;
    private final PreparedCache cache;
    private final TimestampGenerator timestamps;
    private final Interceptor interceptor;
    private final Authorizer authorizer;
    private volatile Optional<String> currentKeyspace = Optional.empty();
    private volatile Optional<Login> login = Optional.empty();

    RequestExecutor(
            QueryProcessor node,
            PreparedCache cache,
            TimestampGenerator timestamps,
            Interceptor interceptor,
            Authorizer authorizer) {
        this.node = node;
        this.cache = cache;
        this.timestamps = timestamps;
        this.interceptor = interceptor;
        this.authorizer = authorizer;
    }

    /** Sets the user that the connection has authenticated as. */
    void setLogin(Login user) {
        login = Optional.of(user);
    }

    /** Returns true unless the role of the connection was dropped or may no longer log in. */
    boolean hasAccess() {
        return login.map(authorizer::isActive).orElse(true);
    }

    /**
     * Completes with {@code result} if the user may execute a statement. Before a denial, refreshes the node state and
     * checks again, because the permission may have just been granted.
     */
    private <T> CompletionStage<T> authorized(Statement statement, Optional<String> keyspace, T result) {
        try {
            login.ifPresent(user -> authorizer.checkExecute(user, statement, keyspace));
            return CompletableFuture.completedFuture(result);
        } catch (CqlError denied) {
            return node.refresh().thenApply(state -> {
                login.ifPresent(user -> authorizer.checkExecute(user, statement, keyspace));
                return result;
            });
        }
    }

    /** Prepares a statement for immediate execution. */
    private CompletionStage<Prepared> preparedAndAuthorized(Statement statement) {
        var keyspace = currentKeyspace;
        return prepared(statement, keyspace).thenCompose(prepared -> authorized(statement, keyspace, prepared));
    }

    CompletionStage<CqlResponse> query(Query query, Optional<RequestTrace> trace) {
        trace.ifPresent(steps -> steps.step("Parsing " + CqlSecrets.masked(query.query)));
        var parsed = node.parse(query.query);
        var keyspace = currentKeyspace;
        return preparedAndAuthorized(parsed)
                .thenCompose(statement -> run(query.query, parsed, keyspace, statement, query.options, trace));
    }

    private CompletionStage<CqlResponse> intercepted(
            List<BoundStatement> statements, Optional<BatchKind> batch, ExecutionOptions options, StatementStep first) {
        var request = new Interceptor.CqlRequest(
                node.state(),
                statements,
                batch,
                ConsistencyCodes.of(options.level()),
                ConsistencyCodes.of(options.serial()));
        return interceptor.intercept(request, () -> node.run(first));
    }

    String textOf(byte[] queryId) {
        return cache.get(Bytes.of(queryId)).map(PreparedCache.Entry::text).orElse("");
    }

    /**
     * Prepares a statement. If the statement is invalid, lets the node catch up and retries once, because the schema
     * may have just changed.
     */
    private CompletionStage<Prepared> prepared(Statement statement, Optional<String> keyspace) {
        login.ifPresent(user -> authorizer.checkPrepare(user, statement, keyspace));
        try {
            return CompletableFuture.completedFuture(node.prepare(statement, keyspace));
        } catch (InvalidRequestException e) {
            return node.catchUp().thenApply(state -> node.prepare(statement, keyspace));
        }
    }

    private static StatementStep traced(Supplier<StatementStep> first, Optional<RequestTrace> trace) {
        trace.ifPresent(steps -> steps.step("Preparing statement"));
        var step = first.get();
        return trace.isPresent() ? step.traced(trace.get()) : step;
    }

    private CompletionStage<CqlResponse> run(
            String text,
            Statement parsed,
            Optional<String> keyspace,
            Prepared statement,
            QueryOptions options,
            Optional<RequestTrace> trace) {
        var values = values(statement.variables(), options.positionalValues, options.namedValues);
        var bound = new BoundStatement(text, parsed, keyspace, statement, request(options, values));
        var batch = parsed instanceof Statement.Batch writes ? Optional.of(writes.kind()) : Optional.<BatchKind>empty();
        return intercepted(
                        List.of(bound), batch, bound.options(), traced(() -> statement.execute(bound.options()), trace))
                .thenCompose(response -> applySideEffects(parsed, response));
    }

    /**
     * Applies the side effects of a response: USE sets the connection's keyspace, and a schema or role change refreshes the
     * cached schema so that the client's next statement sees the change.
     */
    private CompletionStage<CqlResponse> applySideEffects(Statement statement, CqlResponse response) {
        if (response.message() instanceof SetKeyspace use) {
            currentKeyspace = Optional.of(use.keyspace);
        }
        return response.message() instanceof SchemaChange || statement instanceof Statement.RoleStatement
                ? node.refresh().thenApply(state -> response)
                : CompletableFuture.completedFuture(response);
    }

    private ExecutionOptions request(QueryOptions options, List<Value> values) {
        return new ExecutionOptions(
                values,
                options.consistency,
                options.serialConsistency,
                options.pageSize > 0 ? options.pageSize : Integer.MAX_VALUE,
                Optional.ofNullable((@Nullable ByteBuffer) options.pagingState),
                options.defaultTimestamp == QueryOptions.NO_DEFAULT_TIMESTAMP
                        ? Optional.empty()
                        : Optional.of(options.defaultTimestamp),
                timestamps,
                login);
    }

    private static List<Value> values(
            List<Variables.Variable> variables, List<ByteBuffer> positional, Map<String, ByteBuffer> named) {
        var values = new ArrayList<Value>();
        if (named.isEmpty()) {
            positional.forEach(value -> values.add(value(value)));
        } else {
            variables.forEach(variable ->
                    values.add(named.containsKey(variable.name()) ? value(named.get(variable.name())) : Value.UNSET));
        }
        return Variables.bound(variables, values);
    }

    @SuppressWarnings("ReferenceEquality") // an unset value is identified by this buffer instance
    private static Value value(@Nullable ByteBuffer value) {
        return value == null
                ? Value.NULL
                : value == ProtocolConstants.UNSET_VALUE
                        ? Value.UNSET
                        : Value.of(Bytes.read(value.duplicate(), value.remaining()));
    }

    CompletionStage<CqlResponse> prepare(Prepare prepare) {
        var text = prepare.cqlQuery;
        var keyspace = Optional.ofNullable((@Nullable String) prepare.keyspace).or(() -> currentKeyspace);
        var schema = node.state().schema(); // read first, so that a concurrent schema change invalidates the entry
        var parsed = node.parse(text);
        return prepared(parsed, keyspace).thenApply(statement -> {
            var id = md5(node.isFullyQualified(text) ? text : keyspace.orElse("") + text);
            var entry = entry(text, parsed, keyspace, statement, schema);
            cache.put(id, entry);
            return CqlResponse.of(new com.datastax.oss.protocol.internal.response.result.Prepared(
                    id.toArray(), entry.resultId().toArray(), variables(statement), columns(statement)));
        });
    }

    private static PreparedCache.Entry entry(
            String text, Statement parsed, Optional<String> keyspace, Prepared statement, Schema schema) {
        return new PreparedCache.Entry(
                text,
                parsed,
                keyspace,
                statement,
                schema,
                md5(statement.columns().toString()));
    }

    /** Adds the new result metadata id to a response if the client's id is stale (protocol v5 and later). */
    @SuppressWarnings("NullAway") // the native-protocol library uses null for absent metadata fields
    private static CqlResponse withChangedMetadata(CqlResponse response, Bytes id, byte @Nullable [] clientId) {
        if (clientId == null || id.equals(Bytes.of(clientId)) || !(response.message() instanceof Rows rows)) {
            return response;
        }
        var metadata = rows.getMetadata();
        return new CqlResponse(
                new DefaultRows(
                        new RowsMetadata(metadata.columnSpecs, metadata.pagingState, null, id.toArray()),
                        rows.getData()),
                response.warnings());
    }

    private static Bytes md5(String text) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    @SuppressWarnings("NullAway") // the native-protocol library uses null for absent metadata fields
    private static RowsMetadata variables(Prepared statement) {
        var columns = new ArrayList<ResultColumn>();
        for (var variable : statement.variables()) {
            columns.add(new ResultColumn(statement.tableOf(columns.size()), variable.name(), variable.type()));
        }
        return new RowsMetadata(
                ResultColumn.specs(columns),
                null,
                statement.partitionKey().stream().mapToInt(Integer::intValue).toArray(),
                null);
    }

    @SuppressWarnings("NullAway") // the native-protocol library uses null for absent metadata fields
    private static RowsMetadata columns(Prepared statement) {
        return statement.columns().isEmpty()
                ? new RowsMetadata(0, null, null, null)
                : new RowsMetadata(ResultColumn.specs(statement.columns()), null, null, null);
    }

    CompletionStage<CqlResponse> execute(Execute execute, Optional<RequestTrace> trace) {
        return lookUpPrepared(execute.queryId)
                .thenCompose(entry -> run(
                                entry.text(),
                                entry.parsed(),
                                entry.currentKeyspace(),
                                entry.prepared(),
                                execute.options,
                                trace)
                        .thenApply(
                                response -> withChangedMetadata(response, entry.resultId(), execute.resultMetadataId)));
    }

    /** Executes a statement that is cached under its text, with options that depend on its bind variables. */
    CompletionStage<CqlResponse> prepareAndExecute(
            String text, Function<List<Variables.Variable>, QueryOptions> options) {
        var id = Bytes.utf8(text);
        return cache.get(id)
                .map(entry -> renewed(id, entry))
                .orElseGet(() -> {
                    var parsed = node.parse(text);
                    CqlError.check(
                            !(parsed instanceof Statement.Use),
                            "USE is not supported without a connection; qualify table names with their keyspace");
                    return cached(id, text, parsed, Optional.empty());
                })
                .thenCompose(entry -> run(
                        entry.text(),
                        entry.parsed(),
                        entry.currentKeyspace(),
                        entry.prepared(),
                        options.apply(entry.prepared().variables()),
                        Optional.empty()));
    }

    /** Looks up a prepared statement by id, and authorizes it. Any user may have prepared it. */
    private CompletionStage<PreparedCache.Entry> lookUpPrepared(byte[] queryId) {
        var id = Bytes.of(queryId);
        var entry = cache.get(id);
        if (entry.isEmpty()) {
            return CompletableFuture.failedFuture(new CqlError(new Unprepared(
                    "Prepared query with ID " + id + " not found (either the query was not prepared on this host (maybe"
                            + " the host has been restarted?) or you have prepared too many queries and it has been"
                            + " evicted from the internal cache)",
                    queryId)));
        }
        return renewed(id, entry.get())
                .thenCompose(current -> authorized(current.parsed(), current.currentKeyspace(), current));
    }

    /** Prepares a cached statement again if the schema has changed since. */
    private CompletionStage<PreparedCache.Entry> renewed(Bytes id, PreparedCache.Entry entry) {
        if (entry.schema().equals(node.state().schema())) {
            login.ifPresent(user -> authorizer.checkPrepare(user, entry.parsed(), entry.currentKeyspace()));
            return CompletableFuture.completedFuture(entry);
        }
        return cached(id, entry.text(), entry.parsed(), entry.currentKeyspace());
    }

    private CompletionStage<PreparedCache.Entry> cached(
            Bytes id, String text, Statement parsed, Optional<String> keyspace) {
        var schema = node.state().schema();
        return prepared(parsed, keyspace).thenApply(statement -> {
            var entry = entry(text, parsed, keyspace, statement, schema);
            cache.put(id, entry);
            return entry;
        });
    }

    private CompletionStage<BoundStatement> boundInBatch(
            Object textOrId, List<ByteBuffer> values, ExecutionOptions batch) {
        Function<Prepared, ExecutionOptions> options =
                prepared -> batch.withValues(values(prepared.variables(), values, Collections.emptyMap()));
        if (textOrId instanceof String text) {
            var parsed = node.parse(text);
            var keyspace = currentKeyspace;
            return preparedAndAuthorized(parsed)
                    .thenApply(
                            prepared -> new BoundStatement(text, parsed, keyspace, prepared, options.apply(prepared)));
        }
        return lookUpPrepared((byte[]) textOrId)
                .thenApply(entry -> new BoundStatement(
                        entry.text(),
                        entry.parsed(),
                        entry.currentKeyspace(),
                        entry.prepared(),
                        options.apply(entry.prepared())));
    }

    CompletionStage<CqlResponse> batch(Batch batch, Optional<RequestTrace> trace) {
        var request = new ExecutionOptions(
                List.of(),
                batch.consistency,
                batch.serialConsistency,
                Integer.MAX_VALUE,
                Optional.empty(),
                batch.defaultTimestamp == QueryOptions.NO_DEFAULT_TIMESTAMP
                        ? Optional.empty()
                        : Optional.of(batch.defaultTimestamp),
                timestamps,
                login);
        CompletionStage<List<BoundStatement>> entries = CompletableFuture.completedFuture(new ArrayList<>());
        for (int i = 0; i < batch.queriesOrIds.size(); i++) {
            var given = batch.queriesOrIds.get(i);
            var values = batch.values.get(i);
            entries = entries.thenCombine(boundInBatch(given, values, request), (all, next) -> {
                all.add(next);
                return all;
            });
        }
        var kind = batch.type == ProtocolConstants.BatchType.COUNTER
                ? BatchKind.COUNTER
                : batch.type == ProtocolConstants.BatchType.UNLOGGED ? BatchKind.UNLOGGED : BatchKind.LOGGED;
        return entries.thenCompose(all -> intercepted(
                all, Optional.of(kind), request, traced(() -> ProtocolBatch.batch(kind, all, request), trace)));
    }

    Optional<String> currentKeyspace() {
        return currentKeyspace;
    }

    Optional<Login> login() {
        return login;
    }
}
