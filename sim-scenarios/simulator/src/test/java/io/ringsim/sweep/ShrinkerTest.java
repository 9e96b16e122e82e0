package io.ringsim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.BriefScenario;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ShrinkerTest {
    /** The failure needs only a bootstrap whose stream source crashes. */
    private static final String BUSY = """
        ringsim: 1
        name: busy
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        membership: cluster
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 2GiB } } }
        timeline:
          - { at: 2s, fault: partition, between: [n1, n2], for: 5s }
          - { at: 3s, do: bootstrap, node: n5 }
          - { when: "n5 streams", fault: crash, node: n3, restart_after: 5m }
        expect:
          - { views_agree: true }
        """;

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("busy.yaml", text), Path.of("."), List.of(), new Problems());
    }

    @Test
    void leavesOnlyWhatTheFailureNeeds() {
        var whole = ScenarioLock.resolve(read(BUSY), 1);
        var worlds = new TrialExecutor(RingRunner::new, 2, () -> false);

        var shrunk = Shrinker.shrink(whole, worlds, progress -> {}).orElseThrow();

        assertThat(shrunk.scenario().timeline())
                .as(BriefScenario.write(shrunk.scenario()))
                .hasSizeLessThanOrEqualTo(2);
        assertThat(shrunk.scenario().ring().nodes()).hasSizeLessThan(3);
        var written = read(BriefScenario.write(shrunk.scenario()));
        var again = new RingRunner().run(written, written.seed(), RunListener.SILENT);
        assertThat(again.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(again.reason()).startsWith("operations complete or end as expected: bootstrap n5 failed");
    }

    @Test
    void skipsASmallerRingWhoseDisksCannotHoldTheData() {
        var evenTokens = BUSY.replace("num_tokens: 4", "num_tokens: 4, tokens: even");
        var tight = read(evenTokens + "model: { disk: { capacity: 2100MiB } }");
        var candidates = new ShrinkCandidates(new SameFailure(new RingRunner().run(tight, 1, RunListener.SILENT)));

        candidates.select(Reduction.NODES, ScenarioLock.resolve(tight, 1));

        assertThat(candidates.exclusionReasons()).contains("the data does not fit the disks of the smaller ring");
    }
}
