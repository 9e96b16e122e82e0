package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.Attempt.Open;
import io.ringsim.workload.ClientSession.Route;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * A client actor. It sends each request of its schedule to the coordinators that its {@link ClientSession} chooses.
 *
 * <p>Each open request has a child actor that acts as a connection. After a timeout that actor is not reused, so
 * that a late response is not mistaken for another one. Requests beyond the limit of open requests wait, and fail if
 * they cannot be sent within the timeout.
 *
 * <p>Requests are retried on two levels. The driver retries at once, as its {@link QueryPlan} allows. When the driver
 * gives up, the application may send the request again after a backoff, as its {@link RequestSource} decides.
 */
final class WorkloadClient extends AbstractBehavior<WorkloadClient.Command> {
    // The limits on the number and the total value size of a workload's open requests. They bound the memory of a
    // saturated ring, and are divided evenly among the clients.
    private static final int OPEN_MAX = 10_000;
    private static final int OPEN_BYTES_MAX = 32 << 20;

    /**
     * The settings and collaborators of a client.
     *
     * @param parent the actor that is notified of every request and response
     */
    record Setup(
            int number,
            Clients.Setup shared,
            RequestSource requests,
            ArrivalSchedule schedule,
            Randomness random,
            ActorRef<Clients.Command> parent) {}

    sealed interface Command {}

    /** Ends the open requests to a node whose connection has closed. */
    record Disconnected(NodeId node) implements Command {}

    /** Stops the client once the requests that have arrived have ended. */
    enum Finish implements Command {
        INSTANCE
    }

    /** Starts or ends a pause of the {@link RequestSampling}. */
    enum Sampling implements Command {
        PAUSE,
        RESUME
    }

    private enum Arrived implements Command {
        INSTANCE
    }

    private record Retry(long request) implements Command {}

    private record TimedOut(int connection) implements Command {}

    private record Answered(int connection, RequestListener.Outcome outcome) implements Command {}

    private record Connection(int number, ActorRef<RequestListener.Outcome> replyTo) {}

    /**
     * A request that has no final outcome yet.
     *
     * @param retries the number of attempts after the first
     * @param failures how often the driver has given up on the request
     */
    private record ActiveRequest(WorkloadRequest request, Duration arrival, int retries, int failures) {}

    /**
     * A message to a coordinator that is waiting for its response.
     *
     * @param attempts the attempt, followed by those for the other writes of its batch
     */
    private record SentRequest(
            ActiveRequest active,
            List<Attempt> attempts,
            Route route,
            Connection connection,
            RequestObserver.Pending pending) {}

    private final Setup setup;
    private final Workload workload;
    private final TableRequests table;
    private final ArrivalSchedule schedule;
    private final ClientSession session;
    private final Staleness staleness;
    private final Clock clock;
    private final TimerScheduler<Command> timers;
    private final int maxOpenRequests;
    private final ArrayDeque<Connection> idleConnections = new ArrayDeque<>();
    /** The requests that are waiting for a response, by connection number. */
    private final Map<Integer, SentRequest> sentRequests = new TreeMap<>();
    /** The requests that have timed out, by connection. As in the driver, they count as in flight until a response. */
    private final Map<Integer, SentRequest> orphans = new TreeMap<>();

    /** The requests that the application will send again after the backoff, by request number. */
    private final Map<Long, ActiveRequest> pendingRetries = new TreeMap<>();

    private int connectionCount;

    private WorkloadClient(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.workload = setup.shared().workload();
        this.table = setup.shared().table();
        this.schedule = setup.schedule();
        this.session = new ClientSession(setup.shared(), isForFinalReads(), setup.random());
        this.staleness = setup.shared().running().staleness();
        this.clock = Clock.of(context.getSystem());
        this.timers = timers;
        this.maxOpenRequests =
                Math.max(1, Math.min(OPEN_MAX, OPEN_BYTES_MAX / workload.valueBytes()) / workload.clients());
        timers.startSingleTimer(Arrived.INSTANCE, Duration.ZERO);
    }

