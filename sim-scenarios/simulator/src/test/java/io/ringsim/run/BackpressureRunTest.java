package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.verdict.ViolationKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams 2 GiB to a disk that writes 10 MiB/s, under a throttle of 100 MiB/s. */
class BackpressureRunTest {
    private static final Path FILE = Path.of(
            System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites/slow-receiver.yaml");

    private static RunResult run(String... overrides) {
        var scenario = ScenarioReader.read(Source.read(FILE), Path.of("."), List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 1, RunListener.SILENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSenderWaitsForCreditForNineTenthsOfTheTime(boolean hasLargeSteps) {
        var run = run("model.shortcuts.large_steps=" + hasLargeSteps);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        double seconds = run.metrics().getOrDefault("streamed_bytes", 0.0) / (10 << 20);
        assertThat(run.metrics().get("credit_wait_s")).isCloseTo(0.9 * seconds, withinPercentage(10));
    }

    @Test
    void aSenderThatItsThrottleLimitsDoesNotWait() {
        var run = run("model.stream_throughput_outbound=5MiB/s", "expect=[]");

        assertThat(run.metrics().get("credit_wait_s")).isZero();
    }

    @Test
    void aSenderWithTooMuchCreditFailsTheCheck() {
        var run = run(
                "profile=4.1", // profile ringsim drops a repeated message
                "timeline=[{ at: 0s, fault: duplicate, message: CREDIT, for: 5m }, { at: 1s, do: bootstrap, node: n2 }]");

        assertThat(run.failure().orElseThrow().kind()).isEqualTo(ViolationKind.WINDOW_EXCEEDED);
    }
}
