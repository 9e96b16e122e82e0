package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.LocalStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas of a key, and the responses that a level needs from them, for assertions. They are computed from the ring
 * alone, and must share no code with the plans of the requests.
 */
record ExpectedReplicas(Coordinator.RingSnapshot ring, TableId table, Key key) {
    /**
     * The level that a request has promised to its client. An internal request promises {@link #NONE}.
     *
     * @param datacenter the coordinator's datacenter
     */
    record Level(ConsistencyLevel consistency, String datacenter) {
        static final Level NONE = new Level(ConsistencyLevel.ANY, "");
    }

    static ExpectedReplicas of(Coordinator.RingSnapshot ring, Mutation write) {
        return new ExpectedReplicas(ring, write.updates().get(0).table(), write.key());
    }

    /** Returns a strategy without replicas if the ring does not know the keyspace, so that nothing is expected. */
    private ReplicationStrategy replication() {
        for (var keyspace : ring.keyspaces()) {
            if (keyspace.name().equals(table.keyspace())) {
                return keyspace.replication();
            }
        }
        return new LocalStrategy();
    }

    List<NodeId> current() {
        return replication().replicas(ring.view().ring(), key.token());
    }

    /** Returns the current replicas, and those after each logged change in progress. */
    Set<NodeId> all() {
        var replicas = new TreeSet<>(current());
        rings(false).forEach(members -> replicas.addAll(replication().replicas(members, key.token())));
        return replicas;
    }

    /** Returns the current ring, and the result of each logged change in progress that concerns the request. */
    private List<TokenRing> rings(boolean isRead) {
        var rings = new ArrayList<>(List.of(ring.view().ring()));
        ring.view().futureRings().forEach((node, members) -> {
            var placement = ring.placementOf(node);
            if (placement.isPresent() && (!isRead || placement.get().isSwitching())) {
                rings.add(members);
            }
        });
        return rings;
    }

    /**
     * Asserts that the responders meet a level in each ring.
     *
     * @param knownEpoch the node's epoch when the last response arrived
     */
    void require(Assertion rule, Level level, boolean isRead, long knownEpoch, Collection<NodeId> responders) {
        if (level.equals(Level.NONE)) {
            return;
        }
        Assertion.REQUEST_CHECKS_EPOCH.require(
                ring.epoch() >= knownEpoch, "a request for %s of %s missed epoch %s", key, table, knownEpoch);
        var datacenters = ConsistencyLevel.datacenters(replication()).keySet();
        if (level.consistency() != ConsistencyLevel.EACH_QUORUM || datacenters.isEmpty()) {
            datacenters = new TreeSet<>(List.of(level.consistency().isLocal() ? level.datacenter() : ""));
        }
        for (var members : rings(isRead)) {
            for (var datacenter : datacenters) {
                var group = new ArrayList<>(replication().replicas(members, key.token()));
                group.removeIf(node -> !datacenter.isEmpty()
                        && !members.location(node).datacenter().equals(datacenter));
                // A change that only removes replicas adds no requirement.
                boolean isExempt =
                        !members.equals(ring.view().ring()) && current().containsAll(group);
                var silent = new ArrayList<>(group);
                silent.removeAll(responders);
                boolean isMet = silent.size() <= tolerated(level.consistency(), group.size());
                rule.require(
                        isMet || isExempt, "%s of %s lacks the responses of %s among %s", key, table, silent, group);
            }
        }
    }

    /** Returns how many of the replicas need not respond. */
    private static int tolerated(ConsistencyLevel level, int replicas) {
        return Math.max(
                0,
                switch (level) {
                    case ANY -> replicas;
                    case ONE, LOCAL_ONE -> replicas - 1;
                    case TWO -> replicas - 2;
                    case THREE -> replicas - 3;
                    case QUORUM, LOCAL_QUORUM, EACH_QUORUM, SERIAL, LOCAL_SERIAL -> (replicas - 1) / 2;
                    case ALL -> 0;
                });
    }
}
