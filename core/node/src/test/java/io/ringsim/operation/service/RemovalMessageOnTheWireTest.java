package io.ringsim.operation.service;

import io.ringsim.network.wire.SampleValues;
import org.junit.jupiter.api.Test;

class RemovalMessageOnTheWireTest {
    @Test
    void everyMessageRoundTrips() {
        SampleValues.assertEveryKindRoundTrips(RemovalMessage.class);
    }
}
