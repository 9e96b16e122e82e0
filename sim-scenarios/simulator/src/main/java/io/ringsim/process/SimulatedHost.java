package io.ringsim.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.cql.server.Interceptor;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.host.HostParts;
import io.ringsim.host.HostSettings;
import io.ringsim.host.LiveRing;
import io.ringsim.host.NodeHooks;
import io.ringsim.host.Readiness;
import io.ringsim.host.RingHost;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.cql.CqlHooks;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.ExposedState;
import io.ringsim.node.MembershipObserver;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.Storage;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.streaming.Streamer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One whole host across its restarts. This class also acts as the host's service manager: it starts a process again that
 * has ended by itself, unless the host has found that it belongs to another ring.
 *
 * <p>A host makes its nodes members by itself, and retries until that succeeds. A request to bootstrap or replace
 * therefore only configures the host, and receives the outcome of its next attempt.
 */
public final class SimulatedHost implements HostDisks {
    /** The time between the decision to start a process and its start, in which it can still be configured. */
    private static final Duration LAUNCH_TIME = Duration.ofMillis(1);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private final RunningRing ring;
    private final Simulation simulation;
    private final WholeHosts hosts;

    private final List<RunningNode> nodes;
    private final JoinConfig joinConfig;
    private final Randomness random;

    /** The commands for each node that the process has not spawned yet. */
    private final SortedMap<NodeId, List<Node.Command>> earlyCommands = new TreeMap<>();

    /** The subscriptions to each node. They are sent again when the host restarts the node's actor by itself. */
    private final SortedMap<NodeId, List<Node.Command>> watches = new TreeMap<>();

    /** The requests to join that wait for the outcome of an attempt. */
    private final List<Node.Operate> pendingJoins = new ArrayList<>();

    /** The nodes whose join has ever been cancelled. A host refuses to resume a join that is no longer cancelled. */
    private final List<NodeId> cancelledJoins = new ArrayList<>();

    private final WrongDirectories wrongDirectories;

    private String address;

    /**
     * Whether a node of this host has been NORMAL. Until then, the address must not change, because other hosts can find
     * this host only through their lists of seeds.
     */
    private boolean hasServed;

    private SimulatedDisk hostDisk = SimulatedDisk.empty();
    private Optional<Incarnation> process = Optional.empty();
    private Optional<String> refusal = Optional.empty();
    private Duration clockAhead = Duration.ZERO;

    /** Whether the process should run. A previous process may still be shutting down. */
    private boolean shouldRun;

    private boolean isPaused;

    SimulatedHost(
            RunningRing ring,
            WholeHosts hosts,
            String address,
            List<RunningNode> nodes,
            HostSettings.Joining joining,
            SortedMap<NodeId, NodeId> replacements) {
        this.ring = ring;
        this.simulation = ring.simulation();
        this.hosts = hosts;
        this.address = address;
        this.nodes = nodes;
        this.joinConfig = new JoinConfig(nodes, joining, replacements);
        this.random = simulation.randomness().fork("host " + address);
        this.wrongDirectories = new WrongDirectories(this, ring, random.fork("directories"));
    }

    List<RunningNode> hostedNodes() {
        return List.copyOf(nodes);
    }

    InetSocketAddress cqlAddress(RunningNode node) {
        return new InetSocketAddress(address, HostConfigs.CQL_PORT + nodes.indexOf(node));
    }

    /** Returns the error with which the host has exited for good, if it has not been started since. */
    public Optional<String> refusal() {
        return refusal;
    }

    /** Checks the directories of a running host as its next start would, with one of them empty, old or foreign. */
    void tryWrongDirectory() {
        liveProcess().ifPresent(running -> wrongDirectories.maybeAttemptStart(running.settings));
    }

    /** Returns the attempts to start on a wrong directory, oldest first. */
    public List<WrongDirectories.Start> wrongDirectoryStarts() {
        return wrongDirectories.outcomes();
    }

