package io.ringsim.cql.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestTrace;
import io.ringsim.client.TracedRequest;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.cql.system.CqlServerInfo;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Stages;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * The CQL server's interface to its node. Prepares statements against the node's current schema, and executes their
 * steps by sending requests to the node actor. This class is thread-safe.
 */
final class QueryProcessor {
    /**
     * The ask timeout, which is longer than any request timeout. The node always replies, if necessary with its own
     * timeout error.
     */
    private static final Duration ASK_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Runs a continuation on the thread that delivers the reply. Without it, the future of an ask uses the common pool,
     * which starts a new thread for each task on a two-core machine.
     */
    private static final Executor DIRECT_EXECUTOR = Runnable::run;

    private static final DispatcherSelector DISPATCHER = DispatcherSelector.fromConfig("ringsim.statement-dispatcher");

    private final ActorSystem<?> system;
    private final ActorRef<Node.Command> node;
    private final StatementPreparer preparer;
    private final CqlClusterInfo clusterInfo;
    private final MemoryBudget statementMemory;
    private final ThrottledLog bugLog;
    private final RequestQueue.Shared queues;
    private final int tombstoneThreshold;
    private CompletableFuture<Boolean> catchUpRequest = CompletableFuture.completedFuture(true);

    QueryProcessor(
            ActorSystem<?> system,
            ActorRef<Node.Command> node,
            CqlClusterInfo clusterInfo,
            CqlServerInfo server,
            CoordinatorSettings settings,
            Node.State state) {
        this.system = system;
        this.node = node;
        this.bugLog = new ThrottledLog(LoggerFactory.getLogger(QueryProcessor.class)::error, Clock.of(system)::nanos);
        this.statementMemory = new MemoryBudget(2 * MemoryBudget.share(system));
        this.clusterInfo = clusterInfo;
        this.tombstoneThreshold = settings.tombstoneFailureThreshold();
        this.preparer = new StatementPreparer(clusterInfo, server, state);
        // One statement can read and write, so it gets the longest of the timeouts.
        var timeout = Collections.max(
                List.of(settings.readRequestTimeout(), settings.rangeRequestTimeout(), settings.writeRequestTimeout()));
        this.queues = new RequestQueue.Shared(
                system.dispatchers().lookup(DISPATCHER),
                Clock.of(system)::nanos,
                timeout,
                new Semaphore(RequestQueue.MAX_SLOW_TASKS));
    }

    /** Returns the queue for a new connection. */
    RequestQueue newQueue() {
        return new RequestQueue(queues);
    }

    void updateState(Node.State state) {
        preparer.updateState(state);
    }

    /** Returns the throttle for unexpected exceptions, which all connections of the node share. */
    ThrottledLog bugLog() {
        return bugLog;
    }

    CqlClusterInfo clusterInfo() {
        return clusterInfo;
    }

    int tombstoneThreshold() {
        return tombstoneThreshold;
    }

    SchemaVersions schemaVersions() {
        return preparer.schemaVersions();
    }

    Node.State state() {
        return preparer.state();
    }

    /** Returns a table. If it is unknown, first lets the node catch up, because the table may have just been created. */
    CompletionStage<Optional<CqlTable>> table(TableId id) {
        var knownTable = preparer.table(id);
        return knownTable.isPresent()
                ? CompletableFuture.completedFuture(knownTable)
                : catchUp().thenApply(state -> preparer.table(id));
    }

    Statement parse(String text, Deadline deadline) {
        return withTemporaryBudget(deadline, budget -> preparer.parse(text, budget));
    }

    /** Prepares a statement for a client with the given current keyspace. */
    Prepared prepare(Statement statement, Optional<String> currentKeyspace, Deadline deadline) {
        return withTemporaryBudget(deadline, budget -> preparer.prepare(statement, currentKeyspace, budget));
    }

    private <T> T withTemporaryBudget(Deadline deadline, Function<StatementBudget, T> work) {
        var budget = new StatementBudget(statementMemory, deadline::check);
        try {
            return work.apply(budget);
        } finally {
            budget.close();
        }
    }

    /**
     * Runs a statement with a new memory budget. The budget is closed only after the returned stage has completed, so it
     * still covers the response while the dependent stages encode it.
     */
    CompletionStage<CqlResponse> withBudget(
            Deadline deadline, Function<StatementBudget, CompletionStage<CqlResponse>> execution) {
        var budget = new StatementBudget(statementMemory, deadline::check);
        var result = new CompletableFuture<CqlResponse>();
        CompletionStage<CqlResponse> running =
                CompletableFuture.completedFuture(budget).thenCompose(execution);
        running.whenComplete((response, failure) -> {
            if (failure == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(failure);
            }
            budget.close();
        });
        return result;
    }

    /** Executes a step and its successors until one produces the response. */
    CompletionStage<CqlResponse> run(StatementStep step, Deadline deadline) {
        return step instanceof StatementStep.Ask<?> ask
                ? ask(ask, deadline)
                : CompletableFuture.completedFuture(((StatementStep.Done) step).response());
    }

    private <O> CompletionStage<CqlResponse> ask(StatementStep.Ask<O> ask, Deadline deadline) {
        deadline.check();
        if (!ask.isRead()) {
            deadline.onWriteSent();
        }
        CompletionStage<O> reply = AskPattern.ask(
                node, (ActorRef<O> replyTo) -> ask.request().apply(replyTo), ASK_TIMEOUT, system.scheduler());
        return reply.thenComposeAsync(
                outcome -> {
                    if (!ask.isRead()) {
                        deadline.onWriteAnswered();
                    }
                    return run(ask.resume(outcome), deadline);
                },
                deadline.queue());
    }

    CompletionStage<ReadOutcome> read(PartitionQuery query, ConsistencyLevel level) {
        return Stages.direct(AskPattern.<Node.Command, ReadOutcome>ask(
                node, replyTo -> new ClientCommand.Read(query, level, replyTo), ASK_TIMEOUT, system.scheduler()));
    }

    /** Starts a trace for a request. */
    RequestTrace trace(UUID session) {
        return new RequestTrace(session.toString(), state().node(), Clock.of(system));
    }

    void storeTrace(TracedRequest request) {
        node.tell(new ClientCommand.StoreTrace(request));
    }

    /** Fetches the node's current state, so that later statements see all schema changes that the node has applied. */
    CompletionStage<Node.State> refresh() {
        var before = state();
        CompletionStage<Node.State> reply = AskPattern.ask(node, Node.GetState::new, ASK_TIMEOUT, system.scheduler());
        return reply.thenApplyAsync(
                state -> {
                    preparer.updateState(before, state);
                    return state;
                },
                DIRECT_EXECUTOR);
    }

    /**
     * Like {@link #refresh}, but first lets the node fetch the schema changes that it has missed. Waits at most a second,
     * since a majority may be unreachable. Concurrent callers share one request.
     */
    synchronized CompletionStage<Node.State> catchUp() {
        if (catchUpRequest.isDone()) {
            // Proposing the unchanged schema makes the node compare it with the metadata log.
            var schema = state().schema();
            CompletionStage<SchemaOutcome> reply = AskPattern.ask(
                    node,
                    replyTo -> new Node.ChangeSchema(schema, schema, replyTo),
                    CATCH_UP_TIMEOUT,
                    system.scheduler());
            catchUpRequest = reply.handleAsync((outcome, timeout) -> true, DIRECT_EXECUTOR)
                    .toCompletableFuture();
        }
        return catchUpRequest.thenCompose(any -> refresh());
    }
}
