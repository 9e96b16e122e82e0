package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.MetadataChecks;
import io.ringsim.check.availability.AvailabilityChecker;
import io.ringsim.check.availability.RingHealth;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.check.statement.StatementChecks;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunHistory;
import io.ringsim.history.RunLog;
import io.ringsim.history.StatementAttempt;
import io.ringsim.node.Node;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.workload.CqlReply;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Workloads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The client that sends the {@link CqlStep} steps of a run. {@link StatementChecks} judges its attempts. Once the ring has settled,
 * it waits for the hints, writes to a new table through every node, and reads every table through every node.
 */
final class Statements {

    /** The interval between the rows of one step. */
    private static final Duration ROW_INTERVAL = Duration.ofMillis(5);

    /** How long a step with {@code retry} is repeated. */
    private static final Duration RETRYING_MAX = Duration.ofMinutes(2);

    private static final Duration HINTS_MAX = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The table that proves that the settled ring accepts schema changes and writes. Steps cannot choose this name. */
    private static final String PROBE = "Probe";

    private final Scenario scenario;
    private final Duration clientTimeout;
    private final RunningRing ring;
    private final RunHistory history;
    private final Workloads workloads;
    private final StatementChecks checks;
    private final RunLog log;
    private final InvariantChecks invariants;
    private final RingHealth ringHealth;
    private final Supplier<AvailabilityChecker> availability;
    private final List<MeasuredRequest> measured = new ArrayList<>();

    private int sent;
    private int openSteps;
    private boolean hasEndedStep;
    private long lastTimestamp;

    /**
     * Creates the client.
     *
     * @param availability returns the judge of whether a request had to succeed
     */
    Statements(
            Scenario scenario,
            RunningRing ring,
            RunHistory history,
            Workloads workloads,
            RunLog log,
            InvariantChecks invariants,
            RingHealth ringHealth,
            Supplier<AvailabilityChecker> availability) {
        this.ringHealth = ringHealth;
        this.availability = availability;
        this.scenario = scenario;
        this.clientTimeout = scenario.clientTimeout();
        this.history = history;
        this.workloads = workloads;
        this.ring = ring;
        this.log = log;
        this.invariants = invariants;
        this.checks = new StatementChecks(history, invariants);
    }

    StatementChecks checks() {
        return checks;
    }

    /** Returns the requests of the steps that have ended. */
    List<MeasuredRequest> measured() {
        return List.copyOf(measured);
    }

    boolean isIdle() {
        return openSteps == 0;
    }

    /** Returns whether a step has ended since the previous call. */
    boolean poll() {
        boolean ended = hasEndedStep;
        hasEndedStep = false;
        return ended;
    }

    /** Starts a step, and returns the time at which it has ended; empty until then. */
    Supplier<Optional<Duration>> start(CqlStep step, Optional<Duration> retry) {
        int requests = Math.max(1, step.rows());
        var ends = new ArrayList<Duration>();
        Runnable ended = () -> {
            ends.add(ring.now());
            if (ends.size() == requests) {
                openSteps--;
                hasEndedStep = true;
            }
        };
        openSteps++;
        invariants.statementsStarted();
        for (int row = 0; row < requests; row++) {
            int key = step.kind().changesRows() ? step.first() + row : StatementAttempt.ALL_KEYS;
            after(ROW_INTERVAL.multipliedBy(row), () -> attempt(step, key, retry, ring.now(), 0, ended));
        }
        return () -> ends.stream().skip(requests - 1).findFirst();
    }

    private void after(Duration delay, Runnable task) {
        ring.simulation().events().schedule(delay.toNanos(), task);
    }

    private void attempt(
            CqlStep step, int key, Optional<Duration> retry, Duration arrival, int retries, Runnable ended) {
        var table = new StatementAttempt.Table(
                step.table(), Optional.of(replication()).filter(any -> step.ownsKeyspace()));
        send(step.kind(), table, key, step.node(), ConsistencyLevel.QUORUM, call -> {
            boolean isDecided = call.isAcknowledged() || call.response().status() == CqlReply.Status.INVALID;
            if (!isDecided && retry.isPresent() && ring.now().compareTo(arrival.plus(RETRYING_MAX)) < 0) {
                after(retry.get(), () -> attempt(step, key, retry, arrival, retries + 1, ended));
                return;
            }
            measured.add(new MeasuredRequest(
                    CqlStep.WORKLOAD,
                    typeOf(step.kind()),
                    ConsistencyLevel.QUORUM,
                    ring.find(step.node())
                            .map(node -> node.location().datacenter())
                            .orElse("none"),
                    arrival,
                    ring.now(),
                    retries,
                    call.response().errorKind(),
                    Optional.empty(),
                    Optional.empty(),
                    0));
            ended.run();
        });
    }

