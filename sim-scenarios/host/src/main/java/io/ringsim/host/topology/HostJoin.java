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
     * The collaborators of a join.
     *
     * @param retryAfter the delay before a failed join is retried
     * @param observer present if the ring follows its cluster, so that a new node replaces one that is gone
     */
    public record Setup(
            Duration retryAfter,
            Optional<Function<Node.State, Reconciler>> observer,
            boolean isEmbedded,
            ActorRef<JoinResult> owner) {}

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

    private HostJoin(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
    }

    /** Returns an actor that joins the candidates in list order. */
    public static Behavior<Command> create(List<Candidate> candidates, Setup setup) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new HostJoin(context, timers, setup).next(List.copyOf(candidates))));
    }

    private Behavior<Command> next(List<Candidate> waiting) {
        if (waiting.isEmpty()) {
            return Behaviors.stopped();
        }
        var candidate = waiting.get(0);
        var rest = waiting.subList(1, waiting.size());
        context.watchWith(candidate.actor(), new NodeTerminated(candidate.node()));
        if (setup.observer().isEmpty()) {
            return tell(candidate.request(), candidate, rest, "");
        }
        context.getSelf().tell(Retry.INSTANCE);
        return joining(candidate, rest, "");
    }

    private Behavior<Command> onInspected(Node.State state, Candidate candidate, List<Candidate> rest, String logged) {
        if (state.record().isMember()) {
            return onEnded(new Operation.Completed(List.of()), candidate, rest, logged);
        } else if (setup.observer().isEmpty()) {
            return tell(candidate.request(), candidate, rest, logged);
        } else if (!state.knowledge().ringDiscovered()) {
            timers.startSingleTimer(Retry.INSTANCE, Retry.INSTANCE, DISCOVERY_POLL);
            return Behaviors.same();
        }
        var step = setup.observer().get().apply(state).join(candidate.request());
        if (step instanceof FollowStep.Operate operation) {
            return tell(operation.request(), candidate, rest, logged);
        }
        if (step instanceof FollowStep.Logged entry) {
            candidate
                    .actor()
                    .tell(new Node.AskMetadata(entry.request(context.getSystem().ignoreRef())));
        }
        var reason = step instanceof FollowStep.Wait wait ? wait.reason() : "a dead node is replaced or removed first";
        return onEnded(new Operation.Refused(Operation.Cause.RANGES_MOVING, reason), candidate, rest, logged);
    }

    private Behavior<Command> tell(Request request, Candidate candidate, List<Candidate> rest, String logged) {
        var outcome = context.messageAdapter(Operation.Outcome.class, Ended::new);
        candidate.actor().tell(new Node.Operate(request, outcome));
        return joining(candidate, rest, logged);
    }

    /** Waits for the outcome of the candidate's join, or for its retry timer. {@code logged} is the last line in the log. */
    private Behavior<Command> joining(Candidate candidate, List<Candidate> rest, String logged) {
        return Behaviors.receive(Command.class)
                .onMessage(Ended.class, ended -> onEnded(ended.outcome(), candidate, rest, logged))
                .onMessageEquals(Retry.INSTANCE, () -> {
                    candidate.actor().tell(new Node.GetState(context.messageAdapter(Node.State.class, Inspected::new)));
                    return Behaviors.same();
                })
                .onMessage(Inspected.class, inspected -> onInspected(inspected.state(), candidate, rest, logged))
                .onMessage(NodeTerminated.class, terminated -> {
                    timers.cancel(Retry.INSTANCE);
                    return next(rest);
                })
                .build();
    }

    /** Adds the host's setting to Cassandra's message about a name that is taken. */
    private static String withRemedy(Operation.Outcome outcome, NodeId node) {
        return outcome.cause() == Operation.Cause.NAME_TAKEN
                ? outcome.reason() + " Check that the data volume is mounted. If " + node
                        + " has lost its directory, restart this host with ringsim.host.replace { " + node + " = "
                        + node + " }"
                : outcome.reason();
    }

    private Behavior<Command> onEnded(
            Operation.Outcome outcome, Candidate candidate, List<Candidate> rest, String logged) {
        if (outcome instanceof Operation.Completed completed) {
            completed
                    .missing()
                    .forEach(data -> context.getLog()
                            .warn(
                                    setup.isEmbedded()
                                            ? "{}; call RingHost.node(\"{}\").repair() once all nodes are up"
                                            : "{}; run 'ringsim admin repair --node {}' once all nodes are up",
                                    data,
                                    data.replica()));
            setup.owner().tell(new JoinResult(candidate.node(), outcome, Optional.empty()));
            context.unwatch(candidate.actor());
            return next(rest);
        }
        var reason = withRemedy(outcome, candidate.node());
        setup.owner().tell(new JoinResult(candidate.node(), outcome, Optional.of(reason)));
        var retry = outcome instanceof Operation.Refused ? REJECTED_RETRY_DELAY : setup.retryAfter();
        boolean isQueued = outcome.cause() == Operation.Cause.RANGES_MOVING;
        var line = candidate.node() + (isQueued ? " waits to join: " : " could not join: ") + reason
                + "; retrying every " + Amounts.duration(retry);
        if (!line.equals(logged)) {
            if (isQueued) {
                context.getLog().info("{}", line);
            } else {
                context.getLog().warn("{}", line);
            }
        }
        timers.startSingleTimer(Retry.INSTANCE, Retry.INSTANCE, retry);
        return joining(candidate, rest, line);
    }
}
