package io.ringsim.run;

import io.ringsim.check.statement.StepWrites;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.cql.server.StatementPreparer;
import io.ringsim.cql.server.TimestampGenerator;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.history.OperationLog;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.ExpectedResult;
import io.ringsim.scenario.Step;
import io.ringsim.sim.CqlResult;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client that runs the statements of {@code cql} steps and of the steps with a {@code key}. It logs their results,
 * and compares them with what the steps expect.
 */
final class StepClient {
    private static final int CQL_PORT = 9042;

    /** The Java driver's {@code advanced.control-connection.schema-agreement.timeout}. */
    private static final Duration SCHEMA_AGREEMENT_TIMEOUT = Duration.ofSeconds(10);

    private final RunningRing ring;
    private final Duration timeout;
    private final RunSchedule schedule;
    private final RunListener listener;
    private final StepWrites writes;
    private final OperationLog operations;
    private final TimestampGenerator timestamps;

    private final List<Execution> executions = new ArrayList<>();
    private final List<Execution> openExecutions = new ArrayList<>();
    private int keyedRequestCount;

    StepClient(
            RunningRing ring,
            RunSchedule schedule,
            RunListener listener,
            Duration timeout,
            StepWrites writes,
            OperationLog operations) {
        this.operations = operations;
        this.ring = ring;
        this.timeout = timeout;
        this.schedule = schedule;
        this.listener = listener;
        this.writes = writes;
        var simulation = ring.simulation();
        this.timestamps = new TimestampGenerator(
                simulation.clock(), simulation.randomness().fork("steps"));
    }

    /** Adds the keys that steps name to those of the ring, so that a trace can select them. */
    void addKeysOf(List<Step> timeline) {
        for (var step : timeline) {
            if (step.action() instanceof ClientStep.Send send) {
                var key = Key.of(ring.design().partitioner(), Bytes.utf8(send.key()));
                ring.addClientPartitions(List.of(new PartitionId(send.table(), key)));
            }
        }
    }

    /** Starts the statements of a step. The other client steps send nothing, and end at once. */
    StepProgress start(ClientStep step) {
        var now = ring.now();
        if (!(step instanceof ClientStep.Request request)) {
            return () -> Optional.of(now);
        }
        var execution = new Execution(request);
        executions.add(execution);
        openExecutions.add(execution);
        execution.send();
        execution.poll();
        return () -> execution.endedAt;
    }

    /** Handles the responses that have arrived, and returns whether a step has ended. */
    boolean pollResponses() {
        int openBefore = openExecutions.size();
        if (openBefore > 0) {
            List.copyOf(openExecutions).forEach(Execution::poll);
        }
        return openExecutions.size() < openBefore;
    }

    /** Returns a supplier of the result of the step that has started last, which is empty until that step has ended. */
    Supplier<Optional<CqlResult>> resultOfLastStep() {
        var execution = executions.get(executions.size() - 1);
        return () -> execution.endedAt.flatMap(any -> execution.result);
    }

    /** Returns the result of each step that states an expectation, or whose statement has failed unexpectedly. */
    List<RunResult.ExpectationRun> expectations(Optional<String> earlyEnd) {
        return executions.stream()
                .filter(execution -> execution.mismatch.isPresent() || execution.cql.statesExpectation())
                .map(execution -> RunResult.ExpectationRun.of(execution.finding(), earlyEnd))
                .toList();
    }

    private ExecutionOptions options(ConsistencyLevel level) {
        return new ExecutionOptions(
                /* values= */ List.of(),
                ConsistencyCodes.codeOf(level),
                ConsistencyCodes.codeOf(level.isLocal() ? ConsistencyLevel.LOCAL_SERIAL : ConsistencyLevel.SERIAL),
                /* pageSize= */ Integer.MAX_VALUE,
                /* pagingState= */ Optional.empty(),
                /* timestamp= */ Optional.of(timestamps.micros()),
                timestamps,
                /* login= */ Optional.empty(),
                ring.settings().requests().tombstoneFailureThreshold());
    }

    /** Returns the address that the system tables show. They list only the nodes that have one. */
    private Optional<InetSocketAddress> addressOf(NodeId id) {
        int number = ring.nodes().stream().map(RunningNode::id).toList().indexOf(id) + 1;
        var invented = new InetSocketAddress("127.0." + number / 256 + "." + number % 256, CQL_PORT);
        return ring.find(id).map(node -> node.cqlAddress().orElse(invented));
    }

    private boolean doSchemasAgree() {
        var versions = ring.nodes().stream()
                .filter(RunningNode::isServing)
                .flatMap(node -> ring.peekState(node).stream())
                .map(state -> state.schema().entries());
        return versions.distinct().count() <= 1;
    }

    /** Describes the outcome of a step with a key by the replicas that responded. */
    private static String describe(StepStatement.Ended end) {
        var outcome = end.outcome().orElse(end.result().message());
        if (outcome instanceof WriteOutcome.Written written) {
            return written.replicas().isEmpty()
                    ? "stored as a hint"
                    : "acknowledged by " + formatNames(written.replicas());
        } else if (outcome instanceof ReadOutcome.Found found) {
            var value = end.result().rows().stream().map(row -> "'" + row.get(0) + "'");
            return value.findFirst().orElse("no value") + " from " + formatNames(found.replicas());
        }
        return outcome.toString();
    }

