package io.ringsim.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CounterModelTest {
    private final CounterModel number = new CounterModel(copy -> 0);

    @Test
    void aCounterLiesBetweenAcknowledgedAndRequestedIncrements() {
        number.recordRequest();
        number.recordRequest();
        number.recordAcknowledgement(new RequestRef(new NodeId("n1"), Duration.ZERO), Duration.ZERO);

        assertThat(number.checkCount(1, number.acknowledgedCount())).isEmpty();
        assertThat(number.checkCount(2, number.acknowledgedCount())).isEmpty();
        assertThat(number.checkCount(0, number.acknowledgedCount()))
                .map(Violation::message)
                .contains("found 0, but 1 increments had been acknowledged");
        assertThat(number.checkCount(3, number.acknowledgedCount()))
                .map(Violation::message)
                .contains("found 3, but clients had requested only 2 increments");
    }
}
