package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.ringsim.data.Amounts;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a node repairs its primary ranges, like a cron job with {@code nodetool repair -pr}. */
record RepairSchedule(Duration interval) {
    static final String KEY = "repair-interval";

    /** The schedule of a ring that follows its cluster, unless it sets another. */
    static final RepairSchedule DAILY = new RepairSchedule(Duration.ofDays(1));

    static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private record Event(Optional<Operation.Outcome> outcome) {
        static final Event DUE = new Event(Optional.empty());
    }

    RepairSchedule {
        if (interval.toSeconds() < 1) {
            throw new IllegalArgumentException("is too short");
        }
    }

    /** Reads {@value #KEY} from the keys of {@code ringsim.host}. Returns empty if it is not set. */
    static Optional<RepairSchedule> of(Config keys) {
        return keys.getString(KEY).isEmpty()
                ? Optional.empty()
                : Optional.of(new RepairSchedule(keys.getDuration(KEY)));
    }

    static Repair request(NodeId node) {
        return Repair.of(node.value()).withPrimaryRange();
    }

    /** Each name has its own time of day, so that restarts do not postpone the repair, and nodes seldom repair at once. */
    Duration firstDelay(String name, Instant now) {
        long millis = interval.toMillis();
        long offset = Randomness.of(name.hashCode()).nextLong() % millis;
        return Duration.ofMillis(Math.floorMod(offset - now.toEpochMilli(), millis));
    }

    Duration delayAfter(Operation.Outcome outcome) {
        return outcome instanceof Operation.Completed || outcome.equals(Node.CancelRepair.OUTCOME)
                ? interval
                : RETRY_DELAY;
    }

    /** Returns an actor that keeps this schedule for one node. A {@link ClusterFollower} does that itself, between its other operations. */
    Behavior<?> repairing(ActorRef<RingHost.Command> host, NodeId node) {
        return Behaviors.<Event>setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(RingHost.class);
            timers.startSingleTimer(
                    Event.DUE,
                    firstDelay(node.value(), Clock.of(context.getSystem()).instant()));
            var replyTo = context.messageAdapter(Operation.Outcome.class, ended -> new Event(Optional.of(ended)));
            return Behaviors.receiveMessage(event -> {
                if (event.outcome().isEmpty()) {
                    host.tell(new HostActor.ScheduledRepair(new RingHost.Operate(request(node), replyTo)));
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
                                    Amounts.duration(delayAfter(outcome)),
                                    outcome.reason());
                }
                timers.startSingleTimer(Event.DUE, delayAfter(outcome));
                return Behaviors.same();
            });
        }));
    }
}
