package io.ringsim.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.file.ScenarioReader;
import io.ringsim.scenario.log.RunEvent;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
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
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the shipped suites pass, with their default seed and with others. */
@Tag("seeds")
class SuitesTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    @ParameterizedTest
    @ValueSource(strings = {"bootstrap", "decommission", "cassandra-pitfalls/empty-seed-ignored"})
    void passesWithTheDefaultSeed(String suite) {
        check(suite, 42, List.of());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "bootstrap, 1",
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
        "batches, 1",
        "deletes, 42",
        "deletes, 1",
        "hints, 2", // a departed node kept the hints of in-flight writes
        "one-replica, 1",
        "read-repair, 1",
        "corrupt-rows, 1",
        "long-absence, 1",
        "queues, 1",
        "maintenance, 42",
        "disks, 10", // a read returned a write that the commit log had rejected, and a crash then lost it
        "rebuild, 1",
        "transactions, 1",
        "datacenters, 8",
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
        "remove, 42", "remove, 1",
        "replace, 42", "replace, 1",
        "grow-and-shrink, 42", "grow-and-shrink, 1",
        "bootstrap-under-faults, 42", "bootstrap-under-faults, 1",
        "bootstrap-under-faults, 2", "bootstrap-under-faults, 3",
        "bootstrap-with-rows, 42", "bootstrap-with-rows, 1"
    })
    void endsWithTheSameRingOnEveryNodeOverTheClusterLayer(String suite, long seed) {
        check(suite, seed, List.of("profile=ringsim"));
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

    static List<String> pitfalls() throws IOException {
        try (var files = Files.list(SUITES.resolve("cassandra-pitfalls"))) {
            return files.map(file -> String.valueOf(file.getFileName()).replace(".yaml", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "all nodes have the same ring view, the check passed",
        "every node sees the same ring, the check passed", // the former name of that invariant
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
        assertThat(run.operations().stream()
                        .flatMap(operation -> operation.sessions().stream())
                        .filter(session -> !session.failure().equals(session.node() + " stopped"))
                        .mapToLong(session -> session.bytesReceived() + session.bytesSent())
                        .sum())
                .as("every byte that moved belongs to an operation")
                .isEqualTo(run.nodes().stream()
                        .mapToLong(RunResult.NodeRun::bytesIn)
                        .sum());
    }

    @Test
    void aRangeThatIsTooNarrowForOneByteIsNotMissed() {
        check("cassandra-pitfalls/source-stops-paused", 42, List.of("timeline.0.tokens=[100]"));
    }

    @Test
    void requestsToQueuesAreCountedWithTheOthersAlsoWhenTheyFail() {
        var file = Source.read(SUITES.resolve("queues.yaml"));
        var counted = new TreeMap<String, Integer>();
        var listener = new RunListener() {
            @Override
            public void onEvent(RunEvent event) {
                if (event instanceof RunEvent.RequestsCounted requests) {
                    counted.merge("succeeded", requests.succeeded(), Integer::sum);
                    counted.merge("failed", requests.failed(), Integer::sum);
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
    @CsvSource({
        "abandoned, 1",
        "chaos, 561", // the outcome of a batch was attributed to each of its writes
        "stress/batches, 1",
        "stress/disks, 1",
        "stress/gossip, 6", // a paused node removed a joining node from gossip and quarantined it
        "stress/gossip, 17", // a sender's peer was silent while chunks were still being sent
        "stress/gossip, 11", // a node was removed by two concurrent operations
        "stress/hints, 63", // a peer dropped a joining node that had crashed before announcing itself
        "stress/quorums, 1",
        "stress/repairs, 1",
        "stress/large-streams, 20", // large steps began while ordinary chunks still waited for the throttle
        "stress/settings, 1",
        "stress/streams, 212", // a bootstrap resumed after all nodes had crashed
    })
    void survivesAStressScenario(String suite, long seed) {
        var scenario = ScenarioReader.read(SUITES.resolve(suite + ".yaml"));

        var run = new RingRunner().run(scenario, seed, RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }
}
