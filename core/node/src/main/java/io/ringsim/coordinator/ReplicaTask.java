package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.coordinator.StorageMessage.Read;
import io.ringsim.coordinator.StorageMessage.ReadRange;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import java.util.function.Function;

/** Executes one request from a coordinator against the local store, and sends back the response. */
final class ReplicaTask {
    private ReplicaTask() {}

    static Behavior<LocalStore.ApplyOutcome> apply(Replicas local, NodeId coordinator, Mutate mutate) {
        long id = mutate.id();
        return Behaviors.setup(context -> {
            local.store().tell(new LocalStore.Apply(mutate.mutation(), context.getSelf(), local.tracing()));
            return Behaviors.receive(LocalStore.ApplyOutcome.class)
                    .onAnyMessage(outcome -> {
                        local.sendResponse(coordinator, Replicas.toResponse(id, outcome), Tracing.Stage.MUTATION);
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    static Behavior<LocalStore.ReadOutcome> read(Replicas local, NodeId coordinator, Read read) {
        return serveRead(
                local, coordinator, read.id(), replyTo -> new LocalStore.Read(read.query(), replyTo, local.tracing()));
    }

    static Behavior<LocalStore.ReadOutcome> read(Replicas local, NodeId coordinator, ReadRange read) {
        return serveRead(
                local,
                coordinator,
                read.id(),
                replyTo -> new LocalStore.ReadRange(read.query(), replyTo, local.tracing()));
    }

    private static Behavior<LocalStore.ReadOutcome> serveRead(
            Replicas local,
            NodeId coordinator,
            long id,
            Function<ActorRef<LocalStore.ReadOutcome>, LocalStore.Command> command) {
        return Behaviors.setup(context -> {
            local.store().tell(command.apply(context.getSelf()));
            return Behaviors.receive(LocalStore.ReadOutcome.class)
                    .onAnyMessage(outcome -> {
                        local.sendResponse(coordinator, Replicas.toResponse(id, outcome), Tracing.Stage.READ);
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }
}
