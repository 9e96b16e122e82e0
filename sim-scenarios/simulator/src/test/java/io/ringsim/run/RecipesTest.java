package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.verdict.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the recipes of the examples, as they are and with one crash. */
class RecipesTest {
    private static final Path RECIPES = Path.of(System.getProperty("ringsim.root"), "examples/recipes");

    static Stream<Arguments> recipes() throws IOException {
        try (var files = Files.list(RECIPES)) {
            var names = files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith("_"))
                    .sorted()
                    .toList();
            var profiles = TestTier.choose(List.of("ringsim"), List.of("ringsim", "5.0"));
            return names.stream().flatMap(name -> profiles.stream().map(profile -> Arguments.of(name, profile)));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("recipes")
    void aRecipePassesAndACrashFailsAtMostItsOperations(String name, String profile) throws IOException {
        var recipe = ScenarioReader.read(
                Source.of(name, Files.readString(RECIPES.resolve(name))),
                RECIPES,
                List.of("profile=\"" + profile + "\""),
                new Problems());
        var plain = new RingRunner().run(recipe, 1, RunListener.SILENT);
        assertThat(plain.reason()).isEmpty();

        for (long seed = 1; seed <= Long.getLong("ringsim.recipe.crashes", 1); seed++) {
            var crashed = new RingRunner().run(withCrash(recipe, plain, seed), seed, RunListener.SILENT);

            assertThat(crashed.outcome()).as(crashed.reason()).isNotEqualTo(RunResult.Verdict.UNDECIDED);
            assertThat(crashed.invariants())
                    .as("seed %d", seed)
                    .filteredOn(RunResult.InvariantRun::failsRun)
                    .allMatch(check -> check.name().equals(Check.OPERATIONS_COMPLETE.title()));
        }
    }

    /** Crashes any node, also a joining one, during any step. */
    private static Scenario withCrash(Scenario recipe, RunResult plain, long seed) {
        var random = new Random(Objects.hash(recipe.name(), seed));
        var step = plain.steps().get(random.nextInt(plain.steps().size()));
        var at = Duration.ofMillis(
                random.nextLong(step.started().toMillis(), step.ended().toMillis() + 1));
        var node = plain.nodes().get(random.nextInt(plain.nodes().size())).node();
        var steps = new ArrayList<>(recipe.timeline());
        steps.add(new Step(new Step.At(at), new Crash(node, Optional.of(Duration.ofSeconds(random.nextInt(2, 40))))));
        return recipe.withTimeline(steps).withExpect(List.of());
    }
}
