package io.ringsim.host;

import akka.Done;
import akka.actor.InvalidActorNameException;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.data.TableId;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.gossip.cluster.ClusterLayerSettings;
import io.ringsim.host.RingHost.AwaitNode;
import io.ringsim.host.RingHost.BootstrapNode;
import io.ringsim.host.RingHost.CancelJoin;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.RingHost.CrashNode;
import io.ringsim.host.RingHost.Drain;
import io.ringsim.host.RingHost.FindNode;
import io.ringsim.host.RingHost.ForceRemoval;
import io.ringsim.host.RingHost.Found;
import io.ringsim.host.RingHost.GetState;
import io.ringsim.host.RingHost.Init;
import io.ringsim.host.RingHost.Leave;
import io.ringsim.host.RingHost.Maintain;
import io.ringsim.host.RingHost.Operate;
import io.ringsim.host.RingHost.Phase;
import io.ringsim.host.RingHost.ResumeJoin;
import io.ringsim.host.RingHost.StartNode;
import io.ringsim.host.RingHost.State;
import io.ringsim.host.RingHost.StopNode;
import io.ringsim.host.RingHost.Watch;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.cql.CqlListener;
import io.ringsim.host.cql.CqlListeners;
import io.ringsim.host.cql.PeerWait;
import io.ringsim.host.disk.DirectoryKeeper;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.follow.Following;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.host.metrics.HostStreams;
import io.ringsim.host.schema.SchemaFile;
import io.ringsim.host.schema.SchemaFileUpdater;
import io.ringsim.host.topology.HostJoin;
import io.ringsim.host.topology.HostLeave;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Snapshots;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.disk.Inventory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The actor that runs a host's nodes, and implements {@link RingHost.Command}. It is the guardian of a process, or the
 * child of a {@link HostSupervisor} in an application's actor system. All nodes stop when this actor stops.
 *
 * <p>All nodes start at once. Founding nodes and previous members take their place in the ring. New nodes join one at a
 * time, because only one range movement may be in progress ({@code cassandra.consistent.rangemovement}).
 */
final class HostActor extends AbstractBehavior<Command> {
    sealed interface Internal extends Command {}

    private enum StartFormation implements Internal {
        INSTANCE
    }

    private record FormationProgressed(ClusterFormation.Progress progress) implements Internal {}

    /** Passes the shutdown of an application on to the {@link ClusterFollower}. */
    record HandOver(ClusterFollower.HandOver request) implements Internal {}

    /** Sends a command through an {@link OperationTracker}. A supervisor does that in place of its host. */
    record Run(Function<ActorRef<Operation.Outcome>, Command> command, RingOperation operation) implements Internal {}

