package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.runtime.Clock;
import java.time.Duration;

/** Sends one command to a host, and turns the events and the outcome into the progress and result of a {@link RingOperation}. */
final class OperationTracker {
    sealed interface Command {}

    private record NodeEvent(Node.Event event) implements Command {}

    private record Ended(Operation.Outcome outcome) implements Command {}

    private enum Signal implements Command {
        RETRY,
        /** The host has forwarded all events that precede the outcome. */
        CAUGHT_UP,
        HOST_STOPPED
    }

    /**
     * How long a refused command is retried. A node may refuse an operation only because it has not learned yet that
     * the previous one has completed, and this period is longer than that update takes to arrive. A retry is safe,
     * because a refusal changes nothing.
     */
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(3);

    private static final Duration RETRY_DELAY = Duration.ofMillis(300);

    private final ActorContext<Command> context;
    private final ActorRef<RingHost.Command> host;
    private final RingHost.Command command;
    private final RingOperation operation;
    private final boolean isEmbedded;
    private final Clock clock;
    private final Duration retryDeadline;

    private OperationTracker(
            ActorContext<Command> context, ActorRef<RingHost.Command> host, HostActor.Run run, boolean isEmbedded) {
        this.context = context;
        this.host = host;
        this.command = run.command().apply(context.messageAdapter(Operation.Outcome.class, Ended::new));
        this.operation = run.operation();
        this.isEmbedded = isEmbedded;
        this.clock = Clock.of(context.getSystem());
        this.retryDeadline = clock.now().plus(RETRY_PERIOD);
    }

    /**
     * Returns an actor that runs the operation, and then stops.
     *
     * @param isEmbedded whether an application has requested the operation. The actor then repeats a refused command, and logs
     *     missing data. An operator or a test receives the first outcome instead
     */
    static Behavior<Command> create(ActorRef<RingHost.Command> host, HostActor.Run run, boolean isEmbedded) {
        return Behaviors.setup(context -> {
            context.watchWith(host, Signal.HOST_STOPPED);
            host.tell(new RingHost.Watch(context.messageAdapter(Node.Event.class, NodeEvent::new)));
            return new OperationTracker(context, host, run, isEmbedded).send(OperationProgress.NONE);
        });
    }

    private Behavior<Command> send(OperationProgress progress) {
        host.tell(command);
        return running(progress);
    }

    /** Waits for the outcome, or for the time of the next attempt. */
    private Behavior<Command> running(OperationProgress progress) {
        return Behaviors.receive(Command.class)
                .onMessage(NodeEvent.class, wrapped -> running(onEvent(wrapped.event(), progress)))
                .onMessage(Ended.class, ended -> onOutcome(ended.outcome(), progress))
                .onMessageEquals(Signal.RETRY, () -> send(progress))
                .onMessageEquals(Signal.HOST_STOPPED, () -> end(OutcomeReplies.HOST_STOPPED, progress))
                .build();
    }

    /**
     * Collects the operation's last events. The node sends the outcome without going through the host's mailbox, so the
     * outcome can overtake events that the host has yet to forward. The host's reply to {@code GetState}, which arrives
     * as {@link Signal#CAUGHT_UP}, follows all of those events.
     */
    private Behavior<Command> catchingUp(Operation.Outcome outcome, OperationProgress progress) {
        return Behaviors.receive(Command.class)
                .onMessage(NodeEvent.class, wrapped -> catchingUp(outcome, onEvent(wrapped.event(), progress)))
                .onMessageEquals(Signal.CAUGHT_UP, () -> end(outcome, progress))
                .onMessageEquals(Signal.HOST_STOPPED, () -> end(outcome, progress))
                .build();
    }

    private OperationProgress onEvent(Node.Event event, OperationProgress progress) {
        var next = progress;
        if (event instanceof Node.StreamedForPeer streamed && isTracked(streamed.request())) {
            next = progress.withEvent(streamed.event(), clock.now());
        } else if (event instanceof Node.OperationProgressed progressed && isTracked(progressed.request())) {
            if (progressed.event() instanceof Operation.Step step) {
                operation.reportStep(progressed);
                next = progress.withStep(step.text(), clock.now());
            } else if (progressed.event() instanceof Operation.Streaming streaming) {
                next = progress.withEvent(streaming.event(), clock.now());
            }
        }
        if (!next.reported().equals(progress.reported())) {
            operation.report(next.reported());
        }
        return next;
    }

    /** Returns whether the events of a request are the progress of the command. Joins match by node, because the host adds tokens to the request. */
    private boolean isTracked(Request request) {
        if (command instanceof RingHost.Operate operate) {
            boolean areJoins = request instanceof JoinRequest && operate.request() instanceof JoinRequest;
            return areJoins
                    ? request.node().equals(operate.request().node())
                    : operate.request().ownsStreamsOf(request);
        } else if (command instanceof RingHost.ResumeJoin resume) {
            return request.node().equals(resume.node());
        }
        return command instanceof RingHost.Leave && request instanceof Decommission;
    }

    private Behavior<Command> onOutcome(Operation.Outcome outcome, OperationProgress progress) {
        boolean shouldRetry = isEmbedded
                && outcome instanceof Operation.Refused
                && clock.now().compareTo(retryDeadline) < 0;
        if (shouldRetry) {
            context.scheduleOnce(RETRY_DELAY, context.getSelf(), Signal.RETRY);
            return Behaviors.same();
        }
        host.tell(new RingHost.GetState(context.messageAdapter(RingHost.State.class, any -> Signal.CAUGHT_UP)));
        return catchingUp(outcome, progress);
    }

    private Behavior<Command> end(Operation.Outcome outcome, OperationProgress progress) {
        if (outcome instanceof Operation.Completed completed) {
            if (isEmbedded) {
                completed.missing().forEach(data -> context.getLog().warn("{}", data));
            }
            operation.report(progress.finalProgress());
        }
        operation.end(outcome);
        return Behaviors.stopped();
    }
}
