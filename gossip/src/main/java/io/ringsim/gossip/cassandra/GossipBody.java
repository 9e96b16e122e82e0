package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Serializes Syn, Ack and Ack2 in the layout of Cassandra 0.6's {@code GossipDigestSynMessage},
 * {@code GossipDigestAckMessage} and {@code GossipDigestAck2Message}.
 *
 * <p>A gossiper holds no copies of states, only version codes that refer to states in the {@link Directory}. Reading therefore turns
 * each generation and version back into a code, and checks the application states against the directory.
 */
final class GossipBody {
    /** The prefix of the header detail that holds a node's {@link Generation#duplicateIndex}, unless that is 0. */
    private static final String DUPLICATE_DETAIL_PREFIX = "duplicate-generation/";

    private final Directory directory;
    private final PacketAddresses addresses;

    GossipBody(Directory directory, PacketAddresses addresses) {
        this.directory = directory;
        this.addresses = addresses;
    }

    /** Returns the body of a Syn, Ack or Ack2, and adds the header details that reading it requires. */
    Bytes write(GossipMessage message, Map<String, Bytes> details) {
        var content = DecodedGossip.of(message, directory, WireFormat.V0_6).orElseThrow();
        var out = new PacketOutput(Math.toIntExact(message.wireBytes()));
        if (message instanceof GossipMessage.Syn syn) {
            out.writeUtf(syn.clusterName());
            writeDigests(out, content.digests());
            if (!syn.partitioner().isEmpty()) {
                out.writeUtf(syn.partitioner());
            }
            addDuplicateIndexes(syn.digests().codes, details);
        } else if (message instanceof GossipMessage.Ack ack) {
            writeDigests(out, content.requests());
            out.writeByte(1); // a flag: the states follow
            writeStates(out, content.states());
            addDuplicateIndexes(ack.delta().entries().codes, details);
        } else {
            writeStates(out, content.states());
            addDuplicateIndexes(((GossipMessage.Ack2) message).delta().entries().codes, details);
        }
        return Bytes.wrap(out.toArray());
    }

    private void writeDigests(PacketOutput out, List<DecodedGossip.Digest> digests) {
        out.writeInt(digests.size());
        for (var digest : digests) {
            writeAddress(out, digest.endpoint());
            out.writeInt(digest.generation());
            out.writeInt(digest.version());
        }
    }

    private void writeStates(PacketOutput out, List<DecodedGossip.State> states) {
        out.writeInt(states.size());
        for (var state : states) {
            writeAddress(out, state.endpoint());
            out.writeInt(state.generation());
            out.writeInt(state.heartbeat());
            out.writeInt(state.applicationStates().size());
            for (var value : state.applicationStates()) {
                out.writeUtf(value.key());
                out.writeUtf(value.value());
                out.writeInt(value.version());
            }
        }
    }

    private void writeAddress(PacketOutput out, NodeId node) {
        var address = addresses.getOrAssignAddress(node);
        out.writeByte(address.size());
        out.write(address);
    }

    private void addDuplicateIndexes(int[] entries, Map<String, Bytes> details) {
        for (int node = 0; node < Math.min(entries.length, directory.size()); node++) {
            int code = Delta.code(entries[node]);
            int duplicateIndex = code == 0 ? 0 : directory.incarnation(node, code).duplicateIndex;
            if (duplicateIndex > 0) {
                details.put(
                        DUPLICATE_DETAIL_PREFIX + directory.node(node), Bytes.utf8(Integer.toString(duplicateIndex)));
            }
        }
    }

    /**
     * Reads the body of a Syn, Ack or Ack2.
     *
     * @throws IOException if the body is malformed, or has a state that its endpoint never announced
     */
    GossipMessage read(PacketVerb verb, MessagePacket packet) throws IOException {
        var in = new PacketInput(packet.body());
        GossipMessage message;
        if (verb == PacketVerb.GOSSIP_DIGEST_SYN) {
            message = readSyn(in, packet);
        } else if (verb == PacketVerb.GOSSIP_DIGEST_ACK) {
            message = readAck(in, packet);
        } else {
            message = readAck2(in, packet);
        }
        MessagePacket.check(in.available() == 0, "there are trailing bytes in the gossip body");
        return message;
    }

