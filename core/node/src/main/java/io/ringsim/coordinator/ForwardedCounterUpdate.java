package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.StorageMessage.CounterResponse;
import java.time.Duration;

/** Waits for a counter update that was forwarded to its leader replica, and relays the outcome to the client. */
final class ForwardedCounterUpdate {
    private ForwardedCounterUpdate() {}

    static Behavior<Replicas.Event> create(
            long id,
            ConsistencyLevel level,
            Duration timeout,
            WaitingClient<WriteOutcome> client,
            ActorRef<? super Coordinator.Ended> ended) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Replicas.TimedOut.INSTANCE, timeout);
            return Behaviors.receive(Replicas.Event.class)
                    .onAnyMessage(event -> {
                        client.tell(outcomeOf(event, level));
                        ended.tell(new Coordinator.Ended(id));
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    /** Returns the outcome that the leader has reported, or a timeout for any other event. */
    private static WriteOutcome outcomeOf(Replicas.Event event, ConsistencyLevel level) {
        if (event instanceof Replicas.Answered answered && answered.answer() instanceof CounterResponse response) {
            return response.outcome();
        }
        return new WriteTimedOut(level, /* received= */ 0, /* required= */ 1, WriteType.COUNTER);
    }
}
