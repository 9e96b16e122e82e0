package io.ringsim.host.cluster;

import java.util.List;

/**
 * A ring that one host proposes to found. It names the founders by the ids of their data directories, so a host that
 * loses its directory is no longer a founder.
 *
 * @param ring the identity of the proposed ring
 * @param attempt the number of proposals that the proposer had withdrawn before
 * @param founders the founders, starting with the proposer
 */
public record FoundingProposal(String ring, int attempt, List<FoundingHost> founders) {
    /**
     * A founder.
     *
     * @param directory the id of its data directory
     * @param nodes its nodes, at least one
     */
    public record FoundingHost(String directory, List<FoundingNode> nodes) {
        public FoundingHost {
            nodes = List.copyOf(nodes);
            if (nodes.isEmpty()) {
                throw new IllegalArgumentException("a founder needs at least one node");
            }
        }

        String name() {
            return nodes.get(0).host();
        }
    }

    public FoundingProposal {
        founders = List.copyOf(founders);
        if (founders.isEmpty()) {
            throw new IllegalArgumentException("a ring needs at least one founder");
        }
    }

    /** Returns the nodes of all founders. */
    public List<FoundingNode> nodes() {
        return founders.stream().flatMap(founder -> founder.nodes().stream()).toList();
    }

    FoundingHost proposer() {
        return founders.get(0);
    }

    boolean hasFounder(String directory) {
        return founders.stream().anyMatch(founder -> founder.directory().equals(directory));
    }
}
