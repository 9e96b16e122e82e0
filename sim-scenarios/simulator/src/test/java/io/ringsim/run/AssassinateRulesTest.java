package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Expectation.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how each profile decides that the node of an assassination is dead. */
class AssassinateRulesTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { data_per_node: 1MiB } } }
        timeline:
        """;

    private static final String ASSASSINATE = "  - { at: 2s, do: assassinate, node: n2, by: n3 }\n";
    private static final String CRASH = "  - { at: 1s, fault: crash, node: n2 }\n";

    private static RunResult run(String steps, String... overrides) {
        var scenario = ScenarioReader.read(
                Source.of("assassinate.yaml", RING + steps), Path.of("."), List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static OperationRun assassination(RunResult run) {
        return run.operations().getLast();
    }

    @ParameterizedTest
    @CsvSource({
        "2.1, ring_delay=30s",
        "3.11, ring_delay=30s",
        "5.0, ring_delay=30s",
        "5.0, ring_delay=5s",
        "5.0, membership=cluster"
    })
    void cassandraAssassinatesACrashedNodeThatIsStillMarkedUp(String profile, String setting) {
        var run = run(CRASH + ASSASSINATE, "profile=" + profile, setting.replace("ring_", "model.ring_"));

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(assassination(run).outcome()).isEqualTo(Outcome.COMPLETED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5.0     | at: 1s, do: wait                                           | FAILED    | heartbeat changed
        3.11    | at: 1s, do: wait                                           | FAILED    | heartbeat changed
        2.1     | at: 1s, do: wait                                           | COMPLETED | ''
        5.0     | at: 7s, fault: crash, node: n2                             | FAILED    | heartbeat changed
        5.0     | at: 1s, fault: crash, node: n2, restart_after: 10s         | FAILED    | generation changed
        2.1     | at: 1s, fault: crash, node: n2, restart_after: 10s         | FAILED    | generation changed
        5.0     | at: 1s, fault: pause, node: n2, for: 20s                   | FAILED    | heartbeat changed
        5.0     | at: 1s, fault: pause, node: n2, for: 1m                    | COMPLETED | ''
        5.0     | at: 1s, fault: partition, between: [[n2], [n3]], for: 1m     | FAILED    | heartbeat changed
        5.0     | at: 1s, fault: partition, between: [[n2], [n1, n3]], for: 1m | COMPLETED | ''
        ringsim | at: 1s, fault: crash, node: n2                             | REFUSED   | Endpoint still alive
        """)
    void theOutcomeDependsOnWhatArrivesDuringTheSleep(String profile, String step, Outcome outcome, String reason) {
        var run = run(ASSASSINATE + "  - { " + step + " }", "profile=" + profile);

        assertThat(assassination(run).outcome()).as(run.reason()).isEqualTo(outcome);
        assertThat(assassination(run).reason()).contains(reason);
    }

    @Test
    void theFailureDetectorDecidesIfTheMembershipGossipsNoHeartbeats() {
        var run = run(ASSASSINATE, "profile=5.0", "membership=cluster");

        assertThat(assassination(run).outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void theDataOfANodeThatIsStillMarkedUpIsReportedAsMissing() {
        var run = run(
                CRASH + ASSASSINATE,
                "profile=5.0",
                "model.ring_delay=5s",
                "keyspaces.shop.replication.replication_factor=2");

        assertThat(assassination(run).outcome()).isEqualTo(Outcome.INCOMPLETE);
    }

    @Test
    void anAssassinationCompletesIfGossipEvictsTheJoinerMeanwhile() {
        var run = run("""
              - { at: 1s, do: bootstrap, node: n4 }
              - { at: 30s, fault: crash, node: n4 }
              - { at: 45s, do: assassinate, node: n4, by: n3 }
            """, "profile=3.11");

        assertThat(assassination(run).outcome()).as(assassination(run).reason()).isEqualTo(Outcome.COMPLETED);
    }
}
