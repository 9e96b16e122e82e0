package io.ringsim.check.availability;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.metadata.RingTopology;
import io.ringsim.ring.NodeId;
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
 * A number of healthy nodes that a request needs from a group. The rules restate Cassandra's
 * {@code ConsistencyLevel.blockFor}, and share no code with the plans of the coordinator. If the ring comes from the
 * metadata log, a request needs its level among the current replicas, and among the replicas after each change.
 *
 * @param members the current replicas, or the candidates for a batchlog entry
 * @param pending the pending replicas
 * @param spare how many nodes of the group may be unresponsive while the coordinator considers them up. A write goes to
 *     all replicas, but a read waits for those that the coordinator chose, and asks one more if it speculates.
 */
record Need(int count, List<NodeId> members, List<NodeId> pending, int spare) {
    private static final int ANY_NUMBER = Integer.MAX_VALUE;

    /**
     * A coordinator's view of the ring.
     *
     * @param after the ring after the pending changes; empty unless the order of their completion is irrelevant
     * @param logged the places that the metadata log has recorded
     */
    record Placement(
            RingView view,
            Optional<TokenRing> after,
            ReplicationStrategy replication,
            List<RingTopology.NodePlacement> logged) {
        List<NodeId> natural(Token token) {
            return replication.replicas(view.ring(), token);
        }

        private List<NodeId> pending(Token token) {
            var targets = new ArrayList<>(after.map(ring -> replication.replicas(ring, token))
                    .orElseGet(() -> view.writeTargets(replication, token)));
            targets.removeAll(natural(token));
            return targets;
        }

        /** Returns the ring after each logged change that counts for a request. It counts for reads once its data has moved. */
        private List<TokenRing> futureRings(boolean isRead) {
            return logged.stream()
                    .filter(change -> !isRead || change.isSwitching())
                    .flatMap(change -> Stream.ofNullable(view.futureRings().get(change.node())))
                    .toList();
        }

        private Predicate<NodeId> inDatacenter(String datacenter) {
            return node -> view.location(node).datacenter().equals(datacenter);
        }
    }

    /** Returns the distinct needs of a request, all of which must be met. */
    static List<Need> of(
            ObservedRequest call, Placement placement, NodeId coordinator, String datacenter, boolean speculates) {
        var needs = new ArrayList<Need>();
        boolean isRead = readsReplicas(call.kind());
        var tokens = new TreeSet<>(call.tokens(placement.view().ring()));
        placement.view().futureRings().values().forEach(future -> tokens.addAll(call.tokens(future)));

        for (var token : tokens) {
            var natural = placement.natural(token);
            int spare = speculates ? 1 : spareWithoutSpeculation(call.kind(), natural.contains(coordinator));
            var replicas = new Need(0, natural, isRead ? List.of() : placement.pending(token), spare);
            for (var level : call.levels()) {
                if (level == ConsistencyLevel.ANY) {
                    needs.add(replicas.withCount(1));
                } else if (!placement.futureRings(false).isEmpty()) {
                    needs.addAll(replicas.inAllRings(level, placement, datacenter, token, isRead));
                } else {
                    needs.addAll(replicas.withPendingReplicas(level, placement, datacenter));
                }
            }
        }
        if (call.kind() == RequestType.BATCH) {
            needs.add(ofBatchlog(placement, coordinator, datacenter));
        }
        return needs.stream().distinct().toList();
    }

    /** The coordinator waits for up to two random peers that it has marked up. Without peers, it stores the entry itself. */
    private static Need ofBatchlog(Placement placement, NodeId coordinator, String datacenter) {
        var peers = placement.view().ring().nodes().stream()
                .filter(placement.inDatacenter(datacenter).and(node -> !node.equals(coordinator)))
                .toList();
        return new Need(Math.min(1, peers.size()), peers, List.of(), 0);
    }

