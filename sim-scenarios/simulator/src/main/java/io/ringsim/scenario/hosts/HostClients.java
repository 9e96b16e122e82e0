package io.ringsim.scenario.hosts;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.scenario.HostStep.Statement;
import io.ringsim.scenario.HostStep.Statement.Kind;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.hosts.Response.Status;
import io.ringsim.sim.LibraryConfig;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The CQL clients of a run. They run on a machine of their own, which reaches all hosts even during a partition, and
 * they record every request and response.
 */
final class HostClients {
    /** Longer than the timeouts of a node's reads and writes, like the default timeout of most drivers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    /** The interval between the rows of one step. */
    private static final Duration ROW_INTERVAL = Duration.ofMillis(5);

    /** How long a step with {@code retry} is repeated. */
    private static final Duration RETRYING_MAX = Duration.ofMinutes(2);

    /**
     * A write or delete, with the facts that the check of hints needs.
     *
     * @param timestamp the write timestamp, in microseconds
     * @param replicas the replicas of the row in the coordinator's view, when the request was sent
     */
    record Mutation(Call call, long timestamp, List<NodeId> replicas) {}

    private final Simulation simulation;
    private final Agenda agenda;
    private final Fleet fleet;
    private final HostsLog log;
    private final ActorSystem<Void> system;
    private final Randomness random;
    private final SortedMap<NodeId, SimulatedCqlClient> connections = new TreeMap<>();

    /** The incarnation of the host to which each connection was opened. */
    private final SortedMap<NodeId, Integer> incarnations = new TreeMap<>();

    private final List<Call> calls = new ArrayList<>();
    private final List<Mutation> mutations = new ArrayList<>();

    /** The tables that a step has created, or may have created, and that no step has dropped since. */
    private final SortedSet<String> created = new TreeSet<>();

    /** The numbers of the random calls that failed while their table did not exist. */
    private final BitSet withoutTable = new BitSet();

    private int sent;
    private long lastTimestamp;

    HostClients(Simulation simulation, Agenda agenda, Fleet fleet, HostsLog log) {
        this.simulation = simulation;
        this.agenda = agenda;
        this.fleet = fleet;
        this.log = log;
        this.random = simulation.randomness().fork("clients");
        var config = ConfigFactory.parseString(
                "akka.actor.provider = local, akka.loglevel = OFF, akka.remote.artery.canonical.hostname = \"10.0.1.1\","
                        + " akka.stream.materializer.io.tcp.coalesce-writes = 0");
        this.system = simulation.start("clients", Behaviors.empty(), config.withFallback(LibraryConfig.DEFAULTS));
    }

    /** Returns the calls that have ended, in that order. */
    List<Call> calls() {
        return List.copyOf(calls);
    }

    List<Mutation> mutations() {
        return List.copyOf(mutations);
    }

    boolean failedWithoutTable(Call call) {
        return withoutTable.get(call.number());
    }

    boolean isIdle() {
        return calls.size() == sent;
    }

    void tick() {
        connections.values().forEach(connection -> connection.expire(agenda.now()));
    }

    /** Starts a step of the timeline, and returns the test of whether all its requests have ended. */
    BooleanSupplier run(Statement step, Optional<Duration> retry) {
        var ended = new ArrayList<Call>();
        if (!step.kind().changesRows()) {
            attempt(step, retry, agenda.now(), 0, ended::add);
        }
        for (int row = 0; row < step.rows(); row++) {
            int key = step.first() + row;
            agenda.after(
                    ROW_INTERVAL.multipliedBy(row),
                    () -> sendMeasured(step.kind(), step.table(), key, step.via(), ended::add));
        }
        return () -> ended.size() >= Math.max(1, step.rows());
    }

    private void attempt(Statement step, Optional<Duration> retry, Duration arrival, int retries, Consumer<Call> then) {
        send(step.kind(), step.table(), Call.ALL_KEYS, step.via(), CqlFrames.QUORUM, call -> {
            if (step.kind() == Kind.CREATE && call.response().status() != Status.REJECTED) {
                created.add(step.table());
            } else if (step.kind() == Kind.DROP && call.isAcknowledged()) {
                created.remove(step.table());
            }
            boolean isDecided = call.isAcknowledged() || call.response().status() == Status.INVALID;
            if (!isDecided && retry.isPresent() && agenda.now().compareTo(arrival.plus(RETRYING_MAX)) < 0) {
                agenda.after(retry.get(), () -> attempt(step, retry, arrival, retries + 1, then));
            } else {
                measure(
                        step.kind(),
                        Call.ALL_KEYS,
                        arrival,
                        retries,
                        call.response().errorKind());
                then.accept(call);
            }
        });
    }

