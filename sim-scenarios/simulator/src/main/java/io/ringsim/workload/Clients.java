package io.ringsim.workload;

import io.ringsim.check.client.StatementWorkload;
import io.ringsim.check.client.ReplicaOverlap;
import io.ringsim.check.client.CounterWorkload;
import io.ringsim.check.client.Register;
import io.ringsim.check.client.QueueWorkload;
import io.ringsim.check.client.ConsistencyLevelCheck;
import io.ringsim.check.client.ConsistencyChecker;
import io.ringsim.check.client.Anomaly;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parent actor of a workload's clients. It receives all their requests and responses, and checks them for
 * consistency. On {@link Finish}, every key is read a final time from all replicas.
 */
public final class Clients extends AbstractBehavior<Clients.Command> {
    private static final Duration COUNTING = Duration.ofSeconds(5);

    /** The number of requests whose history fits into about 1 GiB of heap. */
    public static final int REQUESTS_MAX = 1_000_000;

    /**
     * The settings and collaborators of the clients.
     *
     * @param replication the keyspace's replication strategy
     * @param ring the initial token ring
     * @param table translates workload requests into node commands
     * @param contacts supplies the coordinators that are currently available
     * @param isTopologyLogged whether the ring comes from the metadata log
     * @param laterViews returns the views since a time on which a coordinator may have planned its requests again
     * @param agreed returns the newest data of a key from the disks, if every quorum read is certain to find it
     * @param observer is called for every request to a coordinator
     * @param wereClocksRightSince tests whether no node has had a skewed clock since a time
     * @param begin the clock time that is time zero of the history
     * @param watcher the subscriber to the clients' events
     */
    public record Setup(
            Workload workload,
            ReplicationStrategy replication,
            TokenRing ring,
            TableRequests table,
            Supplier<List<Contact>> contacts,
            boolean isTopologyLogged,
            BiFunction<NodeId, Duration, List<RingView>> laterViews,
            ReplicaDisks disks,
            Function<Key, Optional<Partition>> agreed,
            RequestObserver observer,
            CqlRequest.Sender statements,
            Predicate<Duration> wereClocksRightSince,
            Randomness random,
            Duration begin,
            ActorRef<? super Event> watcher) {

        /** Returns the datacenter under which a request is counted. */
        String datacenter(Optional<Contact> coordinator) {
            return workload.datacenter()
                    .or(() -> coordinator.map(Contact::datacenter))
                    .orElse("none");
        }
    }

    public sealed interface Command {}

    /** Stops the clients. */
    public enum Stop implements Command {
        INSTANCE
    }

    /** Stops the clients, then reads all keys a final time. */
    public enum Finish implements Command {
        INSTANCE
    }

    /**
     * Tolerates the loss of the writes to some keys that some nodes acknowledged in an interval.
     *
     * @param suspects for each affected key, the nodes whose copies may be gone
     * @param sparesQuorums whether a quorum read must still see every write that a quorum has acknowledged
     * @param sparesPaxos whether conditional writes must stay linearizable
     */
    public record TolerateLoss(
            SortedMap<Key, List<NodeId>> suspects,
            Duration from,
            Duration until,
            boolean sparesQuorums,
            boolean sparesPaxos,
            String reason)
            implements Command {
        private boolean affects(Key key, Attempt proof) {
            return proof.ended().compareTo(from) >= 0
                    && proof.began().compareTo(until) <= 0
                    && !Collections.disjoint(proof.replicas(), suspects.getOrDefault(key, List.of()));
        }
    }

    /** The connections to a node have closed, so the open requests to that node will get no response. */
    public record Disconnected(NodeId node) implements Command {}

    public record GetHistory(ActorRef<? super History> replyTo) implements Command {}

    record Began(Attempt attempt) implements Command {}

    /**
     * An attempt has ended.
     *
     * @param view the coordinator's ring view when the request was sent
     */
    record Ended(Attempt attempt, @Nullable RingView view) implements Command {}

    /** A request has its final outcome. */
    record Completed(MeasuredRequest request) implements Command {}

    private enum Count implements Command {
        INSTANCE
    }

    /** An event for the subscriber. */
    public sealed interface Event {}

    /** An anomaly was detected. */
    public record AnomalyDetected(Anomaly anomaly) implements Event {}

    /**
     * The requests that ended in an interval.
     *
     * @param checked the number of successful responses, including those to final reads
     * @param requests the requests without the final reads
     */
    public record Counted(Duration interval, int checked, List<MeasuredRequest> requests) implements Event {}

    /** A workload without a limit of its own has reached {@link #REQUESTS_MAX}. */
    public enum LimitReached implements Event {
        INSTANCE
    }

    /** The clients have stopped. No request is sent until the final reads. */
    public enum Stopped implements Event {
        INSTANCE
    }

    /** The clients and the final reads have finished. */
    public enum Finished implements Event {
        INSTANCE
    }

