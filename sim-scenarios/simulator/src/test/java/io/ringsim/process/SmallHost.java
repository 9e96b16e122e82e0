package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.client.ConsistencyLevel.SERIAL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.host.disk.SimulatedHostDisks;
import io.ringsim.node.Node;
import io.ringsim.operation.FlushMemtables;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.SimulatedDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** One whole host with a node for each replica, a few rows, and the right result of every read. */
final class SmallHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration START_TIME = Duration.ofSeconds(60);
    private static final int KEYS = 12;
    private static final Set<Integer> CONDITIONAL_KEYS = Set.of(6, 11);

    /** The keys from here on have their last write on only two of three replicas. */
    private static final int FIRST_MISSED_KEY = 7;

    /** The disks of a host that has ended, and the rows that it has acknowledged. */
    record Stored(int replicas, Map<NodeId, SimulatedDisk> disks, SortedMap<Integer, String> rows, Duration endedAt) {
        SimulatedDisk disk(NodeId name) {
            return requireNonNull(disks.get(name));
        }
    }

    /** The reads that have returned a wrong result, and those that have failed. */
    record Reads(List<String> wrong, List<String> failed) {}

    private record Read(String name, CompletableFuture<DirectSession.Page> page, Map<Integer, String> expected) {}

    private final DrivenHosts hosts;
    private final List<NodeId> nodes;
    private final SortedMap<Integer, String> rows;
    private long timestamp;

    /** Creates the host with a copy of the disks, without starting it. */
    SmallHost(Stored stored) {
        this.hosts = DrivenHosts.of(SimulationSettings.defaults().seed(1), 1, any -> """
                    ringsim.host {
                      name = host1, listen-address = "10.0.0.1", seeds = ["10.0.0.1:25520"]
                      nodes = %1$d, num-tokens = 2, ring-delay = 2s
                      keyspaces.shop.replication { class = SimpleStrategy, replication_factor = %1$d }
                    }
                    """.formatted(stored.replicas()));
        this.nodes = IntStream.rangeClosed(1, stored.replicas())
                .mapToObj(number -> new NodeId("host1-" + number))
                .toList();
        this.rows = new TreeMap<>(stored.rows());
        stored.disks().forEach((name, disk) -> hosts.disks(1).put(name, disk.snapshot()));
        hosts.simulation().runFor(stored.endedAt().plusSeconds(1));
    }

    /**
     * Writes rows, deletions, an index, Paxos state and a batchlog, and with three replicas also hints. If the host is killed,
     * the last writes are only in the commit log.
     */
    static Stored store(int replicas, boolean isKilled) {
        try (var ring = new SmallHost(new Stored(replicas, Map.of(), new TreeMap<>(), Duration.ZERO))) {
            assertThat(ring.start()).isEmpty();
            ring.writeEverything();
            ring.runFor(Duration.ofSeconds(15));
            if (isKilled) {
                ring.hosts.kill(1);
            } else {
                ring.stop();
            }
            return ring.stored();
        }
    }

    /** Returns a copy of the disks as they are now. */
    Stored stored() {
        var disks = new LinkedHashMap<NodeId, SimulatedDisk>();
        hosts.disks(1).forEach((name, disk) -> disks.put(name, disk.snapshot()));
        return new Stored(nodes.size(), disks, rows, hosts.simulation().now());
    }

    private void writeEverything() {
        for (var schema : List.of("TABLE shop.notes (id int PRIMARY KEY, v text)", "INDEX ON shop.notes (v)")) {
            execute("CREATE " + schema, ALL);
            runFor(Duration.ofSeconds(5));
        }
        List.of(0, 1, 2, 3, 7, 8).forEach(id -> execute(insert(id, "old"), ALL));
        execute("BEGIN BATCH " + insert(4, "old") + "; " + insert(5, "old") + "; APPLY BATCH", ALL);
        execute(insert(6, "old") + " IF NOT EXISTS", ALL);
        stop(); // flushes the rows, and the start frees their commit log segment
        assertThat(start()).isEmpty();

        execute(delete(0), ALL);
        execute(insert(1, "new"), ALL);
        var running = nodes.subList(0, Math.min(2, nodes.size()));
        for (var stopped : nodes.subList(running.size(), nodes.size())) {
            complete(replyTo -> new RingHost.StopNode(stopped, replyTo));
            runFor(Duration.ofSeconds(15));
        }
        execute(delete(7), QUORUM);
        execute(insert(9, "new"), QUORUM);
        runFor(Duration.ofSeconds(5));
        running.forEach(this::flush);

        execute(delete(8), QUORUM);
        execute(insert(11, "new") + " IF NOT EXISTS", QUORUM);
        runFor(Duration.ofSeconds(5));
        execute(insert(10, "new"), QUORUM);
    }

    private String insert(int id, String value) {
        rows.put(id, value);
        return "INSERT INTO shop.notes (id, v) VALUES (" + id + ", '" + value + "')";
    }

    private String delete(int id) {
        rows.remove(id);
        return "DELETE FROM shop.notes WHERE id = " + id;
    }

    private void flush(NodeId node) {
        complete(replyTo -> new RingHost.Operate(new FlushMemtables(node), replyTo));
    }

    private void complete(Function<ActorRef<Operation.Outcome>, RingHost.Command> command) {
        assertThat(ask(hosts.system(1), command)).isInstanceOf(Operation.Completed.class);
    }

    private <C, R> R ask(RecipientRef<C> actor, Function<ActorRef<R>, C> command) {
        var scheduler = hosts.system(1).scheduler();
        return hosts.simulation().await(AskPattern.<C, R>ask(actor, command::apply, TIMEOUT, scheduler), TIMEOUT);
    }

    private void execute(String statement, ConsistencyLevel level) {
        hosts.simulation().await(send(connect(nodes.getFirst()), statement, level), TIMEOUT);
    }

    private DirectSession connect(NodeId node) {
        var actor = hosts.node(1, node).orElseThrow();
        return new DirectSession(
                hosts.system(1),
                actor,
                new CqlClusterInfo("test", any -> Optional.empty()),
                hosts.settings(1).tuning().requests(),
                this.<Node.Command, Node.State>ask(actor, Node.GetState::new));
    }

    private CompletableFuture<DirectSession.Page> send(DirectSession session, String cql, ConsistencyLevel level) {
        var parameters = new DirectSession.Parameters(List.of(), level, ++timestamp, 100, Optional.empty());
        return session.execute(cql, parameters).toCompletableFuture();
    }

    /** Returns the disk of a node, or with the name {@code host} that of the host. */
    SimulatedDisk disk(NodeId name) {
        return hosts.disk(1, name);
    }

    /** Checks the directories and starts the host, as {@code ringsim node} does. Returns why it or one of its nodes refuses to start, or empty once all nodes serve. */
    Optional<String> start() {
        try {
            var disks = new SimulatedHostDisks(hosts.simulation().clock(), Randomness.of(1));
            disks.byName().putAll(stored().disks());
            return WrongDirectories.checkDirectories(hosts.settings(1), disks).or(this::awaitStart);
        } catch (RuntimeException | AssertionError failure) {
            for (var cause = failure.getCause(); cause != null; cause = cause.getCause()) {
                if (cause instanceof CorruptFileException corrupt) { // it has ended the host's actor
                    return Optional.of(String.valueOf(corrupt.getMessage()));
                }
            }
            throw failure;
        }
    }

    private Optional<String> awaitStart() {
        hosts.start(1);
        List<HostedNode> states = List.of();
        for (long seconds = 0; seconds < START_TIME.toSeconds(); seconds++) {
            runFor(Duration.ofSeconds(1));
            states = hosts.state(1).map(RingHost.State::nodes).orElse(List.of());
            boolean isServing = !states.isEmpty() && states.stream().allMatch(HostedNode::isSettled);
            if (isServing) {
                return Optional.empty();
            }
            if (!hosts.isRunning(1) && hosts.refusal(1).isPresent()) {
                return hosts.refusal(1);
            }
        }
        return Optional.of(states + " " + hosts.refusal(1));
    }

    void stop() {
        if (hosts.isRunning(1)) {
            hosts.stop(1);
        }
    }

    void runFor(Duration duration) {
        hosts.runFor(duration);
    }

    /** Reads every key, the whole table and the index through each node, at each level that must return the last write. */
    Reads read(ConsistencyLevel level) {
        var sent = new ArrayList<Read>();
        for (var node : nodes) {
            var session = connect(node);
            for (int id = 0; id < KEYS; id++) {
                var expected = rows.subMap(id, id + 1);
                if (id < FIRST_MISSED_KEY) {
                    sent.add(select(session, " WHERE id = " + id, ONE, expected));
                }
                sent.add(select(session, " WHERE id = " + id, level, expected));
                if (CONDITIONAL_KEYS.contains(id) && node.equals(nodes.getLast())) {
                    sent.add(select(session, " WHERE id = " + id, SERIAL, expected));
                }
            }
            var old = new TreeMap<>(rows);
            old.values().removeIf(value -> !value.equals("old"));
            sent.add(select(session, " WHERE v = 'old'", level, old));
            sent.add(select(session, "", level, rows));
        }
        hosts.simulation()
                .runUntil(() -> sent.stream().allMatch(read -> read.page().isDone()), TIMEOUT);

        var reads = new Reads(new ArrayList<>(), new ArrayList<>());
        for (var read : sent) {
            if (read.page().isCompletedExceptionally()) {
                reads.failed()
                        .add(read.name() + ": " + read.page().exceptionNow().getMessage());
            } else if (!rowsOf(read.page().resultNow()).equals(read.expected())) {
                reads.wrong().add(read.name() + ": " + rowsOf(read.page().resultNow()) + ", not " + read.expected());
            }
        }
        return reads;
    }

    private Read select(DirectSession session, String where, ConsistencyLevel level, Map<Integer, String> expected) {
        var cql = "SELECT id, v FROM shop.notes" + where;
        return new Read(cql + " at " + level, send(session, cql, level), expected);
    }

    private static Map<Object, Object> rowsOf(DirectSession.Page page) {
        var found = new TreeMap<Object, Object>();
        page.rows().forEach(row -> found.put(row.get(0).toJava(), row.get(1).toJava()));
        return found;
    }

    @Override
    public void close() {
        hosts.close();
    }
}
