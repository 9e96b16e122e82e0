package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.StreamState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sends one command to a host, and turns the events and the outcome into the progress and result of a {@link RingOperation}. */
final class OperationTracker extends AbstractBehavior<Object> {
    private enum Send {
        INSTANCE
    }

    /**
     * A node may refuse an operation only because it has not heard yet that the previous one has completed. A refusal changes
     * nothing, so the operation is repeated for longer than a state needs to spread.
     */
    private static final int REFUSALS_MAX = 10;

    private static final Duration RETRY_DELAY = Duration.ofMillis(300);

    private final HostSupervisor.Run run;
    private final Clock clock;
    private final ActorRef<RingHost.Command> host;
    private final SortedMap<String, StreamState> plans = new TreeMap<>();
    private RingOperation.Progress last = new RingOperation.Progress("", 0, 0, 0, Optional.empty());
    private int refusals;
    private Duration streamingSince = Duration.ZERO;
    private Operation.Outcome outcome = new Operation.Failed("the host stopped", List.of());

    static Behavior<Object> create(ActorRef<RingHost.Command> host, HostSupervisor.Run run) {
        return Behaviors.setup(context -> new OperationTracker(context, host, run));
    }

    private OperationTracker(ActorContext<Object> context, ActorRef<RingHost.Command> host, HostSupervisor.Run run) {
        super(context);
        this.host = host;
        this.run = run;
        this.clock = Clock.of(context.getSystem());
        context.watch(host);
        host.tell(new RingHost.Watch(context.getSelf()));
        context.getSelf().tell(Send.INSTANCE);
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Send.INSTANCE, this::onSend)
                .onMessage(
                        Node.OperationProgressed.class, event -> run.isOwn().test(event.request()), this::onProgressed)
                .onMessage(
                        Node.StreamedForPeer.class,
                        event -> run.isOwn().test(event.request()),
                        event -> onStreamed(event.event()))
                .onMessage(Node.Event.class, unrelated -> this)
                .onMessage(Operation.Outcome.class, this::onOutcome)
                .onMessage(RingHost.State.class, afterLastEvent -> end())
                .onSignal(Terminated.class, stopped -> end())
                .build();
    }

    private Behavior<Object> onSend() {
        host.tell(run.command().apply(getContext().getSelf().narrow()));
        return this;
    }

    private Behavior<Object> onProgressed(Node.OperationProgressed progressed) {
        if (progressed.event() instanceof Operation.Step step) {
            report(step.text());
        }
        return progressed.event() instanceof Operation.Streaming streaming ? onStreamed(streaming.event()) : this;
    }

    private Behavior<Object> onStreamed(RangeStreamer.Event event) {
        if (plans.isEmpty()) {
            streamingSince = clock.now();
        }
        plans.put(
                event.plan(),
                plans.getOrDefault(event.plan(), StreamState.of(event.plan(), ""))
                        .with(event));
        report(last.step());
        return this;
    }

    private void report(String step) {
        long bytes =
                plans.values().stream().mapToLong(StreamState::transferredBytes).sum();
        long total = Math.max(bytes, totalBytes());
        int percent = Math.max(last.percent(), (int) Math.min(99, 100 * bytes / Math.max(1, total)));
        if (percent > last.percent() || !step.equals(last.step())) {
            var remaining = Optional.of(clock.now().minus(streamingSince))
                    .filter(any -> bytes > 0)
                    .map(elapsed -> elapsed.multipliedBy(total - bytes).dividedBy(bytes));
            last = new RingOperation.Progress(step, percent, bytes, total, remaining);
            run.operation().report(last);
        }
    }

    private long totalBytes() {
        return plans.values().stream().mapToLong(StreamState::totalBytes).sum();
    }

    /** The outcome bypasses the host's mailbox, so it can overtake the last events. A reply of the host cannot. */
    private Behavior<Object> onOutcome(Operation.Outcome received) {
        if (received instanceof Operation.Refused && ++refusals < REFUSALS_MAX) {
            getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), Send.INSTANCE);
        } else {
            outcome = received;
            host.tell(new RingHost.GetState(getContext().getSelf()));
        }
        return this;
    }

    private Behavior<Object> end() {
        if (outcome instanceof Operation.Completed completed) {
            completed.missing().forEach(data -> getContext().getLog().warn("{}", data));
            run.operation()
                    .report(new RingOperation.Progress(
                            "completed", 100, totalBytes(), totalBytes(), Optional.of(Duration.ZERO)));
            run.operation().complete(completed);
        } else {
            run.operation()
                    .fail(new RingException(
                            outcome instanceof Operation.Refused
                                    ? RingException.Kind.REFUSED
                                    : RingException.Kind.FAILED,
                            outcome.reason()));
        }
        return Behaviors.stopped();
    }
}
