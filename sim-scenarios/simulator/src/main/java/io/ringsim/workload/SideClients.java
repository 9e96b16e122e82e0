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
 * A retry is a new request to the {@link SideWorkload}, whose model thus sees every attempt.
 */
final class SideClients extends AbstractBehavior<SideClients.Command> {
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
    private record Open(
            Active active,
            Key key,
            SideWorkload.Ask ask,
            Route route,
            ActorRef<RequestListener.Outcome> replyTo,
            RequestObserver.Pending pending) {}

    /** A request, which may have several pages. */
    private record Active(int client, RequestType type, Duration arrival, int retries) {}

    private final TimerScheduler<Command> timers;
    private final Clients.Setup setup;
    private final SideWorkload work;
    private final ClientSession session;
    private final ActorRef<Clients.Command> counter;
    private final Clock clock;
    private final SortedMap<Integer, Open> open = new TreeMap<>();
    private final List<ArrivalSchedule> schedules = new ArrayList<>();

    private SideClients(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Clients.Setup setup,
            SideWorkload work,
            ActorRef<Clients.Command> counter) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.work = work;
        var random = work.random();
        this.session = new ClientSession(setup, false, random);
        this.counter = counter;
        this.clock = Clock.of(context.getSystem());
        double rate = setup.workload().rate().peak() * work.share();
        for (int client = 1; client <= work.clients(); client++) {
            schedules.add(
                    rate == 0
                            ? new ArrivalSchedule(0.5, random.fork("arrivals " + client), now())
                            : new ArrivalSchedule(
                                    setup.workload().arrivals(),
                                    setup.workload().rate(),
                                    work.clients() / rate,
                                    random.fork("arrivals " + client),
                                    now()));
            timers.startSingleTimer(client, new Arrived(client), Duration.ZERO);
        }
    }

    static Behavior<Command> create(Clients.Setup setup, SideWorkload work, ActorRef<Clients.Command> counter) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new SideClients(context, timers, setup, work, counter)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Arrived.class, arrived -> startDue(arrived.client()))
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(TimedOut.class, this::onTimedOut)
                .onMessage(Disconnected.class, closed -> onDisconnected(closed.node()))
                .onMessageEquals(Finish.INSTANCE, () -> {
                    schedules.forEach(schedule -> schedule.endAt(now()));
                    return stopIfDone();
                })
                .build();
    }

    private Behavior<Command> stopIfDone() {
        return open.isEmpty() && schedules.stream().allMatch(ArrivalSchedule::isOver) ? Behaviors.stopped() : this;
    }

    /** Sends the next request of an idle client, or waits for its arrival. */
    private Behavior<Command> startDue(int client) {
        var schedule = schedules.get(client - 1);
        while (schedule.isDue(now())) {
            var active = new Active(client, work.nextType(), schedule.take(), 0);
            var deadline = active.arrival().plus(setup.workload().timeout());
            var router = session.router();
            var key = work.nextKey();
            var route = router.apply(Optional.of(key));
            if (deadline.compareTo(now()) <= 0) {
                complete(active, Optional.empty(), deadline, MeasuredRequest.CLIENT_TIMEOUT);
            } else if (route.isEmpty()) {
                complete(active, Optional.empty(), now(), MeasuredRequest.NO_COORDINATOR);
            } else {
                return attempt(active, key, route.get());
            }
        }
        schedule.next().ifPresent(next -> timers.startSingleTimer(client, new Arrived(client), next.minus(now())));
        return stopIfDone();
    }

    private Behavior<Command> attempt(Active active, Key key, Route route) {
        var node = route.coordinator().node();
        return ask(active, key, route, work.next(active.type(), key, active.client(), node, now()));
    }

    private Behavior<Command> ask(Active active, Key key, Route route, SideWorkload.Ask ask) {
        var contact = route.coordinator();
        int client = active.client();
        var self = getContext().getSelf();
        ActorRef<RequestListener.Outcome> replyTo = getContext()
                .spawnAnonymous(Behaviors.receive((replyContext, outcome) -> {
                    self.tell(new Answered(client, replyContext.getSelf(), outcome));
                    return Behaviors.same();
                }));
        open.put(
                client, new Open(active, key, ask, route, replyTo, ask.request().send(setup, contact, replyTo)));
        session.addInFlight(route, 1);
        timers.startSingleTimer(client, new TimedOut(client), setup.workload().timeout());
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        int client = answered.client();
        var request = open.get(client);
        if (request == null || !request.replyTo().equals(answered.replyTo())) {
            return this;
        }
        boolean isSuccess = answered.outcome().result() == RequestListener.Result.OK;
        var step = (isSuccess ? request.ask().then() : request.ask().onFailure()).apply(answered.outcome());
        close(request, Optional.of(answered.outcome()));
        return step instanceof SideWorkload.Ask nextPage
                ? ask(request.active(), request.key(), request.route(), nextPage)
                : retryOrComplete(request, answered.outcome());
    }

    private Behavior<Command> onTimedOut(TimedOut late) {
        var request = Objects.requireNonNull(open.get(late.client()));
        close(request, Optional.empty());
        complete(request.active(), Optional.of(request.route().coordinator()), now(), MeasuredRequest.CLIENT_TIMEOUT);
        return startDue(late.client());
    }

    private Behavior<Command> onDisconnected(NodeId node) {
        for (var request : List.copyOf(open.values())) {
            if (request.route().coordinator().node().equals(node)) {
                close(request, Optional.empty());
                retryOrComplete(request, TransportFailure.CLOSED);
            }
        }
        return stopIfDone();
    }

    private void close(Open request, Optional<RequestListener.Outcome> response) {
        open.remove(request.active().client());
        timers.cancel(request.active().client());
        request.pending().onEnd(response);
        getContext().stop(request.replyTo());
        session.addInFlight(request.route(), -1);
    }

    private Behavior<Command> retryOrComplete(Open request, RequestListener.Outcome outcome) {
        var active = request.active();
        var retry = session.retry(request.route(), outcome, active.type());
        if (retry.isPresent()) {
            var retried = new Active(active.client(), active.type(), active.arrival(), active.retries() + 1);
            return attempt(retried, request.key(), retry.get());
        }
        complete(active, Optional.of(request.route().coordinator()), now(), MeasuredRequest.errorOf(outcome));
        return startDue(active.client());
    }

    private void complete(Active active, Optional<Contact> coordinator, Duration ended, String error) {
        var measured = new MeasuredRequest(
                setup.workload().name(),
                active.type(),
                SideWorkload.levelOf(active.type()),
                setup.datacenter(coordinator),
                active.arrival(),
                ended,
                active.retries(),
                error,
                Optional.empty(),
                Optional.empty(),
                0);
        schedules.get(active.client() - 1).completed(measured);
        counter.tell(new Clients.Completed(measured));
    }

    private Duration now() {
        return clock.now().minus(setup.begin());
    }
}
