package io.ringsim.host.cluster;

import io.ringsim.host.cluster.FoundingProposal.FoundingHost;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** The token allocation for all nodes of a new ring. The proposer runs it, so the tokens are distinct and balanced. */
final class FoundingTokens {
    private FoundingTokens() {}

    /** Returns the hosts with the final tokens of their nodes. */
    static List<FoundingHost> allocate(List<FoundingHost> hosts, Partitioner partitioner, Randomness random) {
        var nodes = hosts.stream().flatMap(host -> host.nodes().stream()).toList();
        var pending = nodes.stream().filter(node -> node.allocateFor() > 0).toList();
        if (pending.isEmpty()) {
            return hosts;
        }
        var ring = TokenRing.empty(partitioner);
        for (var node : nodes) {
            if (node.allocateFor() == 0) {
                ring = ring.with(
                        new NodeId(node.name()),
                        locationOf(node),
                        node.tokens().stream().map(partitioner::parse).toList());
            }
        }
        var allocated = new LinkedHashMap<FoundingNode, FoundingNode>();
        for (var node : alternatingRacks(pending)) {
            var tokens = CassandraTokenAllocator.forLocalReplicationFactor(node.allocateFor())
                    .lenient()
                    .allocate(ring, locationOf(node), node.tokens().size(), random);
            ring = ring.with(new NodeId(node.name()), locationOf(node), tokens);
            var texts = tokens.stream().map(Token::toString).toList();
            allocated.put(node, new FoundingNode(node.host(), node.name(), node.datacenter(), node.rack(), texts, 0));
        }
        return hosts.stream()
                .map(host -> new FoundingHost(
                        host.directory(),
                        host.nodes().stream()
                                .map(node -> allocated.getOrDefault(node, node))
                                .toList()))
                .toList();
    }

    /** The allocator's method depends on the number of racks, so each rack gets one node before any gets a second. */
    private static List<FoundingNode> alternatingRacks(List<FoundingNode> nodes) {
        var counts = new LinkedHashMap<Location, Integer>();
        var rounds = new LinkedHashMap<FoundingNode, Integer>();
        nodes.forEach(node -> rounds.put(node, counts.merge(locationOf(node), 1, Integer::sum)));
        var ordered = new ArrayList<>(nodes);
        ordered.sort(Comparator.comparingInt(node -> rounds.getOrDefault(node, 0)));
        return ordered;
    }

    private static Location locationOf(FoundingNode node) {
        return new Location(node.datacenter(), node.rack());
    }
}
