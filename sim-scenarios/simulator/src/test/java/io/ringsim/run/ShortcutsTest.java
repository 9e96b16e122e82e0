package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.TimeSeries;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.setup.Shortcut;
import io.ringsim.workload.MeasuredRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares runs with and without each {@link Shortcut}. The nightly tier uses 20 seeds. */
class ShortcutsTest {
    private static final String SIZES = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 5, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { data_per_node: 100MiB } }
        """;

    private static final String ROWS = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { probe: { rows: 20, row: 100B } }
        """;

    private static final String HOUR_OF_CLIENTS = ROWS + "workload: { rate: 2/s, for: 1h }\n";

    /** Speculative retry and the dynamic snitch learn from the requests that are sent. */
    private static final String WITH_SLOW_REPLICA = ROWS + """
        workload: { rate: 2/s, for: 90m }
        model: { network: { loss: 0.2% }, overrides: [{ node: n1, cpu: { per_request: 2ms } }] }
        """;

    /** The node that crashes is the only replica of about one key in 150. */
    private static final String WITH_RARE_FAILURES = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: [-9000000000000000000, 0, 120000000000000000] } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 1 }
            tables: { probe: { rows: 20, row: 100B } }
        model: { max_hint_window: 0s }
        workload: { rate: 1/s, for: 4h, consistency: ONE, keys: { count: 1000 } }
        timeline: [{ at: 2h, fault: crash, node: n3, restart_after: 110m }]
        """;

    /** The ratio of a difference to its standard error that random runs exceed very rarely. */
    private static final double STANDARD_ERRORS = 3.5;

    /** A run, and what its listener has seen. */
    private static final class Run implements RunListener {
        private final List<RunEvent> events = new ArrayList<>();
        private final List<MeasuredRequest> requests = new ArrayList<>();
        private TimeSeries series = TimeSeries.EMPTY;
        private LongSupplier loopSteps = () -> 0;
        private final RunResult result;

        Run(String text, long seed, String... overrides) {
            result = new RingRunner().run(read(text, overrides), seed, this);
        }

        @Override
        public void onRing(RingInspector ring) {
            loopSteps = ((RunningRing) ring).simulation()::steps;
        }

        @Override
        public void onEvent(RunEvent event) {
            events.add(event);
        }

        @Override
        public void onMeasurements(Measurements measurements) {
            measurements.requests().forEach(requests::addAll);
            series = TimeSeries.of(measurements);
        }

        Run passed() {
            assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
            return this;
        }

        double metric(String column) {
            assertThat(result.metrics()).containsKey(column);
            return result.metrics().getOrDefault(column, Double.NaN);
        }

        /** Returns the mean time of the DOWN marks, in seconds. */
        double markedDownAt() {
            return events.stream()
                    .filter(event -> event instanceof RunEvent.LivenessChanged mark
                            && !mark.down().isEmpty())
                    .mapToDouble(event -> seconds(event.at()))
                    .average()
                    .orElseThrow();
        }

        /** Returns the time from the last change of a status until all nodes knew it, in seconds. */
        double spreadTime() {
            double began = 0;
            double longest = 0;
            long unaware = 0;
            for (var event : events) {
                if (event instanceof RunEvent.GossipSpread spread) {
                    began = unaware == 0 ? seconds(spread.at()) : began;
                    unaware = spread.unaware();
                    longest = Math.max(longest, seconds(spread.at()) - began);
                }
            }
            return longest;
        }

        boolean hasSampled() {
            return requests.stream().anyMatch(request -> request.standsFor() > 0);
        }
    }

    private record Sample(double mean, double variance, int size) {
        static Sample of(List<Run> runs, ToDoubleFunction<Run> value) {
            double mean = runs.stream().mapToDouble(value).average().orElseThrow();
            double squares = runs.stream()
                    .mapToDouble(value)
                    .map(one -> (one - mean) * (one - mean))
                    .sum();
            return new Sample(mean, squares / (runs.size() - 1), runs.size());
        }

        void assertAgreesWith(Sample other) {
            double standardError = Math.sqrt(variance / size + other.variance / other.size);
            assertThat(mean)
                    .as("%s and %s", this, other)
                    .isCloseTo(other.mean, within(STANDARD_ERRORS * standardError));
        }
    }

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("long.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static String without(Shortcut shortcut) {
        return "model.shortcuts." + shortcut.key() + "=false";
    }

    private static List<Run> runs(int seeds, String text, String... overrides) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> new Run(text, seed, overrides).passed())
                .toList();
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    @Tag("full")
    @Test
    void aShortRunTakesNoShortcut() {
        var text = SIZES.replace("100MiB } }", "100MiB, writes: 100/s }, probe: { rows: 5, row: 9B } }")
                + "workload: { rate: 1/s, for: 5m }";

        var plain = new Run(
                text,
                1,
                without(Shortcut.SKIP_QUIET_GOSSIP),
                without(Shortcut.SKIP_STEADY_UPDATES),
                without(Shortcut.SAMPLE_REQUESTS));

        assertThat(new Run(text, 1).passed().result.traceHash()).isEqualTo(plain.result.traceHash());
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 30m, fault: crash, node: n2, restart_after: 1m }",
                "{ at: 30m, fault: partition, between: [n2, [n1, n3, n4, n5]], for: 1m }",
                "{ at: 30m, fault: pause, node: n2, for: 1m }"
            })
    void aFaultAfterQuietGossipIsDetectedAfterTheSameTimes(String fault) {
        var text = SIZES + "timeline: [" + fault + "]";
        int seeds = TestTier.choose(5, 20);

        var skipping = runs(seeds, text);
        var plain = runs(seeds, text, without(Shortcut.SKIP_QUIET_GOSSIP));

        var times = Sample.of(skipping, Run::markedDownAt);
        var plainTimes = Sample.of(plain, Run::markedDownAt);
        times.assertAgreesWith(plainTimes);
        if (seeds >= 20) {
            assertThat(Math.sqrt(times.variance() / plainTimes.variance())).isBetween(0.5, 2.0);
        }
        assertThat(skipping.get(0).result.events())
                .isLessThan(plain.get(0).result.events() / 2);
    }

    @Tag("full")
    @Test
    void aChangeAfterQuietGossipSpreadsAfterTheSameTimesAndWithTheSameTraffic() {
        var text = SIZES + "timeline: [{ at: 30m, do: decommission, node: n2 }]";
        int seeds = TestTier.choose(5, 20);

        var skipping = runs(seeds, text);
        var plain = runs(seeds, text, without(Shortcut.SKIP_QUIET_GOSSIP));

        Sample.of(skipping, Run::spreadTime).assertAgreesWith(Sample.of(plain, Run::spreadTime));
        ToDoubleFunction<Run> syns = run -> run.result.network().getOrDefault("messages.Syn", 0L);
        assertThat(Sample.of(skipping, syns).mean())
                .isCloseTo(Sample.of(plain, syns).mean(), withinPercentage(5));
        assertSameDurationsAndBytes(skipping, plain);
    }

    /** A tick of 100 ms would need 864,000 steps, and the idle fsyncs of three nodes 52,000. */
    @Test
    void anIdleDayNeedsFewStepsOfTheEventLoop() {
        var run = new Run(ROWS + "timeline: [{ at: 1d, do: flush, node: n1 }]", 1).passed();

        assertThat(run.loopSteps.getAsLong()).isBetween(1_000L, 35_000L);
    }

    @Test
    void aRingWithMuchDataSkipsQuietGossipFromItsStart() {
        var text = SIZES + "timeline: [{ at: 5m, do: flush, node: n1 }]";

        var small = new Run(text, 1).passed();
        var large = new Run(text.replace("100MiB", "100GiB"), 1).passed();

        assertThat(large.result.events()).isLessThan(small.result.events() / 2);
    }

    @Tag("full")
    @Test
    void quietGossipForgetsANodeThatHasLeftAfterThreeDays() {
        var run = new Run(
                SIZES + "timeline: [{ at: 1s, do: decommission, node: n2 }, { at: 74h, do: bootstrap, node: n6 }]", 1);
        var early = new Run(
                SIZES + "timeline: [{ at: 1s, do: decommission, node: n2 }, { at: 70h, do: bootstrap, node: n6 }]", 1);

        // Each Syn lists one node less from then on, and the eviction needs its own rounds.
        assertThat(run.passed().result.events())
                .isGreaterThan(early.passed().result.events() + 1_000);
        assertThat(run.result.events()).isLessThan(50_000);
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {"SKIP_STEADY_UPDATES", "LARGE_STEPS"})
    void operationsUnderBackgroundTrafficTakeAsLongWithAShortcut(Shortcut shortcut) {
        var text =
                SIZES.replace("\"5.0\"", "ringsim").replace("100MiB }", "12GiB, reads: 3k/s, writes: 1k/s, row: 1KiB }")
                        + """
                model: { stream_throughput_outbound: 2MiB/s, compaction_throughput: 16MiB/s, disk: { read: 100MiB/s } }
                timeline:
                  - { at: 15m, fault: crash, node: n3, restart_after: 20m }
                  - { at: 1h, do: bootstrap, node: n6 }
                  - { after: previous, do: cleanup, node: n1 }
                """;
        int seeds = TestTier.choose(1, 20);

        var fast = runs(seeds, text);
        var plain = runs(seeds, text, without(shortcut));

        assertSameDurationsAndBytes(fast, plain);
        for (var column :
                List.of("disk_used.peak_bytes", "pending_hints.peak", "disk_busy.mean_percent", "cpu.mean_percent")) {
            assertThat(fast.get(0).metric(column))
                    .as(column)
                    .isCloseTo(plain.get(0).metric(column), withinPercentage(2));
        }
    }

    private static void assertSameDurationsAndBytes(List<Run> fast, List<Run> plain) {
        assertThat(fast).zipSatisfy(plain, (one, other) -> {
            assertThat(one.metric("streamed_bytes")).isCloseTo(other.metric("streamed_bytes"), withinPercentage(2));
            assertThat(one.result.operations())
                    .zipSatisfy(
                            other.result.operations(),
                            (a, b) -> assertThat(seconds(a.ended().minus(a.started())))
                                    .as(a.operation())
                                    .isCloseTo(seconds(b.ended().minus(b.started())), withinPercentage(2)));
        });
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {WITH_SLOW_REPLICA, WITH_RARE_FAILURES})
    void aSampleHasThePercentilesAndTheErrorRateOfAllRequests(String text) {

        var sampled = runs(20, text);
        var plain = runs(20, text, without(Shortcut.SAMPLE_REQUESTS));

        assertThat(sampled).allMatch(Run::hasSampled);
        assertThat(Sample.of(sampled, run -> run.metric("clients.requests")).mean())
                .isCloseTo(
                        Sample.of(plain, run -> run.metric("clients.requests")).mean(), withinPercentage(0.2));
        for (var column : List.of("clients.p50_ms", "clients.p99_ms", "clients.error_rate_percent")) {
            Sample.of(sampled, run -> run.metric(column)).assertAgreesWith(Sample.of(plain, run -> run.metric(column)));
        }
    }

    @Tag("full")
    @Test
    void anOutageOfTenSecondsInTwoDaysFailsAWindowedExpectation() {
        var run = new Run(ROWS + """
                workload: { rate: 1/s, for: 2d, consistency: ALL }
                timeline: [{ at: 31h17m, fault: partition, between: [n2, [n1, n3]], for: 10s }]
                expect: [{ error_rate: 50%, window: 10s }]
                """, 1);

        assertThat(run.result.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.result.reason()).contains("error_rate", "1d7h1");
        assertThat(run.result.clients().orElseThrow().summary()).contains("Sampled between");
        assertThat(run.metric("clients.requests")).isCloseTo(172_800, withinPercentage(1));
        var fault = Duration.ofHours(31).plusMinutes(17);
        assertThat(run.requests)
                .filteredOn(request -> request.arrival().minus(fault).abs().toSeconds() < 25)
                .hasSizeGreaterThan(45)
                .allMatch(request -> request.standsFor() == 0);
        assertThat(run.series
                        .values()
                        .getOrDefault("clients.throughput_per_s", List.of())
                        .subList(0, 280))
                .allSatisfy(rate -> assertThat(rate).isCloseTo(1, withinPercentage(5)));
    }

    @Tag("full")
    @Test
    void rareFailuresDuringALongCrashFailAWindowedExpectation() {
        var text = WITH_RARE_FAILURES + "expect: [{ failed_requests: 10, window: 1h }]";

        var run = new Run(text, 1);

        assertThat(run.hasSampled()).isTrue();
        assertThat(run.result.reason()).contains("clients.failed at most 10");
    }

    @Tag("full")
    @Test
    void aSettingTurnsSamplingOff() {
        assertThat(new Run(HOUR_OF_CLIENTS, 1).passed().hasSampled()).isTrue();
        assertThat(new Run(HOUR_OF_CLIENTS, 1, without(Shortcut.SAMPLE_REQUESTS)).hasSampled())
                .isFalse();
    }

    @Tag("full")
    @Test
    void aWindowedPercentileIsJudgedOnAllRequests() {
        assertThat(new Run(HOUR_OF_CLIENTS + "expect: [{ p99: 1s, window: 1m }]", 1).hasSampled())
                .isFalse();
    }

    @Tag("full")
    @Test
    void aLongJavaTestReplaysFromItsScenario() {
        var scenario = read(SIZES.replace("100MiB } }", "100MiB, writes: 100/s }, probe: { rows: 5, row: 9B } }"));
        try (var test = new ScriptedRun(scenario, 1, RunListener.SILENT)) {
            test.ring().runFor(Duration.ofMinutes(30));
            test.ring().node("n2").decommission().await();
            var result = test.finish(Optional.empty());

            var replay = new RingRunner().run(test.scenario(), 1, RunListener.SILENT);

            assertThat(replay.traceHash()).isEqualTo(result.traceHash());
        }
    }

    @Test
    void aSweepForBugsNeverSamples() {
        var generated = ScenarioGenerator.generate(read(HOUR_OF_CLIENTS + "faults: { mix: all, until: 1m }"), 1);

        assertThat(generated.model().shortcuts()).doesNotContain(Shortcut.SAMPLE_REQUESTS);
    }
}