    private final Setup setup;
    private final TimerScheduler<Command> timers;
    private final TableRequests table;
    private final ConsistencyChecker checker;
    private final ConsistencyLevelCheck enough;
    private final List<ActorRef<WorkloadClient.Command>> running = new ArrayList<>();
    private final List<ActorRef<SideClients.Command>> sideClients = new ArrayList<>();
    private int left;
    private boolean isFinishing;
    private boolean isEnding;
    private boolean readsLast;
    private int succeeded;
    private final List<MeasuredRequest> measured = new ArrayList<>();
    private int counted;
    private Duration countedAt;

    private Clients(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.countedAt = now();
        var workload = setup.workload();
        this.table = setup.table();
        var keys = table.keys();
        this.checker = new ConsistencyChecker(
                keys.stream().map(Clients::name).toList(), new ReplicaOverlap(setup.replication(), setup.ring()));
        this.enough = new ConsistencyLevelCheck(setup.replication(), setup.isTopologyLogged());
        var shares = workload.keys().cumulative(keys.size());
        var clock = Clock.of(context.getSystem());
        start(client ->
                new RandomRequests(workload, client, shares, setup.random().fork("requests " + client), clock));
        var partitioner = setup.ring().partitioner();
        if (workload.mix().adds() > 0) {
            var random = setup.random().fork("adders");
            startSideClients(new CounterWorkload(workload, partitioner, random, setup.contacts()), random);
        }
        if (workload.mix().queues() > 0) {
            var random = setup.random().fork("queues");
            startSideClients(new QueueWorkload(workload, partitioner, random, clock), random);
        }
        if (workload.mix().statements() > 0) {
            var random = setup.random().fork("statements");
            startSideClients(new StatementWorkload(setup, random, this::now), random);
        }
        timers.startTimerWithFixedDelay(Count.INSTANCE, COUNTING);
    }

    /** Creates the behavior. The clients start immediately. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Clients(context, timers, setup)));
    }

    /** Returns the keys of the counter, queue and statement clients of a workload, which are not among its main keys. */
    public static List<Key> sideKeys(Workload workload, Partitioner partitioner) {
        var keys = new ArrayList<Key>();
        if (workload.mix().adds() > 0) {
            keys.add(CounterWorkload.key(workload, partitioner));
        }
        if (workload.mix().queues() > 0) {
            keys.addAll(QueueWorkload.keys(workload, partitioner));
        }
        if (workload.mix().statements() > 0) {
            keys.addAll(StatementWorkload.tablesByKey(workload, partitioner).keySet());
        }
        return keys;
    }

    /** Returns the table of one of a workload's keys. */
    public static TableId tableOf(Key key, Workload workload, Partitioner partitioner) {
        return workload.mix().statements() > 0
                ? StatementWorkload.tablesByKey(workload, partitioner).getOrDefault(key, workload.table())
                : workload.table();
    }

    /** Returns the name of a key in messages: its text if that is printable ASCII, else {@code 0x} and its bytes. */
    public static String name(Key key) {
        var text = key.bytes().toUtf8();
        return text.chars().allMatch(c -> c > ' ' && c < 127)
                ? text
                : "0x" + key.bytes().toHex();
    }

    private Duration now() {
        return Clock.of(getContext().getSystem()).now().minus(setup.begin());
    }

    private ArrivalSchedule schedule(int client) {
        var workload = setup.workload();
        var random = setup.random().fork("arrivals " + client);
        return readsLast || workload.rate().peak() == 0
                ? new ArrivalSchedule(0, random, now())
                : new ArrivalSchedule(
                        workload.arrivals(),
                        workload.rate(),
                        workload.clients() / workload.rate().peak(),
                        random,
                        now());
    }

