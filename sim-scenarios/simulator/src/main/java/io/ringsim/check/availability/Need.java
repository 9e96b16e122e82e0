package io.ringsim.check.availability;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.metadata.RingTopology;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.workload.RequestType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A number of healthy nodes that a request needs from a group. The rules restate Cassandra's {@code
 * ConsistencyLevel.blockFor}, and deliberately share no code with the coordinator's replica plans. If the ring comes
 * from the metadata log, a request must reach its consistency level both among the current replicas and among the
 * replicas after each pending topology change.
 *
 * @param count the number of nodes that must be healthy
 * @param members the current replicas, or the candidates for a batchlog entry
 * @param pending the pending replicas
 * @param spare how many nodes of the group may be unresponsive while the coordinator considers them up. A write goes to
 *     all replicas, but a read waits for those that the coordinator chose, and asks one more if it speculates.
 */
record Need(int count, List<NodeId> members, List<NodeId> pending, int spare) {
    /** The value of {@code spare} for a request that is sent to all nodes and waits for no particular one. */
    private static final int ANY_NUMBER = Integer.MAX_VALUE;

    /**
     * A coordinator's view of the ring.
     *
     * @param after the ring after all pending changes; empty if that ring depends on the order in which they complete
     * @param logged the positions of nodes in the ring, as recorded in the metadata log
     * @param alter the pending change of the keyspace's replication
     */
    record Placement(
            RingView view,
            Optional<TokenRing> after,
            ReplicationStrategy replication,
            List<RingTopology.NodePlacement> logged,
            Optional<ReplicationChange> alter) {
        List<NodeId> naturalReplicas(Token token) {
            return replication.replicas(view.ring(), token);
        }

        private List<NodeId> pendingReplicas(Token token) {
            var targets = new ArrayList<>(after.map(ring -> replication.replicas(ring, token))
                    .orElseGet(() -> view.writeTargets(replication, token)));
            targets.removeAll(naturalReplicas(token));
            return targets;
        }

        /** Returns the ring after each logged change. */
        private List<ReplicatedRing> futureRings() {
            return ringsAfter(logged.stream(), alter);
        }

        /**
         * Returns the ring after each logged change whose streaming has finished. Other changes do not affect reads.
         */
        private List<ReplicatedRing> futureRingsForReads() {
            return ringsAfter(
                    logged.stream().filter(RingTopology.NodePlacement::isSwitching),
                    alter.filter(ReplicationChange::isSwitching));
        }

        private List<ReplicatedRing> ringsAfter(
                Stream<RingTopology.NodePlacement> changes, Optional<ReplicationChange> altered) {
            var moved = changes.flatMap(
                            change -> Stream.ofNullable(view.futureRings().get(change.node())))
                    .map(ring -> new ReplicatedRing(ring, replication));
            var replicated = altered.map(
                    change -> new ReplicatedRing(view.ring(), change.target().replication()));
            return Stream.concat(moved, replicated.stream()).toList();
        }

        private ReplicatedRing current() {
            return new ReplicatedRing(view.ring(), replication);
        }

        /** Returns whether requests need nothing of a future ring, because it only lacks some of the replicas. */
        private boolean isCovered(ReplicatedRing ring, Need futureReplicas) {
            return futureReplicas.pending().isEmpty() && ring.replication().equals(replication);
        }

        private Predicate<NodeId> isInDatacenter(String datacenter) {
            return node -> view.location(node).datacenter().equals(datacenter);
        }
    }

