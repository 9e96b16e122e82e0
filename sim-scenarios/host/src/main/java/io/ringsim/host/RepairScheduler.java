package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Amounts;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An actor that runs the repairs of one node according to a {@link RepairSchedule}. It is not used if the ring follows
 * its cluster, because the {@link ClusterFollower} then runs the repairs between its other operations.
 */
final class RepairScheduler {
    /** The outcome of a repair, or {@link #DUE} when the next one must start. */
    private record Event(Optional<Operation.Outcome> outcome) {
        static final Event DUE = new Event(Optional.empty());
    }

    /** The longest delay of one timer. Akka rejects a delay of more than 2^31 of its ticks. */
    private static final Duration TIMER_MAX = Duration.ofDays(1);

    private static final String REPEATED = "the scheduled repair of {} is repeated in {}: {}";

    private final ActorContext<Event> context;
    private final TimerScheduler<Event> timers;
    private final RepairSchedule schedule;
    private final NodeId node;

    /** Whether the actor repairs all ranges of the node, and stops at a {@linkplain RepairSchedule#isFinal final} outcome. */
    private final boolean isOnce;

    /** The part of the delay that remains when the timer fires. */
    private Duration remainingDelay = Duration.ZERO;

    /** The reason of the last warning, which is not logged twice in a row. */
    private String lastReason = "";
    /** Whether the last repair has failed. A single failure is normal while a replica starts or restarts. */
    private boolean hasFailed;

    private RepairScheduler(
            ActorContext<Event> context,
            TimerScheduler<Event> timers,
            RepairSchedule schedule,
            NodeId node,
            boolean isOnce) {
        this.isOnce = isOnce;
        this.context = context;
        this.timers = timers;
        this.schedule = schedule;
        this.node = node;
    }

    static Behavior<?> create(
            RepairSchedule schedule, Duration firstDelay, ActorRef<RingHost.Command> host, NodeId node) {
        return Behaviors.<Event>setup(context -> Behaviors.withTimers(timers ->
                new RepairScheduler(context, timers, schedule, node, /* isOnce= */ false).start(firstDelay, host)));
    }

    /** Returns an actor that repairs all ranges of the node now, until the outcome is final. It also serves a {@link ClusterFollower}'s node. */
    static Behavior<?> once(RepairSchedule schedule, ActorRef<RingHost.Command> host, NodeId node) {
        return Behaviors.<Event>setup(context -> Behaviors.withTimers(timers ->
                new RepairScheduler(context, timers, schedule, node, /* isOnce= */ true).start(Duration.ZERO, host)));
    }

    private Behavior<Event> start(Duration firstDelay, ActorRef<RingHost.Command> host) {
        context.setLoggerName(RingHost.class);
        awaitNextRepair(firstDelay);

        var replyTo = context.messageAdapter(Operation.Outcome.class, outcome -> new Event(Optional.of(outcome)));
        return Behaviors.receiveMessage(
                event -> event.outcome().map(this::onEnded).orElseGet(() -> onDue(host, replyTo)));
    }

    private void awaitNextRepair(Duration delay) {
        var timerDelay = Collections.min(List.of(delay, TIMER_MAX));
        remainingDelay = delay.minus(timerDelay);
        timers.startSingleTimer(Event.DUE, timerDelay);
    }

    private Behavior<Event> onDue(ActorRef<RingHost.Command> host, ActorRef<Operation.Outcome> replyTo) {
        if (remainingDelay.isZero()) {
            var request = isOnce ? Repair.of(node.value()) : RepairSchedule.request(node);
            host.tell(new HostActor.ScheduledRepair(new RingHost.Operate(request, replyTo)));
        } else {
            awaitNextRepair(remainingDelay);
        }
        return Behaviors.same();
    }

    private Behavior<Event> onEnded(Operation.Outcome outcome) {
        var delay = schedule.delayAfter(outcome);
        var log = context.getLog();
        boolean isFinal = RepairSchedule.isFinal(outcome);
        if (outcome instanceof Operation.Completed) {
            lastReason = "";
            log.info("the scheduled repair of {} has completed", node);
        } else if (isFinal) {
            lastReason = "";
            log.warn("the scheduled repair of {} needs an operator: {}", node, outcome.reason());
        } else if (!hasFailed) {
            log.info(REPEATED, node, Amounts.duration(delay), outcome.reason());
        } else if (!outcome.reason().equals(lastReason)) {
            lastReason = outcome.reason();
            log.warn(REPEATED, node, Amounts.duration(delay), lastReason);
        }
        hasFailed = !isFinal;
        awaitNextRepair(delay);
        return isOnce && isFinal ? Behaviors.stopped() : Behaviors.same();
    }
}