    private void start(IntFunction<RequestSource> requests) {
        running.clear();
        for (int client = 1; client <= setup.workload().clients(); client++) {
            var started = getContext()
                    .spawnAnonymous(WorkloadClient.create(new WorkloadClient.Setup(
                            client,
                            setup,
                            requests.apply(client),
                            schedule(client),
                            setup.random().fork((readsLast ? "last contacts " : "contacts ") + client),
                            getContext().getSelf())));
            getContext().watch(started);
            running.add(started);
        }
        left = running.size();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Began.class, begin -> {
                    checker.began(begin.attempt());
                    return this;
                })
                .onMessage(Ended.class, this::onEnded)
                .onMessage(Completed.class, completed -> onCompleted(completed.request()))
                .onMessage(TolerateLoss.class, this::onTolerateLoss)
                .onMessage(Disconnected.class, this::onDisconnected)
                .onMessage(GetHistory.class, request -> {
                    request.replyTo().tell(checker.history(setup.workload(), measured));
                    return this;
                })
                .onMessageEquals(Count.INSTANCE, this::onCount)
                .onMessageEquals(Stop.INSTANCE, this::onStop)
                .onMessageEquals(Finish.INSTANCE, this::onFinish)
                .onSignal(ChildFailed.class, failed -> {
                    throw new IllegalStateException("a client failed", failed.cause());
                })
                .onSignal(Terminated.class, ended -> onClientEnded(ended.getRef()))
                .build();
    }

    private Behavior<Command> onEnded(Ended ended) {
        var attempt = ended.attempt();

        checker.ended(attempt).ifPresent(anomaly -> setup.watcher().tell(new AnomalyDetected(anomaly)));
        checker.unrepaired(attempt, setup.disks())
                .ifPresent(anomaly -> setup.watcher().tell(new AnomalyDetected(anomaly)));
        var key = table.keys().get(attempt.request().key());
        Optional.ofNullable(ended.view())
                .flatMap(view -> enough.check(attempt, key, view))
                .filter(any -> setup.laterViews().apply(attempt.coordinator(), attempt.began()).stream()
                        .allMatch(later -> enough.check(attempt, key, later).isPresent()))
                .ifPresent(anomaly -> setup.watcher().tell(new AnomalyDetected(anomaly)));
        return this;
    }

    private Behavior<Command> onTolerateLoss(TolerateLoss loss) {
        for (int index = 0; index < table.keys().size(); index++) {
            var key = table.keys().get(index);
            if (loss.suspects().containsKey(key)) {
                checker.tolerateLoss(
                        index,
                        new Register.Loss(proof -> loss.affects(key, proof), loss.sparesQuorums(), loss.reason()));
            }
        }
        var keys = sideKeys(setup.workload(), setup.ring().partitioner()).stream()
                .filter(key -> loss.suspects().containsKey(key))
                .toList();
        sideClients.forEach(client -> client.tell(new SideClients.TolerateLoss(keys, loss)));
        return this;
    }

    private Behavior<Command> onDisconnected(Disconnected closed) {
        running.forEach(client -> client.tell(new WorkloadClient.Disconnected(closed.node())));
        sideClients.forEach(client -> client.tell(new SideClients.Disconnected(closed.node())));
        return this;
    }

    private Behavior<Command> onCompleted(MeasuredRequest request) {
        succeeded += request.isSuccess() ? 1 : 0;
        if (!readsLast) {
            measured.add(request);
            if (measured.size() == REQUESTS_MAX && setup.workload().requests() == Workload.UNLIMITED) {
                setup.watcher().tell(LimitReached.INSTANCE);
            }
        } else if (!request.isSuccess()) {
            checker.unread(request.content().orElseThrow().key());
        }
        return this;
    }

    private Behavior<Command> onCount() {
        if (succeeded > 0 || counted < measured.size()) {
            setup.watcher()
                    .tell(new Counted(
                            now().minus(countedAt),
                            succeeded,
                            List.copyOf(measured.subList(counted, measured.size()))));
        }
        succeeded = 0;
        counted = measured.size();
        countedAt = now();
        return this;
    }

    private Behavior<Command> onFinish() {
        if (isFinishing) {
            return this;
        }
        isFinishing = true;
        end();
        return left == 0 ? next() : this;
    }

    private Behavior<Command> onStop() {
        end();
        return left == 0 ? notifyStopped() : this;
    }

    private void end() {
        if (!isEnding) {
            isEnding = true;
            running.forEach(client -> client.tell(WorkloadClient.Finish.INSTANCE));
            sideClients.forEach(client -> client.tell(SideClients.Finish.INSTANCE));
        }
    }

    private void startSideClients(SideWorkload work, Randomness random) {
        var started = getContext()
                .spawnAnonymous(
                        SideClients.create(setup, work, random, getContext().getSelf()));
        getContext().watch(started);
        sideClients.add(started);
        left++;
    }

    private Behavior<Command> notifyStopped() {
        setup.watcher().tell(Stopped.INSTANCE);
        return this;
    }

    private Behavior<Command> onClientEnded(ActorRef<?> client) {
        running.removeIf(client::equals);
        sideClients.removeIf(client::equals);
        left--;
        return left > 0 ? this : isFinishing ? next() : isEnding ? notifyStopped() : this;
    }

    /** Starts the final reads once all clients have stopped, or reports that those reads have finished. */
    private Behavior<Command> next() {
        if (readsLast) {
            onCount();
            timers.cancel(Count.INSTANCE);
            setup.watcher().tell(Finished.INSTANCE);
            return this;
        }
        readsLast = true;
        checker.finalReadsBegan();
        int clients = setup.workload().clients();
        long first = setup.workload().requests() + 1;
        boolean scans = setup.workload().mix().scans() > 0;
        var before = table.keysBefore();
        IntFunction<OptionalInt> from =
                key -> scans && key % 2 == 1 ? OptionalInt.of(before.get(key)) : OptionalInt.empty();
        start(client -> new FinalReads(first, table.keys().size(), client - 1, clients, from));
        return this;
    }
}
