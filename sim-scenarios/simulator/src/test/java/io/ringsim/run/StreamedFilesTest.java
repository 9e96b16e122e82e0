package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streamed files have the components and the levels that they have in Cassandra. */
class StreamedFilesTest {
    private static final String RING = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { %s } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { %s } } } }
            model: { storage: { min_threshold: 32 } }
            timeline: [{ at: 1s, do: %s }]
            """;

    private static final String ONE_TOKEN = "nodes: 4, num_tokens: 1, tokens: even";
    private static final String LEVELED = "data_per_node: 2GiB, compaction: LCS";

    private static RunResult run(String text) {
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static boolean hasBacklog(String text) {
        var run = run(text + "expect: [{ metric: compaction_backlog.peak, max: 0B }]");
        assertThat(run.operations()).allMatch(operation -> operation.failure().isEmpty());
        return !run.expectations().getFirst().passed();
    }

    private static boolean hasBacklog(String profile, String ring, String table, String step) {
        return hasBacklog(RING.formatted(profile, ring, table, step));
    }

    @ParameterizedTest
    @CsvSource({"4.0", "5.0"})
    void anEntireSSTableCountsAsSevenFiles(String profile) {
        var run = run(RING.formatted(
                profile,
                "nodes: 2, num_tokens: 1",
                "rows: 10, row: 64KiB, sstables: 10",
                "rebuild, node: n2, keyspace: shop"));

        assertThat(run.metrics()).containsEntry("files", 70.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.1  | bootstrap, node: n5                 | false
            3.11 | bootstrap, node: n5                 | true
            4.0  | bootstrap, node: n5                 | true
            4.1  | decommission, node: n4              | false
            5.0  | decommission, node: n4              | true
            5.0  | move, node: n2, token: -2000000000000000000 | true
            5.0  | stream-ranges, node: n1, target: n2, keyspace: shop | false
            """)
    void aFileKeepsItsLevelByVersionAndOperation(String profile, String step, boolean keepsLevel) {
        assertThat(hasBacklog(profile, ONE_TOKEN, LEVELED, step)).isNotEqualTo(keepsLevel);
    }

    @Test
    void aFileThatOverlapsItsLevelNeedsACompaction() {
        assertThat(hasBacklog("5.0", ONE_TOKEN, LEVELED, "rebuild, node: n2, keyspace: shop"))
                .isTrue();
        assertThat(hasBacklog("5.0", "nodes: 4, num_tokens: 16", LEVELED, "decommission, node: n4"))
                .isTrue();
    }

    @Test
    void theFilesOfUcsHaveNoLevelToKeep() {
        assertThat(hasBacklog("5.0", ONE_TOKEN, "data_per_node: 2GiB, compaction: UCS", "decommission, node: n4"))
                .isTrue();
    }
}
