package io.ringsim.runtime.junit;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SimulationTestTest {
    private static final Map<Long, String> HASHES = new TreeMap<>();

    /** Collects the result of each test by display name, in execution order. */
    private static final class Outcomes implements TestExecutionListener {
        final List<String> names = new ArrayList<>();
        final List<TestExecutionResult> results = new ArrayList<>();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest()) {
                names.add(test.getDisplayName());
                results.add(result);
            }
        }

        Map<String, Status> statuses() {
            return names.stream()
                    .collect(toMap(
                            name -> name,
                            name -> results.get(names.indexOf(name)).getStatus(),
                            (first, second) -> first,
                            TreeMap::new));
        }

        /** Returns the printed failure of the single failed test. */
        List<String> report() {
            var failed = results.stream()
                    .filter(result -> result.getStatus() == Status.FAILED)
                    .toList();
            assertThat(failed).hasSize(1);
            var text = new StringWriter();
            failed.get(0).getThrowable().orElseThrow().printStackTrace(new PrintWriter(text, true));
            return text.toString().lines().toList();
        }
    }

    private static Outcomes run(Class<?> tests, String method, Map<String, String> parameters) {
        return run(parameters, selectMethod(tests, method, Simulation.class));
    }

    private static Outcomes run(Map<String, String> parameters, DiscoverySelector selected) {
        var outcomes = new Outcomes();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selected)
                                .configurationParameters(parameters)
                                .build(),
                        outcomes);
        return outcomes;
    }

    private static Outcomes run(String method, String... parameter) {
        return run(Samples.class, method, parameter.length == 0 ? Map.of() : Map.of(parameter[0], parameter[1]));
    }

    /** Sample tests that only the enclosing tests run. */
    static final class Samples {
        private List<Simulation> begun = List.of();

        @BeforeEach
        void prepare(Simulation simulation) {
            begun = List.of(simulation);
        }

        @AfterEach
        void isStillTheSame(Simulation simulation) {
            assertThat(begun).containsExactly(simulation);
        }

        @SimulationTest(seeds = 5)
        void holds(Simulation simulation) {
            simulation.start("race", race(new ArrayList<>()));
            simulation.run();
            HASHES.merge(
                    simulation.randomness().fork("x").nextLong(),
                    simulation.trace().hash() + "",
                    (one, other) -> one.equals(other) ? one : "differs");
        }

        @SimulationTest(seeds = 40)
        void losesARace(Simulation simulation) {
            var order = new ArrayList<String>();
            simulation.start("race", race(order));
            simulation.run();

            assertThat(order).containsExactly("a", "b");
        }

        @SimulationTest(seeds = 3)
        void hasAWorldOfItsOwn(SimulationSettings settings, Recorder recorder) {
            try (var own = Simulation.with(settings.delays(Delays.NONE))) {
                own.start("race", race(new ArrayList<>()));
                own.run();
                recorder.note("seed " + settings.seed());

                assertThat(recorder.messages())
                        .extracting(Recorder.Message::from)
                        .containsExactlyInAnyOrder("a", "b", "the test");
            }
        }

        /** The first actor's message is relayed through another actor. */
        @SimulationTest(seeds = 40)
        void hearsTheSecondFirst(Simulation simulation) {
            var received = new ArrayList<String>();
            simulation.start("talk", Behaviors.setup(context -> {
                var ear = context.spawn(
                        Behaviors.<String>receiveMessage(word -> {
                            received.add(word);
                            return Behaviors.same();
                        }),
                        "ear");
                for (var name : List.of("first", "second")) {
                    context.spawn(
                                    Behaviors.<String>receiveMessage(word -> {
                                        ear.tell(word);
                                        return Behaviors.same();
                                    }),
                                    name)
                            .tell("I am " + name);
                }
                return Behaviors.empty();
            }));
            simulation.runFor(Duration.ofSeconds(1));

            assertThat(received).containsExactly("I am first", "I am second");
        }

        @SimulationTest(seeds = 20)
        void expectsAPunctualTimer(Simulation simulation) {
            var rung = new ArrayList<Duration>();
            simulation.start("alarm", Behaviors.<String>withTimers(timers -> {
                timers.startSingleTimer("ring", Duration.ofSeconds(1));
                return Behaviors.receiveMessage(ring -> {
                    rung.add(simulation.now());
                    return Behaviors.same();
                });
            }));
            simulation.runFor(Duration.ofMinutes(1));
            assertThat(rung).containsExactly(Duration.ofSeconds(1));
        }

        @SimulationTest
        void isUndecided(Simulation simulation) {
            assumeTrue(simulation.now().isNegative(), "never");
        }

        @SimulationTest
        void hasAnActorThatFails(Simulation simulation) {
            simulation.start("parent", Behaviors.setup(context -> {
                context.spawn(
                        Behaviors.setup(child -> {
                            throw new IllegalStateException("no bread");
                        }),
                        "child");
                return Behaviors.empty();
            }));
            simulation.runFor(Duration.ofSeconds(1));
        }

        @SimulationTest
        void failsOfACause(Simulation simulation) {
            throw new IllegalStateException("outer", new IllegalArgumentException("inner"));
        }
    }

    /** Two actors that each send their name once. */
    private static Behavior<Void> race(List<String> order) {
        return Behaviors.setup(context -> {
            for (var name : List.of("a", "b")) {
                context.spawn(
                        Behaviors.setup(racer -> {
                            order.add(name);
                            return Behaviors.stopped();
                        }),
                        name);
            }
            return Behaviors.empty();
        });
    }

    @Tag("full")
    @Test
    void eachSeedIsReportedAsANamedTest() {
        assertThat(run("holds").names).containsExactly("seed 1", "seed 2", "seed 3", "seed 4", "seed 5");
        assertThat(run("holds").statuses()).containsOnlyKeys("seed 1", "seed 2", "seed 3", "seed 4", "seed 5");
        assertThat(run("holds").statuses().values()).containsOnly(Status.SUCCESSFUL);
    }

    @Test
    void configurationParametersSelectTheSeeds() {
        assertThat(run("holds", "ringsim.seed", "17").names).containsExactly("seed 17");
        assertThat(run("holds", "ringsim.seeds", "2").names).containsExactly("seed 1", "seed 2");
        assertThat(run("holds", "ringsim.seeds", "8..10").names).containsExactly("seed 8", "seed 9", "seed 10");
    }

    @Test
    void equalSeedsHaveEqualTraces() {
        HASHES.clear();
        run("holds");
        run("holds");

        assertThat(HASHES).hasSize(5).doesNotContainValue("differs");
        assertThat(HASHES).containsKey(Randomness.of(3).fork("x").nextLong());
    }

    @Tag("full")
    @Test
    void someSeedsFindTheRaceAndTheReportEndsWithTheReplayCommand() {
        var statuses = run("losesARace").statuses();
        assertThat(statuses.keySet())
                .filteredOn(name -> name.matches("seed \\d+"))
                .hasSize(40);
        assertThat(statuses).containsValues(Status.SUCCESSFUL, Status.ABORTED);
        var summary = statuses.entrySet().stream()
                .filter(test -> test.getValue() == Status.FAILED)
                .map(Map.Entry::getKey)
                .toList();
        assertThat(summary).singleElement().asString().matches("\\d+ of 40 seeds failed, first with seed \\d+");
        var failing = summary.get(0).substring(summary.get(0).lastIndexOf(' ') + 1);

        var again = run("losesARace", "ringsim.seed", failing);

        assertThat(again.report())
                .last()
                .asString()
                .endsWith(SeededTests.replayCommand(Samples.class, "losesARace", Long.parseLong(failing)));
    }

    @Test
    void aTestMayHaveTheSettingsAndTheRecorder() {
        var outcomes = run(
                Map.of(), selectMethod(Samples.class, "hasAWorldOfItsOwn", SimulationSettings.class, Recorder.class));

        assertThat(outcomes.statuses())
                .hasSize(3)
                .doesNotContainValue(Status.FAILED)
                .doesNotContainValue(Status.ABORTED);
    }

    @Tag("full")
    @Test
    void failingSeedsAreReportedOnceWithTheMessagesOfTheFirst() throws IOException {
        var outcomes = run("hearsTheSecondFirst");
        var failed = outcomes.results.stream()
                .filter(result -> result.getStatus() == Status.FAILED)
                .toList();

        assertThat(failed).hasSize(1);
        var message = String.valueOf(failed.get(0).getThrowable().orElseThrow().getMessage());
        assertThat(message)
                .contains(" of 40 seeds failed, first with seed ")
                .containsPattern("> +0\\.\\d{6}  second -> ear     I am second")
                .containsPattern(
                        "> Diverges from passing seed \\d+ here: ear receives I am second from second; in the passing"
                                + " run it receives I am first from first");
        var diagram =
                message.substring(message.lastIndexOf("Diagram: ") + 9, message.lastIndexOf("\nWhole timeline: "));
        assertThat(Files.readString(Path.of(diagram)))
                .contains("I am second</text>")
                .endsWith("</svg>\n");
    }

    @Test
    void aReportWithACauseEndsWithTheCommandToo() {
        assertThat(run("failsOfACause", "ringsim.seed", "3").report())
                .anyMatch(line -> line.contains("inner"))
                .last()
                .asString()
                .endsWith("-Dringsim.seed=3");
    }

    @Tag("full")
    @Test
    void anUnsupervisedActorFailureFailsTheTest() {
        assertThat(run("hasAnActorThatFails", "ringsim.seed", "3").report())
                .anyMatch(line -> line.contains("user/child failed") && line.contains("no bread"))
                .last()
                .asString()
                .endsWith("-Dringsim.seed=3");
    }

    @Test
    void theSeedLoopReportsAMissingAgent() {
        assertThatThrownBy(() -> SimulationSweep.seeds(1).run(Simulation::run)).hasMessageContaining("-javaagent");
    }

    @Test
    void anAbortedTestIsNotAFailure() {
        assertThat(run("isUndecided", "ringsim.seeds", "3").statuses().values()).containsOnly(Status.ABORTED);
    }

    @Tag("full")
    @Test
    void everyInvocationOfAFindingPassesUnlessThePropertyIsSet() {
        var outcomes = run("expectsAPunctualTimer");

        assertThat(outcomes.names).last().asString().contains("seeds failed under pauses");
        assertThat(outcomes.statuses().values()).containsOnly(Status.SUCCESSFUL);
        assertThat(run("expectsAPunctualTimer", "ringsim.failOnFindings", "true")
                        .report())
                .anyMatch(line -> line.contains("one pause"));
    }
}
