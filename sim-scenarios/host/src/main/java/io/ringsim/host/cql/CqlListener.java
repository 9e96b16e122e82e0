package io.ringsim.host.cql;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Supervises the CQL server of one node. Restarts the server if its port is in use, or if it fails. */
public final class CqlListener extends AbstractBehavior<CqlListener.Command> {
    sealed interface Command {}

    private record BindAttempted(CqlServer.BindStatus status) implements Command {}

    private enum Retry implements Command {
        INSTANCE
    }

    /**
     * The state of a node's CQL server.
     *
     * @param problem why clients cannot reach the node; empty when they can
     * @param result the result of the last attempt to listen; empty while the server starts
     */
    public record ListenerState(NodeId node, Optional<String> problem, Optional<CqlServer.BindStatus> result) {}

    /**
     * The options of the first attempt to listen.
     *
     * @param isRestart whether the node's previous server may still hold the port, which it releases asynchronously
     * @param isAwaited whether a caller receives the result, so that a failure need not be logged
     */
    record Start(boolean isRestart, boolean isAwaited) {}

    static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration REBIND_DELAY = Duration.ofMillis(50);
    private static final int REBINDS_MAX = 100;

    private final TimerScheduler<Command> timers;
    private final NodeId node;
    private final InetSocketAddress address;
    private final Function<ActorRef<CqlServer.BindStatus>, Behavior<?>> serverFactory;
    private final ActorRef<ListenerState> owner;
    /** The problem that was last logged, or an empty string if there has been none since the server last listened. */
    private String lastProblem = "";
    /** The remaining quick and silent retries, which wait for the node's previous server to release the port. */
    private int rebindsLeft;
    /** Whether a caller receives the next result, so that a failure need not be logged. */
    private boolean isAwaited;

    /**
     * Returns the supervisor, which starts the server at once.
     *
     * @param serverFactory creates the server's behavior for each start; the server reports whether it is listening
     */
    static Behavior<Command> create(
            NodeId node,
            InetSocketAddress address,
            Start start,
            Function<ActorRef<CqlServer.BindStatus>, Behavior<?>> serverFactory,
            ActorRef<ListenerState> owner) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new CqlListener(context, timers, node, address, start, serverFactory, owner)));
    }

    private CqlListener(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeId node,
            InetSocketAddress address,
            Start start,
            Function<ActorRef<CqlServer.BindStatus>, Behavior<?>> serverFactory,
            ActorRef<ListenerState> owner) {
        super(context);
        context.setLoggerName(CqlListener.class);
        this.timers = timers;
        this.node = node;
        this.address = address;
        this.serverFactory = serverFactory;
        this.owner = owner;
        this.rebindsLeft = start.isRestart() ? REBINDS_MAX : 0;
        this.isAwaited = start.isAwaited();
        owner.tell(new ListenerState(node, Optional.of("its CQL server is starting"), Optional.empty()));
        startServer();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Retry.INSTANCE, this::startServer)
                .onMessage(BindAttempted.class, attempt -> onBindAttempted(attempt.status()))
                .onSignal(ChildFailed.class, this::onFailed)
                .onSignal(Terminated.class, closed -> this) // The server has already reported the reason.
                .build();
    }

    private Behavior<Command> startServer() {
        var replyTo = getContext().messageAdapter(CqlServer.BindStatus.class, BindAttempted::new);
        getContext().watch(getContext().spawnAnonymous(serverFactory.apply(replyTo)));
        return this;
    }

    private Behavior<Command> onBindAttempted(CqlServer.BindStatus status) {
        if (status instanceof CqlServer.Listening listening) {
            if (!lastProblem.isEmpty()) { // otherwise the start-up log reports the address
                getContext().getLog().info("{} is listening for CQL clients on {}", node, listening.address());
            }
            lastProblem = "";
            isAwaited = false;
            rebindsLeft = 0;
            owner.tell(new ListenerState(node, Optional.empty(), Optional.of(status)));
            return this;
        } else if (rebindsLeft > 0) {
            rebindsLeft--;
            timers.startSingleTimer(Retry.INSTANCE, REBIND_DELAY);
            return this;
        } else if (status instanceof CqlServer.Closed closed) {
            return scheduleRetry("clients cannot reach it at " + address + ": " + closed.reason(), closed);
        }
        throw new IllegalStateException("unknown: " + status);
    }

    private Behavior<Command> onFailed(ChildFailed failed) {
        var problem = "its CQL server failed: " + failed.cause();
        return scheduleRetry(problem, new CqlServer.Closed(/* isBindFailure= */ false, problem));
    }

    private Behavior<Command> scheduleRetry(String problem, CqlServer.Closed result) {
        if (!isAwaited && !problem.equals(lastProblem)) {
            getContext().getLog().error("{}: {}. Retrying every {}", node, problem, Amounts.duration(RETRY_DELAY));
            lastProblem = problem;
        }
        isAwaited = false;
        owner.tell(new ListenerState(node, Optional.of(problem), Optional.of(result)));
        timers.startSingleTimer(Retry.INSTANCE, RETRY_DELAY);
        return this;
    }
}
