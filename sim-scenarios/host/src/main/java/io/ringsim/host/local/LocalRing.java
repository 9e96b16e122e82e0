package io.ringsim.host.local;

import static io.ringsim.host.local.RunningNodes.TIMEOUT;
import static io.ringsim.host.local.RunningNodes.join;
import static java.util.Objects.requireNonNull;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.RequestListener;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.cql.server.Passwords;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.host.HostQueries;
import io.ringsim.host.HostSettings;
import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.cql.CqlHooks;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.host.disk.DirectoryIdentities;
import io.ringsim.host.disk.HostDirectory;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.RealTime;
import io.ringsim.runtime.RealWorld;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A ring of real nodes in this process: a blocking facade over one {@link RingHost}, in a dedicated actor system. Each node serves
 * CQL on its own loopback address (127.0.0.1, 127.0.0.2, ...), all on one port. Where only 127.0.0.1 exists, as on macOS, each node
 * has its own port. Data is kept in memory, unless the ring is given a directory.
 *
 * <p>Nodes are numbered from 1. A method that changes the ring returns when every running node has seen the change, and throws
 * {@link IllegalStateException} if that takes more than 30 seconds. An unknown number causes an {@link IllegalArgumentException}.
 * Paused and slow nodes catch up with the schema when they resume. Thread-safe: changes run one at a time.
 *
 * <p>This class starts, stops, adds and removes the nodes. It delegates to {@link RingFaults}, {@link RingWaits},
 * {@link ScriptRunner}, {@link Truncation} and {@link RingClock}.
 */
@RealWorld("serves real clients")
public final class LocalRing implements AutoCloseable {
    /** The cluster name of every ring. */
    public static final String CLUSTER = "RingSim";

    private final RingLayout layout;
    private final HostSettings settings;
    private final LoopbackAddresses loopback;
    private final RingClock clock;
    private final RingFaults faults = new RingFaults();
    private final ActorSystem<RingHost.Command> system;
    private final RingHost host;
    /** The members of the ring, in the order of their numbers. */
    private final List<NodeId> nodes = new CopyOnWriteArrayList<>();

    private final RunningNodes running;
    private final RingWaits waits;
    /** The nodes that were decommissioned, or whose bootstrap failed. */
    private final List<NodeId> departed = new CopyOnWriteArrayList<>();

    private final NavigableMap<NodeId, ActorRef<CqlServer.Command>> servers = new ConcurrentSkipListMap<>();
    private final NavigableMap<NodeId, InetSocketAddress> addresses = new ConcurrentSkipListMap<>();
    /** The login that {@link #runScript} uses to run statements. */
    private final Optional<Login> login;

    private final StatementRules statements = new StatementRules();
    /** The highest node number that has been used. Numbers are not reused. */
    private int lastNumber;

    /** Whether the nodes have recorded a repair while the clock was advanced. */
    private boolean hasRepairedAhead;

    private LocalRing(
            RingLayout layout,
            LoopbackAddresses loopback,
            Optional<Path> directory,
            Passwords passwords,
            RequestListener requests)
            throws IOException {
        this.layout = layout;
        this.loopback = loopback;
        var users = List.copyOf(passwords.byUser().keySet());
        this.login = users.stream().findFirst().map(user -> new Login(user, users, /* roleCreated= */ 0));
        var disks = directory.map(HostDisks::inDirectory).orElseGet(HostDisks::inMemory);
        var parts = faults.decorate(disks, requests, statements);
        var ports = new ClientPorts(
                InetAddress.getLoopbackAddress().getHostAddress(), /* first= */ 0, CqlAccessSettings.of(passwords));
        this.settings = LocalRingSettings.create(layout, directory.orElse(Path.of("memory")), ports);
        HostDirectory.checkFiles(settings.directorySettings(), disks);
        DirectoryIdentities.check(settings.directorySettings(), disks);
        this.lastNumber = highestNumber(layout, disks);
        for (int number = 1; number <= lastNumber; number++) {
            addresses.put(idOf(number), freeAddress(loopback, number));
        }
        this.clock = new RingClock(disks);
        var offset = clock.savedOffset();
        var guardian = parts.with(new Hooks()).hostBehavior(settings);
        this.system = ActorSystem.create(
                Behaviors.setup(context -> {
                    RealTime.setOffset(context.getSystem(), offset);
                    return guardian;
                }),
                "ringsim",
                BootstrapSetup.create(RingResources.INSTANCE.config()).withClassloader(RingResources.INSTANCE));
        this.host = RingHost.ofGuardian(system, settings, system::terminate);
        this.running = new RunningNodes(system);
        this.waits = new RingWaits(running, faults, servers, departed);
    }

