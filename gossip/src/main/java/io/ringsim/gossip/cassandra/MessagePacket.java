package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An internode message of Cassandra 0.6. A packet consists of a magic number, a {@link PacketHeader}, the message
 * length, the message header and the body.
 *
 * @param id the sender's message counter in decimal; a reply has the ID of its request
 * @param from the sender's IP address, 4 or 16 bytes
 * @param type the stage that handles the message: {@code GS} for gossip
 * @param verb the message type: 14 is Syn, 15 Ack, 16 Ack2
 * @param details additional headers by name
 */
record MessagePacket(
        PacketHeader header,
        String id,
        Bytes from,
        String type,
        int verb,
        SortedMap<String, Bytes> details,
        Bytes body) {
    static final int MAGIC = 0xCA552DFA;
    /** The size of the magic number, the header and the length. */
    static final int PREAMBLE_BYTES = 3 * Integer.BYTES;

    /** The buffer space for everything but the body. The buffer grows if that is too little. */
    private static final int EXPECTED_ENVELOPE_BYTES = 128;

    MessagePacket {
        if (!isAddressLength(from.size())) {
            throw new IllegalArgumentException("an IP address must have 4 or 16 bytes, but has " + from.size());
        }
        details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
    }

    private static boolean isAddressLength(int bytes) {
        return bytes == 4 || bytes == 16;
    }

    /** Returns the framing overhead in bytes of a gossip message with a six-digit ID and an IPv4 sender. */
    static int gossipEnvelopeBytes() {
        var sender = Bytes.wrap(new byte[4]);
        var emptySyn = new MessagePacket(
                PacketHeader.MESSAGE,
                "100000",
                sender,
                "GS",
                PacketVerb.GOSSIP_DIGEST_SYN.code,
                new TreeMap<>(),
                Bytes.EMPTY);
        return emptySyn.encode().length;
    }

    /** Serializes the whole packet. */
    byte[] encode() {
        var out = new PacketOutput(EXPECTED_ENVELOPE_BYTES + body.size());
        out.writeInt(MAGIC);
        out.writeInt(header.encode());
        out.writeInt(0); // the length, which is set below
        out.writeUtf(id);
        out.writeByte(from.size());
        out.write(from);
        out.writeUtf(type);
        out.writeInt(verb);
        out.writeInt(details.size());
        for (var detail : details.entrySet()) {
            out.writeUtf(detail.getKey());
            writeWithLength(out, detail.getValue());
        }
        writeWithLength(out, body);
        byte[] packet = out.toArray();
        ByteBuffer.wrap(packet).putInt(PREAMBLE_BYTES - Integer.BYTES, packet.length - PREAMBLE_BYTES);
        return packet;
    }

    private static void writeWithLength(PacketOutput out, Bytes bytes) {
        out.writeInt(bytes.size());
        out.write(bytes);
    }

    /**
     * Deserializes a whole packet.
     *
     * @throws IOException if the packet is malformed, compressed, or not in the binary format
     */
    static MessagePacket decode(byte[] packet) throws IOException {
        var in = new PacketInput(Bytes.wrap(packet));
        check(in.readInt() == MAGIC, "the magic number is wrong");
        var header = PacketHeader.decode(in.readInt());
        if (header.serializer() != 0 || header.compressed()) {
            throw invalidMessage("unexpected header " + header);
        }
        check(in.readInt() == packet.length - PREAMBLE_BYTES, "the length field does not match the packet");
        String id = in.readUtf();
        var from = in.read(in.readUnsignedByte());
        check(isAddressLength(from.size()), "the sender is not an IP address");
        String type = in.readUtf();
        int verb = in.readInt();
        var details = new TreeMap<String, Bytes>();
        for (int remaining = in.readInt(); remaining != 0; remaining--) {
            details.put(in.readUtf(), in.read(in.readInt()));
        }
        var body = in.read(in.readInt());
        check(in.available() == 0, "there are trailing bytes after the body");
        return new MessagePacket(header, id, from, type, verb, details, body);
    }

    static void check(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw invalidMessage(problem);
        }
    }

    static IOException invalidMessage(String problem) {
        return new IOException("invalid Cassandra 0.6 message: " + problem);
    }
}
