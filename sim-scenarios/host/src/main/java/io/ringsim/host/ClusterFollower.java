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
import org.slf4j.event.Level;

/**
 * Keeps the single node of an embedded host in line with the Akka cluster, by running the steps that the {@link
 * Reconciler} chooses, one at a time. The actor consults the reconciler every second and after each completed step. It
 * also runs the scheduled repairs, and delays the member's shutdown until the node has handed over its data.
 *
 * <p>The steps of a node that has not joined the ring yet are run by {@code HostJoin} instead.
 */
final class ClusterFollower extends AbstractBehavior<ClusterFollower.Command> {
    sealed interface Command {}

    /** The latest state of the host's node. */
    record Observed(ActorRef<Node.Command> actor, Node.State state) implements Command {}

    /**
     * Announces that the member is shutting down. This actor completes {@code done} when the member may exit, or when
     * the timeout expires. A timeout of zero means that the member was downed.
     */
    record HandOver(CompletableFuture<Done> done, Duration timeout) implements Command {}

    /** Starts the scheduled repairs, of which the first is due after the delay. */
    record ScheduleRepairs(RepairSchedule schedule, Duration firstDelay) implements Command {}

    private record Inspected(Node.State state) implements Command {}

    private record OperationEnded(Operation.Outcome outcome) implements Command {}

    private record LogReplied(SchemaOutcome outcome) implements Command {}

    private record HandoffReplied(Handoff.Remaining remaining) implements Command {}

    private record NodeStopped(ActorRef<Node.Command> actor) implements Command {}

    private enum Signal implements Command {
        TICK
    }

    /**
     * The state of the ring for which a step was chosen. When this state changes, the running operation is cancelled,
     * and the completed steps must be run again.
     */
    private record Basis(TokenRing ring, List<NodeId> down) {}

    private static final Duration TICK = Duration.ofSeconds(1);

    /** The pause after a failed operation, in which another node can begin its own. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final ActorRef<RingHost.Command> host;
    private final ClusterObserver observer;
    private final Clock clock;
    private final Set<FollowStep> completedSteps = new LinkedHashSet<>();

    private @Nullable ActorRef<Node.Command> node;
    private Node.@Nullable State state;
    private @Nullable FollowStep runningStep;
    private @Nullable HandOver handOver;
    /** Whether this actor has cancelled the operation that it started last. */
    private boolean isCancelled;

    private Duration handOverStart = Duration.ZERO;
    private Duration pausedUntil = Duration.ZERO;
    private RepairSchedule repairs = RepairSchedule.DAILY;
    private Instant nextRepair = Instant.MAX;
    /** Whether the last repair has failed. A single failure is normal while a replica starts or restarts. */
    private boolean hasRepairFailed;

    /** The lines that are not logged again until a step completes. */
    private final Set<String> loggedLines = new LinkedHashSet<>();

