package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Mutation;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.metadata.RingTopology;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A snapshot of the node's view of the ring, taken when a request starts.
 *
 * @param up the peers that are marked up, excluding the local node
 * @param keyspaces the keyspaces at the time of the view
 * @param topology the source of the view; empty if that is gossip
 * @param entry the newest entry of the metadata log that the node knows
 * @param isRemoved whether the node has learned of its removal, after which {@code up} no longer changes
 */
public record RingSnapshot(
        RingView view,
        SortedSet<NodeId> up,
        List<Keyspace> keyspaces,
        Optional<RingTopology> topology,
        Optional<ClusterMetadata> entry,
        boolean isRemoved) {
    /** Returns whether the node reaches no majority of the voters, which may therefore have removed it. */
    boolean isCutOff(NodeId self) {
        return topology.isPresent()
                && entry.filter(known -> !known.hasMajority(voter -> voter.equals(self) || up.contains(voter)))
                        .isPresent();
    }

    /**
     * Returns whether only its hints would save a write from the removal of the coordinator. A removal keeps the
     * writes of every quorum.
     */
    boolean dependsOnHints(Mutation write, NodeId self) {
        if (!isCutOff(self) || !view.ring().isMember(self)) {
            return false;
        }
        Predicate<NodeId> isAlive = node -> node.equals(self) || up.contains(node);
        return keyspaces.stream()
                .filter(keyspace -> keyspace.name().equals(write.keyspace()))
                .flatMap(keyspace -> Stream.of(ConsistencyLevel.QUORUM, ConsistencyLevel.LOCAL_QUORUM)
                        .map(level -> WritePlan.inAllRings(
                                view, keyspace, write.key().token(), level, view.location(self), isAlive)))
                .allMatch(plan -> plan.unavailable().isPresent());
    }

    /** Returns the epoch of the topology. It stays 0 if the view comes from gossip. */
    long epoch() {
        return topology.isPresent() ? topology.get().epoch() : 0;
    }

    /** Returns whether a node is shutting down and has already streamed its data to the other replicas. */
    boolean hasHandedOver(NodeId node) {
        return topology.flatMap(current -> current.endingOf(node))
                .filter(RingTopology.Ending::hasHandedOver)
                .isPresent();
    }

    /** Returns whether a node is leaving the ring, has left it, or is about to stop without its disk. */
    boolean isDeparting(NodeId node) {
        return view.leaving().contains(node) || !view.knows(node) || hasHandedOver(node);
    }

    /** Returns how often the natural replicas have changed. It stays 0 if the view comes from gossip. */
    int version() {
        return topology.isPresent() ? topology.get().version() : 0;
    }

    Optional<RingTopology.NodePlacement> placementOf(NodeId node) {
        return topology.flatMap(current -> current.placementOf(node));
    }

    WritePlan planWrite(
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location from,
            Predicate<NodeId> isAlive,
            AcknowledgementRule rule) {
        return topology.isPresent()
                ? WritePlan.inAllRings(view, keyspace, token, level, from, isAlive)
                : WritePlan.of(view, keyspace, token, level, from, isAlive).withRule(rule);
    }

    PaxosPlan planPaxos(
            Keyspace keyspace, Token token, ConsistencyLevel level, Location from, Predicate<NodeId> isAlive) {
        return topology.isPresent()
                ? PaxosPlan.inAllRings(view, keyspace, token, level, from, isAlive)
                : PaxosPlan.of(view, keyspace, token, level, from, isAlive);
    }

    /**
     * Returns the level that assertions require of the commit of a conditional write. With the metadata log, the
     * commit must reach the given serial level. With gossip, no level is guaranteed.
     */
    ExpectedReplicas.Level promisedCommit(ExpectedReplicas.Level serial) {
        return epoch() > 0 ? serial : ExpectedReplicas.Level.NONE;
    }

    /**
     * Returns the ring that will result from each topology change in progress. Enough replicas in each of these
     * rings must store the result of a read before it is returned. The list is empty if the view comes from gossip.
     */
    List<ReplicatedRing> pendingRings(Keyspace keyspace) {
        return topology.isEmpty() ? List.of() : view.futureRings(keyspace);
    }

    /**
     * Returns the rings that will result from the topology changes whose streaming has ended. A read must meet its
     * consistency level in these rings as well as in the current ring.
     */
    List<ReplicatedRing> switchingRings(Keyspace keyspace) {
        if (pendingRings(keyspace).isEmpty()) {
            return List.of();
        }
        var moves = topology.orElseThrow().placements().stream()
                .filter(RingTopology.NodePlacement::isSwitching)
                .flatMap(placement -> Stream.ofNullable(view.futureRings().get(placement.node())))
                .map(ring -> new ReplicatedRing(ring, keyspace.replication()));
        var alter = replicationChangeOf(keyspace.name())
                .filter(ReplicationChange::isSwitching)
                .map(change -> new ReplicatedRing(view.ring(), change.target().replication()));
        return Stream.concat(moves, alter.stream()).toList();
    }

    Optional<ReplicationChange> replicationChangeOf(String keyspace) {
        return topology.flatMap(current -> current.replicationChangeOf(keyspace));
    }
}