    /** Returns whether an injected fault has filled the disk of a node, and the disk is not read-only as well. */
    public boolean hasFullDisk(NodeId node) {
        return diskOf(node).faultHistory().wasFull(Duration.ZERO, Duration.ZERO)
                && !diskOf(node).files().faults().isReadOnly();
    }

    /** Returns the problem that {@code /ready} would report. Runs the simulation until the host responds. */
    public Optional<String> notReadyReason() {
        var states = new ArrayList<RingHost.State>();
        system().ifPresent(system ->
                system.tell(new RingHost.GetState(ring.spawnHelper(RunningRing.receiveOnce(states::add)))));
        simulation.runUntil(() -> !states.isEmpty(), RESPONSE_TIMEOUT);
        if (states.isEmpty()) {
            return Optional.of("it does not respond");
        }
        var nodeState = LiveRing.source(states.get(0)).map(ring::node).flatMap(ring::peekState);
        return Readiness.notReadyReason(new LiveRing(ring.design().partitioner(), states.get(0), nodeState));
    }

    /** Returns the identity of the ring that the host has stored. */
    public Optional<String> ringIdentity() {
        try {
            return new LinesFile(hostDisk, ClusterFormation.IDENTITY)
                    .read().stream().findFirst();
        } catch (IOException cause) {
            throw new UnreadableDiskException(nodes.get(0).id(), cause);
        }
    }

    /** Starts the process soon, and returns the actor that passes commands to one of its nodes. */
    Behavior<Node.Command> start(RunningNode node) {
        shouldRun = true;
        refusal = Optional.empty();
        node.setOpenToClients(false);
        launchSoon();
        var nodeWatches = new ArrayList<Node.Command>();
        watches.put(node.id(), nodeWatches);
        return Behaviors.receiveMessage(command -> {
            if (command instanceof Node.Watch) {
                nodeWatches.add(command);
            }
            if (command instanceof Node.Operate operate && isFirstJoin(node, operate.request())) {
                onJoinRequested(operate);
            } else {
                forward(node.id(), command);
            }
            return Behaviors.same();
        });
    }

    private static boolean isFirstJoin(RunningNode node, Request request) {
        return request.kind().has(Effect.JOINS) && !node.hasBeenNormal();
    }

    /** Sends a command to a node, or keeps it until the process has spawned the node. */
    private void forward(NodeId node, Node.Command command) {
        var actor = actorOf(node);
        if (actor.isPresent()) {
            actor.get().tell(command);
        } else {
            earlyCommands.computeIfAbsent(node, any -> new ArrayList<>()).add(command);
        }
    }

    /**
     * Configures the host for a request to join. If that changes the settings of a running process, the process is
     * restarted, as an operator would do. There is no restart once a node has begun to join, because the host's other
     * nodes then join in the same way.
     */
    private void onJoinRequested(Node.Operate operate) {
        pendingJoins.add(operate);
        var joiner = operate.request().node();
        if (cancelledJoins.contains(joiner)) {
            system().ifPresent(system -> system.tell(new RingHost.ResumeJoin(joiner, system.ignoreRef())));
        }
        joinConfig.setRequest(operate.request());
        if (nodes.stream().allMatch(node -> node.mode() == Mode.STARTING) && hasOutdatedSettings()) {
            halt(Shutdown.KILL);
        }
        launchSoon();
    }

    /** Cancels the join of one node until its next request to join. The host's other nodes keep running. */
    public void cancelJoin(NodeId node) {
        cancelledJoins.add(node);
        system().ifPresent(system -> system.tell(new RingHost.CancelJoin(node, system.ignoreRef())));
    }

    private boolean hasOutdatedSettings() {
        return liveProcess()
                .filter(running -> !running.settings.equals(joinConfig.applyTo(running.settings)))
                .isPresent();
    }