    /** See {@link RingNode#accept}. */
    record Accept(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Internal {}

    /** Runs the repair of a {@link RepairSchedule}, which yields to all other operations. */
    record ScheduledRepair(Operate operate) implements Internal {}

    /** See {@link RingNode#cancelRepair}. */
    record CancelRepair(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Internal {}

    private record DirectoriesChecked(Optional<String> refusal) implements Internal {}

    private record NodeEvent(Node.Event event) implements Internal {}

    private record NodeStateChanged(Node.State state) implements Internal {}

    private record JoinAttempted(HostJoin.JoinResult what) implements Internal {}

    private record ListenerChanged(CqlListener.ListenerState listener) implements Internal {}

    private record LeaveEnded(Operation.Outcome outcome, ActorRef<? super Operation.Outcome> replyTo)
            implements Internal {}

    private record CancellationEnded(CancelJoin command, Operation.Outcome outcome) implements Internal {}

    private record Flushed(NodeId node, ActorRef<Node.Command> actor, Maintenance.Result maintenanceResult)
            implements Internal {}

    /** A caller that waits for a node to start or to stop. */
    private record Waiter(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {}

    private static final Duration FORMATION_RETRY = Duration.ofMillis(10);
    private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(1);

    /** Valid node names, also used for actors and directories. The final digit avoids clashes with other child actors. */
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,126}\\d");

    /** Control characters and unpaired surrogates, which the file of added nodes cannot store. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    private final HostSettings settings;
    private final ClusterLayer layer;
    private final HostLinks links;
    private final HostWiring wiring;
    private final NodeStartup starts;
    private final FoundingNodes founders;
    private final HostDisks disks;
    private final DirectoryKeeper directories;
    private final SortedMap<NodeId, LongAbsence> absences = new ConcurrentSkipListMap<>();
    private final NodeHooks hooks;
    private final Optional<ActorRef<HostSupervisor.Control>> supervisor;
    private final HostedNodes nodes;
    private final Optional<CqlListeners> listeners;
    private final Optional<ActorRef<SchemaFileUpdater.Command>> schemaFile;
    private final Optional<Following> following;
    private final Optional<ActorRef<ClusterFollower.Command>> follower;
    private final ActorRef<ReadinessLogger.Command> readiness;

    /** The nodes that have left the ring while it follows its cluster, and that start again as new nodes once they have stopped. */
    private final Set<NodeId> renewing = new TreeSet<>();

    /** The nodes that start once the host may use its directories again. */
    private final Set<NodeId> awaitingDirectories = new TreeSet<>();

    private final HostStreams streams = new HostStreams();
    private final Set<ActorRef<? super Node.Event>> watchers = new LinkedHashSet<>();
    private final List<Waiter> awaitingStart = new ArrayList<>();
    private final List<Waiter> awaitingStop = new ArrayList<>();
    private final List<ActorRef<? super Operation.Outcome>> awaitingDrain = new ArrayList<>();
    /** The nodes that stopped without a successful flush, each with a message. */
    private final SortedMap<NodeId, String> flushFailures = new TreeMap<>();

    private Phase phase = Phase.WAITING;
    private Optional<ActorRef<ClusterFormation.Command>> formation = Optional.empty();
    private @Nullable ActorRef<HostJoin.Command> join;
    private boolean isLeaving;

    /**
     * Returns the behavior of a host.
     *
     * @param supervisor present if the actor system belongs to an application. It receives each {@link HostView}, and the
     *     {@link ClusterFormation.Exit} for which a process would terminate
     */
    static Behavior<Command> create(
            HostSettings settings, HostParts parts, Optional<ActorRef<HostSupervisor.Control>> supervisor) {
        return Behaviors.setup(context -> new HostActor(context, settings, parts, supervisor));
    }

    private HostActor(
            ActorContext<Command> context,
            HostSettings settings,
            HostParts parts,
            Optional<ActorRef<HostSupervisor.Control>> supervisor)
            throws IOException {
        super(context);
        context.setLoggerName(RingHost.class);
        var system = context.getSystem();
        this.settings = settings;
        this.supervisor = supervisor;
        this.disks = parts.disks();
        this.directories = new DirectoryKeeper(
                settings.directorySettings(), disks, system, LoggerFactory.getLogger(RingHost.class));
        directories.syncCommitLogs();
        directories.forgetIfAccepted();
        this.hooks = parts.nodes();
        this.starts = new NodeStartup(settings, disks, system);
        this.layer = ClusterLayer.create(
                context,
                ClusterLayerSettings.defaults().withRole(settings.role().orElse("")));
        this.links = HostLinks.open(system, settings, layer.hosts());
        this.wiring = new HostWiring(
                settings, parts, layer, links, node -> absenceOf(node).withheld());
        this.nodes = new HostedNodes(starts.nodes(), supervisor.isPresent());
        this.readiness = context.spawn(
                ReadinessLogger.create(context.getSelf(), settings, disks, supervisor.isPresent(), layer.hosts()),
                "readiness");
        this.following = supervisor.flatMap(any -> FollowKeys.read(system));
        this.follower = following.map(rules -> context.spawn(
                ClusterFollower.create(context.getSelf(), settings.name(), rules.repairs(), observer(rules)),
                "follower"));
        this.schemaFile = spawnSchemaFileUpdater(context, settings);
        var opened = context.messageAdapter(CqlListener.ListenerState.class, ListenerChanged::new);
        this.listeners = settings.clients()
                .map(ports -> new CqlListeners(
                        context,
                        settings.ring().cluster(),
                        ports,
                        layer.hosts(),
                        parts.cql(),
                        parts.interceptor(),
                        opened));
        boolean isWholeRing = !HostLinks.hasArtery(system);
        this.founders = new FoundingNodes(
                settings,
                parts.disks(),
                starts,
                Randomness.of(system, "founding " + Clock.of(system).nanos()),
                isWholeRing);
        context.getSelf()
                .tell(
                        isWholeRing
                                ? new FormationProgressed(ClusterFormation.Joined.INSTANCE)
                                : StartFormation.INSTANCE);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FormationProgressed.class, wrapped -> onFormation(wrapped.progress()))
                .onMessageEquals(StartFormation.INSTANCE, this::onStartFormation)
                .onMessage(Init.class, this::onInit)
                .onMessage(DirectoriesChecked.class, checked -> onDirectoriesChecked(checked.refusal()))
                .onMessage(NodeStateChanged.class, changed -> onNodeState(changed.state()))
                .onMessage(JoinAttempted.class, attempt -> onJoinAttempted(attempt.what()))
                .onMessage(ListenerChanged.class, opened -> onListenerChanged(opened.listener()))
                .onMessage(NodeEvent.class, wrapped -> onNodeEvent(wrapped.event()))
                .onMessage(GetState.class, this::onGetState)
                .onMessage(FindNode.class, this::onFindNode)
                .onMessage(AwaitNode.class, await -> awaitStart(await.node(), await.replyTo()))
                .onMessage(BootstrapNode.class, bootstrap -> onOperate(bootstrap.operate()))
                .onMessage(StopNode.class, stop -> onStopNode(stop.node(), stop.replyTo(), this::flushAndStop))
                .onMessage(CrashNode.class, crash -> onStopNode(crash.node(), crash.replyTo(), this::crash))
                .onMessage(StartNode.class, this::onStartNode)
                .onMessage(CancelJoin.class, this::onCancelJoin)
                .onMessage(CancellationEnded.class, this::onCancellationEnded)
                .onMessage(ResumeJoin.class, this::onResumeJoin)
                .onMessage(Accept.class, this::onAccept)
                .onMessage(Run.class, this::onRun)
                .onMessage(Operate.class, this::onOperate)
                .onMessage(ScheduledRepair.class, repair -> operate(repair.operate(), true))
                .onMessage(CancelRepair.class, this::onCancelRepair)
                .onMessage(ForceRemoval.class, this::onForceRemoval)
                .onMessage(Leave.class, this::onLeave)
                .onMessage(LeaveEnded.class, this::onLeaveEnded)
                .onMessage(Maintain.class, this::onMaintain)
                .onMessage(
                        RingHost.ListSnapshots.class,
                        list -> tellStore(
                                list.node(), new Snapshots.Find(Optional.empty(), list.replyTo()), list.replyTo()))
                .onMessage(Watch.class, this::onWatch)
                .onMessage(RingHost.WatchSessions.class, this::onWatchSessions)
                .onMessage(Drain.class, this::onDrain)
                .onMessage(Flushed.class, this::onFlushed)
                .onMessage(HandOver.class, handOver -> onHandOver(handOver.request()))
                .onSignal(ChildFailed.class, this::onFailed)
                .onSignal(Terminated.class, this::onTerminated)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    /** Starts the updater if the host was configured from a {@code storage-conf.xml}. */
    private static Optional<ActorRef<SchemaFileUpdater.Command>> spawnSchemaFileUpdater(
            ActorContext<?> context, HostSettings settings) {
        var config = context.getSystem().settings().config();
        if (!config.hasPath(HostConfig.STORAGE_CONF)) {
            return Optional.empty();
        }
        var ring = settings.ring();
        var fractions = settings.tuning().engine().limits().cacheFractions();
        var file = new SchemaFile(ring.keyspaces(), ring.schema(), fractions);
        return Optional.of(context.spawn(
                SchemaFileUpdater.create(config.getString(HostConfig.STORAGE_CONF), file), "schema-file"));
    }

    private ClusterObserver observer(Following rules) {
        return new ClusterObserver(getContext().getSystem(), settings, rules, layer.hosts());
    }

    private Behavior<Command> onHandOver(ClusterFollower.HandOver request) throws IOException {
        if (follower.isPresent() && join != null) {
            getContext().stop(join);
        }
        boolean hasDataToHandOver = phase == Phase.WAITING
                && following.filter(Following::isEphemeral).isPresent()
                && founders.isMember(starts.nodes().get(0));
        if (follower.isPresent() && (hasDataToHandOver || !nodes.running().isEmpty())) {
            follower.get().tell(request);
        } else {
            request.done().complete(Done.getInstance());
        }
        return this;
    }

    private Behavior<Command> onStartFormation() throws IOException {
        var self = getContext().getSelf();
        try {
            formation = Optional.of(ClusterFormation.start(
                    getContext().getSystem(),
                    disks.ofHost(),
                    founders.formation(supervisor.isPresent()),
                    layer.hosts(),
                    getContext().messageAdapter(ClusterFormation.Progress.class, FormationProgressed::new),
                    watcher -> self.tell(new Watch(watcher))));
        } catch (InvalidActorNameException previousHostIsStopping) {
            getContext().scheduleOnce(FORMATION_RETRY, self, StartFormation.INSTANCE);
        }
        return this;
    }

    private Behavior<Command> onInit(Init command) {
        if (phase == Phase.WAITING && formation.isEmpty()) {
            getContext().scheduleOnce(FORMATION_RETRY, getContext().getSelf(), command);
            return this;
        } else if (phase != Phase.WAITING) {
            return refuse(
                    command.replyTo(), "this host is " + phase + "; only a host that waits for its ring can found it");
        }
        formation.get().tell(new ClusterFormation.Init(command.replyTo()));
        return this;
    }

    private Behavior<Command> onFormation(ClusterFormation.Progress progress) {
        if (progress instanceof ClusterFormation.Refused other) {
            supervisor.orElseThrow().tell(new HostSupervisor.Refused(other.message()));
        } else if (progress instanceof ClusterFormation.Rejoin) {
            supervisor.orElseThrow().tell(HostSupervisor.Signal.REJOIN);
        } else if (progress instanceof ClusterFormation.Absent absent) {
            starts.nodes().forEach(node -> absenceOf(node).onAbsence(absent));
            nodes.states().forEach(state -> absenceOf(state.node()).onState(state));
            return this;
        } else if (phase != Phase.WAITING) {
            return this;
        } else if (progress instanceof ClusterFormation.Waiting waiting) {
            starts.nodes().forEach(node -> nodes.problem(node, Optional.of(waiting.reason())));
        } else {
            phase = Phase.RUNNING;
            starts.nodes().forEach(this::start);
            var self = getContext().getSelf();
            getContext()
                    .spawn(
                            directories.periodically(refusal -> self.tell(new DirectoriesChecked(refusal))),
                            "directories",
                            BlockingIo.DISPATCHER);
            starts.nodes().forEach(this::scheduleRepairs);
        }
        publishNodeChanges();
        return this;
    }

    private void scheduleRepairs(NodeId node) {
        var config = getContext().getSystem().settings().config();
        if (follower.isPresent() || !config.hasPath(HostKeys.ROOT)) {
            return;
        }
        RepairSchedule.of(config.getConfig(HostKeys.ROOT))
                .ifPresent(schedule -> getContext()
                        .spawnAnonymous(
                                RepairScheduler.create(schedule, getContext().getSelf(), node)));
    }

    /**
     * Stops the nodes without a flush, which would write to the wrong directory, and starts them when the directories are back.
     * A process does not exit, because its next start would take a bare mount point for a new host. An embedded host fails.
     */
    private Behavior<Command> onDirectoriesChecked(Optional<String> refusal) {
        if (refusal.isPresent()) {
            var reason = refusal.get()
                    + (supervisor.isEmpty() ? ".\nThe node starts again once the directories are back" : "");
            for (var node : nodes.running()) {
                getContext().getLog().error("{} stops: {}", node, reason);
                nodes.problem(node, Optional.of(reason));
                nodes.actor(node).ifPresent(getContext()::stop);
                awaitingDirectories.add(node);
            }
        } else if (phase == Phase.RUNNING) {
            absences.values().forEach(LongAbsence::saveChanges);
            List.copyOf(awaitingDirectories).stream()
                    .filter(node -> nodes.actor(node).isEmpty())
                    .forEach(this::start);
        }
        return this;
    }

    private void start(NodeId node) {
        try {
            awaitingDirectories.add(node);
            directories.prepare(node);
            awaitingDirectories.remove(node);
            if (following.isPresent() && founders.deleteIfLeft(node)) {
                getContext()
                        .getLog()
                        .warn(
                                "{} is no longer a member of the ring, so it has deleted its data and joins as a new node",
                                node);
            }
            absenceOf(node).checkStart();
            Inventory.create(disks.of(node).disk());
            var founding = founders.beforeStartOf(node);
            if (supervisor.isPresent() && formation.isPresent() && !founders.isMember(node)) {
                var system = getContext().getSystem();
                var refusal = MemberPlacement.refusal(
                        system,
                        settings,
                        MemberPlacement.storingMembers(system, settings).size());
                if (refusal.isPresent()) {
                    throw new IOException(refusal.get());
                }
            }
            wiring.prepareLaunch(
                    getContext().getSystem(), node, starts.joining(node).tokens(), starts.tokenOrigin(node));
            var nodeSettings = starts.settingsOf(node);
            spawn(node, founding.map(nodeSettings::withFounding).orElse(nodeSettings));
        } catch (IOException failed) {
            getContext().getLog().error("{} cannot start: {}", node, failed.getMessage());
            nodes.failedToStart(node, String.valueOf(failed.getMessage()));
            hooks.onStopped(node, Optional.of(String.valueOf(failed.getMessage())));
        }
    }

    private void spawn(NodeId node, NodeSettings nodeSettings) {
        var watcher = getContext().messageAdapter(Node.Event.class, NodeEvent::new);
        var actor = getContext().spawn(hooks.node(nodeSettings, wiring, watcher), node.value());
        getContext().watch(actor);
        nodes.started(node, actor);
        flushFailures.remove(node);
        actor.tell(new Node.Watch(getContext().messageAdapter(Node.State.class, NodeStateChanged::new)));
    }

    private Behavior<Command> onNodeState(Node.State state) {

        nodes.observe(state, settings.name());
        absenceOf(state.node()).onState(state);
        wiring.onLiveness(nodes.up());
        nodes.actor(state.node())
                .ifPresent(actor -> follower.ifPresent(
                        followerActor -> followerActor.tell(new ClusterFollower.Observed(actor, state))));
        if (following.isPresent()
                && state.record().stage() == NodeRecord.Stage.REMOVED
                && nodes.actor(state.node()).isPresent()
                && renewing.add(state.node())) {
            flushAndStop(state.node());
        }
        if (state.mode() == Mode.NORMAL) {
            schemaFile.ifPresent(updater -> nodes.actor(state.node())
                    .ifPresent(node -> updater.tell(new SchemaFileUpdater.Observed(node, state.schema()))));
        }
        if (nodes.isLoading(state.node())) {
            boolean isAddedReplacement = starts.addition(state.node())
                    .filter(Replace.class::isInstance)
                    .isPresent();
            nodes.recordLoaded(state.node(), state.record(), isAddedReplacement);
            joinOnceAllLoaded();
        }
        publishNodeChanges();
        return this;
    }

    private LongAbsence absenceOf(NodeId node) {
        return absences.computeIfAbsent(
                node, any -> new LongAbsence(node, disks, founders, getContext().getSystem()));
    }

    private Behavior<Command> onAccept(Accept command) {
        var node = command.node();
        if (phase != Phase.RUNNING) {
            return refuse(command.replyTo(), "this host is " + phase);
        } else if (!nodes.has(node)) {
            return refuse(command.replyTo(), nodes.unavailableReason(node));
        } else if (absenceOf(node).tables().isEmpty()) {
            return refuse(command.replyTo(), node + " has no long absence to accept");
        }
        try {
            absenceOf(node).accept();
        } catch (IOException failed) {
            return refuse(command.replyTo(), "cannot write to the data directory: " + failed.getMessage());
        }
        formation.ifPresent(actor -> actor.tell(ClusterFormation.AcceptAbsence.INSTANCE));
        if (nodes.actor(node).isEmpty()) {
            start(node);
        }
        return awaitStart(node, command.replyTo());
    }

    /** The store would reject the streams too, but a failed decommission leaves the node LEAVING. */
    private Optional<String> withholdingReason(Collection<NodeId> sources) {
        return sources.stream()
                .filter(node -> !absenceOf(node).withheld().isEmpty())
                .findFirst()
                .map(node -> node + " cannot hand over its ranges: "
                        + absenceOf(node).problem().orElseThrow());
    }

    private void joinOnceAllLoaded() {
        if (join == null && phase == Phase.RUNNING && nodes.allRecordsLoaded()) {
            var candidates = nodes.takeNewNodes(starts::joining);
            if (candidates.isEmpty()) {
                return;
            }
            var attempt = getContext().messageAdapter(HostJoin.JoinResult.class, JoinAttempted::new);
            join = getContext()
                    .spawn(
                            HostJoin.create(
                                    candidates,
                                    new HostJoin.Setup(
                                            settings.joining().retry(),
                                            following.map(this::observer).map(observer -> observer::observe),
                                            supervisor.isPresent(),
                                            attempt)),
                            "ring-join");
            getContext().watch(join);
        }
    }

    private Behavior<Command> onJoinAttempted(HostJoin.JoinResult attempt) {
        hooks.onJoinAttempted(attempt.node(), attempt.outcome());
        nodes.problem(attempt.node(), attempt.problem());
        publishNodeChanges();
        return this;
    }

    private Behavior<Command> onListenerChanged(CqlListener.ListenerState listener) {
        nodes.closed(listener.node(), listener.problem());
        if (listener.result().orElse(null) instanceof CqlServer.Listening listening) {
            var address = listening.address();
            wiring.startupLog(listener.node())
                    .ended(
                            StartupLog.Step.CLIENT_SERVER,
                            "listening for CQL clients on " + address.getHostString() + ":" + address.getPort());
        }
        listener.result().ifPresent(result -> listeners.orElseThrow().attempted(listener.node(), result));
        publishNodeChanges();
        return this;
    }

    private Behavior<Command> onNodeEvent(Node.Event event) {
        hooks.onEvent(event);
        nodes.onEvent(event);
        if (event instanceof Node.ModeChanged changed) {
            var node = changed.node();
            if (supervisor.isPresent() && changed.mode() == Mode.NORMAL) {
                readiness.tell(ReadinessLogger.Poll.INSTANCE);
            }
            if (listeners.isEmpty() && changed.mode() == Mode.NORMAL) {
                wiring.startupLog(node).skipped(StartupLog.Step.CLIENT_SERVER, "the host has no CQL port");
            }
            boolean isAwaited =
                    awaitingStart.stream().anyMatch(waiter -> waiter.node().equals(node));
            listeners.ifPresent(
                    cql -> cql.changed(node, changed.mode(), nodes.actor(node), isAwaited, this::afterPeers));
            if (listeners.filter(cql -> cql.isStarting(node)).isPresent()) {
                nodes.closed(node, Optional.of("its CQL port opens when it knows which peers are up"));
            }
            publishNodeChanges();
        }
        if (event instanceof Node.OperationProgressed moved
                && moved.event() instanceof Operation.Ended ended
                && ended.outcome() instanceof Operation.Failed failed
                && nodes.canRetryAddition(moved.node())) {
            var problem = "its " + moved.request().name()
                    + " failed, and may block other joins until it is requested again or cancelled: " + failed.reason();
            getContext().getLog().warn("{}: {}", moved.node(), problem);
            nodes.problem(moved.node(), Optional.of(problem));
        }
        if (event instanceof Node.Streamed streamed) {
            streams.onEvent(streamed.node(), streamed.event());
        }
        watchers.forEach(watcher -> watcher.tell(event));
        return this;
    }

    private Behavior<?> afterPeers(ActorRef<Node.Command> node, Behavior<?> listener) {
        return PeerWait.create(
                node, nodes.outOfService(), settings.tuning().operations().ringDelay(), listener);
    }

    private Behavior<Command> onGetState(GetState command) {
        var metrics = wiring.metrics(
                streams.metrics(),
                listeners.map(CqlListeners::clients).orElseGet(TreeMap::new),
                absences.values().stream()
                        .flatMap(absence -> absence.tables().stream())
                        .map(TableId::named)
                        .distinct()
                        .toList());
        if (nodes.observe(metrics.stores())) {
            publishNodeChanges();
        }
        var hostedNodes = nodes.all(StoreProblems.of(metrics.stores(), settings, disks)).stream()
                .map(node -> node.running()
                        ? node.and(absenceOf(node.node()).problem().orElse(""))
                        : node)
                .toList();
        command.replyTo()
                .tell(new State(phase, hostedNodes, nodes.allActors(), layer.endpoints(), streams.netstats(), metrics));
        return this;
    }

    private Behavior<Command> onFindNode(FindNode command) {
        var address = listeners.flatMap(cql -> cql.addressOf(command.node()));
        command.replyTo().tell(new Found(nodes.actor(command.node()), address));
        return this;
    }

    private Behavior<Command> awaitStart(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        awaitingStart.add(new Waiter(node, replyTo));
        publishNodeChanges();
        return this;
    }

    /** Notifies the supervisor and the formation, and replies to the callers whose nodes have started or cannot start. */
    private void publishNodeChanges() {
        supervisor.ifPresent(parent -> parent.tell(new HostSupervisor.ViewChanged(nodes.view(phase))));
        formation.ifPresent(actor -> actor.tell(new ClusterFormation.RingSeen(nodes.ringView(), nodes.ringFormat())));
        awaitingStart.removeIf(waiter -> {
            var outcome = startOutcome(waiter.node());
            outcome.ifPresent(waiter.replyTo()::tell);
            return outcome.isPresent();
        });
    }

    private Optional<Operation.Outcome> startOutcome(NodeId node) {
        if (phase == Phase.WAITING) {
            return Optional.empty();
        }
        var outcome = nodes.startOutcome(node);
        boolean isMember = outcome.filter(Operation.Completed.class::isInstance).isPresent();
        return isMember && listeners.isPresent() ? listeners.get().outcome(node) : outcome;
    }

    /** Runs a bootstrap, a join or a replacement. Creates the node first, if the host does not have it. */
    private Behavior<Command> join(JoinRequest request, ActorRef<? super Operation.Outcome> replyTo) {
        var node = request.node();
        var refusal = joinRejectionReason(request);
        if (refusal.isPresent()) {
            return refuse(replyTo, refusal.get());
        }
        if (!nodes.has(node)) {
            try {
                starts.add(request);
            } catch (IOException failed) {
                return refuse(replyTo, "cannot write to the data directory: " + failed.getMessage());
            }
            nodes.add(node);
            scheduleRepairs(node);
            start(node);
        } else if (nodes.canRetryAddition(node)) {
            nodes.problem(node, Optional.empty());
        }
        return operate(new Operate(request, replyTo), false);
    }

    private Optional<String> joinRejectionReason(JoinRequest request) {
        var node = request.node();
        var partitioner = settings.ring().partitioner();
        if (phase != Phase.RUNNING) {
            return Optional.of("this host is " + phase);
        } else if (!request.tokens().stream().allMatch(partitioner::owns)) {
            return Optional.of("the tokens of " + node + " are not those of the ring's " + partitioner.name());
        } else if (UNPRINTABLE.matcher(request.location().toString()).find()) {
            return Optional.of("the datacenter and rack of " + node + " must consist of printable characters");
        } else if (nodes.has(node)) {
            // After a restart, the node would continue with the kind of request that the host has stored.
            return starts.addition(node)
                    .filter(first -> first.kind() != request.kind())
                    .map(first -> node + " was created for a " + first.name() + "; repeat that, or use another name");
        } else if (following.isPresent()) {
            return Optional.of("follow-cluster needs one node per member; start another member instead");
        } else if (isNameInUse(node)) {
            return Optional.of("the ring already has a node " + node + "; use another name");
        } else if (!NODE_NAME.matcher(node.value()).matches()) {
            return Optional.of("the name " + node
                    + " must consist of letters, digits, '.', '_' and '-', at most 128, and end in a number");
        } else if (listeners.filter(cql -> !cql.hasPortFor(node)).isPresent()) {
            return Optional.of("the number of " + node + " is too large for a CQL port");
        }
        return Optional.empty();
    }

    private boolean isNameInUse(NodeId node) {
        return nodes.ringView().filter(view -> view.knows(node)).isPresent()
                || layer.endpoints().stream()
                        .anyMatch(endpoint -> endpoint.node().equals(node)
                                && !endpoint.status().hasLeft());
    }

    private Behavior<Command> onStopNode(
            NodeId node, ActorRef<? super Operation.Outcome> replyTo, Consumer<NodeId> stop) {
        if (phase != Phase.RUNNING) {
            return refuse(replyTo, "this host is " + phase);
        } else if (nodes.actor(node).isEmpty()) {
            return refuse(replyTo, nodes.unavailableReason(node));
        }
        awaitingStop.add(new Waiter(node, replyTo));
        listeners.ifPresent(cql -> cql.stop(node));
        stop.accept(node);
        return this;
    }

    private void crash(NodeId node) {
        wiring.crash(node);
        nodes.actor(node).ifPresent(getContext()::stop);
    }

    private Behavior<Command> onStartNode(StartNode command) {
        var node = command.node();
        if (phase != Phase.RUNNING) {
            return refuse(command.replyTo(), "this host is " + phase);
        } else if (!nodes.has(node)) {
            return refuse(command.replyTo(), nodes.unavailableReason(node));
        } else if (nodes.actor(node).isPresent()) {
            return refuse(command.replyTo(), node + " is running; stop or crash it first");
        }
        start(node);
        return awaitStart(node, command.replyTo());
    }

    private Behavior<Command> onCancelJoin(CancelJoin command) {
        var refusal =
                phase == Phase.RUNNING ? nodes.beginCancellation(command.node()) : Optional.of("this host is " + phase);
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        var self = getContext().getSelf();
        var delay = settings.tuning().operations().ringDelay();
        getContext()
                .spawnAnonymous(JoinCancellation.create(new JoinCancellation.Setup(
                        command.node(),
                        self,
                        layer,
                        wiring,
                        delay,
                        outcome -> self.tell(new CancellationEnded(command, outcome)))));
        return this;
    }

    private Behavior<Command> onCancellationEnded(CancellationEnded ended) {
        nodes.endCancellation(ended.command().node());
        ended.command().replyTo().tell(ended.outcome());
        return this;
    }

    private Behavior<Command> onResumeJoin(ResumeJoin command) {
        var refusal = phase == Phase.RUNNING ? nodes.resume(command.node()) : Optional.of("this host is " + phase);
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        joinOnceAllLoaded();
        return awaitStart(command.node(), command.replyTo());
    }

    private Behavior<Command> refuse(ActorRef<? super Operation.Outcome> replyTo, String reason) {
        replyTo.tell(new Operation.Refused(reason));
        return this;
    }

    private Behavior<Command> onRun(Run run) {
        getContext().spawnAnonymous(OperationTracker.create(getContext().getSelf(), run, false));
        return this;
    }

    private Behavior<Command> onCancelRepair(CancelRepair command) {
        var actor = nodes.actor(command.node());
        if (actor.isEmpty()) {
            return refuse(command.replyTo(), nodes.unavailableReason(command.node()));
        }
        getContext()
                .spawnAnonymous(
                        operating(actor.get(), command.replyTo(), replyTo -> new Node.CancelRepair(false, replyTo)));
        return this;
    }

    private Behavior<Command> onOperate(Operate command) {
        return command.request() instanceof JoinRequest request
                ? join(starts.withTokens(request), command.replyTo())
                : operate(command, false);
    }

    private Behavior<Command> operate(Operate command, boolean isScheduled) {
        var request = command.request();
        if (nodes.isCancelling(request.node())) {
            return refuse(command.replyTo(), "the join of " + request.node() + " is being cancelled");
        }
        var executor = nodes.executorOf(request);
        if (executor.isEmpty()) {
            return refuse(
                    command.replyTo(),
                    request.isRunByAnotherNode()
                            ? "no other node of this host is a member of the ring"
                            : nodes.unavailableReason(request.node()));
        }
        boolean handsOver = request instanceof Decommission || request instanceof Move;
        var refusal = withholdingReason(handsOver ? List.of(request.node()) : List.of());
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        getContext().spawnAnonymous(operating(executor.get(), command.replyTo(), replyTo -> {
            var operate = new Node.Operate(request, replyTo);
            return request instanceof Repair ? new Node.RunRepair(operate, isScheduled) : operate;
        }));
        return this;
    }

    /** Runs an operation on a node. The caller receives an outcome even if the node stops first. */
    private static Behavior<Operation.Outcome> operating(
            ActorRef<Node.Command> node,
            ActorRef<? super Operation.Outcome> replyTo,
            Function<ActorRef<Operation.Outcome>, Node.Command> command) {
        return Behaviors.setup(context -> {
            context.watchWith(node, new Operation.Failed(node.path().name() + " stopped", List.of()));
            node.tell(command.apply(context.getSelf()));
            return Behaviors.receiveMessage(outcome -> {
                replyTo.tell(outcome);
                return Behaviors.stopped();
            });
        });
    }

    private Behavior<Command> onForceRemoval(ForceRemoval command) {
        command.replyTo().tell(nodes.forceRemoval());
        return this;
    }

    private Behavior<Command> onLeave(Leave command) {
        var refusal = leaveRejectionReason();
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        isLeaving = true;
        var ended = getContext()
                .messageAdapter(Operation.Outcome.class, outcome -> new LeaveEnded(outcome, command.replyTo()));
        var leave = HostLeave.create(nodes.actors(), command.force(), ended);
        getContext().watch(getContext().spawnAnonymous(leave));
        return this;
    }

    private Optional<String> leaveRejectionReason() {
        if (phase != Phase.RUNNING) {
            return Optional.of("this host is " + phase);
        }
        if (isLeaving) {
            return Optional.of("this host is already leaving");
        }
        return nodes.firstUnavailableReason().or(() -> withholdingReason(nodes.running()));
    }

    private Behavior<Command> onLeaveEnded(LeaveEnded ended) {
        isLeaving = false;
        ended.replyTo().tell(ended.outcome());
        return this;
    }

    private Behavior<Command> onMaintain(Maintain command) {
        LocalStore.Command task = switch (command.task()) {
            case FLUSH -> new Maintenance.Flush(command.replyTo());
            case COMPACT -> new Maintenance.Compact(command.replyTo());
        };
        return tellStore(command.node(), task, command.replyTo());
    }

    private Behavior<Command> tellStore(
            NodeId node, LocalStore.Command command, ActorRef<? super Maintenance.Failed> replyTo) {
        wiring.storeOf(node)
                .filter(any -> nodes.actor(node).isPresent())
                .ifPresentOrElse(
                        store -> store.tell(command),
                        () -> replyTo.tell(new Maintenance.Failed(nodes.unavailableReason(node))));
        return this;
    }

    private Behavior<Command> onWatch(Watch command) {
        if (watchers.add(command.watcher())) {
            getContext().watch(command.watcher());
            nodes.modes().forEach(mode -> command.watcher().tell(mode));
        }
        return this;
    }

    private Behavior<Command> onWatchSessions(RingHost.WatchSessions command) {
        getContext().watch(command.watcher());
        wiring.watchSessions(command.watcher());
        return this;
    }

    private Behavior<Command> onDrain(Drain command) {
        awaitingDrain.add(command.replyTo());
        if (phase != Phase.DRAINING && phase != Phase.DRAINED) {
            phase = Phase.DRAINING;
            if (join != null) {
                getContext().stop(join);
            }
            nodes.running().forEach(this::flushAndStop);
            publishNodeChanges();
        }
        replyIfDrained();
        return this;
    }

    private void flushAndStop(NodeId node) {
        var actor = nodes.actor(node).orElseThrow();
        var store = wiring.storeOf(node);
        if (store.isEmpty()) {
            getContext().stop(actor);
            return;
        }
        var host = getContext().getSelf();
        // ActorContext.ask would complete on a JDK thread, outside a simulation.
        getContext().spawnAnonymous(Behaviors.<Maintenance.Result>setup(context -> {
            context.setReceiveTimeout(FLUSH_TIMEOUT, new Maintenance.Failed("the flush timed out"));
            store.get().tell(new Maintenance.Flush(context.getSelf(), true));
            return Behaviors.receiveMessage(maintenanceResult -> {
                host.tell(new Flushed(node, actor, maintenanceResult));
                return Behaviors.stopped();
            });
        }));
    }

    private Behavior<Command> onFlushed(Flushed flushed) {
        // The node may have crashed and restarted during the flush.
        if (nodes.actor(flushed.node()).equals(Optional.of(flushed.actor()))) {
            if (flushed.maintenanceResult() instanceof Maintenance.Failed failed) {
                flushFailures.put(flushed.node(), flushed.node() + ": " + failed.reason());
            }
            getContext().stop(flushed.actor());
        }
        return this;
    }

    private void replyIfDrained() {
        if (phase == Phase.DRAINING && nodes.running().isEmpty()) {
            phase = Phase.DRAINED;
            directories.finish();
        }
        if (phase == Phase.DRAINED) {
            Operation.Outcome outcome = flushFailures.isEmpty()
                    ? new Operation.Completed(List.of())
                    : new Operation.Failed(String.join("; ", flushFailures.values()), List.of());
            awaitingDrain.forEach(replyTo -> replyTo.tell(outcome));
            awaitingDrain.clear();
        }
    }

    /** Records the failure of one node. The host and its other nodes continue. */
    private Behavior<Command> onFailed(ChildFailed failed) {
        var ended = ended(failed.getRef());
        if (ended.isEmpty()) {
            throw new IllegalStateException(failed.getRef().path().name() + " failed", failed.cause());
        }
        var reason = String.valueOf(failed.cause().getMessage());
        getContext().getLog().error("{} stopped: {}", ended.get(), reason);
        nodes.problem(ended.get(), Optional.of(reason));
        hooks.onStopped(ended.get(), Optional.of(reason));
        publishNodeChanges();
        return this;
    }

    private Behavior<Command> onTerminated(Terminated terminated) {
        watchers.removeIf(watcher -> watcher.equals(terminated.getRef()));
        wiring.unwatchSessions(terminated.getRef());
        if (join != null && join.path().equals(terminated.getRef().path())) {
            join = null;
            joinOnceAllLoaded();
        }
        ended(terminated.getRef()).ifPresent(node -> hooks.onStopped(node, Optional.empty()));
        publishNodeChanges();
        return this;
    }

    private Optional<NodeId> ended(ActorRef<?> actor) {
        var node = nodes.stopped(actor);
        node.ifPresent(ended -> {
            wiring.stopped(ended);
            streams.stopped(ended);
            listeners.ifPresent(cql -> cql.stop(ended));
            replyToStopWaiters(ended);
            joinOnceAllLoaded();
            replyIfDrained();
            if (renewing.remove(ended) && phase == Phase.RUNNING) {
                start(ended);
            }
        });
        return node;
    }

    private void replyToStopWaiters(NodeId node) {
        var failure = flushFailures.get(node);
        Operation.Outcome outcome =
                failure == null ? new Operation.Completed(List.of()) : new Operation.Failed(failure, List.of());
        var waiters = awaitingStop.stream()
                .filter(waiter -> waiter.node().equals(node))
                .toList();
        waiters.forEach(waiter -> waiter.replyTo().tell(outcome));
        awaitingStop.removeAll(waiters);
    }

    private Behavior<Command> onPostStop() throws IOException {
        formation.ifPresent(actor -> actor.tell(ClusterFormation.Stop.INSTANCE));
        links.close();
        hooks.onHostStopped();
        return this;
    }
}
