package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Assigns the IPv4 addresses by which packets name nodes. Node {@code n3} gets 10.0.0.3, and a node whose name is an
 * IPv4 address gets that address. Any other node gets the next free address. Not thread-safe.
 */
final class PacketAddresses {
    private static final int NUMBERED_NODES_BASE = 0x0A000000; // 10.0.0.0
    private static final int OTHER_NODES_BASE = 0x0A800001; // 10.128.0.1

    private final Map<NodeId, Bytes> addresses = new HashMap<>();
    private final Map<Bytes, NodeId> nodes = new HashMap<>();

    Bytes getOrAssignAddress(NodeId node) {
        return addresses.computeIfAbsent(node, this::assign);
    }

    /**
     * Returns the node that was assigned an address.
     *
     * @throws IOException if no node has the address
     */
    NodeId node(Bytes address) throws IOException {
        var node = nodes.get(address);
        if (node == null) {
            throw new IOException("no node has the address " + format(address));
        }
        return node;
    }

    static String format(Bytes address) {
        var text = new StringBuilder();
        for (int i = 0; i < address.size(); i++) {
            text.append(i == 0 ? "" : ".").append(Byte.toUnsignedInt(address.at(i)));
        }
        return text.toString();
    }

    private Bytes assign(NodeId node) {
        for (int number = preferredAddress(node.value()); ; number++) {
            var address =
                    Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
            if (nodes.putIfAbsent(address, node) == null) {
                return address;
            }
        }
    }

    private static int preferredAddress(String name) {
        if (name.matches("n\\d{1,6}")) {
            return NUMBERED_NODES_BASE + Integer.parseInt(name.substring(1));
        } else if (!name.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
            return OTHER_NODES_BASE;
        }
        int number = 0;
        for (var part : name.split("\\.", -1)) {
            number = (number << Byte.SIZE) + Integer.parseInt(part);
        }
        return number;
    }
}
