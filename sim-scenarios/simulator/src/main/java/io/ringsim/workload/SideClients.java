package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Key;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.ClientSession.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The actor that runs the clients of one {@link SideWorkload}. The checks need each client's requests in sequence, so
 * a request that arrives while its client is busy waits, for at most the timeout. The wait counts towards its latency.
 * Each retry is obtained from the {@link SideWorkload} as a new request, so that its model of the data sees every attempt.
 *
 * <p>Clients are numbered from 1. Each client has one timer, whose key is the client's number. The timer signals either
 * the next arrival or the timeout of the open request.
 */
final class SideClients extends AbstractBehavior<SideClients.Command> {
    /** The mean pause between a client's requests if the workload has no rate. */
    private static final double CLOSED_LOOP_PAUSE_SECONDS = 0.5;

    sealed interface Command {}

    /** Ends the open requests to a node whose connection has closed. */
    record Disconnected(NodeId node) implements Command {}

    /** Stops the clients once the requests that have arrived have ended. */
    enum Finish implements Command {
        INSTANCE
    }

    private record Arrived(int client) implements Command {}

    private record TimedOut(int client) implements Command {}

    private record Answered(int client, ActorRef<?> replyTo, RequestListener.Outcome outcome) implements Command {}

    /**
     * A request that is waiting for its response.
     *
     * @param replyTo a reply actor for this request only, so that a late response is not mistaken for that of the next
     *     request
     */
    private record OpenRequest(
            ActiveRequest active,
            Key key,
            SideWorkload.Ask ask,
            Route route,
            ActorRef<RequestListener.Outcome> replyTo,
            RequestObserver.Pending pending) {}

    /** A request without a final outcome. It may span several attempts and pages, each an {@link OpenRequest}. */
    private record ActiveRequest(int client, RequestType type, Duration arrival, int retries) {}

    private final TimerScheduler<Command> timers;
    private final Clients.Setup setup;
    private final SideWorkload sideWorkload;
    private final ClientSession session;
    private final ActorRef<Clients.Command> parent;
    private final Clock clock;
    private final SortedMap<Integer, OpenRequest> openRequests = new TreeMap<>();
    private final List<ArrivalSchedule> schedules = new ArrayList<>();

    private SideClients(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Clients.Setup setup,
            SideWorkload sideWorkload,
            ActorRef<Clients.Command> parent) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.sideWorkload = sideWorkload;
        var random = sideWorkload.random();
        this.session = new ClientSession(setup, /* isForFinalReads= */ false, random);
        this.parent = parent;
        this.clock = Clock.of(context.getSystem());

