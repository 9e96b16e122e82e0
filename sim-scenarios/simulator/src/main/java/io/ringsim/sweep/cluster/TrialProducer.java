package io.ringsim.sweep.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Subscribe;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.sweep.TrialQueue;
import io.ringsim.sweep.cluster.SweepMessage.Assignment;
import io.ringsim.sweep.cluster.SweepMessage.Finished;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sweep host's actor that distributes trials to workers with Akka's work pulling. It downs unreachable workers, and
 * Akka redelivers their trials to the others.
 */
final class TrialProducer extends AbstractBehavior<TrialProducer.Command> {
    sealed interface Command permits Share, Demand, Joined, Unreachable, Finished {}

    /** Switches to a new queue of trials. */
    public record Share(TrialQueue queue) implements Command {}

    private record Demand(ActorRef<Assignment> next) implements Command {}

    private record Joined(Address member) implements Command {}

    private record Unreachable(Address member) implements Command {}

    private final String buildId;
    private final Consumer<String> log;
    private final Runnable onResultAccepted;
    private final Cluster cluster;
    private @Nullable TrialQueue queue;

    /** The sequence number of the current queue. Results for an earlier queue are dropped. */
    private int queueNumber;

    /** The recipient of the next trial, or null if no worker is waiting. */
    private @Nullable ActorRef<Assignment> sendNextTo;

    /**
     * Creates the behavior, initially without trials.
     *
     * @param log receives a message when a worker joins or is lost
     * @param onResultAccepted is run for each worker result that the sweep accepts
     */
    static Behavior<Command> create(String buildId, Consumer<String> log, Runnable onResultAccepted) {
        return Behaviors.setup(context -> new TrialProducer(context, buildId, log, onResultAccepted));
    }

    private TrialProducer(
            ActorContext<Command> context, String buildId, Consumer<String> log, Runnable onResultAccepted) {
        super(context);
        this.buildId = buildId;
        this.log = log;
        this.onResultAccepted = onResultAccepted;
        this.cluster = Cluster.get(context.getSystem());
        var joins = context.messageAdapter(
                ClusterEvent.MemberUp.class, up -> new Joined(up.member().address()));
        cluster.subscriptions().tell(Subscribe.create(joins, ClusterEvent.MemberUp.class));
        var losses = context.messageAdapter(
                ClusterEvent.UnreachableMember.class,
                lost -> new Unreachable(lost.member().address()));
        cluster.subscriptions().tell(Subscribe.create(losses, ClusterEvent.UnreachableMember.class));
        var demands = context.messageAdapter(
                WorkPullingProducerController.<Assignment>requestNextClass(), next -> new Demand(next.sendNextTo()));
        context.spawn(
                        WorkPullingProducerController.create(
                                Assignment.class, "trials", SweepSystem.WORKERS, Optional.empty()),
                        "delivery")
                .tell(new WorkPullingProducerController.Start<>(demands));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Share.class, this::onShare)
                .onMessage(Demand.class, this::onDemand)
                .onMessage(Finished.class, this::onFinished)
                .onMessage(Joined.class, this::onJoined)
                .onMessage(Unreachable.class, this::onUnreachable)
                .build();
    }

    private Behavior<Command> onShare(Share share) {
        queue = share.queue();
        queueNumber++;
        return maybeAssignTrial();
    }

    private Behavior<Command> onDemand(Demand request) {
        sendNextTo = request.next();
        return maybeAssignTrial();
    }

    /** Sends the next trial if a worker is waiting. Stops sharing the queue if its scenario is too large to send. */
    private Behavior<Command> maybeAssignTrial() {
        if (queue == null || sendNextTo == null) {
            return this;
        }
        var number = queue.borrow();
        if (number.isEmpty()) {
            return this;
        }
        var trial = queue.trial(number.getAsLong());
        String text = ScenarioWriter.write(trial.scenario());
        if (text.length() > SweepSystem.MESSAGE_BYTES_MAX / 2) {
            log.accept(trial.scenario().name() + " is too large to send to workers; running it on this machine only");
            queue = null;
        } else {
            sendNextTo.tell(new Assignment(queueNumber, number.getAsLong(), text, trial.seed(), buildId));
            sendNextTo = null;
        }
        return this;
    }

    private Behavior<Command> onFinished(Finished finished) {
        if (queue == null || finished.queue() != queueNumber) {
            return this;
        }
        boolean isAccepted = queue.addResult(finished.number(), finished.result());
        if (isAccepted) {
            onResultAccepted.run();
        }
        return this;
    }

    private Behavior<Command> onJoined(Joined joined) {
        if (isWorker(joined.member())) {
            log.accept("worker " + SweepSystem.formatAddress(joined.member()) + " joined");
        }
        return this;
    }

    private Behavior<Command> onUnreachable(Unreachable lost) {
        if (isWorker(lost.member())) {
            log.accept(
                    "worker " + SweepSystem.formatAddress(lost.member()) + " is unreachable; its seeds are reassigned");
            cluster.manager().tell(new Down(lost.member()));
        }
        return this;
    }

    private boolean isWorker(Address member) {
        return !member.equals(getContext().getSystem().address());
    }
}
