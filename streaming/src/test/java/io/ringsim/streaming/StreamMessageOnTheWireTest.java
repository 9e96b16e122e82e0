package io.ringsim.streaming;

import io.ringsim.network.wire.SampleValues;
import io.ringsim.spi.RangeStreamer.FailureCause;
import org.junit.jupiter.api.Test;

class StreamMessageOnTheWireTest {
    @Test
    void everyMessageRoundTrips() {
        for (int elements : new int[] {0, 3}) {
            new SampleValues(elements)
                    .with(FailureCause.class, () -> FailureCause.NO_SPACE)
                    .assertKindsRoundTrip(StreamMessage.class);
        }
    }
}
