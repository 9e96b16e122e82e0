package io.ringsim.node;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.StashBuffer;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.japi.function.Function;
import io.ringsim.coordinator.Coordinator;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.node.log.MetadataLog;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.service.Repairs;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The actor of a ring node. Owns the node's view of the ring, its three subsystems (membership, streaming and storage),
 * and at most one running operation.
 *
 * <p>On startup, the node loads its saved state and discovers the ring. A former member then announces NORMAL again,
 * unless it was removed in the meantime, which only profile {@code ringsim} checks. A decommissioned node stays out of
 * the ring. Any other node waits for a request that makes it join. This actor is the only writer of the saved state.
 *
 * <p>This class is the protocol and the receive table. {@code NodeWiring} builds the parts, {@code NodeOperations} runs the
 * operations, {@code NodeLifecycle} changes the mode, and {@code MetadataEffects} applies the metadata log.
 *
 * <p>An application can ask a node for its state, and watch it. Operations go through the node's host.
 */
public final class Node extends AbstractBehavior<Node.Command> {
    /** The stash capacity for commands that arrive before the saved state is loaded. */
    private static final int EARLY_COMMANDS_MAX = 1_000;

    /** A message that a node accepts. */
    public sealed interface Command
            permits ClientCommand,
                    Operate,
                    ForceRemoval,
                    CancelOperation,
                    InterruptOperation,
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
                    WrappedMetadataEvent,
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

    /** Like {@link CancelOperation}, for an operation that will be tried again, and so keeps its streamed files. */
    @API(status = API.Status.INTERNAL)
    public record InterruptOperation(String reason) implements Command {}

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

    record WrappedMetadataEvent(MetadataLog.Event event) implements Command, DeadLetterSuppression {}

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

    private final NodeWiring node;

    /** Creates the behavior of a node, which starts when it is spawned. */
    @API(status = API.Status.INTERNAL)
    public static Behavior<Command> create(
            NodeSettings settings, Subsystems subsystems, ActorRef<? super Event> watcher) {
        return Behaviors.setup(context -> Behaviors.withStash(
                EARLY_COMMANDS_MAX,
                stash -> awaitingRecord(stash, NodeWiring.Loading.begin(context, settings, subsystems, watcher))));
    }

