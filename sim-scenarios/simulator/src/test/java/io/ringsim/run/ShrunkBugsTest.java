package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.BriefScenario;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.Shrinker;
import io.ringsim.sweep.TrialExecutor;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the shrunk scenario of a planted bug fails with the bug, and passes without it. */
@Tag("nightly")
class ShrunkBugsTest {
    /** Fewer replicas or nodes, or a missing heal or restart, make this scenario fail without a bug. */
    private static final String SCENARIO = """
        ringsim: 1
        name: busy
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { rows: 100, row: 10B } } }
        model: { ring_delay: 5s }
        timeline:
          - { at: 1s, fault: partition, between: [n1, n2] }
          - { at: 2s, fault: crash, node: n2 }
          - { at: 20s, fault: heal }
          - { at: 21s, do: start, node: n2 }
          - { at: 30s, fault: crash, node: n3 }
          - { at: 50s, do: remove, node: n3 }
        expect:
          - { settles_within: 1m }
        """;

    @ParameterizedTest
    @CsvSource({"STREAMS_ONE_RANGE_LESS, 1", "NEVER_FORGIVES, 2", "HOLDS_WHAT_IT_SENT, 3"})
    void theShrunkScenarioFailsOnlyWithTheBug(Bug bug, long seed) {
        var buggy = new RingRunner(parts -> new BuggySubsystems(bug, parts));
        var whole = read(ScenarioLock.text(read(SCENARIO), seed));

        var shrunk = Shrinker.shrink(whole, new TrialExecutor(() -> buggy, 1, () -> false), progress -> {})
                .orElseThrow();

        var text = BriefScenario.write(shrunk.scenario());
        var small = read(text);
        assertThat(small.timeline()).as(text).hasSizeLessThan(whole.timeline().size());
        assertThat(buggy.run(small, small.seed(), RunListener.SILENT).reason())
                .as(text)
                .isEqualTo(shrunk.failure().reason());
        var correct = new RingRunner().run(small, small.seed(), RunListener.SILENT);
        assertThat(correct.outcome()).as("%s%s", text, correct.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("busy.yaml", text), Path.of("."), List.of(), new Problems());
    }
}