    private void launchSoon() {
        simulation.events().schedule(LAUNCH_TIME.toNanos(), this::maybeLaunch);
    }

    private void maybeLaunch() {
        if (!shouldRun || isPaused || process.isPresent()) {
            return;
        }
        if (!joinConfig.hasRequest() && !hosts.startsWithoutJoinRequest(nodes.get(0))) {
            return;
        }

        if (hasServed) {
            address = hosts.maybeRelocate(nodes.get(0), random).orElse(address);
        }
        var incarnation = new Incarnation(hosts.configOf(address));
        refusal = WrongDirectories.checkDirectories(incarnation.settings, this);
        if (refusal.isEmpty()) {
            process = Optional.of(incarnation);
            incarnation.start();
        }
    }

    /** Returns whether the host has received SIGTERM, and its process has not ended yet. */
    boolean isShuttingDown() {
        return process.isPresent() && liveProcess().isEmpty();
    }

    /** Returns the process, unless it is shutting down. */
    private Optional<Incarnation> liveProcess() {
        return process.filter(running -> !running.isStopping);
    }

    Optional<ActorRef<Node.Command>> actorOf(NodeId node) {
        return liveProcess().map(running -> running.actors.get(node));
    }

    void stop(Shutdown shutdown) {
        shouldRun = false;
        earlyCommands.clear();
        pendingJoins.clear();
        if (shutdown != Shutdown.ORDERLY) {
            halt(shutdown);
            return;
        }
        liveProcess().ifPresent(running -> {
            running.isStopping = true;
            simulation.events().schedule(0, () -> running.system.ifPresent(ActorSystem::terminate));
        });
    }

    /** Ends the process at once, if there is one. */
    private void halt(Shutdown shutdown) {
        if (process.isEmpty()) {
            return;
        }
        var incarnation = process.get();
        incarnation.isStopping = true;
        process = Optional.empty();
        wrongDirectories.forgetBackup();

        boolean isPowerLoss = shutdown == Shutdown.POWER_LOSS;
        incarnation.system.filter(simulation::isRunning).ifPresent(isPowerLoss ? simulation::crash : simulation::kill);
        hostDisk = isPowerLoss ? hostDisk.crash(random) : hostDisk.restart();
        for (var node : nodes) {
            ring.network().detach(node.id());
            ring.releaseDisk(node, shutdown, isPowerLoss);
            if (!node.isRunning()) {
                ring.onProcessChanged(node);
            }
        }
    }

    void erase() {
        halt(Shutdown.KILL);
        hostDisk = SimulatedDisk.empty();
        joinConfig.clearRequest();
    }

    Runnable pause() {
        isPaused = true;
        wrongDirectories.forgetBackup();
        system().ifPresent(simulation::pause);
        return () -> {
            isPaused = false;
            system().ifPresent(simulation::resume);
            launchSoon();
        };
    }

    void setClock(Duration ahead) {
        clockAhead = ahead;
        system().ifPresent(system -> simulation.setClock(system, ahead));
    }

    private Optional<ActorSystem<RingHost.Command>> system() {
        return process.flatMap(running -> running.system);
    }

    RowsNodeDisk diskOf(NodeId node) {
        return (RowsNodeDisk) ring.node(node).disk();
    }

    /** Returns the files of a node for the host's own reads, which take no virtual time until the store uses the disk. */
    @Override
    public HostDisks.NodeDisk of(NodeId node) {
        var files = diskOf(node).files();
        return new HostDisks.NodeDisk(files, () -> files.persistedView().equals(files) ? 0 : Long.MAX_VALUE);
    }

    @Override
    public int reserveBytes() {
        return SIMULATED_RESERVE;
    }

    @Override
    public SimulatedDisk ofHost() {
        return hostDisk;
    }

    @Override
    public List<NodeId> nodes() {
        return nodes.stream().map(RunningNode::id).toList();
    }

