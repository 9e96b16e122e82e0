package io.ringsim.cql.type;

import java.nio.ByteBuffer;

/**
 * Reads and writes variable-length integers (vints). The number of leading 1 bits in the first byte is the number of
 * additional bytes.
 */
final class VariableInts {
    static final int MAX_SIZE = 9;

    private VariableInts() {}

    static void write(ByteBuffer buffer, long value) {
        // Each byte holds 7 bits of the value, because it needs one length bit in the first byte.
        int extraBytes = Math.min(8, (63 - Long.numberOfLeadingZeros(value | 1)) / 7);
        long firstByte = extraBytes == 8 ? 0xFF : (0xFF & ~(0xFF >> extraBytes)) | value >>> (8 * extraBytes);
        buffer.put((byte) firstByte);
        for (int i = extraBytes - 1; i >= 0; i--) {
            buffer.put((byte) (value >>> (8 * i)));
        }
    }

    static long read(ByteBuffer buffer) {
        int firstByte = buffer.get() & 0xFF;
        int extraBytes = Integer.numberOfLeadingZeros(~(firstByte << 24));
        long value = extraBytes >= 8 ? 0 : firstByte & (0xFF >> extraBytes);
        for (int i = 0; i < extraBytes; i++) {
            value = value << 8 | (buffer.get() & 0xFF);
        }
        return value;
    }
}
