package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.spi.SessionRecords;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarriedBytesTest {
    private static final NodeId SENDER = new NodeId("n1");
    private static final NodeId RECEIVER = new NodeId("n2");

    /** The network has carried two chunks of 100 bytes, and has delivered one. */
    @ParameterizedTest
    @CsvSource({
        "FAILED, 200, 100, false, 0",
        "FAILED, 200, 0, false, 0",
        "FAILED, 100, 100, false, 1",
        "FAILED, 201, 100, false, 1",
        "FAILED, 200, 101, false, 1",
        "COMPLETE, 200, 99, false, 1",
        "FAILED, 500, 500, true, 0",
        "FAILED, 199, 100, true, 1",
        "FAILED, 500, 501, true, 1"
    })
    void eachEndThatMiscountsIsAViolation(State state, long sent, long received, boolean hasChannels, int violations) {
        var channel = new Channel<>("streaming", StreamMessage.class, Channel.Guarantee.RELIABLE);
        var chunk = new StreamMessage.Chunk(
                new SessionId("plan", SENDER, 0), new TableId("shop", "orders"), 0, 0, 100, false, false, Bytes.EMPTY);
        var carried = new CarriedBytes(/* dropsRepeats= */ false);
        carried.onSent(SENDER, RECEIVER, channel, chunk);
        carried.onSent(SENDER, RECEIVER, channel, chunk);
        carried.onDelivered(SENDER, RECEIVER, channel, chunk);

        var id = SessionRecords.id("plan", SENDER, RECEIVER, 0);
        var ends = List.of(
                SessionRecords.at(id, state, Direction.SENT, sent, 1_000),
                SessionRecords.at(id.ofPeer(), state, Direction.RECEIVED, received, 1_000));

        assertThat(carried.findViolations(ends, hasChannels)).hasSize(violations);
    }
}
