package io.ringsim.network.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HostConnectionTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final long THEIRS = 77;
    private static final int BODY_BYTES_MAX = 1000;
    private static final int WINDOW = 16;

    private static final class StoppedClock implements Clock {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Instant instant() {
            return Instant.EPOCH;
        }
    }

    private final TestInbox<Frame> remote = TestInbox.create();
    private final MessageFragmenter reassembly = new MessageFragmenter(BODY_BYTES_MAX);
    private final List<Frame> arrived = new ArrayList<>();
    private long reliableCount;
    private boolean isFlushRequested;

    private final HostConnection connection = new HostConnection(
            new Address("akka", "ring"),
            1,
            new HostNetworkSettings(Duration.ofSeconds(1), Duration.ofSeconds(10), WINDOW, 1 << 20),
            new MessageFragmenter(BODY_BYTES_MAX),
            new StoppedClock(),
            () -> isFlushRequested = true);

    HostConnectionTest() {
        connection.open(remote.getRef(), THEIRS);
    }

    @Test
    void messagesThatWaitTogetherShareAFrame() {
        var messages = List.of(envelope(1, 0, 10), envelope(1, 1, 10), envelope(1, 2, 10));

        messages.forEach(connection::offer);
        flushIfRequested();

        assertThat(remote.getAllReceived()).containsExactly(new Frame.Batch(THEIRS, messages));
    }

    @Test
    void aGoodbyeFollowsTheMessagesBeforeIt() {
        connection.offer(envelope(1, 0, 10));

        connection.sendGoodbye("stopped");

        assertThat(remote.getAllReceived()).containsExactly(envelope(1, 0, 10), new Frame.Goodbye(THEIRS, "stopped"));
    }

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void batchesKeepTheOrderTheCountsTheWindowAndTheFrameSize(long seed) {
        var random = new Random(seed);
        var offered = new ArrayList<Frame>();
        long acknowledged = 0;

        for (int step = 0; step < 500; step++) {
            switch (random.nextInt(20)) {
                case 0 -> connection.sendHeartbeat();
                case 1 -> flushIfRequested();
                case 2 -> acknowledged = acknowledge();
                default -> {
                    offered.add(randomFrame(random, step));
                    connection.offer(offered.getLast());
                }
            }
            remote.getAllReceived().forEach(this::receive);
            assertThat(reliableCount - acknowledged).isLessThanOrEqualTo(WINDOW);
        }
        for (int round = 0; round < offered.size(); round++) {
            acknowledge();
            flushIfRequested();
            remote.getAllReceived().forEach(this::receive);
        }

        assertThat(arrived).isEqualTo(offered);
    }

    private long acknowledge() {
        connection.processHeartbeat(new Frame.Heartbeat(1, 0, reliableCount, 0));
        return reliableCount;
    }

    private void flushIfRequested() {
        if (isFlushRequested) {
            isFlushRequested = false;
            connection.flush();
        }
    }

    private void receive(Frame frame) {
        switch (frame) {
            case Frame.Batch batch -> {
                assertThat(batch.envelopes().stream()
                                .mapToLong(FrameSerializer::maxSizeOf)
                                .sum())
                        .isLessThanOrEqualTo(BODY_BYTES_MAX);
                batch.envelopes().forEach(this::receive);
            }
            case Frame.Fragment fragment -> reassembly.reassemble(fragment).ifPresent(this::receive);
            case Frame.Heartbeat heartbeat -> assertThat(heartbeat.sent()).isEqualTo(reliableCount);
            case Frame.Envelope envelope -> {
                reliableCount += envelope.isReliable() ? 1 : 0;
                arrived.add(envelope);
            }
            default -> arrived.add(frame);
        }
    }

    private static Frame randomFrame(Random random, int sequence) {
        return switch (random.nextInt(20)) {
            case 0 -> new Frame.Reset(THEIRS, sequence, A, B, "post", "reset");
            case 1, 2 -> envelope(1, sequence, random.nextInt(3 * BODY_BYTES_MAX));
            case 3, 4 -> envelope(Frame.Envelope.DATAGRAM, sequence, random.nextInt(200));
            default -> envelope(1, sequence, random.nextInt(200));
        };
    }

    private static Frame.Envelope envelope(long connection, long sequence, int size) {
        return new Frame.Envelope(THEIRS, connection, sequence, A, B, "post", "Letter", Bytes.wrap(new byte[size]));
    }
}
