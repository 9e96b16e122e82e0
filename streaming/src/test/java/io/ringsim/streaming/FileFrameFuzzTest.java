package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.TableId;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.Token.BigIntegerToken;
import io.ringsim.ring.Token.BytesToken;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.Token.StringToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.FileIdentity;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.FileHeader;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the file header frames of data channels with valid and malformed input. {@code -Dringsim.cases=100000} runs
 * more cases.
 */
class FileFrameFuzzTest {
    private static final int CASES = Integer.getInteger("ringsim.cases", 2_000);
    private static final SessionId SESSION = new SessionId("p", new NodeId("n1"), 0);
    /** The minimum frame size: length, checksum and one byte. The reader never passes a shorter frame to the parser. */
    private static final int SHORTEST = 9;

    @Test
    void framesRoundTrip() throws MalformedException {
        for (int i = 0; i < CASES; i++) {
            var file = file(Randomness.of(i));

            assertThat(FileFrame.read(SESSION, frame(file))).as("case %d", i).isEqualTo(file);
        }
    }

    @Test
    void everyBitFlipIsDetected() {
        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            var frame = frame(file(random));
            frame[random.nextInt(frame.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));

            assertThatThrownBy(() -> FileFrame.read(SESSION, frame))
                    .as("case %d", i)
                    .isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void everyTruncationIsDetected() {
        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            var frame = frame(file(random));
            var cut = Arrays.copyOf(frame, random.nextInt(SHORTEST, frame.length));

            assertThatThrownBy(() -> FileFrame.read(SESSION, cut))
                    .as("case %d", i)
                    .isInstanceOf(MalformedException.class);
        }
    }

    /** Models a malicious peer, or a peer that runs another version. */
    @Test
    void garbageWithAValidChecksumIsParsedOrRejected() {
        int refused = 0;
        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            var frame = random.withProbability(0.3) ? garbage(random) : damaged(frame(file(random)), random);
            seal(frame);
            try {
                var file = FileFrame.read(SESSION, frame);
                assertThat(file.header().bytes()).as("case %d", i).isGreaterThan(file.offset());
                assertThat(file.header().sections().size()).as("case %d", i).isLessThan(frame.length);
            } catch (MalformedException why) {
                assertThat(why).as("case %d", i).hasMessageNotContaining("\n");
                assertThat(why.getMessage()).as("case %d", i).isNotBlank().hasSizeLessThan(400);
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(CASES / 2);
    }

    @Test
    void lengthsAboveTheLimitAreRejected() throws MalformedException {
        assertThat(FileFrame.checkLength(FileFrame.withParity(1))).isEqualTo(1);
        assertThat(FileFrame.checkLength(FileFrame.withParity(FileFrame.MAX_BODY)))
                .isEqualTo(FileFrame.MAX_BODY);
        for (int length : new int[] {
            0, -1, Integer.MIN_VALUE, FileFrame.withParity(FileFrame.MAX_BODY + 1), FileFrame.withParity(100) ^ 1 << 12
        }) {
            assertThatThrownBy(() -> FileFrame.checkLength(length))
                    .isInstanceOf(MalformedException.class)
                    .hasMessageContaining(" " + (length & 0xFF_FFFF) + " bytes");
        }
    }

    private static byte[] garbage(Randomness random) {
        var bytes = new byte[SHORTEST + random.nextInt(200)];
        random.nextBytes(bytes);
        bytes[Integer.BYTES] = 1;
        return bytes;
    }

    private static byte[] damaged(byte[] frame, Randomness random) {
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes; i++) {
            int at = random.nextInt(Integer.BYTES, frame.length - Integer.BYTES);
            frame[at] = random.withProbability(0.5) ? (byte) random.nextInt(256) : (byte) 0xFF;
        }
        return frame;
    }

    private static void seal(byte[] frame) {
        int end = frame.length - Integer.BYTES;
        var crc = new CRC32C();
        crc.update(frame, 0, end);
        ByteBuffer.wrap(frame).putInt(end, (int) crc.getValue());
    }

    private static byte[] frame(File file) {
        var buffer = FileFrame.write(file);
        var bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private static File file(Randomness random) {
        var ranges = new ArrayList<TokenRange>();
        int kind = random.nextInt(4);
        for (int i = random.nextInt(12); i > 0; i--) {
            ranges.add(new TokenRange(token(kind, random), token(kind, random)));
        }
        long bytes = 1 + random.nextLong(Long.MAX_VALUE - 1);
        return new File(
                SESSION,
                new TableId("shop" + random.nextInt(9), "orders" + random.nextInt(9)),
                random.nextInt(Integer.MAX_VALUE),
                random.nextLong(bytes),
                new FileHeader(
                        "rs-" + random.nextInt(1_000_000),
                        ranges,
                        bytes,
                        1 + random.nextLong(Long.MAX_VALUE - 1),
                        1 + random.nextInt(FileFrame.MAX_COMPONENTS),
                        List.of(),
                        new FileIdentity(random.nextLong(), random.nextLong())));
    }

    private static Token token(int kind, Randomness random) {
        return switch (kind) {
            case 0 -> new LongToken(random.nextLong());
            case 1 -> new BigIntegerToken(BigInteger.valueOf(random.nextLong(Long.MAX_VALUE)));
            case 2 -> new StringToken("key\u00e9" + random.nextInt(1_000));
            default -> new BytesToken("%08x".formatted(random.nextInt(Integer.MAX_VALUE)));
        };
    }
}
