package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.util.Optional;

/** An actor that keeps a {@link RepairSchedule} for one node. A {@link ClusterFollower} does that itself, between its other operations. */
final class RepairScheduler {
    private record Event(Optional<Operation.Outcome> outcome) {
        static final Event DUE = new Event(Optional.empty());
    }

    private RepairScheduler() {}

    static Behavior<?> create(RepairSchedule schedule, ActorRef<RingHost.Command> host, NodeId node) {
        return Behaviors.<Event>setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(RingHost.class);
            timers.startSingleTimer(
                    Event.DUE,
                    schedule.firstDelay(
                            node.value(), Clock.of(context.getSystem()).instant()));
            var replyTo = context.messageAdapter(Operation.Outcome.class, ended -> new Event(Optional.of(ended)));
            return Behaviors.receiveMessage(event -> {
                if (event.outcome().isEmpty()) {
                    host.tell(
                            new HostActor.ScheduledRepair(new RingHost.Operate(RepairSchedule.request(node), replyTo)));
                    return Behaviors.same();
                }
                var outcome = event.outcome().get();
                if (outcome instanceof Operation.Completed completed
                        && !completed.missing().isEmpty()) {
                    context.getLog()
                            .warn(
                                    "the scheduled repair of {} is incomplete: {}",
                                    node,
                                    completed.missing().get(0));
                } else if (outcome instanceof Operation.Completed) {
                    context.getLog().info("the scheduled repair of {} has completed", node);
                } else {
                    context.getLog()
                            .warn(
                                    "the scheduled repair of {} is repeated in {}: {}",
                                    node,
                                    Amounts.duration(schedule.delayAfter(outcome)),
                                    outcome.reason());
                }
                timers.startSingleTimer(Event.DUE, schedule.delayAfter(outcome));
                return Behaviors.same();
            });
        }));
    }
}
