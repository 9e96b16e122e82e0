package io.ringsim.host;

import akka.Done;
import akka.actor.DeadLetterSuppression;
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
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.gossip.cluster.ClusterLayerSettings;
import io.ringsim.host.RingHost.AwaitNode;
import io.ringsim.host.RingHost.AwaitReady;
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
import io.ringsim.host.RingHost.ListSnapshots;
import io.ringsim.host.RingHost.Maintain;
import io.ringsim.host.RingHost.Operate;
import io.ringsim.host.RingHost.Phase;
import io.ringsim.host.RingHost.ResumeJoin;
import io.ringsim.host.RingHost.SetThrottles;
import io.ringsim.host.RingHost.StartNode;
import io.ringsim.host.RingHost.State;
import io.ringsim.host.RingHost.StopNode;
import io.ringsim.host.RingHost.Watch;
import io.ringsim.host.RingHost.WatchSessions;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cql.CqlListener;
import io.ringsim.host.disk.DirectoryKeeper;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.follow.Following;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.host.metrics.HostStreams;
import io.ringsim.host.schema.SchemaFile;
import io.ringsim.host.schema.SchemaFileUpdater;
import io.ringsim.host.topology.HostJoin;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.StoreNotOpenedException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * The actor that runs a host's nodes, and implements {@link RingHost.Command}. It is the guardian of a process, or the
 * child of a {@link HostSupervisor} in an application's actor system. All nodes stop when this actor stops.
 *
 * <p>All nodes start at once. Founding nodes and previous members take their place in the ring, and new nodes join.
 *
 * <p>This actor tracks the {@link Phase} of the host, and publishes the state of the nodes. It delegates the rest to
 * {@link NodeLauncher}, {@link NodeJoins}, {@link NodeOperations}, {@link AutomaticRepairs} and {@link CqlPorts}.
 */
final class HostActor extends AbstractBehavior<Command> {
    /**
     * A message that is sent to the host without an adapter. Trace hashes and simulated delays depend on the class name of
     * such a message, so renaming or moving one changes what a seed does.
     */
    sealed interface Internal extends Command {}

    private enum StartFormation implements Internal {
        INSTANCE
    }

    private record FormationProgressed(ClusterFormation.Progress progress) implements Internal {}

    /** Tells the {@link ClusterFollower} that the application is shutting down. */
    record HandOver(ClusterFollower.HandOver request) implements Internal {}

    /**
     * Runs a command through an {@link OperationTracker}, which reports its progress to {@code operation}. In an
     * embedded host, the {@link HostSupervisor} handles this message, and does not forward it.
     */
    record Run(Function<ActorRef<Operation.Outcome>, Command> command, RingOperation operation) implements Internal {}

    /** Runs the repair of a {@link RepairSchedule}, which yields to all other operations. */
    record ScheduledRepair(Operate operate) implements Internal {}

