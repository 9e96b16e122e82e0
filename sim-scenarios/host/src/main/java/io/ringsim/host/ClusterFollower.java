package io.ringsim.host;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.host.follow.FollowStep;
import io.ringsim.host.follow.Reconciler;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Handoff;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps that the {@link Reconciler} chooses for the one node of an embedded host, one at a time. It asks every
 * second, and after each step that has completed. {@code HostJoin} runs the steps of a node that has not joined yet.
 */
final class ClusterFollower extends AbstractBehavior<ClusterFollower.Command> {
    sealed interface Command {}

    /** The latest state of the host's node. */
    record Observed(ActorRef<Node.Command> actor, Node.State state) implements Command {}

    /** The member is shutting down. {@code done} completes when it may exit, and at the latest after the timeout. */
    record HandOver(CompletableFuture<Done> done, Duration timeout) implements Command {}

    private record Inspected(Node.State state) implements Command {}

    private record OperationEnded(Operation.Outcome outcome) implements Command {}

    private record LogReplied(SchemaOutcome outcome) implements Command {}

    private record HandoffReplied(Handoff.Remaining remaining) implements Command {}

    private record NodeStopped(ActorRef<Node.Command> actor) implements Command {}

    private enum Signal implements Command {
        TICK
    }

    /** The facts on which a step relies. When they change, the running step is cancelled, and completed ones no longer count. */
    private record Basis(TokenRing ring, List<NodeId> down) {}

    private static final Duration TICK = Duration.ofSeconds(1);

    /** The pause after a failed operation, in which another node can begin its own. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final ActorRef<RingHost.Command> host;
    private final RepairSchedule repairs;
    private final ClusterObserver observer;
    private final Clock clock;
    private final Set<FollowStep> completed = new LinkedHashSet<>();

    private @Nullable ActorRef<Node.Command> node;
    private Node.@Nullable State state;
    private @Nullable FollowStep running;
    private @Nullable HandOver handOver;
    private boolean isCancelled;
    private Duration handOverStart = Duration.ZERO;
    private Duration pausedUntil = Duration.ZERO;
    private Instant nextRepair;

    /** The lines that are not logged again until a step completes. */
    private final Set<String> logged = new LinkedHashSet<>();

