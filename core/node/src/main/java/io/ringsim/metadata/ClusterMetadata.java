package io.ringsim.metadata;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One entry of the metadata log: the complete cluster metadata at one epoch, as in Cassandra's Transactional Cluster
 * Metadata (CEP-21). A majority of this entry's voters chooses the next entry. Immutable.
 *
 * <p>Each entry is complete, so a node catches up with one message, and stores only the newest entry.
 *
 * @param ring the identity of the ring
 * @param epoch the position in the log; 0 at the ring's founding
 * @param schema the keyspaces, tables, roles and permissions
 * @param voters the nodes that choose the next entry, sorted by name; never empty
 * @param removed the nodes that were decommissioned, removed or replaced, oldest first
 * @param recent the ids of the latest changes, oldest first, by which a proposer recognizes that another node completed
 *     its change
 */
public record ClusterMetadata(
        String ring, long epoch, Schema schema, List<Voter> voters, List<Departure> removed, List<String> recent) {

    /** The number of change ids that an entry keeps. */
    public static final int RECENT_MAX = 64;

    /** A recovery skips to a multiple of this epoch, to supersede the entries that only the lost voters knew. */
    private static final long RECOVERY_EPOCHS = 1_000_000;

    /**
     * A node that left the ring for good. A new node with an empty disk may use the name again.
     *
     * @param epoch the entry that removed the node
     * @param successor the node that took over all its tokens, if it was replaced
     */
    public record Departure(NodeId node, long epoch, Optional<Successor> successor) {}

    /** A replacement node that has become NORMAL. */
    public record Successor(NodeId node, Location location) {}

    public ClusterMetadata {
        voters = List.copyOf(voters);
        removed = List.copyOf(removed);
        recent = List.copyOf(recent);
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("the metadata of ring " + ring + " has no voter");
        }
    }

    /** Returns the first entry, which every founder derives for itself. */
    static ClusterMetadata first(Founding founding, Schema schema) {
        var founders = founding.nodes().stream()
                .map(founder -> new Voter(founder.node(), SavedMetadata.FOUNDER, founder.location(), founder.host()))
                .sorted(Comparator.comparing(Voter::node))
                .toList();
        return new ClusterMetadata(founding.ring(), 0, schema, Voter.choose(founders), List.of(), List.of());
    }

    /** Returns the number of voters that must accept the next entry. */
    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** Returns the names of the voters, sorted. */
    public List<NodeId> voterNames() {
        return voters.stream().map(Voter::node).toList();
    }

    /** Returns whether the voters that pass the test are a majority. */
    public boolean hasMajority(Predicate<NodeId> test) {
        return voterNames().stream().filter(test).count() >= majority();
    }

    /**
     * Returns whether a node was removed after the newest entry that the node knows. Such a node still has the data and
     * the tokens from before its removal. A node that knows of the removal of its name has started with an empty disk.
     */
    public boolean hasRemoved(NodeId node, long epochOfNode) {
        for (var departure : removed) {
            if (departure.epoch() > epochOfNode && departure.node().equals(node)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a node completed a replacement that was recorded after the newest entry that the node knows. */
    public boolean hasSuccessor(NodeId node, long epochOfNode) {
        return removed.stream()
                .filter(departure -> departure.epoch() > epochOfNode)
                .flatMap(departure -> departure.successor().stream())
                .anyMatch(successor -> successor.node().equals(node));
    }

    /** Returns this content as the next entry, which the change with the given id proposes. */
    public ClusterMetadata next(String change) {
        var ids = new ArrayList<>(recent.subList(Math.max(0, recent.size() + 1 - RECENT_MAX), recent.size()));
        ids.add(change);
        return new ClusterMetadata(ring, epoch + 1, schema, voters, removed, ids);
    }

    public ClusterMetadata with(Schema changed) {
        return new ClusterMetadata(ring, epoch, changed, voters, removed, recent);
    }

    /** Returns a copy in which the next entry removes the node, and the node is no voter unless it is the only one. */
    public ClusterMetadata withDeparture(NodeId node, Optional<Successor> successor) {
        var all = new ArrayList<>(removed);
        all.removeIf(earlier -> earlier.node().equals(node));
        all.add(new Departure(node, epoch + 1, successor));
        return new ClusterMetadata(ring, epoch, schema, withoutVoter(node).voters, all, recent);
    }

    /** Returns a copy in which the node is no voter, unless it is the only one. */
    public ClusterMetadata withoutVoter(NodeId node) {
        var rest = voters.stream().filter(voter -> !voter.node().equals(node)).toList();
        return rest.isEmpty() ? this : new ClusterMetadata(ring, epoch, schema, rest, removed, recent);
    }

    /**
     * Returns a copy in which the candidate votes, if there is a vacancy or the candidate spreads the voters better.
     * Otherwise returns this entry.
     *
     * @param leaving the nodes that are about to leave the ring, whose place the candidate may take
     */
    public ClusterMetadata withCandidate(Voter candidate, Collection<NodeId> leaving) {
        if (voters.contains(candidate)) {
            return this;
        }
        var candidates = new ArrayList<>(voters);
        candidates.removeIf(voter -> voter.node().equals(candidate.node()));
        candidates.add(candidate);
        candidates.sort(Comparator.comparing(voter -> leaving.contains(voter.node())));
        var chosen = Voter.choose(candidates);
        return chosen.contains(candidate) ? new ClusterMetadata(ring, epoch, schema, chosen, removed, recent) : this;
    }

    /** Returns the entry that an unsafe recovery installs without a vote. The survivor is its only voter. */
    public ClusterMetadata recoveredBy(Voter survivor) {
        long later = (epoch / RECOVERY_EPOCHS + 1) * RECOVERY_EPOCHS;
        return new ClusterMetadata(ring, later, schema, List.of(survivor), removed, List.of());
    }

    @Override
    public String toString() {
        return "epoch " + epoch + " (schema " + schema.version() + ", voters " + voterNames() + ", removed "
                + removed.stream().map(Departure::node).toList() + ")";
    }
}
