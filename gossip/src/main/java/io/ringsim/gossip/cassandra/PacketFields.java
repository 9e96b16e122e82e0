package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fields of a Cassandra 0.6 packet, for a trace. Immutable.
 *
 * @param magic the magic number in hexadecimal
 * @param serializer the serializer type; 0 is binary
 * @param length the size of the message header and the body, in bytes
 * @param from the sender's IP address
 * @param type the stage that handles the message; empty for the default executor
 * @param verb the ordinal of the verb
 * @param details the additional headers, as text
 * @param bodyLength the size of the body, in bytes
 * @param bodyFormat {@code 0.6} for gossip, and {@code CBOR} for a body in RingSim's own format
 * @param hex the whole packet in hexadecimal
 */
public record PacketFields(
        String magic,
        int serializer,
        boolean compressed,
        boolean streaming,
        int version,
        int length,
        String id,
        String from,
        String type,
        int verb,
        String verbName,
        SortedMap<String, String> details,
        int bodyLength,
        String bodyFormat,
        String hex) {
    public PacketFields {
        details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
    }

    /**
     * Parses a packet.
     *
     * @throws IllegalArgumentException if the bytes are not a packet of {@link PacketCodec}
     */
    public static PacketFields of(Bytes bytes) {
        MessagePacket packet;
        try {
            packet = MessagePacket.decode(bytes.toArray());
        } catch (IOException malformed) {
            throw new IllegalArgumentException("cannot parse the packet: " + malformed.getMessage(), malformed);
        }
        var verb = PacketVerb.ofCode(packet.verb());
        var details = new TreeMap<String, String>();
        packet.details().forEach((name, value) -> details.put(name, value.toUtf8()));
        return new PacketFields(
                "0x" + Integer.toHexString(MessagePacket.MAGIC),
                packet.header().serializer(),
                packet.header().compressed(),
                packet.header().streaming(),
                PacketHeader.VERSION,
                bytes.size() - MessagePacket.PREAMBLE_BYTES,
                packet.id(),
                PacketAddresses.format(packet.from()),
                packet.type(),
                packet.verb(),
                verb.name(),
                details,
                packet.body().size(),
                verb.isGossip() ? "0.6" : "CBOR",
                bytes.toHex());
    }
}
