package io.ringsim.gossip.cassandra;

import io.ringsim.coordinator.StorageMessage;
import io.ringsim.data.Bytes;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.MessageCodec;
import io.ringsim.network.wire.Kinds;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serializes all internode messages of one ring as {@linkplain MessagePacket packets of Cassandra 0.6}. Gossip bodies
 * have 0.6's layout. Any other body is written by {@link WireCodec}, and the header detail {@code class} names its type.
 * Not thread-safe.
 */
public final class PacketCodec implements MessageCodec {
    private static final WireCodec BODY_CODEC = new WireCodec(Integer.MAX_VALUE);
    private static final String CLASS_DETAIL = "class";

    /** The kind of the messages that carry file content, whose packets have the streaming flag. */
    private static final String FILE_CONTENT_KIND = "Chunk";

    /** IDs have six digits, which is the length that {@link WireFormat#V0_6} counts. */
    private static final int FIRST_ID = 100_000;

    private static final int LAST_ID = 999_999;

    private final PacketAddresses addresses = new PacketAddresses();
    private final GossipBody gossipBody;
    private final Map<NodeId, Integer> lastIds = new HashMap<>();
    private final Map<String, Kinds> kindsByChannel = new HashMap<>();

    PacketCodec(Directory directory) {
        this.gossipBody = new GossipBody(directory, addresses);
    }

    /** Returns the codec for a ring that does not use gossip. For other rings, see {@link Gossip#packetCodec}. */
    public static PacketCodec withoutGossip() {
        return new PacketCodec(new Directory());
    }

    @Override
    public Bytes encode(NodeId from, WireMessage message) {
        var verb = PacketVerb.ofKind(message.kind());
        var details = new TreeMap<String, Bytes>();
        Bytes body;
        if (verb.isGossip()) {
            body = gossipBody.write((GossipMessage) message, details);
        } else {
            details.put(CLASS_DETAIL, Bytes.utf8(message.getClass().getSimpleName()));
            body = Bytes.wrap(BODY_CODEC.write(message));
        }
        var header = message.kind().equals(FILE_CONTENT_KIND) ? PacketHeader.STREAM : PacketHeader.MESSAGE;
        long id = message instanceof StorageMessage storage ? storage.id() : nextId(from);
        return Bytes.wrap(new MessagePacket(
                        header,
                        Long.toString(id),
                        addresses.getOrAssignAddress(from),
                        verb.stage,
                        verb.code,
                        details,
                        body)
                .encode());
    }

    private int nextId(NodeId sender) {
        return lastIds.merge(sender, FIRST_ID, (last, first) -> last == LAST_ID ? first : last + 1);
    }

    @Override
    public Decoded decode(Channel<?> channel, Bytes bytes) {
        try {
            var packet = MessagePacket.decode(bytes.toArray());
            var verb = PacketVerb.ofCode(packet.verb());
            return new Decoded(
                    addresses.node(packet.from()),
                    verb.isGossip() ? gossipBody.read(verb, packet) : readBody(channel, packet));
        } catch (IOException | UnreadableException malformed) {
            throw new IllegalStateException(
                    "cannot decode a packet on channel " + channel.name() + ": " + malformed.getMessage(), malformed);
        }
    }

    private WireMessage readBody(Channel<?> channel, MessagePacket packet) throws UnreadableException {
        var name = packet.details().getOrDefault(CLASS_DETAIL, Bytes.EMPTY).toUtf8();
        var type = kindsByChannel
                .computeIfAbsent(channel.name(), any -> Kinds.of(channel.type()))
                .findByName(name)
                .orElseThrow(() -> new UnreadableException("unknown message type '" + name + "'"));
        return BODY_CODEC.read(type.asSubclass(channel.type()), packet.body().toArray());
    }
}
