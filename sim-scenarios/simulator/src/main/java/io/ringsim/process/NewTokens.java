package io.ringsim.process;

import io.ringsim.node.Launch;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.setup.TokenAllocation;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Chooses the tokens of the nodes that are added to a ring, and records where the tokens of each node came from. */
public final class NewTokens {
    private final RunningRing ring;
    private final SortedMap<NodeId, Launch.TokenOrigin> origins = new TreeMap<>();

    NewTokens(RunningRing ring) {
        this.ring = ring;
    }

    /**
     * Returns unused tokens for a new node. Nodes that have yet to join count as members.
     *
     * @param reserved the tokens of nodes that will be added later
     * @param isIgnored selects the nodes whose tokens are free again
     */
    public List<Token> allocate(
            TokenAllocator allocator,
            NodeId id,
            Location location,
            int count,
            List<Token> reserved,
            Predicate<RunningNode> isIgnored) {
        var allocation = newAllocation(allocator, isIgnored);
        allocation.reserve(reserved);
        return allocation.allocate(id, location, count);
    }

    /** Returns an allocation that knows the tokens of the existing nodes, except those that the predicate selects. */
    public TokenAllocation newAllocation(TokenAllocator allocator, Predicate<RunningNode> isIgnored) {
        var allocation = new TokenAllocation(
                allocator, ring.design().partitioner(), ring.design().keyspaces(), ring.seed());
        for (var node : ring.nodes()) {
            if (node.isPresent() && !isIgnored.test(node)) {
                allocation.add(node.id(), node.location(), node.tokens());
            }
        }
        return allocation;
    }

    /** Records the source of the tokens of a node, which need not exist yet, for its start-up log. */
    public void setOrigin(NodeId node, Launch.TokenOrigin origin) {
        origins.put(node, origin);
    }

    Launch.TokenOrigin originOf(NodeId node) {
        return origins.getOrDefault(node, Launch.TokenOrigin.CONFIGURED);
    }
}
