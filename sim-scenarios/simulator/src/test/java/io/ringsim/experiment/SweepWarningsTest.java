package io.ringsim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SweepWarningsTest {
    private static final String WRITTEN = """
        timeline:
          - { at: 0s, fault: crash, node: [n2, n3], restart_after: 5s }
          - { at: 1s, fault: loss, message: METADATA_PROPOSE, for: 1s }
        """;
    private static final String RANDOM = "faults: { mix: all, until: 5s }\n";

    private static Scenario scenario(String steps) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 20B } } }
            workload: { rate: 20/s, for: 5s, keys: { count: 2 } }
            """;
        return ScenarioReader.read(Source.of("warnings.yaml", text + steps), Path.of("."), List.of(), new Problems());
    }

    private static String warnings(RunResult run, String steps) {
        var warnings = new SweepWarnings();
        warnings.add(run, scenario(steps));
        return warnings.rankedWarnings().stream().map(Warning::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void aSweepWarnsOfTheSameTroubleOnlyIfNoGeneratorIntendsIt() {
        var run = new RingRunner().run(scenario(WRITTEN), 1, RunListener.SILENT);

        assertThat(warnings(run, WRITTEN)).contains("attempts failed", "matched no message");
        assertThat(warnings(run, WRITTEN + RANDOM))
                .contains("matched no message")
                .doesNotContain("attempts failed");
        assertThat(warnings(run, RANDOM)).isEmpty();
    }

    private static RunResult runWith(long seed, Warning... warnings) {
        return RunResult.of("test", seed, RunResult.Verdict.PASSED).withWarnings(List.of(warnings));
    }

    @Test
    void theWorstLossOfAllSeedsComesFirst() {
        var minor = Warning.of(WarningKind.RACKS, "a new rack", "");
        var sweep = new SweepWarnings();
        sweep.add(runWith(4, minor), scenario(WRITTEN));
        sweep.add(runWith(5, Warning.of(WarningKind.LOST_WRITES, "15 lost", "").withSeverity(15)), scenario(WRITTEN));
        sweep.add(runWith(7, Warning.of(WarningKind.LOST_WRITES, "44 lost", "").withSeverity(44)), scenario(WRITTEN));

        assertThat(sweep.rankedWarnings()).hasSize(2).first().asString().startsWith("44 lost (seed 7; 2 of 3 seeds");
    }

    @Test
    void equalKindsAreMergedIntoTheirWorstCase() {
        var tight = Warning.of(WarningKind.COMPACTION_SPACE, "n1 is tight", "add nodes", new NodeId("n1"));
        var worse = Warning.of(WarningKind.COMPACTION_SPACE, "n2 is full", "add nodes", new NodeId("n2"))
                .withSeverity(9);

        assertThat(Warning.mergeAndRank(List.of(tight, worse)))
                .singleElement()
                .hasToString("n2 is full (likewise n1); add nodes");
    }
}
