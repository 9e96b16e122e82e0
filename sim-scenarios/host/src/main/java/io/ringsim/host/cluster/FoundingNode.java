package io.ringsim.host.cluster;

import java.util.List;

/**
 * A node with which a host takes part in founding a ring.
 *
 * @param host the name of the node's host
 * @param tokens the node's tokens, as its partitioner prints them
 */
public record FoundingNode(String host, String name, String datacenter, String rack, List<String> tokens) {
    public FoundingNode {
        tokens = List.copyOf(tokens);
    }
}