    /** Returns the replication of the scenario's first keyspace, as a CQL map. */
    private String replication() {
        var first = scenario.keyspaces().get(0).replication();
        return first.options().entrySet().stream()
                .map(option -> ", '" + option.getKey() + "': '" + option.getValue() + "'")
                .collect(Collectors.joining("", "{'class': '" + first.className() + "'", "}"));
    }

    private void send(
            CqlStep.Kind kind,
            StatementAttempt.Table table,
            int key,
            NodeId via,
            ConsistencyLevel level,
            Consumer<StatementAttempt> callback) {
        long timestamp = Math.max(
                lastTimestamp + 1,
                ChronoUnit.MICROS.between(
                        Instant.EPOCH, ring.simulation().clock().instant()));
        lastTimestamp = timestamp;
        history.rings().watch();
        var row = kind.changesRows()
                ? Optional.of(row(table.id(), key, via, timestamp))
                : Optional.<StatementAttempt.Row>empty();
        row.ifPresent(written -> history.losses().track(written.partition()));
        var call =
                new StatementAttempt(++sent, kind, table, key, row, level, via, ring.now(), ring.now(), CqlReply.DONE);
        var isRequired = availability.get().requirement(via, request(call));
        Consumer<CqlReply> end = reply -> {
            var ended = call.ended(ring.now(), reply);
            history.add(ended);
            if (isRequired.test(reply.outcome())) {
                checks.require(ended);
            }
            log.statementEnded(new RunEvent.StatementEnded(
                    ended.end(),
                    via,
                    ended.start(),
                    ended.cql().replace("\"", ""),
                    Optional.of(key).filter(any -> kind.changesRows()),
                    reply.status().name().toLowerCase(Locale.ROOT),
                    kind == CqlStep.Kind.READ && ended.isAcknowledged()
                            ? Amounts.count(reply.rows().size(), "row")
                            : reply.error()));
            callback.accept(ended);
        };
        call.prerequisite()
                .ifPresentOrElse(
                        first -> query(via, first, level, timestamp, reply -> {
                            if (reply.status() == CqlReply.Status.OK) {
                                query(via, call.cql(), level, timestamp, end);
                            } else {
                                end.accept(reply);
                            }
                        }),
                        () -> query(via, call.cql(), level, timestamp, end));
    }

    /** Places a row by what its coordinator knows. A keyspace that a step creates is replicated like the first one. */
    private StatementAttempt.Row row(TableId table, int id, NodeId via, long timestamp) {
        var bytes = Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
        var key = Key.of(ring.design().partitioner(), bytes);
        var knowledge = ring.find(via).flatMap(ring::peek).map(Node.State::knowledge);
        var replication = knowledge
                .map(RingKnowledge::keyspaces)
                .orElse(ring.design().keyspaces())
                .stream()
                .filter(keyspace -> keyspace.name().equals(table.keyspace()))
                .map(Keyspace::replication)
                .findFirst()
                .orElse(ring.design().keyspaces().get(0).replication());
        var sentTo = knowledge
                .map(RingKnowledge::view)
                .filter(view -> view.ring().size() > 0)
                .map(view -> view.writeTargets(replication, key.token()))
                .orElse(List.of());
        return new StatementAttempt.Row(new PartitionId(table, key), replication, sentTo, timestamp);
    }

    /** Describes a call for the judge of availability. TRUNCATE needs all nodes, whatever the client's level. */
    private CqlRequest request(StatementAttempt call) {
        return new CqlRequest(
                call.cql(),
                typeOf(call.kind()),
                call.table().id(),
                call.row().stream().map(row -> row.partition().key()).toList(),
                call.kind() == CqlStep.Kind.TRUNCATE ? ConsistencyLevel.ALL : call.level(),
                CqlRequest.Paging.NONE);
    }