    /**
     * Sends a random request, and schedules the next one. A request to a table that does not exist is sent for the
     * checks, but not measured, because its failure is no outage.
     */
    void runRandomly(HostsSpec.Clients settings, List<String> tables) {
        var nodes = fleet.hosts().stream()
                .filter(Host::isRunning)
                .flatMap(host -> host.nodes().stream())
                .toList();

        int percent = random.nextInt(100);
        var kind = percent < 55 ? Kind.WRITE : percent < 70 ? Kind.DELETE : Kind.READ;
        int key = percent < 98 ? random.nextInt(settings.keys()) : Call.ALL_KEYS;
        if (!nodes.isEmpty()) {
            String table = random.pick(tables);
            if (created.contains(table)) {
                sendMeasured(kind, table, key, random.pick(nodes), call -> {});
            } else {
                send(
                        kind,
                        table,
                        key,
                        random.pick(nodes),
                        CqlFrames.QUORUM,
                        call -> withoutTable.set(call.number(), !call.isAcknowledged()));
            }
        } else if (!created.isEmpty()) {
            measure(kind, key, agenda.now(), 0, MeasuredRequest.NO_COORDINATOR);
        }
        if (agenda.now().plus(settings.every()).compareTo(settings.duration()) <= 0) {
            agenda.after(settings.every(), () -> runRandomly(settings, tables));
        }
    }

    private void sendMeasured(Kind kind, String table, int key, NodeId via, Consumer<Call> then) {
        send(kind, table, key, via, CqlFrames.QUORUM, call -> {
            measure(kind, key, call.start(), 0, call.response().errorKind());
            then.accept(call);
        });
    }

    private void measure(Kind kind, int key, Duration arrival, int retries, String error) {
        var type = switch (kind) {
            case WRITE, DELETE -> RequestType.WRITE;
            case READ -> key == Call.ALL_KEYS ? RequestType.SCAN : RequestType.READ;
            case CREATE, ALTER, DROP, TRUNCATE -> RequestType.SCHEMA;
        };
        log.measured(new MeasuredRequest(
                Workload.DEFAULT_NAME,
                type,
                ConsistencyLevel.QUORUM,
                HostsSpec.DATACENTER,
                arrival,
                agenda.now(),
                retries,
                error,
                Optional.empty()));
    }

    /** Sends a request for the checks at QUORUM. The client metrics leave it out. */
    void send(Kind kind, String table, int key, NodeId via) {
        send(kind, table, key, via, CqlFrames.QUORUM, call -> {});
    }

    void readFromAllReplicas(String table, NodeId via) {
        send(Kind.READ, table, Call.ALL_KEYS, via, CqlFrames.ALL, call -> {});
    }

    private void send(Kind kind, String table, int key, NodeId via, int consistency, Consumer<Call> callback) {
        var now = agenda.now();
        var call = new Call(++sent, kind, table, key, via, now, now, Response.DONE);
        long micros = TimeUnit.SECONDS.toMicros(VirtualClock.EPOCH.getEpochSecond())
                + TimeUnit.NANOSECONDS.toMicros(simulation.clock().nanos());
        long timestamp = Math.max(lastTimestamp + 1, micros);
        lastTimestamp = timestamp;
        var replicas = kind.changesRows() ? fleet.hostOf(via).replicas(via, key) : List.<NodeId>of();
        Consumer<Response> end = response -> {
            var ended = call.ended(agenda.now(), response);
            calls.add(ended);
            if (kind.changesRows()) {
                mutations.add(new Mutation(ended, timestamp, replicas));
            }
            log.called(ended);
            callback.accept(ended);
        };
        var connection = connection(via);
        BiConsumer<String, Consumer<Response>> query = (cql, then) -> connection.send(
                stream -> CqlFrames.query(stream, cql, consistency, timestamp),
                agenda.now().plus(TIMEOUT),
                then);
        call.prerequisite()
                .ifPresentOrElse(
                        first -> query.accept(first, response -> {
                            if (response.status() == Status.OK) {
                                query.accept(call.cql(), end);
                            } else {
                                end.accept(response);
                            }
                        }),
                        () -> query.accept(call.cql(), end));
    }

    private SimulatedCqlClient connection(NodeId node) {
        var host = fleet.hostOf(node);
        var previous = connections.get(node);
        if (previous != null && !Objects.equals(incarnations.get(node), host.starts())) {
            previous.close("the host has restarted"); // after a power loss, only a driver's heartbeat would notice
        }
        incarnations.put(node, host.starts());
        return connections.compute(
                node,
                (any, open) -> open == null || open.isClosed()
                        ? new SimulatedCqlClient(system, host.address(), host.cqlPort(node))
                        : open);
    }
}
