package io.ringsim.nodetool;

import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rebuilds a datacenter with Cassandra's token allocator. Only the first token is random, so all datacenters whose racks
 * grew in the same order have the same ring, rotated.
 */
final class AllocatorReplay {
    /**
     * The number of tokens above which a datacenter is not replayed. A replay takes quadratic time, and the Owns column
     * of nodetool, which has one decimal, cannot distinguish the nodes of a larger datacenter.
     */
    private static final int MAX_TOKENS = 4_096;

    /** The number of tokens that all replays of a datacenter may allocate. */
    private static final int TOKEN_BUDGET = 6_000;

    private static final int RANDOM_ORDERS = 20;

    /** Owns is printed in steps of 0.1%. */
    private static final int OWNS_STEPS = 1000;

    /** Host names and addresses tend to be numbered in the order of joining. */
    private static final Comparator<NodeId> BY_NUMBER =
            Comparator.comparingInt((NodeId node) -> node.value().length()).thenComparing(NodeId::value);

    private AllocatorReplay() {}

    /** Returns plausible orders of joining, most likely first. The list is empty if the datacenter is too large. */
    static List<List<ImportedNode>> orders(List<ImportedNode> nodes) {
        int tokens = (int) Math.min(
                Integer.MAX_VALUE,
                nodes.stream().mapToLong(ImportedNode::tokenCount).sum());
        if (tokens > MAX_TOKENS) {
            return List.of();
        }
        var numbered = nodes.stream()
                .sorted(Comparator.comparing(ImportedNode::node, BY_NUMBER))
                .toList();
        var racks = new ArrayList<>(racks(numbered));
        var orders = new ArrayList<>(List.of(roundRobin(racks), numbered));
        var random = Randomness.of(0);
        for (int i = 0; i < RANDOM_ORDERS; i++) {
            orders.add(roundRobin(racks));
            // The first node of each rack joins as a seed, and then the racks are filled one after another.
            orders.add(Stream.concat(
                            racks.stream().map(rack -> rack.get(0)),
                            racks.stream().flatMap(rack -> rack.stream().skip(1)))
                    .toList());
            // The racks are filled one after another from the start.
            orders.add(racks.stream().flatMap(List::stream).toList());
            random.shuffle(racks);
        }
        // Orders with the same pattern of racks lead to the same ring.
        var distinct = new LinkedHashMap<List<Integer>, List<ImportedNode>>();
        for (var order : orders) {
            var locations = order.stream().map(ImportedNode::location).toList();
            distinct.putIfAbsent(locations.stream().map(locations::indexOf).toList(), order);
        }
        return distinct.values().stream().limit(TOKEN_BUDGET / tokens).toList();
    }

    private static List<List<ImportedNode>> racks(List<ImportedNode> nodes) {
        return List.copyOf(nodes.stream()
                .collect(Collectors.groupingBy(node -> node.location().rack(), TreeMap::new, Collectors.toList()))
                .values());
    }

    private static List<ImportedNode> roundRobin(List<List<ImportedNode>> racks) {
        int largestRack = racks.stream().mapToInt(List::size).max().orElse(0);
        var order = new ArrayList<ImportedNode>();
        for (int turn = 0; turn < largestRack; turn++) {
            for (var rack : racks) {
                if (turn < rack.size()) {
                    order.add(rack.get(turn));
                }
            }
        }
        return order;
    }

    /** Returns the ring that results if the nodes join in order, and allocate tokens for the replication factor. */
    static TokenRing replay(Partitioner partitioner, List<ImportedNode> order, int factor, Randomness random) {
        TokenRing ring = TokenRing.empty(partitioner);
        for (ImportedNode node : order) {
            ring = ring.with(node.node(), node.location(), allocate(ring, node, factor, random));
        }
        return ring;
    }

    static List<Token> allocate(TokenRing ring, ImportedNode node, int factor, Randomness random) {
        return CassandraTokenAllocator.forLocalReplicationFactor(factor)
                .lenient()
                .allocate(ring, node.location(), node.tokenCount(), random);
    }

    /**
     * Reassigns the token sets of a ring so that each node's share is closest to its value in the Owns column. Token
     * sets are exchanged only among the nodes of a rack, and among racks whose nodes have the same token counts. If
     * Owns is unknown, the nodes with more load get the larger shares.
     */
    static TokenRing assign(TokenRing ring, List<ImportedNode> nodes, ReplicationStrategy strategy) {
        var shares = ring.ownership(strategy);
        ToDoubleFunction<ImportedNode> share = node -> shares.getOrDefault(node.node(), 0.0);
        var byShare = sortBySize(nodes, node -> Math.rint(share.applyAsDouble(node) * OWNS_STEPS));
        var byReportedSize = sortBySize(
                nodes, node -> node.owns().orElse((double) node.load().orElse(0)));
        var unassignedRacks = new ArrayList<>(racks(byShare));

        var members = new ArrayList<TokenRing.Member>();
        for (var rack : racks(byReportedSize)) {
            var closest = unassignedRacks.stream()
                    .filter(candidate -> tokenCounts(candidate).equals(tokenCounts(rack)))
                    .min(Comparator.comparingDouble(candidate -> maxDeviation(candidate, rack, share)))
                    .orElseThrow();
            unassignedRacks.remove(closest);
            for (int i = 0; i < rack.size(); i++) {
                members.add(new TokenRing.Member(
                        rack.get(i).node(),
                        rack.get(i).location(),
                        ring.tokensOf(closest.get(i).node())));
            }
        }
        return TokenRing.of(ring.partitioner(), members);
    }

    /** Returns the largest difference between the share of a candidate node and Owns of the node at the same index. */
    private static double maxDeviation(
            List<ImportedNode> candidates, List<ImportedNode> rack, ToDoubleFunction<ImportedNode> share) {
        return IntStream.range(0, rack.size())
                .mapToDouble(i -> Math.abs(share.applyAsDouble(candidates.get(i))
                        - rack.get(i).owns().orElse(0)))
                .max()
                .orElse(0);
    }

    private static List<Integer> tokenCounts(List<ImportedNode> nodes) {
        return nodes.stream().map(ImportedNode::tokenCount).toList();
    }

    private static List<ImportedNode> sortBySize(List<ImportedNode> nodes, ToDoubleFunction<ImportedNode> size) {
        return nodes.stream()
                .sorted(Comparator.comparingInt(ImportedNode::tokenCount)
                        .thenComparingDouble(size)
                        .thenComparing(ImportedNode::node, BY_NUMBER))
                .toList();
    }
}
