package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Plans the streams and the barriers by which a keyspace changes its replication. Afterwards, a write that one replica, a
 * quorum or all of the old replicas had is on one, a quorum or all of the new replicas. That holds for the whole ring, and
 * within each datacenter. Immutable.
 *
 * <p>A replica that loses a range must take part, unless it is <em>abandoned</em>: it is down, and the new replication
 * drops its datacenter.
 *
 * @param keyspace the keyspace with its old replication
 * @param alive tests whether a node is up and has its data
 */
@API(status = API.Status.INTERNAL)
public record ReplicaHandover(TokenRing ring, Keyspace keyspace, ReplicationStrategy target, Predicate<NodeId> alive) {
    /** Returns the transfers, or a rejection that names the nodes that are needed and down. */
    public MovementPlan plan(NodeId coordinator) {
        var transfers = new LinkedHashSet<Transfer>();
        var abandoned = new ArrayList<Transfer>();
        var needed = new TreeSet<NodeId>();
        for (var change : ReplicaChange.between(ring, keyspace.replication(), target)) {
            for (var group : groupsOf(change)) {
                transfers.addAll(transfersOf(group));
                needed.addAll(missingSources(group));
            }
            if (change.losing().stream().anyMatch(this::isAbandoned)) {
                change.after().forEach(replica -> abandoned.add(transfer(change, replica, replica)));
            }
            needed.addAll(change.gaining());
            change.losing().stream().filter(loser -> !isAbandoned(loser)).forEach(needed::add);
        }
        transfers.forEach(transfer -> needed.add(transfer.to()));
        var down = needed.stream().filter(alive.negate()).toList();
        if (!down.isEmpty()) {
            var reason = down + " must send or receive data. Start, replace or remove them, or alter the keyspace back";
            return new Refusal(Refusal.Kind.NODE_DOWN, reason, down);
        }
        var missing = MissingData.of(abandoned, "a dropped datacenter was down, and may have had more writes");
        return new RangeMovement(coordinator, List.copyOf(transfers), missing, List.of());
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
            for (var group : groupsOf(change)) {
                var replicas = withoutAbandoned(group.before());
                groups.add(new ProgressBarrier.Group(replicas, List.copyOf(replicas)));
            }
        }
        return new ProgressBarrier(required, ifUp, groups);
    }

    /** Returns the change itself, and its part in each datacenter that has other replicas before and after. */
    private List<ReplicaChange> groupsOf(ReplicaChange change) {
        var local = ring.datacenters().stream()
                .map(datacenter -> change.restrictTo(
                        node -> ring.location(node).datacenter().equals(datacenter)));
        return Stream.concat(Stream.of(change), local)
                .filter(group -> !group.before().isEmpty() && !group.after().isEmpty())
                .filter(group -> !group.losing().isEmpty() || !group.gaining().isEmpty())
                .distinct()
                .toList();
    }

    /** Pairs losing with gaining replicas, as a move does, and then serves those of either kind that remain. */
    private List<Transfer> transfersOf(ReplicaChange group) {
        var losing = group.losing();
        var gaining = group.gaining();
        if (losing.stream().anyMatch(this::isAbandoned)) {
            return fromEveryQuorum(group, group.after());
        }
        int pairs = Math.min(losing.size(), gaining.size());
        var transfers = spread(group, losing.subList(0, pairs), gaining.subList(0, pairs));
        transfers.addAll(spread(group, losing.subList(pairs, losing.size()), group.after()));
        var added = gaining.subList(pairs, gaining.size());
        boolean isOneSourceEnough =
                added.size() >= group.before().size() && group.before().stream().allMatch(alive);
        transfers.addAll(isOneSourceEnough ? spread(group, group.before(), added) : fromEveryQuorum(group, added));
        return transfers;
    }

    /**
     * Lays the sources and the receivers side by side over the same length, and connects those that overlap. Whatever share
     * of the sources has a write, at least the same share of the receivers gets it.
     */
    private List<Transfer> spread(ReplicaChange group, List<NodeId> sources, List<NodeId> receivers) {
        var transfers = new ArrayList<Transfer>();
        for (int from = 0; from < sources.size(); from++) {
            int first = from * receivers.size() / sources.size();
            for (int to = first; to * sources.size() < (from + 1) * receivers.size(); to++) {
                transfers.add(transfer(group, sources.get(from), receivers.get(to)));
            }
        }
        return transfers;
    }

    /** Gives each receiver the data of the nearest live replicas that, with its own data, intersect every old quorum. */
    private List<Transfer> fromEveryQuorum(ReplicaChange group, List<NodeId> receivers) {
        var transfers = new ArrayList<Transfer>();
        for (var receiver : receivers) {
            var others = group.before().stream()
                    .filter(alive.and(node -> !node.equals(receiver)))
                    .toList();
            Proximity.BY_LOCATION.sort(receiver, others, ring::location).stream()
                    .limit(half(group) - (group.before().contains(receiver) ? 1 : 0))
                    .forEach(source -> transfers.add(transfer(group, source, receiver)));
        }
        return transfers;
    }

    /** Returns the replicas to wait for if too few are up to intersect every quorum. Abandoned ones count only if none is up. */
    private List<NodeId> missingSources(ReplicaChange group) {
        long liveCount = group.before().stream().filter(alive).count();
        if (liveCount == 0) {
            return group.before();
        }
        return liveCount < half(group) ? List.copyOf(withoutAbandoned(group.before())) : List.of();
    }

    private static int half(ReplicaChange group) {
        return (group.before().size() + 1) / 2;
    }

    private SortedSet<NodeId> withoutAbandoned(List<NodeId> nodes) {
        var remaining = new TreeSet<>(nodes);
        remaining.removeIf(this::isAbandoned);
        return remaining;
    }

    private boolean isAbandoned(NodeId node) {
        return !alive.test(node) && target.replicationFactor(ring.location(node).datacenter()) == 0;
    }

    private Transfer transfer(ReplicaChange change, NodeId from, NodeId to) {
        return new Transfer(keyspace.name(), change.range(), from, to);
    }
}
