package com.example;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import org.junit.jupiter.api.Test;

/** Uses a simulation without the JUnit extension. This works with any test framework. */
class TillTest {
    record Sum(int cents) {}

    record GetTotal(ActorRef<Sum> replyTo) {}

    @Test
    void anEmptyTillHasATotalOfZero() {
        try (var simulation = Simulation.seeded(42)) {
            var system = simulation.start("shop", till());
            var answer = AskPattern.ask(system, GetTotal::new, ofSeconds(3), system.scheduler());

            assertThat(simulation.await(answer, ofMinutes(1))).isEqualTo(new Sum(0));
            simulation.runFor(ofHours(1));
            assertThat(simulation.failures()).isEmpty();
        }
    }

    @Test
    void theTillStartsUnderEverySeed() {
        SimulationSweep.seeds(20).run(simulation -> {
            simulation.start("shop", till());
            simulation.run();
        });
    }

    private static Behavior<GetTotal> till() {
        return Behaviors.receiveMessage(request -> {
            request.replyTo().tell(new Sum(0));
            return Behaviors.same();
        });
    }
}