    /** Returns the highest node number of the layout, or of a node that an earlier run has added. */
    private static int highestNumber(RingLayout layout, HostDisks disks) throws IOException {
        return disks.nodes().stream()
                .filter(node -> node.value().matches("n\\d{1,4}"))
                .mapToInt(LocalRing::numberOf)
                .reduce(layout.nodes(), Math::max);
    }

    /** Gives each CQL server its address, and records the servers that start. */
    private final class Hooks implements CqlHooks {
        @Override
        public Optional<InetSocketAddress> addressOf(NodeId node) {
            return Optional.ofNullable(addresses.get(node));
        }

        @Override
        public void serverStarted(NodeId node, ActorRef<CqlServer.Command> server) {
            servers.put(node, server);
        }
    }

    /**
     * Starts a ring with the default layout, in memory, on any free ports and without authentication.
     *
     * @throws IOException if a node cannot start or listen
     */
    public static LocalRing ofNodes(int nodes) throws IOException {
        return start(RingLayout.ofNodes(nodes), /* firstPort= */ 0, Optional.empty(), Passwords.NONE);
    }

    /**
     * Starts a ring. Blocks until all nodes serve CQL and have marked each other UP.
     *
     * @param firstPort the port of all nodes, or the first of consecutive ports if they share an address; 0 for any free port
     * @param directory holds a subdirectory for each node; if empty, data is kept in memory
     * @param passwords the users who may log in, or {@link Passwords#NONE} to turn authentication off
     * @throws BindException if a node cannot bind its port
     * @throws IOException if a node cannot start for another reason
     */
    public static LocalRing start(RingLayout layout, int firstPort, Optional<Path> directory, Passwords passwords)
            throws IOException {
        return start(layout, firstPort, directory, passwords, RequestListener.NONE);
    }

    /** Starts a ring that reports the outcome and latency of each client request to a listener. */
    public static LocalRing start(
            RingLayout layout, int firstPort, Optional<Path> directory, Passwords passwords, RequestListener requests)
            throws IOException {
        var loopback = new LoopbackAddresses(firstPort, LoopbackAddresses.supportsAddressPerNode());
        return start(layout, loopback, directory, passwords, requests);
    }

    static LocalRing start(
            RingLayout layout,
            LoopbackAddresses loopback,
            Optional<Path> directory,
            Passwords passwords,
            RequestListener requests)
            throws IOException {
        if (directory.isPresent()) {
            DataFormat.claim(directory.get());
        }
        LocalRing ring;
        try {
            ring = new LocalRing(layout, loopback, directory, passwords, requests);
        } catch (IOException | RuntimeException failure) {
            loopback.close();
            throw failure;
        }
        try {
            ring.awaitMembers();
            return ring;
        } catch (IOException | RuntimeException failure) {
            ring.close();
            throw failure;
        }
    }

    /**
     * Waits until the nodes of the host have started, and records each as a member or as departed. They can differ from
     * the layout, because an earlier run on the same directory may have added or decommissioned nodes.
     */
    private void awaitMembers() throws IOException {
        var hosted = hostedNodes().stream()
                .map(HostedNode::node)
                .sorted(Comparator.comparingInt(LocalRing::numberOf))
                .toList();
        var starts = hosted.stream().map(this::whenStarted).toList();
        for (int i = 0; i < hosted.size(); i++) {
            var node = hosted.get(i);
            var outcome = starts.get(i).join();
            if (hasLeft(node)) {
                departed.add(node);
            } else {
                registerStarted(node, outcome);
                nodes.add(node);
            }
        }
        awaitConvergence();
    }