    private static String formatNames(List<NodeId> nodes) {
        return String.join(", ", nodes.stream().map(NodeId::value).toList());
    }

    /** The statements of one step. Each is sent when the previous one has ended as expected. */
    private final class Execution {
        private final ClientStep.Request step;
        private final ClientStep.Cql cql;
        private final int request;

        private int number;
        private Duration sentAt = Duration.ZERO;
        private @Nullable StatementPreparer preparer;
        private @Nullable StepStatement statement;

        /** The time until which the step waits for schema agreement, as a driver does. */
        private Optional<Duration> agreementDeadline = Optional.empty();

        private Optional<CqlResult> result = Optional.empty();
        private Optional<String> mismatch = Optional.empty();
        private Optional<Duration> endedAt = Optional.empty();

        Execution(ClientStep.Request step) {
            this.step = step;
            this.cql = step.toCql();
            this.number = cql.first();
            if (step instanceof ClientStep.Send send) {
                keyedRequestCount++;
                listener.onEvent(new RunEvent.RequestSent(
                        ring.now(), send.node(), keyedRequestCount, send.name(), send.key(), send.text()));
            }
            this.request = keyedRequestCount;
        }

        private String text() {
            return ClientStep.Cql.bind(cql.statement(), number);
        }

        private void send() {
            sentAt = ring.now();
            int sentNumber = number;
            schedule.scheduleAt(sentAt.plus(timeout), () -> {
                if (number == sentNumber && statement != null) {
                    fail("client_timeout", "client timeout: " + cql.node() + " did not respond");
                    poll();
                }
            });
            var node = ring.find(cql.node()).filter(this::canConnectTo);
            var state = node.flatMap(ring::peekState);
            if (state.isEmpty()) {
                boolean isRunning =
                        ring.find(cql.node()).filter(RunningNode::isRunning).isPresent();
                fail(
                        "no_connection",
                        "connection refused: " + cql.node() + (isRunning ? " serves no clients" : " is not running"));
                return;
            }
            var current = preparer == null
                    ? new StatementPreparer(new CqlClusterInfo("RingSim", StepClient.this::addressOf), state.get())
                    : preparer;
            current.updateState(state.get());
            preparer = current;
            statement = new StepStatement(
                    node.orElseThrow(),
                    cql.level(),
                    writes,
                    () -> current.prepare(text(), Optional.empty()).execute(options(cql.level())));
        }

        /** A step with a key does not wait for the CQL port, which a member in write survey mode never opens. */
        private boolean canConnectTo(RunningNode node) {
            return step instanceof ClientStep.Send
                    ? node.isRunning() && !node.isMemberInSurvey()
                    : node.acceptsClients();
        }

        private void fail(String error, String message) {
            onEnded(StepStatement.Ended.failed(error, message, Optional.empty()));
        }

        private void poll() {
            while (endedAt.isEmpty() && isStatementOver()) {
                if (number < cql.last() && mismatch.isEmpty()) {
                    number++;
                    send();
                } else {
                    endedAt = Optional.of(ring.now());
                    openExecutions.remove(this);
                }
            }
        }

        private boolean isStatementOver() {
            if (statement != null) {
                statement.poll().ifPresent(this::onEnded);
            }
            return statement == null
                    && (agreementDeadline
                                    .filter(time -> time.compareTo(ring.now()) > 0)
                                    .isEmpty()
                            || doSchemasAgree());
        }

        private void onEnded(StepStatement.Ended end) {
            var error = end.result().error();
            if (statement != null && statement.changesSchema() && error.isEmpty()) {
                ring.peekState(ring.node(cql.node())).ifPresent(state -> operations.onKeyspaces(state.keyspaces()));
                agreementDeadline = Optional.of(ring.now().plus(SCHEMA_AGREEMENT_TIMEOUT));
                schedule.scheduleAt(agreementDeadline.get(), this::poll);
            }
            statement = null;
            result = Optional.of(end.result());
            mismatch = cql.expected().findMismatch(end.result(), end.values(), number);
            if (step instanceof ClientStep.Send) {
                listener.onEvent(
                        new RunEvent.RequestEnded(ring.now(), cql.node(), request, error.isEmpty(), describe(end)));
            } else if (number == cql.last() || mismatch.isPresent()) {
                var details = new ArrayList<>(end.result().warnings());
                if (!end.result().columns().isEmpty()) {
                    details.add(0, Amounts.count(end.values().size(), "row"));
                }
                var detail = error.isPresent() ? end.result().message() : String.join("; ", details);
                listener.onEvent(new RunEvent.StatementEnded(
                        ring.now(), cql.node(), sentAt, text(), Optional.empty(), error.orElse("ok"), detail));
            }
        }

        private Expectation.Finding finding() {
            var request = step instanceof ClientStep.Send send ? send.text() : cql.statement();
            var name = request + " on " + cql.node()
                    + (cql.expected().equals(ExpectedResult.SUCCESS)
                            ? " succeeds"
                            : " has " + cql.expected().toYaml());
            var subject = cql.first() == cql.last() ? "it " : "with i = " + number + ", it ";
            boolean isOpen = endedAt.isEmpty() && mismatch.isEmpty();
            var detail = mismatch.map(subject::concat).orElse(isOpen ? "it has not ended" : "");
            return new Expectation.Finding(name, !isOpen && mismatch.isEmpty(), isOpen, detail)
                    .withDecisionTime(endedAt);
        }
    }
}
