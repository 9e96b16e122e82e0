package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.probe.Probe;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.SweepResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the steps that start at probes, and the probes that runs and sweeps report. */
class ProbesTest {
    private static Scenario scenario(String steps) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 20B } } }
            timeline:
              - { at: 5s, do: create, table: first, node: n1 }
              - { at: 20s, do: create, table: second, node: n1 }
            """;
        return ScenarioReader.read(Source.of("probes.yaml", text + steps), Path.of("."), List.of(), new Problems());
    }

    private static RunResult crashWhen(String condition) {
        var scenario = scenario("  - { when: %s, fault: crash, node: n2, restart_after: 2s }".formatted(condition));
        return new RingRunner().run(scenario, 1, RunListener.SILENT);
    }

    @Test
    void aCrashLandsJustBeforeOrJustAfterAnFsync() {
        var before = crashWhen("n2 reaches vote-cast");
        var after = crashWhen("n2 reaches vote-synced");

        assertThat(List.of(before.reason(), after.reason())).containsOnly("");
        assertThat(before.probes()).doesNotContainKey("vote-restored");
        assertThat(after.probes()).containsKey("vote-restored");
    }

    @Test
    void anyNodeOfAGroupTriggersTheStepButNotBeforeTheGivenTime() {
        var run = crashWhen("dc1 reaches entry-proposed after 10s");

        assertThat(run.faults())
                .singleElement()
                .satisfies(crash -> assertThat(crash.started().toSeconds()).isEqualTo(20));
    }

    @Test
    void aProbeThatIsNotReachedFailsTheRunUnlessTheStepHasADeadline() {
        var expired = crashWhen("n2 reaches vote-cast before 4s");

        assertThat(expired.outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(expired.faults()).isEmpty();
        assertThat(crashWhen("n2 reaches file-retried").reason())
                .isEqualTo("a step was never triggered: when n2 reaches file-retried");
    }

    @Test
    void aMisspelledProbeGetsASuggestion() {
        assertThatThrownBy(() -> crashWhen("n2 reaches vote-synched"))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("vote-synced");
    }

    @Test
    void aSweepWithFaultsListsTheProbesThatNoRunReached() {
        var faultFree = new SweepResult().add(new RingRunner().run(scenario(""), 1, RunListener.SILENT));
        var crashed = new SweepResult().add(crashWhen("n2 reaches vote-synced"));

        assertThat(faultFree.unreachedProbes()).isEmpty();
        assertThat(crashed.unreachedProbes()).contains(Probe.FILE_RETRIED).doesNotContain(Probe.VOTE_RESTORED);
    }
}
