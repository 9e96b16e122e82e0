package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serializes Syn, Ack and Ack2 in the layout of Cassandra 0.6's {@code GossipDigestSynMessage},
 * {@code GossipDigestAckMessage} and {@code GossipDigestAck2Message}.
 *
 * <p>A gossiper stores version codes into the {@link Directory} rather than copies of states. Reading therefore turns
 * each generation and version back into a code, and checks the application states against the directory.
 */
final class GossipBody {
    /** The prefix of the header detail that holds a node's {@link Generation#duplicate}, unless that is 0. */
    private static final String DUPLICATE = "duplicate-generation/";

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
            addDuplicates(syn.digests().codes, details);
        } else if (message instanceof GossipMessage.Ack ack) {
            writeDigests(out, content.requests());
            out.writeByte(1);
            writeStates(out, content.states());
            addDuplicates(ack.delta().entries().codes, details);
        } else {
            writeStates(out, content.states());
            addDuplicates(((GossipMessage.Ack2) message).delta().entries().codes, details);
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
        var address = addresses.of(node);
        out.writeByte(address.size());
        out.write(address);
    }

    private void addDuplicates(int[] entries, Map<String, Bytes> details) {
        for (int node = 0; node < Math.min(entries.length, directory.size()); node++) {
            int code = Delta.code(entries[node]);
            int duplicate = code == 0 ? 0 : directory.incarnation(node, code).duplicate;
            if (duplicate > 0) {
                details.put(DUPLICATE + directory.node(node), Bytes.utf8(Integer.toString(duplicate)));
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
        var codes = new int[directory.capacity()];
        long size = (long) WireFormat.V0_6.envelope() + packet.body().size();
        GossipMessage message;
        if (verb == PacketVerb.GOSSIP_DIGEST_SYN) {
            String cluster = in.readUtf();
            readDigests(in, packet, codes, false);
            message = new GossipMessage.Syn(cluster, in.available() > 0 ? in.readUtf() : "", new Digests(codes), size);
        } else {
            boolean isAck = verb == PacketVerb.GOSSIP_DIGEST_ACK;
            int requests = isAck ? readDigests(in, packet, codes, true) : 0;
            int states = !isAck || in.readUnsignedByte() != 0 ? readStates(in, packet, codes) : 0;
            long framing = isAck ? WireFormat.V0_6.ack(Delta.EMPTY) : WireFormat.V0_6.ack2(Delta.EMPTY);
            var delta = new Delta(new Delta.Entries(codes, new int[0]), states, requests, size - framing);
            message = isAck ? new GossipMessage.Ack(delta, size) : new GossipMessage.Ack2(delta, size);
        }
        MessagePacket.check(in.available() == 0, "there are trailing bytes in the gossip body");
        return message;
    }

    private int readDigests(PacketInput in, MessagePacket packet, int[] codes, boolean areRequests) throws IOException {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            int node = readNode(in);
            int generation = in.readInt();
            int version = in.readInt();
            int code = generation == 0 && version == 0 ? 0 : generation(node, generation, packet).base + version;
            codes[node] = areRequests ? ~code : code;
        }
        return count;
    }

    private int readStates(PacketInput in, MessagePacket packet, int[] codes) throws IOException {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            int node = readNode(in);
            var generation = generation(node, in.readInt(), packet);
            int version = in.readInt();
            var carried = new TreeMap<String, VersionedValue>();
            for (int left = in.readInt(); left > 0; left--) {
                String key = in.readUtf();
                var value = new VersionedValue(in.readUtf(), in.readInt());
                carried.put(key, value);
                version = Math.max(version, value.version());
            }
            codes[node] = generation.base + version;
            if (carried.isEmpty()) {
                continue;
            }
            generation.at(codes[node]).states().forEach((key, value) -> carried.remove(key.oldKey, value));
            if (!carried.isEmpty()) {
                throw new IOException(generation.node + " never announced " + carried);
            }
        }
        return count;
    }

    private int readNode(PacketInput in) throws IOException {
        return directory.number(addresses.node(in.read(in.readUnsignedByte())));
    }

    private Generation generation(int node, int generation, MessagePacket packet) throws IOException {
        var detail = packet.details().isEmpty() ? null : packet.details().get(DUPLICATE + directory.node(node));
        return directory
                .find(node, generation, detail == null ? 0 : Integer.parseInt(detail.toUtf8()))
                .orElseThrow(() -> new IOException(directory.node(node) + " has no generation " + generation));
    }
}
