package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the {@code chaos} suite finds each planted bug within 200 seeds. */
@Tag("seeds")
@Tag("nightly")
class PlantedBugsTest {
    private static final int SEEDS = 200;
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");
    private static final Scenario CHAOS =
            ScenarioReader.read(Source.read(SUITES.resolve("chaos.yaml")), SUITES, List.of(), new Problems());

    /**
     * Seeds that found an earlier bug are tried first, because they often find the next one too. Of the initial seeds,
     * one crashes a node that has just joined, one has competing Paxos rounds, and one writes during a decommission.
     */
    private static final NavigableSet<Long> FINDERS = new TreeSet<>(List.of(10L, 14L, 16L));

    /** The bugs that lose no data, but make requests fail on healthy nodes. */
    private static final Set<Bug> UNAVAILABLE = EnumSet.range(Bug.REJECTS_WRITES, Bug.FORGETS_ONE_READ_IN_TEN);

    /** The bugs that only a rare coincidence shows, so that each has a scenario. */
    private static final Set<Bug> RARE = EnumSet.range(Bug.AWAITS_NO_CONFIRMATION, Bug.DISCARDS_NOTHING);

    /** The bugs that matter only if the ring comes from gossip, as in the Cassandra profiles. */
    private static final Set<Bug> GOSSIPED = EnumSet.of(Bug.LEAVES_SILENTLY, Bug.IGNORES_LEAVERS);

    /** n4 takes a range from n2, while the given node learns of no change. The last step may return the range. */
    private static final String JOIN_AND_LEAVE = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 60, row: 20B } } }
        model:
          commitlog_sync: batch
          storage: { memtable: 1KiB, commitlog_segment: 8KiB, min_threshold: 2, gc_grace: 10s }
        workload: { clients: 3, rate: 15/s, mix: { writes: 50%%, deletes: 35%% }, keys: { count: 200 }, value: 20B, routing: random, equal_timestamps: 1%%, clock_skew: 2s }
        timeline:
          - { at: 20s, fault: loss, message: METADATA_COMMIT, to: %2$s, for: 15s }
          - { at: 20s, fault: loss, message: METADATA_FETCH, from: %2$s, for: 15s }
          - { at: 21s, do: bootstrap, node: n4, tokens: [-4000000000000000000] }
          - { at: 65s, do: %1$s, node: n4 }
        """;

    static Set<Bug> unavailable() {
        return UNAVAILABLE;
    }

    static Set<Bug> gossiped() {
        return GOSSIPED;
    }

    static Set<Bug> others() {
        var others = EnumSet.complementOf(EnumSet.copyOf(UNAVAILABLE));
        others.removeAll(MetadataChecksTest.BUGS);
        others.removeAll(RARE);
        others.removeAll(GOSSIPED);
        others.removeAll(StatementWorkloadTest.BUGS);
        return others;
    }

    @ParameterizedTest
    @MethodSource("unavailable")
    void anUnavailableRingFailsWithinTwentySeeds(Bug bug) {
        var found = LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> failure(bug, seed))
                .flatMap(Optional::stream)
                .findFirst();

        assertThat(found).get().asString().contains(": requests succeed on healthy replicas: ");
    }

    @ParameterizedTest
    @MethodSource("others")
    void isFound(Bug bug) {
        var found = LongStream.concat(FINDERS.stream().mapToLong(Long::longValue), LongStream.rangeClosed(1, SEEDS))
                .distinct()
                .filter(seed -> failure(bug, seed).isPresent())
                .findFirst();

        assertThat(found).isPresent();
        assertThat(new RingRunner()
                        .run(CHAOS, found.getAsLong(), RunListener.SILENT)
                        .outcome())
                .as("the same seed without the bug")
                .isEqualTo(RunResult.Verdict.PASSED);
        FINDERS.add(found.getAsLong());
    }

    @ParameterizedTest
    @CsvSource({
        "AWAITS_NO_CONFIRMATION, flush, n2, true, pending ranges are known",
        "SENDS_NO_EPOCH, flush, n3, true, n2 should have sent it to n4",
        "DISCARDS_NOTHING, decommission, n3, false, lacks deletion"
    })
    void aBugInATopologyChangeFailsAScenarioThatPassesWithoutIt(
            Bug bug, String lastStep, String uninformed, boolean failsAssertion, String failure) {
        var source = Source.of("change.yaml", JOIN_AND_LEAVE.formatted(lastStep, uninformed));
        var scenario = ScenarioReader.read(source, SUITES, List.of(), new Problems());
        // An assertion would end the run before the checks see the consequence.
        var expected = List.of("expect=[{ violated: " + Check.ASSERTIONS_HOLD.title() + " }]");
        var continuing = failsAssertion ? ScenarioReader.read(source, SUITES, expected, new Problems()) : scenario;

        var correct = new RingRunner().run(scenario, 2, RunListener.SILENT);
        var buggy = new RingRunner(parts -> new BuggySubsystems(bug, parts)).run(continuing, 2, RunListener.SILENT);

        assertThat(correct.outcome()).as(correct.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(buggy.reason()).contains(failure);
    }

    @ParameterizedTest
    @MethodSource("gossiped")
    void aBugInTheGossipOfADepartureFailsACassandraProfile(Bug bug) {
        var source = Source.of("leave.yaml", """
            ringsim: 1
            profile: "4.1"
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { rows: 20, row: 20B } } }
            timeline:
              - { at: 1s, do: decommission, node: n4 }
            """);
        var scenario = ScenarioReader.read(source, SUITES, List.of(), new Problems());

        var correct = new RingRunner().run(scenario, 1, RunListener.SILENT);
        var buggy = new RingRunner(parts -> new BuggySubsystems(bug, parts)).run(scenario, 1, RunListener.SILENT);

        assertThat(correct.outcome()).as(correct.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(buggy.outcome()).isEqualTo(RunResult.Verdict.FAILED);
    }

    private static Optional<String> failure(Bug bug, long seed) {
        var run = new RingRunner(parts -> new BuggySubsystems(bug, parts)).run(CHAOS, seed, RunListener.SILENT);
        return run.outcome() == RunResult.Verdict.FAILED
                ? Optional.of("seed " + seed + ": " + run.reason())
                : Optional.empty();
    }
}
