package io.ringsim.operation.service;

import io.ringsim.network.wire.SampleValues;
import org.junit.jupiter.api.Test;

class RepairMessageOnTheWireTest {
    @Test
    void everyMessageRoundTrips() {
        SampleValues.assertEveryKindRoundTrips(RepairMessage.class);
    }
}
