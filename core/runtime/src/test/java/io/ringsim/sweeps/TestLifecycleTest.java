package io.ringsim.sweeps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectIteration;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.SeedRun;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests where a simulation test may create its actor systems, and how it works with JUnit's own features. */
@Tag("agent")
class TestLifecycleTest {
    private static final Map<String, String> PARALLEL = Map.of(
            "junit.jupiter.execution.parallel.enabled",
            "true",
            "junit.jupiter.execution.parallel.mode.default",
            "concurrent");

    private record Results(List<String> names, List<String> failures) implements TestExecutionListener {
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest()) {
                names.add(test.getDisplayName());
            }
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                failures.add(result.getThrowable().orElseThrow().toString());
            }
        }

        String failure() {
            assertThat(failures).hasSize(1);
            return failures.get(0);
        }
    }

    private static Results run(DiscoverySelector tests, Map<String, String> parameters) {
        var results = new Results(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .configurationParameter("ringsim.seeds", "3")
                .configurationParameters(parameters)
                .build();
        LauncherFactory.create().execute(request, results);
        return results;
    }

    private static Results run(Class<?> tests) {
        return run(selectClass(tests), Map.of());
    }

    private static Results run(String method) {
        return run(sample(method), Map.of());
    }

    private static DiscoverySelector sample(String method) {
        return selectMethod(Samples.class, method, Simulation.class);
    }

    private static void echo(ActorTestKit kit) {
        var probe = kit.<String>createTestProbe();
        kit.spawn(Behaviors.<ActorRef<String>>receiveMessage(asker -> {
                    asker.tell("pong");
                    return Behaviors.same();
                }))
                .tell(probe.ref());
        probe.expectMessage("pong");
    }

    @Nested
    class KitInAField {
        final ActorTestKit kit = ActorTestKit.create();

        @AfterEach
        void shutDown() {
            kit.shutdownTestKit();
        }

        @SimulationTest(seeds = 3, failOnFindings = true)
        void isSimulated(Simulation simulation) {
            simulation.always("ends before the cleanup", () -> simulation.isRunning(kit.system()));
            echo(kit);
        }

        @Nested
        class OfTheOuterInstance {
            final ActorSystem<Void> second;

            OfTheOuterInstance(Simulation simulation) {
                second = simulation.start("second", Behaviors.empty());
            }

            @SimulationTest(seeds = 2, failOnFindings = true)
            void isSimulated(Simulation simulation) {
                echo(kit);

                assertThat(List.of(kit.system(), second)).allMatch(simulation::isRunning);
            }
        }
    }

    static final class StaticKit {
        static final ActorTestKit KIT = ActorTestKit.create();
        static final ActorRef<String> ACTOR = KIT.spawn(Behaviors.ignore());

        @AfterAll
        static void shutDown() {
            KIT.shutdownTestKit();
        }

        @SimulationTest
        void spawns() {
            echo(KIT);
        }

        @SimulationTest
        void tellsFromASimulatedActor() {
            var own = ActorTestKit.create();
            own.spawn(Behaviors.setup(context -> {
                ACTOR.tell("hello");
                return Behaviors.empty();
            }));
            echo(own);
        }

        @SimulationTest
        void leavesItAlone() {
            echo(ActorTestKit.create());
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static final class PerClass {
        final ActorTestKit kit = ActorTestKit.create();

        @AfterAll
        void shutDown() {
            kit.shutdownTestKit();
        }

        @SimulationTest
        void spawns() {
            echo(kit);
        }
    }

    /** Shuts the last kit down after all tests, as a test kit's JUnit extension does. */
    static final class LateShutdown {
        static final List<ActorTestKit> KITS = new ArrayList<>();

        @AfterAll
        static void shutDown() {
            KITS.get(KITS.size() - 1).shutdownTestKit();
            KITS.clear();
        }

        @SimulationTest
        void reusesTheFirstKit() {
            KITS.add(ActorTestKit.create());
            echo(KITS.get(0));
        }
    }

    static final class BrokenConstructor {
        BrokenConstructor() {
            throw new IllegalStateException("broken");
        }

        @SimulationTest
        void neverRuns() {}
    }

    static final class Endless {
        Endless(Simulation simulation) {
            simulation.start("clock", Behaviors.<String>withTimers(timers -> {
                timers.startTimerAtFixedRate("tick", Duration.ofSeconds(1));
                return Behaviors.ignore();
            }));
            simulation.runFor(Duration.ofSeconds(5));
        }

        /** The first event waits for the timeout, so the outcome does not depend on when it expires. */
        @SimulationTest
        @Timeout(value = 50, unit = TimeUnit.MILLISECONDS)
        void ticks(Simulation simulation) {
            var test = Thread.currentThread();
            simulation.events().schedule(1, () -> {
                while (!test.isInterrupted()) {
                    Thread.onSpinWait();
                }
            });
            simulation.run();
        }
    }

    static final class Samples {
        @SimulationTest
        void isEmpty(Simulation simulation) {
            simulation.runFor(Duration.ofMinutes(1));
        }

        @SimulationTest
        void onlyStarts(Simulation simulation) {
            simulation.start("idle", Behaviors.<String>ignore()).tell("hello");
        }

        @SimulationTest
        void fails(Simulation simulation) {
            throw new IllegalStateException("planted");
        }

        @SimulationTest
        void missesItsGoal(Simulation simulation) {
            simulation.sometimes("a retry", () -> false);
            simulation.events().schedule(1, () -> {});
            simulation.run();
        }

        @SimulationTest
        @Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
        void changesThread(Simulation simulation) {}

        @SimulationTest
        @Execution(ExecutionMode.CONCURRENT)
        void isConcurrent(Simulation simulation) {}
    }

    @Test
    void aStaticKitIsRejectedOnceInEachTestThatUsesIt() {
        var results = run(StaticKit.class);

        assertThat(results.names).containsExactlyInAnyOrder("seed 1", "seed 1", "seed 1", "seed 2", "seed 3");
        assertThat(results.failures)
                .hasSize(2)
                .allSatisfy(failure ->
                        assertThat(failure).contains("created outside the test's simulation", "ActorTestKit.create()"));
    }

    @Test
    void theKitOfAPerClassInstanceIsRejected() {
        assertThat(run(PerClass.class).failure()).contains("created outside", "PER_CLASS");
    }

    @Test
    void aKitFromAnEarlierSeedIsRejectedAndTheLastKitCanStillBeShutDown() {
        var results = run(LateShutdown.class);

        assertThat(results.names).containsExactly("seed 1", "seed 2");
        assertThat(results.failure()).contains("an earlier seed");
    }

    @Test
    void aTestThatSimulatesNothingFails() {
        assertThat(run("isEmpty").failure()).contains("simulated nothing");
        assertThat(run("onlyStarts").failure()).contains("simulated nothing");
    }

    @Test
    void aConstructorFailsOnceAndLeavesNoSimulationBehind() {
        assertThat(run(BrokenConstructor.class).failure()).contains("broken");
        assertThat(SeedRun.current()).isEmpty();
    }

    @Test
    void aTimeoutEndsTheRunAndTheSweep() {
        assertThat(run(Endless.class).failure()).contains("timed out", "remaining seeds were not run");
    }

    @Test
    void aTimeoutOnASeparateThreadIsRejected() {
        assertThat(run("changesThread").failure()).contains("SAME_THREAD");
    }

    @Test
    void seedsStaySequentialUnderParallelExecution() {
        assertThat(run(sample("fails"), PARALLEL).failure()).contains("3 of 3 seeds failed");
        assertThat(run(sample("isConcurrent"), PARALLEL).failure()).contains("remove @Execution(CONCURRENT)");
    }

    @Test
    void selectingOneInvocationDoesNotHideAFailure() {
        assertThat(run(selectIteration(sample("fails"), 1), Map.of()).failure())
                .contains("planted", "-Dringsim.seed=2");
        assertThat(run(selectIteration(sample("fails"), 3), Map.of()).failure()).contains("no seed was run");
    }

    @Test
    void anUnreachedConditionFailsASweepButNotAReplay() {
        assertThat(run("missesItsGoal").failure()).contains("any of 3 seeds", "a retry");
        assertThat(run(sample("missesItsGoal"), Map.of("ringsim.seed", "2")).failures)
                .isEmpty();
    }
}
