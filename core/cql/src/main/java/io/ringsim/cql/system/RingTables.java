package io.ringsim.cql.system;

import io.ringsim.node.Node;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Generates the rows of {@code system.local}, {@code system.peers} and {@code system.peers_v2} from the node's view of
 * the ring.
 */
final class RingTables {
    private static final String RELEASE_VERSION = "5.0.5";
    static final int STORAGE_PORT = 7000;

    private final CqlClusterInfo clusterInfo;
    private final Node.State node;
    private final Schema schema;

    RingTables(CqlClusterInfo clusterInfo, Node.State node, Schema schema) {
        this.clusterInfo = clusterInfo;
        this.node = node;
        this.schema = schema;
    }

    void fill(String table, VirtualTableBuilder rows) {
        for (var member : node.knowledge().view().members()) {
            boolean isLocal = member.node().equals(node.node());
            var address = clusterInfo.addresses().apply(member.node());
            if (address.isEmpty()) {
                continue;
            }
            if (table.equals("local") && isLocal) {
                rows.add(localRow(member, address.get()));
            } else if (table.startsWith("peers") && !isLocal) {
                rows.add(peerRow(member, address.get(), table));
            }
        }
    }

    /** Derives a host id from the node id, so that it is identical on all nodes and across restarts. */
    static UUID hostId(NodeId node) {
        return UUID.nameUUIDFromBytes(node.value().getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, Object> commonColumns(Endpoint member) {
        var row = new TreeMap<String, Object>();
        row.put("data_center", member.location().datacenter());
        row.put("rack", member.location().rack());
        row.put("host_id", hostId(member.node()));
        row.put("release_version", RELEASE_VERSION);
        var version = node.knowledge().otherSchema().getOrDefault(member.node(), schema.version());
        row.put("schema_version", Schema.uuid(version));
        row.put("tokens", member.tokens());
        return row;
    }

    private Map<String, Object> localRow(Endpoint member, InetSocketAddress address) {
        var row = commonColumns(member);
        var host = address.getAddress().getHostAddress();
        row.put("key", "local");
        row.put("bootstrapped", "COMPLETED");
        row.put("cluster_name", clusterInfo.clusterName());
        row.put("cql_version", "3.4.7");
        row.put("gossip_generation", member.generation());
        row.put("native_protocol_version", "5");
        row.put(
                "partitioner",
                "org.apache.cassandra.dht."
                        + node.knowledge().view().ring().partitioner().name());
        row.put("rpc_address", host);
        row.put("rpc_port", address.getPort());
        for (var kind : new String[] {"broadcast", "listen"}) {
            row.put(kind + "_address", host);
            row.put(kind + "_port", storagePort(address));
        }
        return row;
    }

    /**
     * Returns the storage port to report for a node. A node is identified by its IP address and storage port, so if
     * several nodes share the IP address, the node's native port is reported instead of the default storage port.
     */
    private int storagePort(InetSocketAddress address) {
        boolean isShared = node.knowledge().view().members().stream()
                .flatMap(member -> clusterInfo.addresses().apply(member.node()).stream())
                .anyMatch(other -> other.getAddress().equals(address.getAddress()) && !other.equals(address));
        return isShared ? address.getPort() : STORAGE_PORT;
    }

    private Map<String, Object> peerRow(Endpoint member, InetSocketAddress address, String table) {
        var row = commonColumns(member);
        var host = address.getAddress().getHostAddress();
        row.put("peer", host);
        if (table.equals("peers_v2")) {
            row.put("peer_port", storagePort(address));
            row.put("native_address", host);
            row.put("native_port", address.getPort());
        } else {
            row.put("rpc_address", host);
        }
        return row;
    }
}
