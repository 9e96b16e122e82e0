package com.example;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A seat that one customer at a time can hold for 15 minutes. */
public final class Seat {
    public sealed interface Command {}

    /** Tries to hold the seat. The reply is the customer who holds it afterwards. */
    public record Hold(String customer, ActorRef<String> replyTo) implements Command {}

    private record Expired() implements Command {}

    private Seat() {}

    public static Behavior<Command> free() {
        return Behaviors.withTimers(timers -> Behaviors.receive(Command.class)
                .onMessage(Hold.class, hold -> {
                    timers.startSingleTimer(new Expired(), Duration.ofMinutes(15));
                    hold.replyTo().tell(hold.customer());
                    return held(hold.customer());
                })
                .build());
    }

    private static Behavior<Command> held(String holder) {
        return Behaviors.receive(Command.class)
                .onMessage(Hold.class, hold -> {
                    hold.replyTo().tell(holder);
                    return Behaviors.same();
                })
                .onMessage(Expired.class, expired -> free())
                .build();
    }
}
