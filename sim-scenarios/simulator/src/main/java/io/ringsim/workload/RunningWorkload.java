package io.ringsim.workload;

import io.ringsim.check.client.Anomaly;
import akka.actor.typed.ActorRef;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.deployment.RingDriver;
import io.ringsim.deployment.RunningRing;
import io.ringsim.host.HostSettings.Tuning;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A handle to the workload clients of a simulated ring, returned by {@link RunningRing#run(Workload)}. The clients
 * write and read while the ring runs, until the workload ends or they are stopped. Not thread-safe.
 */
public final class RunningWorkload {

    private final RunningRing ring;
    private final Workload workload;
    private final TableRequests table;

    private final RingViewHistory views;
    private final Function<RunningWorkload, History> history;
    private final NodeTimelines timelines;
    private RequestObserver observer = RequestObserver.NONE;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private Consumer<Clients.Event> listener = event -> {};
    private final SortedMap<NodeId, List<Gap>> gaps = new TreeMap<>();
    private final List<PowerLoss> powerLosses = new ArrayList<>();

    /** The time at which a change last reported that it would not stream each key. */
    private final SortedMap<Key, Duration> reportedMissing = new TreeMap<>();

    private final SortedMap<NodeId, Duration> ringChangeSeen = new TreeMap<>();
    private @Nullable ActorRef<Clients.Command> actor;

    /** An interval during which a node could not respond: a pause, or the instant of a crash. */
    private record Gap(Duration from, Duration until) {
        private boolean isDuring(Attempt attempt) {
            return until.compareTo(attempt.began()) >= 0 && from.compareTo(attempt.ended()) <= 0;
        }
    }

    /**
     * A power loss under periodic commit log sync.
     *
     * @param from the time from which the node's writes may not have been synced
     * @param copies the node's data just before the power loss, for the keys that could be inspected
     */
    public record PowerLoss(NodeId node, Duration from, Duration at, SortedMap<Key, Partition> copies) {}

    private boolean isStopped;
    private boolean isDone;
    private Optional<History> finalHistory = Optional.empty();

    RunningWorkload(
            RunningRing ring,
            Workload workload,
            TableRequests table,
            NodeTimelines timelines,
            RingViewHistory views,
            Function<RunningWorkload, History> history) {
        this.ring = ring;
        this.timelines = timelines;
        this.views = views;
        this.workload = workload;
        this.table = table;
        this.history = history;
    }

    /** {@return the workload that the clients run} */
    public Workload workload() {
        return workload;
    }

    /** Returns the workload's keys and value encoding. */
    public TableRequests table() {
        return table;
    }

    /**
     * Stops the clients from sending new requests. Returns immediately; run the ring until {@link #isStopped} is true.
     */
    public void stop() {
        actor().tell(Clients.Stop.INSTANCE);
    }

    /** {@return whether the clients have stopped, so that only the final reads may follow} */
    public boolean isStopped() {
        return isStopped;
    }

    /**
     * Stops the clients, then reads every key a final time. Returns immediately; run the ring until {@link #isDone} is
     * true.
     */
    public void finish() {
        actor().tell(Clients.Finish.INSTANCE);
    }

    /** {@return whether the final reads have finished} */
    public boolean isDone() {
        return isDone;
    }

    /** {@return an unmodifiable view of the consistency anomalies found so far, in order of detection} */
    @API(status = API.Status.INTERNAL)
    public List<Anomaly> anomalies() {
        return Collections.unmodifiableList(anomalies);
    }

    /** {@return a snapshot of all requests and responses so far} */
    public History history() {
        var snapshot = history.apply(this);
        finalHistory = isDone ? Optional.of(snapshot) : Optional.empty();
        return snapshot;
    }

    /**
     * Ends the workload and counts its lost writes, as {@code acknowledged_writes_lost} does in a scenario file. A loss is
     * known only after a read, so this runs the simulation until the clients have stopped and read every key a final time.
     * A scenario first waits for its operations and timed faults to end.
     *
     * @return the number of lost writes, including losses that the invariants tolerate
     * @throws AssertionError if the number is unknown, because a key could not be read
     */
    public long acknowledgedWritesLost() {
        ring.perform(RingDriver::finishClients, this::finish);
        if (!isDone) {
            ring.waitFor("the final reads of the clients", this::isDone, Optional.empty());
        }
        var unread = finalHistory.orElseGet(this::history).unread();
        if (!unread.isEmpty()) {
            throw ring.failure("the number of lost writes is unknown, because the final read of "
                    + Amounts.count(unread.size(), "key") + " failed; restart the replicas and heal the faults first");
        }
        return anomalies.stream().filter(Anomaly::isLoss).count();
    }

    /** {@return one violation for each request that got no response although its coordinator was running throughout} */
    public List<Violation> unanswered() {
        return history().attempts().stream()
                .filter(attempt -> attempt.result() == Attempt.ClientTimeout.INSTANCE && !overlapsGap(attempt))
                .filter(attempt -> attempt.ended().minus(attempt.began()).compareTo(longestTimeout(attempt)) > 0)
                .map(attempt -> Violation.of(
                                ViolationKind.REQUEST_UNANSWERED,
                                attempt.coordinator() + " never responded to the request that client "
                                        + attempt.client() + " sent at " + Amounts.timestamp(attempt.began()),
                                attempt.coordinator())
                        .withRequests(List.of(attempt.ref())))
                .toList();
    }

    /** Returns the coordinator's longest timeout. A client that gives up earlier cannot know whether it would have responded. */
    private Duration longestTimeout(Attempt attempt) {
        return ring.node(attempt.coordinator()).tunings(attempt.began(), attempt.ended()).values().stream()
                .map(Tuning::requests)
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private boolean overlapsGap(Attempt attempt) {
        return gaps.getOrDefault(attempt.coordinator(), List.of()).stream().anyMatch(gap -> gap.isDuring(attempt));
    }

    /** Returns whether the node has been responsive ever since the given time. */
    public boolean wasResponsiveSince(NodeId node, Duration time) {
        return gaps.getOrDefault(node, List.of()).stream()
                .noneMatch(gap -> gap.until().compareTo(time) >= 0);
    }

    /** Returns whether the node was responsive throughout the given interval. */
    public boolean wasResponsive(NodeId node, Duration from, Duration until) {
        return gaps.getOrDefault(node, List.of()).stream()
                .noneMatch(gap -> gap.until().compareTo(from) >= 0 && gap.from().compareTo(until) <= 0);
    }

    /** Returns whether no node was unresponsive, or received a write that it lost in a crash, up to the given time. */
    public boolean wereAllHealthyUntil(Duration time) {
        return gaps.values().stream()
                        .flatMap(List::stream)
                        .noneMatch(gap -> gap.from().compareTo(time) <= 0)
                && powerLosses.stream().noneMatch(loss -> loss.from().compareTo(time) <= 0);
    }

    /** Returns whether the node's process has ended since the given time. */
    public boolean hasStoppedSince(NodeId node, Duration time) {
        return gaps.getOrDefault(node, List.of()).stream()
                .anyMatch(gap -> gap.from().equals(gap.until()) && gap.until().compareTo(time) >= 0);
    }

    /** Returns the power losses that may have cost the node a write that it received in the given interval. */
    public Stream<PowerLoss> powerLosses(NodeId node, Duration from, Duration until) {
        return powerLosses.stream()
                .filter(loss -> loss.node().equals(node)
                        && loss.at().compareTo(from) >= 0
                        && loss.from().compareTo(until) <= 0);
    }

    public boolean wasReportedMissing(Key key, Duration since) {
        return reportedMissing.containsKey(key) && reportedMissing.get(key).compareTo(since) >= 0;
    }

    /**
     * Returns whether the replica is known to have acknowledged the write. A batch's outcome lists the replicas of all
     * its writes, not which replica acknowledged which write.
     */
    public boolean isAcknowledgedBy(Attempt write, NodeId replica) {
        return write.replicas().contains(replica)
                && write.client() <= workload.clients()
                && ((WorkloadRequest.Write) write.request()).together().isEmpty();
    }

    /** Returns all token rings that any node has seen, oldest first. */
    public List<TokenRing> rings() {
        return views.rings();
    }

    /** Returns the index in {@link #rings} of the ring at a time. */
    public int ringAt(Duration time) {
        return views.ringAt(time);
    }

    /** Returns the time at which the node last learned of a change of members or tokens. */
    public Duration knowsTheRingSince(NodeId node) {
        return ringChangeSeen.getOrDefault(node, Duration.ZERO);
    }

    /** Sets the listener for the clients' events, replacing any previous one. */
    @API(status = API.Status.INTERNAL)
    public void listen(Consumer<Clients.Event> other) {
        listener = other;
    }

    /** Sets the observer of the clients' requests, replacing any previous one. */
    @API(status = API.Status.INTERNAL)
    public void observe(RequestObserver other) {
        observer = other;
    }

    RequestObserver.Pending onRequest(NodeId coordinator, Node.Command command, boolean isFinalRead) {
        return observer.onRequest(coordinator, command, isFinalRead);
    }

    RequestObserver.Pending send(NodeId coordinator, CqlRequest statement, ActorRef<RequestListener.Outcome> replyTo) {
        var pending = observer.onStatement(coordinator, statement);
        ring.node(coordinator)
                .cql()
                .send(
                        statement.cql(),
                        statement.level(),
                        0,
                        statement.paging(),
                        reply -> replyTo.tell(reply.outcome()));
        return pending;
    }

    /** {@return the states that the nodes have had since the first workload started} */
    @API(status = API.Status.INTERNAL)
    public NodeTimelines timelines() {
        return timelines;
    }

    boolean isStarted() {
        return actor != null;
    }

    void started(ActorRef<Clients.Command> clients) {
        actor = clients;
    }

    public ActorRef<Clients.Command> actor() {
        var running = actor;
        if (running == null) {
            throw new IllegalStateException("the clients have not started");
        }
        return running;
    }

    void onEvent(Object message) {
        var event = (Clients.Event) message;
        if (event instanceof Clients.AnomalyDetected noticed) {
            anomalies.add(noticed.anomaly());
        }
        isStopped |= event == Clients.Stopped.INSTANCE;
        isDone |= event == Clients.Finished.INSTANCE;
        listener.accept(event);
    }

    /** Records that the node could not respond during the given interval, which may have zero length. */
    void recordUnresponsive(NodeId node, Duration from, Duration until) {
        gaps.computeIfAbsent(node, any -> new ArrayList<>()).add(new Gap(from, until));
    }

    /** Records that the node has learned of a change of members or tokens. */
    void ringChangeSeen(NodeId node, Duration now) {
        ringChangeSeen.put(node, now);
    }

    void recordPowerLoss(NodeId node, Duration unsyncedFrom, SortedMap<Key, Partition> copies) {
        powerLosses.add(new PowerLoss(node, unsyncedFrom, ring.now(), copies));
    }

    void recordMissing(Clients.TolerateLoss loss) {
        loss.suspects().keySet().forEach(key -> reportedMissing.put(key, ring.now()));
        tolerate(loss);
    }

    void tolerate(Clients.TolerateLoss loss) {
        actor().tell(loss);
    }
}
