package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunEvent;
import io.ringsim.report.player.Recording.RequestSeries;
import io.ringsim.report.player.RunRecorder;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChartDataTest {
    private final RunRecorder recorder = new RunRecorder();

    private void succeed(int second, int count) {
        recorder.onEvent(new RunEvent.RequestsCounted(
                Duration.ofSeconds(second), 5_000, "shop", "ONE", count, 0, 0, 1, List.of(), List.of("1000:" + count)));
    }

    private void timeOut(int second, int count) {
        recorder.onEvent(new RunEvent.RequestsCounted(
                Duration.ofSeconds(second),
                5_000,
                "shop",
                "ALL",
                0,
                count,
                0,
                2_000,
                List.of("timeout:" + count),
                List.of("2000000:" + count)));
    }

    private static RunEvent.Utilization cpu(int second, long percent) {
        return new RunEvent.Utilization(Duration.ofSeconds(second), new NodeId("n1"), 1_000, percent, 0, 0, 0);
    }

    @Test
    void aRowOfSeveralMessagesHasTheTimeOfTheFirstAndNamesThatOfTheLast() {
        for (int second = 1; second <= 12; second++) {
            recorder.onEvent(new RunEvent.MessageSent(
                    Duration.ofSeconds(second),
                    new NodeId("n1"),
                    new NodeId("n2"),
                    "Received",
                    "p",
                    0,
                    0,
                    0,
                    "",
                    "",
                    0,
                    0));
        }

        assertThat(recorder.recording(Duration.ZERO)
                        .messages()
                        .values()
                        .iterator()
                        .next())
                .map(row -> row.at() + " " + row.label())
                .startsWith("1000 Received", "2000 Received")
                .endsWith("10000 2 \u00d7 Received, the last at 11s", "12000 Received");
    }

    @Test
    void percentilesIncludeTheFailedRequestsOfEveryLevel() {
        succeed(5, 95);
        timeOut(5, 5);

        var series = recorder.recording(Duration.ZERO).clients();

        assertThat(series).extracting(RequestSeries::name).containsExactly("All requests", "ALL", "ONE");
        assertThat(series.get(0).intervals().get(0).latencies())
                .containsExactly(1_000L, 1_000L, 2_000_000L, 2_000_000L);
        assertThat(series.get(2).intervals().get(0).latencies()).containsOnly(1_000L);
    }

    @Test
    void aDayOfRequestsFitsInFewIntervalsAndLosesNoRequest() {
        timeOut(5, 1);
        IntStream.rangeClosed(1, 17_280).forEach(i -> succeed(5 * i, 10));

        var intervals = recorder.recording(Duration.ZERO).clients().get(0).intervals();

        assertThat(intervals).hasSizeBetween(250, 500);
        assertThat(intervals.stream().mapToLong(one -> one.succeeded()).sum()).isEqualTo(172_800);
        assertThat(intervals.get(0).errors()).containsEntry("timeout", 1L);
        assertThat(intervals.get(0).latencies()).endsWith(2_000_000L);
    }

    @Test
    void utilizationHoldsUntilTheNextSample() {
        var grid = NodeGrid.ofUtilization(List.of(cpu(3, 140), cpu(6, 10)), 86_400_000);

        assertThat(grid.edges()).containsExactly(0L, 2_000L, 5_000L, 86_400_000L);
        assertThat(grid.nodes()).containsEntry("n1", List.of(List.of(0L, 140L, 10L), List.of(), List.of(), List.of()));
    }

    @Test
    void thinnedUtilizationKeepsItsPeaks() {
        var samples = IntStream.rangeClosed(1, 10_000)
                .mapToObj(second -> cpu(second, second % 2 * 100L))
                .toList();

        var peaks = NodeGrid.ofUtilization(samples, 10_000_000)
                .nodes()
                .values()
                .iterator()
                .next()
                .get(0);

        assertThat(peaks).hasSizeLessThanOrEqualTo(400).containsOnly(100L);
    }
}
