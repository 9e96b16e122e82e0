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
import java.util.concurrent.CompletableFuture;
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
    /** Further requests wait here, where they cannot cause timeouts on the replicas. */
    private static final int IN_FLIGHT_MAX = 256;

    /** The default buffer size of a shard region. */
    private static final int WAITING_MAX = 100_000;

    /** How often an idempotent request is repeated, because a coordinator may not know yet which replicas are up. */
    private static final int RETRIES_MAX = 2;

    private static final class Pending {
        private final Execute request;
        private final Duration deadline;
        private final CompletableFuture<DirectSession.Page> result;
        private int retries;
        private boolean wasAbandoned;
        private @Nullable NodeId host;
        /** Why the outcome of an earlier attempt is unknown. */
        private @Nullable String lost;

        private Pending(Execute request, Duration deadline, CompletableFuture<DirectSession.Page> result) {
            this.request = request;
            this.deadline = deadline;
            this.result = result;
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
    private final List<Pending> untilNextTick = new ArrayList<>();
    private List<NodeId> best = List.of();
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
        chooseHosts();
    }

    void update(NodeId host, HostStatus status) {
        statuses.put(host, status);
        chooseHosts();
    }

    void lose(NodeId host, String reason) {
        statuses.remove(host);
        remove(inFlight.values(), pending -> host.equals(pending.host)).forEach(pending -> retry(pending, reason));
        chooseHosts();
    }

    private void chooseHosts() {
        var serving = statuses.keySet().stream()
                .filter(host ->
                        statusOf(host).isServing() && statusOf(host).cluster().equals(cluster))
                .toList();
        var near = preferring(serving, this::isNear);
        best = preferring(preferring(near, host -> statusOf(host).notReady().isEmpty()), self::equals);
        wasReady |= status().notReady().isEmpty();
        dispatch();
    }

    private static List<NodeId> preferring(List<NodeId> hosts, Predicate<NodeId> isBetter) {
        var better = hosts.stream().filter(isBetter).toList();
        return better.isEmpty() ? hosts : better;
    }

    private HostStatus statusOf(NodeId host) {
        return Objects.requireNonNull(statuses.get(host));
    }

    private boolean isNear(NodeId host) {
        return statusOf(host).datacenter().equals(datacenter);
    }

    /** Returns the status of a host that receives the requests, or else the reason why there is none. */
    HostStatus status() {
        if (!best.isEmpty()) {
            return statusOf(best.get(0));
        }
        return HostStatus.notServing(statuses.entrySet().stream()
                .filter(host -> !host.getKey().equals(self))
                .findFirst()
                .map(host -> host.getKey()
                        + (host.getValue().isServing()
                                ? " has the cluster-name '" + host.getValue().cluster() + "', not '" + cluster + "'"
                                : " reports: " + host.getValue().notReady().orElseThrow()))
                .orElse("no reachable member runs a host; call Ring.init"
                        + (role.isEmpty() ? "" : " on members whose akka.cluster.roles include '" + role + "'")));
    }

    boolean hasWaiting() {
        return !waiting.isEmpty() || !untilNextTick.isEmpty();
    }

    void submit(RingGateway.Submit submit) {
        var pending = new Pending(
                new Execute(0, submit.call(), submit.parameters()), clock.now().plus(timeout), submit.result());
        if (waiting.size() + untilNextTick.size() >= WAITING_MAX) {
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
        while (!best.isEmpty() && !waiting.isEmpty() && inFlight.size() < IN_FLIGHT_MAX) {
            var pending = waiting.remove();
            var request = pending.request;
            var host = best.get(Math.floorMod(++lastId, best.size()));
            if (request.parameters().level().isLocal() && !isNear(host)) {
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
            retry(pending, "the coordinator stopped");
        } else if (pending.wasAbandoned) {
            untilNextTick.add(pending); // the host's new status has not arrived yet
        } else {
            pending.wasAbandoned = true;
            waiting.addFirst(pending);
        }
        dispatch();
    }

    /**
     * A simulated request can take no time. The clock must still pass its timestamp, or else a conditional write that follows
     * it, and that takes its timestamp from the clock, would lose against it.
     */
    private void succeed(Pending pending, DirectSession.Page page) {
        var timestamp = Instant.EPOCH.plus(pending.request.parameters().timestamp() + 1, ChronoUnit.MICROS);
        if (clock.instant().isBefore(timestamp)) {
            scheduler.scheduleOnce(Duration.ofMillis(1), () -> pending.result.complete(page), callbacks);
        } else {
            callbacks.execute(() -> pending.result.complete(page));
        }
    }

    private void onFailed(Pending pending, GatewayMessage.Failed failed) {
        boolean isUnavailable = failed.type() == Kind.UNAVAILABLE;
        boolean isRepeatable =
                pending.request.call().isIdempotent() && (isUnavailable || failed.type() == Kind.TIMEOUT);
        if (isRepeatable && ((isUnavailable && !wasReady) || pending.retries++ < RETRIES_MAX)) {
            pending.lost = isUnavailable ? pending.lost : failed.reason();
            untilNextTick.add(pending);
        } else {
            fail(pending, failed.type(), failed.reason());
        }
    }

    private void retry(Pending pending, String reason) {
        if (!pending.request.call().isIdempotent()) {
            fail(pending, Kind.TIMEOUT, "the outcome of the statement is unknown: " + reason);
        } else {
            pending.lost = reason;
            waiting.addFirst(pending);
        }
    }

    /** Repeats the requests that wait for a retry, and fails those whose timeout has passed. */
    void onTick(Optional<String> notReady) {
        untilNextTick.forEach(waiting::addFirst);
        untilNextTick.clear();
        var now = clock.now();
        var within = " within ringsim.host.request-timeout, " + Amounts.duration(timeout);
        Predicate<Pending> isLate = pending -> pending.deadline.compareTo(now) <= 0;
        remove(inFlight.values(), isLate)
                .forEach(pending -> fail(pending, Kind.TIMEOUT, "the coordinator did not respond" + within));
        remove(waiting, isLate)
                .forEach(pending -> fail(
                        pending,
                        Kind.UNAVAILABLE,
                        "no host could serve the request" + within + ": " + notReady.orElse("the ring is overloaded")));
        dispatch();
    }

    private static List<Pending> remove(Collection<Pending> from, Predicate<Pending> filter) {
        var removed = from.stream().filter(filter).toList();
        from.removeIf(filter);
        return removed;
    }

    /** UNAVAILABLE promises that nothing has changed, which is not known of a write that an earlier host had started. */
    private void fail(Pending pending, Kind kind, String reason) {
        var call = pending.request.call();
        boolean mayHaveWritten = pending.lost != null && !call.isRead();
        var message = pending.lost == null ? reason : reason + ". An earlier attempt had no response: " + pending.lost;
        var failure = new RingException(mayHaveWritten ? Kind.TIMEOUT : kind, message, call.isIdempotent());
        callbacks.execute(() -> pending.result.completeExceptionally(failure));
    }
}
