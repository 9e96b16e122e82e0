package io.ringsim.sweeps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Injection;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SeededTests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

@Tag("agent")
class SimulationSweepTest {
    private static final SimulationSweep TWO_SEEDS = SimulationSweep.seeds(2).delays(Delays.NONE);

    /** The value is 1 from second 1 to second 2, and 0 otherwise. */
    private static AtomicInteger spike(Simulation simulation) {
        var value = new AtomicInteger();
        simulation.events().schedule(1_000_000_000L, value::incrementAndGet);
        simulation.events().schedule(2_000_000_000L, value::decrementAndGet);
        return value;
    }

    private static void askWithoutTimingOut(Simulation simulation) {
        simulation.start("shop", Behaviors.<Boolean>setup(till -> {
            var bank = till.spawn(
                    Behaviors.<ActorRef<String>>receiveMessage(asker -> {
                        asker.tell("paid");
                        return Behaviors.same();
                    }),
                    "bank");
            till.ask(String.class, bank, Duration.ofSeconds(3), asker -> asker, (paid, late) -> late == null);
            return Behaviors.receiveMessage(isPaid -> {
                simulation.always("the bank answers", isPaid);
                return Behaviors.same();
            });
        }));
        simulation.runFor(Duration.ofMinutes(1));
    }

    private static String report(SimulationSweep.Body body) {
        return String.valueOf(
                catchThrowable(() -> SimulationSweep.seeds(60).run(body)).getMessage());
    }

    @Tag("full")
    @Test
    void aFailureShrinksToOnePauseAndItsReplayGivesTheSameReport() {
        var last = new ArrayList<Simulation>();
        var swept = report(simulation -> {
            last.clear();
            last.add(simulation);
            askWithoutTimingOut(simulation);
        });
        var seed = swept.replaceFirst("(?s).*first with seed (\\d+).*", "$1");

        assertThat(last.get(0).injections()).extracting(Injection::kind).containsExactly(Injection.Kind.PAUSE);
        System.setProperty("ringsim.seed", seed);
        try {
            assertThat(report(SimulationSweepTest::askWithoutTimingOut))
                    .isEqualTo(
                            swept.replaceFirst("\\d+ of \\d+ seeds failed, first with seed (\\d+)", "Seed $1 failed"));
            System.setProperty("ringsim.reruns", "0");
            assertThat(report(SimulationSweepTest::askWithoutTimingOut)).contains("Shrinking stopped after 0 reruns");
        } finally {
            System.clearProperty("ringsim.seed");
            System.clearProperty("ringsim.reruns");
        }
    }

    @Test
    void alwaysSeesEveryStep() {
        assertThatThrownBy(() -> TWO_SEEDS.run(simulation -> {
                    var value = spike(simulation);
                    simulation.always("zero", () -> value.get() == 0);
                    simulation.run();
                }))
                .hasMessageContaining("always(\"zero\") was false at 1s")
                .hasMessageEndingWith(SeededTests.replayCommand(getClass(), "alwaysSeesEveryStep", 1));
    }

    @Test
    void neitherASupervisorNorTheTestCanSwallowAViolation() {
        assertThatThrownBy(() -> TWO_SEEDS.run(simulation -> {
                    var actor = Behaviors.<Integer>receiveMessage(amount -> {
                        simulation.always("positive", amount > 0);
                        return Behaviors.same();
                    });
                    simulation
                            .start("bank", Behaviors.supervise(actor).onFailure(SupervisorStrategy.resume()))
                            .tell(-1);
                    assertThatThrownBy(simulation::run).isInstanceOf(AssertionError.class);
                }))
                .hasMessageContaining("always(\"positive\") was false");
    }

    @Test
    void sometimesNeedsOneStepOfOneSeed() {
        var runs = new AtomicInteger();

        assertThatThrownBy(() -> TWO_SEEDS.run(simulation -> {
                    var value = spike(simulation);
                    simulation.sometimes("first run", runs.incrementAndGet() == 1);
                    simulation.sometimes("value 1", () -> value.get() == 1);
                    simulation.sometimes("value 2", () -> value.get() == 2);
                    simulation.run();
                }))
                .hasMessageContaining("sometimes(\"value 2\") was never true")
                .hasMessageNotContainingAny("value 1", "first run");
    }

    @Test
    void aFailureThatDoesNotRecurIsStillReported() {
        var runs = new AtomicInteger();

        assertThatThrownBy(() -> TWO_SEEDS.run(simulation -> {
                    spike(simulation);
                    simulation.run();
                    assertThat(runs.incrementAndGet()).as("planted").isNotEqualTo(1);
                }))
                .hasMessageContainingAll("planted", "nondeterministic");
    }

    @Test
    void anAssumptionThatSkipsEverySeedSkipsTheTest() {
        assertThatThrownBy(() -> TWO_SEEDS.run(simulation -> assumeTrue(false)))
                .isInstanceOf(TestAbortedException.class);
    }
}
