package io.ringsim.process;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeDisk;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.hardware.TableRows;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.simulated.Latency;
import io.ringsim.network.simulated.LatencySampler;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation.Checkpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.Trace;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.Shortcut;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.sized.TableLayout;
import io.ringsim.streaming.Pacer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The processes of a ring in one deterministic simulation: real node actors and subsystems on a simulated network and
 * simulated disks. This class adds nodes, connects the parts of the ring, and passes events to its observers. Recording
 * steps and checking invariants is left to the run that owns the ring.
 *
 * <p>{@link NodeProcesses} starts and ends the processes, {@link RingOperations} tracks the operations, {@link NewTokens}
 * chooses tokens, and {@link NodeProbes} exposes the internal state of the nodes.
 *
 * <p>Virtual time advances only inside methods that run the simulation, such as {@link #runFor} and {@link #runUntil}.
 * They execute all nodes on the calling thread. This class is not thread-safe.
 */
public final class RunningRing implements RingInspector, AutoCloseable {

    /** The timeout of a wait for messages that need no virtual time. */
    static final Duration INSTANT = Duration.ofNanos(1);

    private final RingDesign design;
    private final RingSettings settings;
    private final StartOptions options;
    private final Simulation simulation;
    private final SimulatedNetwork network;
    private final ActorSystem<Guardian.Command> system;
    private final SortedMap<NodeId, RunningNode> nodes = new TreeMap<>();

    /** The nodes that may have work that waits for the end of the steady state. */
    private final SortedSet<NodeId> waitingNodes = new TreeSet<>();

    private final List<RingObserver> listeners = new ArrayList<>();
    private final CoordinatorReports coordinatorReports = new CoordinatorReports(listeners);

    private final NodeProcesses processes = new NodeProcesses(this, listeners);

    private final NodeProbes probes = new NodeProbes(this);
    private final RingOperations operations = new RingOperations(this, listeners);
    private final NodeStarts starts = new NodeStarts(this);
    private final NewTokens newTokens = new NewTokens(this);
    private final Deployment deployment;

    private final NodeDisks disks;
    private final StreamLedger streams = new StreamLedger(this::now);
    private final List<PartitionId> clientPartitions = new ArrayList<>();
    private final BackgroundTraffic traffic;
    private final StreamPacer pacer;
    private final SteadyState steadyState = new SteadyState(this::now);
    private final IdleTick idleTick;
    private final long seed;

    /** The samplers of request CPU times. Nodes with the same distribution share one. */
    private final Map<Latency, LatencySampler> requestTimes = new HashMap<>();

    // The hooks of the run that owns the ring.
    private BiFunction<NodeId, Location, RingSettings> nodeSettingsSource;
    private Consumer<RunningNode> onNodeAdded = node -> {};
    private Consumer<NodeInspector> workObserver = node -> {};
    private BiFunction<NodeId, Node.Command, Node.Command> commandTap = (node, command) -> command;
    private Optional<DiskObserver> diskObserver = Optional.empty();

    /** The number of helper actors so far, which makes their names unique. */
    private int helperCount;

    /** The time of the simulation at which {@link #now} is zero. */
    private Duration timeZero = Duration.ZERO;

    private RunningRing(
            RingDesign design, RingSettings settings, SimulationSettings simulationSettings, StartOptions options) {
        this.design = design;
        this.settings = settings;
        this.options = options;
        this.seed = simulationSettings.seed();
        this.simulation = Simulation.with(simulationSettings.strict(simulationSettings.strict() || hasHosts()));
        simulation.runOnDriverThread();
        this.network = new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness().fork("network"), settings.network());

        this.pacer = new StreamPacer(this);
        this.disks = new NodeDisks(design, this::settingsOf, storesRows(), simulation, TableLayout.variantOf(seed));
        this.deployment = hasHosts()
                ? new WholeHosts(this, options.layout(), options.subsystems())
                : new SharedSystem(this, options.subsystems());
        this.system = simulation.start(
                "ringsim",
                Guardian.create(this::onNodeEvent, processes::onNotStarted),
                hasHosts()
                        ? HostConfigs.SIMULATED.withFallback(LibraryConfig.DEFAULTS)
                        : LibraryConfig.WITHOUT_CLUSTER);
        this.traffic = new BackgroundTraffic(this);
        steadyState.onEnd(traffic::onLoadChanged);
        steadyState.onEnd(this::wakeNodes);
        this.nodeSettingsSource = (node, location) -> settings;
        this.idleTick = new IdleTick(simulation.events(), steadyState);
    }

    /**
     * Starts a ring from a design, and runs the simulation until all members are NORMAL.
     *
     * @param design the members and their data
     * @param simulationSettings the seed and the limits; the scheduling policy is taken from {@code settings}
     * @param beforeStart receives the ring before it has nodes
     * @return the running ring, which the caller must close
     * @throws IllegalStateException if the members do not come up
     */
    public static RunningRing start(
            RingDesign design,
            RingSettings settings,
            SimulationSettings simulationSettings,
            StartOptions options,
            Consumer<RunningRing> beforeStart) {
        var ring = new RunningRing(design, settings, simulationSettings.policy(settings.policy()), options);
        try {
            beforeStart.accept(ring);
            ring.probes.runIgnoringFollowUpFailures(ring.deployment::startMembers);
        } catch (CancellationException cancelled) {
            ring.simulation.leave();
            throw cancelled;
        }
        ring.traffic.start();
        return ring;
    }

    /** Sets the observer that is called before a node takes on new work, or a stream or compaction changes its rate. */
    public void observeWork(Consumer<NodeInspector> observer) {
        workObserver = observer;
    }

    void beforeWork(RunningNode node) {
        workObserver.accept(node);
    }

    void onMemberStarted() {
        options.onMembersStarted().accept(nodes.size());
    }

    @Override
    public boolean hasHosts() {
        return settings.membership() == MembershipKind.AKKA_CLUSTER;
    }

    @Override
    public MembershipKind membership() {
        return settings.membership();
    }

    @Override
    public boolean storesRows() {
        return design.hasRows() || hasHosts();
    }

    /** Makes the current time the ring's time zero. */
    void resetTime() {
        timeZero = simulation.now();
    }

    @Override
    public Deployment deployment() {
        return deployment;
    }

    NodeProcesses processes() {
        return processes;
    }

    ActorRef<Guardian.Command> guardian() {
        return system;
    }

    RingOperations operationTracker() {
        return operations;
    }

    public NodeStarts starts() {
        return starts;
    }

    public NewTokens newTokens() {
        return newTokens;
    }

    @Override
    public NodeProbes probes() {
        return probes;
    }

    /** Spawns an actor that belongs to no node. The caller can use it at once, even inside another actor. */
    public <T> ActorRef<T> spawnHelper(Behavior<T> behavior) {
        helperCount++;
        return system.systemActorOf(behavior, "helper-" + helperCount, Props.empty());
    }

    /** Returns an actor that passes its first message to a callback, and stops. */
    public static <T> Behavior<T> receiveOnce(Consumer<T> callback) {
        return Behaviors.receiveMessage(message -> {
            callback.accept(message);
            return Behaviors.stopped();
        });
    }

    public ActorSystem<?> system() {
        return system;
    }

    /**
     * Adds and starts a node with an empty disk. It is not a member until it {@linkplain RunningNode#bootstrap
     * bootstraps}.
     *
     * @param tokens the tokens that it will bootstrap with
     * @throws IllegalArgumentException if the name is already in use
     */
    public RunningNode add(NodeId id, Location location, List<Token> tokens) {
        if (nodes.containsKey(id)) {
            throw new IllegalArgumentException("node " + id + " already exists");
        }
        var node = createNode(id, location, tokens, createEmptyDisk(id, location));
        processes.start(node);
        return node;
    }

    @Override
    public NodeCpu.StreamCost streamCost(NodeId sender, NodeId receiver, TableId table) {
        return new NodeCpu.StreamCost(disks.shapeOf(table).rewriteCost(), pacer().receiverThreads(sender, receiver));
    }

    /** Creates a node with the given disk and places it in the network, without starting its process. */
    RunningNode createNode(NodeId id, Location location, List<Token> tokens, NodeDisk disk) {
        var nodeSettings = settingsOf(id, location);
        var cpu = new NodeCpu(
                nodeSettings.costs(),
                requestTimes.computeIfAbsent(nodeSettings.costs().request(), LatencySampler::of),
                simulation.clock(),
                simulation.randomness().fork("cpu of " + id),
                stream -> streamCost(stream.peer(), id, stream.table()));
        var node = new RunningNode(this, id, location, tokens, disk, cpu, nodeSettings);
        nodes.put(id, node);
        processes.register(id);

        network.place(id, location);
        network.setBandwidth(
                id, nodeSettings.network().egress(), nodeSettings.network().ingress());
        onNodeAdded.accept(node);
        return node;
    }

    @Override
    public Optional<NodeId> nodeOf(ActorPath actor) {
        return processes.nodeOf(actor);
    }

    void beforeFill(NodeId node, Recovery.BeginFill fill) {
        listeners.forEach(listener -> listener.beforeFill(node, fill));
    }

    /** Creates an empty disk for a new node, or for one that loses its disk, and notifies the observers. */
    NodeDisk createEmptyDisk(NodeId id, Location location) {
        if (nodes.containsKey(id)) {
            listeners.forEach(listener -> listener.beforeDiskLoss(node(id)));
        }
        traffic.flush(); // the writes so far belong on the old disk
        var disk = disks.createEmpty(id, location);
        diskObserver.ifPresent(observer -> {
            if (nodes.containsKey(id)) {
                observer.onErased(id);
            }
            disk.observe(id, observer);
        });
        return disk;
    }

    @Override
    public boolean hasLostDisk(NodeId id) {
        return node(id).lastDiskLoss().isPresent() && node(id).disk().stage() != NodeRecord.Stage.COMPLETED;
    }

    @Override
    public boolean isMemberWithEmptyDisk(NodeId id) {
        var node = nodes.get(id);
        if (node == null || !(isStarting(node) || node.hasExited())) {
            return false;
        }
        return node.ownsTokens() && node.isMember() && hasLostDisk(id);
    }

    private static boolean isStarting(RunningNode node) {
        return node.isRunning() && node.mode() == Mode.STARTING;
    }

    @Override
    public void observeDisks(DiskObserver observer) {
        diskObserver = Optional.of(observer);
        nodes.forEach((id, node) -> node.disk().observe(id, observer));
    }

    @Override
    public RingSettings settings() {
        return settings;
    }

    /**
     * Gives nodes their own hardware.
     *
     * @param hardware returns a node's settings, of which the costs, the storage and the bandwidths apply
     * @param links sets the links of a node that has just been placed in the network
     * @throws IllegalStateException if the ring already has nodes
     */
    public void overrideHardware(BiFunction<NodeId, Location, RingSettings> hardware, Consumer<RunningNode> links) {
        if (!nodes.isEmpty()) {
            throw new IllegalStateException("the ring already has nodes; override the hardware in beforeStart");
        }
        nodeSettingsSource = hardware;
        onNodeAdded = links;
    }

    /**
     * Limits the time between two evaluations of a {@link #runUntil} condition in a steady state, which otherwise grows from
     * 100 ms to at most 30 s. A limit below 100 ms counts as 100 ms. An interval that is already longer stays
     * until the steady state ends.
     */
    public void limitIdleTick(Duration limit) {
        idleTick.limitInterval(limit);
    }

    boolean mayVote(NodeId member) {
        return !options.nonVoters().contains(member)
                || options.nonVoters().size() == design.members().size();
    }

    boolean usesShortcut(Shortcut shortcut) {
        return options.shortcuts().contains(shortcut);
    }

    public SteadyState steadyState() {
        return steadyState;
    }

    /** Calls {@link RunningNode#onSteadyStateEnded} at each end of a steady state, until the node has no waiting work. */
    void wakeAfterSteadyState(NodeId node) {
        waitingNodes.add(node);
    }

    private void wakeNodes() {
        for (var id : List.copyOf(waitingNodes)) {
            if (!node(id).onSteadyStateEnded()) {
                waitingNodes.remove(id);
            }
        }
    }

    private RingSettings settingsOf(NodeId node, Location location) {
        return nodeSettingsSource.apply(node, location);
    }

    @Override
    public NodeDisks disks() {
        return disks;
    }

    void onNodeStarted(RunningNode node) {
        if (traffic.isActive()) {
            system.tell(new Guardian.Subscribe(node.process(), traffic::onState));
        }
        starts.onStarted(node);
    }

    @Override
    public BackgroundTraffic traffic() {
        return traffic;
    }

    StreamPacer pacer() {
        return pacer;
    }

    /** Limits the time for which a stream of size-only tables may advance without sending a message. */
    public void limitStreamSteps(Duration length) {
        pacer.limitSteps(length);
    }

    /**
     * Ends the steady state, and cuts the {@linkplain PacedSteps large steps} of all streams short at their current
     * progress. Call this before injecting a fault, so that the fault affects only the bytes that are still to be sent.
     */
    public void endShortcuts() {
        steadyState.end();
        pacer.flush();
    }

    /**
     * Makes a node's streams report their progress as soon as some more bytes have passed, for a condition that waits for them.
     *
     * @param node the sender or receiver
     * @param missingBytes the bytes that the condition still waits for
     * @return true if no bytes are missing, so that no report was requested
     */
    public boolean requestProgressAfter(NodeId node, double missingBytes) {
        if (missingBytes > 0) {
            pacer.awaitBytes(node, missingBytes);
        }
        return missingBytes <= 0;
    }

    /**
     * Fails the sessions and releases the disk of a process that has ended, and notifies the observers before and after.
     *
     * @param losesUnsynced whether the data that was not fsynced may be lost
     */
    void releaseDisk(RunningNode node, Shutdown shutdown, boolean losesUnsynced) {
        streams.onProcessEnded(node.id());
        var afterStop = listeners.stream()
                .map(listener -> listener.beforeStop(node, shutdown))
                .toList();
        diskObserver.ifPresent(observer -> observer.onCrashed(node.id()));
        node.disk().release(losesUnsynced);
        afterStop.forEach(Runnable::run);
    }

    /** Spawns an actor that belongs to no node, and whose failure ends the run. It starts when the ring next runs. */
    public <T> void spawnChild(Behavior<T> behavior, Consumer<ActorRef<T>> started) {
        system.tell(new Guardian.SpawnChild<>(behavior, started));
    }

    /** Adds the partitions of a workload or a step to the {@link #keys}. */
    public void addClientPartitions(List<PartitionId> partitions) {
        clientPartitions.addAll(partitions);
    }

    /**
     * Sets a function that intercepts each command to a node on a whole host. The function returns the command to
     * deliver, which may have another reply address.
     */
    public void tapCommands(BiFunction<NodeId, Node.Command, Node.Command> tap) {
        commandTap = tap;
    }

    Node.Command applyCommandTap(NodeId node, Node.Command command) {
        return commandTap.apply(node, command);
    }

    /** Sends a command to a node, and returns the handle that will receive its reply. */
    <T> PendingRequest<T> sendRequest(
            RunningNode node, Class<T> type, Function<ActorRef<? super T>, Node.Command> command) {
        var request = new PendingRequest<T>(node.id(), now());
        var process = node.process();
        ask(type, replyTo -> process.tell(command.apply(replyTo)), outcome -> request.complete(outcome, now()));
        return request;
    }

    /** Sends a request without waiting, and passes its single reply to {@code onReply}. */
    <T> void ask(Class<T> type, Consumer<ActorRef<Object>> request, Consumer<T> onReply) {
        system.tell(new Guardian.Ask(request, reply -> onReply.accept(type.cast(reply))));
    }

    /**
     * Waits for replies without advancing virtual time. Only a node that is still starting may fail to reply
     * immediately.
     */
    void awaitReplies(BooleanSupplier hasReplies) {
        simulation.runUntil(hasReplies, INSTANT);
        if (!hasReplies.getAsBoolean() && nodes().stream().noneMatch(RunningRing::isStarting)) {
            throw new IllegalStateException(
                    "a node did not reply at " + Amounts.timestamp(now()) + " (seed " + seed + ")");
        }
    }

    /** Updates the ring's records from the event of a node, and then passes the event to the observers. */
    void onNodeEvent(Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            steadyState.end();
            node(changed.node()).onModeChanged(changed.mode());
        } else if (event instanceof Node.Streamed streamed) {
            streams.add(streamed);
            if (!(streamed.event() instanceof RangeStreamer.Progress)) {
                traffic.onLoadChanged();
            }
        } else if (event instanceof Node.OperationProgressed progress) {
            operations.trackIfAutomatic(progress);
            if (progress.event() instanceof Checkpoint checkpoint) {
                node(progress.node()).setTokens(checkpoint.tokens());
            }
            node(progress.node()).operation().ifPresent(operation -> operation.onEvent(now(), progress.event()));
        } else if (event instanceof Node.StreamedForPeer part) {
            operations.onStreamedForPeer(part);
        }
        listeners.forEach(listener -> listener.onEvent(now(), event));
    }

    void onCreditWait(Pacer.Flow flow, Duration time) {
        listeners.forEach(listener -> listener.onCreditWait(now(), flow, time));
    }

    void onStartupStep(StartupLog.Entry step) {
        listeners.forEach(listener -> listener.onStartupStep(step));
    }

    void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
        listeners.forEach(listener -> listener.onMetadata(now(), node, step, state));
    }

    @Override
    public Optional<Node.State> peekState(NodeInspector node) {
        return node.isRunning() ? probes.stateOf(node.id()) : Optional.empty();
    }

    @Override
    public void observeStates(Consumer<Node.State> observer) {
        probes.observeStateChanges(node -> peekState(node(node)).ifPresent(observer));
    }

    void onProcessChanged(RunningNode node) {
        steadyState.end();
        listeners.forEach(listener -> listener.onProcessChanged(now(), node));
    }

    void onMembershipEvent(RunningNode node, Membership.Event membershipEvent) {
        if (membershipEvent instanceof Membership.PeersUp || membershipEvent instanceof Membership.PeersDown) {
            steadyState.end();
        }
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
     * Runs the simulation on the calling thread until a condition is true.
     *
     * @param condition the condition, which is evaluated repeatedly as the simulation runs
     * @param within the timeout, in virtual time
     * @return true if the condition became true, false on timeout
     */
    public boolean runUntil(BooleanSupplier condition, Duration within) {
        return simulation.runUntil(condition, within);
    }

    /**
     * {@return the names of the members, ordered like {@link #nodes}, as an immutable list} A node is a member from the
     * time it reports NORMAL until it has left, or its removal or replacement has completed, also while it is down. Its
     * peers may learn of that later; {@link #nodeStates} has their views.
     */
    public List<String> members() {
        return nodes.values().stream()
                .filter(RunningNode::isMember)
                .map(node -> node.id().value())
                .toList();
    }

    @Override
    public List<Node.State> nodeStates() {
        return nodes().stream()
                .filter(node -> !node.isPaused())
                .flatMap(node -> peekState(node).stream())
                .toList();
    }

    @Override
    public List<Keyspace> keyspaces() {
        return nodeStates().stream()
                .max(Comparator.comparingLong(state -> state.record().metadata().epoch()))
                .map(Node.State::keyspaces)
                .orElse(design.keyspaces());
    }

    /** Lets the nodes process the messages that have arrived, without advancing virtual time. Call this before a check. */
    public void deliverPending() {
        simulation.runFor(Duration.ZERO);
    }

    @Override
    public Clock clock() {
        return simulation.clock();
    }

    @Override
    public Trace trace() {
        return simulation.trace();
    }

    @Override
    public List<Simulation.Failure> actorFailures() {
        return simulation.failures().stream()
                .filter(failure -> !deployment.isRestartedByAkka(failure.actor()))
                .toList();
    }

    @Override
    public List<String> actorsOf(NodeId id) {
        return deployment.actorOf(node(id)).stream()
                .flatMap(actor -> simulation.descendants(actor).stream())
                .toList();
    }

    @Override
    public boolean isShuttingDown(NodeId id) {
        return deployment.isShuttingDown(node(id));
    }

    /** Asks the running nodes that are not paused for their open resources, without advancing virtual time. */
    public NodeProbes.OpenResources queryOpenResources() {
        return probes.queryOpenResources();
    }

    @Override
    public void listen(RingObserver listener) {
        listeners.add(listener);
    }

    @Override
    public CoordinatorReports coordinatorReports() {
        return coordinatorReports;
    }

    @Override
    public Duration now() {
        return simulation.now().minus(timeZero);
    }

    /** {@return the random seed of the simulation} */
    public long seed() {
        return seed;
    }

    @Override
    public RingDesign design() {
        return design;
    }

    /** {@return the simulation in which the ring runs} */
    public Simulation simulation() {
        return simulation;
    }

    @Override
    public SimulatedNetwork network() {
        return network;
    }

    /**
     * {@return the node with the given name}
     *
     * @param name the node's name, such as {@code n1}
     * @throws IllegalArgumentException if the node does not exist
     */
    public RunningNode node(String name) {
        return node(new NodeId(name));
    }

    @Override
    public RunningNode node(NodeId id) {
        var node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("unknown node " + id + "; the nodes are " + nodes.keySet());
        }
        return node;
    }

    @Override
    public Optional<RunningNode> find(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    @Override
    public Collection<RunningNode> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    @Override
    public List<TrackedOperation> operations() {
        return operations.allOperations();
    }

    @Override
    public List<TrackedOperation> unfinishedOperations() {
        return operations.unfinished();
    }

    /**
     * {@return the number of operations that have ended} This takes constant time, so it suits a {@link #runUntil}
     * condition.
     */
    public int endedOperationCount() {
        return operations.endedCount();
    }

    @Override
    public List<Key> keys() {
        return keysOf(table -> true);
    }

    @Override
    public List<Key> keys(TableId table) {
        return keysOf(table::equals);
    }

    @Override
    public List<TableId> workloadTables() {
        return clientPartitions.stream().map(PartitionId::table).distinct().toList();
    }

    private List<Key> keysOf(Predicate<TableId> tables) {
        var keys = new LinkedHashSet<Key>();
        for (var partition : clientPartitions) {
            if (tables.test(partition.table())) {
                keys.add(partition.key());
            }
        }
        for (var table : design.rowTables()) {
            if (tables.test(table.id())) {
                keys.addAll(TableRows.of(table, design.partitioner(), simulation.randomness())
                        .keys());
            }
        }
        return List.copyOf(keys);
    }

    @Override
    public StreamLedger streams() {
        return streams;
    }

    @Override
    public void close() {
        probes.close();
        if (hasHosts()) {
            simulation.leave(); // an orderly shutdown of all hosts would cost as much as a short run
        } else {
            probes.runIgnoringFollowUpFailures(simulation::close);
        }
    }
}
