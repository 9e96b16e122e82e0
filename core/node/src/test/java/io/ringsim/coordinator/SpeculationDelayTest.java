package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.coordinator.ReadRouting.Speculation;
import io.ringsim.data.SpeculativeRetry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeculationDelayTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** Returns the delay after 98 reads of 1 ms and two slow ones. */
    private static SpeculationDelay delay(Speculation rules, String policy, long slow) {
        var delay = new SpeculationDelay(rules, TIMEOUT, 0);
        delay.setPolicy(SpeculativeRetry.parse(policy));
        for (int i = 0; i < 100; i++) {
            delay.add(i < 98 ? MILLI : slow, SECOND);
        }
        return delay;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            99p            | 2500 | 100 | 120
            95PERCENTILE   | 2500 | 1   | 1
            50ms           | 50   | 50  | 50
            MIN(99p,50ms)  | 50   | 50  | 50
            MAX(50ms, 99p) | 2500 | 100 | 120
            always         | 0    | 0   | 0
            """)
    void aPercentileIsHalfTheTimeoutUntilItIsMeasured(String policy, long first, long least, long most) {
        var delay = delay(Speculation.UNBOUNDED, policy, 100 * MILLI);

        assertThat(delay.delayAt(4 * SECOND)).contains(Duration.ofMillis(first));
        assertThat(delay.delayAt(5 * SECOND).orElseThrow().toMillis()).isBetween(least, most);
    }

    @Test
    void timeoutsStopSpeculationInCassandraUntilTheyHaveDecayed() {
        var delay = delay(Speculation.UNBOUNDED, "99p", 5 * SECOND);
        assertThat(delay.delayAt(5 * SECOND).orElseThrow()).isGreaterThanOrEqualTo(TIMEOUT);

        for (long second = 6; second < 200; second++) {
            delay.add(MILLI, second * SECOND);
        }
        assertThat(delay.delayAt(200 * SECOND).orElseThrow()).isLessThan(Duration.ofMillis(2));
        assertThat(delay(Speculation.BOUNDED, "99p", 5 * SECOND).delayAt(5 * SECOND))
                .contains(TIMEOUT.dividedBy(2));
    }

    @Test
    void noReadSpeculatesWithNoneOrInAVersionWithoutTheOption() {
        assertThat(delay(Speculation.BOUNDED, "NONE", MILLI).delayAt(9 * SECOND))
                .isEmpty();
        assertThat(delay(Speculation.NONE, "ALWAYS", MILLI).delayAt(9 * SECOND)).isEmpty();
    }
}
