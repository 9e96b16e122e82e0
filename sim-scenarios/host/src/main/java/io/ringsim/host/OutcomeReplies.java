package io.ringsim.host;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.RingHost.CommandWithOutcome;
import io.ringsim.operation.Operation;
import java.util.List;

/** The rules by which each {@link CommandWithOutcome} receives its reply. */
final class OutcomeReplies {
    static final Operation.Outcome HOST_STOPPED = new Operation.Failed("the host has stopped", List.of());

    private OutcomeReplies() {}

    /** Returns the command for the {@link HostActor}, with another reply address. */
    static RingHost.Command withReplyTo(CommandWithOutcome command, ActorRef<Operation.Outcome> replyTo) {
        return switch (command) {
            case RingHost.Operate operate -> new RingHost.Operate(operate.request(), replyTo);
            case RingHost.StopNode stop -> new RingHost.StopNode(stop.node(), replyTo);
            case RingHost.CrashNode crash -> new RingHost.CrashNode(crash.node(), replyTo);
            case RingHost.StartNode start -> new RingHost.StartNode(start.node(), replyTo);
            case RingHost.CancelJoin cancel -> new RingHost.CancelJoin(cancel.node(), replyTo);
            case RingHost.SetThrottles set -> new RingHost.SetThrottles(set.node(), set.throttles(), replyTo);
            case RingHost.ForceRemoval _ -> new RingHost.ForceRemoval(replyTo);
            case RingHost.Init _ -> new RingHost.Init(replyTo);
            case RingHost.Drain _ -> new RingHost.Drain(replyTo);
            default -> throw new IllegalArgumentException("the supervisor handles " + command + " itself");
        };
    }

    /** Starts an actor that replies to the commands that were in the mailbox of a host when it stopped, or were sent to it later. */
    static void replyToDeadLetters(ActorSystem<?> system) {
        Behavior<DeadLetter> behavior = Behaviors.receiveMessage(letter -> {
            if (letter.message() instanceof CommandWithOutcome command) {
                command.replyTo().tell(HOST_STOPPED);
            }
            return Behaviors.same();
        });
        var actor = system.systemActorOf(behavior, "ringsim-dead-letters", Props.empty());
        system.classicSystem().eventStream().subscribe(Adapter.toClassic(actor), DeadLetter.class);
    }
}
