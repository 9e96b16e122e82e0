package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * Adds sources to the plan of a replacement or removal, so that the new replica receives every write that a quorum
 * acknowledged.
 *
 * <p>Cassandra streams each range from one survivor. If the dead node acknowledged a write that this survivor missed, the
 * write is then on less than a quorum. This class therefore streams from half of the replicas, rounded up, which
 * intersect every quorum. It picks the nearest replicas, so that they also intersect every LOCAL_QUORUM in the
 * receiver's datacenter.
 *
 * @param ring the ring that still includes the dead node
 * @param dead the node whose data is lost
 * @param alive tests whether a node is available as a source
 */
@API(status = API.Status.INTERNAL)
public record QuorumSources(TokenRing ring, List<Keyspace> keyspaces, NodeId dead, Predicate<NodeId> alive) {
    /**
     * Returns the plan with the additional transfers. Ranges with too few live replicas are streamed from all of them,
     * and are reported as missing data. The operation decides whether it waits for more replicas instead.
     */
    public MovementPlan addTo(MovementPlan plan) {
        if (!(plan instanceof RangeMovement movement)) {
            return plan;
        }
        var transfers = new ArrayList<>(movement.transfers());
        var undersourced = new ArrayList<Transfer>();
        for (var keyspace : keyspaces) {
            for (var transfer : movement.transfers()) {
                if (!transfer.keyspace().equals(keyspace.name())) {
                    continue;
                }
                var replicas =
                        keyspace.replication().replicas(ring, transfer.range().right());
                transfers.addAll(additionalTransfers(transfer, replicas));
                if (lacksSources(replicas, keyspace.replication())) {
                    undersourced.add(transfer);
                }
            }
        }
        var missing = new ArrayList<>(movement.missing());
        missing.addAll(MissingData.of(undersourced, "too few replicas were up to stream every acknowledged write"));
        return new RangeMovement(movement.node(), transfers, missing, movement.warnings());
    }

    /** Returns the plan of a replacement for which some ranges have no live replica. */
    public MovementPlan replaceWith(NodeId replacement) {
        var transfers = new ArrayList<Transfer>();
        var lost = new ArrayList<Transfer>();
        for (var keyspace : keyspaces) {
            for (var range : keyspace.replication().rangesOf(ring, dead)) {
                var sources = nearestSources(replacement, keyspace.replication().replicas(ring, range.right()));
                var source = sources.isEmpty() ? dead : sources.get(0);
                (sources.isEmpty() ? lost : transfers).add(new Transfer(keyspace.name(), range, source, replacement));
            }
        }
        return addTo(new RangeMovement(
                replacement, transfers, MissingData.of(lost, "no other replica was alive"), List.of()));
    }

    /**
     * Returns the sources from which a member that has lost its data fetches one of its own ranges. Returns none if too
     * few replicas are available.
     */
    public List<NodeId> sourcesForOwnRange(List<NodeId> replicas, ReplicationStrategy strategy) {
        return lacksSources(replicas, strategy) ? List.of() : nearestSources(dead, replicas);
    }

    /** Returns the transfers of the same range from the nearest live replicas, other than the planned source. */
    private List<Transfer> additionalTransfers(Transfer planned, List<NodeId> replicas) {
        return nearestSources(planned.to(), replicas).stream()
                .filter(source -> !source.equals(planned.from()))
                .map(source -> new Transfer(planned.keyspace(), planned.range(), source, planned.to()))
                .toList();
    }

    private List<NodeId> nearestSources(NodeId receiver, List<NodeId> replicas) {
        var liveReplicas = replicas.stream().filter(this::isSource).toList();
        return Proximity.BY_LOCATION.sort(receiver, liveReplicas, this::location).stream()
                .limit(requiredSourceCount(replicas))
                .toList();
    }

    private boolean lacksSources(List<NodeId> replicas, ReplicationStrategy strategy) {
        return lacksSources(replicas) || lacksSources(localReplicas(replicas, strategy));
    }

    private long requiredSourceCount(List<NodeId> replicas) {
        int survivors = replicas.size() - (replicas.contains(dead) ? 1 : 0);
        return Math.min((replicas.size() + 1) / 2, survivors);
    }

    private boolean lacksSources(List<NodeId> replicas) {
        return replicas.stream().filter(this::isSource).count() < requiredSourceCount(replicas);
    }

    /** Returns the replicas that form a LOCAL_QUORUM with the dead node. */
    private List<NodeId> localReplicas(List<NodeId> replicas, ReplicationStrategy strategy) {
        var datacenter = ring.location(dead).datacenter();
        return strategy.replicationFactor(datacenter) == strategy.replicationFactor(ring)
                ? replicas
                : replicas.stream()
                        .filter(replica -> ring.location(replica).datacenter().equals(datacenter))
                        .toList();
    }

    private boolean isSource(NodeId node) {
        return !node.equals(dead) && alive.test(node);
    }

    /** Returns the location of a node. A replacement is not a member yet, so it gets the location of the dead node. */
    private Location location(NodeId node) {
        return ring.location(ring.isMember(node) ? node : dead);
    }
}
