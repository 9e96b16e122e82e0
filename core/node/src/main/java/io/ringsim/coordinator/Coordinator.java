package io.ringsim.coordinator;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestTrace;
import io.ringsim.client.TracedRequest;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The actor that coordinates a node's client requests and serves replica requests from other coordinators. Each client
 * write or read runs in its own child actor, such as a {@link WriteCoordinator} or a {@link ReadCoordinator}.
 *
 * <p>A node coordinates requests only once it is a ring member. A joining node accepts writes as a replica, but does
 * not coordinate. Responses to requests that have already ended are dropped.
 *
 * <p>Before a request runs, it is bound to the current {@linkplain Incarnations incarnations} of its tables. Once the
 * topology has changed, {@link Setup#send} stamps each message with this node's epoch. A message from a peer with a later
 * schema or topology waits in {@link SchemaWaits} until this node has caught up.
 *
 * <p>The coordinator also owns the node's {@link Hints} actor and its batchlog, and hands both off when the node leaves.
 */
public final class Coordinator extends AbstractBehavior<Coordinator.Command> {
    /** The name of the actor within its node. */
    public static final String NAME = "coordinator";

    /** The name of the only child that does not serve a request. */
    public static final String HINTS_NAME = "hints";

    /**
     * The dependencies and settings of a coordinator.
     *
     * @param generation the node's current generation, which distinguishes responses to this process from responses to requests
     *     made before a restart
     * @param schema the initial schema
     * @param node receives the peer requests that the coordinator cannot handle alone
     * @param ring supplies the node's newest view of the ring; thread-safe
     * @param requests the listener that is notified of each client request
     * @param budgets the limits on what requests retain
     */
    public record Setup(
            NodeId self,
            IntSupplier generation,
            Network network,
            ActorRef<LocalStore.Command> store,
            Schema schema,
            ActorRef<? super ForNode> node,
            Supplier<CoordinatorSettings> currentSettings,
            Supplier<RingSnapshot> ring,
            RequestListener requests,
            Budgets budgets) {
        CoordinatorSettings settings() {
            return currentSettings.get();
        }

        /** Sends a message with the epoch that the node has now. Thread-safe. */
        void send(NodeId peer, StorageMessage message) {
            long epoch = ring.get().epoch();
            network.send(
                    self,
                    peer,
                    StorageMessage.CHANNEL,
                    epoch == 0 ? message : new StorageMessage.Stamped(epoch, message));
        }
    }

    /** A message to the coordinator actor. */
    public sealed interface Command extends DeadLetterSuppression {}

    /** A read or write, which is bound to the current incarnations of its tables when it starts. */
    public sealed interface ClientRequest extends Command {
        RingSnapshot ring();

        ActorRef<? super NotCoordinated> replyTo();
    }

    /** Runs a part of a batch or of a Paxos round, which is already bound to the incarnations of the whole request. */
    record Substep(ClientRequest request) implements Command {}

    /**
     * Starts a request again once this node knows that the ring has changed, or one of its tables was dropped or truncated.
     *
     * @param startNanos the start of the first attempt
     * @param fail reports the failure of the first attempt, if the schema change does not arrive in time
     */
    record Restart(ClientRequest request, Replicas replicas, long startNanos, Runnable fail) implements Command {}

    /** The handler that restarts an attempt of a request. */
    private record Restarter(Consumer<Runnable> restart, Duration elapsed) implements WaitingClient.OnObsolete {
        @Override
        public void handle(Runnable fail) {
            restart.accept(fail);
        }
    }

    /** Signals that a request has waited too long for a schema change. */
    record WaitExpired(long number) implements Command {}

    /** Writes a mutation at the given consistency level. */
    public record Write(
            Mutation mutation, ConsistencyLevel level, RingSnapshot ring, ActorRef<? super WriteOutcome> replyTo)
            implements ClientRequest {}

    /** Reads one partition at the given consistency level. */
    public record Read(
            PartitionQuery query, ConsistencyLevel level, RingSnapshot ring, ActorRef<? super ReadOutcome> replyTo)
            implements ClientRequest {}

    /** Reads one page of a token range. The consistency level applies to each subrange. */
    public record ReadRange(
            RangeQuery query, ConsistencyLevel level, RingSnapshot ring, ActorRef<? super ReadOutcome> replyTo)
            implements ClientRequest {}

    /**
     * Reads a subrange that has a single set of replicas.
     *
     * @param replicaLimit the row limit for each replica; at least that of the query
     */
    record ReadPart(
            RangeQuery query,
            int replicaLimit,
            ConsistencyLevel level,
            RingSnapshot ring,
            ActorRef<? super ReadOutcome> replyTo)
            implements Command {}

    /** Replaces the schema that the coordinator uses. */
    public record UseSchema(Schema schema) implements Command {}

    /** A peer's request that the coordinator forwards to its parent node actor. */
    public sealed interface ForNode {}

    /**
     * Reports that a peer has a later schema or topology. The node actor catches up, and then updates the coordinator.
     */
    public record SchemaBehind(NodeId peer) implements ForNode {
        /** The minimum interval between two reports about the same peer. */
        public static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    }

    /** Requests a schema change, which is not applied if the current schema differs from {@code from}. */
    public record ProposeSchema(Schema from, Schema to, ActorRef<? super SchemaOutcome> replyTo) implements ForNode {}

    /**
     * Requests the replay of a batchlog mutation that its coordinator may not have finished.
     *
     * @param createdAtSeconds the time of the client's request, in seconds since the epoch
     */
    public record Replay(Mutation write, long createdAtSeconds, ActorRef<? super WriteOutcome> replyTo)
            implements ForNode {}

    /** Asks this node to act as the leader of a counter update that a peer forwarded. */
    public record LeadCounterUpdate(
            Mutation increments,
            ConsistencyLevel level,
            List<NodeId> failedLeaders,
            ActorRef<? super WriteOutcome> replyTo)
            implements ForNode {}

    /** Writes to several partitions. If {@code logged} is true, either all writes are eventually applied, or none. */
    public record WriteBatch(
            List<Mutation> writes,
            boolean logged,
            ConsistencyLevel level,
            RingSnapshot ring,
            ActorRef<? super WriteOutcome> replyTo)
            implements ClientRequest {
        public WriteBatch {
            writes = List.copyOf(writes);
        }
    }

    /**
     * A conditional write (lightweight transaction), linearized with all other conditional writes to the partition.
     *
     * @param read the query for the rows that the conditions refer to
     */
    public record WriteIf(
            PartitionQuery read,
            CasRequest casRequest,
            ConsistencyLevel serial,
            ConsistencyLevel commit,
            RingSnapshot ring,
            ActorRef<? super ConditionalOutcome> replyTo)
            implements ClientRequest {}

    /**
     * Increments counters in one table.
     *
     * @param failedLeaders the replicas that could not read their shard, and have passed the update on
     */
    public record UpdateCounter(
            Mutation increments,
            ConsistencyLevel level,
            RingSnapshot ring,
            List<NodeId> failedLeaders,
            ActorRef<? super WriteOutcome> replyTo)
            implements ClientRequest {}

    /** Truncates a table. All ring members must be up. */
    public record Truncate(TableId table, RingSnapshot ring, ActorRef<? super WriteOutcome> replyTo)
            implements Command {}

    /** Runs the wrapped command with request tracing enabled. */
    public record Traced(Command command, RequestTrace trace) implements Command {}

    /** Stores a finished trace on this node and on all live peers, so that clients can query it. */
    public record StoreTrace(TracedRequest request, RingSnapshot ring) implements Command {}

    /** Requests the stored traces. */
    public record GetTraces(ActorRef<? super TracedRequest.Known> replyTo) implements Command {}

    /** Handles a Paxos request on the local replica. */
    record LocalPaxosRequest(PaxosTask.Invocation request) implements Command {}

    /** Signals that a serialized task has finished, so that the next task for the partition can start. */
    record PartitionTaskEnded(PartitionId partition) implements Command {}

    /** Signals that the leader has applied a counter update locally. The resulting mutation is then replicated. */
    record CounterApplied(UpdateCounter count, WaitingClient<WriteOutcome> client, Mutation write) implements Command {}

    /** Signals that this node cannot lead a counter update, because its store has rejected the read of the shard. */
    record CounterUnreadable(UpdateCounter update, WaitingClient<WriteOutcome> client, Rejection reason)
            implements Command {}

    /** Updates the coordinator's view of the ring. */
    public record RingChanged(RingSnapshot ring) implements Command {}

    /** Replays a batchlog mutation with the current ring snapshot. */
    public record ReplayBatchlog(Replay replay, RingSnapshot ring) implements Command {}

    /** The batchlog entries that were read from disk at startup. */
    record BatchlogLoaded(LocalStore.ReadOutcome outcome) implements Command {}

    /** Repeats a read of the batchlog that has failed. */
    enum LoadBatchlog implements Command {
        INSTANCE
    }

    /** Passes the node's hints and batchlog entries to its peers. */
    public record HandOff(Handoff request) implements Command {}

    /** Signals that {@link Setup#currentSettings} returns other settings from now on. */
    public enum SettingsChanged implements Command {
        INSTANCE
    }

    /** Delivers a hint to the replica that missed the write. */
    record DeliverHint(NodeId replica, Mutation mutation, ActorRef<WriteOutcome> replyTo) implements Command {}

    record FromPeer(NodeId peer, StorageMessage message) implements Command {}

    /** The response of the local store to a peer's request. */
    record Served(NodeId peer, StorageMessage.Response response, Replicas local, Tracing.Stage stage)
            implements Command {}

    record ConnectionLost(NodeId peer) implements Command {}

    /** Signals that a request actor has replied to its client. */
    record Ended(long request) implements Command {}

    /**
     * Signals that a read has replied to its client, and no longer waits for a replica.
     *
     * @param speculating the table, if the read could speculate
     * @param nanos the time until the reply
     * @param replicas the response time of each replica that was queried
     */
    record ReadEnded(long request, Optional<TableId> speculating, long nanos, List<ReadCoordinator.Timing> replicas)
            implements Command {}

    /** The id of a batchlog entry stored for a peer. As a command, signals that the entry has been removed. */
    record BatchlogId(NodeId peer, long id) implements Comparable<BatchlogId>, Command {
        @Override
        public int compareTo(BatchlogId other) {
            return id != other.id ? Long.compare(id, other.id) : peer.compareTo(other.peer);
        }
    }

    private final Setup setup;
    private final ClientRequests requests;
    private final ClientWrites writes;
    private final ClientReads reads;
    private final SerialRequests serial;
    private final PartitionQueue partitionQueue;
    private final Replicas replicas;
    private final Traces traces;
    private final PeerRequests peers;
    private final SchemaWaits waits;

    /** The ring at startup. The hints on disk are assumed to have copies for the replicas of this ring. */
    private final RingSnapshot firstRing;

    private Optional<ActorRef<Hints.Command>> hints = Optional.empty();
    private SortedSet<BatchlogId> batchesToHandOff = new TreeSet<>();
    private Optional<RingChanged> lastRingChange = Optional.empty();

    private Coordinator(ActorContext<Command> context, Setup setup) {
        super(context);
        this.setup = setup;
        this.firstRing = setup.ring().get();
        this.partitionQueue =
                new PartitionQueue(context::spawnAnonymous, setup.budgets().partitionTasks());
        this.replicas = new Replicas(setup, Optional.empty());
        this.traces = new Traces(setup.self(), setup.network());
        this.requests = new ClientRequests(context, setup);
        this.writes = new ClientWrites(setup, requests, replicas, partitionQueue);
        this.serial = new SerialRequests(setup, requests, replicas);
        this.reads = new ClientReads(setup, requests, replicas, serial);
        this.peers = new PeerRequests(context, setup, replicas, partitionQueue, requests);
        this.waits = new SchemaWaits(context, setup);
        setup.network()
                .attach(
                        setup.self(),
                        StorageMessage.CHANNEL,
                        Inbox.of(context.getSelf(), FromPeer::new, (peer, reason) -> new ConnectionLost(peer)));
    }

    /** Creates the coordinator, which attaches itself to the node's storage message channel. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> new Coordinator(context, setup));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        dispatch(command, replicas);
        return this;
    }

    /** Handles a command, whose work is traced if {@code replicaAccess} has a trace. */
    private void dispatch(Command command, Replicas replicaAccess) {
        switch (command) {
            case ClientRequest request -> start(request, replicaAccess);
            case Substep step -> run(step.request(), replicaAccess, WaitingClient.OnObsolete.FAIL);
            case ReadPart part -> reads(replicaAccess).readPart(withoutPeersMarkedDown(part));
            case CounterApplied applied -> writes(replicaAccess).onCounterApplied(applied);
            case CounterUnreadable unreadable -> writes.onCounterUnreadable(unreadable);
            case Truncate truncate -> writes.truncate(truncate);
            case Traced traced -> runTraced(traced);
            case StoreTrace store -> traces.onEnded(store.request(), store.ring());
            case GetTraces get -> get.replyTo().tell(traces.storedTraces());
            case ReplayBatchlog replay -> writes.replayBatchlog(replay.replay(), replay.ring());
            case BatchlogLoaded loaded -> peers.onBatchlogLoaded(loaded.outcome());
            case LoadBatchlog _ -> peers.loadBatchlog();
            case BatchlogId batch -> peers.onBatchEnded(batch);
            case LocalPaxosRequest local -> peers.handlePaxos(local.request());
            case PartitionTaskEnded ended -> partitionQueue.onTaskEnded(ended.partition());
            case UseSchema use -> useSchema(use.schema());
            case Restart restart -> restartOnceCaughtUp(restart);
            case WaitExpired expired -> waits.onExpired(expired.number());
            case RingChanged change -> onRingChanged(change);
            case SettingsChanged _ -> onSettingsChanged();
            case DeliverHint hint -> writes.deliverHint(hint);
            case HandOff handOff -> handOff(handOff.request());
            case FromPeer from -> onFromPeer(from.peer(), from.message());
            case Served served -> served.local().sendResponse(served.peer(), served.response(), served.stage());
            case Ended ended -> requests.onEnded(ended.request());
            case ReadEnded ended -> requests.onEnded(ended);
            case ConnectionLost _ -> {} // requests that are waiting for this peer will time out
        }
    }

    private void start(ClientRequest request, Replicas replicaAccess) {
        if (!isRead(request) && setup.budgets().hints().isFull()) {
            // As in StorageProxy#checkHintOverload. The limit is checked only here, so that a write that has started
            // can always store its hints.
            requests.<NotCoordinated>newClient(
                            RequestListener.Kind.WRITE, request.replyTo(), WaitingClient.OnObsolete.FAIL)
                    .tell(new NotCoordinated(new Rejection.Overloaded("Too many in flight hints on " + setup.self())));
            return;
        }
        var bound = new Incarnations(requests.planner().schema(), /* resolvesNames= */ true, requests::nowSeconds)
                .bind(request, request.ring());
        attempt(bound, replicaAccess, requests.nanos(), Duration.ZERO);
    }

    private void startAgain(Restart restart) {
        var bound = new Incarnations(requests.planner().schema(), /* resolvesNames= */ false, requests::nowSeconds)
                .bind(restart.request(), setup.ring().get());
        var elapsed = Duration.ofNanos(requests.nanos() - restart.startNanos());
        attempt(bound, restart.replicas(), restart.startNanos(), elapsed);
    }

    private void attempt(ClientRequest bound, Replicas replicaAccess, long startNanos, Duration elapsed) {
        var self = getContext().getSelf();
        run(
                bound,
                replicaAccess,
                new Restarter(fail -> self.tell(new Restart(bound, replicaAccess, startNanos, fail)), elapsed));
    }

    private static boolean isRead(ClientRequest request) {
        return request instanceof Read || request instanceof ReadRange;
    }

    /**
     * Restarts a failed request as soon as this node knows the schema or topology change that caused the failure.
     *
     * <p>Repeating the request is safe. Anything that it wrote to an obsolete incarnation is deleted with that
     * incarnation, and only reads fail because of a ring change.
     */
    private void restartOnceCaughtUp(Restart restart) {
        var tables = Incarnations.tablesOf(restart.request());

        boolean isRingObsolete = isRead(restart.request())
                && restart.request().ring().epoch() < setup.ring().get().epoch();
        waits.add(new SchemaWaits.Waiting(
                schema -> isRingObsolete || tables.stream().anyMatch(schema::isObsolete),
                /* bytes= */ 0,
                () -> startAgain(restart),
                restart.fail()));
    }

    private void run(ClientRequest request, Replicas replicaAccess, WaitingClient.OnObsolete onObsolete) {
        switch (request) {
            case Write write -> writes(replicaAccess).write(write, onObsolete);
            case Read read -> reads(replicaAccess).read(read, onObsolete);
            case ReadRange read -> reads(replicaAccess).readRange(read, onObsolete);
            case WriteBatch batch -> writes(replicaAccess).writeBatch(batch, onObsolete);
            case WriteIf write -> serial(replicaAccess).writeIf(write, onObsolete);
            case UpdateCounter update -> writes(replicaAccess).updateCounter(update, onObsolete);
        }
    }

    private ClientWrites writes(Replicas replicaAccess) {
        return replicaAccess.trace().isEmpty() ? writes : writes.withTracing(replicaAccess);
    }

    private SerialRequests serial(Replicas replicaAccess) {
        return replicaAccess.trace().isEmpty() ? serial : new SerialRequests(setup, requests, replicaAccess);
    }

    private ClientReads reads(Replicas replicaAccess) {
        return replicaAccess.trace().isEmpty()
                ? reads
                : new ClientReads(setup, requests, replicaAccess, serial(replicaAccess));
    }

    private void runTraced(Traced traced) {
        traces.begin(traced.trace());
        dispatch(traced.command(), replicas.traced(traced.trace()));
    }

    private void useSchema(Schema schema) {
        requests.useSchema(schema);
        hints.ifPresent(hintsActor -> hintsActor.tell(new Hints.SchemaChanged(schema)));
        waits.onSchema(schema);
    }

    /** Repeats the last ring update, which starts the hints actor if the new settings enable hints. */
    private void onSettingsChanged() {
        lastRingChange.ifPresent(this::onRingChanged);
    }

    private boolean leavesDownReplicas() {
        return setup.settings().routing().speculation() == ReadRouting.Speculation.BOUNDED;
    }

    /** A page plans all its subranges on the ring of its start, in which a replica that has gone down since is still up. */
    private ReadPart withoutPeersMarkedDown(ReadPart part) {
        var ring = part.ring();
        var upNow = lastRingChange.map(change -> change.ring().up()).orElse(ring.up());
        if (!leavesDownReplicas() || upNow.containsAll(ring.up())) {
            return part;
        }
        var up = new TreeSet<>(ring.up());
        up.retainAll(upNow);
        var current =
                new RingSnapshot(ring.view(), up, ring.keyspaces(), ring.topology(), ring.entry(), ring.isRemoved());
        return new ReadPart(part.query(), part.replicaLimit(), part.level(), current, part.replyTo());
    }

    /** Starts the batchlog and hinted handoff on the first ring update, and forwards every update to the hints actor. */
    private void onRingChanged(RingChanged change) {
        boolean hasLostPeers = lastRingChange
                .filter(last -> !change.ring().up().containsAll(last.ring().up()))
                .isPresent();
        if (hasLostPeers && leavesDownReplicas()) {
            requests.onPeersDown(change.ring());
        }
        lastRingChange = Optional.of(change);
        waits.resumeReady();
        peers.enableBatchlog(change.ring().view().ring().partitioner());
        if (hints.isEmpty() && setup.settings().hints().isEnabled()) {
            var behavior = Hints.create(
                    setup,
                    firstRing,
                    change.ring(),
                    requests.planner().schema(),
                    requests.discards(),
                    getContext().getSelf());
            hints = Optional.of(getContext().spawn(behavior, HINTS_NAME));
            hints.ifPresent(writes::enableHints);
        }
        hints.ifPresent(hintsActor -> hintsActor.tell(new Hints.RingChanged(change.ring())));
    }

    /** Unwraps a message once this node has caught up with the topology that its sender had. */
    private void onStamped(NodeId peer, StorageMessage.Stamped stamped) {
        if (stamped.epoch() <= setup.ring().get().epoch()) {
            onFromPeer(peer, stamped.message());
            return;
        }
        waits.requestCatchUp(peer);
        waits.add(new SchemaWaits.Waiting(
                _ -> stamped.epoch() <= setup.ring().get().epoch(),
                stamped.wireBytes(),
                () -> onFromPeer(peer, stamped.message()),
                /* abandon= */ () -> {}));
    }

    /**
     * Serves a message if this node and the sender agree on the incarnations of its tables. Rejects the message if the
     * sender's incarnation is obsolete, and postpones it if this node's schema is behind.
     */
    private void onFromPeer(NodeId peer, StorageMessage message) {
        var schema = requests.planner().schema();
        for (var table : Incarnations.tablesOf(message)) {
            if (schema.isObsolete(table)) {
                peers.rejectObsolete(peer, message, table);
                return;
            }
            if (schema.isBehind(table)) {
                waits.requestCatchUp(peer);
                // An abandoned request gets no response, so its coordinator times out and stores a hint.
                waits.add(new SchemaWaits.Waiting(
                        newSchema -> !newSchema.isBehind(table),
                        message.wireBytes(),
                        () -> onFromPeer(peer, message),
                        /* abandon= */ () -> {}));
                return;
            }
        }
        serve(peer, message);
    }

    private void onResponse(NodeId peer, StorageMessage.Response response) {
        if (Incarnations.isObsolete(response) && !peer.equals(setup.self())) {
            waits.requestCatchUp(peer);
        }
        requests.onResponse(peer, response);
    }

    private void serve(NodeId peer, StorageMessage message) {
        switch (message) {
            case StorageMessage.Stamped stamped -> onStamped(peer, stamped);
            case StorageMessage.Response response -> onResponse(peer, response);
            case StorageMessage.Request request -> peers.serve(peer, request);
            case StorageMessage.PaxosRequest request -> peers.servePaxos(peer, request);
            case StorageMessage.CounterMutation update -> peers.leadCounterUpdate(peer, update);
            case StorageMessage.StoreBatch batch -> peers.storeBatch(peer, batch);
            case StorageMessage.RemoveBatch batch -> peers.removeBatch(new BatchlogId(peer, batch.id()));
            case StorageMessage.Traced traced -> onTraced(peer, traced);
            case StorageMessage.StoreTrace store -> traces.store(store.request());
            case StorageMessage.Hint hint -> onHintTransferred(peer, hint);
            case StorageMessage.HintStored stored -> {
                var transferred = new Hints.Transferred(new PeerTable.Id(stored.replica(), stored.id()));
                hints.ifPresent(hintsActor -> hintsActor.tell(transferred));
            }
        }
    }

    /** Starts or continues the transfer of hints, and replies with the work that remains before the node may stop. */
    private void handOff(Handoff request) {
        // A departing node converts its batchlog entries to hints. While such entries remain, new hints must be
        // counted.
        boolean ignoresNewHints = request.ignoresNew() && batchesToHandOff.isEmpty();
        batchesToHandOff = peers.storedBatches().stream()
                .filter(batch -> !request.ignoresNew() || batchesToHandOff.contains(batch))
                .collect(Collectors.toCollection(TreeSet::new));
        // A batchlog that is still loading counts as one batch, so that the handoff does not end early.
        int batchCount = batchesToHandOff.size() + (peers.isBatchlogLoaded() ? 0 : 1);
        int openRequestCount = setup.ring().get().view().ring().isMember(setup.self()) ? 0 : requests.inFlightCount();
        IntConsumer reply =
                hintCount -> request.replyTo().tell(new Handoff.Remaining(hintCount, batchCount, openRequestCount));
        hints.ifPresentOrElse(actor -> actor.tell(new Hints.Transfer(ignoresNewHints, reply)), () -> reply.accept(0));
    }

    /**
     * Stores a hint that a leaving peer has transferred, and acknowledges it once it is on disk. If this node is
     * overloaded or departing, it does not respond, so that the peer keeps the hint and tries another node.
     */
    private void onHintTransferred(NodeId peer, StorageMessage.Hint hint) {
        if (hints.isPresent() && canAcceptHints()) {
            var stored = new StorageMessage.HintStored(hint.id(), hint.replica());
            Runnable acknowledge = () -> setup.network().send(setup.self(), peer, StorageMessage.CHANNEL, stored);
            new Hints.Store(hint.replica(), hint.write(), hint.version(), Optional.of(acknowledge))
                    .sendTo(hints.get(), setup);
        }
    }

    private boolean canAcceptHints() {
        return !setup.budgets().hints().isFull() && !setup.ring().get().isDeparting(setup.self());
    }

    private void onTraced(NodeId peer, StorageMessage.Traced traced) {
        switch (traced.message()) {
            case StorageMessage.Request request -> peers.serveTraced(peer, traced.session(), request);
            case StorageMessage.Response response -> {
                traces.onResponse(peer, traced);
                onResponse(peer, response);
            }
        }
    }
}
