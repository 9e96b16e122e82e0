package io.ringsim.gossip.cassandra;

import java.io.IOException;

/**
 * The four-byte header of a Cassandra 0.6 packet, as {@code MessagingService.packIt} writes it: the serializer in bits
 * 0 and 1, compression in bit 2, streaming in bit 3, and the version in bits 8 to 15.
 *
 * <p>Written descriptions of 0.6 give each field whole bytes. Its source uses bits, and so does this record.
 *
 * @param serializer the serializer type, 0 to 3; messages use 0 (binary)
 * @param streaming whether the content is part of a streamed file
 */
record PacketHeader(int serializer, boolean compressed, boolean streaming) {
    static final PacketHeader MESSAGE = new PacketHeader(0, false, false);
    static final PacketHeader STREAM = new PacketHeader(0, false, true);

    static final int VERSION = 1;

    PacketHeader {
        if (serializer < 0 || serializer > 3) {
            throw new IllegalArgumentException("serializer " + serializer + " is not between 0 and 3");
        }
    }

    /** Returns the header as a big-endian integer. */
    int encode() {
        return serializer | (compressed ? 4 : 0) | (streaming ? 8 : 0) | (VERSION << 8);
    }

    /**
     * Parses a header.
     *
     * @throws IOException if the version is unknown or undefined bits are set
     */
    static PacketHeader decode(int word) throws IOException {
        var header = new PacketHeader(word & 3, (word & 4) != 0, (word & 8) != 0);
        if (header.encode() != word) {
            throw new IOException("0x" + Integer.toHexString(word) + " is not a valid packet header");
        }
        return header;
    }
}
