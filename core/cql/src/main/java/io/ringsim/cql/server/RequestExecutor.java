package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.error.Unprepared;
import com.datastax.oss.protocol.internal.response.result.SchemaChange;
import com.datastax.oss.protocol.internal.response.result.SetKeyspace;
import io.ringsim.client.RequestTrace;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.response.InvalidRequestException;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.statement.BoundStatement;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.ProtocolBatch;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.term.Variables;
import io.ringsim.data.Bytes;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.probe.Probe;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    private static final int MAX_MARKERS = 0xFFFF;

    /** The estimated heap of a value in a syntax tree and its plan. */
    private static final int PLAN_BYTES_PER_VALUE = 256;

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
    private CompletionStage<Prepared> preparedAndAuthorized(Statement statement, Optional<String> keyspace) {
        return prepared(statement, keyspace).thenCompose(prepared -> authorized(statement, keyspace, prepared));
    }

    /** Returns the keyspace that a request names, which must be valid for USE, or else that of the connection. */
    private CompletionStage<Optional<String>> keyspace(@Nullable String ofRequest) {
        return ofRequest == null
                ? CompletableFuture.completedFuture(currentKeyspace)
                : prepared(new Statement.Use(ofRequest), Optional.empty()).thenApply(valid -> Optional.of(ofRequest));
    }

    CompletionStage<CqlResponse> query(Query query, Optional<RequestTrace> trace) {
        trace.ifPresent(steps -> steps.step("Parsing " + CqlSecrets.masked(query.query)));
        var parsed = node.parse(query.query);
        return keyspace(query.options.keyspace)
                .thenCompose(keyspace -> preparedAndAuthorized(parsed, keyspace)
                        .thenCompose(statement -> run(query.query, parsed, keyspace, statement, query.options, trace)))
                .thenApply(response -> query.options.skipMetadata ? ResultMetadata.omitted(response) : response);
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

    private CompletionStage<Prepared> prepared(Statement statement, Optional<String> keyspace) {
        login.ifPresent(user -> authorizer.checkPrepare(user, statement, keyspace));
        return retried(() -> node.prepare(statement, keyspace));
    }

    /** If a statement is invalid, lets the node catch up and retries once, because the schema may have just changed. */
    private <T> CompletionStage<T> retried(Supplier<T> preparation) {
        try {
            return CompletableFuture.completedFuture(preparation.get());
        } catch (InvalidRequestException e) {
            return node.catchUp().thenApply(state -> preparation.get());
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
        return node.withBudget(budget -> {
            var values = values(statement.variables(), options.positionalValues, options.namedValues, budget);
            var bound = new BoundStatement(text, parsed, keyspace, statement, request(options, values, budget));
            var batch =
                    parsed instanceof Statement.Batch writes ? Optional.of(writes.kind()) : Optional.<BatchKind>empty();
            return intercepted(
                            List.of(bound),
                            batch,
                            bound.options(),
                            traced(() -> statement.execute(bound.options()), trace))
                    .thenCompose(response ->
                            applySideEffects(parsed, response.withWarnings(warnings(parsed, statement, options))));
        });
    }

    /** Superusers are exempt from guardrails, and so are all clients without authentication ({@code ClientState#isSuper}). */
    private List<String> warnings(Statement parsed, Prepared statement, QueryOptions options) {
        var warnings = Guardrails.warnings(
                parsed,
                statement,
                ConsistencyCodes.of(options.consistency),
                node.state().schema());
        return warnings.isEmpty() || login.map(authorizer::isSuperuser).orElse(true) ? List.of() : warnings;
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

    private ExecutionOptions request(QueryOptions options, List<Value> values, StatementBudget budget) {
        return new ExecutionOptions(
                values,
                options.consistency,
                options.serialConsistency,
                options.pageSize > 0 ? options.pageSize : Integer.MAX_VALUE,
                Optional.ofNullable((@Nullable ByteBuffer) options.pagingState),
                options.defaultTimestamp == QueryOptions.NO_DEFAULT_TIMESTAMP
                        ? Optional.empty()
                        : Optional.of(timestamps.fromClient(options.defaultTimestamp)),
                timestamps,
                login,
                nowSeconds(options.flags, options.nowInSeconds),
                node.clusterInfo().addresses(),
                budget);
    }

    private long nowSeconds(int flags, int ofRequest) {
        return (flags & ProtocolConstants.QueryFlag.NOW_IN_SECONDS) == 0
                ? timestamps.seconds()
                : Integer.toUnsignedLong(ofRequest);
    }

    /** Rejects a wrong number of values. Cassandra's messages for EXECUTE and BATCH differ in their first word. */
    private static void checkCount(
            String firstWord, Prepared statement, List<ByteBuffer> positional, Map<String, ByteBuffer> named) {
        var variables = statement.variables();
        long count = named.isEmpty()
                ? positional.size()
                : variables.stream()
                        .filter(variable -> named.containsKey(variable.name()))
                        .count();
        if (count != variables.size()) {
            throw CqlError.invalid(
                    firstWord + " were " + variables.size() + " markers(?) in CQL but " + count + " bound variables");
        }
    }

    private static List<Value> values(
            List<Variables.Variable> variables,
            List<ByteBuffer> positional,
            Map<String, ByteBuffer> named,
            StatementBudget budget) {
        var values = new ArrayList<Value>();
        if (named.isEmpty()) {
            positional.forEach(value -> values.add(value(value)));
        } else {
            variables.stream()
                    .map(Variables.Variable::name)
                    .filter(named::containsKey)
                    .forEach(name -> {
                        var value = value(named.get(name)); // each marker with this name gets a copy
                        budget.charge(value.bytes().size(), "named values");
                        values.add(value);
                    });
        }
        return Variables.bound(variables, values);
    }

    @SuppressWarnings("ReferenceEquality") // an unset value is identified by this buffer instance
    private static Value value(@Nullable ByteBuffer value) {
        if (value == null) {
            return Value.NULL;
        }
        return value == ProtocolConstants.UNSET_VALUE
                ? Value.UNSET
                : Value.of(Bytes.read(value.duplicate(), value.remaining()));
    }

    CompletionStage<CqlResponse> prepare(Prepare prepare) {
        var text = prepare.cqlQuery;
        return keyspace(prepare.keyspace).thenCompose(keyspace -> {
            var key = node.isFullyQualified(text) ? text : keyspace.orElse("") + text;
            var id = ResultMetadata.md5(key.getBytes(StandardCharsets.UTF_8));
            return cached(id, text, node.parse(text), keyspace)
                    .thenApply(entry -> CqlResponse.of(new com.datastax.oss.protocol.internal.response.result.Prepared(
                            id.toArray(),
                            entry.resultId().toArray(),
                            ResultMetadata.variables(entry.prepared()),
                            ResultMetadata.columns(entry.prepared()))));
        });
    }

    CompletionStage<CqlResponse> execute(Execute execute, Optional<RequestTrace> trace) {
        return lookUpPrepared(execute.queryId).thenCompose(entry -> execute(entry, execute, trace));
    }

    private CompletionStage<CqlResponse> execute(
            PreparedCache.Entry entry, Execute execute, Optional<RequestTrace> trace) {
        checkCount("there", entry.prepared(), execute.options.positionalValues, execute.options.namedValues);
        return run(entry.text(), entry.parsed(), entry.currentKeyspace(), entry.prepared(), execute.options, trace)
                .thenApply(response -> ResultMetadata.forClient(response, entry, execute));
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
        if (entry.isEmpty() || node.schemaVersions().invalidates(entry.get())) {
            return unprepared(id);
        }
        // The second check covers a schema change that arrives during the renewal.
        return renewed(id, entry.get())
                .thenCompose(current -> node.schemaVersions().invalidates(entry.get())
                        ? unprepared(id)
                        : authorized(current.parsed(), current.currentKeyspace(), current));
    }

    private static CompletionStage<PreparedCache.Entry> unprepared(Bytes id) {
        Probe.STATEMENT_UNPREPARED.reach();
        return CompletableFuture.failedFuture(new CqlError(new Unprepared(
                "Prepared query with ID " + id + " not found (either the query was not prepared on this host (maybe"
                        + " the host has been restarted?) or you have prepared too many queries and it has been"
                        + " evicted from the internal cache)",
                id.toArray())));
    }

    /** Prepares a cached statement again if the schema has changed since. */
    private CompletionStage<PreparedCache.Entry> renewed(Bytes id, PreparedCache.Entry entry) {
        if (entry.schemaVersion() == node.schemaVersions().current()) {
            login.ifPresent(user -> authorizer.checkPrepare(user, entry.parsed(), entry.currentKeyspace()));
            return CompletableFuture.completedFuture(entry);
        }
        return cached(id, entry.text(), entry.parsed(), entry.currentKeyspace());
    }

    private CompletionStage<PreparedCache.Entry> cached(
            Bytes id, String text, Statement parsed, Optional<String> keyspace) {
        login.ifPresent(user -> authorizer.checkPrepare(user, parsed, keyspace));
        return retried(() -> {
            // Read first, so that a concurrent schema change invalidates the entry.
            long version = node.schemaVersions().current();
            var statement = node.prepare(parsed, keyspace);
            int markers = statement.variables().size();
            CqlError.check(
                    markers <= MAX_MARKERS,
                    "Too many markers(?). " + markers + " markers exceed the allowed maximum of " + MAX_MARKERS);
            var entry =
                    new PreparedCache.Entry(text, parsed, keyspace, statement, version, ResultMetadata.idOf(statement));
            cache.put(id, entry);
            return entry;
        });
    }

    private CompletionStage<BoundStatement> boundInBatch(
            Object textOrId, List<ByteBuffer> values, @Nullable String batchKeyspace, ExecutionOptions batch) {
        Function<Prepared, ExecutionOptions> options = prepared -> {
            checkCount("There", prepared, values, Collections.emptyMap());
            return batch.withValues(values(prepared.variables(), values, Collections.emptyMap(), batch.budget()));
        };
        if (textOrId instanceof String text) {
            batch.budget()
                    .charge(PLAN_BYTES_PER_VALUE * (1 + StatementBudget.valueCount(text)), "unprepared statements");
            var parsed = node.parse(text);
            return keyspace(batchKeyspace)
                    .thenCompose(keyspace -> preparedAndAuthorized(parsed, keyspace)
                            .thenApply(prepared ->
                                    new BoundStatement(text, parsed, keyspace, prepared, options.apply(prepared))));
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
        return node.withBudget(budget -> batch(batch, trace, budget));
    }

    private CompletionStage<CqlResponse> batch(Batch batch, Optional<RequestTrace> trace, StatementBudget budget) {
        var request = new ExecutionOptions(
                List.of(),
                batch.consistency,
                batch.serialConsistency,
                Integer.MAX_VALUE,
                Optional.empty(),
                batch.defaultTimestamp == QueryOptions.NO_DEFAULT_TIMESTAMP
                        ? Optional.empty()
                        : Optional.of(timestamps.fromClient(batch.defaultTimestamp)),
                timestamps,
                login,
                nowSeconds(batch.flags, batch.nowInSeconds),
                node.clusterInfo().addresses(),
                budget);
        CompletionStage<List<BoundStatement>> entries = CompletableFuture.completedFuture(new ArrayList<>());
        for (int i = 0; i < batch.queriesOrIds.size(); i++) {
            var queryOrId = batch.queriesOrIds.get(i);
            var values = batch.values.get(i);
            entries = entries.thenCombine(
                    boundInBatch(queryOrId, values, batch.keyspace, request), (boundSoFar, next) -> {
                        boundSoFar.add(next);
                        return boundSoFar;
                    });
        }
        var kind = kindOf(batch);
        return entries.thenCompose(boundStatements -> intercepted(
                boundStatements,
                Optional.of(kind),
                request,
                traced(() -> ProtocolBatch.batch(kind, boundStatements, request), trace)));
    }

    private static BatchKind kindOf(Batch batch) {
        return switch (batch.type) {
            case ProtocolConstants.BatchType.COUNTER -> BatchKind.COUNTER;
            case ProtocolConstants.BatchType.UNLOGGED -> BatchKind.UNLOGGED;
            default -> BatchKind.LOGGED;
        };
    }

    Optional<String> currentKeyspace() {
        return currentKeyspace;
    }

    Optional<Login> login() {
        return login;
    }

    ThrottledLog bugLog() {
        return node.bugLog();
    }
}
