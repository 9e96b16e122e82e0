package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult.Status;
import io.ringsim.verdict.ViolationKind;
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

/** Tests that a run which ends early reports the violations that are certain, and no other. */
class EarlyEndTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 30, row: 90B } } }
        model: { ring_delay: 2s }
        """;

    /** With one replica, the lost disk takes some of the rows with it. */
    private static final String LOST_ROWS = RING.replace("factor: 3", "factor: 1") + """
        timeline:
          - { at: 0s, do: create, table: t, node: n1 }
          - { at: 5s, do: write, table: t, node: n1, rows: 10 }
          - { at: 10s, fault: lose-disk, node: n2 }
        """;

    private static Scenario parse(String text, String... overrides) {
        return ScenarioReader.read(Source.of("test.yaml", text), SUITES, List.of(overrides), new Problems());
    }

    private static RunResult run(String text, String... overrides) {
        return new RingRunner().run(parse(text, overrides), 1, RunListener.SILENT);
    }

    private static RunResult chaos(long seed, long events) {
        var scenario = ScenarioReader.read(
                Source.read(SUITES.resolve("chaos.yaml")), SUITES, List.of("limits.events=" + events), new Problems());
        return new RingRunner().run(scenario, seed, RunListener.SILENT);
    }

    private static RunListener interruptAt(Duration time) {
        return new RunListener() {
            @Override
            public Duration pace() {
                return Duration.ofMillis(10);
            }

            @Override
            public boolean onProgress(Progress progress) {
                return progress.virtualTime().compareTo(time) < 0;
            }
        };
    }

    private static RunResult.InvariantRun check(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(invariant -> invariant.name().equals(check.title()))
                .findFirst()
                .orElseThrow();
    }

    private static void assertNoViolation(RunResult run) {
        assertThat(run.outcome())
                .as("seed %d after %d events: %s", run.seed(), run.events(), run.reason())
                .isNotEqualTo(Verdict.FAILED);
    }

    /** Asserts that the whole run passes, and that the expectations are undecided at the limit. */
    private static void assertUndecidedAt(String limit, String text) {
        assertThat(run(text).reason()).isEmpty();
        var run = run(text, "limits.virtual=" + limit);

        assertNoViolation(run);
        assertThat(run.expectations().getLast().status()).isEqualTo(Status.SKIPPED);
    }

    static LongStream seeds() {
        return TestTier.seedStream(20);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void chaosHasNoViolationAtAnyLimitOfEvents(long seed) {
        var limits = TestTier.choose(
                List.of(2_500, 9_000), List.of(700, 1_500, 2_500, 4_000, 6_355, 9_000, 13_000, 20_000, 35_000, 60_000));

        limits.forEach(events -> assertNoViolation(chaos(seed, events)));
    }

    @Tag("full")
    @Test
    void seed27OfChaosReadsAnOpenWriteAndListsTheOpenRequests() {
        var run = chaos(27, 6_355);

        assertThat(run.outcome()).isEqualTo(Verdict.UNDECIDED);
        assertThat(check(run, Check.READS_ARE_CONSISTENT).reason()).contains("requests that were still open");
        assertThat(check(run, Check.STREAMS_FAIL_ONLY_AFTER_FAULTS).reason()).contains("sessions that were still open");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message: MUTATION_RSP | write, rows: 3
            message: MUTATION_RSP | delete, rows: 3
            from: n3, to: n1      | truncate
            """)
    void aReadMaySeeTheEffectOfAnOpenStatement(String delayed, String statement) {
        var text = RING + """
            profile: "4.1"
            timeline:
              - { at: 0s, do: create, table: t, node: n1 }
              - { at: 5s, do: write, table: t, node: n1, rows: 3 }
              - { at: 9s, fault: delay, %s, latency: 1500ms, for: 5s }
              - { at: 10s, do: %s, table: t, node: n1 }
              - { at: 10500ms, do: read, table: t, node: n2 }
              - { at: 11s, do: wait }
            """.formatted(delayed, statement);

        var limited = run(text, "limits.virtual=11s");
        var interrupted = new RingRunner().run(parse(text), 1, interruptAt(Duration.ofSeconds(11)));

        for (var run : List.of(limited, interrupted)) {
            assertNoViolation(run);
            assertThat(check(run, Check.READS_ARE_CONSISTENT).reason()).contains("requests that were still open");
        }
    }

    @Test
    void aStaleReadBeforeTheLimitFailsTheRun() {
        var scenario = parse(RING + """
            timeline:
              - { at: 0s, do: create, table: t, node: n1 }
              - { at: 5s, do: write, table: t, node: n1, rows: 40 }
              - { at: 8s, do: read, table: t, node: n2 }
              - { at: 9s, do: write, table: t, node: n1, rows: 400 }
            """, "limits.virtual=10s");

        var run = new RingRunner(parts -> new BuggySubsystems(Bug.LOSES_WRITES, parts))
                .run(scenario, 1, RunListener.SILENT);

        assertThat(run.wasEndedBy(EarlyEnd.Kind.LIMIT)).isTrue();
        assertThat(run.failure().orElseThrow().kind()).isEqualTo(ViolationKind.STALE_READ);
    }

    @Test
    void aLostWriteFailsTheRunIfNoStepCanReplaceIt() {
        var run = run(LOST_ROWS + "  - { at: 1h, do: wait }\n", "limits.virtual=1m");

        assertThat(run.failure().orElseThrow().kind()).isEqualTo(ViolationKind.LOST_WRITE);
    }

    @Test
    void aLostWriteIsNotCheckedIfALaterStepCanReplaceIt() {
        var run = run(LOST_ROWS + "  - { at: 1m, do: drop, table: t, node: n1 }\n", "limits.virtual=50s");

        assertNoViolation(run);
        assertThat(check(run, Check.WRITES_ARE_DURABLE).reason()).contains("no replica had");
    }

    @Test
    void theFilesOfAStoppedNodeWithAFullDiskAreReadable() {
        assertNoViolation(run(RING + """
            workload: { rate: 20/s, for: 20s }
            timeline:
              - { at: 1s, fault: disk-full, node: n3, for: 10s }
              - { at: 2s, fault: kill, node: n3, restart_after: 20s }
            """, "limits.virtual=3s"));
    }

    @Test
    void anExpectedLossMayStillHappen() {
        assertUndecidedAt("8s", LOST_ROWS + "expect: [{ acknowledged_writes_lost: { min: 1 } }]");
    }

    @Test
    void theStepsMayStillSendTheExpectedRequests() {
        assertUndecidedAt("4s", RING + """
            timeline: [{ at: 0s, do: create, table: t, node: n1 }, { at: 5s, do: write, table: t, node: n1, rows: 9 }]
            expect: [{ metric: clients.requests, min: 10 }]
            """);
    }

    @Test
    void aRetryMayStillCompleteAnOperation() {
        assertUndecidedAt("45s", RING + """
            timeline: [{ at: 0s, fault: kill, node: n2, restart_after: 50s }, { at: 30s, do: repair, node: n1, retry: 40s }]
            expect: [{ operation: repair n1, outcome: completed }]
            """);
    }

    @Test
    void aNodeMayStillRepeatItsJoin() {
        assertUndecidedAt("50s", RING + """
            profile: "4.1"
            timeline:
              - { at: 0s, do: bootstrap, node: n4 }
              - { when: n4 streams, fault: kill, node: n4, restart_after: 2m }
              - { at: 5m, do: wait }
            expect: [{ operation: bootstrap n4, outcome: failed }, { operation: bootstrap n4, outcome: completed }]
            """);
    }

    @Test
    void aWindowThatIsNotOverDoesNotMissItsBound() {
        assertUndecidedAt("2s", RING + """
            workload: { rate: 20/s, for: 20s }
            expect: [{ metric: clients.requests, min: 100, window: 10s }]
            """);
    }

    @Test
    void aWindowWithOpenRequestsDoesNotMissItsBound() {
        assertUndecidedAt("8s", RING + """
            workload: { rate: 20/s, for: 12s, mix: { writes: 100% }, clients: 40 }
            timeline: [{ at: 6s, fault: delay, message: MUTATION_RSP, latency: 1900ms, for: 1s }]
            expect: [{ metric: clients.requests, min: 10, window: 1s }]
            """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"min: 500, window: 2s", "max: 50"})
    void aBoundThatIsMissedForGoodFailsTheRun(String bound) {
        var run = run(RING + """
            workload: { rate: 20/s, for: 20s }
            expect: [{ metric: clients.requests, %s }]
            """.formatted(bound), "limits.virtual=5s");

        assertThat(run.failure().orElseThrow().kind()).isEqualTo(ViolationKind.EXPECTATION_NOT_MET);
    }

    @Test
    void theTimeAfterAStepBeginsWithTheLastStepOfItsLabel() {
        assertUndecidedAt("10s", RING + """
            workload: { rate: 20/s, for: 14s }
            timeline: [{ at: 1s, do: flush, node: n1 }, { at: 12s, do: flush, node: n1 }]
            expect: [{ metric: clients.requests, max: 100, after: flush n1 }]
            """);
    }
}
