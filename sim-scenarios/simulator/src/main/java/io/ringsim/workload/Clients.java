package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * The parent actor of a workload's clients. It passes their attempts to the record and to an observer.
 * On {@link Finish}, every key is read a final time from all replicas.
 */
public final class Clients extends AbstractBehavior<Clients.Command> {
    static final Duration COUNTING = Duration.ofSeconds(5);

    /** A report merges its intervals until it has at most this many, so a pause needs no shorter ones. */
    private static final int INTERVALS_PER_RUN = 500;

    /** The number of requests whose history fits into about 1 GiB of heap. */
    public static final int REQUESTS_MAX = 1_000_000;

    /**
     * The settings and collaborators of the clients.
     *
     * @param table translates workload requests into node commands
     * @param handle supplies the coordinators, and records the attempts and events
     * @param begin the clock time that is time zero of the history
     */
    public record Setup(
            Workload workload,
            TableRequests table,
            List<SideWorkload> sides,
            RunningWorkload handle,
            AttemptObserver observer,
            Randomness random,
            Duration begin) {

        /** Returns the datacenter under which a request is counted. */
        String datacenter(Optional<Contact> coordinator) {
            return coordinator.map(Contact::datacenter).or(handle::datacenter).orElse("none");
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

    /** The connections to a node have closed, so the open requests to that node will get no response. */
    public record Disconnected(NodeId node) implements Command {}

    record Began(Attempt attempt) implements Command {}

    /**
     * An attempt has ended.
     *
     * @param view the coordinator's ring view when the request was sent
     */
    record Ended(Attempt attempt, RingView view) implements Command {}

    /** A request has its final outcome. */
    record Completed(MeasuredRequest request) implements Command {}

    /** Ends a pause of the {@link RequestSampling}. */
    enum Resume implements Command {
        INSTANCE
    }

    private enum Count implements Command {
        INSTANCE
    }

    /** An event for the subscriber. */
    public sealed interface Event {}

    /** The requests that ended in an interval, without the final reads. */
    public record Counted(Duration interval, List<MeasuredRequest> requests) implements Event {}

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
    private final List<ActorRef<WorkloadClient.Command>> mainClients = new ArrayList<>();
    private final List<ActorRef<SideClients.Command>> sideClients = new ArrayList<>();

    /** Whether the final reads follow once the clients have stopped. */
    private boolean isFinishing;

    private boolean isStopping;
    private boolean isInFinalReads;
    private final List<MeasuredRequest> uncountedRequests = new ArrayList<>();
    private Duration countedAt;

    private Clients(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.countedAt = now();
        var workload = setup.workload();
        this.table = setup.table();
        var keys = table.keys();
        var shares = workload.keys().cumulative(keys.size());
        var clock = Clock.of(context.getSystem());

        startMainClients(client ->
                new RandomRequests(workload, client, shares, setup.random().fork("requests " + client), clock));
        setup.sides().forEach(this::startSideClients);
        timers.startTimerWithFixedDelay(Count.INSTANCE, COUNTING);
    }

    /** Creates the behavior. The clients start immediately. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Clients(context, timers, setup)));
    }

    private Duration now() {
        return Clock.of(getContext().getSystem()).now().minus(setup.begin());
    }

    private ArrivalSchedule newSchedule(int client) {
        var workload = setup.workload();
        var random = setup.random().fork("arrivals " + client);
        if (isInFinalReads || workload.rate().peak() == 0) {
            return new ArrivalSchedule(0, random, now());
        }
        double intervalSeconds = workload.clients() / workload.rate().peak();
        return new ArrivalSchedule(workload.arrivals(), workload.rate(), intervalSeconds, random, now());
    }

    private void startMainClients(IntFunction<RequestSource> requests) {
        mainClients.clear();
        for (int client = 1; client <= setup.workload().clients(); client++) {
            var child = getContext()
                    .spawnAnonymous(WorkloadClient.create(new WorkloadClient.Setup(
                            client,
                            setup,
                            requests.apply(client),
                            newSchedule(client),
                            setup.random().fork((isInFinalReads ? "last contacts " : "contacts ") + client),
                            getContext().getSelf())));
            getContext().watch(child);
            mainClients.add(child);
        }
    }

    private boolean hasClients() {
        return !mainClients.isEmpty() || !sideClients.isEmpty();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Began.class, this::onBegan)
                .onMessage(Ended.class, this::onEnded)
                .onMessage(Completed.class, completed -> onCompleted(completed.request()))
                .onMessage(Disconnected.class, this::onDisconnected)
                .onMessageEquals(Count.INSTANCE, this::onCount)
                .onMessageEquals(Resume.INSTANCE, this::onResume)
                .onMessageEquals(Stop.INSTANCE, this::onStop)
                .onMessageEquals(Finish.INSTANCE, this::onFinish)
                .onSignal(ChildFailed.class, failed -> {
                    throw new IllegalStateException("a client failed", failed.cause());
                })
                .onSignal(Terminated.class, ended -> onClientEnded(ended.getRef()))
                .build();
    }

    private Behavior<Command> onBegan(Began began) {
        setup.handle().began(began.attempt());
        setup.observer().began(began.attempt());
        return this;
    }

    private Behavior<Command> onEnded(Ended ended) {
        setup.handle().ended(ended.attempt());
        setup.observer().ended(ended.attempt(), ended.view());
        return this;
    }

    private Behavior<Command> onDisconnected(Disconnected closed) {
        mainClients.forEach(client -> client.tell(new WorkloadClient.Disconnected(closed.node())));
        sideClients.forEach(client -> client.tell(new SideClients.Disconnected(closed.node())));
        return this;
    }

    private Behavior<Command> onCompleted(MeasuredRequest request) {
        setup.handle().completed(request, isInFinalReads);
        if (!isInFinalReads) {
            uncountedRequests.add(request);
        }
        if (!isStopping) {
            setup.handle()
                    .sampling()
                    .flatMap(sampling -> sampling.onCompleted(request))
                    .ifPresent(this::pause);
        }
        return this;
    }

    private void pause(Duration length) {
        mainClients.forEach(client -> client.tell(WorkloadClient.Sampling.PAUSE));
        timers.startSingleTimer(Resume.INSTANCE, length);
    }

    private Behavior<Command> onResume() {
        setup.handle().sampling().filter(RequestSampling::isPaused).ifPresent(sampling -> {
            uncountedRequests.addAll(setup.handle().estimate());
            sampling.beginBurst();
            timers.cancel(Resume.INSTANCE);
            countAtNextMultipleOf(COUNTING);
            mainClients.forEach(client -> client.tell(WorkloadClient.Sampling.RESUME));
        });
        return this;
    }

    private Behavior<Command> onCount() {
        uncountedRequests.addAll(setup.handle().estimate());
        if (!uncountedRequests.isEmpty()) {
            setup.handle().onEvent(new Counted(now().minus(countedAt), List.copyOf(uncountedRequests)));
        }
        uncountedRequests.clear();
        countedAt = now();
        if (setup.handle().sampling().filter(RequestSampling::isPaused).isPresent()) {
            long merged = Long.highestOneBit(countedAt.dividedBy(COUNTING) / INTERVALS_PER_RUN);
            countAtNextMultipleOf(COUNTING.multipliedBy(Math.max(1, 2 * merged)));
        }
        return this;
    }

    private void countAtNextMultipleOf(Duration interval) {
        var delay = interval.minusNanos(now().toNanos() % interval.toNanos());
        timers.startTimerWithFixedDelay(Count.INSTANCE, Count.INSTANCE, delay, COUNTING);
    }

    private Behavior<Command> onFinish() {
        if (isFinishing) {
            return this;
        }
        isFinishing = true;
        stopClients();
        return hasClients() ? this : advanceFinalReads();
    }

    private Behavior<Command> onStop() {
        stopClients();
        return hasClients() ? this : notifyStopped();
    }

    private void stopClients() {
        if (!isStopping) {
            isStopping = true;
            onResume();
            mainClients.forEach(client -> client.tell(WorkloadClient.Finish.INSTANCE));
            sideClients.forEach(client -> client.tell(SideClients.Finish.INSTANCE));
        }
    }

    private void startSideClients(SideWorkload work) {
        var child = getContext()
                .spawnAnonymous(SideClients.create(setup, work, getContext().getSelf()));
        getContext().watch(child);
        sideClients.add(child);
    }

    private Behavior<Command> notifyStopped() {
        setup.handle().onEvent(Stopped.INSTANCE);
        return this;
    }

    private Behavior<Command> onClientEnded(ActorRef<?> client) {
        mainClients.removeIf(client::equals);
        sideClients.removeIf(client::equals);
        if (hasClients()) {
            return this;
        }
        if (isFinishing) {
            return advanceFinalReads();
        }
        return isStopping ? notifyStopped() : this;
    }

    /** Starts the final reads once all clients have stopped, or reports that those reads have finished. */
    private Behavior<Command> advanceFinalReads() {
        if (isInFinalReads) {
            onCount();
            timers.cancel(Count.INSTANCE);
            setup.handle().onEvent(Finished.INSTANCE);
        } else {
            startFinalReads();
        }
        return this;
    }

    private void startFinalReads() {
        isInFinalReads = true;
        int clients = setup.workload().clients();
        long firstNumber = setup.workload().requests() + 1;

        // If the workload has scans, every second key is read as the range from its predecessor.
        boolean hasScans = setup.workload().mix().scans() > 0;
        var predecessors = table.keysBefore();
        IntFunction<OptionalInt> rangeStart =
                key -> hasScans && key % 2 == 1 ? OptionalInt.of(predecessors.get(key)) : OptionalInt.empty();
        startMainClients(client -> new FinalReads(firstNumber, table.keys().size(), client - 1, clients, rangeStart));
    }
}
