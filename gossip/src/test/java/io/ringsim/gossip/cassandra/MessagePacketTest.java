package io.ringsim.gossip.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessagePacketTest {
    private static final MessagePacket SYN = new MessagePacket(
            PacketHeader.MESSAGE,
            "7",
            Bytes.wrap(new byte[] {10, 0, 0, 1}),
            "GS",
            14,
            new TreeMap<>(Map.of("k", Bytes.utf8("v"))),
            Bytes.utf8("hi"));

    @Test
    void aPacketHasMagicHeaderLengthAndTheMessage() {
        assertThat(HexFormat.of().formatHex(SYN.encode()))
                .isEqualTo(
                        "ca552dfa 00000100 00000022 000137 040a000001 00024753 0000000e 00000001 00016b 0000000176 000000026869"
                                .replace(" ", ""));
        assertThat(WireFormat.V0_6.envelopeBytes()).isEqualTo(41);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 0x106", "false, true, 0x10a"})
    void eachFieldOfTheHeaderHasItsPlace(boolean compressed, boolean streaming, int word) throws IOException {
        var header = new PacketHeader(2, compressed, streaming);

        assertThat(header.encode()).isEqualTo(word);
        assertThat(PacketHeader.decode(word)).isEqualTo(header);
    }

    @Test
    void aWholePacketIsReadAndEveryTruncatedOneIsRejected() throws IOException {
        byte[] packet = SYN.encode();

        assertThat(MessagePacket.decode(packet)).isEqualTo(SYN);
        for (int length = 0; length < packet.length; length++) {
            byte[] part = Arrays.copyOf(packet, length);
            assertThatThrownBy(() -> MessagePacket.decode(part)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6, 7, 8, 15, 28, 35, 40})
    void aWrongMagicVersionOrLengthIsRejected(int place) {
        byte[] packet = SYN.encode();
        packet[place] = -1;

        assertThatThrownBy(() -> MessagePacket.decode(packet)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "a\0b", "\u00e9\u07ff\u0800\u96c6\ud83d\ude00"})
    void stringsAndIntegersHaveTheFormatOfDataOutputStream(String text) throws IOException {
        var expected = new ByteArrayOutputStream();
        var reference = new DataOutputStream(expected);
        reference.writeUTF(text.repeat(100));
        reference.writeInt(0x80FF017F);
        var out = new PacketOutput(0);
        out.writeUtf(text.repeat(100));
        out.writeInt(0x80FF017F);

        assertThat(out.toArray()).isEqualTo(expected.toByteArray());
        var in = new PacketInput(Bytes.wrap(out.toArray()));
        assertThat(in.readUtf()).isEqualTo(text.repeat(100));
        assertThat(in.readInt()).isEqualTo(0x80FF017F);
        assertThatThrownBy(() -> out.writeUtf("x".repeat(65_536))).isInstanceOf(IllegalArgumentException.class);
    }
}
