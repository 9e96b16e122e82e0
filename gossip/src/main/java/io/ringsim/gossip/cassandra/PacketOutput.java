package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A growing buffer that writes the same bytes as {@link java.io.DataOutputStream}, which would acquire a lock for each
 * byte of an integer. Not thread-safe.
 */
final class PacketOutput {
    private static final int MAX_UTF_BYTES = 65_535;

    private byte[] bytes;
    private int size;

    PacketOutput(int expectedSize) {
        this.bytes = new byte[expectedSize];
    }

    void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    void writeInt(int value) {
        reserve(Integer.BYTES);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    void write(Bytes value) {
        reserve(value.size());
        value.writeTo(ByteBuffer.wrap(bytes, size, value.size()));
        size += value.size();
    }

    /**
     * Writes a two-byte length and the text in modified UTF-8.
     *
     * @throws IllegalArgumentException if the text takes more than 65,535 bytes
     */
    void writeUtf(String text) {
        int length = StateText.utfBytes(text) - Short.BYTES;
        if (length > MAX_UTF_BYTES) {
            throw new IllegalArgumentException("a string in a packet is longer than 65,535 bytes");
        }
        writeByte(length >>> Byte.SIZE);
        writeByte(length);
        for (int i = 0; i < text.length(); i++) {
            writeUtfChar(text.charAt(i));
        }
    }

    /** Writes a character as one, two or three bytes, as {@link java.io.DataOutput#writeUTF} specifies. */
    private void writeUtfChar(char c) {
        if (c >= 1 && c <= 0x7F) {
            writeByte(c);
        } else if (c <= 0x7FF) {
            writeByte(0xC0 | (c >> 6));
            writeByte(0x80 | (c & 0x3F));
        } else {
            writeByte(0xE0 | (c >> 12));
            writeByte(0x80 | ((c >> 6) & 0x3F));
            writeByte(0x80 | (c & 0x3F));
        }
    }

    byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int count) {
        if (count > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + count));
        }
    }
}
