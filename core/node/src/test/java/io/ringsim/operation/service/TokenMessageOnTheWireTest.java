package io.ringsim.operation.service;

import io.ringsim.network.wire.SampleValues;
import org.junit.jupiter.api.Test;

class TokenMessageOnTheWireTest {
    @Test
    void everyMessageRoundTrips() {
        SampleValues.assertEveryKindRoundTrips(TokenMessage.class);
    }
}