    /** Each pending replica that counts for the level raises the need by one. [CASSANDRA-833] */
    private List<Need> withPendingReplicas(ConsistencyLevel level, Placement placement, String datacenter) {
        return atLevel(level, placement, placement.view().ring(), datacenter).stream()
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
     * Returns what a schema change needs besides its votes. Its response waits for each node that is marked up, and
     * TRUNCATE, which has the level ALL, is rejected if any node is down.
     */
    static Need ofSchemaChange(ObservedRequest call, RingView view) {
        var members = List.copyOf(view.ring().nodes());
        var joining = view.futureRings().keySet().stream()
                .filter(node -> !members.contains(node))
                .toList();
        int count = call.levels().contains(ConsistencyLevel.ALL) ? members.size() + joining.size() : 0;
        return new Need(count, members, joining, 0);
    }

    /** Returns the need for a majority of the voters of the metadata log, of which only the given ones can vote. */
    static Need ofVoters(int voters, List<NodeId> ableVoters) {
        return new Need(voters / 2 + 1, ableVoters, List.of(), ANY_NUMBER);
    }

    private List<Need> inAllRings(
            ConsistencyLevel level, Placement placement, String datacenter, Token token, boolean isRead) {
        var current = new Need(0, members, List.of(), spare);
        var needs = new ArrayList<>(
                current.atLevel(level, placement, placement.view().ring(), datacenter));
        if (isRead && level != ConsistencyLevel.ONE && level != ConsistencyLevel.LOCAL_ONE) {
            needs.addAll(forReadRepair(level, placement, datacenter, token));
        }
        for (var ring : placement.futureRings(isRead)) {
            var replicas = placement.replication().replicas(ring, token);
            var staying = replicas.stream().filter(members::contains).toList();
            var gaining =
                    replicas.stream().filter(node -> !members.contains(node)).toList();
            if (!gaining.isEmpty()) {
                new Need(0, staying, gaining, spare)
                        .atLevel(level, placement, ring, datacenter)
                        .forEach(need -> needs.add(need.withCount(
                                Math.min(need.count(), need.nodes().size()))));
                // A read has one spare replica for both rings.
                new Need(0, members, gaining, spare)
                        .atLevel(level, placement, ring, datacenter)
                        .forEach(need -> needs.add(need.withCount(0)));
            }
        }
        return needs;
    }

    /** The result of a read must reach enough replicas of each pending ring to intersect its quorums. */
    private List<Need> forReadRepair(ConsistencyLevel level, Placement placement, String datacenter, Token token) {
        var needs = new ArrayList<Need>();
        for (var ring : placement.futureRings(false)) {
            var replicas = placement.replication().replicas(ring, token);
            var staying = replicas.stream().filter(members::contains).toList();
            var gaining =
                    replicas.stream().filter(node -> !members.contains(node)).toList();
            for (var need : new Need(0, staying, gaining, ANY_NUMBER).atLevel(level, placement, ring, datacenter)) {
                needs.add(need.withCount(
                        gaining.isEmpty()
                                ? 0
                                : Math.min(need.count(), (need.nodes().size() + 1) / 2)));
            }
        }
        return needs;
    }

    private Need withCount(int other) {
        return new Need(other, members, pending, spare);
    }

    private List<Need> atLevel(ConsistencyLevel level, Placement placement, TokenRing ring, String datacenter) {
        int factor = placement.replication().replicationFactor(ring);
        var factors = ConsistencyLevel.datacenters(placement.replication());
        return switch (level) {
            case ANY, ONE -> among(1, any -> true);
            case TWO -> among(2, any -> true);
            case THREE -> among(3, any -> true);
            case ALL -> among(factor, any -> true);
            case QUORUM, SERIAL -> among(factor / 2 + 1, any -> true);
            case LOCAL_ONE -> among(1, placement.inDatacenter(datacenter));
            case LOCAL_QUORUM, LOCAL_SERIAL ->
                among(factors.getOrDefault(datacenter, factor) / 2 + 1, placement.inDatacenter(datacenter));
            case EACH_QUORUM ->
                factors.isEmpty()
                        ? among(factor / 2 + 1, any -> true)
                        : factors.entrySet().stream()
                                .flatMap(dcFactor ->
                                        among(dcFactor.getValue() / 2 + 1, placement.inDatacenter(dcFactor.getKey()))
                                                .stream())
                                .toList();
        };
    }

    private List<Need> among(int required, Predicate<NodeId> counts) {
        return List.of(new Need(
                required,
                members.stream().filter(counts).sorted().toList(),
                pending.stream().filter(counts).toList(),
                spare));
    }

    /** Returns the members, followed by the pending replicas. */
    List<NodeId> nodes() {
        return pending.isEmpty()
                ? members
                : Stream.concat(members.stream(), pending.stream()).toList();
    }
}
