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
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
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
 * No request is retried, because not all are idempotent.
 */
final class SideClients extends AbstractBehavior<SideClients.Command> {
    sealed interface Command {}

    /** Stops the clients once the requests that have arrived have ended. */
    enum Finish implements Command {
        INSTANCE
    }

    /** Tolerates lost writes to the keys until their replicas agree again. */
    record TolerateLoss(List<Key> keys, String reason) implements Command {}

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
            SideWorkload.Ask ask,
            Contact contact,
            ActorRef<RequestListener.Outcome> replyTo,
            RequestObserver.Pending pending) {}

    /** A request, which may have several pages, with the time at which its first page was sent. */
    private record Active(int client, RequestType type, Duration arrival, Duration began) {}

    private final TimerScheduler<Command> timers;
    private final Clients.Setup setup;
    private final SideWorkload work;
    private final Randomness random;
    private final ActorRef<Clients.Command> counter;
    private final Clock clock;
    private final SortedMap<Integer, Open> open = new TreeMap<>();
    private final ToleratedAnomalies tolerated;
    private final List<ArrivalSchedule> schedules = new ArrayList<>();

    private SideClients(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Clients.Setup setup,
            SideWorkload work,
            Randomness random,
            ActorRef<Clients.Command> counter) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.work = work;
        this.random = random;
        this.counter = counter;
        this.tolerated = new ToleratedAnomalies(setup.replication());
        this.clock = Clock.of(context.getSystem());
        double rate = setup.workload().rate() * work.share();
        for (int client = 1; client <= work.clients(); client++) {
            schedules.add(
                    rate == 0
                            ? new ArrivalSchedule(
                                    Workload.Arrivals.CLOSED, 0.5, random.fork("arrivals " + client), now())
                            : new ArrivalSchedule(
                                    setup.workload().arrivals(),
                                    work.clients() / rate,
                                    random.fork("arrivals " + client),
                                    now()));
            timers.startSingleTimer(client, new Arrived(client), Duration.ZERO);
        }
    }

    static Behavior<Command> create(
            Clients.Setup setup, SideWorkload work, Randomness random, ActorRef<Clients.Command> counter) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SideClients(context, timers, setup, work, random, counter)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Arrived.class, arrived -> startDue(arrived.client()))
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(TimedOut.class, this::onTimedOut)
                .onMessage(TolerateLoss.class, forget -> {
                    forget.keys().forEach(key -> tolerated.tolerateLoss(key, forget.reason()));
                    return this;
                })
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
            var active = new Active(client, work.nextType(), schedule.take(), now());
            var deadline = active.arrival().plus(setup.workload().timeout());
            var contacts = setup.homeContacts();
            if (deadline.compareTo(now()) <= 0) {
                complete(active, Optional.empty(), deadline, MeasuredRequest.CLIENT_TIMEOUT);
            } else if (contacts.isEmpty()) {
                complete(active, Optional.empty(), now(), MeasuredRequest.NO_COORDINATOR);
            } else {
                endExemptions();
                var contact = random.pick(contacts);
                return ask(active, contact, work.next(active.type(), client, contact.node(), now()));
            }
        }
        schedule.next().ifPresent(next -> timers.startSingleTimer(client, new Arrived(client), next.minus(now())));
        return stopIfDone();
    }

    private void endExemptions() {
        for (var key : tolerated.exemptKeys()) {
            setup.agreed().apply(key).ifPresent(held -> {
                var reason = tolerated.end(key, now());
                work.resume(held, now()).ifPresent(violation -> report(violation, reason));
            });
        }
    }

    private void report(SideWorkload.Violation violation, String toleranceReason) {
        var anomaly = new Anomaly(
                violation.kind(), now(), Clients.name(violation.key()), violation.sentence(), toleranceReason);
        setup.watcher().tell(new Clients.AnomalyDetected(anomaly));
    }

    private Behavior<Command> ask(Active active, Contact contact, SideWorkload.Ask ask) {
        int client = active.client();
        var self = getContext().getSelf();
        ActorRef<RequestListener.Outcome> replyTo = getContext().spawnAnonymous(Behaviors.receive((own, outcome) -> {
            self.tell(new Answered(client, own.getSelf(), outcome));
            return Behaviors.same();
        }));
        var command = ask.request().apply(replyTo);
        open.put(
                client,
                new Open(active, ask, contact, replyTo, setup.observer().onRequest(contact.node(), command, false)));
        contact.actor().tell(command);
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
        if (step instanceof SideWorkload.Violation violation) {
            var began = request.active().began();
            boolean isInvented = violation.kind() == Anomaly.Kind.NOT_WRITTEN;
            report(violation, isInvented ? "" : tolerated.of(violation.key(), request.contact(), began));
        }
        return proceed(request, Optional.of(answered.outcome()), step);
    }

    private Behavior<Command> onTimedOut(TimedOut late) {
        return proceed(
                Objects.requireNonNull(open.get(late.client())), Optional.empty(), SideWorkload.Consistent.INSTANCE);
    }

    /** Continues with the request's next page, or with the client's next request. */
    private Behavior<Command> proceed(Open request, Optional<RequestListener.Outcome> outcome, SideWorkload.Step step) {
        var active = request.active();
        open.remove(active.client());
        timers.cancel(active.client());
        request.pending().onEnd(outcome);
        getContext().stop(request.replyTo());
        tolerated.recordCoordinator(request.contact());
        if (step instanceof SideWorkload.Ask next) {
            return ask(active, request.contact(), next);
        }
        complete(active, Optional.of(request.contact()), now(), MeasuredRequest.errorOf(outcome));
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
                0,
                error,
                Optional.empty());
        schedules.get(active.client() - 1).completed(measured);
        counter.tell(new Clients.Completed(measured));
    }

    private Duration now() {
        return clock.now().minus(setup.begin());
    }
}
