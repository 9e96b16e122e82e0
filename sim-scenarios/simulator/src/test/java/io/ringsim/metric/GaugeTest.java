package io.ringsim.metric;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GaugeTest {
    private static List<Period> between(int from, int until) {
        return List.of(new Period(ofSeconds(from), ofSeconds(until)));
    }

    private static Gauge steps(boolean coversIntervals) {
        var gauge = coversIntervals ? Gauge.ofIntervals() : Gauge.ofLevel();
        gauge.add(ofSeconds(10), 1);
        gauge.add(ofSeconds(20), 5);
        gauge.add(ofSeconds(30), 2);
        return gauge;
    }

    @Test
    void aSampleHoldsUntilTheNext() {
        var gauge = steps(false);

        assertThat(gauge.peak(between(22, 28))).map(Gauge.Sample::highest).contains(5.0);
        assertThat(gauge.peak(between(30, 99))).map(Gauge.Sample::highest).contains(2.0);
        assertThat(gauge.mean(between(15, 35))).isEqualTo((5 * 1 + 10 * 5 + 5 * 2) / 20.0);
        assertThat(gauge.periodsAtLeast(2, between(0, 40))).isEqualTo(between(20, 40));
    }

    @Test
    void aPeriodBeforeTheFirstSampleHasNoValue() {
        assertThat(steps(false).peak(between(0, 9))).isEmpty();
        assertThat(steps(false).mean(between(0, 9))).isNaN();
    }

    @Test
    void aPeriodEndsWithTheLevelAtItsEndButNotWithTheIntervalThatBeginsThere() {
        assertThat(steps(false).lastSample(between(10, 20)))
                .map(Gauge.Sample::highest)
                .contains(5.0);
        assertThat(steps(true).lastSample(between(10, 20)))
                .map(Gauge.Sample::highest)
                .contains(1.0);
    }
}
