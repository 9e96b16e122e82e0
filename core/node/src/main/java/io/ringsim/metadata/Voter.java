package io.ringsim.metadata;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A node that votes on the next entry of the metadata log.
 *
 * @param incarnation identifies the node's disk. A node that lost its disk has forgotten its votes, so it is not this
 *     voter any more
 * @param host the name of the node's host
 */
public record Voter(NodeId node, int incarnation, Location location, String host) {
    /** The largest number of voters. The log then tolerates the loss of three hosts. */
    public static final int MAX = 7;

    /**
     * Chooses voters so that they fail as independently as possible: one per host, spread over datacenters and then over
     * racks. In a ring of one host, every node is eligible.
     *
     * @param candidates the candidates; ties go to the earlier one
     * @return at most {@link #MAX} voters, sorted by name
     */
    public static List<Voter> choose(List<Voter> candidates) {
        boolean hasOneHost = candidates.stream().map(Voter::host).distinct().count() == 1;
        var remaining = new ArrayList<>(candidates);
        var chosen = new ArrayList<Voter>();
        var leastRepresented = Comparator.<Voter>comparingLong(voter -> voter.countInDatacenter(chosen))
                .thenComparingLong(voter -> voter.countInRack(chosen));
        while (!remaining.isEmpty() && chosen.size() < MAX) {
            var next = Collections.min(remaining, leastRepresented);
            chosen.add(next);
            remaining.removeIf(voter -> hasOneHost ? voter.equals(next) : voter.host.equals(next.host));
        }
        chosen.sort(Comparator.comparing(Voter::node));
        return chosen;
    }

    private long countInDatacenter(List<Voter> voters) {
        return voters.stream()
                .filter(voter -> voter.location.datacenter().equals(location.datacenter()))
                .count();
    }

    private long countInRack(List<Voter> voters) {
        return voters.stream().filter(voter -> voter.location.equals(location)).count();
    }
}
