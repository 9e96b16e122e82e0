package io.ringsim.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Randomness;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueDelayTest {

    private static final long COST = 100_000;

    @ParameterizedTest
    @CsvSource({"1, 0.3, 0", "1, 0.8, 0", "8, 0.9, 0", "1, 0.2, 0.3", "1, 0.3, 0.7", "1, 0.7, 0.3"})
    void theClosedFormHasAboutThePercentileOfTheQueue(int servers, double requests, double bulk) {
        var queue = new ResourceQueue(servers, 3 * COST, Randomness.of(1));
        queue.setBackground(0, List.of(Arrivals.of(requests * servers * 1e9 / COST, COST)), bulk);
        long p99 = queue.delay(0).nanos(Math.log(100), (double) COST);

        var times = new long[5_000];
        for (int i = 0; i < times.length; i++) {
            long now = (i + 1) * 1_000_000_000L;
            times[i] = queue.request(now, COST) - now;
        }
        Arrays.sort(times);

        assertThat((double) p99 / times[times.length * 99 / 100]).isBetween(0.85, 1.2);
    }
}
