package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what each Cassandra version does after a failed join and at a graceful stop. */
class FailedJoinRulesTest {
    private static final String RING = """
        ringsim: 1
        profile: "%s"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 16 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { data_per_node: 60MiB, sstables: 1 } }
        model: { ring_delay: 10s, stream_throughput_outbound: 3Mbit/s }
        """;

    /** At the crash, at least one session has completed. */
    private static final String CRASHED = """
        expect: [{ operation: bootstrap n5, outcome: failed }]
        timeline:
          - { at: 10s, do: bootstrap, node: n5 }
          - { name: kill, when: "n5 has received 96%", fault: crash, node: n5 }
        """;

    private static final String RESTARTED = CRASHED + "  - { with: kill, wait: 30s, do: start, node: n5 }\n";

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("join.yaml", text), Path.of("."), List.of(), new Problems());
    }

    private static RunResult run(String profile, String rest) {
        String ring = RING.formatted(profile).replace("tokens: 16", profile.equals("0.6") ? "tokens: 1" : "tokens: 16");
        return new RingRunner().run(read(ring + rest), 42, RunListener.SILENT);
    }

    private static OperationRun last(RunResult run) {
        return run.operations().get(run.operations().size() - 1);
    }

    private static boolean passed(RunResult run) {
        return run.outcome() == RunResult.Verdict.PASSED;
    }

    private static void assertJoined(RunResult run, boolean streamsAll) {
        assertThat(passed(run)).as(run.reason()).isTrue();
        assertThat(last(run).outcome()).isEqualTo(Outcome.COMPLETED);
        assertThat(last(run).sessions().size() == 4).isEqualTo(streamsAll);
    }

    /** Cassandra checks the tokens only when an operation starts, so the slower node continues (CASSANDRA-16364). */
    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5.0 | 16 | n5 | n6 | do: bootstrap         | COMPLETED
        2.1 | 1  | n1 | n3 | do: move, token: "42" | INCOMPLETE
        """)
    void anOperationContinuesIfAnotherNodeTakesItsTokensWhileItStreams(
            String profile, int tokens, String fast, String slow, String step, Outcome ofSlow) {
        var scenario = read(
                RING.formatted(profile).replace("tokens: 16", "tokens: " + tokens) + """
            timeline:
              - { at: 10s, node: %2$s, %1$s }
              - { at: 10s, node: %3$s, %1$s }
              - { at: 11s, node: %3$s, fault: bandwidth, rate: 50KiB/s }
            """.formatted(step, fast, slow));

        var run = new RingRunner().run(scenario, 42, RunListener.SILENT);

        assertThat(run.operations())
                .as(run.reason())
                .extracting(OperationRun::outcome)
                .containsExactly(Outcome.COMPLETED, ofSlow);
    }

    @ParameterizedTest
    @CsvSource({"2.1, true", "3.11, false", "4.1, false"})
    void aRestartedJoinerBootstrapsByItself(String profile, boolean streamsAll) {
        assertJoined(run(profile, RESTARTED), streamsAll);
    }

    @Test
    void aJoinerOf41ResetsItsProgressWhenItRestarts() {
        assertJoined(run("4.1", RESTARTED.replace("do: start,", "do: start, reset_bootstrap_progress: true,")), true);
    }

    @Test
    void aRunningJoinerOf41ResumesDespiteResetBootstrapProgress() {
        assertJoined(run("4.1", """
            expect: [{ operation: bootstrap n5, outcome: failed }]
            timeline:
              - { at: 10s, do: bootstrap, node: n5, reset_bootstrap_progress: true }
              - { when: "n5 has received 10%", fault: crash, node: n1, restart_after: 5s }
              - { at: 5m, do: resume, node: n5 }
            """), false);
    }

    @Test
    void aRestartedJoinerOf50ExitsIfItFindsProgress() {
        var run = run("5.0", RESTARTED + "  - { when: n5 has exited, do: wait }");

        assertThat(last(run).reason()).startsWith("Discovered existing bootstrap data");
        assertThat(passed(run)).as(run.reason()).isTrue();
    }

    @Test
    void aRestartedJoinerOf50JoinsIfNoSessionHadCompleted() {
        assertJoined(run("5.0", RESTARTED.replace("96%", "10%")), true);
    }

    @Test
    void aResumeStepHasTheOutcomeOfTheAttemptThatTheNodeBegan() {
        String steps = RESTARTED + "  - { after: previous, wait: 5s, do: resume, node: n5 }";

        assertThat(passed(run("5.0", steps))).isFalse();
        assertThat(passed(run("5.0", steps.replace("}]", "}, { operation: resume n5, outcome: failed }]"))))
                .isTrue();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            do: resume, reset_bootstrap_progress: true | true
            do: resume, reset_bootstrap_progress: false | false
            fault: lose-disk, restart_after: 1s | true
            """)
    void theRemediesOf50CompleteTheJoin(String remedy, boolean streamsAll) {
        assertJoined(run("5.0", RESTARTED + "  - { at: 5m, node: n5, " + remedy + " }"), streamsAll);
    }

    @Test
    void aRunningNodeOf50RefusesToResumeAndARetryRestartsIt() {
        var run = run("5.0", """
            timeline:
              - { at: 10s, do: bootstrap, node: n5, retry: 1m }
              - { when: "n5 has received 10%", fault: crash, node: n1, restart_after: 5s }
              - { at: 90s, do: resume, node: n5 }
            expect: [{ operation: resume n5, outcome: refused }]
            """);

        assertThat(run.operations())
                .anyMatch(any -> any.reason().startsWith("'nodetool bootstrap resume' is disabled"));
        assertJoined(run, true);
    }

    @Test
    void theResetIsWrittenAndIsRejectedWhereNoProgressIsSaved() {
        String steps = CRASHED + "  - { at: 5m, do: resume, node: n5, reset_bootstrap_progress: true }";
        var scenario = read(RING.formatted("5.0") + steps);

        assertThat(read(ScenarioWriter.write(scenario)).timeline()).isEqualTo(scenario.timeline());
        assertThatThrownBy(() -> read(RING.formatted("2.1") + steps))
                .hasMessageContaining("has no reset_bootstrap_progress");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"3.11, 3, 13", "4.1, 13, 23", "5.0, 93, 103"})
    void aDeadJoinerBlocksOtherJoinsForAMultipleOfTheRingDelay(String profile, int blocked, int free) {
        String second = CRASHED + "  - { with: kill, wait: %ds, do: bootstrap, node: n6 }";

        assertThat(last(run(profile, second.replace("%d", "" + blocked))).reason())
                .startsWith("Other bootstrapping");
        assertThat(last(run(profile, second.replace("%d", "" + free))).outcome())
                .isEqualTo(Outcome.COMPLETED);
    }

    @ParameterizedTest
    @CsvSource({"2.1, true", "5.0, true", "0.6, false"})
    void peersMarkAStoppingNodeDownAtOnceIfItAnnouncesItsShutdown(String profile, boolean isAtOnce) {
        var run = run(profile, """
            timeline:
              - { at: 10s, do: restart, node: n3, down: 1m }
              - { when: "n3 is down", do: flush, node: n1 }
            """);

        assertThat(last(run).started().compareTo(Duration.ofMillis(10_300)) < 0).isEqualTo(isAtOnce);
    }

    @Test
    void aNodeCountsWhatItReceivesFromALeavingNode() {
        var run = run("5.0", """
            timeline:
              - { at: 10s, do: decommission, node: n4 }
              - { when: "n1 has received 30%", do: flush, node: n2 }
            """);

        assertThat(passed(run)).isTrue();
        assertThat(last(run).started()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(90));
    }
}