    static Behavior<Command> create(
            ActorRef<RingHost.Command> host, String name, RepairSchedule repairs, ClusterObserver observer) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.TICK, TICK);
            return new ClusterFollower(context, host, name, repairs, observer);
        }));
    }

    private ClusterFollower(
            ActorContext<Command> context,
            ActorRef<RingHost.Command> host,
            String name,
            RepairSchedule repairs,
            ClusterObserver observer) {
        super(context);
        context.setLoggerName(RingHost.class);
        this.host = host;
        this.repairs = repairs;
        this.observer = observer;
        this.clock = Clock.of(context.getSystem());
        this.nextRepair = clock.instant().plus(repairs.firstDelay(name, clock.instant()));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Observed.class, this::onObserved)
                .onMessage(NodeStopped.class, this::onNodeStopped)
                .onMessage(HandOver.class, this::onHandOver)
                .onMessageEquals(Signal.TICK, this::inspect)
                .onMessage(Inspected.class, inspected -> reconcile(inspected.state()))
                .onMessage(OperationEnded.class, ended -> onOperationEnded(ended.outcome()))
                .onMessage(LogReplied.class, reply -> onLogReplied(reply.outcome()))
                .onMessage(
                        HandoffReplied.class,
                        reply -> reply.remaining().total() == 0 ? onCompleted(new FollowStep.TransferHints()) : this)
                .build();
    }

    private Behavior<Command> onObserved(Observed observed) {
        if (!observed.actor().equals(node)) {
            node = observed.actor();
            getContext().watchWith(observed.actor(), new NodeStopped(observed.actor()));
        }
        state = state == null ? observed.state() : state;
        observer.observe(observed.state());
        return this;
    }

    /** The host reports the end of an operation in any case, but a stopped log replies no more. */
    private Behavior<Command> onNodeStopped(NodeStopped stopped) {
        if (stopped.actor().equals(node)) {
            node = null;
        }
        if (running instanceof FollowStep.Logged) {
            running = null;
        }
        return this;
    }

    private Behavior<Command> onHandOver(HandOver request) {
        boolean isLeaving = state != null && state.mode() == Mode.LEAVING;
        if (handOver == null && !isLeaving) {
            cancel("the member is shutting down");
        }
        handOver = request;
        handOverStart = clock.now();
        return inspect();
    }

    /** Asks the node, because it does not publish a change of the voters. */
    private Behavior<Command> inspect() {
        if (handOver != null && handOver.done().isDone()) {
            return this;
        }
        if (node != null) {
            node.tell(new Node.GetState(getContext().messageAdapter(Node.State.class, Inspected::new)));
        } else if (handOver != null && state != null) {
            exit(handOver, "its node has stopped", true);
        } else if (handOver != null && hasTimedOut(handOver)) {
            getContext()
                    .getLog()
                    .error("the member stops before its node has started. At risk: all of the node's data");
            handOver.done().complete(Done.getInstance());
        }
        return this;
    }

    private Behavior<Command> reconcile(Node.State now) {
        boolean isNewBasis = state != null && !basisOf(state).equals(basisOf(now));
        state = now;
        if (isNewBasis) {
            completed.clear();
        }
        var reconciler = observer.observe(now);
        var step = reconciler.next(shutdown(), !clock.instant().isBefore(nextRepair));
        reconciler.obstacle().ifPresent(this::warn);

        if (running instanceof FollowStep.Operate operation && (isNewBasis || !step.equals(running))) {
            // An operation that has taken its node out of the ring is about to complete.
            if (now.ring().isMember(operation.request().node())) {
                cancel("the ring has changed");
            }
        }
        if (handOver != null && step instanceof FollowStep.Exit) {
            exit(handOver, "no successor has come", false);
        } else if (handOver != null && hasTimedOut(handOver)) {
            exit(handOver, handOver.timeout().isZero() ? "it was downed" : "its shutdown has timed out", true);
        } else if (running == null && node != null) {
            start(step, node, now.node());
        }
        return this;
    }

    private boolean hasTimedOut(HandOver request) {
        return clock.now().minus(handOverStart).compareTo(request.timeout()) >= 0;
    }

    private static Basis basisOf(Node.State state) {
        return new Basis(state.ring(), state.down());
    }

    private Optional<Reconciler.Shutdown> shutdown() {
        return Optional.ofNullable(handOver)
                .map(request ->
                        new Reconciler.Shutdown(clock.now().minus(handOverStart), request.timeout(), completed));
    }

    private void start(FollowStep step, ActorRef<Node.Command> actor, NodeId self) {
        var context = getContext();
        if (step instanceof FollowStep.Operate operation && clock.now().compareTo(pausedUntil) >= 0) {
            running = step;
            isCancelled = false;
            info("starting the " + describe(operation.request()));
            var replyTo = context.messageAdapter(Operation.Outcome.class, OperationEnded::new);
            var command = new RingHost.Operate(operation.request(), replyTo);
            host.tell(operation.request() instanceof Repair ? new HostActor.ScheduledRepair(command) : command);
        } else if (step instanceof FollowStep.Logged entry) {
            running = step;
            actor.tell(
                    new Node.AskMetadata(entry.request(context.messageAdapter(SchemaOutcome.class, LogReplied::new))));
        } else if (step instanceof FollowStep.TransferHints) {
            actor.tell(new Node.HandOff(
                    new Handoff(false, context.messageAdapter(Handoff.Remaining.class, HandoffReplied::new))));
        } else if (step instanceof FollowStep.Wait wait && !wait.reason().isEmpty()) {
            info(self + " does not stop yet: " + wait.reason());
        }
    }

    private void cancel(String reason) {
        isCancelled = true;
        if (node != null && running instanceof FollowStep.Operate operation && operation.request() instanceof Repair) {
            // The repair may have yielded to an operation of the application, which must continue.
            node.tell(new Node.CancelRepair(true, getContext().getSystem().ignoreRef()));
        } else if (node != null) {
            node.tell(new Node.CancelOperation(reason));
        }
    }

    private Behavior<Command> onOperationEnded(Operation.Outcome outcome) {
        if (!(running instanceof FollowStep.Operate operation)) {
            return this;
        }
        running = null;
        var request = operation.request();
        if (request instanceof Repair) {
            nextRepair = clock.instant()
                    .plus(
                            isCancelled && !(outcome instanceof Operation.Completed)
                                    ? RepairSchedule.RETRY_DELAY
                                    : repairs.delayAfter(outcome));
        }
        if (outcome instanceof Operation.Completed done) {
            logged.clear();
            done.missing().forEach(data -> getContext().getLog().warn("{}", data));
            info("the " + describe(request) + " has completed");
            return isCancelled ? this : onCompleted(operation);
        }
        if (!isCancelled) {
            pausedUntil = clock.now().plus(RETRY_DELAY);
            warn("the " + describe(request) + " did not complete, and is repeated while it is due: "
                    + outcome.reason());
        }
        if (request instanceof Decommission && outcome instanceof Operation.Failed && node != null) {
            start(new FollowStep.Abort(request.node()), node, request.node()); // a LEAVING node blocks all joins
        }
        return this;
    }

    private Behavior<Command> onLogReplied(SchemaOutcome outcome) {
        var step = running;
        if (!(step instanceof FollowStep.Logged)) {
            return this;
        }
        running = null;
        if (outcome instanceof SchemaOutcome.Failure failure) {
            warn("a request to the metadata log has failed, and is repeated: " + failure.reason());
            return this;
        }
        return onCompleted(step);
    }

    /** Continues at once, unless the step had completed before: one that has no effect must not be repeated without a pause. */
    private Behavior<Command> onCompleted(FollowStep step) {
        return completed.add(step) ? inspect() : this;
    }

    private void exit(HandOver request, String cause, boolean isForced) {
        if (!request.done().complete(Done.getInstance()) || state == null) {
            return;
        }
        var risks = observer.observe(state).risks(shutdown().orElseThrow());
        var line = state.node() + " stops, because " + cause + ". At risk: " + String.join("; ", risks);
        if (isForced && !risks.isEmpty()) {
            getContext().getLog().error("{}", line);
        } else if (!risks.isEmpty()) {
            getContext().getLog().info("{}", line);
        }
    }

    private static String describe(Request request) {
        return request instanceof StreamRanges stream
                ? "stream of keyspace " + stream.keyspace() + " from " + stream.node() + " to " + stream.target()
                : request.kind() + " of " + request.node();
    }

    private void info(String line) {
        if (logged.add(line)) {
            getContext().getLog().info("{}", line);
        }
    }

    private void warn(String line) {
        if (logged.add(line)) {
            getContext().getLog().warn("{}", line);
        }
    }
}