    private static RequestType typeOf(CqlStep.Kind kind) {
        if (kind.changesTable()) {
            return RequestType.SCHEMA;
        }
        return kind.changesRows() ? RequestType.WRITE : RequestType.SCAN;
    }

    /** Sends a statement, and calls back exactly once. */
    private void query(NodeId via, String cql, ConsistencyLevel level, long timestamp, Consumer<CqlReply> callback) {
        var reply = new CompletableFuture<CqlReply>();
        ring.find(via)
                .filter(RunningNode::isRunning)
                .ifPresentOrElse(
                        node -> workloads
                                .cql(node)
                                .send(
                                        cql,
                                        level,
                                        timestamp,
                                        CqlRequest.Paging.NONE,
                                        first -> end(reply, first, callback)),
                        () -> end(reply, CqlReply.notSent(via + " is not running"), callback));
        after(
                clientTimeout,
                () -> end(
                        reply,
                        CqlReply.failed(
                                CqlReply.Status.UNKNOWN,
                                MeasuredRequest.CLIENT_TIMEOUT,
                                "no response before the client's timeout"),
                        callback));
    }

    private static void end(CompletableFuture<CqlReply> first, CqlReply reply, Consumer<CqlReply> callback) {
        if (first.complete(reply)) {
            callback.accept(reply);
        }
    }

    private boolean areAllRunning() {
        return ring.nodes().stream().noneMatch(node -> node.ownsTokens() && !node.isRunning());
    }

    /** Makes the last requests to a settled ring without faults. */
    void finish(RunLimits limits) {
        if ((history.statements().isEmpty() && !scenario.ring().hosting().isFounding())
                || scenario.keyspaces().isEmpty()) {
            return;
        }
        if (!limits.await(() -> ringHealth.isSettledSince(ring.now()), POLL_INTERVAL, HINTS_MAX)) {
            return;
        }
        ring.deliverPending();
        checks.settled(ringHealth.isSettledSince(ring.now()));
        if (!limits.await(() -> checks.delivery().violations().isEmpty(), POLL_INTERVAL, HINTS_MAX)) {
            return;
        }
        invariants.report(Check.WRITES_REACH_REPLICAS, checks.delivery());
        var nodes = ring.nodes().stream()
                .filter(node -> node.acceptsClients() && node.isPresent())
                .map(RunningNode::id)
                .toList();
        var probe = new StatementAttempt.Table(
                new TableId(scenario.keyspaces().get(0).name(), PROBE), Optional.empty());
        nodes.stream()
                .limit(1)
                .forEach(node -> send(
                        CqlStep.Kind.CREATE,
                        probe,
                        StatementAttempt.ALL_KEYS,
                        node,
                        ConsistencyLevel.QUORUM,
                        call -> {}));
        awaitResponses(limits);
        if (!limits.runFor(RequestRules.SCHEMA_SPREADING)) {
            return;
        }
        nodes.forEach(node ->
                send(CqlStep.Kind.WRITE, probe, nodes.indexOf(node), node, ConsistencyLevel.QUORUM, call -> {}));
        awaitResponses(limits);
        var tables = history.statements().stream()
                .map(StatementAttempt::table)
                .distinct()
                .toList();
        nodes.forEach(node -> tables.forEach(table ->
                send(CqlStep.Kind.READ, table, StatementAttempt.ALL_KEYS, node, ConsistencyLevel.QUORUM, call -> {})));
        awaitResponses(limits);
        nodes.stream()
                .limit(areAllRunning() ? 1 : 0)
                .forEach(node -> tables.forEach(table -> send(
                        CqlStep.Kind.READ, table, StatementAttempt.ALL_KEYS, node, ConsistencyLevel.ALL, call -> {})));
        awaitResponses(limits);
        // The last schema change may have completed an earlier one of unknown outcome.
        if (limits.await(
                () -> MetadataChecks.schemas(ring).violations().isEmpty(), POLL_INTERVAL, RingHealth.SETTLING)) {

            checks.checkSchemas();
        }
    }

    private void awaitResponses(RunLimits limits) {
        limits.await(() -> history.statements().size() == sent, POLL_INTERVAL, clientTimeout.multipliedBy(2));
    }
}
