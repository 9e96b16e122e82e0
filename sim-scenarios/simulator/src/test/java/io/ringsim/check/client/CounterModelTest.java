package io.ringsim.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.verdict.Violation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CounterModelTest {
    private final CounterModel number = new CounterModel(copy -> 0);

    @Test
    void aCounterLiesBetweenAcknowledgedAndRequestedIncrements() {
        number.count();
        number.count();
        number.hasCounted(Duration.ZERO, Duration.ZERO);

        assertThat(number.foundCount(1, number.counted())).isEmpty();
        assertThat(number.foundCount(2, number.counted())).isEmpty();
        assertThat(number.foundCount(0, number.counted()))
                .map(Violation::message)
                .contains("found 0, but 1 increments had been acknowledged");
        assertThat(number.foundCount(3, number.counted()))
                .map(Violation::message)
                .contains("found 3, but clients had requested only 2 increments");
    }
}