    @Override
    public void crash(NodeId node) {
        ring.releaseDisk(ring.node(node), Shutdown.POWER_LOSS, /* losesUnsynced= */ true);
    }

    /** One run of the host's actor system. Once it is stopping, its nodes' events no longer reach the ring. */
    private final class Incarnation implements NodeHooks, CqlHooks {
        private final HostSettings settings;
        private final Config akkaConfig;
        private final SortedMap<NodeId, ActorRef<Node.Command>> actors = new TreeMap<>();
        private Optional<ActorSystem<RingHost.Command>> system = Optional.empty();
        private boolean isStopping;

        /**
         * Whether the last attempt made a node a member. The host's next node can begin its attempt before it has seen
         * that join complete, and is then refused. Such a refusal is not reported, because the host retries.
         */
        private boolean hasJustJoined;

        private Incarnation(HostConfig config) {
            this.settings = joinConfig.applyTo(config.settings());
            this.akkaConfig = config.akka();
        }

        /**
         * Starts the actor system. Other events run while Akka binds its port, and may stop or pause the host. Such a stop
         * or pause is applied at the end of this method.
         */
        private void start() {
            var parts = new HostParts(
                            SimulatedHost.this,
                            ring.coordinatorReports(),
                            hosts::tapNetwork,
                            (node, member) -> member,
                            Interceptor.NONE)
                    .with((NodeHooks) this)
                    .with((CqlHooks) this);
            var started = simulation.start(HostConfig.SYSTEM, parts.hostBehavior(settings), akkaConfig);
            system = Optional.of(started);
            HostParts.drainOnShutdown(started);
            var _ = started.getWhenTerminated()
                    .thenRun(() -> simulation.events().schedule(0, this::onTerminated));
            simulation.setClock(started, clockAhead);
            if (isStopping) {
                simulation.kill(started);
                onTerminated();
            } else if (isPaused) {
                simulation.pause(started);
            }
        }

        /** Releases the host's resources, and schedules a new process unless the host has refused to run. */
        private void onTerminated() {
            if (!process.equals(Optional.of(this))) {
                return;
            }
            refusal = system.flatMap(ClusterFormation::refusal);
            if (!isStopping) {
                ring.processes()
                        .restartLater(nodes.get(0), Shutdown.KILL, "had to restart", NodeProcesses.RESTART_DELAY);
            }
            halt(Shutdown.KILL);
            nodes.forEach(node -> node.setRestartPending(node.isRestartPending() && refusal.isEmpty()));
            launchSoon();
        }

        @Override
        public Behavior<Node.Command> node(
                NodeSettings nodeSettings, Subsystems subsystems, ActorRef<Node.Event> watcher) {
            var node = ring.node(nodeSettings.node());
            return Behaviors.setup(context -> {
                actors.put(node.id(), context.getSelf());
                if (!earlyCommands.containsKey(node.id())) {
                    node.resetTuning(); // a host can restart one of its nodes
                }
                if (!isStopping) {
                    deliverEarlyCommands(node.id(), context.getSelf());
                }
                var observed = MembershipObserver.intercept(
                        Node.create(
                                nodeSettings.withSizeOnlyKeyspaces(ring.design().sizeOnlyKeyspaces()),
                                hosts.decorate(subsystems),
                                watcher),
                        event -> onMembershipEvent(node, event));
                return Behaviors.transformMessages(
                        Node.Command.class,
                        observed,
                        commands -> commands.matchAny(command -> ring.applyCommandTap(node.id(), command)));
            });
        }

        /** Sends a new node actor the commands that have waited for it, and then the subscriptions to its predecessor. */
        private void deliverEarlyCommands(NodeId node, ActorRef<Node.Command> actor) {
            var commands = Objects.requireNonNullElse(earlyCommands.remove(node), List.<Node.Command>of());
            commands.forEach(actor::tell);
            for (var watch : watches.getOrDefault(node, List.of())) {
                if (!commands.contains(watch)) {
                    actor.tell(watch);
                }
            }
        }

