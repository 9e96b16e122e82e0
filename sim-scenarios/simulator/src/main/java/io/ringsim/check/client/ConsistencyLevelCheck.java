package io.ringsim.check.client;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Key;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.Attempt.Found;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that a successful request had responses from as many replicas as its consistency level requires, using
 * {@link NaiveReplicas} as the reference. A write needs that many of the current replicas, and also of the replicas
 * after a pending topology change.
 */
final class ConsistencyLevelCheck {
    /** The largest ring that is checked. The naive computation is too slow for more tokens. */
    public static final int TOKENS_MAX = 1_024;

    /** The maximum number of cached views and rings, which suffices for all coordinators of a ring with vnodes. */
    private static final int CACHED_MAX = 256;

    /** The placement in one ring, with the replicas of the keys that were requested so far. */
    private record Placement(NaiveReplicas naive, Map<Key, List<NodeId>> replicas) {}

    private final ReplicationStrategy replication;
    private final Function<RingView, Collection<TokenRing>> futureRings;
    private final IdentityHashMap<RingView, Collection<TokenRing>> ringsAfter = new IdentityHashMap<>();
    private final IdentityHashMap<TokenRing, Placement> placements = new IdentityHashMap<>();

    /**
     * Creates the check.
     *
     * @param futureRings returns the rings in which a write needs its level, besides the current one
     */
    ConsistencyLevelCheck(ReplicationStrategy replication, Function<RingView, Collection<TokenRing>> futureRings) {
        this.futureRings = futureRings;
        this.replication = replication;
    }

    /** Checks a successful attempt against its coordinator's ring view, and returns the violation, if any. */
    Optional<Violation> check(Attempt attempt, Key key, RingView view) {
        if (view.ring().size() > TOKENS_MAX) {
            return Optional.empty();
        }
        if (ringsAfter.size() + placements.size() > CACHED_MAX) {
            ringsAfter.clear();
            placements.clear();
        }

        if (attempt.result() instanceof Found) {
            return checkInCurrentRing(attempt, key, view);
        }
        if (attempt.result() instanceof Acknowledged) {
            return checkInCurrentRing(attempt, key, view).or(() -> checkInFutureRings(attempt, key, view));
        }
        return Optional.empty();
    }

    private Optional<Violation> checkInCurrentRing(Attempt attempt, Key key, RingView view) {
        return checkInRing(attempt, key, view.ring(), /* isFutureRing= */ false);
    }

    /**
     * Checks a write against the ring after each pending topology change. A change that reduces the key's replicas is
     * skipped: later reads contact a larger fraction of the remaining replicas, so fewer of them need the write.
     */
    private Optional<Violation> checkInFutureRings(Attempt write, Key key, RingView view) {
        return ringsAfter.computeIfAbsent(view, futureRings).stream()
                .filter(futureRing -> replicaCount(futureRing, key) >= replicaCount(view.ring(), key))
                .flatMap(futureRing -> checkInRing(write, key, futureRing, /* isFutureRing= */ true).stream())
                .findFirst();
    }

    private Optional<Violation> checkInRing(Attempt attempt, Key key, TokenRing ring, boolean isFutureRing) {
        for (var replicas : replicaGroups(attempt, ring, replicas(ring, key))) {
            int required = requiredResponses(attempt.request().level(), replicas.size());
            if (attempt.replicas().stream().filter(replicas::contains).count() < required) {
                var name = DataLocation.nameOf(key);
                var message = AnomalyMessages.describeTooFewReplicas(attempt, name, replicas, required, isFutureRing);
                var violation = Violation.of(ViolationKind.TOO_FEW_REPLICAS, message, attempt.coordinator())
                        .withRequests(List.of(attempt.ref()));
                return Optional.of(violation);
            }
        }
        return Optional.empty();
    }

    /** Returns the number of replicas that a key has in a ring. */
    private int replicaCount(TokenRing ring, Key key) {
        return replicas(ring, key).size();
    }

    /** Returns the groups of replicas that must each meet the level: one per datacenter for datacenter-aware levels. */
    private List<List<NodeId>> replicaGroups(Attempt attempt, TokenRing ring, List<NodeId> replicas) {
        boolean countsDatacenters = replication instanceof NetworkTopologyStrategy;
        return switch (attempt.request().level()) {
            case ONE, TWO, THREE, QUORUM, ALL -> List.of(replicas);
            case LOCAL_ONE, LOCAL_QUORUM ->
                countsDatacenters ? List.of(replicasIn(attempt.datacenter(), ring, replicas)) : List.of();
            case EACH_QUORUM ->
                countsDatacenters
                        ? ring.datacenters().stream()
                                .map(datacenter -> replicasIn(datacenter, ring, replicas))
                                .filter(localReplicas -> !localReplicas.isEmpty())
                                .toList()
                        : List.of(replicas);
            case ANY, SERIAL, LOCAL_SERIAL -> List.of();
        };
    }

    private static List<NodeId> replicasIn(String datacenter, TokenRing ring, List<NodeId> replicas) {
        return replicas.stream()
                .filter(replica -> ring.location(replica).datacenter().equals(datacenter))
                .toList();
    }

    private static int requiredResponses(ConsistencyLevel level, int replicaCount) {
        return switch (level) {
            case ONE, LOCAL_ONE -> Math.min(1, replicaCount);
            case TWO -> Math.min(2, replicaCount);
            case THREE -> Math.min(3, replicaCount);
            case ALL -> replicaCount;
            default -> replicaCount / 2 + 1;
        };
    }

    private List<NodeId> replicas(TokenRing ring, Key key) {
        var placement =
                placements.computeIfAbsent(ring, any -> new Placement(NaiveReplicas.forRing(ring), new HashMap<>()));
        return placement
                .replicas()
                .computeIfAbsent(key, any -> placement.naive().replicas(replication, key.token()));
    }
}
