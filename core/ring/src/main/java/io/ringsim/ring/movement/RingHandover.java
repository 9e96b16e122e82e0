package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * Plans the streams by which a node joins, leaves, moves, or is replaced or removed, according to the {@code HandoverRule}.
 * Immutable.
 *
 * @param dead the member that is replaced or removed, if any
 * @param alive tests whether a node is up and has its data, which the dead node never is
 */
@API(status = API.Status.INTERNAL)
public record RingHandover(
        TokenRing before, TokenRing after, List<Keyspace> keyspaces, Optional<NodeId> dead, Predicate<NodeId> alive) {
    /** Returns the plan of a node that streams itself, because it joins, leaves, moves or replaces the dead node. */
    public MovementPlan planOf(NodeId node) {
        var movement = plan(node);
        for (var transfer : movement.transfers()) {
            if (!transfer.from().equals(node) && !transfer.to().equals(node)) {
                return Refusal.invalid(transfer.from() + " would have to stream " + transfer.range() + " of keyspace "
                        + transfer.keyspace() + " to " + transfer.to() + ", which an operation of " + node
                        + " cannot do. Stop and remove the member instead, and bootstrap a new node");
            }
        }
        var down = dead.isPresent() ? List.<NodeId>of() : List.copyOf(absentSources());
        var reason = down + " are down, and may have the only copies of writes that " + node
                + " needs. Start, replace or remove them";
        return down.isEmpty() ? movement : new Refusal(Refusal.Kind.NODE_DOWN, reason, down);
    }

    /** Returns the plan of the dead node's removal, in which each receiver fetches its ranges. */
    public RangeMovement planRemoval() {
        return plan(dead.orElseThrow());
    }

    /** Returns the replicas that are down, and whose writes a new replica needs. */
    public SortedSet<NodeId> absentSources() {
        var absent = new TreeSet<NodeId>();
        for (var keyspace : keyspaces) {
            for (var change : changesOf(keyspace)) {
                transfersOf(keyspace, change).forEach(transfer -> absent.add(transfer.from()));
            }
        }
        absent.removeIf(alive);
        return absent;
    }

    /** Returns whether the live replicas suffice to fill a range of a member that has lost its data. */
    public static boolean canRefill(
            TokenRing ring, Keyspace keyspace, TokenRange range, NodeId member, Predicate<NodeId> alive) {
        var isSource = alive.and(node -> !node.equals(member));
        var replicas = keyspace.replication().replicas(ring, range.right());
        return new RingHandover(ring, ring, List.of(keyspace), Optional.of(member), isSource)
                .transfersOf(keyspace, new ReplicaChange(range, replicas, replicas)).stream()
                        .allMatch(transfer -> isSource.test(transfer.from()));
    }

    /** Streams what the live replicas have, and reports the rest as missing. A removal skips the receivers that are down. */
    private RangeMovement plan(NodeId node) {
        var transfers = new ArrayList<Transfer>();
        var toDownNodes = new ArrayList<Transfer>();
        var withoutSource = new ArrayList<Transfer>();
        var undersourced = new ArrayList<Transfer>();
        var unreplicated = new ArrayList<Transfer>();
        Predicate<NodeId> isSkipped = receiver -> dead.isPresent() && !receiver.equals(node) && !alive.test(receiver);
        for (var keyspace : keyspaces) {
            for (var change : changesOf(keyspace)) {
                var deprived = new TreeSet<NodeId>();
                for (var transfer : transfersOf(keyspace, change)) {
                    if (!alive.test(transfer.from())) {
                        deprived.add(transfer.to());
                    } else if (!isSkipped.test(transfer.to())) {
                        transfers.add(transfer);
                    }
                }
                var lacking = change.before().stream().anyMatch(alive) ? undersourced : withoutSource;
                for (var replica : change.after()) {
                    var gap = new Transfer(keyspace.name(), change.range(), node, replica);
                    if (isSkipped.test(replica) && !change.before().contains(replica)) {
                        toDownNodes.add(gap);
                    } else if (deprived.contains(replica)) {
                        lacking.add(gap);
                    }
                }
                if (change.after().isEmpty() && dead.isEmpty()) {
                    unreplicated.add(new Transfer(keyspace.name(), change.range(), node, node));
                }
            }
        }
        var missing = new ArrayList<>(MissingData.of(toDownNodes, "it was down"));
        missing.addAll(MissingData.of(withoutSource, "no other replica was alive"));
        missing.addAll(MissingData.of(undersourced, "too few replicas were up to stream every acknowledged write"));
        missing.addAll(MissingData.of(unreplicated, "it has left, and no other node can be a replica"));
        return new RangeMovement(node, transfers, missing, List.of());
    }

    private List<ReplicaChange> changesOf(Keyspace keyspace) {
        var strategy = keyspace.replication();
        if (dead.isEmpty()) {
            return ReplicaChange.between(before, after, strategy);
        }
        // The rings do not differ if the replacement has the name of the dead node.
        return strategy.rangesOf(before, dead.get()).stream()
                .map(range -> new ReplicaChange(
                        range, strategy.replicas(before, range.right()), strategy.replicas(after, range.right())))
                .toList();
    }

    /** Applies the rule to the whole ring, and to each datacenter that has its own factor. */
    private List<Transfer> transfersOf(Keyspace keyspace, ReplicaChange change) {
        var strategy = keyspace.replication();
        return new HandoverRule(keyspace.name(), before, after, alive, node -> dead.equals(Optional.of(node)))
                .transfersOf(
                        change,
                        datacenter -> strategy.replicationFactor(datacenter) != strategy.replicationFactor(before));
    }
}
