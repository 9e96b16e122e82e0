package io.ringsim.deployment;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.check.Invariant;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.gossip.GossipState;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeDisk;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.hardware.TableRows;
import io.ringsim.host.Profile;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.Latency;
import io.ringsim.network.simulated.LatencySampler;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.node.Launch;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Request;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Probes;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.setup.HostLayout;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.TokenAllocation;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.StartupLog;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.Streamer;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Clients;
import io.ringsim.workload.CqlTransport;
import io.ringsim.workload.History;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import io.ringsim.workload.Workloads;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A complete ring in one deterministic simulation: real node actors and subsystems on a simulated network and simulated
 * disks. Time is virtual, and the same seed always produces the same run.
 *
 * <p>Virtual time advances only inside methods that run the simulation, such as {@link #runFor} and {@link #runUntil}.
 * They execute all nodes on the calling thread. This class is not thread-safe.
 *
 * <p>A test method annotated with {@code @RingTest} receives a ring that checks all invariants and writes a report; see
 * {@link io.ringsim.testkit.RingScenario}. Every method that runs such a ring throws an {@link AssertionError} as soon as
 * the run has to end, because of a violated invariant or a limit. A standalone ring from {@link #of} checks only the
 * invariants that are passed to {@link #expect}:
 *
 * <pre>{@code
 * try (var ring = RunningRing.of(5).replicating(3).seed(seed).start()) {
 *     ring.add("n6").bootstrap().await();
 *     ring.settle();
 *     ring.expect(Invariant.viewsAgree(), Invariant.replicasHoldTheirRanges());
 * }
 * }</pre>
 */
public final class RunningRing implements AutoCloseable {

    private static final Duration WAITING_MAX = Duration.ofDays(1);
    private static final Duration AGREEING_MAX = Duration.ofMinutes(2);

    /** The interval of an empty event. Conditions, samples and pace are evaluated after events, and an idle ring has none. */
    private static final Duration IDLE_TICK = Duration.ofMillis(100);

    private static final Duration INSTANT = Duration.ofNanos(1);

    /** The delay before a process that has ended by itself is started again. */
    static final Duration RESTART_DELAY = Duration.ofSeconds(1);

    /** The delay before a node that failed to start is restarted, as a service manager would do. */
    static final Duration START_RETRY_DELAY = Duration.ofSeconds(10);

    private final RingDesign design;
    private final RingSettings settings;
    private final Simulation simulation;
    private final SimulatedNetwork network;
    private final ActorSystem<Guardian.Command> system;
    private final SortedMap<NodeId, RingNode> nodes = new TreeMap<>();

    private final List<RingObserver> listeners = new ArrayList<>();
    private final CoordinatorReports requests = new CoordinatorReports(listeners);

    /** The node of each process, by the name of its actor. */
    private final SortedMap<String, NodeId> processes = new TreeMap<>();

    private final NodeProbes probes = new NodeProbes();
    private final Deployment deployment;
    private final List<RingOperation> operations = new ArrayList<>();

    /** The operations without an outcome, and the node that runs each. A starting node may have several. */
    private final Map<RingOperation, RingNode> unfinished = new LinkedHashMap<>();

    private final NodeDisks disks;
    private final StreamLedger streams = new StreamLedger();
    private final Workloads workloads;
    private final CqlTransport cqlTransport = new CqlTransport(this);
    private final List<DiskLoss> diskLosses = new ArrayList<>();
    private final BackgroundTraffic traffic;
    private final StreamPacer pacer;
    private final long seed;
    private final Map<Latency, LatencySampler> requestTimes = new HashMap<>();
    private BiFunction<NodeId, Location, RingSettings> overrides;
    private Consumer<RingNode> onEntered = node -> {};
    private IntConsumer onMembersStarted = count -> {};
    private int helpers;
    private Duration began = Duration.ZERO;
    private @Nullable RingDriver driver;
    private final SortedMap<NodeId, Launch.TokenOrigin> tokenOrigins = new TreeMap<>();
    private TokenAllocator tokenAllocator = TokenAllocation.defaultOf(Profile.RINGSIM);
    private Optional<Consumer<Duration>> inspection = Optional.empty();
    private Optional<DiskObserver> diskObserver = Optional.empty();

    private RunningRing(
            RingDesign design,
            RingSettings settings,
            SimulationSettings simulationSettings,
            Optional<HostLayout> layout,
            UnaryOperator<Subsystems> subsystems) {
        this.design = design;
        this.settings = settings;
        this.seed = simulationSettings.seed();
        this.simulation = Simulation.with(simulationSettings.strict(simulationSettings.strict() || hasHosts()));
        simulation.runOnDriverThread();
        this.network = new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness().fork("network"), settings.network());

        this.pacer = new StreamPacer(this);
        this.disks = new NodeDisks(design, this::settingsOf, storesRows(), simulation);
        this.deployment = hasHosts() ? new WholeHosts(this, layout, subsystems) : new SharedSystem(this, subsystems);
        this.system = simulation.start(
                "ringsim",
                Guardian.create(this::onNodeEvent, this::onNotStarted),
                hasHosts() ? HostConfigs.SIMULATED.withFallback(LibraryConfig.DEFAULTS) : LibraryConfig.DEFAULTS);
        this.workloads = new Workloads(this, settings, system::tell);
        this.traffic = new BackgroundTraffic(this);
        this.overrides = (node, location) -> settings;
        simulation.events().scheduleEvery(IDLE_TICK.toNanos(), IDLE_TICK.toNanos(), () -> {});
    }

    /**
     * Returns a builder for a ring of nodes n1, n2, ... in up to three racks of one datacenter.
     *
     * @param nodes the number of initial members; at least 1
     * @throws IllegalArgumentException if {@code nodes} is less than 1
     */
    public static RingBuilder of(int nodes) {
        return new RingBuilder(nodes);
    }

    /**
     * Starts a ring from a design, and runs the simulation until all members are NORMAL.
     *
     * @param design the initial members, keyspaces and data
     * @param simulationSettings the simulation settings, including the seed; the scheduling policy is taken from {@code settings}
     * @return the running ring, which the caller must close
     * @throws IllegalStateException if the members do not come up
     */
    @API(status = API.Status.INTERNAL)
    public static RunningRing start(RingDesign design, RingSettings settings, SimulationSettings simulationSettings) {
        return start(design, settings, simulationSettings, UnaryOperator.identity());
    }

    /**
     * Starts a ring whose nodes use modified subsystems.
     *
     * @param design the initial members, keyspaces and data
     * @param subsystems maps the default subsystems to the ones to use
     * @return the running ring, which the caller must close
     */
    @API(status = API.Status.INTERNAL)
    public static RunningRing start(
            RingDesign design,
            RingSettings settings,
            SimulationSettings simulationSettings,
            UnaryOperator<Subsystems> subsystems) {
        return start(design, settings, simulationSettings, Optional.empty(), subsystems, ring -> {});
    }

    /**
     * Starts a ring whose first start can be observed.
     *
     * @param design the members and their data
     * @param simulationSettings the seed and the limits
     * @param layout the hosts of a ring that the caller founds by starting them
     * @param subsystems decorates the subsystems of all nodes
     * @param beforeStart receives the ring before it has nodes
     * @return the running ring, which the caller must close
     */
    @API(status = API.Status.INTERNAL)
    public static RunningRing start(
            RingDesign design,
            RingSettings settings,
            SimulationSettings simulationSettings,
            Optional<HostLayout> layout,
            UnaryOperator<Subsystems> subsystems,
            Consumer<RunningRing> beforeStart) {
        var ring = new RunningRing(design, settings, simulationSettings.policy(settings.policy()), layout, subsystems);
        try {
            beforeStart.accept(ring);
            ring.deployment.startMembers();
        } catch (CancellationException cancelled) {
            ring.simulation.leave();
            throw cancelled;
        }
        ring.traffic.start();
        return ring;
    }

    /**
     * Reports the number of initial members that have been started so far. Call this before the ring starts.
     *
     * @param observer may throw {@link CancellationException} to abandon the ring
     */
    @API(status = API.Status.INTERNAL)
    public void observeStart(IntConsumer observer) {
        onMembersStarted = observer;
    }

    void onMemberStarted() {
        onMembersStarted.accept(nodes.size());
    }

    /** {@return whether the nodes run on whole hosts, with the code that is deployed} */
    @API(status = API.Status.INTERNAL)
    public boolean hasHosts() {
        return settings.membership() == MembershipKind.AKKA_CLUSTER;
    }

    /** {@return the membership protocol of the nodes} */
    @API(status = API.Status.INTERNAL)
    public MembershipKind membership() {
        return settings.membership();
    }

    /** {@return whether the nodes have a storage engine, and not only size-only tables} A host always has one. */
    @API(status = API.Status.INTERNAL)
    public boolean storesRows() {
        return design.hasRows() || hasHosts();
    }

    /** Makes the current time the ring's time zero. */
    void resetTime() {
        began = simulation.now();
    }

    public Deployment deployment() {
        return deployment;
    }

    NodeProbes probes() {
        return probes;
    }

    /** Spawns an actor that belongs to no node. The caller can use it at once, even inside another actor. */
    public <T> ActorRef<T> spawnHelper(Behavior<T> behavior) {
        return system.systemActorOf(behavior, "helper-" + ++helpers, Props.empty());
    }

    /** Returns an actor that passes its first message to a callback, and stops. */
    public static <T> Behavior<T> once(Consumer<T> callback) {
        return Behaviors.receiveMessage(message -> {
            callback.accept(message);
            return Behaviors.stopped();
        });
    }

    public ActorSystem<?> system() {
        return system;
    }

    public CqlTransport cqlTransport() {
        return cqlTransport;
    }

    /**
     * Adds and starts a node with an empty disk and the ring's number of tokens. The racks are filled evenly. The node is
     * not a member until it {@linkplain RingNode#bootstrap bootstraps}.
     *
     * @throws IllegalArgumentException if the name is already in use, or the scenario has several datacenters
     */
    public RingNode add(String name) {
        return add(new NodeId(name), Optional.empty());
    }

    /**
     * Adds and starts a node in the given rack, as {@link #add(String)} does.
     *
     * @throws IllegalArgumentException if the name is already in use, or the scenario has no such datacenter or rack
     */
    public RingNode add(String name, String datacenter, String rack) {
        return add(new NodeId(name), Optional.of(new Location(datacenter, rack)));
    }

    private RingNode add(NodeId id, Optional<Location> location) {
        var place = location.orElse(RingBuilder.location(nodes.size() + 1));
        int count = design.members().get(0).tokens().size();
        tokenOrigins.putIfAbsent(
                id,
                tokenAllocator.equals(TokenAllocation.RANDOM)
                        ? Launch.TokenOrigin.RANDOM
                        : Launch.TokenOrigin.ALLOCATED);
        return route(
                run -> run.add(id, location),
                () -> add(id, place, newTokens(tokenAllocator, id, place, count, List.of(), any -> false)));
    }

    void allocateTokensWith(TokenAllocator allocator) {
        tokenAllocator = allocator;
    }

    /**
     * {@return unused tokens for a new node} Nodes that have yet to join count as members.
     *
     * @param allocator chooses the tokens
     * @param reserved the tokens of nodes that will be added later
     * @param isIgnored selects the nodes whose tokens are free again
     */
    @API(status = API.Status.INTERNAL)
    public List<Token> newTokens(
            TokenAllocator allocator,
            NodeId id,
            Location location,
            int count,
            List<Token> reserved,
            Predicate<RingNode> isIgnored) {
        var allocation = new TokenAllocation(allocator, design.partitioner(), design.keyspaces(), seed);
        allocation.reserve(reserved);
        nodes.values().stream()
                .filter(node -> node.isPresent() && !isIgnored.test(node))
                .forEach(node -> allocation.add(node.id(), node.location(), node.tokens()));
        return allocation.allocate(id, location, count);
    }

    /**
     * Adds and starts a node with an empty disk. It is not a member until it {@linkplain RingNode#bootstrap
     * bootstraps}.
     *
     * @param tokens the tokens that it will bootstrap with
     * @throws IllegalArgumentException if the name is already in use
     */
    public RingNode add(NodeId id, Location location, List<Token> tokens) {
        if (nodes.containsKey(id)) {
            throw new IllegalArgumentException("node " + id + " already exists");
        }
        return route(run -> run.add(id, location, tokens), () -> {
            var node = enter(id, location, tokens, emptyDisk(id, location));
            start(node);
            return node;
        });
    }

    RingNode enter(NodeId id, Location location, List<Token> tokens, NodeDisk disk) {
        var own = settingsOf(id, location);
        var cpu = new NodeCpu(
                own.costs(),
                requestTimes.computeIfAbsent(own.costs().request(), LatencySampler::of),
                simulation.clock(),
                simulation.randomness().fork("cpu of " + id));
        var node = new RingNode(this, id, location, tokens, disk, cpu, own);
        nodes.put(id, node);
        processes.put(id.value(), id); // the name of its actor on a host
        network.place(id, location);
        network.setBandwidth(id, own.network().egress(), own.network().ingress());
        onEntered.accept(node);
        return node;
    }

    /** {@return the node that an actor belongs to, or empty for an actor outside the nodes, such as a client} */
    @API(status = API.Status.INTERNAL)
    public Optional<NodeId> nodeOf(ActorPath actor) {
        var process = actor;
        for (int depth = actor.elements().size(); depth > 2; depth--) {
            process = process.parent();
        }
        return Optional.ofNullable(processes.get(process.name()));
    }

    /** Returns the newest token ring that a node has reported to the clients. Does not query the nodes. */
    public TokenRing latestMembers() {
        return workloads.latestMembers();
    }

    NodeDisk emptyDisk(NodeId id, Location location) {
        if (nodes.containsKey(id)) {
            recordLoss(id, Duration.ZERO, true);
            workloads.diskLost(id);
        }
        var disk = disks.empty(id, location);
        diskObserver.ifPresent(observer -> {
            if (nodes.containsKey(id)) {
                observer.erased(id);
            }
            disk.observe(id, observer);
        });
        return disk;
    }

    /**
     * The loss of what a node wrote to its disk in a period.
     *
     * @param isTotal whether the disk is empty now, and not merely without what was not fsynced
     */
    @API(status = API.Status.INTERNAL)
    public record DiskLoss(NodeId node, Duration from, Duration at, boolean isTotal) {}

    public void recordLoss(NodeId node, Duration from, boolean isTotal) {
        diskLosses.add(new DiskLoss(node, from, now(), isTotal));
    }

    /** {@return the losses of data on the nodes' disks so far, oldest first} */
    @API(status = API.Status.INTERNAL)
    public List<DiskLoss> diskLosses() {
        return List.copyOf(diskLosses);
    }

    /** {@return whether a node's disk was emptied, and the node has not become a member again} */
    @API(status = API.Status.INTERNAL)
    public boolean hasLostDisk(NodeId id) {
        return diskLosses.stream()
                        .anyMatch(loss -> loss.isTotal() && loss.node().equals(id))
                && node(id).disk().stage() != NodeRecord.Stage.COMPLETED;
    }

    /**
     * Reports the content of all current and future disks to an observer.
     *
     * @param observer the observer, which replaces the previous one
     */
    @API(status = API.Status.INTERNAL)
    public void observeDisks(DiskObserver observer) {
        diskObserver = Optional.of(observer);
        nodes.forEach((id, node) -> node.disk().observe(id, observer));
    }

    /** Starts a stopped node from the data on its disk. */
    void start(RingNode node) {
        spawn(node);
        simulation.runUntil(() -> node.sharingProcess().stream().allMatch(RingNode::isRunning), INSTANT);
    }

    void spawn(RingNode first) {
        for (var node : first.sharingProcess()) {
            node.startsAgain(false);
            node.become(Mode.STARTING);
            String process = node.nextProcessName();
            processes.put(process, node.id());
            system.tell(new Guardian.Spawn(process, watcher -> deployment.start(node, watcher), node::started));
        }
    }

    public RingSettings settings() {
        return settings;
    }

    /**
     * Gives nodes their own hardware. Call this before the ring starts.
     *
     * @param hardware returns a node's settings, of which the costs, the storage and the bandwidths apply
     * @param links sets the links of a node that has just been placed in the network
     */
    @API(status = API.Status.INTERNAL)
    public void override(BiFunction<NodeId, Location, RingSettings> hardware, Consumer<RingNode> links) {
        overrides = hardware;
        onEntered = links;
    }

    private RingSettings settingsOf(NodeId node, Location location) {
        return overrides.apply(node, location);
    }

    public NodeDisks disks() {
        return disks;
    }

    void started(RingNode node) {
        workloads.started(node);
        if (traffic.isActive()) {
            system.tell(new Guardian.Subscribe(node.process(), traffic::onState));
        }
        // StorageService#joinTokenRing runs at every start. A host has its own retries.
        if (!hasHosts() && settings.operations().rules().isCassandra()) {
            node.unfinishedJoin().ifPresent(request -> {
                var operation = trackAutomatic(node, request);
                send(node, request, outcome -> onStartupJoinEnded(node, operation, outcome));
            });
        }
    }

    private void onStartupJoinEnded(RingNode node, RingOperation operation, Outcome outcome) {
        end(operation, outcome);
        if (outcome.cause() == Operation.Cause.RESUME_DISABLED) {
            var process = node.process();
            simulation.events().schedule(0, () -> {
                if (node.isRunning() && node.process().equals(process)) {
                    endProcess(node, Shutdown.KILL, "exited");
                }
            });
        }
    }

    /** Ends the background traffic of all tables, so that an overloaded ring can recover for the final checks. */
    @API(status = API.Status.INTERNAL)
    public void stopBackgroundTraffic() {
        traffic.stop();
    }

    /** {@return the background requests per second that the ring is receiving} */
    @API(status = API.Status.INTERNAL)
    public double backgroundRate() {
        return traffic.requestRate();
    }

    /** {@return a description of the first disk that background writes filled, or empty if all of them fitted} */
    @API(status = API.Status.INTERNAL)
    public Optional<Violation> backgroundFailure() {
        return traffic.failure();
    }

    BackgroundTraffic traffic() {
        return traffic;
    }

    StreamPacer pacer() {
        return pacer;
    }

    /** Makes the streams send the bytes that have passed in their current steps. Call this before injecting a fault. */
    @API(status = API.Status.INTERNAL)
    public void flushStreams() {
        pacer.flush();
    }

    /**
     * Sets the observer of the probes that the nodes reach. It must not run the ring.
     *
     * @param observer receives the probe and its node, which is empty for code that belongs to no node
     */
    @API(status = API.Status.INTERNAL)
    public void observeProbes(BiConsumer<Probe, Optional<NodeId>> observer) {
        Probes.observe(simulation, (probe, actor) -> observer.accept((Probe) probe, actor.flatMap(deployment::nodeOf)));
    }

    /**
     * {@return whether no bytes are missing} Otherwise the node's streams report their progress as soon as that many more
     * bytes have passed.
     *
     * @param node the sender or receiver
     * @param missing the bytes that a condition still waits for
     */
    @API(status = API.Status.INTERNAL)
    public boolean reportAfter(NodeId node, double missing) {
        if (missing > 0) {
            pacer.endAfter(node, missing);
        }
        return missing <= 0;
    }

    /** Pauses the node's process and holds back its messages; returns the action that resumes it. */
    Runnable pause(RingNode node) {
        flushStreams();
        var since = now();
        var held = network.hold(
                LinkSet.around(node.sharingProcess().stream().map(RingNode::id).toList()));
        var resume = deployment.pause(node);
        node.sharingProcess().forEach(workloads::paused);
        return () -> {
            resume.run();
            held.release();
            node.sharingProcess().forEach(paused -> workloads.wasUnresponsive(paused.id(), since));
        };
    }

    void crash(RingNode node, Shutdown shutdown) {
        flushStreams();
        endProcess(node, shutdown, shutdown == Shutdown.ORDERLY ? "stopped" : "crashed");
        simulation.runFor(Duration.ZERO);
    }

    /** Schedules another start of a node that could not open its storage. */
    private void onNotStarted(ActorRef<?> process, String reason) {
        nodes.values().stream()
                .filter(node -> node.isRunning() && node.process().equals(process))
                .findFirst()
                .ifPresent(node ->
                        restartLater(node, Shutdown.POWER_LOSS, "could not start: " + reason, START_RETRY_DELAY));
    }

    void restartLater(RingNode node, Shutdown shutdown, String reason, Duration delay) {
        listeners.forEach(listener -> listener.onProcessExit(now(), node, reason));
        endProcess(node, shutdown, reason);
        node.sharingProcess().forEach(ended -> ended.startsAgain(true));
        simulation.events().schedule(delay.toNanos(), () -> {
            if (!node.isRunning() && node.startsAgain()) {
                spawn(node);
            }
        });
    }

    /** Ends the process of a node. Its operations stay open. */
    void stopProcess(RingNode first, Shutdown shutdown) {
        deployment.stop(first, shutdown);
        for (var node : first.sharingProcess()) {
            probes.stopped(node.id());
            system.tell(new Guardian.Stop(node.process()));
            node.stopped();
            workloads.stopped(node.id());
            streams.processEnded(node.id());
        }
    }

    void releaseDisk(RingNode node, boolean isPowerLoss) {
        diskObserver.ifPresent(observer -> observer.crashed(node.id()));
        node.disk().release(isPowerLoss);
    }

    /** Ends the process of a node, and fails its operations with the given reason. */
    private void endProcess(RingNode first, Shutdown shutdown, String reason) {
        if (shutdown == Shutdown.POWER_LOSS) {
            first.sharingProcess().forEach(node -> workloads.crashed(node.id()));
        }
        stopProcess(first, shutdown);
        failOperations(first, reason, any -> true);
    }

    /** Fails the matching operations of all nodes in a process that has ended. */
    void failOperations(RingNode first, String reason, Predicate<RingOperation> filter) {
        for (var node : first.sharingProcess()) {
            for (var operation : List.copyOf(unfinished.keySet())) {
                if (node.equals(unfinished.get(operation)) && filter.test(operation)) {
                    operation.markInterrupted();
                    end(operation, new Failed(node + " " + reason, List.of()));
                }
            }
        }
    }

    /**
     * Starts the {@linkplain Workload#on default workload} on the first table with rows. Returns immediately.
     *
     * @param level the consistency level of all writes and reads
     * @throws IllegalArgumentException if the level is ANY or serial
     * @throws IllegalStateException if the ring has no rows, or its scenario already has clients
     */
    public RunningWorkload clients(ConsistencyLevel level) {
        if (!design.hasRows()) {
            throw new IllegalStateException(
                    "clients need a table with rows, but this ring models only sizes; set rows(...)");
        }
        return run(Workload.on(design.rowTables().get(0).id()).at(level, level));
    }

    /**
     * {@return the clients that were started first, such as those of the scenario's {@code workload}}
     *
     * @throws IllegalStateException if no clients have been started
     */
    public RunningWorkload clients() {
        return workloads
                .first()
                .orElseThrow(
                        () -> new IllegalStateException("the ring has no clients; start them with clients(QUORUM)"));
    }

    /**
     * Starts workload clients, which write and read while the simulation runs.
     *
     * @param workload the table, request mix and rate
     * @throws IllegalArgumentException if the workload's table is not a row table of this ring, or one of its
     *     coordinators is not a node of this ring
     */
    public RunningWorkload run(Workload workload) {
        workload.policy().coordinators().forEach(this::node);
        return run(workload, List.of());
    }

    /**
     * Starts workload clients whose keys may also lie on the tokens of nodes that will join later.
     *
     * @param workload the table, request mix and rate
     * @param joining the tokens of the nodes that will join
     * @throws IllegalArgumentException if the workload's table is not a row table of this ring
     */
    public RunningWorkload run(Workload workload, List<Token> joining) {
        return route(run -> run.startClients(workload, joining), () -> startClients(workload, joining));
    }

    private RunningWorkload startClients(Workload workload, List<Token> joining) {
        return workloads.start(workload, joining, clients -> {
            var histories = new ArrayList<History>();
            ask(History.class, replyTo -> clients.actor().tell(new Clients.GetHistory(replyTo)), histories::add);
            await(() -> !histories.isEmpty());
            return histories.get(0);
        });
    }

    void cleanUp(RingNode node) {
        var cleanup = node.operate(new Cleanup(node.id()));
        runUntil(cleanup::isDone, WAITING_MAX);
        if (!cleanup.isCompleted()) {
            throw new IllegalStateException(node + " failed to complete its cleanup: " + cleanup.outcome());
        }
    }

    RingOperation operate(RingNode node, Request request) {
        var automatic = node.operation()
                .filter(last -> last.isAutomatic()
                        && request.kind().has(Effect.JOINS)
                        && (!last.isDone() || (last.hasCompleted() && (hasHosts() || node.hasBeenNormal()))));
        if (automatic.isPresent()) {
            return automatic.get();
        }

        if (request.kind().has(Effect.JOINS)
                && request.kind().has(Effect.STREAMS_GAINED_RANGES)
                && !node.hasBeenNormal()) {
            node.joining(request);
        }
        var operation = RingOperation.of(this, request);
        send(node, request, outcome -> end(operation, outcome));
        track(node, operation);
        return operation;
    }

    /**
     * Records an attempt to join that a host has begun by itself, after a failure or a restart. Refusals, which
     * a host retries every two seconds, are left out.
     */
    private void trackIfAutomatic(Node.OperationProgressed progress) {
        var node = node(progress.node());
        boolean isAccepted =
                !(progress.event() instanceof Operation.Step || progress.event() instanceof Operation.Ended);
        if (hasHosts()
                && progress.request().kind().has(Effect.JOINS)
                && isAccepted
                && !unfinished.containsValue(node)) {
            trackAutomatic(node, progress.request());
        }
    }

    private RingOperation trackAutomatic(RingNode node, Request request) {
        var operation = RingOperation.automatic(this, request);
        track(node, operation);
        listeners.forEach(listener -> listener.onAutomaticOperation(now(), operation));
        return operation;
    }

    void onJoinAttempted(RingNode node, Outcome outcome) {
        node.operation().filter(RingOperation::isAutomatic).ifPresent(operation -> end(operation, outcome));
    }

    RingOperation restart(RingNode node, Duration downtime) {
        var refusal = OrderlyRestart.refusal(node);
        if (refusal.isPresent()) {
            return RingOperation.refused(OrderlyRestart.NAME, node.id(), this, refusal.get());
        }
        var operation = RingOperation.restartOf(this, node.id());
        track(node, operation);
        simulation.events().schedule(0, new OrderlyRestart(this, node, downtime, operation)::begin);
        return operation;
    }

    void onRestartStep(RingOperation restart) {
        listeners.forEach(listener -> listener.onRestartStep(now(), restart));
    }

    private void track(RingNode node, RingOperation operation) {
        if (!operation.has(Effect.CONCURRENT)
                && node.operation().filter(last -> !last.isDone()).isEmpty()) {
            node.operating(operation);
        }
        operations.add(operation);
        unfinished.put(operation, node);
    }

    void send(RingNode node, Request request, Consumer<Outcome> onOutcome) {
        var process = node.process();
        ask(Outcome.class, replyTo -> process.tell(new Node.Operate(request, replyTo)), onOutcome);
    }

    void end(RingOperation operation, Outcome outcome) {
        if (unfinished.remove(operation) != null) {
            operation.end(outcome, now());
            operation.evicted().map(id -> nodes.get(id)).ifPresent(RingNode::evict);
        }
    }

    <T> ClientRequest<T> request(RingNode node, Class<T> type, Function<ActorRef<? super T>, Node.Command> command) {
        var request = new ClientRequest<T>(node.id(), now());
        var process = node.process();
        ask(type, replyTo -> process.tell(command.apply(replyTo)), outcome -> request.end(outcome, now()));
        return request;
    }

    /** Sends a request without waiting, and passes its single reply to {@code onReply}. */
    private <T> void ask(Class<T> type, Consumer<ActorRef<Object>> request, Consumer<T> onReply) {
        system.tell(new Guardian.Ask(request, reply -> onReply.accept(type.cast(reply))));
    }

    /**
     * Waits for replies without advancing virtual time. Only a node that is still starting may fail to reply
     * immediately.
     */
    private void await(BooleanSupplier answered) {
        directly(() -> simulation.runUntil(answered, INSTANT));
        if (!answered.getAsBoolean()
                && nodes().stream().noneMatch(node -> node.isRunning() && node.mode() == Mode.STARTING)) {
            throw new IllegalStateException(
                    "a node did not reply at " + Amounts.timestamp(now()) + " (seed " + seed + ")");
        }
    }

    void onNodeEvent(Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            node(changed.node()).become(changed.mode());
        } else if (event instanceof Node.Streamed streamed) {
            streams.add(now(), streamed);
        } else if (event instanceof Node.OperationProgressed moved) {
            trackIfAutomatic(moved);
            workloads.onProgress(moved);
            if (moved.event() instanceof PersistState remember) {
                node(moved.node()).setTokens(remember.tokens());
            }
            node(moved.node()).operation().ifPresent(operation -> operation.onEvent(now(), moved.event()));
        } else if (event instanceof Node.StreamedForPeer part) {
            unfinished.keySet().stream()
                    .filter(operation -> operation.isFor(part.request()))
                    .forEach(operation -> operation.progress().add(now(), part.event()));
        }
        listeners.forEach(listener -> listener.onEvent(now(), event));
    }

    void onStartupStep(StartupLog.Entry step) {
        listeners.forEach(listener -> listener.onStartupStep(step));
    }

    void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
        listeners.forEach(listener -> listener.onMetadata(now(), node, step, state));
    }

    /**
     * Records the source of a node's tokens, for its start-up log. By default they count as configured.
     *
     * @param node the node, which need not exist yet
     */
    @API(status = API.Status.INTERNAL)
    public void setTokenOrigin(NodeId node, Launch.TokenOrigin origin) {
        tokenOrigins.put(node, origin);
    }

    Launch.TokenOrigin tokenOrigin(NodeId node) {
        return tokenOrigins.getOrDefault(node, Launch.TokenOrigin.CONFIGURED);
    }

    /**
     * Runs an inspection once, without changing the run: after all events up to a time, or else when the ring is closed.
     * Replaces any earlier inspection.
     *
     * @param time the ring's virtual time, or empty for the end; a time in the past means now
     * @param inspector receives the actual time; it must not send messages or advance the simulation
     */
    @API(status = API.Status.INTERNAL)
    public void inspectAt(Optional<Duration> time, Consumer<Duration> inspector) {
        inspection = Optional.of(inspector);
        time.map(wanted -> wanted.compareTo(now()) < 0 ? now() : wanted)
                .ifPresent(at -> simulation.clock().beforePassing(began.plus(at).toNanos(), () -> inspect(at)));
    }

    private void inspect(Duration at) {
        var due = inspection;
        inspection = Optional.empty();
        due.ifPresent(inspector -> inspector.accept(at));
    }

    /** {@return a node's state, read without a message} Empty if the node is down, or is still opening its storage. */
    @API(status = API.Status.INTERNAL)
    public Optional<Node.State> peek(RingNode node) {
        return Optional.ofNullable(probes.states.get(node.id()))
                .filter(any -> node.isRunning())
                .map(Supplier::get);
    }

    /** {@return the states that a node's gossiper knows, in name order} Empty if the node runs no Cassandra gossip. */
    @API(status = API.Status.INTERNAL)
    public List<GossipState> gossipStates(RingNode node) {
        return deployment.gossipStates(node.id());
    }

    void onProcessChanged(RingNode node) {
        listeners.forEach(listener -> listener.onProcessChanged(now(), node));
    }

    void onMembershipEvent(RingNode node, Membership.Event membershipEvent) {
        node.onMembershipEvent(membershipEvent);
        listeners.forEach(listener -> listener.onMembershipEvent(now(), node.id(), membershipEvent));
    }

    /**
     * Runs the simulation on the calling thread.
     *
     * @param duration the virtual time to advance
     */
    public void runFor(Duration duration) {
        runUntil(() -> false, duration);
    }

    /**
     * Runs the simulation on the calling thread until a condition is true. Use {@link #await} to fail on timeout.
     *
     * @param condition the condition, which is evaluated repeatedly as the simulation runs
     * @param within the timeout, in virtual time
     * @return true if the condition became true, false on timeout
     */
    public boolean runUntil(BooleanSupplier condition, Duration within) {
        return advance(condition, Optional.of(within));
    }

    private boolean advance(BooleanSupplier condition, Optional<Duration> within) {
        return route(
                run -> run.runUntil(condition, within),
                () -> simulation.runUntil(condition, within.orElse(WAITING_MAX)));
    }

    /**
     * Runs the simulation on the calling thread until a condition is true.
     *
     * @param description what the caller waits for, for the failure message
     * @param condition the condition, which is evaluated after each simulation step and must not change the ring
     * @param within the timeout, in virtual time
     * @throws AssertionError on timeout; the message lists the running operations, the faults and the nodes that are down
     */
    public void await(String description, BooleanSupplier condition, Duration within) {
        waitFor(description, condition, Optional.of(within));
    }

    public void waitFor(String description, BooleanSupplier condition, Optional<Duration> within) {
        var since = now();
        if (!advance(condition, within)) {
            throw failure("timed out after " + Amounts.duration(now().minus(since)) + " of virtual time, waiting for "
                    + description);
        }
    }

    /**
     * Runs the simulation until the operations have ended and all nodes agree on the ring. A scenario also waits for its
     * timeline, the minimum duration of its workload, and the faults that have a duration.
     *
     * @throws AssertionError if an operation does not end, or the nodes disagree two virtual minutes later
     */
    public void settle() {
        perform(RingDriver::settle, () -> waitFor("all operations to end", unfinished::isEmpty, Optional.empty()));
        var end = now().plus(AGREEING_MAX);
        while (now().compareTo(end) < 0
                && !Invariant.viewsAgree().violations(this).isEmpty()) {
            runFor(Duration.ofSeconds(1));
        }
        expect(Invariant.viewsAgree());
    }

    public AssertionError failure(String problem) {
        return failure(problem, route(RingDriver::activeFaults, List::of));
    }

    /**
     * {@return an error that also says what each running operation waits for, and which nodes are unavailable}
     *
     * @param problem what failed
     * @param faults the active faults
     */
    @API(status = API.Status.INTERNAL)
    public AssertionError failure(String problem, List<String> faults) {
        var lines = new ArrayList<String>();
        lines.add(problem + " (at " + Amounts.timestamp(now()) + ", seed " + seed + ")");
        unfinished.keySet().forEach(operation -> lines.add(operation.describeWait()));
        nodes.values().stream()
                .filter(node -> !node.isRunning() || node.isPaused())
                .forEach(node -> lines.add(node + (node.isPaused() ? " is paused" : " is down")));
        faults.forEach(fault -> lines.add("active fault: " + fault));
        return new AssertionError(String.join("\n  ", lines));
    }

    /**
     * {@return the names of the members, ordered like {@link #nodes}, as an immutable list} A node is a member from the
     * time it reports NORMAL until it has left, or its removal or replacement has completed, also while it is down. Its
     * peers may learn of that later; {@link #nodeStates} has their views.
     */
    public List<String> members() {
        return nodes.values().stream()
                .filter(RingNode::isMember)
                .map(node -> node.id().value())
                .toList();
    }

    /**
     * {@return an immutable snapshot of each running node's state and ring view, ordered by node name} Paused nodes,
     * and nodes that are still opening their storage, are omitted.
     */
    public List<Node.State> nodeStates() {
        directly(() -> simulation.runFor(Duration.ZERO)); // the nodes first process the messages that have arrived
        return nodes().stream()
                .filter(node -> !node.isPaused())
                .flatMap(node -> peek(node).stream())
                .toList();
    }

    /**
     * {@return the keyspaces and their current replication, as seen by the first running node} Falls back to the
     * initial design if no node is running. Other nodes may disagree during a schema change.
     */
    public List<Keyspace> keyspaces() {
        return nodeStates().stream().findFirst().map(Node.State::keyspaces).orElse(design.keyspaces());
    }

    /**
     * Returns the resources that running nodes still hold: open stream sessions, SSTable references and partially
     * received files.
     */
    public List<Violation> leaks() {
        var held = new ArrayList<Violation>();
        var answers = new int[1];
        var queried = new TreeMap<>(probes.holders);
        queried.keySet().removeIf(node -> node(node).isPaused());
        queried.forEach((node, holders) -> {
            ask(
                    Maintenance.OpenResources.class,
                    replyTo -> holders.store().tell(new Maintenance.GetOpenResources(replyTo)),
                    open -> {
                        answers[0]++;
                        if (open.references() + open.temporaries() > 0) {
                            held.add(Violation.of(
                                            ViolationKind.RESOURCE_LEAKED,
                                            node + " holds " + open.references() + " references and "
                                                    + open.temporaries() + " partially received files",
                                            node)
                                    .withCause("files"));
                        }
                    });
            ask(
                    Streamer.Sessions.class,
                    replyTo -> holders.streamer().tell(new Streamer.GetSessions(replyTo)),
                    sessions -> {
                        answers[0]++;
                        if (sessions.open() > 0) {
                            held.add(Violation.of(
                                            ViolationKind.RESOURCE_LEAKED,
                                            node + " has " + sessions.open() + " open sessions",
                                            node)
                                    .withCause("sessions"));
                        }
                    });
        });
        await(() -> answers[0] == 2 * queried.size());
        return held;
    }

    /**
     * Asserts that the invariants hold now.
     *
     * @param invariants the invariants to check, in order
     * @throws AssertionError for the first violated invariant; the message includes the virtual time and the seed
     */
    public void expect(Invariant... invariants) {
        for (var invariant : invariants) {
            var violations = invariant.violations(this);
            if (!violations.isEmpty()) {
                throw new AssertionError("invariant '" + invariant.name() + "' is violated at "
                        + Amounts.timestamp(now()) + " (seed " + seed() + "): " + String.join("; ", violations));
            }
        }
    }

    /** Registers a listener for all future node events. */
    public void listen(RingObserver listener) {
        listeners.add(listener);
    }

    public CoordinatorReports requests() {
        return requests;
    }

    /** {@return the virtual time since all initial members were up} */
    public Duration now() {
        return simulation.now().minus(began);
    }

    /** {@return the random seed of the simulation} */
    public long seed() {
        return seed;
    }

    /** {@return the initial design, which does not reflect later changes} */
    @API(status = API.Status.INTERNAL)
    public RingDesign design() {
        return design;
    }

    /** {@return the simulation in which the ring runs} */
    public Simulation simulation() {
        return simulation;
    }

    /**
     * Partitions the network between two nodes, in both directions. Both still reach all other nodes; see {@link #isolate}.
     *
     * @param one the name of a node
     * @param other the name of another node
     * @return the fault, which lasts until it is ended
     * @throws IllegalArgumentException if a node does not exist, or the names are equal
     */
    public InjectedFault partition(String one, String other) {
        return partition(List.of(one), List.of(other));
    }

    /**
     * Partitions the network between two groups of nodes, in both directions. Other nodes reach both groups.
     *
     * @param one the names of the nodes on one side
     * @param other the names of the nodes on the other side
     * @return the fault, which lasts until it is ended
     * @throws IllegalArgumentException if a node does not exist or is on both sides, or a side is empty
     */
    public InjectedFault partition(List<String> one, List<String> other) {
        if (one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other)) {
            throw new IllegalArgumentException(
                    "a partition needs two disjoint groups of at least one node, but got " + one + " and " + other);
        }
        var links = LinkSet.between(ids(one), ids(other));
        return route(run -> run.step("fault: partition, between: [" + quoted(one) + ", " + quoted(other) + "]"), () -> {
            flushStreams();
            return endingWith(network.partition(links)::heal);
        });
    }

    /**
     * Partitions the network between the given nodes and all other nodes that exist now.
     *
     * @param names the nodes on one side of the partition
     * @return the fault, which lasts until it is ended
     * @throws IllegalArgumentException if a node does not exist, or a side is empty
     */
    public InjectedFault isolate(String... names) {
        var side = List.of(names);
        return partition(
                side,
                nodes.keySet().stream()
                        .map(NodeId::value)
                        .filter(name -> !side.contains(name))
                        .toList());
    }

    private List<NodeId> ids(List<String> names) {
        return names.stream().map(name -> node(name).id()).toList();
    }

    private static List<String> quoted(List<String> names) {
        return names.stream().map(YamlText::quoted).toList();
    }

    /**
     * Injects any fault that a scenario file can name, for example {@code inject("slow-disk", "node: n1, factor: 10")}.
     *
     * @param kind the value of {@code fault:} in a scenario file
     * @param options the other keys of the step, in YAML flow style without braces; may be empty
     * @return the fault, which lasts until it is ended unless the options limit it
     * @throws IllegalArgumentException if the kind or an option is invalid
     * @throws IllegalStateException if this is a standalone ring
     */
    public InjectedFault inject(String kind, String options) {
        return route(run -> run.step("fault: " + YamlText.quoted(kind) + ", " + options), () -> {
            throw new IllegalStateException("inject needs a scenario run; call it from the body of a @RingTest method");
        });
    }

    /**
     * Clears the active faults, as the step {@code fault: heal} does. Crashed nodes stay down, and stuck disks
     * recover only when their time is up. A standalone ring clears only its network faults.
     */
    public void heal() {
        perform(run -> run.step("fault: heal"), network::heal);
    }

    /** Returns the handle of a fault that no driver manages. The action must tolerate repeated calls. */
    InjectedFault endingWith(Runnable end) {
        return new InjectedFault(this, delay -> {
            if (delay.isZero()) {
                end.run();
                simulation.runFor(Duration.ZERO);
            } else {
                simulation.events().schedule(delay.toNanos(), end);
            }
        });
    }

    /**
     * Sets the driver that executes all further operations, faults and waits.
     *
     * @param other the driver, or null to execute them directly
     */
    @API(status = API.Status.INTERNAL)
    public void driveWith(@Nullable RingDriver other) {
        driver = other;
    }

    /** Returns whether the caller is a test with a driver, and not the driver, a check or an actor. */
    boolean isCalledByTest() {
        return driver != null && driver.isTest();
    }

    /** Passes a call to the driver, or executes it directly if there is none or the call comes from the driver. */
    <T> T route(Function<RingDriver, T> driven, Supplier<T> direct) {
        var current = driver;
        if (current == null) {
            return direct.get();
        }
        driver = null;
        try {
            return driven.apply(current);
        } finally {
            driver = current;
        }
    }

    /** Like {@link #route}, for a call without a result. */
    public void perform(Consumer<RingDriver> driven, Runnable direct) {
        var current = driver;
        directly(current == null ? direct : () -> driven.accept(current));
    }

    /** Runs an action whose calls bypass the driver. */
    void directly(Runnable action) {
        var current = driver;
        driver = null;
        try {
            action.run();
        } finally {
            driver = current;
        }
    }

    /** {@return the simulated network, for injecting network faults} */
    @API(status = API.Status.INTERNAL)
    public SimulatedNetwork network() {
        return network;
    }

    /**
     * {@return the node with the given name}
     *
     * @param name the node's name, such as {@code n1}
     * @throws IllegalArgumentException if the node does not exist
     */
    public RingNode node(String name) {
        return node(new NodeId(name));
    }

    /**
     * {@return the node with the given ID}
     *
     * @throws IllegalArgumentException if the node does not exist
     */
    public RingNode node(NodeId id) {
        var node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("unknown node " + id + "; the nodes are " + nodes.keySet());
        }
        return node;
    }

    /** {@return the node with the given ID, or empty if it has not been added} */
    public Optional<RingNode> find(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /**
     * {@return an unmodifiable view of all nodes ever added, including those that are down or have left, ordered by
     * name}
     */
    public Collection<RingNode> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    /** {@return an unmodifiable view of all requested operations, oldest first} */
    public List<RingOperation> operations() {
        return Collections.unmodifiableList(operations);
    }

    /** {@return a snapshot of the operations that have not ended, oldest first} */
    @API(status = API.Status.INTERNAL)
    public List<RingOperation> unfinishedOperations() {
        return List.copyOf(unfinished.keySet());
    }

    /**
     * {@return the number of operations that have ended} This takes constant time, so it suits a {@link #runUntil}
     * condition.
     */
    @API(status = API.Status.INTERNAL)
    public int endedOperations() {
        return operations.size() - unfinished.size();
    }

    /** {@return the keys of the workloads that have been started, then the keys of the initial rows} */
    @API(status = API.Status.INTERNAL)
    public List<Key> keys() {
        return keysOf(table -> true);
    }

    /** {@return the {@link #keys} of one table} */
    @API(status = API.Status.INTERNAL)
    public List<Key> keys(TableId table) {
        return keysOf(table::equals);
    }

    /** {@return the tables of the workloads that have been started, including those that their clients create} */
    @API(status = API.Status.INTERNAL)
    public List<TableId> workloadTables() {
        return workloads.tables();
    }

    private List<Key> keysOf(Predicate<TableId> tables) {
        var keys = new LinkedHashSet<>(workloads.keys(tables));
        for (var table : design.rowTables()) {
            if (tables.test(table.id())) {
                keys.addAll(TableRows.of(table, design.partitioner(), simulation.randomness())
                        .keys());
            }
        }
        return List.copyOf(keys);
    }

    /** {@return a record with the content of a message} It is the message itself, unless the membership encodes it. */
    @API(status = API.Status.INTERNAL)
    public Object decode(WireMessage message) {
        return deployment.decode(message);
    }

    /**
     * Passes the state changes of both ends of all later stream sessions to an observer.
     *
     * @param observer must not change the simulation
     */
    @API(status = API.Status.INTERNAL)
    public void observeSessions(Consumer<SessionStep> observer) {
        probes.sessionObservers.add(observer);
    }

    /** {@return the results of all stream sessions, as reported by both ends} */
    @API(status = API.Status.INTERNAL)
    public StreamLedger streams() {
        return streams;
    }

    @Override
    public void close() {
        inspect(now());
        probes.sessionObservers.clear(); // closing fails the open sessions, which is not part of the run
        if (hasHosts()) {
            simulation.leave(); // an orderly shutdown of all hosts would cost as much as a short run
        } else {
            simulation.close();
        }
    }
}
