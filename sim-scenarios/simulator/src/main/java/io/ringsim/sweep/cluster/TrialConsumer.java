package io.ringsim.sweep.cluster;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.history.RunResult;
import io.ringsim.sweep.cluster.SweepMessage.Assignment;
import io.ringsim.sweep.cluster.SweepMessage.Finished;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A worker actor that runs one trial at a time. It sends the result to the sweep host, then requests the next trial.
 */
final class TrialConsumer {
    sealed interface Command {}

    private record Delivered(ConsumerController.Delivery<Assignment> delivery) implements Command {}

    /** A trial has ended. The result is empty if the trial could not be run; the sweep host then runs it locally. */
    private record Ran(ConsumerController.Delivery<Assignment> delivery, Optional<RunResult> result)
            implements Command {}

    private final ActorContext<Command> context;
    private final Address hostAddress;
    private final Function<Assignment, CompletionStage<RunResult>> trialRunner;

    static Behavior<Command> create(Address hostAddress, Function<Assignment, CompletionStage<RunResult>> trialRunner) {
        return Behaviors.setup(context -> {
            var deliveries = context.messageAdapter(ConsumerController.<Assignment>deliveryClass(), Delivered::new);
            context.spawn(ConsumerController.create(SweepSystem.WORKERS), "delivery")
                    .tell(new ConsumerController.Start<>(deliveries));
            var consumer = new TrialConsumer(context, hostAddress, trialRunner);
            return Behaviors.receive(Command.class)
                    .onMessage(Delivered.class, consumer::onDelivered)
                    .onMessage(Ran.class, consumer::onRan)
                    .build();
        });
    }

    private TrialConsumer(
            ActorContext<Command> context,
            Address hostAddress,
            Function<Assignment, CompletionStage<RunResult>> trialRunner) {
        this.context = context;
        this.hostAddress = hostAddress;
        this.trialRunner = trialRunner;
    }

    private Behavior<Command> onDelivered(Delivered next) {
        context.pipeToSelf(
                trialRunner.apply(next.delivery().message()),
                (result, failure) -> new Ran(next.delivery(), Optional.ofNullable(result)));
        return Behaviors.same();
    }

    private Behavior<Command> onRan(Ran ran) {
        var trial = ran.delivery().message();
        var producer = Adapter.toClassic(context.getSystem()).actorSelection(hostAddress + "/user");
        ran.result()
                .ifPresent(result -> producer.tell(
                        new Finished(trial.queue(), trial.number(), result), akka.actor.ActorRef.noSender()));
        ran.delivery().confirmTo().tell(ConsumerController.confirmed());
        return Behaviors.same();
    }
}