    /** Returns the distinct needs of a request, all of which must be met. */
    static List<Need> of(
            ObservedRequest request, Placement placement, NodeId coordinator, String datacenter, boolean speculates) {
        var needs = new ArrayList<Need>();
        boolean isRead = readsReplicas(request.kind());
        var tokens = new TreeSet<>(request.tokens(placement.view().ring()));
        placement.view().futureRings().values().forEach(future -> tokens.addAll(request.tokens(future)));

        for (var token : tokens) {
            var natural = placement.naturalReplicas(token);
            int spare = speculates ? 1 : spareWithoutSpeculation(request.kind(), natural.contains(coordinator));
            var replicas = group(natural, isRead ? List.of() : placement.pendingReplicas(token), spare);
            for (var level : request.levels()) {
                if (level == ConsistencyLevel.ANY) {
                    needs.add(replicas.withCount(1));
                } else if (!placement.futureRings().isEmpty()) {
                    needs.addAll(replicas.needsInAllRings(level, placement, datacenter, token, isRead));
                } else {
                    needs.addAll(replicas.needsWithPendingReplicas(level, placement, datacenter));
                }
            }
        }
        if (request.kind() == RequestType.BATCH) {
            needs.add(ofBatchlog(placement, coordinator, datacenter));
        }
        return needs.stream().distinct().toList();
    }

    /**
     * Returns the need for storing the batchlog entry of a logged batch. The coordinator waits for up to two random
     * peers that it has marked up. A coordinator without peers in its datacenter stores the entry itself.
     */
    private static Need ofBatchlog(Placement placement, NodeId coordinator, String datacenter) {
        var peers = placement.view().ring().nodes().stream()
                .filter(placement.isInDatacenter(datacenter).and(node -> !node.equals(coordinator)))
                .toList();
        return new Need(Math.min(1, peers.size()), peers, List.of(), /* spare= */ 0);
    }

    /** Returns the needs of a level, raised by one for each pending replica that counts for it. [CASSANDRA-833] */
    private List<Need> needsWithPendingReplicas(ConsistencyLevel level, Placement placement, String datacenter) {
        return needsAtLevel(level, placement, placement.current(), datacenter).stream()
                .map(need -> need.withCount(need.count() + need.pending().size()))
                .toList();
    }

    private static int spareWithoutSpeculation(RequestType kind, boolean isCoordinatorReplica) {
        boolean isForwarded = kind == RequestType.COUNTER && !isCoordinatorReplica;
        return readsReplicas(kind) || isForwarded || kind.usesPaxos() ? 0 : ANY_NUMBER;
    }

    private static boolean readsReplicas(RequestType kind) {
        return kind == RequestType.READ || kind == RequestType.SCAN;
    }

    /**
     * Returns what a schema change needs besides a majority of the metadata log's voters. The coordinator waits for
     * every node that it has marked up, so no node is spare. TRUNCATE, which has the level ALL, also needs all nodes to
     * be up.
     */
    static Need ofSchemaChange(ObservedRequest request, RingView view) {
        var members = List.copyOf(view.ring().nodes());
        var joining = view.futureRings().keySet().stream()
                .filter(node -> !members.contains(node))
                .toList();
        int count = request.levels().contains(ConsistencyLevel.ALL) ? members.size() + joining.size() : 0;
        return new Need(count, members, joining, /* spare= */ 0);
    }

    /** Returns the need for a majority of the voters of the metadata log, of which only the given ones can vote. */
    static Need ofVoters(int voterCount, List<NodeId> ableVoters) {
        return new Need(voterCount / 2 + 1, ableVoters, List.of(), ANY_NUMBER);
    }

    /** Returns the needs of a level among the current replicas, and among the replicas after each logged change. */
    private List<Need> needsInAllRings(
            ConsistencyLevel level, Placement placement, String datacenter, Token token, boolean isRead) {
        var currentReplicas = group(members, List.of(), spare);
        var needs = new ArrayList<>(currentReplicas.needsAtLevel(level, placement, placement.current(), datacenter));

        boolean readsOneReplica = level == ConsistencyLevel.ONE || level == ConsistencyLevel.LOCAL_ONE;
        if (isRead && !readsOneReplica) {
            needs.addAll(needsOfReadRepair(level, placement, datacenter, token));
        }

        for (var ring : isRead ? placement.futureRingsForReads() : placement.futureRings()) {
            var futureReplicas = replicasAfterChange(ring.replicas(token), spare);
            if (placement.isCovered(ring, futureReplicas)) {
                continue;
            }
            for (var need : futureReplicas.needsAtLevel(level, placement, ring, datacenter)) {
                needs.add(need.withCount(Math.min(need.count(), need.nodes().size())));
            }
            // A read speculates at most once, so the limit on unresponsive replicas applies to both rings together.
            // A need for zero nodes among the replicas of both rings enforces that limit and nothing else.
            var replicasOfBothRings = group(members, futureReplicas.pending(), spare);
            for (var need : replicasOfBothRings.needsAtLevel(level, placement, ring, datacenter)) {
                needs.add(need.withCount(0));
            }
        }
        return needs;
    }