        for (int client = 1; client <= sideWorkload.clients(); client++) {
            schedules.add(newSchedule(client, random.fork("arrivals " + client)));
            timers.startSingleTimer(client, new Arrived(client), Duration.ZERO);
        }
    }

    private ArrivalSchedule newSchedule(int client, Randomness random) {
        var workload = setup.workload();
        double rate = workload.rate().peak() * sideWorkload.share();
        if (rate == 0) {
            return ArrivalSchedule.closedLoop(CLOSED_LOOP_PAUSE_SECONDS, random, now());
        }
        int divisor = setup.running().datacenters().rateDivisor(client, sideWorkload.clients());
        return new ArrivalSchedule(workload.arrivals(), workload.rate(), divisor / rate, random, now());
    }

    static Behavior<Command> create(Clients.Setup setup, SideWorkload sideWorkload, ActorRef<Clients.Command> parent) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SideClients(context, timers, setup, sideWorkload, parent)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Arrived.class, arrived -> startDueRequest(arrived.client()))
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(TimedOut.class, this::onTimedOut)
                .onMessage(Disconnected.class, closed -> onDisconnected(closed.node()))
                .onMessageEquals(Finish.INSTANCE, this::onFinish)
                .build();
    }

    private Behavior<Command> onFinish() {
        schedules.forEach(schedule -> schedule.endAt(now()));
        return stopIfDone();
    }

    private Behavior<Command> stopIfDone() {
        return openRequests.isEmpty() && schedules.stream().allMatch(ArrivalSchedule::hasEnded)
                ? Behaviors.stopped()
                : this;
    }

    /**
     * Sends the next request of an idle client, or waits for its arrival. Requests that have waited past their deadline,
     * or for which there is no coordinator, fail without being sent.
     */
    private Behavior<Command> startDueRequest(int client) {
        var schedule = scheduleOf(client);
        while (schedule.isDue(now())) {
            var active = new ActiveRequest(client, sideWorkload.nextType(), schedule.take(), /* retries= */ 0);
            setup.running().onRequestArrived(active.arrival());
            var deadline = active.arrival().plus(setup.workload().timeout());
            var router = session.newRouter(client);
            var key = sideWorkload.nextKey();
            var route = router.apply(Optional.of(key));
            if (deadline.compareTo(now()) <= 0) {
                complete(active, Optional.empty(), deadline, MeasuredRequest.CLIENT_TIMEOUT);
            } else if (route.isEmpty()) {
                complete(active, Optional.empty(), now(), MeasuredRequest.NO_COORDINATOR);
            } else {
                return beginAttempt(active, key, route.get());
            }
        }
        schedule.next().ifPresent(next -> timers.startSingleTimer(client, new Arrived(client), next.minus(now())));
        return stopIfDone();
    }

    private Behavior<Command> beginAttempt(ActiveRequest active, Key key, Route route) {
        var node = route.coordinator().node();
        return send(active, key, route, sideWorkload.next(active.type(), key, active.client(), node, now()));
    }

    private Behavior<Command> send(ActiveRequest active, Key key, Route route, SideWorkload.Ask ask) {
        var contact = route.coordinator();
        int client = active.client();
        var self = getContext().getSelf();
        ActorRef<RequestListener.Outcome> replyTo = getContext()
                .spawnAnonymous(Behaviors.receive((replyContext, outcome) -> {
                    self.tell(new Answered(client, replyContext.getSelf(), outcome));
                    return Behaviors.same();
                }));

        var pending = ask.request().send(setup, contact, replyTo);
        openRequests.put(client, new OpenRequest(active, key, ask, route, replyTo, pending));
        session.incrementInFlight(route);
        timers.startSingleTimer(client, new TimedOut(client), setup.workload().timeout());
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        int client = answered.client();
        var request = openRequests.get(client);
        if (request == null || !request.replyTo().equals(answered.replyTo())) {
            return this;
        }
        boolean isSuccess = answered.outcome().result() == RequestListener.Result.OK;
        var step = (isSuccess ? request.ask().then() : request.ask().onFailure()).apply(answered.outcome());
        endOpenRequest(request, Optional.of(answered.outcome()));
        return step instanceof SideWorkload.Ask nextPage
                ? send(request.active(), request.key(), request.route(), nextPage)
                : retryOrComplete(request, answered.outcome());
    }

    private Behavior<Command> onTimedOut(TimedOut timeout) {
        var request = Objects.requireNonNull(openRequests.get(timeout.client()));
        endOpenRequest(request, Optional.empty());
        complete(request.active(), Optional.of(request.route().coordinator()), now(), MeasuredRequest.CLIENT_TIMEOUT);
        return startDueRequest(timeout.client());
    }

    private Behavior<Command> onDisconnected(NodeId node) {
        for (var request : List.copyOf(openRequests.values())) {
            if (request.route().coordinator().node().equals(node)) {
                endOpenRequest(request, Optional.empty());
                retryOrComplete(request, TransportFailure.CLOSED);
            }
        }
        return stopIfDone();
    }

    private void endOpenRequest(OpenRequest request, Optional<RequestListener.Outcome> response) {
        openRequests.remove(request.active().client());
        timers.cancel(request.active().client());
        request.pending().onEnd(response);
        getContext().stop(request.replyTo());
        session.decrementInFlight(request.route());
    }

    private Behavior<Command> retryOrComplete(OpenRequest request, RequestListener.Outcome outcome) {
        var active = request.active();
        var retry = session.retry(request.route(), outcome, active.type());
        if (retry.isPresent()) {
            var retried = new ActiveRequest(active.client(), active.type(), active.arrival(), active.retries() + 1);
            return beginAttempt(retried, request.key(), retry.get());
        }
        complete(active, Optional.of(request.route().coordinator()), now(), MeasuredRequest.errorOf(outcome));
        return startDueRequest(active.client());
    }

    private void complete(ActiveRequest active, Optional<Contact> coordinator, Duration ended, String error) {
        var measured = new MeasuredRequest(
                setup.workload().name(),
                active.type(),
                SideWorkload.levelOf(active.type()),
                setup.datacenterOf(active.client(), coordinator),
                active.arrival(),
                ended,
                active.retries(),
                error,
                /* content= */ Optional.empty(),
                /* staleness= */ Optional.empty(),
                /* canMissData= */ false,
                /* standsFor= */ 0);
        scheduleOf(active.client()).onCompleted(measured);
        parent.tell(new Clients.Completed(measured));
    }

    private ArrivalSchedule scheduleOf(int client) {
        return schedules.get(client - 1);
    }

    private Duration now() {
        return clock.now().minus(setup.timeOrigin());
    }
}
