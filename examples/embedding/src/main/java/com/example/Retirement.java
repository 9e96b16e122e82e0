package com.example;

import static akka.actor.typed.javadsl.AskPattern.ask;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import java.util.concurrent.CompletionStage;

final class Retirement {
    private Retirement() {}

    /** Decommissions a node of this member, unless the node marks another one down. */
    static CompletionStage<Operation.Outcome> retire(ActorRef<RingHost.Command> host, String name, Scheduler timer) {
        CompletionStage<RingHost.Found> found =
                ask(host, replyTo -> new RingHost.FindNode(name, replyTo), ofSeconds(5), timer);
        CompletionStage<Node.State> state =
                found.thenCompose(reply -> ask(reply.node().orElseThrow(), Node.GetState::new, ofSeconds(5), timer));
        return state.thenCompose(view -> {
            if (!view.down().isEmpty()) {
                return completedStage(new Operation.Refused(view.down() + " must be up first"));
            }
            var decommission = Decommission.of(name);
            return ask(host, replyTo -> new RingHost.Operate(decommission, replyTo), ofHours(1), timer);
        });
    }
}
