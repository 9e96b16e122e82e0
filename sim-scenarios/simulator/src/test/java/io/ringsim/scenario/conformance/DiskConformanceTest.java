package io.ringsim.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the disk use of size-only tables with the recordings in {@code disk-recordings/}. */
@Tag("full")
class DiskConformanceTest {
    private static final double MIB = 1 << 20;

    @ParameterizedTest
    @MethodSource("io.ringsim.scenario.conformance.DiskRecording#names")
    void givenTheFilesEachPeakIsWithinTenPercentUnlessTheFidelityPageListsTheRecording(String name) throws IOException {
        var recording = new DiskRecording(name);
        var misses = new ArrayList<String>();
        for (var rows : recording.rowsByTable().values()) {
            var simulated = recording.simulate(rows, true);
            assertThat(simulated.result().reason()).as("the outcomes").isEmpty();
            // The files of LCS and UCS cannot be listed, so their peak keeps a range, which must reach the real peak.
            var range = simulated.result().fullestDisk().orElseThrow().range();
            if (!range.isEmpty()) {
                double realPeak =
                        rows.stream().mapToDouble(DiskRecording.Row::peak).max().orElseThrow();
                assertThat(rows.get(0).table()).containsAnyOf("lcs", "ucs");
                assertThat(range.get(1).bytes() / MIB).isGreaterThanOrEqualTo(realPeak);
            }
            for (var row : rows) {
                double error = simulated.peaks().getOrDefault(row.node(), 0.0) / row.peak() - 1;
                if (Math.abs(error) > 0.1) {
                    misses.add(String.format(Locale.ROOT, "`%s` on %s: %+.0f%%", row.table(), row.node(), 100 * error));
                }
            }
        }

        assertThat(ConformanceTest.listedAsDisagreeing().contains(name))
                .as("listed, given %s", misses)
                .isEqualTo(!misses.isEmpty());
        var page = Files.readString(Path.of(System.getProperty("ringsim.root"), "docs/reference/fidelity.md"));
        assertThat(misses).allMatch(page::contains);
    }

    @Test
    void theFidelityPageHasEachErrorOfThePlanForAScaleInUnderUcs() throws IOException {
        var comparison = new DiskRecording("scale-in-under-ucs").comparison();
        var page = Files.readString(Path.of(System.getProperty("ringsim.root"), "docs/reference/fidelity.md"));

        assertThat(comparison).hasSize(5);
        for (var cells : comparison) {
            assertThat(page).contains("| " + String.join(" | ", cells.subList(0, 4)) + " |");
        }
    }

    @Test
    void withoutTheFilesTheRangeContainsTheEightRealPeaksOfAScaleIn() throws IOException {
        var recording = new DiskRecording("scale-in");
        var tables = recording.rowsByTable().values().stream()
                .filter(rows -> rows.get(0).table().startsWith("s"))
                .toList();
        var real = tables.stream()
                .mapToDouble(rows ->
                        rows.stream().mapToDouble(DiskRecording.Row::peak).max().orElseThrow())
                .summaryStatistics();

        var range = recording
                .simulate(tables.get(0), false)
                .result()
                .fullestDisk()
                .orElseThrow()
                .range();

        double low = range.get(0).bytes() / MIB;
        double high = range.get(1).bytes() / MIB;
        assertThat(real.getCount()).isEqualTo(8);
        assertThat(low).isLessThan(real.getMin() + 3);
        assertThat(high).isGreaterThan(real.getMax() - 3);
        assertThat(high - low).isLessThan(1.5 * (real.getMax() - real.getMin()));
    }

    @ParameterizedTest
    @CsvSource({
        "repair-after-outage, n1, 92.9, 88.8",
        "repair-after-outage, n3, 177.6, 185.8",
        "grown-join, n1, 54.2, 0",
        "grown-join, n4, 45.0, 0",
        "grown-join, n5, 0, 220.8",
        "scale-in-under-ucs, n1, 0, 18.73",
        "scale-in-under-ucs, n2, 0, 9.81",
        "scale-in-under-ucs, n3, 0, 10.48"
    })
    void aNodeStreamsTheRecordedBytes(String name, NodeId node, double sent, double received) throws IOException {
        var recording = new DiskRecording(name);

        var result = recording
                .simulate(recording.rowsByTable().values().iterator().next(), true)
                .result();

        assertThat(result.nodes())
                .filteredOn(run -> run.node().equals(node))
                .singleElement()
                .satisfies(run -> {
                    assertThat(run.bytesOut() / MIB).isCloseTo(sent, withinPercentage(5));
                    assertThat(run.bytesIn() / MIB).isCloseTo(received, withinPercentage(5));
                });
    }
}