    /** Stashes commands until the store returns the saved state. */
    private static Behavior<Command> awaitingRecord(StashBuffer<Command> stash, NodeWiring.Loading loading) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        RecordLoaded.class,
                        loaded -> stash.unstashAll(
                                Behaviors.withTimers(timers -> new Node(loading, timers, loaded.record()))))
                .onAnyMessage(early -> {
                    stash.stash(early);
                    return Behaviors.same();
                })
                .onSignal(ChildFailed.class, Node::onChildFailed)
                .build();
    }

    private Node(NodeWiring.Loading loading, TimerScheduler<Command> timers, NodeRecord storedRecord) {
        super(loading.context());
        getContext().setLoggerName(Node.class);
        this.node = new NodeWiring(loading, timers, storedRecord);
        node.lifecycle.start();
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Receive<Command> createReceive() {
        var state = node.state;
        var operations = node.operations;
        var log = node.metadataLog;
        return newReceiveBuilder()
                .onMessage(ClientCommand.class, handle(this::onClientCommand))
                .onMessage(Operate.class, handle(operations.interruptions::operate))
                .onMessage(ForceRemoval.class, handle(force -> operations.tell(Operation.Force.INSTANCE)))
                .onMessage(CancelOperation.class, handle(this::onCancelOperation))
                .onMessage(
                        InterruptOperation.class,
                        handle(stop -> node.operations.tell(new Operation.Cancel(stop.reason()))))
                .onMessage(RunRepair.class, handle(operations.interruptions::run))
                .onMessage(CancelRepair.class, handle(operations.interruptions::cancel))
                .onMessage(GetState.class, handle(request -> request.replyTo().tell(state.state())))
                .onMessage(Watch.class, handle(this::onWatch))
                .onMessage(Reconfigure.class, handle(this::onReconfigure))
                .onMessage(ChangeSchema.class, handle(this::onChangeSchema))
                .onMessage(AskMetadata.class, handle(ask -> log.onRequest(ask.request())))
                .onMessage(HandOff.class, handle(ask -> coordinate(new Coordinator.HandOff(ask.request()))))
                .onMessage(PeerRequest.class, handle(request -> onPeerRequest(request.message())))
                .onMessage(WrappedMetadataEvent.class, handle(wrapped -> log.on(wrapped.event())))
                .onMessage(WrappedMembershipEvent.class, handle(wrapped -> onMembershipEvent(wrapped.event())))
                .onMessage(WrappedOperationEvent.class, handle(wrapped -> operations.onReport(wrapped.event())))
                .onMessage(WrappedRepairEvent.class, handle(wrapped -> onRepairStreamed(wrapped.streamed())))
                .onMessage(WrappedStreamEvent.class, handle(this::onStreamEvent))
                .onMessage(WrappedRemovalEvent.class, handle(wrapped -> onRemovalStreamed(wrapped.streamed())))
                .onSignal(ChildFailed.class, Node::onChildFailed)
                .onSignal(Terminated.class, handle(signal -> state.unwatch(signal.getRef())))
                .build();
    }

    /** Adapts a handler to the receive table. No message changes the behavior of a loaded node. */
    private <M> Function<M, Behavior<Command>> handle(Consumer<M> handler) {
        return message -> {
            handler.accept(message);
            return this;
        };
    }

    private void onCancelOperation(CancelOperation cancel) {
        node.operations.onCancelledByOperator(cancel.reason());
    }

    private void onClientCommand(ClientCommand command) {
        coordinate(command.toCoordinatorCommand(node.state.ringSnapshot()));
    }

    private void onWatch(Watch watch) {
        getContext().watch(watch.watcher());
        node.state.watch(watch.watcher());
    }

    private void onReconfigure(Reconfigure change) {
        node.state.publishSettings(change.requests());
        node.streamer.tell(change.streaming());
        node.store.tell(new Maintenance.SetCompactionThroughput(change.compactionThroughput()));
        coordinate(Coordinator.SettingsChanged.INSTANCE);
    }

    private void onChangeSchema(ChangeSchema change) {
        node.metadataLog.onRequest(new MetadataRequest.ChangeSchema(
                Optional.of(change.from()), any -> change.to(), AlterReply.addressFor(change, getContext())));
    }

    private void onPeerRequest(Coordinator.ForNode message) {
        switch (message) {
            case Coordinator.SchemaBehind behind -> node.metadataLog.fetchFrom(behind.peer());
            case Coordinator.ProposeSchema change ->
                onChangeSchema(new ChangeSchema(change.from(), change.to(), change.replyTo()));
            case Coordinator.LeadCounterUpdate lead ->
                coordinate(new Coordinator.UpdateCounter(
                        lead.increments(),
                        lead.level(),
                        node.state.ringSnapshot(),
                        lead.failedLeaders(),
                        lead.replyTo()));
            case Coordinator.Replay replay ->
                coordinate(new Coordinator.ReplayBatchlog(replay, node.state.ringSnapshot()));
        }
    }

    /** Passes the event to the metadata log, which hands it on to {@link MetadataEffects#onMembership}. */
    private void onMembershipEvent(Membership.Event event) {
        if (event instanceof Membership.GenerationRaised raised) {
            node.state.raiseGeneration(raised.generation());
        }
        node.metadataLog.onMembership(event);
    }

    private void onStreamEvent(WrappedStreamEvent wrapped) {
        node.watcher.tell(new Streamed(node.self, wrapped.event()));
    }

    private void onRepairStreamed(Repairs.Streamed streamed) {
        node.watcher.tell(new StreamedForPeer(node.self, streamed.request(), streamed.event()));
    }

    private void onRemovalStreamed(Removals.Streamed streamed) {
        node.watcher.tell(new StreamedForPeer(node.self, streamed.removal(), streamed.event()));
    }

    /** Escalates the failure of a child actor, because a node cannot run without any of its subsystems. */
    private static Behavior<Command> onChildFailed(ChildFailed failure) {
        throw new IllegalStateException(String.valueOf(failure.cause().getMessage()), failure.cause());
    }

    private void coordinate(Coordinator.Command request) {
        node.coordinator.tell(request);
    }
}