    /**
     * Returns what read repair needs during topology changes: it must write the result of a read to enough replicas of
     * each future ring to intersect every quorum of that ring.
     */
    private List<Need> needsOfReadRepair(ConsistencyLevel level, Placement placement, String datacenter, Token token) {
        var needs = new ArrayList<Need>();
        for (var ring : placement.futureRings()) {
            var futureReplicas = replicasAfterChange(ring.replicas(token), ANY_NUMBER);
            for (var need : futureReplicas.needsAtLevel(level, placement, ring, datacenter)) {
                int half = (need.nodes().size() + 1) / 2;
                needs.add(need.withCount(placement.isCovered(ring, futureReplicas) ? 0 : Math.min(need.count(), half)));
            }
        }
        return needs;
    }

    /** Returns the group of the replicas after a change, in which the new replicas are pending. */
    private Need replicasAfterChange(List<NodeId> replicas, int spareReplicas) {
        var staying = replicas.stream().filter(members::contains).toList();
        var gaining = replicas.stream().filter(node -> !members.contains(node)).toList();
        return group(staying, gaining, spareReplicas);
    }

    /** Returns a group of nodes of which none is needed yet. Needs with a count are derived from such a group. */
    private static Need group(List<NodeId> members, List<NodeId> pending, int spare) {
        return new Need(/* count= */ 0, members, pending, spare);
    }

    private Need withCount(int newCount) {
        return new Need(newCount, members, pending, spare);
    }

    /** Returns how many nodes of this group a level needs: one need, or one per datacenter for EACH_QUORUM. */
    private List<Need> needsAtLevel(
            ConsistencyLevel level, Placement placement, ReplicatedRing ring, String datacenter) {
        int factor = ring.replication().replicationFactor(ring.ring());
        var factors = ConsistencyLevel.datacenters(ring.replication());
        return switch (level) {
            case ANY, ONE -> requireAmong(1, any -> true);
            case TWO -> requireAmong(2, any -> true);
            case THREE -> requireAmong(3, any -> true);
            case ALL -> requireAmong(factor, any -> true);
            case QUORUM, SERIAL -> requireAmong(factor / 2 + 1, any -> true);
            case LOCAL_ONE -> requireAmong(1, placement.isInDatacenter(datacenter));
            case LOCAL_QUORUM, LOCAL_SERIAL ->
                requireAmong(factors.getOrDefault(datacenter, factor) / 2 + 1, placement.isInDatacenter(datacenter));
            case EACH_QUORUM ->
                factors.isEmpty()
                        ? requireAmong(factor / 2 + 1, any -> true)
                        : factors.entrySet().stream()
                                .flatMap(
                                        dcFactor -> requireAmong(
                                                dcFactor.getValue() / 2 + 1,
                                                placement.isInDatacenter(dcFactor.getKey()))
                                                .stream())
                                .toList();
        };
    }

    private List<Need> requireAmong(int required, Predicate<NodeId> isCounted) {
        return List.of(new Need(
                required,
                members.stream().filter(isCounted).sorted().toList(),
                pending.stream().filter(isCounted).toList(),
                spare));
    }

    /** Returns the members, followed by the pending replicas. */
    List<NodeId> nodes() {
        return pending.isEmpty()
                ? members
                : Stream.concat(members.stream(), pending.stream()).toList();
    }
}