    static Behavior<Command> create(ActorRef<RingHost.Command> host, ClusterObserver observer) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.TICK, TICK);
            return new ClusterFollower(context, host, observer);
        }));
    }

    private ClusterFollower(ActorContext<Command> context, ActorRef<RingHost.Command> host, ClusterObserver observer) {
        super(context);
        context.setLoggerName(RingHost.class);
        this.host = host;
        this.observer = observer;
        this.clock = Clock.of(context.getSystem());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Observed.class, this::onObserved)
                .onMessage(ScheduleRepairs.class, this::onScheduleRepairs)
                .onMessage(NodeStopped.class, this::onNodeStopped)
                .onMessage(HandOver.class, this::onHandOver)
                .onMessageEquals(Signal.TICK, this::requestState)
                .onMessage(Inspected.class, inspected -> reconcile(inspected.state()))
                .onMessage(OperationEnded.class, ended -> onOperationEnded(ended.outcome()))
                .onMessage(LogReplied.class, reply -> onLogReplied(reply.outcome()))
                .onMessage(HandoffReplied.class, reply -> onHandoffReplied(reply.remaining()))
                .build();
    }

    private Behavior<Command> onObserved(Observed observed) {
        if (!observed.actor().equals(node)) {
            node = observed.actor();
            getContext().watchWith(observed.actor(), new NodeStopped(observed.actor()));
        }
        if (state == null) { // later states are set by reconcile(), which compares each with the previous one
            state = observed.state();
        }
        observer.observe(observed.state());
        return this;
    }

    private Behavior<Command> onScheduleRepairs(ScheduleRepairs command) {
        repairs = command.schedule();
        nextRepair = clock.instant().plus(command.firstDelay());
        return this;
    }

    /**
     * Forgets a pending request to the metadata log, because a stopped node never replies. A running operation is kept,
     * because the host reports its outcome even if the node has stopped.
     */
    private Behavior<Command> onNodeStopped(NodeStopped stopped) {
        if (stopped.actor().equals(node)) {
            node = null;
        }
        if (runningStep instanceof FollowStep.Logged) {
            runningStep = null;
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
        return requestState();
    }

    /**
     * Requests the node's state, whose arrival triggers {@link #reconcile}. Polling is needed because the node does not
     * publish changes of the metadata log's voters. If no node is running, ends a pending hand-over instead.
     */
    private Behavior<Command> requestState() {
        if (handOver != null && handOver.done().isDone()) {
            return this;
        }
        if (node != null) {
            node.tell(new Node.GetState(getContext().messageAdapter(Node.State.class, Inspected::new)));
        } else if (handOver != null && state != null) {
            endHandOver(handOver, "its node has stopped", Level.ERROR);
        } else if (handOver != null && hasTimedOut(handOver)) {
            getContext()
                    .getLog()
                    .error("the member stops before its node has started. At risk: all of the node's data");
            handOver.done().complete(Done.getInstance());
        }
        return this;
    }

    /**
     * Asks the reconciler for the next step. Cancels the running operation if it is obsolete, and then either ends the
     * hand-over or starts the step.
     */
    private Behavior<Command> reconcile(Node.State latest) {
        boolean isNewBasis = state != null && !basisOf(state).equals(basisOf(latest));
        state = latest;
        if (isNewBasis) {
            completedSteps.clear();
        }
        var reconciler = observer.observe(latest);
        var step = reconciler.next(shutdownProgress(), isRepairDue());
        reconciler.obstacle().ifPresent(this::warnOnce);

        if (runningStep instanceof FollowStep.Operate operation) {
            boolean isObsolete = isNewBasis || !step.equals(runningStep);
            // An operation that has taken its node out of the ring is about to complete.
            if (isObsolete && latest.ring().isMember(operation.request().node())) {
                cancel("the ring has changed");
            }
        }

        if (handOver != null && step instanceof FollowStep.Exit) {
            endHandOver(handOver, "no successor has come", Level.INFO);
        } else if (handOver != null && hasTimedOut(handOver)) {
            endHandOver(
                    handOver,
                    handOver.timeout().isZero() ? "it was downed" : "its shutdown has timed out",
                    Level.ERROR);
        } else if (runningStep == null && node != null) {
            maybeStart(step, node, latest.node());
        }
        return this;
    }

    private boolean isRepairDue() {
        return !clock.instant().isBefore(nextRepair);
    }

    private boolean hasTimedOut(HandOver request) {
        return clock.now().minus(handOverStart).compareTo(request.timeout()) >= 0;
    }

    private static Basis basisOf(Node.State state) {
        return new Basis(state.ring(), state.down());
    }

    private Optional<Reconciler.Shutdown> shutdownProgress() {
        return Optional.ofNullable(handOver)
                .map(request ->
                        new Reconciler.Shutdown(clock.now().minus(handOverStart), request.timeout(), completedSteps));
    }

    /** Starts a step, except that no operation starts during the pause that follows a failed one. */
    private void maybeStart(FollowStep step, ActorRef<Node.Command> actor, NodeId self) {
        var context = getContext();
        if (step instanceof FollowStep.Operate operation && clock.now().compareTo(pausedUntil) >= 0) {
            runningStep = step;
            isCancelled = false;
            infoOnce("starting the " + describe(operation.request()));
            var replyTo = context.messageAdapter(Operation.Outcome.class, OperationEnded::new);
            var command = new RingHost.Operate(operation.request(), replyTo);
            host.tell(operation.request() instanceof Repair ? new HostActor.ScheduledRepair(command) : command);
        } else if (step instanceof FollowStep.Logged entry) {
            runningStep = step;
            actor.tell(
                    new Node.AskMetadata(entry.request(context.messageAdapter(SchemaOutcome.class, LogReplied::new))));
        } else if (step instanceof FollowStep.TransferHints) {
            actor.tell(new Node.HandOff(new Handoff(
                    /* ignoresNew= */ false, context.messageAdapter(Handoff.Remaining.class, HandoffReplied::new))));
        } else if (step instanceof FollowStep.Wait wait && !wait.reason().isEmpty()) {
            infoOnce(self + " does not stop yet: " + wait.reason());
        }
    }

    private void cancel(String reason) {
        isCancelled = true;
        if (node != null
                && runningStep instanceof FollowStep.Operate operation
                && operation.request() instanceof Repair) {
            // The repair may have yielded to an operation of the application, which must continue.
            node.tell(new Node.CancelRepair(
                    /* isScheduledOnly= */ true, getContext().getSystem().ignoreRef()));
        } else if (node != null) {
            node.tell(new Node.InterruptOperation(reason));
        }
    }

    private Behavior<Command> onOperationEnded(Operation.Outcome outcome) {
        if (!(runningStep instanceof FollowStep.Operate operation)) {
            return this;
        }
        runningStep = null;
        var request = operation.request();
        boolean isFirstRepairAttempt = request instanceof Repair && !hasRepairFailed;
        if (request instanceof Repair) {
            hasRepairFailed = !(outcome instanceof Operation.Completed);
            boolean wasInterrupted = isCancelled && hasRepairFailed;
            nextRepair =
                    clock.instant().plus(wasInterrupted ? RepairSchedule.RETRY_DELAY : repairs.delayAfter(outcome));
        }
        if (outcome instanceof Operation.Completed completed) {
            loggedLines.clear();
            completed.missing().forEach(data -> getContext().getLog().warn("{}", data));
            infoOnce("the " + describe(request) + " has completed");
            return isCancelled ? this : onCompleted(operation);
        }
        if (!isCancelled) {
            pausedUntil = clock.now().plus(RETRY_DELAY);
            var line = "the " + describe(request) + " did not complete, and is repeated while it is due: "
                    + outcome.reason();
            if (isFirstRepairAttempt) {
                getContext().getLog().info("{}", line);
            } else {
                warnOnce(line);
            }
        }
        if (request instanceof Decommission && outcome instanceof Operation.Failed && node != null) {
            maybeStart(new FollowStep.Abort(request.node()), node, request.node()); // a LEAVING node blocks all joins
        }
        return this;
    }

    private Behavior<Command> onLogReplied(SchemaOutcome outcome) {
        var step = runningStep;
        if (!(step instanceof FollowStep.Logged)) {
            return this;
        }
        runningStep = null;
        if (outcome instanceof SchemaOutcome.Failure failure) {
            warnOnce("a request to the metadata log has failed, and is repeated: " + failure.reason());
            return this;
        }
        return onCompleted(step);
    }

    private Behavior<Command> onHandoffReplied(Handoff.Remaining remaining) {
        return remaining.total() == 0 ? onCompleted(new FollowStep.TransferHints()) : this;
    }

    /**
     * Records a completed step, and continues with the next step at once. If the same step had completed before, waits
     * for the next tick instead, so that a step without effect is not repeated in a busy loop.
     */
    private Behavior<Command> onCompleted(FollowStep step) {
        return completedSteps.add(step) ? requestState() : this;
    }

    /** Lets the shutdown continue, and logs the data that is at risk, if any, at the given level. */
    private void endHandOver(HandOver request, String cause, Level level) {
        if (!request.done().complete(Done.getInstance()) || state == null) {
            return;
        }
        var risks = observer.observe(state).risks(shutdownProgress().orElseThrow());
        if (risks.isEmpty()) {
            return;
        }
        var line = state.node() + " stops, because " + cause + ". At risk: " + String.join("; ", risks);
        if (level == Level.ERROR) {
            getContext().getLog().error("{}", line);
        } else {
            getContext().getLog().info("{}", line);
        }
    }

    private static String describe(Request request) {
        return request instanceof StreamRanges stream
                ? "stream of keyspace " + stream.keyspace() + " from " + stream.node() + " to " + stream.target()
                : request.kind() + " of " + request.node();
    }

    private void infoOnce(String line) {
        if (loggedLines.add(line)) {
            getContext().getLog().info("{}", line);
        }
    }

    private void warnOnce(String line) {
        if (loggedLines.add(line)) {
            getContext().getLog().warn("{}", line);
        }
    }
}