    private GossipMessage readSyn(PacketInput in, MessagePacket packet) throws IOException {
        var codes = new int[directory.capacity()];
        String cluster = in.readUtf();
        readDigests(in, packet, codes, IntUnaryOperator.identity());
        String partitioner = in.available() > 0 ? in.readUtf() : "";
        return new GossipMessage.Syn(cluster, partitioner, new Digests(codes), wireBytes(packet));
    }

    private GossipMessage readAck(PacketInput in, MessagePacket packet) throws IOException {
        var codes = new int[directory.capacity()];
        int requests = readDigests(in, packet, codes, code -> ~code);
        boolean hasStates = in.readUnsignedByte() != 0;
        int states = hasStates ? readStates(in, packet, codes) : 0;
        long deltaBytes = wireBytes(packet) - WireFormat.V0_6.ackBytes(Delta.EMPTY);
        var delta = new Delta(new Delta.Entries(codes, new int[0]), states, requests, deltaBytes);
        return new GossipMessage.Ack(delta, wireBytes(packet));
    }

    private GossipMessage readAck2(PacketInput in, MessagePacket packet) throws IOException {
        var codes = new int[directory.capacity()];
        int states = readStates(in, packet, codes);
        long deltaBytes = wireBytes(packet) - WireFormat.V0_6.ack2Bytes(Delta.EMPTY);
        var delta = new Delta(new Delta.Entries(codes, new int[0]), states, /* requests= */ 0, deltaBytes);
        return new GossipMessage.Ack2(delta, wireBytes(packet));
    }

    private static long wireBytes(MessagePacket packet) {
        return (long) WireFormat.V0_6.envelopeBytes() + packet.body().size();
    }

    /**
     * Reads digests into {@code codes}, and returns their number.
     *
     * @param toEntry converts a version code to the value to store; see {@link Delta}
     */
    private int readDigests(PacketInput in, MessagePacket packet, int[] codes, IntUnaryOperator toEntry)
            throws IOException {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            int node = readNode(in);
            int generation = in.readInt();
            int version = in.readInt();
            boolean isUnknownNode = generation == 0 && version == 0;
            int code = isUnknownNode ? 0 : findGeneration(node, generation, packet).base + version;
            codes[node] = toEntry.applyAsInt(code);
        }
        return count;
    }

    /** Reads endpoint states, stores the version code of each in {@code codes}, and returns the number of states. */
    private int readStates(PacketInput in, MessagePacket packet, int[] codes) throws IOException {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            int node = readNode(in);
            var generation = findGeneration(node, in.readInt(), packet);
            int version = in.readInt();
            var applicationStates = new TreeMap<String, VersionedValue>();
            for (int remaining = in.readInt(); remaining > 0; remaining--) {
                String key = in.readUtf();
                var value = new VersionedValue(in.readUtf(), in.readInt());
                applicationStates.put(key, value);
                version = Math.max(version, value.version());
            }
            codes[node] = generation.base + version;
            if (applicationStates.isEmpty()) {
                continue;
            }
            // Remove the received values that match the directory. Any value that remains was never announced.
            generation
                    .stateAt(codes[node])
                    .states()
                    .forEach((key, value) -> applicationStates.remove(key.oldKey, value));
            if (!applicationStates.isEmpty()) {
                throw new IOException(generation.node + " never announced " + applicationStates);
            }
        }
        return count;
    }

    private int readNode(PacketInput in) throws IOException {
        return directory.getOrAssignNumber(addresses.node(in.read(in.readUnsignedByte())));
    }

    private Generation findGeneration(int node, int generation, MessagePacket packet) throws IOException {
        var detail = packet.details().isEmpty()
                ? null
                : packet.details().get(DUPLICATE_DETAIL_PREFIX + directory.node(node));
        return directory
                .find(node, generation, detail == null ? 0 : Integer.parseInt(detail.toUtf8()))
                .orElseThrow(() -> new IOException(directory.node(node) + " has no generation " + generation));
    }
}
