package io.ringsim.host.topology;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Amounts;
import io.ringsim.host.follow.FollowStep;
import io.ringsim.host.follow.Reconciler;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Joins the new nodes of a host to the ring: by bootstrap, by replacing a dead node, or without streaming. Nodes join
 * one at a time, because only one range movement may be in progress. A failed join is retried until it succeeds or the
 * node stops. This actor stops after the last node.
 */
public final class HostJoin {
    /** A node that has never been a member, and the operation by which it joins. */
    public record Candidate(ActorRef<Node.Command> actor, Request request) {
        NodeId node() {
            return request.node();
        }
    }

    /** The result of a node's latest attempt to join. The problem is empty if the node joined. */
    public record JoinResult(NodeId node, Operation.Outcome outcome, Optional<String> problem) {}

    /**
     * The settings and collaborators of a join.
     *
     * @param retryAfter the delay before a failed join is retried
     * @param observer present if the ring follows the membership of its Akka cluster. It creates the {@link Reconciler}
     *     that decides from a new node's state how the node joins, for example by replacing a node that is gone
     * @param isEmbedded whether the host runs inside an application, which changes the advice in warnings
     * @param owner receives the result of every attempt
     */
    public record Setup(
            Duration retryAfter,
            Optional<Function<Node.State, Reconciler>> observer,
            boolean isEmbedded,
            ActorRef<JoinResult> owner) {}

    /** The replies and timers of this actor. It accepts no requests. */
    public interface Command {}

    private record Ended(Operation.Outcome outcome) implements Command {}

    /** The node's state before a retry. The metadata log can complete a join after its operation has given up. */
    private record Inspected(Node.State state) implements Command {}

    /** The actor of the node that is currently joining has terminated. No other node is watched. */
    private record NodeTerminated(NodeId node) implements Command {}

    private enum Retry implements Command {
        INSTANCE
    }

    /**
     * The retry delay after a rejection. It is short, because a rejection only lasts until another range movement ends.
     */
    private static final Duration REJECTED_RETRY_DELAY = Duration.ofSeconds(2);

    private static final Duration DISCOVERY_POLL = Duration.ofMillis(250);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Setup setup;

    /** The candidates that wait for their turn, excluding the one that is currently joining. */
    private final Deque<Candidate> waiting;

    /** The last retry message that was logged for the current candidate. An equal message is not logged again. */
    private String lastLogLine = "";

    private HostJoin(
            ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup, List<Candidate> candidates) {
        context.setLoggerName(HostJoin.class);
        this.context = context;
        this.timers = timers;
        this.setup = setup;
        this.waiting = new ArrayDeque<>(candidates);
    }

