package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MissingData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds a node's running operation, of which there is at most one, and the actor that awaits its outcome. */
final class OperationSlot {
    private record Running(
            Request request, ActorRef<Operation.Command> actor, ActorRef<? super Operation.Outcome> replyTo) {}

    private final ActorContext<?> context;
    private final List<MissingData> stale = new ArrayList<>();
    private @Nullable Running running;

    OperationSlot(ActorContext<?> context) {
        this.context = context;
    }

    Optional<Request> running() {
        return Optional.ofNullable(running).map(Running::request);
    }

    /**
     * Spawns the actor of an operation.
     *
     * @param number the sequence number of the operation since the node started
     */
    void begin(
            Request request,
            int number,
            Behavior<Operation.Command> steps,
            ActorRef<? super Operation.Outcome> replyTo) {
        stale.clear();
        running = new Running(request, context.spawn(steps, request.nodetoolName() + "-" + number), replyTo);
    }

    /** Forwards a command to the running operation, if any. */
    void tell(Operation.Command command) {
        if (running != null) {
            running.actor().tell(command);
        }
    }

    /** Notes that a replica serves an old copy because of the running operation. */
    void addStale(MissingData data) {
        stale.add(data);
    }

    /** Returns the outcome with the old copies, which replace other reports of the same ranges. */
    Operation.Outcome withStale(Operation.Outcome outcome) {
        if (!(outcome instanceof Operation.Completed completed)) {
            return outcome;
        }
        var missing = new ArrayList<>(completed.missing());
        for (var copy : stale) {
            missing.removeIf(data -> data.replica().equals(copy.replica())
                    && data.keyspace().equals(copy.keyspace())
                    && TokenRange.difference(data.ranges(), copy.ranges()).isEmpty());
        }
        missing.addAll(0, stale);
        return new Operation.Completed(completed.sessions(), missing);
    }

    /** Frees the slot without a reply, because the operation will start again. */
    void suspend() {
        running = null;
    }

    /** Frees the slot and sends the outcome to the requester. */
    void end(Operation.Outcome outcome) {
        var ended = running;
        running = null;
        if (ended != null) {
            ended.replyTo().tell(outcome);
        }
    }

    /** Returns the owner of an operation that runs outside the slot. It passes on only the outcome. */
    ActorRef<Operation.Report> replying(ActorRef<? super Operation.Outcome> replyTo) {
        return context.spawnAnonymous(Behaviors.receive(Operation.Report.class)
                .onMessage(Operation.Ended.class, ended -> {
                    replyTo.tell(ended.outcome());
                    return Behaviors.stopped();
                })
                .build());
    }
}
