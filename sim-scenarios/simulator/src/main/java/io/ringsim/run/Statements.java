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
    private static final String PROBE_TABLE = "Probe";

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

    private int sentCount;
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
        Runnable onRowEnded = () -> {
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
            scheduleAfter(ROW_INTERVAL.multipliedBy(row), () -> attempt(step, key, retry, ring.now(), 0, onRowEnded));
        }
        return () -> ends.stream().skip(requests - 1).findFirst();
    }

    private void scheduleAfter(Duration delay, Runnable task) {
        ring.simulation().events().schedule(delay.toNanos(), task);
    }

    private void attempt(
            CqlStep step, int key, Optional<Duration> retry, Duration arrival, int retries, Runnable onEnded) {
        var table = new StatementAttempt.Table(
                step.table(), Optional.of(replication()).filter(any -> step.ownsKeyspace()));
        send(step.kind(), table, key, step.node(), ConsistencyLevel.QUORUM, call -> {
            boolean isDecided = call.isAcknowledged() || call.response().status() == CqlReply.Status.INVALID;
            boolean canRetry = retry.isPresent() && ring.now().compareTo(arrival.plus(RETRYING_MAX)) < 0;
            if (!isDecided && canRetry) {
                scheduleAfter(retry.orElseThrow(), () -> attempt(step, key, retry, arrival, retries + 1, onEnded));
            } else {
                measured.add(measure(step, call.response(), arrival, retries));
                onEnded.run();
            }
        });
    }

    private MeasuredRequest measure(CqlStep step, CqlReply response, Duration arrival, int retries) {
        String datacenter =
                ring.find(step.node()).map(node -> node.location().datacenter()).orElse("none");
        return new MeasuredRequest(
                CqlStep.WORKLOAD,
                typeOf(step.kind()),
                ConsistencyLevel.QUORUM,
                datacenter,
                arrival,
                ring.now(),
                retries,
                response.errorKind(),
                Optional.empty(),
                Optional.empty(),
                0);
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
        long timestamp = nextTimestamp();
        history.rings().watch();
        var row = kind.changesRows()
                ? Optional.of(row(table.id(), key, via, timestamp))
                : Optional.<StatementAttempt.Row>empty();
        row.ifPresent(written -> history.losses().track(written.partition()));
        sentCount++;
        var call = new StatementAttempt(
                sentCount, kind, table, key, row, level, via, ring.now(), ring.now(), CqlReply.DONE);

        var mustSucceed = availability.get().requirement(via, request(call));
        queryAfterPrerequisite(call, timestamp, reply -> {
            var endedCall = call.ended(ring.now(), reply);
            history.add(endedCall);
            if (mustSucceed.test(reply.outcome())) {
                checks.require(endedCall);
            }
            logEnd(endedCall);
            callback.accept(endedCall);
        });
    }

    /** Returns the time in microseconds, made strictly increasing as in a driver. */
    private long nextTimestamp() {
        long nowMicros = ChronoUnit.MICROS.between(
                Instant.EPOCH, ring.simulation().clock().instant());
        lastTimestamp = Math.max(lastTimestamp + 1, nowMicros);
        return lastTimestamp;
    }

    private void logEnd(StatementAttempt call) {
        CqlReply reply = call.response();
        boolean hasRows = call.kind() == CqlStep.Kind.READ && call.isAcknowledged();
        log.statementEnded(new RunEvent.StatementEnded(
                call.end(),
                call.via(),
                call.start(),
                call.cql().replace("\"", ""),
                Optional.of(call.key()).filter(any -> call.kind().changesRows()),
                reply.status().name().toLowerCase(Locale.ROOT),
                hasRows ? Amounts.count(reply.rows().size(), "row") : reply.error()));
    }

    /** Sends the statement that a call depends on, if any, and then the call. A failed prerequisite is the call's reply. */
    private void queryAfterPrerequisite(StatementAttempt call, long timestamp, Consumer<CqlReply> callback) {
        NodeId via = call.via();
        var prerequisite = call.prerequisite();
        if (prerequisite.isEmpty()) {
            query(via, call.cql(), call.level(), timestamp, callback);
            return;
        }
        query(via, prerequisite.get(), call.level(), timestamp, reply -> {
            if (reply.status() == CqlReply.Status.OK) {
                query(via, call.cql(), call.level(), timestamp, callback);
            } else {
                callback.accept(reply);
            }
        });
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
        var firstReply = new CompletableFuture<CqlReply>();
        Consumer<CqlReply> onReply = reply -> {
            if (firstReply.complete(reply)) {
                callback.accept(reply);
            }
        };

        var coordinator = ring.find(via).filter(RunningNode::isRunning);
        if (coordinator.isPresent()) {
            workloads.cql(coordinator.get()).send(cql, level, timestamp, CqlRequest.Paging.NONE, onReply);
        } else {
            onReply.accept(CqlReply.notSent(via + " is not running"));
        }
        scheduleAfter(
                clientTimeout,
                () -> onReply.accept(CqlReply.failed(
                        CqlReply.Status.UNKNOWN,
                        MeasuredRequest.CLIENT_TIMEOUT,
                        "no response before the client's timeout")));
    }

    private boolean areAllRunning() {
        return ring.nodes().stream().noneMatch(node -> node.ownsTokens() && !node.isRunning());
    }

    /** Makes the last requests to a settled ring without faults. */
    void finish(RunLimits limits) {
        boolean needsFinalRequests =
                !history.statements().isEmpty() || scenario.ring().hosting().isFounding();
        if (!needsFinalRequests || scenario.keyspaces().isEmpty()) {
            return;
        }
        if (!checkDelivery(limits)) {
            return;
        }

        var coordinators = ring.nodes().stream()
                .filter(node -> node.acceptsClients() && node.isPresent())
                .map(RunningNode::id)
                .toList();
        if (!writeProbeTable(coordinators, limits)) {
            return;
        }
        readAllTables(coordinators, limits);

        // The last schema change may have completed an earlier one of unknown outcome.
        if (limits.await(
                () -> MetadataChecks.schemas(ring).violations().isEmpty(), POLL_INTERVAL, RingHealth.SETTLING)) {
            checks.checkSchemas();
        }
    }

    /** Waits for the hints, and checks that the writes have reached their replicas. Returns false if the run was stopped. */
    private boolean checkDelivery(RunLimits limits) {
        if (!limits.await(() -> ringHealth.isSettledSince(ring.now()), POLL_INTERVAL, HINTS_MAX)) {
            return false;
        }
        ring.deliverPending();
        checks.settled(ringHealth.isSettledSince(ring.now()));
        if (!limits.await(() -> checks.delivery().violations().isEmpty(), POLL_INTERVAL, HINTS_MAX)) {
            return false;
        }
        invariants.report(Check.WRITES_REACH_REPLICAS, checks.delivery());
        return true;
    }

    /** Creates a table, and writes one row through each coordinator. Returns false if the run was stopped before the writes. */
    private boolean writeProbeTable(List<NodeId> coordinators, RunLimits limits) {
        var table = new StatementAttempt.Table(
                new TableId(scenario.keyspaces().get(0).name(), PROBE_TABLE), Optional.empty());
        if (!coordinators.isEmpty()) {
            send(
                    CqlStep.Kind.CREATE,
                    table,
                    StatementAttempt.ALL_KEYS,
                    coordinators.get(0),
                    ConsistencyLevel.QUORUM,
                    call -> {});
        }
        awaitResponses(limits);
        if (!limits.runFor(RequestRules.SCHEMA_SPREADING)) {
            return false;
        }

        for (int key = 0; key < coordinators.size(); key++) {
            send(CqlStep.Kind.WRITE, table, key, coordinators.get(key), ConsistencyLevel.QUORUM, call -> {});
        }
        awaitResponses(limits);
        return true;
    }

    /** Reads every table at QUORUM through each coordinator, and then once at ALL if all members are running. */
    private void readAllTables(List<NodeId> coordinators, RunLimits limits) {
        var tables = history.statements().stream()
                .map(StatementAttempt::table)
                .distinct()
                .toList();
        coordinators.forEach(coordinator -> read(tables, coordinator, ConsistencyLevel.QUORUM));
        awaitResponses(limits);

        if (!coordinators.isEmpty() && areAllRunning()) {
            read(tables, coordinators.get(0), ConsistencyLevel.ALL);
        }
        awaitResponses(limits);
    }

    private void read(List<StatementAttempt.Table> tables, NodeId via, ConsistencyLevel level) {
        for (var table : tables) {
            send(CqlStep.Kind.READ, table, StatementAttempt.ALL_KEYS, via, level, call -> {});
        }
    }

    private void awaitResponses(RunLimits limits) {
        limits.await(() -> history.statements().size() == sentCount, POLL_INTERVAL, clientTimeout.multipliedBy(2));
    }
}
