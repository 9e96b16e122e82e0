package io.ringsim.host.cluster;

import java.util.List;

/**
 * A node with which a host takes part in founding a ring.
 *
 * @param host the name of the node's host
 * @param tokens the node's tokens, as its partitioner prints them
 * @param allocateFor the replication factor for which the proposer replaces the tokens with as many allocated ones, or 0 if
 *     the tokens are final
 */
public record FoundingNode(
        String host, String name, String datacenter, String rack, List<String> tokens, int allocateFor) {
    public FoundingNode {
        tokens = List.copyOf(tokens);
    }
}