    private boolean hasLeft(NodeId node) {
        return hostedNodes().stream()
                .anyMatch(hosted -> hosted.node().equals(node) && hosted.mode().hasLeft());
    }

    private List<HostedNode> hostedNodes() {
        return join(host.state()).nodes();
    }

    /** Checks a node's address before the node starts, because Akka logs a failed bind with stack traces. */
    private static InetSocketAddress freeAddress(LoopbackAddresses loopback, int number) throws IOException {
        var address = loopback.assign(number);
        if (!LoopbackAddresses.isFree(address)) {
            throw new BindException(idOf(number) + " cannot listen: " + address.getHostString() + ":"
                    + address.getPort() + " is in use");
        }
        return address;
    }

    private static int numberOf(NodeId node) {
        return Integer.parseInt(node.value().substring(1));
    }

    static NodeId idOf(int number) {
        return new NodeId("n" + number);
    }

    private Operation.Outcome run(Function<ActorRef<Operation.Outcome>, RingHost.Command> command) {
        return join(host.run(command).outcome());
    }

    private CompletableFuture<Operation.Outcome> whenStarted(NodeId node) {
        return running.askAsync(system, TIMEOUT.multipliedBy(2), replyTo -> new RingHost.AwaitNode(node, replyTo));
    }

    /** Records a node as running if its start has completed. Otherwise stops the node, and throws the reason. */
    private void registerStarted(NodeId node, Operation.Outcome outcome) throws IOException {
        RingHost.Found reply = running.ask(system, TIMEOUT, replyTo -> new RingHost.FindNode(node, replyTo));
        if (!(outcome instanceof Operation.Completed)) {
            // A node that cannot listen would otherwise keep running, and could not be restarted.
            join(host.node(node.value()).stop().outcome());
            throw outcome.cause() == Operation.Cause.CANNOT_BIND
                    ? new BindException(outcome.reason())
                    : new IOException(outcome.reason());
        }
        running.add(node, reply.node().orElseThrow());
    }

    private synchronized void awaitConvergence() {
        waits.awaitConvergence();
    }

    /** Returns the CQL addresses of all members, running or not, in the order of their numbers. */
    public List<InetSocketAddress> contactPoints() {
        return nodes.stream().map(addresses::get).toList();
    }

    /** Returns the CQL addresses of a datacenter's members in the order of their numbers. Rejects an unknown datacenter. */
    public List<InetSocketAddress> contactPoints(String datacenter) {
        var datacenters = new TreeSet<String>();
        for (int number = 1; number <= layout.nodes(); number++) {
            datacenters.add(layout.locationOf(number).datacenter());
        }
        if (!datacenters.contains(datacenter)) {
            throw new IllegalArgumentException(
                    "the ring has no datacenter '" + datacenter + "'; use one of " + String.join(", ", datacenters));
        }
        return nodes.stream()
                .filter(node -> layout.locationOf(numberOf(node)).datacenter().equals(datacenter))
                .map(addresses::get)
                .toList();
    }

