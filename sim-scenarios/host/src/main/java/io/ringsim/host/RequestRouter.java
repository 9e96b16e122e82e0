package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Scheduler;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.data.Amounts;
import io.ringsim.host.GatewayMessage.Execute;
import io.ringsim.host.GatewayMessage.HostStatus;
import io.ringsim.host.GatewayMessage.Reply;
import io.ringsim.host.RingException.Kind;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The client side of a {@link RingGateway}: chooses a host for each request, and buffers requests while there is none. If
 * a host is lost, an idempotent request goes to the next one. Not thread-safe.
 */
final class RequestRouter {
    /**
     * The limit of concurrent requests. Further requests are queued here, so that they do not overload the replicas.
     */
    private static final int IN_FLIGHT_MAX = 256;

    /** The limit of queued requests, which equals the default buffer size of an Akka shard region. */
    private static final int WAITING_MAX = 100_000;

    /** How often an idempotent request is repeated, because a coordinator may not know yet which replicas are up. */
    private static final int RETRIES_MAX = 2;

    /** A request that has not completed yet, and the history of its attempts. */
    private static final class Pending {
        private final RingGateway.Submit request;
        private final Duration deadline;

        private int retries;
        /**
         * Whether a host has rejected the request without starting it. Only the first such rejection is retried at
         * once.
         */
        private boolean wasAbandoned;

        private @Nullable NodeId host;
        /** Why the outcome of an earlier attempt is unknown. */
        private @Nullable String unknownOutcomeReason;

        private Pending(RingGateway.Submit request, Duration deadline) {
            this.request = request;
            this.deadline = deadline;
        }
    }

    private final Clock clock;
    private final Duration timeout;
    private final ExecutionContextExecutor callbacks;
    private final Scheduler scheduler;
    private final NodeId self;
    private final BiConsumer<NodeId, Execute> send;
    private final SortedMap<NodeId, HostStatus> statuses = new TreeMap<>();
    private final Deque<Pending> waiting = new ArrayDeque<>();
    private final Map<Long, Pending> inFlight = new LinkedHashMap<>();
    /** The requests whose retry is delayed until the next tick. */
    private final List<Pending> delayedRetries = new ArrayList<>();

    private List<NodeId> preferredHosts = List.of();
    private String cluster;
    private String datacenter;
    private String role;
    private boolean wasReady;
    private long lastId;

    RequestRouter(ActorSystem<?> system, Duration timeout, NodeId self, BiConsumer<NodeId, Execute> send) {
        this.clock = Clock.of(system);
        this.timeout = timeout;
        this.callbacks = system.executionContext();
        this.scheduler = system.scheduler();
        this.self = self;
        this.send = send;
        this.cluster = system.settings().config().getString("ringsim.host.cluster-name");
        this.role = system.settings().config().getString("ringsim.host.role");
        this.datacenter = system.settings().config().getString("ringsim.host.datacenter");
    }

    void configure(HostSettings settings) {
        cluster = settings.ring().cluster();
        role = settings.role().orElse("");
        datacenter = settings.location().datacenter();
        chooseHostsAndDispatch();
    }

    void update(NodeId host, HostStatus status) {
        statuses.put(host, status);
        chooseHostsAndDispatch();
    }

    void onHostLost(NodeId host, String reason) {
        statuses.remove(host);
        remove(inFlight.values(), pending -> host.equals(pending.host))
                .forEach(pending -> retryIfIdempotent(pending, reason));
        chooseHostsAndDispatch();
    }

    /**
     * Chooses the hosts that receive requests, and sends them the queued requests. Prefers the local datacenter, then
     * ready hosts, then this member's own host.
     */
    private void chooseHostsAndDispatch() {
        var serving = statuses.keySet().stream()
                .filter(host ->
                        statusOf(host).isServing() && statusOf(host).cluster().equals(cluster))
                .toList();
        var local = prefer(serving, this::isInLocalDatacenter);
        var ready = prefer(local, host -> statusOf(host).notReady().isEmpty());
        preferredHosts = prefer(ready, self::equals);
        wasReady |= status().notReady().isEmpty();
        dispatch();
    }

    /** Returns the hosts that meet a condition, or all of them if none does. */
    private static List<NodeId> prefer(List<NodeId> hosts, Predicate<NodeId> isBetter) {
        var better = hosts.stream().filter(isBetter).toList();
        return better.isEmpty() ? hosts : better;
    }

    private HostStatus statusOf(NodeId host) {
        return Objects.requireNonNull(statuses.get(host));
    }

    private boolean isInLocalDatacenter(NodeId host) {
        return statusOf(host).datacenter().equals(datacenter);
    }

    /** Returns the status of a host that receives the requests, or else the reason why there is none. */
    HostStatus status() {
        if (!preferredHosts.isEmpty()) {
            return statusOf(preferredHosts.get(0));
        }
        for (var peer : statuses.entrySet()) {
            if (!peer.getKey().equals(self)) {
                return HostStatus.notServing(unusableReason(peer.getKey(), peer.getValue()));
            }
        }
        var members = role.isEmpty() ? "" : " on members whose akka.cluster.roles include '" + role + "'";
        return HostStatus.notServing("no reachable member runs a host; call Ring.init" + members);
    }

    private String unusableReason(NodeId host, HostStatus status) {
        return status.isServing()
                ? host + " has the cluster-name '" + status.cluster() + "', not '" + cluster + "'"
                : host + " reports: " + status.notReady().orElseThrow();
    }

    boolean hasWaiting() {
        return !waiting.isEmpty() || !delayedRetries.isEmpty();
    }

