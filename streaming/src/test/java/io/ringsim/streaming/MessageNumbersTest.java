package io.ringsim.streaming;

import static io.ringsim.streaming.StreamRing.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.streaming.MessageNumbers.Arrival;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.KeepAlive;
import io.ringsim.streaming.StreamMessage.Numbered;
import io.ringsim.streaming.StreamMessage.Received;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MessageNumbersTest {
    private static final SessionId ID = SessionFixture.ID;
    private static final int MESSAGES = 6;

    private final MessageNumbers sender = new MessageNumbers();
    private final List<StreamMessage> wire = new ArrayList<>();

    private static StreamMessage message(int index) {
        return index % 2 == 0 ? new Received(ID, ORDERS, index) : new File(ID, ORDERS, index, 0, SessionFixture.HEADER);
    }

    /** Each pattern delivers every message 0, 1 or 2 times, and then the probes. */
    @Test
    void everyLossIsNoticedAndEveryRepeatIsDropped() {
        IntStream.range(0, MESSAGES).forEach(index -> sender.send(message(index), wire::add));
        sender.probe(ID, wire::add);

        for (int pattern = 0; pattern < Math.powExact(3, MESSAGES); pattern++) {
            var copies =
                    Integer.toString(Math.powExact(3, MESSAGES) + pattern, 3).substring(1) + "11";
            var receiver = new MessageNumbers();
            var accepted = new ArrayList<StreamMessage>();
            boolean hasNoticed = false;
            for (int i = 0; i < wire.size(); i++) {
                var envelope = (Numbered) wire.get(i);
                for (int copy = 0; copy < copies.charAt(i) - '0'; copy++) {
                    var arrival = receiver.onArrival(envelope);
                    hasNoticed |= arrival == Arrival.AFTER_GAP;
                    if (arrival == Arrival.IN_ORDER && !envelope.isProbe()) {
                        accepted.add(envelope.message());
                    }
                }
            }

            assertThat(hasNoticed).as(copies).isEqualTo(copies.contains("0"));
            assertThat(accepted).as(copies).doesNotHaveDuplicates();
            assertThat(accepted.size() == MESSAGES).as(copies).isEqualTo(!hasNoticed);
        }
    }

    @Test
    void aLostKeepAliveIsNoGap() {
        sender.send(new KeepAlive(ID, ""), _ -> {});
        sender.send(message(0), wire::add);

        assertThat(new MessageNumbers().onArrival((Numbered) wire.getFirst())).isEqualTo(Arrival.IN_ORDER);
    }

    @Test
    void aBurstOfMessagesNeedsOneProbeOfEachLaneAndSilenceNeedsNone() {
        var schedules = new AtomicInteger();
        sender.onProbesNeeded(schedules::incrementAndGet);
        IntStream.range(0, MESSAGES).forEach(index -> sender.send(message(index), _ -> {}));

        sender.probe(ID, wire::add);
        sender.probe(ID, wire::add);

        assertThat(schedules).hasValue(1);
        assertThat(wire).hasSize(2);
    }
}
