package io.ringsim.metadata;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * The nodes that found a ring. Each of them receives an equal value at its first start, and derives the first entry of
 * the metadata log from it. A node that lost its disk must not receive the value again, because it has forgotten its
 * votes.
 *
 * @param ring the identity of the ring
 * @param nodes the founding nodes, in any order
 */
public record Founding(String ring, List<Founder> nodes) {

    /**
     * A founding node.
     *
     * @param host the name of the node's host; nodes of one host fail together
     */
    public record Founder(NodeId node, Location location, String host) {}

    public Founding {
        nodes = List.copyOf(nodes);
    }
}
