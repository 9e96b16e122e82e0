package io.ringsim.metadata;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Keyspaces;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.schema.Definition;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One entry of the metadata log: the complete cluster metadata at one epoch, as in Cassandra's Transactional Cluster
 * Metadata (CEP-21). A majority of this entry's voters chooses the next entry. Immutable.
 *
 * <p>Each entry is complete, so a node catches up with one message, and stores only the newest entry.
 *
 * @param history the identity of the ring, of this entry and of its predecessors
 * @param epoch the position in the log; 0 at the ring's founding
 * @param schema the keyspaces, tables, roles and permissions
 * @param voters the nodes that choose the next entry, sorted by name; never empty
 * @param topology the members and their tokens; the Cassandra profiles take them from gossip instead
 * @param format the format of the release that proposed the entry
 */
public record ClusterMetadata(
        LogHistory history, long epoch, Schema schema, List<Voter> voters, RingTopology topology, RingFormat format) {

    /** A recovery skips to the next multiple of this number, to supersede the entries that only the lost voters knew. */
    private static final long RECOVERY_EPOCHS = 1_000_000;

    public ClusterMetadata {
        voters = List.copyOf(voters);

        if (voters.isEmpty()) {
            throw new IllegalArgumentException("the metadata of ring " + history.ring() + " has no voter");
        }
    }

    /** Returns the first entry, which every founder derives for itself. */
    static ClusterMetadata first(Founding founding, Schema schema, List<Endpoint> members) {
        var founders = founding.nodes().stream()
                .map(founder -> new Voter(founder.node(), SavedMetadata.FOUNDER, founder.location(), founder.host()))
                .sorted(Comparator.comparing(Voter::node))
                .toList();
        return new ClusterMetadata(
                LogHistory.ofFirstEntry(founding.ring(), schema.version()),
                /* epoch= */ 0,
                schema,
                Voter.choose(founders),
                new RingTopology(/* epoch= */ 0, /* version= */ 0, members, List.of(), List.of()),
                RingFormat.CURRENT);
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
    public boolean hasMajority(Predicate<NodeId> isCounted) {
        return voterNames().stream().filter(isCounted).count() >= majority();
    }

    /**
     * Returns this content as the entry of the next epoch. A proposer first edits the newest entry with the {@code with}
     * methods, which keep the epoch, and then calls this method.
     *
     * @param base the newest entry, before the edits
     * @param changeId the random id of the change, which is hashed into the history
     * @param nowSeconds the proposer's time, in seconds since the epoch
     */
    public ClusterMetadata next(ClusterMetadata base, long changeId, long nowSeconds) {
        var nextHistory = history.next(epoch + 1, changeId, OwnershipChange.between(base, this, nowSeconds));
        return new ClusterMetadata(
                nextHistory,
                epoch + 1,
                schema.tagNewIncarnations(nextHistory.newest().hash()),
                voters,
                topology,
                RingFormat.CURRENT);
    }

    /** Returns a copy with another schema. A change of replication moves ranges, so it is a change of the topology too. */
    public ClusterMetadata with(Schema changed) {
        boolean movesRanges = keyspaces().stream().anyMatch(keyspace -> isAlteredIn(changed, keyspace));
        var next = new ClusterMetadata(history, epoch, changed, voters, topology, format);
        return movesRanges ? next.with(topology.withNextVersion()) : next;
    }

    private static boolean isAlteredIn(Schema newSchema, Keyspace keyspace) {
        var definition = newSchema.keyspace(keyspace.name());
        return definition.isPresent() && !definition.get().keyspace().equals(keyspace);
    }

    /** Returns a copy with another topology, stamped with the next epoch, or this entry if the topology is equal. */
    public ClusterMetadata with(RingTopology changed) {
        return changed.equals(topology)
                ? this
                : new ClusterMetadata(history, epoch, schema, voters, changed.withEpoch(epoch + 1), format);
    }

    /** Returns whether each range of a keyspace certainly has only one replica, pending replicas included. */
    public boolean hasOneReplica(ReplicationStrategy strategy) {
        if (topology.hasPendingChange()) {
            return false;
        }
        long eligibleMembers = topology.members()
                .filter(member -> strategy.replicationFactor(member.location().datacenter()) > 0)
                .limit(2)
                .count();
        return eligibleMembers < 2 || strategy.replicationFactor() < 2;
    }

    /** Returns the keyspaces of the schema. */
    public List<Keyspace> keyspaces() {
        return Keyspaces.copyOf(
                schema.keyspaces().stream().map(KeyspaceDefinition::keyspace).toList());
    }

    /** Returns a copy in which the node departs at the next epoch. The node loses its vote, unless it is the only voter. */
    public ClusterMetadata withDeparture(NodeId node, RingTopology.Departure.Reason reason) {
        return withDeparture(new RingTopology.Departure(node, epoch + 1, reason));
    }

    /** Returns a copy without a removed node, whose ranges the {@code incomplete} nodes gain without their data. */
    public ClusterMetadata withRemoval(NodeId node, List<NodeId> incomplete) {
        return withDeparture(
                new RingTopology.Departure(node, epoch + 1, RingTopology.Departure.Reason.REMOVED, incomplete));
    }

    private ClusterMetadata withDeparture(RingTopology.Departure departure) {
        return withoutVoter(departure.node()).with(topology.withDeparture(departure));
    }

    /** Returns a copy without the node as a voter, or this entry if the node is the only voter. */
    public ClusterMetadata withoutVoter(NodeId node) {
        return withVotersAmong(
                voterNames().stream().filter(voter -> !voter.equals(node)).toList());
    }

    /** Returns a copy with only those voters that are among the nodes, or this entry if no voter would remain. */
    public ClusterMetadata withVotersAmong(Collection<NodeId> nodes) {
        var remainingVoters =
                voters.stream().filter(voter -> nodes.contains(voter.node())).toList();
        return remainingVoters.isEmpty()
                ? this
                : new ClusterMetadata(history, epoch, schema, remainingVoters, topology, format);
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
        return chosen.contains(candidate)
                ? new ClusterMetadata(history, epoch, schema, chosen, topology, format)
                : this;
    }

    /** Returns the entry that an unsafe recovery installs without a vote. The survivor is its only voter. */
    public ClusterMetadata recoveryEntry(Voter survivor, long changeId) {
        long recoveryEpoch = (epoch / RECOVERY_EPOCHS + 1) * RECOVERY_EPOCHS;
        return new ClusterMetadata(
                history.next(recoveryEpoch, changeId, Optional.empty()),
                recoveryEpoch,
                schema,
                List.of(survivor),
                topology,
                RingFormat.CURRENT);
    }

    /** Describes in one line how this entry differs from an earlier one. */
    public String changesSince(ClusterMetadata earlier) {
        var changes = new ArrayList<String>();
        if (!history.incarnation().equals(earlier.history.incarnation())) {
            changes.add("unsafe recovery");
        }
        var earlierEntries =
                earlier.schema.entries().stream().collect(Collectors.toMap(Schema.Entry::name, entry -> entry));
        for (var entry : schema.changes()) {
            var before = Optional.ofNullable(earlierEntries.get(entry.name()));
            if (!before.equals(Optional.of(entry))) {
                changes.add(verbOf(entry, before.flatMap(Schema.Entry::definition)) + " " + describe(entry.name()));
            }
        }
        changes.addAll(topology.changesSince(earlier.topology));
        if (!voters.equals(earlier.voters)) {
            changes.add("voters " + voterNames());
        }
        return changes.isEmpty() ? "no change" : String.join("; ", changes);
    }

    private static String verbOf(Schema.Entry entry, Optional<Definition> before) {
        if (entry.definition().isEmpty()) {
            return "drops";
        }
        if (before.isEmpty()) {
            return "creates";
        }
        if (entry.definition().get() instanceof TableDefinition table
                && before.get() instanceof TableDefinition oldTable) {
            boolean isNewIncarnation =
                    !oldTable.metadata().id().equals(table.metadata().id());
            if (isNewIncarnation) {
                return oldTable.id().equals(table.id()) ? "truncates" : "recreates";
            }
        }
        return "alters";
    }

    private static String describe(Definition.Name name) {
        return name.kind() + " " + name.keyspace() + (name.name().isEmpty() ? "" : "." + name.name());
    }

    @Override
    public String toString() {
        return "epoch " + history.newest() + " (schema " + schema.version() + ", voters " + voterNames() + ", "
                + topology + ")";
    }
}
