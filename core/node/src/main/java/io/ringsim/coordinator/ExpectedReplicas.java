package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.LocalStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.ReplicationStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas of a key and the responses that a consistency level needs from them, as assertions expect them. Both are
 * computed from the ring alone. This class must share no code with the request plans, because it checks those plans.
 */
record ExpectedReplicas(RingSnapshot ring, TableId table, Key key) {
    private static final String ALL_DATACENTERS = "";

    /**
     * The level that a request has promised to its client. An internal request promises {@link #NONE}.
     *
     * @param datacenter the coordinator's datacenter
     */
    record Level(ConsistencyLevel consistency, String datacenter) {
        static final Level NONE = new Level(ConsistencyLevel.ANY, ALL_DATACENTERS);
    }

    /** The kind of a request, which determines the topology changes that concern it. */
    enum Access {
        /** A read is affected by a topology change once the streaming for the change has ended. */
        READ,
        /** A write is affected by a topology change from the start of the change. */
        WRITE
    }

    static ExpectedReplicas of(RingSnapshot ring, Mutation write) {
        return new ExpectedReplicas(ring, write.updates().get(0).table(), write.key());
    }

    /**
     * Returns the keyspace's replication strategy. For an unknown keyspace, returns a strategy without replicas, so
     * that the assertions expect no responses.
     */
    private ReplicationStrategy replication() {
        for (var keyspace : ring.keyspaces()) {
            if (keyspace.name().equals(table.keyspace())) {
                return keyspace.replication();
            }
        }
        return new LocalStrategy();
    }

    List<NodeId> currentReplicas() {
        return replication().replicas(ring.view().ring(), key.token());
    }

    /**
     * Returns the current replicas, plus the replicas after each topology change that the metadata log has in progress.
     */
    Set<NodeId> allReplicas() {
        var replicas = new TreeSet<>(currentReplicas());
        rings(Access.WRITE).forEach(members -> replicas.addAll(members.replicas(key.token())));
        return replicas;
    }

    /**
     * Returns the current ring, plus the ring after each topology change in progress that affects this kind of request.
     */
    private List<ReplicatedRing> rings(Access access) {
        var rings = new ArrayList<ReplicatedRing>(1);
        rings.add(new ReplicatedRing(ring.view().ring(), replication()));
        ring.replicationChangeOf(table.keyspace())
                .filter(change -> access == Access.WRITE || change.isSwitching())
                .ifPresent(change -> rings.add(
                        new ReplicatedRing(ring.view().ring(), change.target().replication())));
        for (var change : ring.view().futureRings().entrySet()) {
            var placement = ring.placementOf(change.getKey());
            boolean concernsRequest = placement.isPresent()
                    && (access == Access.WRITE || placement.get().isSwitching());
            if (concernsRequest) {
                rings.add(new ReplicatedRing(change.getValue(), replication()));
            }
        }
        return rings;
    }

    /**
     * Asserts that the responders meet a level in each ring.
     *
     * @param knownEpoch the node's epoch when the last response arrived
     */
    void require(Assertion rule, Level level, Access access, long knownEpoch, Collection<NodeId> responders) {
        if (level.equals(Level.NONE)) {
            return;
        }
        Assertion.REQUEST_CHECKS_EPOCH.require(
                ring.epoch() >= knownEpoch, "a request for %s of %s missed epoch %s", key, table, knownEpoch);
        for (var members : rings(access)) {
            Collection<String> datacenters = level.consistency() == ConsistencyLevel.EACH_QUORUM
                    ? ConsistencyLevel.datacenters(members.replication()).keySet()
                    : List.of();
            if (datacenters.isEmpty()) {
                datacenters = List.of(level.consistency().isLocal() ? level.datacenter() : ALL_DATACENTERS);
            }
            for (var datacenter : datacenters) {
                requireInGroup(rule, level.consistency(), members, datacenter, responders);
            }
        }
    }

    /**
     * Asserts the level among the replicas of a ring that are in the given datacenter, or in {@link #ALL_DATACENTERS}.
     */
    private void requireInGroup(
            Assertion rule,
            ConsistencyLevel level,
            ReplicatedRing members,
            String datacenter,
            Collection<NodeId> responders) {
        var group = new ArrayList<>(members.replicas(key.token()));
        if (!datacenter.equals(ALL_DATACENTERS)) {
            group.removeIf(node -> !members.ring().location(node).datacenter().equals(datacenter));
        }
        // A change of the ring that only removes replicas adds no requirement.
        boolean isExempt =
                !members.ring().equals(ring.view().ring()) && currentReplicas().containsAll(group);

        var unresponsive = new ArrayList<>(group);
        unresponsive.removeAll(responders);
        boolean isMet = unresponsive.size() <= allowedNonResponders(level, group.size());
        rule.require(isMet || isExempt, "%s of %s lacks the responses of %s among %s", key, table, unresponsive, group);
    }

    /** Returns how many of the replicas need not respond. */
    private static int allowedNonResponders(ConsistencyLevel level, int replicas) {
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
