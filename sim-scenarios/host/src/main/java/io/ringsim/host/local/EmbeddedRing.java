package io.ringsim.host.local;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.cql.server.Passwords;
import io.ringsim.cql.server.StatementPreparer;
import io.ringsim.cql.server.TimestampGenerator;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.SyntaxError;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.DataFormat;
import io.ringsim.host.HostDirectory;
import io.ringsim.host.HostDisks;
import io.ringsim.host.HostSettings;
import io.ringsim.host.Profile;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.runtime.RealWorld;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.engine.EngineSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A ring of real nodes in this process: a blocking facade over one {@link RingHost}, in a dedicated actor system. Each node serves
 * CQL on a port of the loopback address. Data is kept in memory, unless the ring is given a directory.
 *
 * <p>Nodes are numbered from 1. A method that changes the ring returns when every running node has seen the change, and throws
 * {@link IllegalStateException} if that takes more than 30 seconds. An unknown number causes an {@link IllegalArgumentException}.
 * Change the ring from one thread at a time; the other methods are thread-safe.
 */
@RealWorld("serves real clients")
public final class EmbeddedRing implements AutoCloseable {
    private static final String CLUSTER = "RingSim";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The timeout of commands that flush or stream data. */
    private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Nodes of one process learn of each other's changes within this time, and their batches are written by then. */
    private static final Duration RING_DELAY = Duration.ofMillis(500);

    /** The memtables of a node may use this fraction of the heap, and at least {@link #MEMTABLE_BYTES_MIN}. */
    private static final int HEAP_FRACTION = 32;

    private static final long MEMTABLE_BYTES_MIN = 16L << 20;

    private static final List<ConsistencyLevel> SCRIPT_LEVELS =
            List.of(ConsistencyLevel.ALL, ConsistencyLevel.QUORUM, ConsistencyLevel.ONE);

    private final RingLayout layout;
    private final RingFaults faults = new RingFaults();
    private final ActorSystem<RingHost.Command> host;
    /** The members of the ring, in the order of their numbers. */
    private final List<NodeId> nodes = new CopyOnWriteArrayList<>();

    private final NavigableMap<NodeId, ActorRef<Node.Command>> running = new ConcurrentSkipListMap<>();
    private final NavigableMap<NodeId, InetSocketAddress> addresses = new ConcurrentSkipListMap<>();
    /** The login that {@link #runScript} uses to run statements. */
    private final Optional<Login> login;

    private final StatementRules statements = new StatementRules();
    private int lastNumber;

    private EmbeddedRing(RingLayout layout, int firstPort, Optional<Path> directory, Passwords passwords)
            throws IOException {
        this.layout = layout;
        this.lastNumber = layout.nodes();
        IntStream.rangeClosed(1, lastNumber).forEach(number -> nodes.add(idOf(number)));
        var users = List.copyOf(passwords.byUser().keySet());
        this.login = users.stream().findFirst().map(user -> new Login(user, users, 0));
        var disks = directory.map(HostDisks::in).orElseGet(HostDisks::inMemory);
        var parts = faults.decorate(disks, statements);
        var ports = new HostSettings.ClientPorts(
                InetAddress.getLoopbackAddress().getHostAddress(), firstPort, CqlAccessSettings.of(passwords));
        var settings = settings(layout, directory.orElse(Path.of("memory")), ports);
        HostDirectory.checkFiles(settings, disks);
        this.host = ActorSystem.create(
                parts.host(settings),
                "ringsim",
                BootstrapSetup.create(RingResources.INSTANCE.config()).withClassloader(RingResources.INSTANCE));
    }

