package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * Plans the streams and the barriers by which a keyspace changes its replication. The {@code HandoverRule} holds for the
 * whole ring, and within each datacenter. Immutable.
 *
 * <p>A replica that loses a range must take part, unless it is <em>abandoned</em>: it is down, and the new replication
 * drops its datacenter. Abandoned replicas are needed only if no other replica of their range is up.
 *
 * @param keyspace the keyspace with its old replication
 * @param alive tests whether a node is up and has its data
 */
@API(status = API.Status.INTERNAL)
public record ReplicaHandover(TokenRing ring, Keyspace keyspace, ReplicationStrategy target, Predicate<NodeId> alive) {
    /** Returns the transfers, or a rejection that names the nodes that are needed and down. */
    public MovementPlan plan(NodeId coordinator) {
        var transfers = new ArrayList<Transfer>();
        var abandoned = new ArrayList<Transfer>();
        var needed = new TreeSet<NodeId>();
        for (var change : ReplicaChange.between(ring, keyspace.replication(), target)) {
            boolean hasLiveReplica = change.before().stream().anyMatch(alive);
            for (var transfer : rule().transfersOf(change, datacenter -> true)) {
                if (!isAbandoned(transfer.from())) {
                    transfers.add(transfer);
                }
            }
            if (change.losing().stream().anyMatch(this::isAbandoned)) {
                change.after()
                        .forEach(replica ->
                                abandoned.add(new Transfer(keyspace.name(), change.range(), replica, replica)));
            }
            needed.addAll(change.gaining());
            needed.addAll(
                    hasLiveReplica || change.after().isEmpty() ? withoutAbandoned(change.losing()) : change.before());
        }
        transfers.forEach(transfer -> needed.addAll(List.of(transfer.from(), transfer.to())));
        var down = needed.stream().filter(alive.negate()).toList();
        if (!down.isEmpty()) {
            var reason = down + " must send or receive data. Start, replace or remove them, or alter the keyspace back";
            return new Refusal(Refusal.Kind.NODE_DOWN, reason, down);
        }
        var missing = MissingData.of(abandoned, "a dropped datacenter was down, and may have had more writes");
        return new RangeMovement(coordinator, transfers, missing, List.of());
    }

    /**
     * Returns the barrier after which no quorum of the old replicas, and no replica that loses a range, is unaware of an
     * epoch. Unlike in a change of the ring, a quorum of the replicas that stay need not intersect the new quorums.
     */
    public ProgressBarrier barrier() {
        var required = new TreeSet<NodeId>();
        var ifUp = new TreeSet<NodeId>();
        var groups = new LinkedHashSet<ProgressBarrier.Group>();
        for (var change : ReplicaChange.between(ring, keyspace.replication(), target)) {
            required.addAll(withoutAbandoned(change.losing()));
            ifUp.addAll(change.after());
            for (var group : rule().groupsOf(change, datacenter -> true)) {
                var replicas = withoutAbandoned(group.before());
                groups.add(new ProgressBarrier.Group(replicas, List.copyOf(replicas)));
            }
        }
        return new ProgressBarrier(required, ifUp, groups);
    }

    private HandoverRule rule() {
        return new HandoverRule(keyspace.name(), ring, ring, alive, this::isAbandoned);
    }

    private SortedSet<NodeId> withoutAbandoned(List<NodeId> nodes) {
        var remaining = new TreeSet<>(nodes);
        remaining.removeIf(this::isAbandoned);
        return remaining;
    }

    private boolean isAbandoned(NodeId node) {
        return !alive.test(node) && target.replicationFactor(ring.location(node).datacenter()) == 0;
    }
}
