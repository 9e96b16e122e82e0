package io.ringsim.streaming.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.runtime.Randomness;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzzes the handshake of a host's data channel port. {@code -Dringsim.cases=10000} runs more cases. */
@Tag("full")
class ChannelHandshakeFuzzTest {
    private static final int CASES = Integer.getInteger("ringsim.cases", 300);
    private static final int GREETING = 24;
    private static final int SECONDS = 30;

    @Test
    void invalidHandshakesAreRejectedAndTheExpectedSenderStillConnects() throws Exception {
        try (var channels = DataChannels.open(DataChannelSettings.at("localhost"))) {
            var arrived = new ArrayBlockingQueue<InboundChannel>(1);
            try (var landing = channels.expect(arrived::add)) {
                for (int i = 0; i < CASES; i++) {
                    int answer = output(channels.address(), invalidHandshake(Randomness.of(i)));
                    assertThat(answer).as("case %d", i).isIn(-1, 2, 3);
                }
                assertThat(arrived).isEmpty();

                var opening = DataChannels.open(DataChannelSettings.at("localhost"));
                try (opening;
                        var lane = opening.newConnector().connect(channels.address(), landing.key())) {
                    lane.write(ByteBuffer.wrap("content".getBytes(StandardCharsets.UTF_8)));

                    try (var landed = arrived.poll(SECONDS, TimeUnit.SECONDS)) {
                        assertThat(landed).isNotNull();
                        assertThat(Bytes.wrap(read(landed, 7)).toUtf8()).isEqualTo("content");
                    }
                }
            }
        }
    }

    private static byte[] read(InboundChannel lane, int count) throws IOException {
        var into = ByteBuffer.allocate(count);
        while (into.hasRemaining()) {
            into.put(lane.read(into.remaining()));
        }
        return into.array();
    }

    /** Sends the bytes and nothing else. Returns the reply byte, or -1 if there is none. */
    private static int output(DataChannels.Address to, byte[] bytes) throws IOException {
        try (var socket = new Socket(to.host(), to.port())) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            return socket.getInputStream().read();
        } catch (java.net.SocketException reset) {
            return -1; // the receiver closed the connection before all bytes were sent
        }
    }

    /**
     * Returns an invalid handshake: truncated, too long, with a wrong version or key, with flipped bits, or random
     * bytes.
     */
    private static byte[] invalidHandshake(Randomness random) {
        var greeting =
                ByteBuffer.allocate(GREETING).putInt(0x52534443).put((byte) 1).put(new byte[3]);
        var key = new byte[16];
        random.nextBytes(key);
        var right = greeting.put(key).array();
        return switch (random.nextInt(5)) {
            case 0 -> java.util.Arrays.copyOf(right, random.nextInt(GREETING));
            case 1 -> java.util.Arrays.copyOf(right, GREETING + random.nextInt(100_000));
            case 2 -> {
                right[random.nextInt(GREETING)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                yield right;
            }
            case 3 -> {
                var garbage = new byte[random.nextInt(1_000)];
                random.nextBytes(garbage);
                yield garbage;
            }
            default -> right;
        };
    }
}
