package io.ringsim.node;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.StashBuffer;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.Coordinator;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.MemoryBudget;
import io.ringsim.network.Network;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationPreconditions;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.dispatch.OperationSteps;
import io.ringsim.operation.logged.ReplicationDriver;
import io.ringsim.operation.service.BootstrapTokenService;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.service.Repairs;
import io.ringsim.operation.step.ChangeProgress;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a ring node. Owns the node's view of the ring, its three subsystems (membership, streaming and storage),
 * and at most one running operation.
 *
 * <p>On startup, the node loads its saved state and discovers the ring. A former member then announces NORMAL again,
 * unless it was removed in the meantime. A decommissioned or removed node stays out of the ring. Any other node waits
 * for a request that makes it join. This actor is the only writer of the saved state.
 *
 * <p>An application can ask a node for its state, and watch it. Operations go through the node's host.
 */
public final class Node extends AbstractBehavior<Node.Command> {
    /** The stash capacity for commands that arrive before the saved state is loaded. */
    private static final int EARLY_COMMANDS_MAX = 1_000;

    /** The largest ring in which every member announces every epoch. Each announcement goes to all nodes. */
    private static final int ALL_ANNOUNCE_MEMBERS_MAX = 100;

    /** A message that a node accepts. */
    public sealed interface Command
            permits ClientCommand,
                    Operate,
                    ForceRemoval,
                    CancelOperation,
                    RunRepair,
                    CancelRepair,
                    Reconfigure,
                    ChangeSchema,
                    AskMetadata,
                    HandOff,
                    Watch,
                    GetState,
                    RecordLoaded,
                    WrappedMembershipEvent,
                    WrappedOperationEvent,
                    PeerRequest,
                    MetadataLog.Event,
                    WrappedStreamEvent,
                    WrappedRepairEvent,
                    WrappedRemovalEvent {}