    static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new WorkloadClient(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Arrived.INSTANCE, this::startDueRequests)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(TimedOut.class, this::onTimedOut)
                .onMessage(Disconnected.class, closed -> onDisconnected(closed.node()))
                .onMessage(Retry.class, this::onRetry)
                .onMessage(Sampling.class, this::onSampling)
                .onMessageEquals(Finish.INSTANCE, this::onFinish)
                .build();
    }

    private Duration now() {
        return clock.now().minus(setup.shared().timeOrigin());
    }

    private boolean isForFinalReads() {
        return setup.requests() instanceof FinalReads;
    }

    /**
     * Starts the requests that have arrived, as far as the limit allows, and sets the timer for the next arrival. Stops
     * the actor if the schedule has ended and no request is open.
     */
    private Behavior<Command> startDueRequests() {
        var now = now();
        failOverdueRequests(now);
        while (schedule.isDue(now) && sentRequests.size() + pendingRetries.size() < maxOpenRequests) {
            startNextRequest();
        }
        if (!schedule.isDue(now) && !timers.isTimerActive(Arrived.INSTANCE)) {
            schedule.next().ifPresent(next -> timers.startSingleTimer(Arrived.INSTANCE, next.minus(now)));
        }

        boolean hasOpenRequests = !sentRequests.isEmpty() || !pendingRetries.isEmpty();
        return schedule.hasEnded() && !hasOpenRequests ? Behaviors.stopped() : this;
    }

    /** Fails the requests that could not be sent within the timeout. */
    private void failOverdueRequests(Duration now) {
        while (schedule.isDue(now.minus(workload.timeout()))) {
            takeRequest(key -> Duration.ZERO).ifPresent(overdue -> {
                var deadline = overdue.arrival().plus(workload.timeout());
                complete(overdue, Optional.empty(), deadline, MeasuredRequest.CLIENT_TIMEOUT, Optional.empty());
            });
        }
    }

    private void startNextRequest() {
        var router = session.newRouter(setup.number());
        IntFunction<Duration> clockAhead =
                key -> router.apply(Optional.of(table.keys().get(key)))
                        .map(route -> route.coordinator().clockAhead())
                        .orElse(Duration.ZERO);
        takeRequest(clockAhead)
                .ifPresent(active -> sendAttempt(active, router.apply(table.routingKey(active.request()))));
    }

    /** Removes the next arrival from the schedule, and returns its request. Ends the schedule if there are no more. */
    private Optional<ActiveRequest> takeRequest(IntFunction<Duration> clockAhead) {
        var arrival = schedule.take();
        var request = setup.requests().next(clockAhead);
        if (request.isEmpty()) {
            schedule.endAt(arrival);
            return Optional.empty();
        }
        setup.shared().running().onRequestArrived(arrival);
        staleness.onIssued(request.get(), now());
        return Optional.of(new ActiveRequest(request.get(), arrival, /* retries= */ 0, /* failures= */ 0));
    }

    private void sendAttempt(ActiveRequest active, Optional<Route> maybeRoute) {
        if (maybeRoute.isEmpty()) {
            retryOrComplete(active, Optional.empty(), MeasuredRequest.NO_COORDINATOR);
            return;
        }
        var route = maybeRoute.get();
        var contact = route.coordinator();
        var attempts = new ArrayList<>(List.of(beginAttempt(setup.number(), active.request(), contact)));
        if (active.request() instanceof WorkloadRequest.Write write) {
            for (var other : write.together()) {
                // Each further write of a batch is recorded under a client number that no real client has.
                attempts.add(beginAttempt(setup.number() + attempts.size() * workload.clients(), other, contact));
            }
        }
        var connection = idleConnections.isEmpty() ? connect() : idleConnections.pop();
        long coordinatorSeconds = clock.instant().plus(contact.clockAhead()).getEpochSecond();
        session.incrementInFlight(route);
        send(
                active,
                attempts,
                route,
                connection,
                table.toCommand(active.request(), connection.replyTo(), coordinatorSeconds));
    }

    private Attempt beginAttempt(int client, WorkloadRequest request, Contact contact) {
        var now = now();
        var attempt = new Attempt(
                client,
                request,
                contact.node(),
                contact.datacenter(),
                table.knownReplicas(request, contact),
                now,
                now,
                Open.INSTANCE);
        staleness.onAttemptBegan(attempt);
        setup.parent().tell(new Clients.Began(attempt));
        return attempt;
    }

    private Connection connect() {
        connectionCount++;
        int number = connectionCount;
        var self = getContext().getSelf();
        return new Connection(number, getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Answered(number, outcome));
            return Behaviors.same();
        })));
    }

    private void send(
            ActiveRequest active, List<Attempt> attempts, Route route, Connection connection, Node.Command command) {
        var contact = route.coordinator();
        var pending = setup.shared().running().observer().onRequest(contact.node(), command, isForFinalReads());
        sentRequests.put(connection.number(), new SentRequest(active, attempts, route, connection, pending));
        contact.actor().tell(command);
        timers.startSingleTimer(new TimedOut(connection.number()), workload.timeout());
    }

    private Behavior<Command> onAnswered(Answered answered) {
        var sentRequest = sentRequests.remove(answered.connection());
        if (sentRequest == null) { // The request has timed out, or its node has been disconnected.
            Optional.ofNullable(orphans.remove(answered.connection())).ifPresent(this::closeConnection);
            return this;
        }
        var outcome = answered.outcome();
        var request = sentRequest.active().request();
        sentRequest.pending().onEnd(Optional.of(outcome));
        var nextPage = table.nextPage(request, outcome, sentRequest.connection().replyTo());
        if (nextPage.isPresent()) {
            send(
                    sentRequest.active(),
                    sentRequest.attempts(),
                    withCurrentView(sentRequest.route()),
                    sentRequest.connection(),
                    nextPage.get());
            return this;
        }

        timers.cancel(new TimedOut(answered.connection()));
        idleConnections.push(sentRequest.connection());
        session.decrementInFlight(sentRequest.route());
        onOutcome(sentRequest, outcome);
        return startDueRequests();
    }

    /** Updates the route for another page, which is read from the replicas in the coordinator's ring view at that time. */
    private Route withCurrentView(Route route) {
        var coordinator = setup.shared().running().contacts().stream()
                .filter(contact -> contact.actor().equals(route.coordinator().actor()))
                .findFirst()
                .orElse(route.coordinator());
        return new Route(coordinator, route.plan());
    }

    private Behavior<Command> onTimedOut(TimedOut timeout) {
        var sentRequest = Objects.requireNonNull(sentRequests.remove(timeout.connection()));
        sentRequest.pending().onEnd(Optional.empty());
        orphans.put(timeout.connection(), sentRequest);
        endAttempts(sentRequest, Attempt.ClientTimeout.INSTANCE);
        retryOrComplete(
                sentRequest.active(), Optional.of(sentRequest.route().coordinator()), MeasuredRequest.CLIENT_TIMEOUT);
        return startDueRequests();
    }

    private Behavior<Command> onDisconnected(NodeId node) {
        removeRequestsTo(orphans, node).forEach(this::closeConnection);
        for (var sentRequest : removeRequestsTo(sentRequests, node)) {
            timers.cancel(new TimedOut(sentRequest.connection().number()));
            sentRequest.pending().onEnd(Optional.empty());
            closeConnection(sentRequest);
            onOutcome(sentRequest, TransportFailure.CLOSED);
        }
        return startDueRequests();
    }

    private static List<SentRequest> removeRequestsTo(Map<Integer, SentRequest> requests, NodeId coordinator) {
        var removed = requests.values().stream()
                .filter(sentRequest -> sentRequest.route().coordinator().node().equals(coordinator))
                .toList();
        removed.forEach(sentRequest -> requests.remove(sentRequest.connection().number()));
        return removed;
    }

    private void closeConnection(SentRequest sentRequest) {
        session.decrementInFlight(sentRequest.route());
        getContext().stop(sentRequest.connection().replyTo());
    }

    /** Ends the attempts of a request. Then retries the request in the driver or the application, or completes it. */
    private void onOutcome(SentRequest sentRequest, RequestListener.Outcome outcome) {
        var active = sentRequest.active();
        var request = active.request();
        var result = table.toResult(request, outcome, clock.instant().getEpochSecond());
        endAttempts(sentRequest, result);

        var retry = session.retry(sentRequest.route(), outcome, RequestType.of(request));
        if (retry.isPresent()) {
            sendAttempt(new ActiveRequest(request, active.arrival(), active.retries() + 1, active.failures()), retry);
        } else if (result.isSuccess()) {
            var success = Optional.of(sentRequest.attempts().get(0).withResult(now(), result));
            complete(active, Optional.of(sentRequest.route().coordinator()), now(), /* error= */ "", success);
        } else {
            retryOrComplete(active, Optional.of(sentRequest.route().coordinator()), MeasuredRequest.errorOf(outcome));
        }
    }

    private void endAttempts(SentRequest sentRequest, Attempt.Result result) {
        var view = sentRequest.route().coordinator().view();
        for (var attempt : sentRequest.attempts()) {
            var ended = attempt.withResult(now(), result);
            staleness.onAttemptEnded(ended);
            setup.parent().tell(new Clients.Ended(ended, view));
        }
    }

    /** Completes a request that has failed in the driver, unless the application sends it again. */
    private void retryOrComplete(ActiveRequest active, Optional<Contact> coordinator, String error) {
        int failures = active.failures() + 1;
        var retry = setup.requests().retry(active.request(), failures);
        if (retry.isPresent()) {
            pendingRetries.put(
                    retry.get().number(),
                    new ActiveRequest(retry.get(), active.arrival(), active.retries() + 1, failures));
            timers.startSingleTimer(new Retry(retry.get().number()), ArrivalSchedule.BACKOFF);
        } else {
            complete(active, coordinator, now(), error, Optional.empty());
        }
    }

    private Behavior<Command> onRetry(Retry retry) {
        var active = Objects.requireNonNull(pendingRetries.remove(retry.request()));
        sendAttempt(active, session.newRouter(setup.number()).apply(table.routingKey(active.request())));
        return startDueRequests();
    }

    private void complete(
            ActiveRequest active,
            Optional<Contact> coordinator,
            Duration ended,
            String error,
            Optional<Attempt> success) {
        var request = active.request();
        var measured = new MeasuredRequest(
                workload.name(),
                RequestType.of(request),
                request.level(),
                setup.shared().datacenterOf(setup.number(), coordinator),
                active.arrival(),
                ended,
                active.retries(),
                error,
                Optional.of(request),
                success.flatMap(attempt -> staleness.measure(attempt, attempt.result())),
                success.filter(this::canMissData).isPresent(),
                /* standsFor= */ 0);
        schedule.onCompleted(measured);
        setup.parent().tell(new Clients.Completed(measured));
    }

    private boolean canMissData(Attempt attempt) {
        // A range read also gets responses from the replicas of other keys.
        var replicas =
                attempt.replicas().stream().filter(attempt::wasKnownReplica).toList();
        return attempt.result() instanceof Attempt.Found
                && setup.shared().running().canMissData(attempt.request().key(), replicas);
    }

    private Behavior<Command> onSampling(Sampling command) {
        if (command == Sampling.PAUSE) {
            schedule.pause();
        } else {
            schedule.resume(now());
        }
        return startDueRequests();
    }

    private Behavior<Command> onFinish() {
        schedule.endAt(now());
        return startDueRequests();
    }
}
