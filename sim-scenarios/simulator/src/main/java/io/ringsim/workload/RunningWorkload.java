package io.ringsim.workload;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.process.ClientDatacenters;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.verdict.DataLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one workload, and the record of their attempts. They write and read while the ring runs, until the
 * workload ends or they are stopped. Not thread-safe.
 */
public final class RunningWorkload {
    private final RunningRing ring;
    private final Workloads workloads;
    private final Workload workload;
    private final TableRequests table;
    private final Randomness random;
    private final List<PartitionId> partitions = new ArrayList<>();

    // The record of the requests.
    private final Map<Long, Attempt> openAttempts = new TreeMap<>();
    private final List<Attempt> endedAttempts = new ArrayList<>();
    private final List<MeasuredRequest> requests = new ArrayList<>();
    private final List<String> unreadKeys = new ArrayList<>();
    private final Staleness staleness = new Staleness();

    /** The number of requests without a final outcome, by their arrival. */
    private final NavigableMap<Duration, Integer> openArrivals = new TreeMap<>();

    private long successCount;

    /** The number of requests that have ended, without the final reads and the estimates. */
    private long completedCount;

    /** The number of {@link #requests} that have been published, and the time of the last publication. */
    private int countedSize;

    private Duration countedAt = Duration.ZERO;

    private ClientDatacenters datacenters;
    private RequestObserver observer = RequestObserver.NONE;
    private Consumer<Clients.Event> listener = event -> {};
    private @Nullable ActorRef<Clients.Command> actor;
    private Optional<RequestSampling> sampling = Optional.empty();

    // The progress of the clients towards their end.
    private Optional<Duration> finishedAt = Optional.empty();
    private boolean isAtLimit;
    private boolean isStopped;
    private boolean isDone;

    RunningWorkload(RunningRing ring, Workloads workloads, Workload workload, TableRequests table, Randomness random) {
        this.ring = ring;
        this.workloads = workloads;
        this.workload = workload;
        this.table = table;
        this.random = random;
        boolean usesLocalLevel = Stream.of(RequestType.values())
                .flatMap(type -> workload.levelsOf(type).stream())
                .anyMatch(ConsistencyLevel::isLocal);
        this.datacenters =
                ClientDatacenters.initial(ring.design(), workload.table(), workload.datacenter(), usesLocalLevel);
    }

    /**
     * Starts the clients, without advancing virtual time.
     *
     * @param sides the workloads that run beside the clients of the main keys
     */
    public void start(AttemptObserver checks, List<SideWorkload> sides) {
        table.keys().forEach(key -> partitions.add(new PartitionId(table.table(), key)));
        sides.forEach(side -> partitions.addAll(side.partitions()));
        ring.addClientPartitions(partitions);
        countedAt = ring.now();
        var timeOrigin = ring.simulation().now().minus(ring.now());
        var setup = new Clients.Setup(workload, table, sides, this, checks, random, timeOrigin);
        ring.spawnChild(Clients.create(setup), child -> actor = child);
        ring.runUntil(() -> actor != null, Duration.ofNanos(1));
        workloads.onStarted(this);
    }

    public Workload workload() {
        return workload;
    }

    /** Returns the main keys and their value encoding. */
    public TableRequests table() {
        return table;
    }

    /** Returns the random source of this workload, from which its parts fork theirs. */
    public Randomness random() {
        return random;
    }

    /** Returns the partitions of the main keys, and then those of the side workloads. */
    public List<PartitionId> partitions() {
        return List.copyOf(partitions);
    }

    /** Returns the coordinators that are available now. */
    public List<Contact> contacts() {
        return workloads.contacts(workload);
    }

    /** Moves clients as {@link ClientDatacenters#moved} does. Open requests keep their coordinators. */
    public void move(Optional<String> from, Optional<String> to) {
        datacenters = datacenters.moved(ring, workload.table(), from, to);
    }

    /** Returns the datacenters of the clients. Clients with fixed coordinators are where those nodes are. */
    ClientDatacenters datacenters() {
        var ofCoordinators = workload.policy().coordinators().stream()
                .flatMap(node -> ring.find(node).stream())
                .map(node -> node.location().datacenter())
                .distinct()
                .toList();
        return ofCoordinators.isEmpty()
                ? datacenters
                : new ClientDatacenters(ofCoordinators, datacenters.mayFailOver());
    }

    /** Returns whether the range of a key has data that all of the replicas lack. */
    boolean canMissData(int key, List<NodeId> replicas) {
        return workloads
                .missingData(table.table())
                .rangesMissedBy(replicas)
                .contains(table.keys().get(key).token());
    }

    /**
     * Lets the clients send a sample of their requests in a steady state. Call this before the ring runs.
     *
     * @param nextStep returns the time of the next step or end of a fault, if one is scheduled
     */
    public void enableSampling(Supplier<Optional<Duration>> nextStep) {
        var newSampling = new RequestSampling(ring, workload, nextStep);
        sampling = Optional.of(newSampling);
        ring.coordinatorReports().addPauseSource(newSampling::pausedNanos);
        ring.steadyState().onEnd(() -> {
            if (newSampling.isPaused()) {
                tell(Clients.Resume.INSTANCE);
            }
        });
    }

    Optional<RequestSampling> sampling() {
        return sampling;
    }