    /** Returns an actor that joins the candidates in list order. */
    public static Behavior<Command> create(List<Candidate> candidates, Setup setup) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new HostJoin(context, timers, setup, candidates).joinNext()));
    }

    private Behavior<Command> joinNext() {
        var candidate = waiting.poll();
        if (candidate == null) {
            return Behaviors.stopped();
        }
        lastLogLine = "";
        context.watchWith(candidate.actor(), new NodeTerminated(candidate.node()));
        if (setup.observer().isEmpty()) {
            return requestJoin(candidate.request(), candidate);
        }
        // The reconciler needs the node's state, so the first attempt starts with an inspection, as a retry does.
        context.getSelf().tell(Retry.INSTANCE);
        return joining(candidate);
    }

    /** Starts the next attempt, unless the node is already a member, or the reconciler must wait for something. */
    private Behavior<Command> onInspected(Node.State state, Candidate candidate) {
        if (state.record().isMember()) {
            return onEnded(new Operation.Completed(List.of()), candidate);
        } else if (setup.observer().isEmpty()) {
            return requestJoin(candidate.request(), candidate);
        } else if (!state.knowledge().ringDiscovered()) {
            timers.startSingleTimer(Retry.INSTANCE, Retry.INSTANCE, DISCOVERY_POLL);
            return Behaviors.same();
        }
        var step = setup.observer().get().apply(state).join(candidate.request());
        if (step instanceof FollowStep.Operate operation) {
            return requestJoin(operation.request(), candidate);
        }
        if (step instanceof FollowStep.Logged entry) {
            candidate
                    .actor()
                    .tell(new Node.AskMetadata(entry.request(context.getSystem().ignoreRef())));
        }
        var reason = step instanceof FollowStep.Wait wait ? wait.reason() : "a dead node is replaced or removed first";
        return onEnded(new Operation.Refused(Operation.Cause.RANGES_MOVING, reason), candidate);
    }

    private Behavior<Command> requestJoin(Request request, Candidate candidate) {
        var outcomeAdapter = context.messageAdapter(Operation.Outcome.class, Ended::new);
        candidate.actor().tell(new Node.Operate(request, outcomeAdapter));
        return joining(candidate);
    }

    /** Waits for the outcome of the candidate's join, or for its retry timer. */
    private Behavior<Command> joining(Candidate candidate) {
        return Behaviors.receive(Command.class)
                .onMessage(Ended.class, ended -> onEnded(ended.outcome(), candidate))
                .onMessageEquals(Retry.INSTANCE, () -> inspect(candidate))
                .onMessage(Inspected.class, inspected -> onInspected(inspected.state(), candidate))
                .onMessage(NodeTerminated.class, terminated -> onNodeTerminated())
                .build();
    }

    private Behavior<Command> inspect(Candidate candidate) {
        candidate.actor().tell(new Node.GetState(context.messageAdapter(Node.State.class, Inspected::new)));
        return Behaviors.same();
    }

    private Behavior<Command> onNodeTerminated() {
        timers.cancel(Retry.INSTANCE);
        return joinNext();
    }

    /** Returns the reason of a failed attempt. If the node's name is taken, adds how to replace the old node. */
    private static String reasonWithRemedy(Operation.Outcome outcome, NodeId node) {
        return outcome.cause() == Operation.Cause.NAME_TAKEN
                ? outcome.reason() + " Check that the data volume is mounted. If " + node
                        + " has lost its directory, restart this host with ringsim.host.replace { " + node + " = "
                        + node + " }"
                : outcome.reason();
    }

    private Behavior<Command> onEnded(Operation.Outcome outcome, Candidate candidate) {
        if (outcome instanceof Operation.Completed completed) {
            var warning = setup.isEmbedded()
                    ? "{}; call RingHost.node(\"{}\").repair() once all nodes are up"
                    : "{}; run 'ringsim admin repair --node {}' once all nodes are up";
            completed.missing().forEach(data -> context.getLog().warn(warning, data, data.replica()));
            setup.owner().tell(new JoinResult(candidate.node(), outcome, Optional.empty()));
            context.unwatch(candidate.actor());
            return joinNext();
        }
        return scheduleRetry(outcome, candidate);
    }

    /** Reports a refused or failed attempt, and waits for the next one. */
    private Behavior<Command> scheduleRetry(Operation.Outcome outcome, Candidate candidate) {
        var reason = reasonWithRemedy(outcome, candidate.node());
        setup.owner().tell(new JoinResult(candidate.node(), outcome, Optional.of(reason)));
        var retryDelay = outcome instanceof Operation.Refused ? REJECTED_RETRY_DELAY : setup.retryAfter();
        boolean isQueued = outcome.cause() == Operation.Cause.RANGES_MOVING;
        var line = candidate.node() + (isQueued ? " waits to join: " : " could not join: ") + reason
                + "; retrying every " + Amounts.duration(retryDelay);
        if (!line.equals(lastLogLine)) {
            lastLogLine = line;
            if (isQueued) {
                context.getLog().info("{}", line);
            } else {
                context.getLog().warn("{}", line);
            }
        }
        timers.startSingleTimer(Retry.INSTANCE, Retry.INSTANCE, retryDelay);
        return joining(candidate);
    }
}
