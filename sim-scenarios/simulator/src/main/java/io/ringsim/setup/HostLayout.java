package io.ringsim.setup;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.List;
import java.util.Optional;

/**
 * The assignment of nodes to whole hosts, which run real Akka Cluster. A node that is not listed gets a separate host.
 *
 * @param hosts the hosts of the initial members, and of the nodes that will join
 * @param isFounding whether the ring forms during the run. The caller then starts the hosts of the initial members, all
 *     of which are seeds
 * @param changesAddresses whether a member of the ring may restart at another IP address
 * @param config HOCON for all hosts, which takes precedence over the recommended Akka settings
 */
public record HostLayout(List<Host> hosts, boolean isFounding, boolean changesAddresses, String config) {
    /** One host for each node, and a ring that is founded before it is used. */
    public static final HostLayout DEFAULTS =
            new HostLayout(List.of(), /* isFounding= */ false, /* changesAddresses= */ false, /* config= */ "");

    /**
     * A host. Its nodes that are configured without tokens choose {@code numTokens} each.
     *
     * @param allocateFor the replication factor for which those nodes allocate tokens, or {@link Host#RANDOM_TOKENS}
     */
    public record Host(List<Node> nodes, Location location, int numTokens, int allocateFor) {
        /** The value of {@code allocateFor} that selects random tokens. */
        public static final int RANDOM_TOKENS = 0;
    }

    /**
     * The configuration of a node. A host starts all its nodes together, so it needs the configuration of each node
     * even before that node's own step.
     *
     * @param tokens the tokens of a node that will bootstrap; may be empty
     * @param replaced the dead node that this node replaces; empty if there is none, or both have the same name
     */
    public record Node(NodeId id, List<Token> tokens, Optional<NodeId> replaced) {}
}