    /** Records the estimates for requests that the sampling has left out. */
    void onEstimated(List<MeasuredRequest> estimates) {
        requests.addAll(estimates);
    }

    /** Publishes the requests that have ended since the previous call as a {@link Clients.Counted}, if there are any. */
    public void publishCounts(Duration now) {
        var uncounted = List.copyOf(requests.subList(countedSize, requests.size()));
        if (!uncounted.isEmpty()) {
            onEvent(new Clients.Counted(now.minus(countedAt), uncounted, /* unchecked= */ 0));
        }
        countedSize = requests.size();
        countedAt = now;
    }

    Staleness staleness() {
        return staleness;
    }

    /** Stops the clients from sending new requests. Returns immediately; run the ring until {@link #isStopped}. */
    public void stop() {
        tell(Clients.Stop.INSTANCE);
    }

    /** Returns whether the clients have stopped, so that only the final reads may follow. */
    public boolean isStopped() {
        return isStopped;
    }

    /** Stops the clients, then reads every key a final time. Returns immediately; run the ring until {@link #isDone}. */
    public void finish() {
        finishedAt = finishedAt.or(() -> Optional.of(ring.now()));
        tell(Clients.Finish.INSTANCE);
    }

    /**
     * Returns the time of the first call of {@link #finish}.
     *
     * @throws java.util.NoSuchElementException if there has been no such call
     */
    public Duration finishedAt() {
        return finishedAt.orElseThrow();
    }

    /** Returns whether the final reads have finished. */
    public boolean isDone() {
        return isDone;
    }

    /** Returns whether a workload without a limit of its own has sent {@link Clients#REQUESTS_MAX} requests. */
    public boolean isAtLimit() {
        return isAtLimit;
    }

    /** Returns the number of requests that have succeeded, including the final reads. */
    public long successCount() {
        return successCount;
    }

    /** Returns whether an attempt is one of the reads that follow the workload. */
    public boolean isFinalRead(Attempt attempt) {
        return attempt.request() instanceof WorkloadRequest.Read read && read.number() > workload.requests();
    }

    /**
     * Returns an unmodifiable view of the requests that have ended, in order of completion and without the final reads.
     * The list includes the weighted copies of a {@link RequestSampling}, which are only approximately in order.
     */
    public List<MeasuredRequest> requests() {
        return Collections.unmodifiableList(requests);
    }

    /** Returns the arrival of the oldest request that has no final outcome yet. */
    public Optional<Duration> openSince() {
        return openArrivals.keySet().stream().findFirst();
    }

    /** Returns a snapshot of all requests and responses so far. */
    public History history() {
        var allAttempts = new ArrayList<>(endedAttempts);
        allAttempts.addAll(openAttempts.values());
        var keys = table.keys().stream().map(DataLocation::nameOf).toList();
        return new History(workload, requests, keys, allAttempts, unreadKeys);
    }

    /** Sets the listener for the clients' events, replacing any previous one. */
    public void listen(Consumer<Clients.Event> newListener) {
        listener = newListener;
    }

    /** Sets the observer of the clients' requests, replacing any previous one. */
    public void observe(RequestObserver newObserver) {
        observer = newObserver;
    }

    RequestObserver observer() {
        return observer;
    }

    /** Sends a CQL statement. Returns the observer's callback, which the caller must notify when the request ends. */
    RequestObserver.Pending send(NodeId coordinator, CqlRequest statement, ActorRef<RequestListener.Outcome> replyTo) {
        var pending = observer.onStatement(coordinator, statement);
        workloads
                .connectionTo(ring.node(coordinator))
                .send(
                        statement.cql(),
                        statement.level(),
                        /* timestamp= */ 0,
                        statement.paging(),
                        reply -> replyTo.tell(reply.outcome()));
        return pending;
    }

    void tell(Clients.Command command) {
        requireNonNull(actor, "the clients have not started").tell(command);
    }

    void onAttemptBegan(Attempt attempt) {
        openAttempts.put(attempt.request().number(), attempt);
    }

    void onAttemptEnded(Attempt attempt) {
        openAttempts.remove(attempt.request().number());
        endedAttempts.add(attempt);
    }

    void onRequestArrived(Duration arrival) {
        openArrivals.merge(arrival, 1, Integer::sum);
    }

    void onRequestCompleted(MeasuredRequest request, boolean isFinalRead) {
        openArrivals.computeIfPresent(request.arrival(), (_, count) -> count == 1 ? null : count - 1);
        successCount += request.isSuccess() ? 1 : 0;
        if (!isFinalRead) {
            requests.add(request);
            completedCount++;
            if (completedCount == Clients.REQUESTS_MAX && workload.requests() == Workload.UNLIMITED) {
                onEvent(Clients.LimitReached.INSTANCE);
            }
        } else if (!request.isSuccess()) {
            int key = request.content().orElseThrow().key();
            unreadKeys.add(DataLocation.nameOf(table.keys().get(key)));
        }
    }

    void onEvent(Clients.Event event) {
        isAtLimit |= event == Clients.LimitReached.INSTANCE;
        isStopped |= event == Clients.Stopped.INSTANCE;
        isDone |= event == Clients.Finished.INSTANCE;
        listener.accept(event);
    }
}
