package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.workload.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the shipped suites pass, with their default seed and with others. */
@Tag("seeds")
class SuitesTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "bootstrap, 42",
        "bootstrap, 1",
        "decommission, 42",
        "decommission, 1",
        "remove, 42",
        "remove, 1",
        "replace, 42",
        "replace, 1",
        "grow-and-shrink, 42",
        "grow-and-shrink, 1",
        "bootstrap-under-faults, 42",
        "bootstrap-under-faults, 1",
        "bootstrap-under-faults, 2",
        "bootstrap-under-faults, 3",
        "bootstrap-with-rows, 42",
        "bootstrap-with-rows, 1",
        "bootstrap-with-rows, 2",
        "bootstrap-with-rows, 3",
        "deletes, 42",
        "hints, 2",
        "corrupt-rows, 1",
        "bit-rot, 1",
        "long-absence, 1",
        "disks, 10",
        "rebuild, 1",
        "story-join, 42",
        "story-leave, 42",
        "story-partition, 42",
        "story-replace, 42",
        "story-full-disk, 42",
        "story-gossip, 42"
    })
    void passes(String suite, long seed) {
        check(suite, seed, List.of());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "replace, 42",
        "replace, 1",
        "grow-and-shrink, 42",
        "grow-and-shrink, 1",
        "bootstrap-under-faults, 42",
        "bootstrap-under-faults, 1",
        "bootstrap-under-faults, 2",
        "bootstrap-under-faults, 3",
        "bootstrap-with-rows, 42",
        "bootstrap-with-rows, 1",
        "hints, 2", // a departed node kept the hints of in-flight writes
        "long-absence, 1",
        "rebuild, 1"
    })
    void endsWithTheSameRingOnEveryNodeOverGossip(String suite, long seed) {
        check(suite, seed, List.of("profile=2.1"));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(longs = {42, 1})
    void theRemovedNodeRejoinsOverGossip(long seed) {
        check("remove", seed, List.of("profile=2.1", "expect.2.state=NORMAL"));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"bootstrap, 2.1", "decommission, 2.1", "bootstrap, 4.1", "decommission, 4.1"})
    void passesUnderTheCassandraProfiles(String suite, String profile) {
        check(suite, 42, List.of("profile=" + profile));
    }

    /** Each pitfall must occur in the affected Cassandra version, and not in a version that fixes it. */
    @Tag("full")
    @ParameterizedTest
    @MethodSource("pitfalls")
    void showsThePitfallsOfEachCassandra(String pitfall) {
        check("cassandra-pitfalls/" + pitfall, 42, List.of());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("dtests")
    void endsAsCassandrasOwnTestsRequire(String dtest) {
        var file = Source.read(SUITES.resolve("cassandra-dtests/" + dtest + ".yaml"));
        var scenario = ScenarioReader.read(file, SUITES, List.of(), new Problems());

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    static List<String> pitfalls() throws IOException {
        return membersOf("cassandra-pitfalls");
    }

    static List<String> dtests() throws IOException {
        return membersOf("cassandra-dtests");
    }

    private static List<String> membersOf(String suite) throws IOException {
        try (var files = Files.list(SUITES.resolve(suite))) {
            return files.map(file -> String.valueOf(file.getFileName()).replace(".yaml", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "all nodes have the same ring view, the check passed",
        "logged batches are atomic, the check examined nothing"
    })
    void aMissingExpectedViolationFailsTheRun(String invariant, String reason) {
        var file = Source.read(SUITES.resolve("cassandra-pitfalls/empty-seed-ignored.yaml"));
        var settings = List.of("timeline.0.auto_bootstrap=true", "expect.0.violated=" + invariant);

        var run = new RingRunner()
                .run(ScenarioReader.read(file, SUITES, settings, new Problems()), 42, RunListener.SILENT);

        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.reason()).contains(reason);
    }

    private static void check(String suite, long seed, List<String> settings) {
        var file = SUITES.resolve(suite + ".yaml");
        var scenario = ScenarioReader.read(Source.read(file), SUITES, settings, new Problems());

        var run = new RingRunner().run(scenario, seed, RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(run.invariants()).noneMatch(RunResult.InvariantRun::failsRun);
        assertThat(run.invariants())
                .filteredOn(invariant -> invariant.examined() > 0)
                .hasSizeGreaterThanOrEqualTo(5);
        var sessions = run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .toList();
        long reported = sessions.stream()
                .filter(session -> !session.failure().equals(session.node() + " stopped"))
                .mapToLong(session -> session.bytesReceived() + session.bytesSent())
                .sum();
        long moved = run.nodes().stream().mapToLong(RunResult.NodeRun::bytesIn).sum();
        if (sessions.stream().allMatch(session -> session.failure().isEmpty() && session.retries() == 0)) {
            assertThat(reported)
                    .as("every byte that moved belongs to an operation")
                    .isEqualTo(moved);
        } else {
            assertThat(moved)
                    .as("the bytes of failed sessions and of retries count too")
                    .isGreaterThanOrEqualTo(reported);
        }
    }

    @Test
    void aRangeThatIsTooNarrowForOneByteIsNotMissed() {
        check("cassandra-pitfalls/source-stops-paused", 42, List.of("timeline.0.tokens=[100]"));
    }

    @Tag("full")
    @Test
    void requestsToQueuesAreCountedWithTheOthersAlsoWhenTheyFail() {
        var file = Source.read(Golden.resource("queues.yaml"));
        var counted = new TreeMap<String, Integer>();
        var listener = new RunListener() {
            @Override
            public void onEvent(RunEvent event) {
                if (event instanceof RunEvent.RequestsCounted requests) {
                    counted.merge("succeeded", Math.toIntExact(requests.succeeded()), Integer::sum);
                    counted.merge("failed", Math.toIntExact(requests.failed()), Integer::sum);
                }
            }

            @Override
            public void onHistory(List<History> ofKeys) {
                ofKeys.get(0).requests().stream()
                        .filter(request -> request.content().isPresent())
                        .forEach(request ->
                                counted.merge(request.isSuccess() ? "succeeded" : "failed", -1, Integer::sum));
            }
        };

        new RingRunner()
                .run(ScenarioReader.read(file, SUITES, List.of("timeline.1.at=6s"), new Problems()), 1, listener);

        assertThat(counted.get("succeeded")).isPositive();
        assertThat(counted.get("failed")).as("two of three nodes were down").isPositive();
    }

    /** These scenarios interrupt sessions, so some streamed bytes belong to no ended session. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "abandoned",
                "stress/batches",
                "stress/disks",
                "stress/gossip",
                "stress/repairs",
                "stress/growing-tables",
                "stress/large-streams",
                "stress/settings"
            })
    void survivesAStressScenario(String suite) {
        for (var profile : List.of(Profile.RINGSIM, Profile.V2_1)) {
            var run = new RingRunner().run(read(SUITES.resolve(suite + ".yaml"), profile), 1, RunListener.SILENT);

            assertThat(run.outcome()).as("%s: %s", profile, run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(Profile.class)
    void everySuiteThatNamesNoProfileCanBeSweptUnderEach(Profile profile) throws IOException {
        try (var files = Files.walk(SUITES)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (!Files.readString(file).contains("\nprofile:")) {
                    var written = read(file, profile);
                    var generated = ScenarioGenerator.generate(written, 1);

                    assertThat(generated.profile()).isEqualTo(profile);
                    assertThat(ScenarioReader.read(
                                            Source.of("seed.yaml", ScenarioWriter.write(generated)),
                                            SUITES,
                                            List.of(),
                                            new Problems())
                                    .timeline())
                            .as("%s", file)
                            .hasSameSizeAs(generated.timeline());
                }
            }
        }
    }

    private static Scenario read(Path file, Profile profile) {
        return ScenarioReader.read(Source.read(file), SUITES, List.of("profile=" + profile), new Problems());
    }
}
