package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.RequestTrace;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Handles requests from other coordinators, in this node's roles as replica, batchlog store and counter leader. */
final class PeerRequests {
    private record StoredBatch(ActorRef<BatchlogEntry.Command> entry, long bytes) {}

    private final ActorContext<Coordinator.Command> context;
    private final ActorRef<Coordinator.Command> self;
    private final Coordinator.Setup setup;
    private final Replicas replicas;
    private final PartitionQueue partitionQueue;
    private final ClientRequests requests;
    private final DiscardLog discards;
    private final PaxosTask.StateCodec paxosStates = new PaxosTask.StateCodec();
    private final Map<Coordinator.BatchlogId, StoredBatch> batches = new TreeMap<>();
    private Optional<PeerTable<BatchlogEntry.Batch>> batchlog = Optional.empty();

    private boolean isBatchlogLoaded;

    /** The position up to which the batchlog on disk has been loaded. */
    private Optional<RangeQuery.PagingPosition> loadedTo = Optional.empty();

    PeerRequests(
            ActorContext<Coordinator.Command> context,
            Coordinator.Setup setup,
            Replicas replicas,
            PartitionQueue partitionQueue,
            ClientRequests requests) {
        this.requests = requests;
        this.discards = requests.discards();
        this.context = context;
        this.self = context.getSelf();
        this.setup = setup;
        this.replicas = replicas;
        this.partitionQueue = partitionQueue;
    }

    void servePaxos(NodeId peer, StorageMessage.PaxosRequest request) {
        handlePaxos(new PaxosTask.Invocation(request, response -> respond(peer, response)));
    }

    void leadCounterUpdate(NodeId peer, StorageMessage.CounterMutation update) {
        var replyTo = context.spawnAnonymous(counterResponder(peer, update.id()));
        setup.node()
                .tell(new Coordinator.LeadCounterUpdate(
                        update.steps(), update.level(), update.failedLeaders(), replyTo));
    }

    /** Rejects a request for an incarnation that was dropped or truncated. */
    void rejectObsolete(NodeId peer, StorageMessage request, TableId table) {
        var reason = new Rejection.ObsoleteTable(table);
        respond(
                peer,
                request instanceof StorageMessage.CounterMutation
                        ? new StorageMessage.CounterResponse(request.id(), new NotCoordinated(reason))
                        : new StorageMessage.Refused(request.id(), reason));
    }

    void serve(NodeId peer, StorageMessage.Request request) {
        serve(replicas, peer, request);
    }

    private void serve(Replicas local, NodeId peer, StorageMessage.Request request) {
        var stage = request instanceof StorageMessage.Mutate ? Tracing.Stage.MUTATION : Tracing.Stage.READ;
        local.askStore(request, response -> self.tell(new Coordinator.Served(peer, response, local, stage)));
    }

    /** Serves a traced request and attaches this replica's trace events to the response. */
    void serveTraced(NodeId peer, String session, StorageMessage.Request request) {
        var trace = new RequestTrace(session, setup.self(), Clock.of(context.getSystem()));
        trace.recordReceived(request.kind(), peer);
        serve(replicas.traced(trace), peer, request);
    }

    /** Queues a Paxos request behind the other tasks for its partition. */
    void handlePaxos(PaxosTask.Invocation invocation) {
        var gcGrace = requests.planner()
                .schema()
                .table(invocation.request().table())
                .map(table -> table.metadata().gcGrace())
                .orElse(Duration.ZERO);
        var request = invocation.request();
        partitionQueue.add(
                invocation.partitionId(),
                request.wireBytes(),
                reason -> invocation.reply().accept(new StorageMessage.Refused(request.id(), reason)),
                PaxosTask.create(setup, paxosStates, invocation, gcGrace, self));
    }

    private void respond(NodeId peer, StorageMessage.Response response) {
        if (peer.equals(setup.self())) {
            self.tell(new Coordinator.FromPeer(peer, response));
        } else {
            setup.send(peer, response);
        }
    }

    /** Returns an actor that sends the outcome of a counter update to the peer that forwarded it. */
    private Behavior<WriteOutcome> counterResponder(NodeId peer, long id) {
        return Behaviors.receive(WriteOutcome.class)
                .onAnyMessage(outcome -> {
                    respond(peer, new StorageMessage.CounterResponse(id, outcome));
                    return Behaviors.stopped();
                })
                .build();
    }

