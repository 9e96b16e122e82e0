package io.ringsim.setup;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.List;
import java.util.Optional;

/**
 * The whole hosts of a ring. A node that is not listed gets a host of its own.
 *
 * @param hosts the hosts of the initial members, and of the nodes that will join
 * @param isFounding whether the caller starts the hosts of the initial members, all of which are then seeds
 * @param changesAddresses whether a member of the ring may restart at another IP address
 * @param config HOCON for all hosts, which takes precedence over the recommended Akka settings
 */
public record HostLayout(List<Host> hosts, boolean isFounding, boolean changesAddresses, String config) {
    /** One host for each node, and a ring that is founded before it is used. */
    public static final HostLayout DEFAULTS = new HostLayout(List.of(), false, false, "");

    /**
     * A host. Its nodes that are configured without tokens choose {@code numTokens} each.
     *
     * @param allocateFor the replication factor for which they allocate tokens; 0 for random tokens
     */
    public record Host(List<Node> nodes, Location location, int numTokens, int allocateFor) {}

    /**
     * The configuration of a node, which its host needs even if the step for another of its nodes starts it.
     *
     * @param tokens the tokens of a node that will bootstrap; may be empty
     * @param replaced the dead node that it replaces, if that has another name
     */
    public record Node(NodeId id, List<Token> tokens, Optional<NodeId> replaced) {}
}
