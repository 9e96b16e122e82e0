package io.ringsim.sweeps;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.CallHistory;
import io.ringsim.runtime.Model;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests histories of actors that run with many seeds. */
@Tag("agent")
class HistorySweepTest {
    private record Add(int amount, ActorRef<Integer> replyTo) {}

    private static final Model<Integer, Integer, Integer> COUNTER = Model.of(0, Integer::sum, Integer::sum);

    /** A counter that forgets every update from the given sum on. */
    private static Behavior<Add> counter(int sum, int forgetsFrom) {
        return Behaviors.receiveMessage(add -> {
            add.replyTo.tell(sum + add.amount);
            return counter(sum >= forgetsFrom ? sum : sum + add.amount, forgetsFrom);
        });
    }

    private static void add(
            CallHistory<Integer, Integer> history, ActorSystem<Add> counter, String client, int amount) {
        if (amount > 0) {
            history.record(
                            client,
                            amount,
                            () -> AskPattern.<Add, Integer>ask(
                                    counter, replyTo -> new Add(amount, replyTo), ofSeconds(3), counter.scheduler()))
                    .whenComplete((sum, thrown) -> add(history, counter, client, amount - 1));
        }
    }

    private static CallHistory<Integer, Integer> runTwoClients(Simulation simulation, int forgetsFrom) {
        var history = simulation.history(COUNTER);
        var counter = simulation.start("counter", counter(0, forgetsFrom));
        add(history, counter, "ann", 4);
        add(history, counter, "bob", 3);
        simulation.runFor(ofMinutes(1));
        return history;
    }

    @SimulationTest(seeds = 20, failOnFindings = true)
    void aCorrectCounterPassesDespiteTimeouts(Simulation simulation) {
        runTwoClients(simulation, Integer.MAX_VALUE).assertLinearizable();
    }

    @Test
    void anUncheckedHistoryFailsWithOneReportForAllItsViolations() {
        var thrown = catchThrowable(() -> SimulationSweep.seeds(6)
                .run(simulation ->
                        runTwoClients(simulation, simulation.randomness().nextInt(1, 8))));

        assertThat(thrown.getMessage())
                .containsOnlyOnce("the history is not linearizable")
                .contains("6 of 6 seeds failed, first with seed 1", "ann: calls 4", "bob: 3 returns");
    }

    @Test
    void theTestCannotSwallowAViolation() {
        assertThatThrownBy(() -> SimulationSweep.seeds(1).run(simulation -> {
                    var history = runTwoClients(simulation, 1);
                    assertThatThrownBy(history::assertLinearizable).isInstanceOf(AssertionError.class);
                }))
                .hasMessageContaining("the history is not linearizable");
    }

    @Tag("full")
    @Test
    void aViolationThatNeedsAPauseIsNoFindingEvenIfTheTestFailsFirst() {
        assertThatThrownBy(() -> SimulationSweep.seeds(60).run(simulation -> {
                    var history = simulation.history(COUNTER);
                    var isLate = new AtomicBoolean();
                    simulation.start("shop", Behaviors.<Integer>setup(client -> {
                        var counter = client.spawn(counter(0, Integer.MAX_VALUE), "counter");
                        var call = history.begin("ann", 1);
                        client.ask(
                                Integer.class,
                                counter,
                                ofSeconds(3),
                                replyTo -> new Add(1, replyTo),
                                (sum, timeout) -> timeout == null ? sum : -1);
                        return Behaviors.receiveMessage(sum -> {
                            call.returned(sum);
                            isLate.set(sum < 0);
                            return Behaviors.same();
                        });
                    }));
                    simulation.runFor(ofMinutes(1));
                    assertThat(isLate).isFalse();
                }))
                .hasMessageContainingAll("the history is not linearizable", "Then the test failed");
    }

    @Test
    void aHistoryInWhichNoCallEverReturnsFailsTheSweep() {
        assertThatThrownBy(() -> SimulationSweep.seeds(2).run(simulation -> {
                    runTwoClients(simulation, Integer.MAX_VALUE);
                    var empty = simulation.history(COUNTER);
                    empty.begin("eve", 1).unknown();
                    empty.assertLinearizable();
                }))
                .hasMessageContaining("no call of history 2 returned a result that was checked")
                .hasMessageNotContaining("the history");
    }
}
