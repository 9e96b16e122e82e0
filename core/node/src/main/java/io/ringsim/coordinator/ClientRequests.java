package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks in-flight client requests. Spawns one actor per request and routes replica responses to that actor. */
final class ClientRequests {
    /** The distance between request ids. A request can give its individual messages the ids in between. */
    static final int IDS_PER_REQUEST = 1 << 8;

    private final ActorContext<Coordinator.Command> context;
    private final Coordinator.Setup setup;
    private final Clock clock;
    private final Map<Long, ActorRef<Replicas.Event>> inFlight = new TreeMap<>();

    /** The requests in flight that are {@link ReadCoordinator}s. */
    private final Map<Long, ActorRef<Replicas.Event>> reads = new TreeMap<>();

    private final Randomness random;
    private final DiscardLog discards;
    private final ReadLatencies latencies;
    private ReplicaPlanner planner;
    /**
     * The next request id. Its upper 32 bits are the node's generation, so that a response to a request from before a
     * restart matches no current request.
     */
    private long nextId;

    ClientRequests(ActorContext<Coordinator.Command> context, Coordinator.Setup setup) {
        this.context = context;
        this.setup = setup;
        this.clock = Clock.of(context.getSystem());
        this.random = Randomness.of(
                context.getSystem(),
                "read-repair-" + setup.self() + "-" + setup.generation().getAsInt());
        this.discards = new DiscardLog(setup.self(), setup.requests(), clock);
        this.latencies = new ReadLatencies(setup, clock);
        this.planner = new ReplicaPlanner(
                setup.self(), setup.schema(), setup.settings().acknowledgements(), latencies.proximity());
        this.nextId = (long) setup.generation().getAsInt() << Integer.SIZE;
    }

    ActorRef<Coordinator.Command> coordinator() {
        return context.getSelf();
    }

    /** Returns the replica planner for the node's current schema. */
    ReplicaPlanner planner() {
        return planner;
    }

    DiscardLog discards() {
        return discards;
    }

    void useSchema(Schema schema) {
        planner = new ReplicaPlanner(setup.self(), schema, planner.acknowledgements(), planner.snitch());
        latencies.useSchema(schema);
    }

    long nanos() {
        return clock.nanos();
    }

    /** Returns the current time in seconds since the epoch. */
    long nowSeconds() {
        return clock.instant().getEpochSecond();
    }

    /** Returns a new request id. Ids are unique on this node, even across restarts. */
    long nextRequestId() {
        long id = nextId;
        nextId += IDS_PER_REQUEST;
        return id;
    }

    List<NodeId> batchlogNodes(Coordinator.WriteBatch batch) {
        return planner.batchlogNodes(batch.level(), batch.ring(), random);
    }

    /** Decides at random, according to the read repair chance, whether a read triggers a background read repair. */
    boolean shouldReadRepair() {
        double probability = setup.settings().readRepair().probability();
        return probability > 0 && random.withProbability(probability);
    }

    void spawn(String namePrefix, long id, Behavior<Replicas.Event> request) {
        spawn(namePrefix, id, request, Props.empty());
    }

    void spawn(String namePrefix, long id, Behavior<Replicas.Event> request, Props props) {
        inFlight.put(id, context.spawn(request, namePrefix + id, props));
    }

    void spawnRead(ReadCoordinator.Setup read) {
        var actor = context.spawn(ReadCoordinator.create(read), "read-" + read.id());
        inFlight.put(read.id(), actor);
        reads.put(read.id(), actor);
    }

    /** Spawns a request actor that does not contact replicas itself. */
    void spawn(String namePrefix, Behavior<?> request) {
        context.spawn(request, namePrefix + nextRequestId());
    }

    void onResponse(NodeId peer, StorageMessage.Response response) {
        long requestId = response.id() & -IDS_PER_REQUEST; // rounds down to the first id of the request
        var request = inFlight.get(requestId);
        if (request != null) {
            request.tell(new Replicas.Answered(peer, response));
        }
    }

    /** Tells the reads in flight which peers are down, so that they ask other replicas. */
    void onPeersDown(RingSnapshot ring) {
        var down = new ReadCoordinator.PeersDown(
                node -> !node.equals(setup.self()) && !ring.up().contains(node));
        reads.values().forEach(read -> read.tell(down));
    }

    int inFlightCount() {
        return inFlight.size();
    }

    void onEnded(long request) {
        inFlight.remove(request);
        reads.remove(request);
    }

    void onEnded(Coordinator.ReadEnded read) {
        onEnded(read.request());
        latencies.add(read);
    }

    /** Returns when a partition read of the table speculates, or empty if it never does. */
    Optional<ReadCoordinator.Speculation> speculation(TableId table) {
        return latencies
                .speculationDelay(table)
                .map(delay -> new ReadCoordinator.Speculation(table, delay, setup.requests()));
    }

    <O extends RequestListener.Outcome> WaitingClient<O> newClient(
            RequestListener.Kind kind, ActorRef<? super O> replyTo, WaitingClient.OnObsolete onObsolete) {
        return new WaitingClient<>(replyTo, setup.requests(), kind, clock, clock.nanos(), onObsolete);
    }

    /** Returns a client that discards the outcome, for background reads. */
    WaitingClient<ReadOutcome> discardingClient() {
        return internalClient(RequestListener.Kind.READ, context.getSystem().ignoreRef());
    }

    /** Returns a client for an internal request, which is not counted in the client request metrics. */
    <O extends RequestListener.Outcome> WaitingClient<O> internalClient(
            RequestListener.Kind kind, ActorRef<? super O> replyTo) {
        return new WaitingClient<>(
                replyTo, RequestListener.NONE, kind, clock, clock.nanos(), WaitingClient.OnObsolete.FAIL);
    }
}
