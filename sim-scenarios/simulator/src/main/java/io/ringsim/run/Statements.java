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
 * The client that sends the {@link CqlStep} steps of a run. {@link StatementChecks} checks each attempt.
 *
 * <p>Once the ring has settled, {@link #finish} verifies that the ring still works: it waits for the hints, writes to a
 * new table through every node, and reads every table through every node.
 */
final class Statements {

    /** The interval between the rows of one step. */
    private static final Duration ROW_INTERVAL = Duration.ofMillis(5);

    /** How long a step with {@code retryInterval} is repeated. */
    private static final Duration RETRYING_MAX = Duration.ofMinutes(2);

    private static final Duration HINT_DELIVERY_TIMEOUT = Duration.ofMinutes(5);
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
    private final List<MeasuredRequest> measuredRequests = new ArrayList<>();

    /** The start of each step that has not ended. */
    private final List<Duration> openSteps = new ArrayList<>();

    private int sentCount;
    private boolean hasEndedStep;
    private long lastTimestampMicros;

    /**
     * Creates the client.
     *
     * @param availability returns the checker that decides whether a request had to succeed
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
        this.checks = new StatementChecks(history, invariants, CqlStep.statementsOf(scenario.timeline()));
    }

    StatementChecks checks() {
        return checks;
    }

    /** Returns the requests of the steps that have ended. */
    List<MeasuredRequest> measuredRequests() {
        return List.copyOf(measuredRequests);
    }

    boolean isIdle() {
        return openSteps.isEmpty();
    }

    /** Returns the start of the oldest step that has not ended. */
    Optional<Duration> openSince() {
        return openSteps.stream().findFirst();
    }

    /** Returns whether a step has ended since the previous call. */
    boolean pollEndedSteps() {
        boolean hasEnded = hasEndedStep;
        hasEndedStep = false;
        return hasEnded;
    }

    /** Starts a step. Returns a supplier of the time at which the step has ended, which is empty until then. */
    Supplier<Optional<Duration>> start(CqlStep step, Optional<Duration> retryInterval) {
        int requestCount = Math.max(1, step.rows());
        var start = ring.now();
        var endTimes = new ArrayList<Duration>();
        Runnable onRowEnded = () -> {
            endTimes.add(ring.now());
            if (endTimes.size() == requestCount) {
                openSteps.remove(start);
                hasEndedStep = true;
            }
        };
        openSteps.add(start);
        invariants.onStatementsStarted();
        for (int row = 0; row < requestCount; row++) {
            int key = step.kind().changesRows() ? step.first() + row : StatementAttempt.ALL_KEYS;
            scheduleAfter(
                    ROW_INTERVAL.multipliedBy(row),
                    () -> sendWithRetries(step, key, retryInterval, ring.now(), /* retries= */ 0, onRowEnded));
        }
        return () -> endTimes.stream().skip(requestCount - 1).findFirst();
    }

    private void scheduleAfter(Duration delay, Runnable task) {
        ring.simulation().events().schedule(delay.toNanos(), task);
    }

    /**
     * Sends the statement of a step for one key. If the step has a retry interval, repeats the statement until it is
     * acknowledged or rejected as invalid, or until {@link #RETRYING_MAX} has passed.
     */
    private void sendWithRetries(
            CqlStep step, int key, Optional<Duration> retryInterval, Duration arrival, int retries, Runnable onEnded) {
        var table = new StatementAttempt.Table(
                step.table(), step.ownsKeyspace() ? Optional.of(replication()) : Optional.empty());
        send(step.kind(), table, key, step.node(), ConsistencyLevel.QUORUM, attempt -> {
            boolean isDecided = attempt.isAcknowledged() || attempt.response().status() == CqlReply.Status.INVALID;
            boolean canRetry = retryInterval.isPresent() && ring.now().compareTo(arrival.plus(RETRYING_MAX)) < 0;
            if (!isDecided && canRetry) {
                scheduleAfter(
                        retryInterval.orElseThrow(),
                        () -> sendWithRetries(step, key, retryInterval, arrival, retries + 1, onEnded));
            } else {
                measuredRequests.add(measure(step, attempt.response(), arrival, retries));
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
                /* content= */ Optional.empty(),
                /* staleness= */ Optional.empty(),
                /* canMissData= */ false,
                /* standsFor= */ 0);
    }

    /** Returns the replication of the scenario's first keyspace, as a CQL map. */
    private String replication() {
        var first = scenario.keyspaces().get(0).replication();
        return first.options().entrySet().stream()
                .map(option -> ", '" + option.getKey() + "': '" + option.getValue() + "'")
                .collect(Collectors.joining("", "{'class': '" + first.className() + "'", "}"));
    }

    /**
     * Sends one attempt of a statement. When it ends, records, checks and logs the attempt, and passes it to the
     * callback.
     */
    private void send(
            CqlStep.Kind kind,
            StatementAttempt.Table table,
            int key,
            NodeId via,
            ConsistencyLevel level,
            Consumer<StatementAttempt> callback) {
        long timestamp = nextTimestamp();
        history.rings().startWatching();
        var row = kind.changesRows()
                ? Optional.of(placeRow(table.id(), key, via, timestamp))
                : Optional.<StatementAttempt.Row>empty();
        row.ifPresent(written -> history.losses().track(written.partition()));
        sentCount++;
        // The end and the response are placeholders until the reply arrives.
        var attempt = new StatementAttempt(
                sentCount,
                kind,
                table,
                key,
                row,
                level,
                via,
                /* start= */ ring.now(),
                /* end= */ ring.now(),
                /* response= */ CqlReply.DONE);

        history.onSent(attempt);
        var tracked = availability.get().trackStepStatement(via, toRequest(attempt));
        queryAfterPrerequisite(attempt, timestamp, reply -> {
            var endedAttempt = attempt.withResponse(ring.now(), reply);
            history.add(endedAttempt);
            if (tracked.judgeAndReport(reply.outcome())) {
                checks.require(endedAttempt);
            }
            logEnd(endedAttempt);
            callback.accept(endedAttempt);
        });
    }

    /** Returns the time in microseconds, made strictly increasing as in a driver. */
    private long nextTimestamp() {
        long nowMicros = ChronoUnit.MICROS.between(
                Instant.EPOCH, ring.simulation().clock().instant());
        lastTimestampMicros = Math.max(lastTimestampMicros + 1, nowMicros);
        return lastTimestampMicros;
    }

    private void logEnd(StatementAttempt attempt) {
        CqlReply reply = attempt.response();
        boolean hasRows = attempt.kind() == CqlStep.Kind.READ && attempt.isAcknowledged();
        log.logStatement(new RunEvent.StatementEnded(
                attempt.end(),
                attempt.via(),
                attempt.start(),
                attempt.cql().replace("\"", ""),
                attempt.kind().changesRows() ? Optional.of(attempt.key()) : Optional.empty(),
                reply.status().name().toLowerCase(Locale.ROOT),
                hasRows ? Amounts.count(reply.rows().size(), "row") : reply.error()));
    }

    /**
     * Sends the statement that an attempt depends on, if any, and then the attempt itself. If the prerequisite fails,
     * its reply becomes the reply of the attempt.
     */
    private void queryAfterPrerequisite(StatementAttempt attempt, long timestamp, Consumer<CqlReply> callback) {
        NodeId via = attempt.via();
        var prerequisite = attempt.prerequisite();
        if (prerequisite.isEmpty()) {
            query(via, attempt.cql(), attempt.level(), timestamp, callback);
            return;
        }
        query(via, prerequisite.get(), attempt.level(), timestamp, reply -> {
            if (reply.status() == CqlReply.Status.OK) {
                query(via, attempt.cql(), attempt.level(), timestamp, callback);
            } else {
                callback.accept(reply);
            }
        });
    }

    /**
     * Returns a row with the replicas to which its coordinator sends it, according to the coordinator's view. If the
     * coordinator does not know the keyspace, a step creates it, with the replication of the scenario's first keyspace.
     */
    private StatementAttempt.Row placeRow(TableId table, int id, NodeId via, long timestamp) {
        var bytes = Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
        var key = Key.of(ring.design().partitioner(), bytes);
        var knowledge = ring.find(via).flatMap(ring::peekState).map(Node.State::knowledge);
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
                .map(view -> view.writeTargets(new Keyspace(table.keyspace(), replication), key.token()))
                .orElse(List.of());
        return new StatementAttempt.Row(new PartitionId(table, key), replication, sentTo, timestamp);
    }

    /**
     * Describes an attempt for the availability checker. TRUNCATE needs all nodes, whatever the client's consistency
     * level.
     */
    private CqlRequest toRequest(StatementAttempt attempt) {
        return new CqlRequest(
                attempt.cql(),
                typeOf(attempt.kind()),
                attempt.table().id(),
                attempt.row().stream().map(row -> row.partition().key()).toList(),
                attempt.kind() == CqlStep.Kind.TRUNCATE ? ConsistencyLevel.ALL : attempt.level(),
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
            workloads.connectionTo(coordinator.get()).send(cql, level, timestamp, CqlRequest.Paging.NONE, onReply);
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
        if (!awaitAndCheckDelivery(limits)) {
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

        // Creating the probe table may have completed an earlier schema change of unknown outcome, so the schemas need
        // time to agree again.
        if (limits.await(
                () -> MetadataChecks.checkSchemas(ring).violations().isEmpty(),
                POLL_INTERVAL,
                RingHealth.SETTLING_TIME)) {
            checks.checkSchemas();
        }
    }

    /** Waits for the hints, and checks that the writes have reached their replicas. Returns false if the run was stopped. */
    private boolean awaitAndCheckDelivery(RunLimits limits) {
        if (!limits.await(() -> ringHealth.isSettledSince(ring.now()), POLL_INTERVAL, HINT_DELIVERY_TIMEOUT)) {
            return false;
        }
        ring.deliverPending();
        checks.onSettled(ringHealth.isSettledSince(ring.now()));
        if (!limits.await(() -> checks.checkDelivery().violations().isEmpty(), POLL_INTERVAL, HINT_DELIVERY_TIMEOUT)) {
            return false;
        }
        invariants.report(Check.WRITES_REACH_REPLICAS, checks.checkDelivery());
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
                    attempt -> {});
        }
        awaitResponses(limits);
        if (!limits.runFor(RequestRules.SCHEMA_SPREADING)) {
            return false;
        }

        for (int key = 0; key < coordinators.size(); key++) {
            send(CqlStep.Kind.WRITE, table, key, coordinators.get(key), ConsistencyLevel.QUORUM, attempt -> {});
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
            send(CqlStep.Kind.READ, table, StatementAttempt.ALL_KEYS, via, level, attempt -> {});
        }
    }

    private void awaitResponses(RunLimits limits) {
        limits.await(() -> history.openStatements().isEmpty(), POLL_INTERVAL, clientTimeout.multipliedBy(2));
    }
}