        private void onMembershipEvent(RunningNode node, Membership.Event event) {
            if (!isStopping) {
                ring.onMembershipEvent(node, event);
            }
        }

        @Override
        public Behavior<LocalStore.Command> store(NodeId node, Storage.Setup setup, StartupLog log) {
            return ring.node(node).attachStore(diskOf(node).createStore(log, setup.writing(), setup.opened()));
        }

        @Override
        public ActorRef<RangeStreamer.Command> streamer(ActorContext<?> node, Streamer.Setup deployed) {
            var setup = hosts.withPacer(deployed);
            return isStopping
                    ? node.spawn(Streamer.create(setup, ring.streams()::onStep), "streamer")
                    : ring.probes().spawnStreamer(node, setup);
        }

        @Override
        public void expose(NodeId node, ExposedState state) {
            ring.probes().expose(node, state);
        }

        @Override
        public void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
            ring.onMetadata(node, step, state);
        }

        @Override
        public void onStartupStep(StartupLog.Entry step) {
            ring.onStartupStep(step);
        }

        @Override
        public void onEvent(Node.Event event) {
            if (!isStopping) {
                if (event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
                    hasServed = true;
                    wrongDirectories.backUp(changed.node());
                }
                ring.onNodeEvent(event);
            }
        }

        @Override
        public void onJoinAttempted(NodeId node, Operation.Outcome outcome) {
            boolean isPrematureRefusal = hasJustJoined && outcome instanceof Operation.Refused;
            hasJustJoined = outcome instanceof Operation.Completed;
            if (!isStopping && !isPrematureRefusal) {
                // The host's nodes join one at a time, so a node without a source also keeps the others from joining.
                boolean blocksHost = outcome.cause() == Operation.Cause.NO_SOURCE;
                var answeredJoins = pendingJoins.stream()
                        .filter(waiting ->
                                blocksHost || waiting.request().node().equals(node))
                        .toList();
                pendingJoins.removeAll(answeredJoins);
                for (var waiting : answeredJoins) {
                    Runnable reply = () -> waiting.replyTo().tell(outcome);
                    if (waiting.request().node().equals(node)) {
                        reply.run();
                    } else {
                        // Later, so that the operator reacts to the cause, and not to a node that it blocks.
                        simulation.events().schedule(Duration.ofMillis(1).toNanos(), reply);
                    }
                }
                ring.operationTracker().onJoinAttempted(ring.node(node), outcome);
            }
        }

        /**
         * Restarts the host after one of its nodes has stopped. With a problem, the node has failed; the host would keep
         * running without it, so an operator restarts the host. Without a problem, the cluster has downed the host.
         */
        @Override
        public void onStopped(NodeId node, Optional<String> problem) {
            simulation.events().schedule(0, () -> {
                if (isStopping) {
                    return;
                }
                if (problem.isEmpty() && cancelledJoins.contains(node)) {
                    // The host itself restarts the node, and its peers rightly mark it down.
                    ring.onNodeEvent(new Node.ModeChanged(node, Mode.STARTING));
                } else if (problem.isPresent()) {
                    String reason = "could not start: " + problem.get();
                    ring.processes()
                            .restartLater(ring.node(node), Shutdown.KILL, reason, NodeProcesses.START_RETRY_DELAY);
                } else {
                    ring.processes()
                            .restartLater(
                                    ring.node(node), Shutdown.ORDERLY, "had to restart", NodeProcesses.RESTART_DELAY);
                }
            });
        }

        @Override
        public Optional<InetSocketAddress> addressOf(NodeId node) {
            return ring.find(node).map(running -> hosts.getOrCreateHost(running).cqlAddress(running));
        }

        @Override
        public void serverStarted(NodeId node, ActorRef<CqlServer.Command> server) {
            if (!isStopping) {
                ring.node(node).setOpenToClients(true);
            }
        }
    }
}
