package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AskStageTest {
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    private final List<Integer> requested = new ArrayList<>();

    /** Asks for even numbers only, and receives a tenfold reply. */
    private boolean request(int element, ActorRef<Object> replyTo) {
        requested.add(element);
        if (element % 2 == 0) {
            replyTo.tell(10 * element);
        }
        return element % 2 == 0;
    }

    @Test
    void emitsRepliesAndSuccessorsInOrderBeforeItCompletes() {
        try (var simulation = Simulation.seeded(1)) {
            var system = simulation.start("ask", Behaviors.empty());
            var stage = new AskStage<Integer>(
                    this::request,
                    (element, reply) -> (Integer) reply,
                    emitted -> emitted == 5 ? Optional.of(6) : Optional.empty());

            var emitted = Source.from(List.of(1, 2, 5)).via(stage).runWith(Sink.seq(), system);

            assertThat(simulation.await(emitted, A_SECOND)).containsExactly(1, 20, 5, 60);
        }
    }

    @Test
    void sendsNoRequestWithoutDemand() {
        try (var simulation = Simulation.seeded(1)) {
            var system = simulation.start("ask", Behaviors.empty());
            var stage = new AskStage<Integer>(this::request, (element, reply) -> (Integer) reply);

            Source.from(List.of(2, 4, 6))
                    .via(stage)
                    .mapAsync(1, element -> new CompletableFuture<Integer>())
                    .runWith(Sink.ignore(), system);
            simulation.runFor(A_SECOND);

            assertThat(requested).containsExactly(2);
        }
    }
}