    /** Starts an operation such as bootstrap or decommission. Replies when the operation ends or is rejected. */
    @API(status = API.Status.INTERNAL)
    public record Operate(Request request, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Forces this node's running removal, like {@code nodetool removenode force}.
     * Ignored if no removal is running.
     */
    @API(status = API.Status.INTERNAL)
    public record ForceRemoval() implements Command {}

    /** Cancels the running operation, which then fails. */
    public record CancelOperation(String reason) implements Command {}

    /**
     * Starts a repair that yields: the node ends it in favor of another operation, and starts it again afterwards.
     *
     * @param isScheduled true if the repair yields to all operations. If false, it yields only to a cleanup, because
     *     Cassandra allows a cleanup during a repair
     */
    @API(status = API.Status.INTERNAL)
    public record RunRepair(Operate operate, boolean isScheduled) implements Command {}

    /** Cancels the repair that this node coordinates, including its streams. Replies once the repair has ended. */
    @API(status = API.Status.INTERNAL)
    public record CancelRepair(boolean isScheduledOnly, ActorRef<? super Operation.Outcome> replyTo)
            implements Command {
        /** The outcome of a cancelled repair. */
        public static final Operation.Outcome OUTCOME = new Operation.Failed("the repair was cancelled", List.of());
    }

    /**
     * Changes settings until the node restarts, as the {@code set} commands of nodetool do. The throttles apply to work
     * in progress, and the timeouts to later requests.
     *
     * @param requests the coordinator's settings, of which only the timeouts and those of hints may differ
     * @param streaming the command that changes the throttles of the node's streamer
     * @param compactionThroughput the throttle of compaction and cleanup in bytes per second, or 0 for no limit
     */
    @API(status = API.Status.INTERNAL)
    public record Reconfigure(
            CoordinatorSettings requests, RangeStreamer.Extension streaming, long compactionThroughput)
            implements Command {}

    /**
     * Changes the schema by agreement of a majority of the ring's voters. Replies when all live nodes have applied the
     * change, or after a timeout. If both schemas are equal, the majority only confirms that the schema is current.
     *
     * @param from the schema that the change is based on; the change is not applied if the current schema differs
     */
    @API(status = API.Status.INTERNAL)
    public record ChangeSchema(Schema from, Schema to, ActorRef<? super SchemaOutcome> replyTo) implements Command {}

    /** Passes a request to the node's metadata log. */
    @API(status = API.Status.INTERNAL)
    public record AskMetadata(MetadataRequest request) implements Command {}

    /** Passes a request to the node's coordinator. */
    @API(status = API.Status.INTERNAL)
    public record HandOff(Handoff request) implements Command {}

    /** Subscribes to the node's state. The subscriber receives the current state, then every change. */
    public record Watch(ActorRef<? super State> watcher) implements Command {}

    /** Requests the node's current state. */
    public record GetState(ActorRef<? super State> replyTo) implements Command {}

    record RecordLoaded(NodeRecord record) implements Command {}

    record WrappedMembershipEvent(Membership.Event event) implements Command {}

    record WrappedOperationEvent(Operation.Report event) implements Command {}

    /** A peer's request that the coordinator cannot handle without the node's state. */
    record PeerRequest(Coordinator.ForNode message) implements Command {}

    record WrappedStreamEvent(RangeStreamer.Event event) implements Command {}

    record WrappedRepairEvent(Repairs.Streamed streamed) implements Command {}

    record WrappedRemovalEvent(Removals.Streamed streamed) implements Command {}

    /**
     * An immutable snapshot of a node's state.
     *
     * @param knowledge the node's view of the ring and of which peers are up
     * @param record the state that the node saves across restarts
     */
    public record State(
            NodeId node,
            Mode mode,
            @API(status = API.Status.INTERNAL) RingKnowledge knowledge,
            @API(status = API.Status.INTERNAL) NodeRecord record,
            @API(status = API.Status.INTERNAL) Schema schema) {
        /** {@return the members and their tokens, as the node knows them} */
        public TokenRing ring() {
            return knowledge.view().ring();
        }

        /** {@return the other members that the node marks down, as an immutable list in name order} */
        public List<NodeId> down() {
            return ring().nodes().stream()
                    .filter(knowledge.alive(node).negate())
                    .sorted()
                    .toList();
        }

        /** {@return the nodes that are bootstrapping, as an immutable list in name order} */
        public List<NodeId> joining() {
            return List.copyOf(knowledge.view().joinerLocations().keySet());
        }

        /** {@return the members that are leaving, as an immutable list in name order} */
        public List<NodeId> leaving() {
            return List.copyOf(knowledge.view().leaving());
        }

        /** {@return the keyspaces of the node's schema with their replication, as an immutable list} */
        public List<Keyspace> keyspaces() {
            return schema.keyspaces().stream().map(KeyspaceDefinition::keyspace).toList();
        }
    }

    /** An event that a node publishes about its mode, operations and streams. A subscriber may stop at any time. */
    public sealed interface Event extends DeadLetterSuppression {}

    /** The operation mode of a node changed. */
    public record ModeChanged(NodeId node, Mode mode) implements Event {}

    /**
     * A node found that the ring continues another history of the cluster metadata. The node becomes {@link Mode#DRAINED}.
     *
     * @param reason the cause and the remedy
     */
    public record Diverged(NodeId node, String reason) implements Event {}

    /**
     * An operation reached a new step, made streaming progress, or ended.
     *
     * @param node the node that runs the operation
     * @param event the progress or outcome
     */
    public record OperationProgressed(NodeId node, Request request, Operation.Event event) implements Event {
        /** {@return the nodetool name of the operation} */
        public String operation() {
            return request.nodetoolName();
        }
    }

    /**
     * A node streamed data for another node's operation, as replicas do during a removal.
     *
     * @param node the node that streamed
     * @param request the other node's operation
     * @param event the streaming event
     */
    public record StreamedForPeer(NodeId node, Request request, RangeStreamer.Event event) implements Event {}

    /**
     * A stream session made progress. Published on both the initiator and the follower.
     *
     * @param node the node that reports the event
     */
    public record Streamed(NodeId node, RangeStreamer.Event event) implements Event {}

    private final NodeSettings settings;
    // The coordinator's actors read these three fields on other threads.
    private final AtomicReference<CoordinatorSettings> requestSettings;
    private final AtomicReference<Coordinator.RingSnapshot> sharedRingSnapshot;
    private volatile int generation;

    private final Subsystems subsystems;
    private final Network network;
    private final ActorRef<? super Event> watcher;
    private final OperationSlot operations;
    private final RepairInterruptions interruptions;
    private final StartupSteps startup;

    private final LocalNodeState localState;
    private final MetadataLog metadataLog;

    private final ActorRef<LocalStore.Command> store;
    private final ActorRef<Membership.Command> membership;
    private final ActorRef<RangeStreamer.Command> streamer;
    private final ActorRef<Coordinator.Command> coordinator;
    private final ActorRef<Repairs.Command> repairs;
    /** Present in profile 0.6 only. */
    private final Optional<ActorRef<BootstrapTokenService.Command>> bootstrapTokens;

    private @Nullable ActorRef<Removals.Command> removals;
    private @Nullable ActorRef<Operation.Command> replicationDriver;
    private final AtomicReference<@Nullable ChangeProgress> progress = new AtomicReference<>();
    private int operationCount;
    private @Nullable ActorRef<LoadBroadcast.Command> loadBroadcast;

    /** Creates the behavior of a node, which starts when it is spawned. */
    @API(status = API.Status.INTERNAL)
    public static Behavior<Command> create(
            NodeSettings settings, Subsystems subsystems, ActorRef<? super Event> watcher) {
        return Behaviors.setup(context -> Behaviors.withStash(EARLY_COMMANDS_MAX, stash -> {
            var startup = new StartupSteps(settings, subsystems.beginLaunch(context, settings.node()));
            startup.onConfigured();
            var store = subsystems.spawnStore(context, settings.node());
            context.watch(store);
            store.tell(new LocalStore.LoadRecord(context.messageAdapter(NodeRecord.class, RecordLoaded::new)));
            return awaitingRecord(context, stash, settings, subsystems, startup, store, watcher);
        }));
    }

    /** Stashes commands until the store returns the saved state. */
    private static Behavior<Command> awaitingRecord(
            ActorContext<Command> context,
            StashBuffer<Command> stash,
            NodeSettings settings,
            Subsystems subsystems,
            StartupSteps startup,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super Event> watcher) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        RecordLoaded.class,
                        loaded -> stash.unstashAll(Behaviors.withTimers(timers -> new Node(
                                context, timers, settings, subsystems, startup, store, watcher, loaded.record()))))
                .onAnyMessage(early -> {
                    stash.stash(early);
                    return Behaviors.same();
                })
                .onSignal(ChildFailed.class, Node::onChildFailed)
                .build();
    }

    private Node(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeSettings settings,
            Subsystems subsystems,
            StartupSteps startup,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super Event> watcher,
            NodeRecord storedRecord) {
        super(context);
        context.setLoggerName(Node.class);
        this.settings = settings;
        this.requestSettings = new AtomicReference<>(settings.requests());
        this.watcher = watcher;
        this.operations = new OperationSlot(context);
        var record = recordForThisStart(storedRecord, settings, subsystems);
        this.startup = startup;
        startup.onMetadataLoaded(storedRecord, record);
        startup.startGcInspector();
        this.subsystems = subsystems;
        this.network = subsystems.network();
        this.generation = record.generation();
        this.store = store;
        this.localState = new LocalNodeState(settings, record, store, watcher);
        this.metadataLog = new MetadataLog(
                new MetadataLog.Setup(context, timers, settings, network, store, localState, new MetadataEffects()));
        this.sharedRingSnapshot = new AtomicReference<>(ringSnapshot());

        var node = settings.node();
        var self = new Subsystems.Self(node, settings.location(), record, initialSchemaAnnouncement(record));
        this.membership = subsystems.spawnMembership(context, self);
        this.streamer = subsystems.spawnStreamer(
                context, self, store, context.messageAdapter(RangeStreamer.Event.class, WrappedStreamEvent::new));
        this.coordinator = spawnCoordinator(subsystems.requestListener());
        List.of(membership, streamer, coordinator).forEach(context::watch);
        store.tell(new LocalStore.SaveRecord(record));
        this.repairs = spawnRepairs();
        context.watch(repairs);
        this.interruptions = new RepairInterruptions(operations, repairs, this::beginOperation);
        this.bootstrapTokens = settings.operations()
                .legacyDelays()
                .map(any -> context.spawn(BootstrapTokenService.create(node, network, store), "halving-tokens"));
        bootstrapTokens.ifPresent(context::watch);
        startup.onMessagingStarted();
        subsystems.expose(node, localState);
        start(record);
    }

    /** Returns the saved state with a new generation, without stale streaming progress, and with a founder's first entry. */
    private NodeRecord recordForThisStart(NodeRecord storedRecord, NodeSettings settings, Subsystems subsystems) {
        var resumed = subsystems.resumesJoinAfterRestart()
                ? TopologySource.recordAfterRestart(settings, storedRecord)
                : storedRecord.withDone(List.of());
        return withFoundingMetadata(resumed, settings)
                .startedAt(Clock.of(getContext().getSystem()).instant());
    }

    private String initialSchemaAnnouncement(NodeRecord record) {
        return record.metadata()
                .committed()
                .map(entry -> schemaAnnouncement(entry.history().newest()))
                .orElseGet(localState::schemaVersion);
    }

    /** Returns the gossip value that carries the node's schema version, and the epoch and hash of its entry. */
    private String schemaAnnouncement(LogHistory.Link entry) {
        return Endpoint.encodeSchema(localState.schemaVersion(), entry.epoch(), entry.hash());
    }

    private static NodeRecord withFoundingMetadata(NodeRecord record, NodeSettings settings) {
        if (settings.founding().isEmpty() || record.metadata().committed().isPresent()) {
            return record;
        }
        return record.with(
                SavedMetadata.ofFounder(settings.founding().get(), settings.configuredSchema(), record.peers()));
    }

    private ActorRef<Coordinator.Command> spawnCoordinator(RequestListener requests) {
        var self = getContext().messageAdapter(Coordinator.ForNode.class, PeerRequest::new);
        var setup = new Coordinator.Setup(
                settings.node(),
                () -> generation,
                network,
                store,
                localState.schema(),
                self,
                requestSettings::get,
                sharedRingSnapshot::get,
                requests,
                Coordinator.Budgets.of(MemoryBudget.share(getContext().getSystem())));
        return getContext().spawn(Coordinator.create(setup), Coordinator.NAME);
    }

    private ActorRef<Repairs.Command> spawnRepairs() {
        var self = getContext().messageAdapter(Repairs.Streamed.class, WrappedRepairEvent::new);
        var partitioner = settings.emptyView().ring().partitioner();
        var setup = new Repairs.Setup(
                settings.node(),
                generation,
                settings.operations().rules(),
                partitioner,
                network,
                streamer,
                store,
                self);
        return getContext().spawn(Repairs.create(setup), "repairs");
    }

    /** Returns the actor for removals. It is spawned on first use, because most nodes never take part in a removal. */
    private ActorRef<Removals.Command> getOrSpawnRemovals() {
        if (removals == null) {
            var self = getContext().messageAdapter(Removals.Streamed.class, WrappedRemovalEvent::new);
            var setup = new Removals.Setup(settings.node(), generation, settings.operations(), network, streamer, self);
            removals = getContext().spawn(Removals.create(setup), "removals");
            getContext().watch(removals);
        }
        return removals;
    }

    /** Escalates the failure of a child actor, because a node cannot run without any of its subsystems. */
    private static Behavior<Command> onChildFailed(ChildFailed failure) {
        throw new IllegalStateException(String.valueOf(failure.cause().getMessage()), failure.cause());
    }

    private void start(NodeRecord record) {
        if (record.stage() == Stage.DECOMMISSIONED || record.stage() == Stage.REMOVED) {
            logRemoval();
            become(record.stage() == Stage.REMOVED ? Mode.DRAINED : Mode.DECOMMISSIONED);
            return;
        }
        var listener = getContext().messageAdapter(Membership.Event.class, WrappedMembershipEvent::new);
        membership.tell(new Membership.Start(listener, !record.isMember(), record.peers()));
        loadBroadcast = getContext().spawn(LoadBroadcast.create(settings, store, membership), "load-broadcast");
        startup.onLoadBroadcastStarted();
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Operate.class, this::onOperate)
                .onMessage(ForceRemoval.class, force -> tellOperation(Operation.Force.INSTANCE))
                .onMessage(CancelOperation.class, cancel -> tellOperation(new Operation.Cancel(cancel.reason())))
                .onMessage(RunRepair.class, this::onRunRepair)
                .onMessage(CancelRepair.class, this::onCancelRepair)
                .onMessage(ClientCommand.class, this::onClientCommand)
                .onMessage(GetState.class, this::onGetState)
                .onMessage(Watch.class, this::onWatch)
                .onMessage(Reconfigure.class, this::onReconfigure)
                .onMessage(ChangeSchema.class, this::onChangeSchema)
                .onMessage(AskMetadata.class, ask -> onMetadata(new MetadataLog.Requested(ask.request())))
                .onMessage(HandOff.class, handOff -> coordinate(new Coordinator.HandOff(handOff.request())))
                .onMessage(PeerRequest.class, request -> onPeerRequest(request.message()))
                .onMessage(MetadataLog.Event.class, this::onMetadata)
                .onMessage(WrappedMembershipEvent.class, update -> onMembershipEvent(update.event()))
                .onMessage(WrappedOperationEvent.class, update -> onOperationReport(update.event()))
                .onMessage(WrappedRepairEvent.class, update -> onRepairStreamed(update.streamed()))
                .onMessage(WrappedStreamEvent.class, update -> report(new Streamed(settings.node(), update.event())))
                .onMessage(WrappedRemovalEvent.class, update -> onRemovalStreamed(update.streamed()))
                .onSignal(ChildFailed.class, Node::onChildFailed)
                .onSignal(Terminated.class, this::onTerminated)
                .build();
    }

    private Behavior<Command> onRunRepair(RunRepair repair) {
        interruptions.run(repair);
        return this;
    }

    private Behavior<Command> onCancelRepair(CancelRepair cancel) {
        interruptions.cancel(cancel);
        return this;
    }

    private Behavior<Command> onClientCommand(ClientCommand command) {
        return coordinate(command.toCoordinatorCommand(ringSnapshot()));
    }

    private Behavior<Command> onGetState(GetState request) {
        request.replyTo().tell(localState.state());
        return this;
    }

    private Behavior<Command> onWatch(Watch watch) {
        getContext().watch(watch.watcher());
        localState.watch(watch.watcher());
        return this;
    }

    private Behavior<Command> onTerminated(Terminated signal) {
        localState.unwatch(signal.getRef());
        return this;
    }

    private Behavior<Command> onReconfigure(Reconfigure change) {
        requestSettings.set(change.requests());
        streamer.tell(change.streaming());
        store.tell(new Maintenance.SetCompactionThroughput(change.compactionThroughput()));
        return coordinate(Coordinator.SettingsChanged.INSTANCE);
    }

    private Behavior<Command> onChangeSchema(ChangeSchema change) {
        return onMetadata(new MetadataLog.Requested(new MetadataRequest.ChangeSchema(
                Optional.of(change.from()), any -> change.to(), AlterReply.addressFor(change, getContext()))));
    }

    private Behavior<Command> onMetadata(MetadataLog.Event event) {
        metadataLog.on(event);
        return this;
    }

    /** Passes the event to the metadata log, which hands it back through {@link MetadataEffects#onMembership}. */
    private Behavior<Command> onMembershipEvent(Membership.Event event) {
        if (event instanceof Membership.GenerationRaised raised) {
            generation = raised.generation();
            localState.save(localState.record().withGeneration(generation));
        }
        metadataLog.onMembership(event);
        return this;
    }

    private Behavior<Command> onRepairStreamed(Repairs.Streamed streamed) {
        return report(new StreamedForPeer(settings.node(), streamed.request(), streamed.event()));
    }

    private Behavior<Command> onRemovalStreamed(Removals.Streamed streamed) {
        return report(new StreamedForPeer(settings.node(), streamed.removal(), streamed.event()));
    }

    private Behavior<Command> report(Event event) {
        watcher.tell(event);
        return this;
    }

    /** Applies the decisions of the metadata log, so that all parts of the node follow the same entry. */
    private final class MetadataEffects implements MetadataLog.Owner {
        @Override
        public void serve(Schema schema, LogHistory.Link entry) {
            // Each announcement goes to all nodes. In a large ring, a NORMAL node that is not a voter therefore
            // announces only schema changes. A peer that has missed another entry notices it from the voters'
            // announcements.
            boolean isLeftToVoters =
                    localState.knowledge().view().ring().nodes().size() > ALL_ANNOUNCE_MEMBERS_MAX
                            && localState.mode() == Mode.NORMAL
                            && !localState.record().metadata().isVoter(settings.node())
                            && schema.equals(localState.schema());
            useSchema(schema);
            // Peers would take a node that announces the epoch of its own departure for a new node of the same name.
            boolean hasDeparted =
                    localState.mode().hasLeft() || localState.record().stage() == Stage.DECOMMISSIONED;
            if (!isLeftToVoters && !hasDeparted) {
                membership.tell(new Membership.AnnounceSchema(schemaAnnouncement(entry)));
            }
        }

        @Override
        public void useSchema(Schema schema) {
            if (!schema.equals(localState.schema())) {
                localState.useSchema(schema);
                coordinator.tell(new Coordinator.UseSchema(schema));
                publish(localState.knowledge());
            }
        }

        @Override
        public void onMembership(Membership.Event event) {
            Node.this.onMembership(event);
        }

        @Override
        public void onSchemaAgreement(List<NodeId> nodes) {
            publish(localState.knowledge().withSchemaAgreement(nodes));
        }

        @Override
        public void onRemoved() {
            onRemovedByPeer();
        }

        @Override
        public void onDecommissioned() {
            localState.save(localState.record().with(Stage.DECOMMISSIONED).withDone(List.of()));
            // The decommission normally requests the handoff of hints and batches, but a restart may have ended it.
            coordinator.tell(new Coordinator.HandOff(new Handoff(
                    /* ignoresNew= */ false, getContext().getSystem().ignoreRef())));
            announce(new Membership.Announce(Status.LEFT, localState.record().tokens(), List.of()));
        }

        @Override
        public void onDiverged(String reason) {
            getContext().getLog().error("{} is out of service: {}", settings.node(), reason);
            watcher.tell(new Diverged(settings.node(), reason));
            drain();
            network.detach(settings.node());
            operations.tell(new Operation.Cancel(settings.node() + " is out of service: " + reason));
        }

        @Override
        public void onStep(MetadataStep step, SavedMetadata state) {
            subsystems.onMetadata(settings.node(), step, state);
        }

        @Override
        public void onTopology(RingView before) {
            localState.maybeSaveMembers(before);
            publish(localState.knowledge());
            coordinator.tell(new Coordinator.RingChanged(ringSnapshot()));
            if (removals != null) {
                removals.tell(new Removals.RingChanged(localState.knowledge(), List.of()));
            }
        }

        @Override
        public void announce(Membership.Announce announcement) {
            membership.tell(announcement);
            become(Mode.of(announcement.status()));
        }

        @Override
        public void onOldCopyServed(MissingData stale) {
            var request = operations.runningRequest();
            if (request.flatMap(Request::deadNode).isPresent()) {
                operations.addStaleCopy(stale);
                onOperationReport(new Operation.Step(stale.toString(), List.of(stale), /* isWarning= */ false));
            } else if (request.orElse(null) instanceof Alter || request.orElse(null) instanceof Decommission) {
                onOperationReport(new Operation.Step(stale.toString(), List.of(), /* isWarning= */ true));
            }
        }

        @Override
        public void cancelOperation(Operation.Failure why) {
            operations.tell(new Operation.Cancel(why));
        }

        @Override
        public void tellMembership(Membership.Command command) {
            membership.tell(command);
        }
    }

    /** Updates the ring view, and notifies the watchers and the operation, which may be waiting for this change. */
    private void publish(RingKnowledge knowledge) {
        localState.setKnowledge(knowledge);
        sharedRingSnapshot.set(ringSnapshot());
        operations.tell(new Operation.RingChanged(knowledge));
        if (replicationDriver != null) {
            replicationDriver.tell(new Operation.RingChanged(knowledge));
        } else if (ReplicationDriver.isDueOn(settings.node(), knowledge)) {
            var context = newOperationContext(getContext().getSystem().ignoreRef());
            replicationDriver = getContext().spawn(ReplicationDriver.create(context, knowledge), "replication-driver");
            getContext().watch(replicationDriver);
        }
        localState.notifyWatchers();
    }

    private Behavior<Command> onOperate(Operate command) {
        interruptions.operate(command);
        return this;
    }

    private void beginOperation(Operate command) {
        var request = command.request();
        var rejection = preconditions().rejectionReason(request);
        if (rejection.isPresent()) {
            command.replyTo().tell(new Operation.Refused(Operation.Cause.WRONG_STATE, rejection.get()));
            return;
        }
        operationCount++;
        startup.onOperationStarted(request, localState.record());
        boolean isConcurrent = request.kind().has(OperationKind.Effect.CONCURRENT);
        var owner = isConcurrent
                ? operations.spawnOutcomeForwarder(command.replyTo())
                : getContext().messageAdapter(Operation.Report.class, WrappedOperationEvent::new);
        var context = newOperationContext(owner);
        var steps = context.withFailureHandling(OperationSteps.create(context, request, localState.knowledge()));
        if (isConcurrent) {
            getContext().spawnAnonymous(steps);
        } else {
            operations.begin(request, operationCount, steps, command.replyTo());
        }
    }

    private OperationContext newOperationContext(ActorRef<Operation.Report> owner) {
        var actors = new OperationContext.Actors(
                membership,
                streamer,
                store,
                repairs,
                bootstrapTokens,
                this::getOrSpawnRemovals,
                getContext().messageAdapter(MetadataRequest.class, MetadataLog.Requested::new),
                getContext().messageAdapter(Handoff.class, HandOff::new));
        return new OperationContext(
                settings.node(),
                localState.mode() == Mode.JOINING,
                settings.node() + "-" + generation + "-" + operationCount,
                settings.operations(),
                localState.record().withGeneration(localState.startGeneration()),
                actors,
                progress,
                owner);
    }

    private OperationPreconditions preconditions() {
        return new OperationPreconditions(
                settings.node(),
                settings.location(),
                localState.mode().role(),
                localState.record().stage(),
                operations.runningRequest());
    }

    private Behavior<Command> tellOperation(Operation.Command command) {
        operations.tell(command);
        return this;
    }

    private Behavior<Command> onPeerRequest(Coordinator.ForNode message) {
        if (message instanceof Coordinator.SchemaBehind behind) {
            metadataLog.fetchFrom(behind.peer());
            return this;
        }
        if (message instanceof Coordinator.ProposeSchema change) {
            return onChangeSchema(new ChangeSchema(change.from(), change.to(), change.replyTo()));
        }
        if (message instanceof Coordinator.LeadCounterUpdate lead) {
            return coordinate(new Coordinator.UpdateCounter(
                    lead.increments(), lead.level(), ringSnapshot(), lead.failedLeaders(), lead.replyTo()));
        }
        return coordinate(new Coordinator.ReplayBatchlog((Coordinator.Replay) message, ringSnapshot()));
    }

    private Behavior<Command> coordinate(Coordinator.Command request) {
        coordinator.tell(request);
        return this;
    }

    private Coordinator.RingSnapshot ringSnapshot() {
        var knowledge = localState.knowledge();
        return new Coordinator.RingSnapshot(
                knowledge.view(), knowledge.up(), knowledge.keyspaces(), knowledge.topology());
    }

    /** Applies a membership event that has passed the metadata log, and notifies the parts that depend on the ring. */
    private void onMembership(Membership.Event event) {
        var updates = event instanceof Membership.EndpointsChanged changed ? changed.endpoints() : List.<Endpoint>of();
        updateKnowledge(event, updates);
        if (event instanceof Membership.DiscoveryCompleted) {
            onDiscoveryCompleted();
        }

        publish(localState.knowledge());
        boolean affectsLiveness = event instanceof Membership.PeersUp
                || event instanceof Membership.PeersDown
                || event instanceof Membership.DiscoveryCompleted;
        if (affectsLiveness) {
            coordinator.tell(new Coordinator.RingChanged(ringSnapshot()));
        }
        if (removals != null || updates.stream().anyMatch(endpoint -> endpoint.status() == Status.REMOVING)) {
            getOrSpawnRemovals().tell(new Removals.RingChanged(localState.knowledge(), updates));
        }
    }

    private void updateKnowledge(Membership.Event event, List<Endpoint> updates) {
        var before = localState.knowledge().view();
        localState.setKnowledge(localState.knowledge().after(event, localState.schemaVersion()));
        if (localState.mode() == Mode.JOINING || localState.mode() == Mode.STARTING) {
            updates.forEach(localState::maybeClaimOwnTokens);
        }
        for (var displaced : localState.knowledge().view().displacedSince(before, updates)) {
            membership.tell(new Membership.Evict(displaced));
        }
        updates.forEach(this::onEndpointChanged);
        // Only a node of Cassandra 0.6 that has yet to choose its token needs the loads of its peers.
        if (bootstrapTokens.isPresent() && !localState.record().isMember()) {
            localState.setKnowledge(localState.knowledge().withLoads(updates));
        }
        localState.maybeSaveMembers(before);
    }

    /** Logs the end of discovery. A former member then announces NORMAL, to resume its place in the ring. */
    private void onDiscoveryCompleted() {
        startup.onRingDiscovered(localState.knowledge());
        if (localState.record().isMember()) {
            membership.tell(
                    new Membership.Announce(Status.NORMAL, localState.record().tokens(), List.of()));
        }
    }

    private void onEndpointChanged(Endpoint endpoint) {
        var next = localState.modeAfter(endpoint).orElse(null);
        if (next == Mode.DRAINED) {
            onRemovedByPeer();
        } else if (next != null) {
            become(next);
        }
    }

    /** Stops participating in the ring and serving requests. Keeps the saved ring state. */
    private void drain() {
        become(Mode.DRAINED);
        localState.setKnowledge(
                localState.knowledge().withView(localState.knowledge().view().without(settings.node())));
        membership.tell(Membership.Stop.INSTANCE);
    }

    /** Takes this node out of service permanently, after another node removed it as dead. */
    private void onRemovedByPeer() {
        logRemoval();
        drain();
        localState.save(localState.record().with(Stage.REMOVED));
        operations.tell(new Operation.Cancel(settings.node() + " was removed from the ring by another node"));
    }

    private void logRemoval() {
        getContext()
                .getLog()
                .warn(
                        "{} is no longer a member of the ring, and cannot rejoin with its data. To join as a new node, move"
                                + " its directory aside and restart it",
                        settings.node());
    }

    private Behavior<Command> onOperationReport(Operation.Report report) {
        if (report instanceof Operation.Filled filled) {
            return onFilled(filled);
        }
        var event = report instanceof Operation.Ended end
                ? new Operation.Ended(operations.withStaleCopies(end.outcome()))
                : report;
        // Watchers receive only the tokens of a state that the operation saves.
        var published = event instanceof Operation.PersistState saved
                ? new Operation.Checkpoint(saved.tokens())
                : (Operation.Event) event;
        watcher.tell(new OperationProgressed(
                settings.node(), operations.runningRequest().orElseThrow(), published));
        if (event instanceof Operation.PersistState message && localState.mode() != Mode.DRAINED) {
            if (metadataLog.topology().letsOperationsSetStage()) {
                localState.setStageAndTokens(message);
            }
            localState.saveProgress(message);
        } else if (event instanceof Operation.Ended ended) {
            onOperationEnded(ended.outcome());
        }
        return this;
    }

    private void onOperationEnded(Operation.Outcome outcome) {
        if (localState.record().stage() == Stage.DECOMMISSIONED) {
            membership.tell(Membership.Stop.INSTANCE);
        } else if (localState.mode() == Mode.DRAINING) {
            drain();
        }
        interruptions.end(outcome);
    }

    /**
     * Notifies the replicas that a repair or rebuild has given them the data of some ranges. This is skipped until the
     * metadata log has changed the topology, because no replica can be waiting for such data before then.
     */
    private Behavior<Command> onFilled(Operation.Filled filled) {
        if (localState.knowledge().topologyEpoch() > 0) {
            var message = new MetadataMessage.Filled(filled.ranges(), filled.sources());
            filled.replicas()
                    .forEach(replica -> network.send(settings.node(), replica, MetadataMessage.CHANNEL, message));
        }
        return this;
    }

    private void become(Mode next) {
        if (next == localState.mode()) {
            return;
        }
        startup.onModeChanged(next, localState.record(), localState.knowledge());
        localState.become(next);
        if (next.hasLeft() && loadBroadcast != null) {
            getContext().stop(loadBroadcast);
        }
    }
}