    private static HostSettings settings(RingLayout layout, Path directory, HostSettings.ClientPorts ports) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        var locations = new TreeMap<NodeId, Location>();
        for (int number = 1; number <= layout.nodes(); number++) {
            tokens.put(idOf(number), layout.tokensOf(number));
            locations.put(idOf(number), layout.locationOf(number));
        }
        return new HostSettings(
                new HostSettings.RingSettings(CLUSTER, Partitioner.MURMUR3, List.of(), List.of()),
                layout.locationOf(1),
                locations,
                directory,
                tokens,
                HostSettings.Joining.defaults(),
                tuning(),
                Optional.empty(),
                HostSettings.DiskWarnings.defaults(),
                Optional.of(ports),
                Optional.empty());
    }

    private static HostSettings.Tuning tuning() {
        // Small buffers, but Cassandra's segment size, which limits the size of a write.
        var commitLog = CommitLogSettings.simulated()
                .withSegmentSize(CommitLogSettings.defaults().segmentSize());
        long memory = Math.max(MEMTABLE_BYTES_MIN, Runtime.getRuntime().maxMemory() / HEAP_FRACTION);
        // Longer timeouts than Cassandra's, because build machines are busy.
        var requests = new CoordinatorSettings(
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofSeconds(20),
                HintSettings.defaults(),
                ReadRepair.NONE,
                AcknowledgementRule.ONE_MORE_FOR_EACH_PENDING);
        return new HostSettings.Tuning(
                EngineSettings.simulated().with(commitLog).withMemory(memory),
                Profile.RINGSIM.streaming(),
                new OperationSettings(RING_DELAY, RING_DELAY, RING_DELAY, true, false, true),
                requests);
    }

    /**
     * Starts a ring with the default layout, in memory, on any free ports and without authentication.
     *
     * @throws IOException if a node cannot start or listen
     */
    public static EmbeddedRing ofNodes(int nodes) throws IOException {
        return start(RingLayout.ofNodes(nodes), 0, Optional.empty(), Passwords.NONE);
    }

    /**
     * Starts a ring. Blocks until all nodes serve CQL and have marked each other UP.
     *
     * @param firstPort the port of node 1, which the ports of the other nodes follow; 0 for any free ports
     * @param directory holds a subdirectory for each node; if empty, data is kept in memory
     * @param passwords the users who may log in, or {@link Passwords#NONE} to turn authentication off
     * @throws BindException if a node cannot bind its port
     * @throws IOException if a node cannot start for another reason
     */
    public static EmbeddedRing start(RingLayout layout, int firstPort, Optional<Path> directory, Passwords passwords)
            throws IOException {
        if (directory.isPresent()) {
            DataFormat.claim(directory.get());
        }
        var ring = new EmbeddedRing(layout, firstPort, directory, passwords);
        try {
            var starts = ring.nodes.stream().map(ring::awaitStart).toList();
            for (int i = 0; i < starts.size(); i++) {
                ring.started(ring.nodes.get(i), starts.get(i).join());
            }
            ring.awaitConvergence();
            return ring;
        } catch (IOException | RuntimeException failed) {
            ring.close();
            throw failed;
        }
    }

    private static NodeId idOf(int number) {
        return new NodeId("n" + number);
    }

    private <C, R> CompletableFuture<R> ask(RecipientRef<C> actor, Duration timeout, Function<ActorRef<R>, C> message) {
        return AskPattern.<C, R>ask(actor, message::apply, timeout, host.scheduler())
                .toCompletableFuture();
    }

    private Operation.Outcome run(Function<ActorRef<Operation.Outcome>, RingHost.Command> command) {
        return ask(host, OPERATION_TIMEOUT, command).join();
    }

    private CompletableFuture<Operation.Outcome> awaitStart(NodeId node) {
        return ask(host, TIMEOUT.multipliedBy(2), replyTo -> new RingHost.AwaitNode(node, replyTo));
    }

    private void started(NodeId node, Operation.Outcome outcome) throws IOException {
        var found = this.<RingHost.Command, RingHost.Found>ask(
                        host, TIMEOUT, replyTo -> new RingHost.FindNode(node, replyTo))
                .join();
        found.node().ifPresent(actor -> running.put(node, actor));
        found.address().ifPresent(address -> addresses.put(node, address));
        if (!(outcome instanceof Operation.Completed)) {
            // An outcome has no cause, but Akka's description of a failed bind names the exception.
            boolean isBindFailure = outcome.reason().contains(BindException.class.getName());
            throw isBindFailure ? new BindException(outcome.reason()) : new IOException(outcome.reason());
        }
    }

    /** Blocks until each running node has exactly the running nodes on its side of a partition UP, and has them in its ring. */
    private void awaitConvergence() {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        running.forEach((node, actor) -> {
            var expected = running.keySet().stream()
                    .filter(peer -> !peer.equals(node) && faults.areConnected(node, peer))
                    .toList();
            var known = stateOf(actor).knowledge();
            while (!List.copyOf(known.up()).equals(expected)
                    || !known.view().ring().nodes().containsAll(expected)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(node + " has marked " + known.up() + " UP instead of " + expected
                            + " after " + TIMEOUT.toSeconds() + "s; is the machine overloaded?");
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                known = stateOf(actor).knowledge();
            }
        });
    }

    private Node.State stateOf(ActorRef<Node.Command> node) {
        return this.<Node.Command, Node.State>ask(node, TIMEOUT, Node.GetState::new)
                .join();
    }

    /** Returns the CQL addresses of all members, running or not, in the order of their numbers. */
    public List<InetSocketAddress> contactPoints() {
        return nodes.stream().map(addresses::get).toList();
    }

    /** Returns the CQL addresses of a datacenter's members in the order of their numbers. Rejects an unknown datacenter. */
    public List<InetSocketAddress> contactPoints(String datacenter) {
        var known = new TreeSet<String>();
        for (int number = 1; number <= layout.nodes(); number++) {
            known.add(layout.locationOf(number).datacenter());
        }
        if (!known.contains(datacenter)) {
            throw new IllegalArgumentException(
                    "the ring has no datacenter '" + datacenter + "'; use one of " + String.join(", ", known));
        }
        return nodes.stream()
                .filter(node -> layout.locationOf(Integer.parseInt(node.value().substring(1)))
                        .datacenter()
                        .equals(datacenter))
                .map(addresses::get)
                .toList();
    }

    private NodeId node(int number) {
        var node = idOf(number);
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("the ring has no node " + number + "; its nodes are " + nodes);
        }
        return node;
    }

    /**
     * Checks that the ring has a node of that number.
     *
     * @throws IllegalArgumentException if it has none
     */
    public void check(int number) {
        node(number);
    }

    /** Stops a node in order. It flushes first, and keeps all its data. Does nothing if the node is not running. */
    public void stop(int number) {
        var node = node(number);
        if (running.containsKey(node)) {
            end(node, replyTo -> new RingHost.StopNode(node, replyTo));
        }
    }

    /**
     * Stops a node as a power loss does. A node in memory loses the writes since its last commit log sync, which runs every 10
     * seconds. A node in a directory keeps them. Does nothing if the node is not running.
     */
    public void crash(int number) {
        var node = node(number);
        if (running.containsKey(node)) {
            end(node, replyTo -> new RingHost.CrashNode(node, replyTo));
        }
    }

    private void end(NodeId node, Function<ActorRef<Operation.Outcome>, RingHost.Command> command) {
        running.remove(node);
        var outcome = run(command);
        faults.delays().end(node);
        awaitConvergence();
        if (outcome instanceof Operation.Failed) {
            throw new IllegalStateException("stopped without a flush: " + outcome.reason());
        }
    }

    /**
     * Starts a stopped or crashed node, with its data and on its previous port.
     *
     * @throws IllegalStateException if the node is running
     * @throws IOException if the node cannot start or listen
     */
    public void restart(int number) throws IOException {
        restart(node(number));
    }

    private void restart(NodeId node) throws IOException {
        var outcome = run(replyTo -> new RingHost.RestartNode(node, replyTo));
        if (outcome instanceof Operation.Refused) {
            throw new IllegalStateException(outcome.reason());
        }
        started(node, outcome);
        awaitConvergence();
    }

    /** Holds back all messages and client requests to and from a node until it resumes. Its peers do not mark it DOWN. */
    public void pause(int number) {
        faults.delays().pause(node(number));
    }

    /** Delays each message and client request to and from a node until it resumes. */
    public void slow(int number, Duration delay) {
        faults.delays().slow(node(number), delay);
    }

    /** Cancels {@link #pause} and {@link #slow}, and delivers the messages that were held back. */
    public void resume(int number) {
        faults.delays().end(node(number));
    }

    /**
     * Separates these nodes from all others, in place of any earlier partition. Each side marks the other DOWN. Clients reach both
     * sides.
     */
    public void partition(Collection<Integer> numbers) {
        faults.partition(numbers.stream().map(this::node).toList());
        awaitConvergence();
    }

    /** Ends the partition, if there is one. */
    public void heal() {
        partition(List.of());
    }

    /**
     * Clears all faults: heals the partition, and resumes and restarts all nodes.
     *
     * @throws IOException if a node cannot start or listen
     */
    public void recover() throws IOException {
        nodes.forEach(faults.delays()::end);
        heal();
        for (var node : nodes) {
            if (!running.containsKey(node)) {
                restart(node);
            }
        }
    }

    private ActorRef<Node.Command> anyRunning() {
        return running.values().stream().findFirst().orElseThrow(() -> new IllegalStateException("no node is running"));
    }

    /** Returns the state of the first running node. */
    Node.State state() {
        return stateOf(anyRunning());
    }

    /**
     * Executes a script as {@code cqlsh -f} does, but stops at the first error. Unless the script sets a consistency level,
     * statements use the first of ALL, QUORUM and ONE that is available, so that any later read sees their rows.
     *
     * @param name the name of the script in errors
     * @param keyspace the keyspace until the first USE; may be empty
     * @throws IllegalArgumentException if a statement fails; the message starts with {@code name:line:column}
     */
    public void runScript(String name, String text, String keyspace) {
        runScript(CqlshScript.parse(name, text, keyspace, CqlshScript::file));
    }

    void runScript(List<CqlshScript.Step> script) {
        var preparer = new StatementPreparer(
                new CqlClusterInfo(CLUSTER, node -> Optional.ofNullable(addresses.get(node))), state());
        var timestamps = new TimestampGenerator(host, "script");
        for (var step : script) {
            preparer.updateState(state());
            try {
                var prepared = preparer.prepare(step.parsed(), step.keyspace());
                CqlError.check(prepared.variables().isEmpty(), "a script cannot have bind markers; use literals");
                execute(
                        step.level().map(List::of).orElse(SCRIPT_LEVELS),
                        level -> prepared.execute(new ExecutionOptions(
                                List.of(),
                                ConsistencyCodes.codeOf(level),
                                ConsistencyCodes.codeOf(step.serialLevel()),
                                Integer.MAX_VALUE,
                                Optional.empty(),
                                Optional.empty(),
                                timestamps,
                                login)));
            } catch (CqlError | SyntaxError rejected) {
                throw new IllegalArgumentException(
                        step.place() + ": " + rejected.getMessage() + datacenterHint(step), rejected);
            }
        }
        awaitConvergence();
    }

    /** Executes statements as {@link #runScript} does. */
    public void execute(String cql, String keyspace) {
        runScript("cql", cql, keyspace);
    }

    private String datacenterHint(CqlshScript.Step step) {
        return step.parsed() instanceof Statement.CreateKeyspace || step.parsed() instanceof Statement.AlterKeyspace
                ? " (the datacenters of this ring are " + layout.datacenters() + ")"
                : "";
    }

    /** Executes a statement at the first consistency level that is available. */
    private void execute(List<ConsistencyLevel> levels, Function<ConsistencyLevel, StatementStep> statement) {
        try {
            var step = statement.apply(levels.get(0));
            while (step instanceof StatementStep.Ask<?> ask) {
                step = next(ask);
            }
        } catch (CqlError failed) {
            if (levels.size() == 1 || failed.response().code != ErrorCode.UNAVAILABLE) {
                throw failed;
            }
            execute(levels.subList(1, levels.size()), statement);
        }
    }

    /**
     * Removes all rows from the tables of all user keyspaces, in one schema change.
     *
     * @param except the tables that keep their rows, such as {@code shop.migrations}, {@code migrations} or {@code shop.*}
     * @throws IllegalArgumentException if an exception matches no table
     * @throws IllegalStateException if a node is stopped, paused or partitioned
     */
    public void truncateAll(String... except) {
        var state = state();
        var tables = new ArrayList<>(state.schema().metadata().stream()
                .map(TableMetadata::id)
                .filter(StatementSelector.parse("*")::matches)
                .toList());
        var all = List.copyOf(tables);
        for (var name : except) {
            var kept = StatementSelector.parse(name);
            if (all.stream().noneMatch(kept::matches)) {
                throw new IllegalArgumentException("there is no table " + name + "; the tables are " + all);
            }
            tables.removeIf(kept::matches);
        }
        var remedy = "; restart, resume and reconnect all nodes first";
        if (state.knowledge().up().size() + 1 < nodes.size()) {
            throw new IllegalStateException("cannot truncate while a node is DOWN" + remedy);
        }
        var schema = state.schema();
        for (var table : tables) {
            schema = schema.truncated(table);
        }
        var truncated = schema;
        var outcome = this.<Node.Command, SchemaOutcome>ask(
                        anyRunning(),
                        OPERATION_TIMEOUT,
                        replyTo -> new Node.ChangeSchema(state.schema(), truncated, replyTo))
                .join();
        if (outcome instanceof SchemaOutcome.Outdated) {
            truncateAll(except);
        } else if (outcome instanceof SchemaOutcome.Failure failure) {
            throw new IllegalStateException("cannot truncate: " + failure.reason() + remedy);
        } else if (outcome instanceof SchemaOutcome.Changed changed
                && !changed.late().isEmpty()) {
            throw new IllegalStateException(changed.late() + " did not acknowledge the truncation" + remedy);
        }
        awaitConvergence();
    }

    private <O> StatementStep next(StatementStep.Ask<O> step) {
        CompletableFuture<O> outcome =
                ask(anyRunning(), TIMEOUT, replyTo -> step.request().apply(replyTo));
        return step.resume(outcome.join());
    }

    /**
     * Bootstraps another node, which receives its share of the data. A single-token node splits the largest range.
     *
     * @return the node's number
     * @throws IllegalStateException if the bootstrap is refused or fails, for example because a replica is down
     * @throws IOException if the node cannot listen
     */
    public int add() throws IOException {
        int number = ++lastNumber;
        var node = idOf(number);
        var tokens = layout.vnodes() == 1 ? List.of(middleOfLargestRange()) : layout.tokensOf(number);
        var outcome = run(replyTo -> new RingHost.AddNode(node, layout.locationOf(number), tokens, replyTo));
        if (!(outcome instanceof Operation.Completed)) {
            end(node, replyTo -> new RingHost.CrashNode(node, replyTo));
            throw new IllegalStateException(node + " cannot bootstrap: " + outcome.reason());
        }
        started(node, awaitStart(node).join());
        nodes.add(node);
        awaitConvergence();
        return number;
    }

    private Token middleOfLargestRange() {
        var ring = state().knowledge().view().ring();
        var largest = ring.ranges().stream()
                .max(Comparator.comparing(ring.partitioner()::width))
                .orElseThrow();
        return ring.partitioner().midpoint(largest.left(), largest.right());
    }

    /**
     * Streams a node's data to the other nodes, and removes the node from the ring.
     *
     * @throws IllegalStateException if the decommission is refused or fails
     */
    public void decommission(int number) {
        var node = node(number);
        operate(new Decommission(node, false));
        nodes.remove(node);
        running.remove(node);
        faults.delays().end(node);
        awaitConvergence();
    }

    /**
     * Runs an operation and waits for its end.
     *
     * @throws IllegalStateException if the operation is refused or fails
     */
    void operate(Request request) {
        var outcome = run(replyTo -> new RingHost.Operate(request, replyTo));
        if (!(outcome instanceof Operation.Completed)) {
            throw new IllegalStateException(request.node() + " cannot " + request.name() + ": " + outcome.reason());
        }
    }

    /** Returns the rules for client requests, and the recorded statements. */
    public StatementRules statements() {
        return statements;
    }

    /**
     * {@return a stage that completes when the ring's actor system has terminated, after {@link #close} or after a failure}
     */
    public CompletionStage<?> whenTerminated() {
        return host.getWhenTerminated();
    }

    /**
     * Flushes and stops all nodes, and blocks until they have stopped. Only {@link #close} may follow.
     *
     * @return one message for each node that could not flush, whose writes remain in its commit log
     */
    public List<String> drain() {
        return this.<RingHost.Command, RingHost.Drained>ask(host, OPERATION_TIMEOUT, RingHost.Drain::new)
                .join()
                .problems();
    }

    /** Stops all nodes and the actor system, and blocks until they have stopped. */
    @Override
    public void close() {
        host.terminate();
        host.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