    /** Enables the batchlog on the first ring update, and loads the entries persisted before a restart. */
    void enableBatchlog(Partitioner partitioner) {
        if (batchlog.isEmpty()) {
            var table = new PeerTable<>(LocalStore.BATCHES, BatchlogEntry.Batch.class, setup.store(), partitioner);
            batchlog = Optional.of(table);
            loadBatchlog();
        }
    }

    /** Requests the next page of the batchlog entries on disk. */
    void loadBatchlog() {
        var replyTo = context.messageAdapter(LocalStore.ReadOutcome.class, Coordinator.BatchlogLoaded::new);
        batchlog.orElseThrow().list(Integer.MAX_VALUE, loadedTo, replyTo);
    }

    /**
     * Resumes the entries in one page of the batchlog on disk, and requests the next page. All entries fit on the heap,
     * because they were within the batchlog's memory budget when they were stored.
     */
    void onBatchlogLoaded(LocalStore.ReadOutcome outcome) {
        var table = batchlog.orElseThrow();
        if (!(outcome instanceof LocalStore.Page page)) {
            table.retryListing(context, setup, outcome, Coordinator.LoadBatchlog.INSTANCE);
            return;
        }
        for (var partition : page.page().partitions()) {
            PeerTable.values(partition).forEach((id, value) -> resumeBatchlogEntry(table, id, value));
        }
        loadedTo = page.page().end();
        isBatchlogLoaded = loadedTo.isEmpty();
        if (loadedTo.isPresent()) {
            loadBatchlog();
        }
    }

    private void resumeBatchlogEntry(PeerTable<BatchlogEntry.Batch> table, PeerTable.Id id, Bytes value) {
        var key = new Coordinator.BatchlogId(id.peer(), id.number());
        var batch = table.decode(value, discards);
        if (batch.isEmpty()) {
            BatchlogEntry.delete(table, key, context.getSystem());
        } else if (!batches.containsKey(key)) {
            spawnBatchlogEntry(key, batch.get(), BatchlogEntry.resume(setupOf(key, batch.get(), table)));
        }
    }

    boolean isBatchlogLoaded() {
        return isBatchlogLoaded;
    }

    List<Coordinator.BatchlogId> storedBatches() {
        return List.copyOf(batches.keySet());
    }

    private long nowSeconds() {
        return Clock.of(context.getSystem()).instant().getEpochSecond();
    }

    /** Stores a batchlog entry, and reports to the coordinator whether it is stored. */
    void storeBatch(NodeId peer, StorageMessage.StoreBatch message) {
        if (setup.budgets().batches().isFull()) {
            var reason = new Rejection.Overloaded("Too many logged batches in progress on " + setup.self());
            respond(peer, new StorageMessage.Refused(message.id(), reason));
            return;
        }
        batchlog.ifPresent(table -> {
            var key = new Coordinator.BatchlogId(peer, message.id());
            var batch = new BatchlogEntry.Batch(nowSeconds(), message.writes());
            spawnBatchlogEntry(
                    key, batch, BatchlogEntry.create(setupOf(key, batch, table), response -> respond(peer, response)));
        });
    }

    void removeBatch(Coordinator.BatchlogId batch) {
        var stored = batches.get(batch);
        if (stored != null) {
            stored.entry().tell(BatchlogEntry.Drop.INSTANCE);
        }
    }

    /** Returns the parameters of a batchlog entry, which is replayed after twice the write timeout. */
    private BatchlogEntry.Setup setupOf(
            Coordinator.BatchlogId key, BatchlogEntry.Batch batch, PeerTable<BatchlogEntry.Batch> table) {
        var replayTimeout = setup.settings().writeRequestTimeout().multipliedBy(2);
        return new BatchlogEntry.Setup(key, batch, table, replayTimeout, setup.node(), discards);
    }

    private void spawnBatchlogEntry(
            Coordinator.BatchlogId key, BatchlogEntry.Batch batch, Behavior<BatchlogEntry.Command> behavior) {
        onBatchEnded(key); // the request may be a duplicate
        var entry = context.spawnAnonymous(behavior);
        context.watchWith(entry, key);
        long bytes = batch.writes().stream()
                .mapToLong(write -> MemoryBudget.REQUEST_BYTES + WireSizes.of(write))
                .sum();
        setup.budgets().batches().add(bytes);
        batches.put(key, new StoredBatch(entry, bytes));
    }

    /** Forgets a batchlog entry that was completed by its coordinator or replayed by this node. */
    void onBatchEnded(Coordinator.BatchlogId batch) {
        var stored = batches.remove(batch);
        if (stored != null) {
            setup.budgets().batches().release(stored.bytes());
        }
    }
}
