package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Amounts;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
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

    private final ActorContext<Event> context;
    private final TimerScheduler<Event> timers;
    private final RepairSchedule schedule;
    private final NodeId node;

    private RepairScheduler(
            ActorContext<Event> context, TimerScheduler<Event> timers, RepairSchedule schedule, NodeId node) {
        this.context = context;
        this.timers = timers;
        this.schedule = schedule;
        this.node = node;
    }

    static Behavior<?> create(RepairSchedule schedule, ActorRef<RingHost.Command> host, NodeId node) {
        return Behaviors.<Event>setup(context ->
                Behaviors.withTimers(timers -> new RepairScheduler(context, timers, schedule, node).start(host)));
    }

    private Behavior<Event> start(ActorRef<RingHost.Command> host) {
        context.setLoggerName(RingHost.class);
        var now = Clock.of(context.getSystem()).instant();
        timers.startSingleTimer(Event.DUE, schedule.firstDelay(node.value(), now));

        var replyTo = context.messageAdapter(Operation.Outcome.class, outcome -> new Event(Optional.of(outcome)));
        return Behaviors.receiveMessage(
                event -> event.outcome().map(this::onEnded).orElseGet(() -> onDue(host, replyTo)));
    }

    private Behavior<Event> onDue(ActorRef<RingHost.Command> host, ActorRef<Operation.Outcome> replyTo) {
        host.tell(new HostActor.ScheduledRepair(new RingHost.Operate(RepairSchedule.request(node), replyTo)));
        return Behaviors.same();
    }

    private Behavior<Event> onEnded(Operation.Outcome outcome) {
        var delay = schedule.delayAfter(outcome);
        var log = context.getLog();
        if (!(outcome instanceof Operation.Completed completed)) {
            log.warn(
                    "the scheduled repair of {} is repeated in {}: {}",
                    node,
                    Amounts.duration(delay),
                    outcome.reason());
        } else if (completed.missing().isEmpty()) {
            log.info("the scheduled repair of {} has completed", node);
        } else {
            log.warn(
                    "the scheduled repair of {} is incomplete: {}",
                    node,
                    completed.missing().get(0));
        }
        timers.startSingleTimer(Event.DUE, delay);
        return Behaviors.same();
    }
}