    private NodeId node(int number) {
        var node = idOf(number);
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("the ring has no node " + node + "; its nodes are " + nodes);
        }
        return node;
    }

    /**
     * Returns the number of the node with a name such as {@code n2}.
     *
     * @throws IllegalArgumentException if it has none
     */
    public int nodeNumber(String name) {
        for (var node : nodes) {
            if (node.value().equals(name)) {
                return numberOf(node);
            }
        }
        throw new IllegalArgumentException("the ring has no node " + name + "; its nodes are " + nodes);
    }

    /** Stops a node gracefully. It flushes first, and keeps all its data. Does nothing if the node is not running. */
    public synchronized void stop(int number) {
        maybeStop(node(number), RingHost.StopNode::new);
    }

    /** Stops a node without a flush, as a power loss does. Does nothing if the node is not running. */
    public synchronized void crash(int number) {
        maybeStop(node(number), RingHost.CrashNode::new);
    }

    private void maybeStop(NodeId node, BiFunction<NodeId, ActorRef<Operation.Outcome>, RingHost.Command> command) {
        if (!running.remove(node)) {
            return;
        }
        var outcome = run(replyTo -> command.apply(node, replyTo));
        RingWaits.awaitClosed(requireNonNull(addresses.get(node)));
        faults.delays().resume(node);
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
    public synchronized void restart(int number) throws IOException {
        restart(node(number));
    }

    private void restart(NodeId node) throws IOException {
        waits.holdNodeEvents();
        try {
            var outcome = join(host.node(node.value()).start().outcome());
            if (outcome instanceof Operation.Refused) {
                throw new IllegalStateException(outcome.reason());
            }
            registerStarted(node, outcome);
        } finally {
            awaitConvergence();
        }
    }

    /**
     * Holds back all messages and client requests to and from a node until it resumes. Its peers do not mark it DOWN.
     *
     * @throws IllegalStateException if the node is not running
     */
    public void pause(int number) {
        if (!running.ids().contains(node(number))) {
            throw new IllegalStateException(node(number) + " is not running; start the node before you pause it");
        }
        faults.delays().pause(node(number));
    }

    /** Delays each message and client request to and from a node until it resumes. */
    public void slow(int number, Duration delay) {
        faults.delays().slow(node(number), delay);
    }

    /** Cancels {@link #pause} and {@link #slow}, and delivers the messages that were held back. */
    public void resume(int number) {
        faults.delays().resume(node(number)); // before the lock, whose holder may be waiting for this node
        awaitConvergence();
    }

    /**
     * Separates these nodes from all others, in place of any earlier partition. Each side marks the other DOWN. Clients reach both
     * sides.
     */
    public synchronized void partition(Collection<Integer> numbers) {
        if (numbers.stream().map(this::node).distinct().count() == nodes.size()) {
            throw new IllegalArgumentException(
                    "a partition needs nodes on both sides; name only the nodes of one side");
        }
        faults.partition(numbers.stream().map(this::node).toList());
        awaitConvergence();
    }

    /** Ends the partition, if there is one. */
    public void heal() {
        partition(List.of());
    }

    /** Ends the partition, and all pauses and delays. */
    public void healAll() {
        nodes.forEach(faults.delays()::resume);
        heal();
    }

    /**
     * Clears all faults: heals the partition, and resumes and restarts all nodes. A node whose decommission has failed
     * is LEAVING until it restarts, as in Cassandra, so it is restarted too.
     *
     * @throws IOException if a node cannot start or listen
     */
    public void recover() throws IOException {
        nodes.forEach(faults.delays()::resume);
        synchronized (this) {
            heal();
            for (var node : nodes) {
                if (running.ids().contains(node) && running.stateOf(node).mode() == Mode.LEAVING) {
                    stop(numberOf(node));
                }
                if (!running.ids().contains(node)) {
                    restart(node);
                }
            }
            // A repair time in the future would release the tombstones of a later test without a repair.
            if (hasRepairedAhead && Clock.of(system).offset().isZero()) {
                running.ids().forEach(this::repairIfReplicasAreUp);
                hasRepairedAhead = false;
            }
        }
    }

    /** Returns the state of the first running node. */
    Node.State state() {
        return running.stateOfFirst();
    }

    /**
     * Executes a script as {@code cqlsh -f} does, but stops at the first error. Unless the script sets a consistency level,
     * statements use the first of ALL, QUORUM and ONE that is available, so that any later read sees their rows. Then flushes,
     * so that the rows survive a crash.
     *
     * @param name the name of the script in errors
     * @param keyspace the keyspace until the first USE; may be empty
     * @throws IllegalArgumentException if a statement fails; the message starts with {@code name:line:column}
     */
    public void runScript(String name, String text, String keyspace) {
        runScript(CqlshScript.parse(name, text, keyspace, CqlshScript::readFile));
        flush();
    }

    void runScript(List<CqlshScript.Step> script) {
        var cluster = new CqlClusterInfo(CLUSTER, node -> Optional.ofNullable(addresses.get(node)));
        var runner = new ScriptRunner(system, running, cluster, login, layout.datacenters());
        script.forEach(runner::run);
        awaitConvergence();
    }

    /** Executes statements as {@link #runScript} does, without a flush. */
    public void execute(String cql, String keyspace) {
        runScript(CqlshScript.parse("cql", cql, keyspace, CqlshScript::readFile));
    }

    /**
     * Removes all rows from the tables of all user keyspaces, in one schema change.
     *
     * @param except the tables that keep their rows, such as {@code shop.migrations}, {@code migrations} or {@code shop.*}
     * @throws IllegalArgumentException if an element of {@code except} matches no table
     * @throws IllegalStateException if a node is paused, slow or partitioned, or no majority is running
     */
    public void truncateAll(String... except) {
        new Truncation(system, running, faults.delays()).run(except);
        awaitConvergence();
    }

    /**
     * Bootstraps another node, which receives its share of the data. A single-token node splits the largest range.
     *
     * @return the node's number
     * @throws IllegalStateException if the bootstrap is refused or fails, for example because a replica is down
     * @throws IOException if the node cannot listen
     */
    public synchronized int add() throws IOException {
        lastNumber++;
        int number = lastNumber;
        var node = idOf(number);
        var tokens = layout.tokensToJoin(state().knowledge().view().ring(), number);
        addresses.put(node, freeAddress(loopback, number));
        waits.holdNodeEvents();
        try {
            bootstrap(node, tokens);
        } finally {
            awaitConvergence();
        }
        return number;
    }

    private void bootstrap(NodeId node, List<Token> tokens) throws IOException {
        var request = new Bootstrap(node, layout.locationOf(numberOf(node)), tokens);
        var outcome = run(replyTo -> new RingHost.Operate(request, replyTo));
        if (!(outcome instanceof Operation.Completed)) {
            // The failed node's pending ranges would otherwise count against the consistency level of writes for a
            // minute.
            join(host.node(node.value()).cancelJoin().outcome());
            run(replyTo -> new RingHost.CrashNode(node, replyTo));
            departed.add(node);
            throw new IllegalStateException(node + " cannot bootstrap: " + outcome.reason());
        }
        nodes.add(node);
        registerStarted(node, whenStarted(node).join());
        waits.awaitSides(side -> side.pendingVoter(settings.name()));
    }

    /**
     * Streams a node's data to the other nodes, and removes the node from the ring.
     *
     * @throws IllegalStateException if the decommission is refused or fails
     */
    public void decommission(int number) {
        decommission(number, /* force= */ false);
    }

    /** Decommissions a node; with {@code force}, even if fewer nodes than a replication factor remain. */
    public synchronized void decommission(int number, boolean force) {
        var node = node(number);
        operate(new Decommission(node, force));
        nodes.remove(node);
        running.remove(node);
        departed.add(node);
        faults.delays().resume(node);
        RingWaits.awaitClosed(requireNonNull(addresses.get(node)));
        waits.awaitSides(side -> side.pendingVoter(settings.name()));
        awaitConvergence();
    }

    /** Returns the host, for monitoring. Only the methods of this class may start, stop, add or remove its nodes. */
    public RingHost host() {
        return host;
    }

    /** Returns the actor system, whose guardian is the host. */
    public ActorSystem<RingHost.Command> system() {
        return system;
    }

    /** Returns the wall-clock time of the nodes: the real time plus all advances. */
    public Instant now() {
        return Clock.of(system).instant();
    }

    /**
     * Moves the wall clock of this ring forward. That affects TTLs, {@code now()}, write timestamps, {@code gc_grace_seconds} and
     * the expiry of hints, but no timeout or periodic task. A ring in a directory keeps its clock across runs.
     *
     * <p>Drivers' timestamps move too: a request's default timestamp from the last 10 minutes of real time is shifted by all
     * advances. Other default timestamps and {@code USING TIMESTAMP} are stored as given.
     *
     * @throws IllegalArgumentException if the duration is negative, or the clock would reach the year 2038
     */
    public synchronized void advanceClock(Duration duration) {
        clock.advance(system, duration);
    }

    /**
     * Sets the wall clock back to the real time. Write timestamps stay ahead until {@link #truncateAll} has emptied all
     * tables, so that later writes still win.
     */
    public synchronized void resetClock() {
        RealTime.setOffset(system, Duration.ZERO);
    }

    /** Flushes the memtables of all running nodes, like {@code nodetool flush}. */
    public synchronized void flush() {
        maintain(running.ids(), RingHost.MaintenanceTask.FLUSH);
    }

    /**
     * Repairs the ring, and then flushes and compacts all running nodes. That purges the tombstones older than
     * {@code gc_grace_seconds}. Nothing is repaired while a node is paused or slow, and a node does not repair its
     * primary ranges while one of their replicas is down. Ranges that are not repaired keep their tombstones.
     */
    public synchronized void compact() {
        compact(running.ids().stream().map(LocalRing::numberOf).toList());
    }

    /** Does the same as {@link #compact()}, but flushes and compacts only these nodes. */
    public synchronized void compact(Collection<Integer> numbers) {
        var selected = numbers.stream().map(this::node).toList();
        if (faults.delays().isEmpty()) {
            hasRepairedAhead |= !Clock.of(system).offset().isZero();
            running.ids().forEach(this::repairIfReplicasAreUp);
        }
        maintain(selected, RingHost.MaintenanceTask.FLUSH);
        maintain(selected, RingHost.MaintenanceTask.COMPACT);
    }

    private void repairIfReplicasAreUp(NodeId node) {
        var outcome = join(host.operate(RepairSchedule.request(node)).outcome());
        if (!(outcome instanceof Operation.Completed) && outcome.cause() != Operation.Cause.NODE_DOWN) {
            throw new IllegalStateException(node + " cannot repair: " + outcome.reason());
        }
    }

    private void maintain(Collection<NodeId> selected, RingHost.MaintenanceTask task) {
        for (var node : selected) {
            if (join(HostQueries.maintain(host, node, task)) instanceof Maintenance.Failed failure) {
                throw new IllegalStateException(
                        node + " cannot " + task.name().toLowerCase(Locale.ROOT) + ": " + failure.reason());
            }
        }
    }

    /**
     * Runs an operation and waits for its end.
     *
     * @throws IllegalStateException if the operation is refused or fails
     */
    void operate(Request request) {
        var outcome = join(host.operate(request).outcome());
        if (!(outcome instanceof Operation.Completed)) {
            throw new IllegalStateException(request.node() + " cannot " + request.name() + ": " + outcome.reason());
        }
    }

    /**
     * Returns the matching statements that clients have sent, in order of arrival.
     *
     * @param node the number of the coordinator; empty for any
     * @throws IllegalArgumentException if there are none because the selected table does not exist
     */
    public List<StatementRules.Recorded> recorded(String selector, OptionalInt node) {
        var recorded = statements.recorded(selector, node);
        var selected = StatementSelector.parse(selector);
        if (recorded.isEmpty() && !running.ids().isEmpty() && selected.needsUserTable()) {
            StatementSelector.checkExists(selector, state().schema());
        }
        return recorded;
    }

    /** Returns the rules for client requests, and the recorded statements. */
    public StatementRules statements() {
        return statements;
    }

    /**
     * {@return a stage that completes when the ring's actor system has terminated, after {@link #close} or after a failure}
     */
    public CompletionStage<?> whenTerminated() {
        return host.whenTerminated();
    }

    /**
     * Flushes and stops all nodes, and blocks until they have stopped. Only {@link #close} may follow.
     *
     * @return {@code Failed} if a node could not flush, whose writes then remain in its commit log
     */
    public Operation.Outcome drain() {
        return join(host.drain());
    }

    /** Stops all nodes and the actor system, and blocks until they have stopped. */
    @Override
    public void close() {
        loopback.close();
        host.stop()
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