    void submit(RingGateway.Submit submit) {
        var pending = new Pending(submit, clock.now().plus(timeout));
        if (waiting.size() + delayedRetries.size() >= WAITING_MAX) {
            fail(
                    pending,
                    Kind.UNAVAILABLE,
                    WAITING_MAX + " requests are waiting; limit their number, for example with mapAsync");
            return;
        }
        waiting.add(pending);
        dispatch();
    }

    private void dispatch() {
        while (!waiting.isEmpty() && canSend()) {
            var pending = waiting.remove();
            var request = pending.request;
            lastId++;
            var host = preferredHosts.get(Math.floorMod(lastId, preferredHosts.size())); // round robin
            if (request.parameters().level().isLocal() && !isInLocalDatacenter(host)) {
                fail(
                        pending,
                        Kind.UNAVAILABLE,
                        request.parameters().level() + " needs a host in this member's ringsim.host.datacenter, "
                                + datacenter + ", but none is available");
            } else {
                pending.host = host;
                inFlight.put(lastId, pending);
                send.accept(host, new Execute(lastId, request.call(), request.parameters()));
            }
        }
    }

    private boolean canSend() {
        return !preferredHosts.isEmpty() && inFlight.size() < IN_FLIGHT_MAX;
    }

    void onReply(Reply reply) {
        var pending = inFlight.remove(reply.id());
        if (pending == null) {
            return; // it has timed out, or was sent again
        } else if (reply instanceof GatewayMessage.Succeeded succeeded) {
            succeeded.page().warnings().forEach(LoggerFactory.getLogger(Ring.class)::warn);
            succeed(pending, succeeded.page());
        } else if (reply instanceof GatewayMessage.Failed failed) {
            onFailed(pending, failed);
        } else if (reply instanceof GatewayMessage.Abandoned abandoned && abandoned.started()) {
            retryIfIdempotent(pending, "the coordinator stopped");
        } else if (pending.wasAbandoned) {
            delayedRetries.add(pending); // the host's new status has not arrived yet
        } else {
            pending.wasAbandoned = true;
            waiting.addFirst(pending);
        }
        dispatch();
    }

    /**
     * Completes a request, but not before the clock has passed the request's timestamp. In a simulation, a request can
     * take no time at all. A subsequent conditional write, which takes its timestamp from the clock, would then lose
     * against this write.
     */
    private void succeed(Pending pending, DirectSession.Page page) {
        var timestamp = Instant.EPOCH.plus(pending.request.parameters().timestamp() + 1, ChronoUnit.MICROS);
        if (clock.instant().isBefore(timestamp)) {
            scheduler.scheduleOnce(
                    Duration.ofMillis(1), () -> pending.request.result().complete(page), callbacks);
        } else {
            callbacks.execute(() -> pending.request.result().complete(page));
        }
    }

    private void onFailed(Pending pending, GatewayMessage.Failed failed) {
        boolean isUnavailable = failed.type() == Kind.UNAVAILABLE;
        boolean isRepeatable =
                pending.request.call().isIdempotent() && (isUnavailable || failed.type() == Kind.TIMEOUT);
        // Until the ring has been ready once, unavailable replicas may still be starting, so only the timeout limits
        // the retries.
        boolean isStartingUp = isUnavailable && !wasReady;
        if (!isRepeatable || (!isStartingUp && pending.retries >= RETRIES_MAX)) {
            fail(pending, failed.type(), failed.reason());
            return;
        }

        if (!isStartingUp) {
            pending.retries++;
        }
        if (!isUnavailable) {
            pending.unknownOutcomeReason = failed.reason();
        }
        delayedRetries.add(pending);
    }

    /** Queues a request whose coordinator was lost for another attempt, or fails it if it is not idempotent. */
    private void retryIfIdempotent(Pending pending, String reason) {
        if (!pending.request.call().isIdempotent()) {
            fail(pending, Kind.TIMEOUT, "the outcome of the statement is unknown: " + reason);
        } else {
            pending.unknownOutcomeReason = reason;
            waiting.addFirst(pending);
        }
    }

    /** Repeats the requests that wait for a retry, and fails those whose timeout has passed. */
    void onTick(Optional<String> notReady) {
        delayedRetries.forEach(waiting::addFirst);
        delayedRetries.clear();
        var now = clock.now();
        var withinTimeout = " within ringsim.host.request-timeout, " + Amounts.duration(timeout);
        Predicate<Pending> isLate = pending -> pending.deadline.compareTo(now) <= 0;
        for (var pending : remove(inFlight.values(), isLate)) {
            fail(pending, Kind.TIMEOUT, "the coordinator did not respond" + withinTimeout);
        }
        for (var pending : remove(waiting, isLate)) {
            var reason = notReady.orElse("the ring is overloaded");
            fail(pending, Kind.UNAVAILABLE, "no host could serve the request" + withinTimeout + ": " + reason);
        }
        dispatch();
    }

    private static List<Pending> remove(Collection<Pending> from, Predicate<Pending> filter) {
        var removed = from.stream().filter(filter).toList();
        from.removeIf(filter);
        return removed;
    }

    /**
     * Fails a request. If an earlier attempt of a write may have been applied, reports TIMEOUT instead of the given
     * kind, because UNAVAILABLE would promise that nothing has changed.
     */
    private void fail(Pending pending, Kind kind, String reason) {
        var call = pending.request.call();
        boolean mayHaveWritten = pending.unknownOutcomeReason != null && !call.isRead();
        var message = pending.unknownOutcomeReason == null
                ? reason
                : reason + ". An earlier attempt had no response: " + pending.unknownOutcomeReason;
        var failure = new RingException(mayHaveWritten ? Kind.TIMEOUT : kind, message, call.isIdempotent());
        callbacks.execute(() -> pending.request.result().completeExceptionally(failure));
    }
}
