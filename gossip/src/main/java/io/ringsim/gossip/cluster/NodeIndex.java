package io.ringsim.gossip.cluster;

import akka.actor.Address;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.network.remote.Hosts;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps nodes to host-local indexes and to their hosts. Thread-safe. The maps are never iterated, so their order does
 * not affect determinism.
 */
final class NodeIndex implements Hosts {
    private final Map<NodeId, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Integer, NodeId> nodes = new ConcurrentHashMap<>();
    private final Map<NodeId, Address> hosts = new ConcurrentHashMap<>();

    /** The node states in the latest snapshot. */
    private volatile MembershipTable latest = MembershipTable.EMPTY;

    private volatile BitSet latestDown = new BitSet();

    /** Publishes a snapshot. The caller must not modify the bit set afterwards. */
    void update(MembershipTable table, BitSet down) {
        latestDown = down;
        latest = table;
    }

    List<NodeId> downNodes() {
        return latestDown.stream().mapToObj(this::node).toList();
    }

    List<Endpoint> endpoints() {
        return latest.endpoints();
    }

    Optional<Location> locationOf(NodeId node) {
        var number = numbers.get(node);
        var state = number == null ? null : latest.state(number);
        return state == null ? Optional.empty() : Optional.of(state.endpoint().location());
    }

    /** Returns the index of a node, and assigns the next free index if the node has none yet. */
    int getOrAssignNumber(NodeId node) {
        var existingNumber = numbers.get(node);
        return existingNumber != null ? existingNumber : assignNumber(node);
    }

    private synchronized int assignNumber(NodeId node) {
        return numbers.computeIfAbsent(node, unknown -> {
            int next = nodes.size();
            nodes.put(next, unknown);
            return next;
        });
    }

    NodeId node(int number) {
        var node = nodes.get(number);
        if (node == null) {
            throw new IllegalArgumentException("unknown node index " + number);
        }
        return node;
    }

    void setHost(NodeId node, Address host) {
        hosts.put(node, host);
    }

    void removeHost(NodeId node) {
        hosts.remove(node);
    }

    @Override
    public Optional<Address> hostOf(NodeId node) {
        return Optional.ofNullable(hosts.get(node));
    }

    @Override
    public boolean isDown(NodeId node) {
        var number = numbers.get(node);
        return number != null && latestDown.get(number);
    }
}
