package io.ringsim.coordinator;

import io.ringsim.data.Mutation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules that decide which nodes need a copy of a hint.
 *
 * <p>A new replica may stream a range from an old replica that has not received its hints yet, and would then miss
 * those writes. If the topology comes from the metadata log, each hint is therefore copied for the nodes that become
 * replicas of its key, and the hint of a node that stops being a replica is deleted.
 */
final class HintCopies {
    private HintCopies() {}

    /**
     * Returns the nodes that need a copy of a hint: the current and future replicas of its key, except the hint's own
     * replica and the unchanged replicas. No copies are made if the ring comes from gossip, whose epoch is 0.
     */
    static List<NodeId> newReplicas(
            NodeId replica, Mutation mutation, List<NodeId> unchangedReplicas, RingSnapshot latestRing) {
        if (latestRing.epoch() == 0) {
            return List.of();
        }
        return currentAndFutureReplicas(latestRing, mutation)
                .filter(node -> !node.equals(replica) && !unchangedReplicas.contains(node))
                .distinct()
                .toList();
    }

    /**
     * Returns the nodes that were replicas of a hint's key without interruption between two rings, and so need no copy.
     *
     * <p>Returns no nodes if continuity cannot be proved. That is the case if the rings are two or more changes apart,
     * because any node may have lost the key and streamed it back. It is also the case if the hint's own node is not a
     * replica in the earlier ring, because the hint must then come from an even older ring.
     */
    static List<NodeId> unchangedReplicas(
            NodeId replica, Mutation mutation, RingSnapshot before, RingSnapshot latestRing) {
        boolean hasComparableRings = latestRing.epoch() != 0 && latestRing.version() - before.version() <= 1;
        if (!hasComparableRings || currentAndFutureReplicas(before, mutation).noneMatch(replica::equals)) {
            return List.of();
        }
        var latestReplicas =
                replicasIn(latestRing.view().ring(), latestRing, mutation).toList();
        return replicasIn(before.view().ring(), before, mutation)
                .filter(latestReplicas::contains)
                .toList();
    }

    /**
     * Returns whether the node no longer replicates the key. A delivery would then restore data that cleanup removes.
     */
    static boolean hasLostKey(NodeId replica, Mutation mutation, RingSnapshot ring) {
        var replicas = currentAndFutureReplicas(ring, mutation).toList();
        return ring.epoch() > 0 && !replicas.isEmpty() && !replicas.contains(replica);
    }

    private static Stream<NodeId> currentAndFutureReplicas(RingSnapshot ring, Mutation mutation) {
        var future = ring.keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals(mutation.keyspace()))
                .flatMap(keyspace -> ring.view().futureRings(keyspace).stream())
                .flatMap(members -> members.replicas(mutation.key().token()).stream());
        return Stream.concat(replicasIn(ring.view().ring(), ring, mutation), future);
    }

    private static Stream<NodeId> replicasIn(TokenRing members, RingSnapshot ring, Mutation mutation) {
        return ring.keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals(mutation.keyspace()) && members.size() > 0)
                .flatMap(keyspace ->
                        keyspace.replication().replicas(members, mutation.key().token()).stream());
    }
}
