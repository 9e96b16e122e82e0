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
    static final PacketHeader MESSAGE =
            new PacketHeader(/* serializer= */ 0, /* compressed= */ false, /* streaming= */ false);
    static final PacketHeader STREAM =
            new PacketHeader(/* serializer= */ 0, /* compressed= */ false, /* streaming= */ true);

    static final int VERSION = 1;

    private static final int SERIALIZER_MASK = 0b11;
    private static final int COMPRESSED_BIT = 1 << 2;
    private static final int STREAMING_BIT = 1 << 3;
    private static final int VERSION_SHIFT = 8;

    PacketHeader {
        if (serializer < 0 || serializer > SERIALIZER_MASK) {
            throw new IllegalArgumentException("serializer " + serializer + " is not between 0 and 3");
        }
    }

    /** Returns the header as a big-endian integer. */
    int encode() {
        return serializer
                | (compressed ? COMPRESSED_BIT : 0)
                | (streaming ? STREAMING_BIT : 0)
                | (VERSION << VERSION_SHIFT);
    }

    /**
     * Parses a header.
     *
     * @throws IOException if the version is unknown or undefined bits are set
     */
    static PacketHeader decode(int word) throws IOException {
        var header =
                new PacketHeader(word & SERIALIZER_MASK, (word & COMPRESSED_BIT) != 0, (word & STREAMING_BIT) != 0);
        if (header.encode() != word) {
            throw new IOException("0x" + Integer.toHexString(word) + " is not a valid packet header");
        }
        return header;
    }
}
