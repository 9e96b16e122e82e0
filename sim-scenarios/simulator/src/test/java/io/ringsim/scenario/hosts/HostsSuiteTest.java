package io.ringsim.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.Check;
import io.ringsim.check.CheckResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.ScenarioLock;
import io.ringsim.scenario.file.ScenarioReader;
import io.ringsim.scenario.file.ScenarioWriter;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.scenario.run.RingRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scenarios of complete hosts. Select the seeds of the sweep with {@code -Dringsim.seeds=1000..2000}. */
@Tag("agent")
class HostsSuiteTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    private static Scenario suite(String name, String... overrides) {
        return ScenarioReader.read(
                Source.read(SUITES.resolve(name + ".yaml")), SUITES, List.of(overrides), new Problems());
    }

    private static Scenario parse(String text) {
        return ScenarioReader.read(Source.of("test.yaml", text), SUITES, List.of(), new Problems());
    }

    private static RunResult run(Scenario scenario, long seed) {
        return new RingRunner().run(scenario, seed, RunListener.SILENT);
    }

    private static RunResult.InvariantRun check(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(any -> any.name().equals(check.title()))
                .findFirst()
                .orElseThrow();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alter-on-the-minority-side | SCHEMA_CHANGES_SURVIVE
            concurrent-alters          | SCHEMA_CHANGES_SURVIVE
            removal-is-forgotten       | REMOVED_NODES_STAY_REMOVED
            hints-of-a-dropped-table   | NO_DELETED_ROW_RETURNS
            removal-after-a-full-restart | REMOVED_NODES_STAY_REMOVED
            undeliverable-hint         | HINTS_ARE_DELIVERED
            ready-before-formed        | NO_WRITE_IS_LOST
            first-seed-loses-its-disk  | HOSTS_FORM_ONE_RING
            leaving-host-stops         | HEALTHY_RING_IS_AVAILABLE
            """)
    void aFixedDefectPassesItsCheck(String name, Check check) {
        var run = run(suite("host-regressions/" + name), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, check).status()).isEqualTo(CheckResult.Status.PASSED);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"replacement-misses-writes", "removal-misses-writes"})
    void quorumReadsNeedNoRepairAfterTheLossOfAHost(String name) {
        var run = run(suite("host-regressions/" + name), 42);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, Check.NO_WRITE_IS_LOST).examined()).isPositive();
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::operation)
                .doesNotContain("repair");
    }

    /** Found by seed 575: the node restarted between announcing LEFT and the majority's record of its departure. */
    @Tag("full")
    @Test
    void aDecommissionThatNoMajorityHasRecordedEndsAfterARestart() {
        var run = run(suite("host-regressions/departure-is-not-recorded"), 575);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    static LongStream seeds() {
        return TestTier.seedStream(4);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void hostsSurviveRandomFaultsOperationsAndSchemaChanges(long seed) {
        var scenario = suite("hosts", "hosts.random.until=2m", "hosts.clients.for=2m30s");

        var run = run(scenario, seed);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(check(run, Check.NO_WRITE_IS_LOST).examined()).isPositive();
    }

    @Test
    void aRingThatReplacesAHostPassesEveryCheckAndReplaysFromItsLockFile() {
        var scenario = parse("""
            ringsim: 1
            hosts: { count: 3, nodes: 1, num_tokens: 2, ring_delay: 2s, clients: { for: 30s, every: 100ms, keys: 10 } }
            timeline:
              - { at: 0s, do: start, host: [host1, host2, host3] }
              - { at: 12s, do: create, table: t, via: host1, retry: 1s }
              - { at: 14s, do: truncate, table: t, via: host2 }
              - { at: 15s, do: alter, table: t, via: host3 }
              - { at: 16s, do: create, table: app.t, via: host1 }
              - { at: 17s, do: drop, table: app.t, via: host2 }
              - { at: 18s, do: create, table: app.t, via: host3 }
              - { at: 20s, fault: lose-disk, host: host2 }
              - { at: 35s, do: replace, host: host2 }
              - { at: 36s, do: repair }
            expect: [{ availability: 50%, during: lose-disk }]
            """);

        var run = run(scenario, 1);
        var replay = run(parse(ScenarioLock.text(scenario, 1)), 1);

        assertThat(run.invariants())
                .filteredOn(check -> !check.name().equals(Check.REMOVED_NODES_STAY_REMOVED.title()))
                .allSatisfy(check -> assertThat(check.status()).as("%s", check).isEqualTo(CheckResult.Status.PASSED));
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::operation)
                .contains("replace", "repair");
        assertThat(replay.expectations()).singleElement().matches(RunResult.ExpectationRun::passed);
        assertThat(run.clients().orElseThrow().total().count())
                .as("6 statements, 130 random requests while both tables exist, and some of the 50 while one does")
                .isStrictlyBetween(136L, 186L);
        assertThat(run.clients().orElseThrow().requests().stream()
                        .mapToLong(counts -> counts.sent() - counts.succeeded())
                        .sum())
                .as("the failed attempts, without the 120 before the first table")
                .isLessThan(120);
        assertThat(run.steps().get(7).ended())
                .as("the end of lose-disk")
                .isStrictlyBetween(Duration.ofSeconds(35), run.virtualTime());
        assertThat(replay.traceHash()).isEqualTo(run.traceHash());
    }

    @Tag("full")
    @Test
    void aRingThatDoesNotRecoverInTimeFails() {
        var run = run(parse("""
            ringsim: 1
            hosts: { count: 4, nodes: 1, num_tokens: 1, ring_delay: 1h }
            timeline:
              - { at: 0s, do: start, host: [host1, host2, host3, host4] }
              - { at: 1s, do: cleanup, host: host4 }
            expect: [{ settles_within: 15s }]
            """), 1);

        assertThat(run.reason()).startsWith("a healthy ring is available: host4 does not recover");
        assertThat(check(run, Check.OPERATIONS_COMPLETE).violations())
                .singleElement()
                .asString()
                .startsWith("cleanup host4-1 did not complete");
        assertThat(check(run, Check.HINTS_ARE_DELIVERED).status()).isEqualTo(CheckResult.Status.SKIPPED);
    }

    @Tag("full")
    @Test
    void aRollingRestartOfHostsIsOneStepAndLosesNoRow() {
        var scenario = parse("""
                ringsim: 1
                hosts: { count: 3 }
                timeline:
                  - { at: 0s, do: start, host: all }
                  - { after: previous, do: create, table: t, via: host1, retry: 2s }
                  - { after: previous, wait: 5s, do: write, table: t, via: host1, rows: 5 }
                  - { after: previous, do: rolling-restart, host: [host1, host2], down: 5s }
                """);

        var run = run(scenario, 1);

        assertThat(parse(ScenarioWriter.write(scenario))).isEqualTo(scenario);
        assertThat(run.reason()).isEmpty();
        assertThat(run.steps())
                .extracting(RunResult.StepRun::label)
                .containsExactly("start", "create", "write", "rolling-restart");
        assertThat(run.faults().get(1).started())
                .isGreaterThan(run.faults().get(0).ended());
    }
}
