package io.ringsim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialExecutorTest {
    private static final Scenario SCENARIO =
            ScenarioReader.read(Source.of("small.yaml", """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 } } }
                keyspaces: { k: { replication: { class: SimpleStrategy, replication_factor: 1 } } }
                """), Path.of("."), List.of(), new Problems());

    private static RunResult result(long seed) {
        return new RunResult(
                "small",
                seed,
                Optional.of("ringsim"),
                Optional.of("cluster"),
                seed % 7 == 0 ? Verdict.FAILED : Verdict.PASSED,
                "",
                Duration.ZERO,
                Duration.ZERO,
                0,
                "",
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Map.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void stopsAtTheFirstFailureWithAnyParallelism(int jobs) {
        var worlds = new TrialExecutor(() -> (scenario, seed, listener) -> result(seed), jobs, () -> false);

        var results = worlds.run(
                number -> new Trial(SCENARIO, number + 1),
                100,
                result -> result.outcome() == Verdict.FAILED,
                any -> {});

        assertThat(results.values()).extracting(RunResult::seed).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }
}