    /** See {@link RingNode#cancelRepair}. */
    record CancelRepair(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Internal {}

    private record DirectoriesChecked(Optional<String> refusal) implements Internal, DeadLetterSuppression {}

    record CancellationEnded(CancelJoin command, Operation.Outcome outcome) implements Internal {}

    record Flushed(NodeId node, ActorRef<Node.Command> actor, Maintenance.Result maintenanceResult)
            implements Internal {}

    private static final Duration FORMATION_RETRY = Duration.ofMillis(10);

    private final HostSettings settings;
    private final ClusterLayer layer;
    private final HostLinks links;
    private final HostWiring wiring;
    private final NodeStartup startup;
    private final FoundingNodes foundingNodes;
    private final HostDisks disks;
    private final DirectoryKeeper directories;
    private final NodeHooks hooks;
    private final Optional<ActorRef<HostSupervisor.Control>> supervisor;
    private final HostedNodes nodes;
    private final CqlPorts cqlPorts;
    private final NodeLauncher launcher;
    private final NodeJoins joins;
    private final NodeOperations operations;
    private final AutomaticRepairs repairs;
    private final Optional<ActorRef<SchemaFileUpdater.Command>> schemaFile;
    /**
     * Present if the ring follows the Akka cluster ({@code follow-cluster}), so that nodes join and leave with its
     * members.
     */
    private final Optional<Following> following;

    private final Optional<ActorRef<ClusterFollower.Command>> follower;
    private final ActorRef<ReadinessLogger.Command> readiness;

    /**
     * The nodes that stop, and then start as new nodes: those that were removed from a ring that follows its cluster, and
     * those that take another rack before they join.
     */
    private final Set<NodeId> restartingAsNew = new TreeSet<>();

    private final HostStreams streams = new HostStreams();
    private final Set<ActorRef<? super Node.Event>> watchers = new LinkedHashSet<>();
    private final PendingReplies replies = new PendingReplies();

    private Phase phase = Phase.WAITING;

    /** The actor that finds or founds the ring. Empty until it has started, and if this host is the whole ring. */
    private Optional<ActorRef<ClusterFormation.Command>> formation = Optional.empty();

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
        this.hooks = parts.nodes();

        this.directories = new DirectoryKeeper(
                settings.directorySettings(), disks, system, LoggerFactory.getLogger(RingHost.class));
        directories.syncCommitLogs();
        this.startup = new NodeStartup(settings, disks, system);
        // The connections to other hosts, and the nodes that use them.
        this.layer = ClusterLayer.create(
                context,
                ClusterLayerSettings.defaults().withRole(settings.role().orElse("")));
        this.links = HostLinks.open(system, settings, layer.hosts());
        this.wiring = new HostWiring(settings, parts, layer, links);
        StreamLog.logPolicy(context.getLog(), settings.tuning().streaming());
        this.nodes = new HostedNodes(startup.nodes(), supervisor.isPresent());

        this.readiness = context.spawn(
                ReadinessLogger.create(context.getSelf(), settings, disks, supervisor.isPresent(), layer.hosts()),
                "readiness");
        this.following = supervisor.flatMap(any -> FollowKeys.read(system));
        this.follower = following.map(
                rules -> context.spawn(ClusterFollower.create(context.getSelf(), createObserver(rules)), "follower"));
        this.schemaFile = spawnSchemaFileUpdater(context, settings);
        this.cqlPorts = new CqlPorts(context, settings, parts, layer, nodes, wiring);

        boolean isWholeRing = !HostLinks.hasArtery(system);
        this.foundingNodes = new FoundingNodes(
                settings,
                parts.disks(),
                startup,
                Randomness.of(system, "founding " + Clock.of(system).nanos()),
                isWholeRing);

        var host = new HostComponents(
                context,
                settings,
                disks,
                startup,
                layer,
                wiring,
                hooks,
                nodes,
                replies,
                cqlPorts,
                following,
                supervisor.isPresent());
        this.launcher = new NodeLauncher(host, directories, foundingNodes);
        this.operations = new NodeOperations(host);
        this.joins = new NodeJoins(host, launcher, operations);
        this.repairs = new AutomaticRepairs(host, follower);

        // A host that is the whole ring has no other hosts to wait for.
        if (isWholeRing || !directories.hasEarlierFormat()) {
            directories.adopt();
        }
        context.getSelf()
                .tell(
                        isWholeRing
                                ? new FormationProgressed(ClusterFormation.Joined.INSTANCE)
                                : StartFormation.INSTANCE);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(ChildFailed.class, this::onFailed)
                .onSignal(Terminated.class, this::onTerminated)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<Command> onCommand(Command command) throws IOException {
        switch (command) {
            // The phase of the host.
            case StartFormation _ -> onStartFormation();
            case FormationProgressed(var progress) -> onFormation(progress);
            case Init init -> onInit(init);
            case DirectoriesChecked(var refusal) -> onDirectoriesChecked(refusal);
            case HandOver(var request) -> onHandOver(request);
            case Drain drain -> onDrain(drain);

            // The state of the nodes.
            case NodeLauncher.NodeStateChanged(var state) -> onNodeState(state);
            case NodeLauncher.NodeEvent(var event) -> onNodeEvent(event);
            case NodeJoins.JoinAttempted(var result) -> onJoinAttempted(result);
            case CqlPorts.ListenerChanged(var listener) -> onListenerChanged(listener);
            case GetState get -> onGetState(get);
            case FindNode find -> onFindNode(find);
            case AwaitNode(var node, var replyTo) -> awaitStart(node, replyTo);
            case Watch watch -> onWatch(watch);
            case WatchSessions watch -> onWatchSessions(watch);

            // Starts, stops and joins.
            case StartNode start -> ifRunning(start.replyTo(), () -> onStartNode(start));
            case StopNode stop -> ifRunning(stop.replyTo(), () -> launcher.stop(stop));
            case CrashNode crash -> ifRunning(crash.replyTo(), () -> launcher.crash(crash));
            case Flushed flushed -> launcher.onFlushed(flushed);
            case Operate(JoinRequest request, var replyTo) -> onJoin(request, replyTo);
            case ResumeJoin resume -> ifRunning(resume.replyTo(), () -> onResumeJoin(resume));
            case CancelJoin cancel -> ifRunning(cancel.replyTo(), () -> joins.cancel(cancel));
            case CancellationEnded ended -> joins.onCancellationEnded(ended);

            // Other operations.
            case Run run -> onRun(run);
            case Operate operate -> operations.run(operate, /* isScheduled= */ false);
            case ScheduledRepair(var operate) -> operations.run(operate, /* isScheduled= */ true);
            case CancelRepair(var node, var replyTo) -> operations.cancelRepair(node, replyTo);
            case ForceRemoval force -> operations.forceRemoval(force);
            case SetThrottles set -> operations.setThrottles(set);
            case Leave leave -> ifRunning(leave.replyTo(), () -> operations.leave(leave));
            case NodeOperations.LeaveEnded ended -> operations.onLeaveEnded(ended);
            case Maintain maintain -> operations.maintain(maintain);
            case ListSnapshots list -> operations.listSnapshots(list);

            // Only a supervisor handles these.
            case AwaitReady _, HostSupervisor.Control _ -> {
                return Behaviors.unhandled();
            }
        }
        return this;
    }

    /** Runs the action if the host is running. Otherwise refuses the caller. */
    private void ifRunning(ActorRef<? super Operation.Outcome> replyTo, Runnable action) {
        if (phase == Phase.RUNNING) {
            action.run();
        } else {
            refuse(replyTo, "this host is " + phase);
        }
    }

    /** Starts the updater if the host was configured from a {@code storage-conf.xml}. */
    private static Optional<ActorRef<SchemaFileUpdater.Command>> spawnSchemaFileUpdater(
            ActorContext<?> context, HostSettings settings) {
        var config = context.getSystem().settings().config();
        if (!config.hasPath(SchemaFileUpdater.STORAGE_CONF)) {
            return Optional.empty();
        }
        var ring = settings.ring();
        var fractions = settings.tuning().engine().limits().cacheFractions();
        var file = new SchemaFile(ring.keyspaces(), ring.schema(), fractions);
        return Optional.of(context.spawn(
                SchemaFileUpdater.create(config.getString(SchemaFileUpdater.STORAGE_CONF), file), "schema-file"));
    }

    private ClusterObserver createObserver(Following rules) {
        return new ClusterObserver(getContext().getSystem(), settings, rules, layer.hosts(), startup::locationOf);
    }

    /**
     * Passes the request to the follower if this host may have data to hand over. That is the case if nodes are running,
     * or if the host still waits for an ephemeral ring of which its node is already a member. Otherwise lets the
     * shutdown continue at once.
     */
    private void onHandOver(ClusterFollower.HandOver request) throws IOException {
        if (follower.isPresent()) {
            joins.maybeStop();
        }
        boolean isWaitingEphemeralMember = phase == Phase.WAITING
                && following.filter(Following::isEphemeral).isPresent()
                && foundingNodes.isMember(startup.nodes().get(0));
        if (follower.isPresent()
                && (isWaitingEphemeralMember || !nodes.runningNodes().isEmpty())) {
            follower.get().tell(request);
        } else {
            request.done().complete(Done.getInstance());
        }
    }

    /** Spawns the formation actor. Retries while its predecessor in this actor system still uses the name. */
    private void onStartFormation() throws IOException {
        var self = getContext().getSelf();
        try {
            formation = Optional.of(ClusterFormation.start(
                    getContext().getSystem(),
                    disks.ofHost(),
                    foundingNodes.formationSettings(
                            supervisor.isPresent(),
                            Exposure.isExposed(getContext().getSystem(), settings)),
                    directories.hasEarlierFormat() ? Optional.of(directories::adopt) : Optional.empty(),
                    layer.hosts(),
                    getContext().messageAdapter(ClusterFormation.Progress.class, FormationProgressed::new),
                    watcher -> self.tell(new Watch(watcher))));
        } catch (InvalidActorNameException previousHostIsStopping) {
            getContext().scheduleOnce(FORMATION_RETRY, self, StartFormation.INSTANCE);
        }
    }

    /** Passes the request to found a ring to the formation actor, and postpones it until that actor exists. */
    private void onInit(Init command) {
        if (phase != Phase.WAITING) {
            refuse(command.replyTo(), "this host is " + phase + "; only a host that waits for its ring can found it");
        } else if (formation.isEmpty()) {
            getContext().scheduleOnce(FORMATION_RETRY, getContext().getSelf(), command);
        } else {
            formation.get().tell(new ClusterFormation.Init(command.replyTo()));
        }
    }

    /** Handles a report of the formation actor. A waiting host starts its nodes once it has joined the ring. */
    private void onFormation(ClusterFormation.Progress progress) throws IOException {
        switch (progress) {
            case ClusterFormation.Refused(var message) -> reportExit(new HostSupervisor.Refused(message));
            case ClusterFormation.Rejoin _ -> reportExit(HostSupervisor.Signal.REJOIN);
            case ClusterFormation.Migrated _ -> {
                formation = Optional.empty();
                onStartFormation();
            }
            case ClusterFormation.Waiting(var reason)
            when phase == Phase.WAITING -> {
                startup.nodes().forEach(node -> nodes.setProblem(node, Optional.of(reason)));
                publishNodeChanges();
            }
            case ClusterFormation.Joined _ when phase == Phase.WAITING -> startNodes();
            case ClusterFormation.Waiting _, ClusterFormation.Joined _ -> {}
        }
    }

    private void reportExit(HostSupervisor.Control exit) {
        supervisor.orElseThrow().tell(exit);
        publishNodeChanges();
    }

    /** Starts the nodes and the periodic tasks, once the host has joined its ring. */
    private void startNodes() {
        phase = Phase.RUNNING;
        startup.nodes().forEach(launcher::start);
        var self = getContext().getSelf();
        var directoryCheck = directories.periodicCheckBehavior(refusal -> self.tell(new DirectoriesChecked(refusal)));
        getContext().spawn(directoryCheck, "directories", BlockingIo.DISPATCHER);
        publishNodeChanges();
    }

    /** Handles the result of the periodic check of the data directories. The refusal is empty if they are usable. */
    private void onDirectoriesChecked(Optional<String> refusal) {
        if (refusal.isPresent()) {
            launcher.onDirectoriesUnusable(refusal.get());
        } else if (phase == Phase.RUNNING) {
            launcher.onDirectoriesUsable();
        }
    }

    /** Records the new state of a node, and passes it to the components that depend on it. */
    private void onNodeState(Node.State state) {
        var node = state.node();
        nodes.recordState(state, settings.name());
        wiring.onLiveness(nodes.upNodes());

        var actor = nodes.actor(node);
        if (actor.isPresent()) {
            follower.ifPresent(followerActor -> followerActor.tell(new ClusterFollower.Observed(actor.get(), state)));
            boolean isRemoved = following.isPresent() && state.record().stage() == NodeRecord.Stage.REMOVED;
            if ((startup.racks().update(state) || isRemoved) && restartingAsNew.add(node)) {
                launcher.flushAndStop(node);
            }
            if (state.mode() == Mode.NORMAL) {
                repairs.maybeSchedule(node);
                schemaFile.ifPresent(
                        updater -> updater.tell(new SchemaFileUpdater.Observed(actor.get(), state.schema())));
            }
        }

        if (nodes.isLoading(node)) {
            boolean isAddedReplacement = startup.addedRequestOf(node)
                    .filter(Replace.class::isInstance)
                    .isPresent();
            nodes.recordLoaded(node, state.record(), isAddedReplacement);
        }
        maybeStartJoin();
        publishNodeChanges();
    }

    private void maybeStartJoin() {
        if (phase == Phase.RUNNING && restartingAsNew.isEmpty()) {
            joins.maybeStart();
        }
    }

    private void onJoinAttempted(HostJoin.JoinResult attempt) {
        hooks.onJoinAttempted(attempt.node(), attempt.outcome());
        nodes.setProblem(attempt.node(), attempt.problem());
        publishNodeChanges();
    }

    private void onListenerChanged(CqlListener.ListenerState listener) {
        cqlPorts.onListenerChanged(listener);
        publishNodeChanges();
    }

    private void onNodeEvent(Node.Event event) {
        hooks.onEvent(event);
        nodes.onEvent(event);
        switch (event) {
            case Node.ModeChanged(var node, var mode) -> onModeChanged(node, mode);
            case Node.OperationProgressed progress -> onProgress(progress);
            case Node.Streamed streamed -> {
                streams.onEvent(streamed.event());
                StreamLog.logEvent(getContext().getLog(), streamed.event());
            }
            case Node.Diverged _, Node.StreamedForPeer _ -> {}
        }
        watchers.forEach(watcher -> watcher.tell(event));
    }

    private void onProgress(Node.OperationProgressed progress) {
        switch (progress.event()) {
            case Operation.Ended(var outcome) -> {
                joins.maybeReportFailedAddition(progress.node(), progress.request(), outcome);
                repairs.onEnded(progress.request(), outcome);
            }
            case Operation.Step step -> repairs.onStep(progress.node(), progress.request(), step);
            case Operation.Checkpoint _, Operation.Streaming _ -> {}
        }
    }

    private void onModeChanged(NodeId node, Mode mode) {
        if (supervisor.isPresent() && mode == Mode.NORMAL) {
            readiness.tell(ReadinessLogger.Poll.INSTANCE);
        }
        cqlPorts.onModeChanged(node, mode, replies.isStartAwaited(node));
        publishNodeChanges();
    }

    private void onGetState(GetState command) {
        var metrics = wiring.metrics(streams.metrics(), cqlPorts.clientCounts());
        // The stores publish no changes, so the periodic requests of the ReadinessLogger also serve to sample them.
        if (nodes.recordStoreMetrics(metrics.stores())) {
            publishNodeChanges();
        }
        repairs.onSamples(metrics.stores());
        var hostedNodes = nodes.allWithProblems(StoreProblems.of(metrics.stores(), settings, disks));
        command.replyTo()
                .tell(new State(phase, hostedNodes, nodes.allActors(), layer.endpoints(), streams.netstats(), metrics));
    }

    private void onFindNode(FindNode command) {
        var address = cqlPorts.addressOf(command.node());
        command.replyTo().tell(new Found(nodes.actor(command.node()), address));
    }

    /** Replies to the caller once the node has started or cannot start, which may already be the case. */
    private void awaitStart(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        replies.awaitStart(node, replyTo);
        publishNodeChanges();
    }

    /** Notifies the supervisor and the formation, and replies to the callers whose nodes have started or cannot start. */
    private void publishNodeChanges() {
        supervisor.ifPresent(parent -> parent.tell(new HostSupervisor.ViewChanged(nodes.view(phase))));
        formation.ifPresent(actor -> actor.tell(new ClusterFormation.RingSeen(nodes.ringView())));
        replies.replyToStartWaiters(this::startOutcome);
    }

    /** Returns the outcome of a node's start, or empty while it is undecided. */
    private Optional<Operation.Outcome> startOutcome(NodeId node) {
        return phase == Phase.WAITING ? Optional.empty() : cqlPorts.startOutcome(node);
    }

    private void onJoin(JoinRequest request, ActorRef<? super Operation.Outcome> replyTo) {
        var placed = startup.withTokens(startup.withLocation(request, nodes.ringView()));
        ifRunning(replyTo, () -> joins.run(placed, replyTo));
    }

    private void onStartNode(StartNode command) {
        var node = command.node();
        if (!nodes.has(node)) {
            refuse(command.replyTo(), nodes.unavailableReason(node));
        } else if (nodes.actor(node).isPresent()) {
            refuse(command.replyTo(), node + " is running; stop or crash it first");
        } else {
            launcher.start(node);
            awaitStart(node, command.replyTo());
        }
    }

    private void onResumeJoin(ResumeJoin command) {
        var refusal = nodes.resume(command.node());
        if (refusal.isPresent()) {
            refuse(command.replyTo(), refusal.get());
        } else {
            maybeStartJoin();
            awaitStart(command.node(), command.replyTo());
        }
    }

    private static void refuse(ActorRef<? super Operation.Outcome> replyTo, String reason) {
        replyTo.tell(new Operation.Refused(reason));
    }

    private void onRun(Run run) {
        getContext().spawnAnonymous(OperationTracker.create(getContext().getSelf(), run, /* isEmbedded= */ false));
    }

    private void onWatch(Watch command) {
        if (watchers.add(command.watcher())) {
            getContext().watch(command.watcher());
            nodes.modes().forEach(mode -> command.watcher().tell(mode));
        }
    }

    private void onWatchSessions(WatchSessions command) {
        getContext().watch(command.watcher());
        wiring.watchSessions(command.watcher());
    }

    /** Flushes and stops all nodes, and replies once they have stopped. */
    private void onDrain(Drain command) {
        replies.awaitDrain(command.replyTo());
        if (phase != Phase.DRAINING && phase != Phase.DRAINED) {
            phase = Phase.DRAINING;
            joins.maybeStop();
            nodes.runningNodes().forEach(launcher::flushAndStop);
            publishNodeChanges();
        }
        maybeCompleteDrain();
    }

    private void maybeCompleteDrain() {
        if (phase == Phase.DRAINING && nodes.runningNodes().isEmpty()) {
            phase = Phase.DRAINED;
            directories.finish();
        }
        if (phase == Phase.DRAINED) {
            replies.replyToDrainWaiters();
        }
    }

    /** Records the failure of one node. The host and its other nodes continue. */
    private Behavior<Command> onFailed(ChildFailed failed) {
        var node = cleanUpStoppedNode(failed.getRef())
                .orElseThrow(
                        () -> new IllegalStateException(failed.getRef().path().name() + " failed", failed.cause()));
        var reason = String.valueOf(failed.cause().getMessage());
        getContext().getLog().error("{} stopped: {}", node, reason);
        nodes.setProblem(node, Optional.of(reason));
        hooks.onStopped(node, Optional.of(reason));
        if (nodes.runningNodes().isEmpty() && StoreNotOpenedException.isForCorruptFile(failed.cause())) {
            hooks.onUnreadable(node + " cannot start: " + reason);
        }
        publishNodeChanges();
        return this;
    }

    private Behavior<Command> onTerminated(Terminated terminated) {
        watchers.removeIf(watcher -> watcher.equals(terminated.getRef()));
        wiring.unwatchSessions(terminated.getRef());
        if (joins.isJoinActor(terminated.getRef())) {
            joins.onJoinActorStopped();
            maybeStartJoin();
        }
        cleanUpStoppedNode(terminated.getRef()).ifPresent(node -> hooks.onStopped(node, Optional.empty()));
        publishNodeChanges();
        return this;
    }

    /**
     * Releases the resources of a stopped node, and continues the work that waited for the node to stop.
     *
     * @return the node, or empty if the actor was not a node
     */
    private Optional<NodeId> cleanUpStoppedNode(ActorRef<?> actor) {
        var stoppedNode = nodes.recordStopped(actor);
        if (stoppedNode.isEmpty()) {
            return stoppedNode;
        }
        var node = stoppedNode.get();
        wiring.detach(node);
        streams.onNodeStopped(node);
        cqlPorts.close(node);

        replies.replyToStopWaiters(node);
        maybeStartJoin();
        maybeCompleteDrain();
        if (restartingAsNew.remove(node) && phase == Phase.RUNNING) {
            launcher.start(node);
        }
        return stoppedNode;
    }

    private Behavior<Command> onPostStop() throws IOException {
        formation.ifPresent(actor -> actor.tell(ClusterFormation.Stop.INSTANCE));
        links.close();
        hooks.onHostStopped();
        return this;
    }
}
