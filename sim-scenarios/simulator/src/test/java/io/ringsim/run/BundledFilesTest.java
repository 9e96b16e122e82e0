package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioGenerator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small size-only files stream in bundles, with the results that they have as single files. */
class BundledFilesTest {
    private static final String RING = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { nodes: %d, num_tokens: 16 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 2 }
                tables: { clicks: { %s } }
            timeline: [{ at: 5s, do: %s }]
            """;

    private static final String SMALL_FILES =
            RING.formatted("ringsim", 4, "data_per_node: 30GiB, sstables: 3000", "decommission, node: n2");

    private static Scenario read(String text, String... settings) {
        return ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(settings), new Problems());
    }

    private static RunResult run(String text, String... settings) {
        var result = new RingRunner().run(read(text, settings), 42, RunListener.SILENT);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return result;
    }

    /** The expected values are those with {@code bundle_files: false}, which takes 489,000 events. */
    @Test
    @Tag("full")
    void nineThousandFilesTakeFewEvents() {
        var result = run(SMALL_FILES);

        assertThat(result.events()).isLessThanOrEqualTo(25_000);
        assertThat(result.metrics()).containsEntry("files", 9000.0);
        assertThat(result.metrics().get("operations.duration_s")).isCloseTo(1270.9, withinPercentage(1));
        assertThat(result.metrics().get("streamed_bytes")).isCloseTo(31.88e9, withinPercentage(1));
        assertThat(result.metrics().get("disk_used.peak_bytes")).isCloseTo(63.47e9, withinPercentage(1));
        assertThat(result.metrics().get("disk_used.end_bytes")).isCloseTo(43.63e9, withinPercentage(1));
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource(delimiter = '|', textBlock = """
            5.0     | data_per_node: 1GiB, sstables: 250                        | rebuild, node: n2, keyspace: shop
            4.1     | data_per_node: 4GiB, compaction: LCS, sstable_size: 4MiB  | decommission, node: n2
            2.1     | data_per_node: 1GiB, sstables: 250                        | decommission, node: n2
            """)
    void bundlesKeepTheResults(String profile, String table, String step) {
        var text = RING.formatted(profile, step.startsWith("rebuild") ? 2 : 4, table, step);

        var bundled = run(text);
        var single = run(text, "model.shortcuts.bundle_files=false");

        assertThat(bundled.events()).isLessThan(single.events() * 2 / 3);
        for (var count : List.of("files", "entire_files")) {
            assertThat(bundled.metrics().get(count))
                    .as(count)
                    .isEqualTo(single.metrics().get(count));
        }
        for (var metric : List.of("operations.duration_s", "streamed_bytes", "disk_used.peak_bytes")) {
            assertThat(bundled.metrics().get(metric))
                    .as(metric)
                    .isCloseTo(single.metrics().get(metric), withinPercentage(1));
        }
    }

    @Test
    @Tag("full")
    void theFilesOfABundleKeepTheirLevels() {
        var table = "data_per_node: 1GiB, compaction: LCS, sstable_size: 1MiB";
        var text = RING.formatted("5.0", 4, table, "decommission, node: n4");

        var result = run(
                text,
                "ring.datacenters.dc1={ nodes: 4, num_tokens: 1, tokens: even }",
                "expect=[{ metric: compaction_backlog.peak, max: 0B }]");

        assertThat(requireNonNull(result.probes().get("file-received")) * 7.0)
                .isLessThan(requireNonNull(result.metrics().get("files")) / 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "model.shortcuts.bundle_files=false",
                "profile=0.6",
                "faults={ mix: all, until: 2m }",
                "timeline.+={ at: 1m, fault: pause, node: n1, for: 1s }",
                "timeline.+={ at: 1m, do: drain, node: n1 }",
                "timeline.0.retry=5s",
                "timeline.+={ when: n5 has received 30%, do: flush, node: n1 }",
                "timeline.+={ when: dc1 has received 30%, do: flush, node: n1 }",
                "timeline.+={ at: 1m, do: assassinate, node: n3 }",
                "timeline.+={ when: { message: FILE }, do: flush, node: n1 }",
                "timeline.+={ when: n1 reaches file-received, do: flush, node: n1 }",
                "timeline.+={ when: 'files > 5', do: flush, node: n1 }",
                "expect=[{ messages: [FILE, FILE], between: [n1, n2] }]"
            })
    void filesThatCanBeAffectedOrObservedAreNotBundled(String setting) {
        var text = RING.formatted("ringsim", 4, "data_per_node: 1GiB", "bootstrap, node: n5");

        assertThat(BundlingRules.allowsBundles(read(text))).isTrue();
        assertThat(BundlingRules.allowsBundles(ScenarioGenerator.generate(read(text, setting), 42)))
                .isFalse();
    }

    @Test
    void aJavaTestHasNoBundles() {
        var scenario = read(RING.formatted("ringsim", 3, "data_per_node: 1GiB", "flush, node: n2"));

        try (var run = new ScriptedRun(scenario, 42, RunListener.SILENT)) {
            assertThat(BundlingRules.allowsBundles(run.scenario())).isFalse();
        }
    }
}
