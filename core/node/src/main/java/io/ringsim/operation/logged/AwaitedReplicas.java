package io.ringsim.operation.logged;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.movement.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the replicas that are down, and without which a replacement or removal would leave a new replica incomplete. Only a
 * replica that can return with its data is worth waiting for. Immutable.
 *
 * @param alive tests whether a node is up
 */
record AwaitedReplicas(Request request, RingKnowledge knowledge, Predicate<NodeId> alive) {
    /** Returns why the operation has to wait for replicas that may have the only copies of a write. */
    Optional<Refusal> sources() {
        var ring = knowledge.view().ring();
        var after = request.ringAfter(ring);
        var datacenter = ring.location(dead()).datacenter();
        var awaited = new TreeSet<NodeId>();
        for (var keyspace : knowledge.keyspaces()) {
            var strategy = keyspace.replication();
            for (var range : strategy.rangesOf(ring, dead())) {
                var replicas = strategy.replicas(ring, range.right());
                if (request instanceof Replace || !replicas.containsAll(strategy.replicas(after, range.right()))) {
                    var local = replicas.stream()
                            .filter(node -> ring.location(node).datacenter().equals(datacenter))
                            .toList();
                    awaited.addAll(absentQuorum(replicas, ConsistencyLevel.QUORUM, strategy));
                    awaited.addAll(absentQuorum(local, ConsistencyLevel.LOCAL_QUORUM, strategy));
                }
            }
        }
        return refusal(awaited);
    }

    /** Returns the nodes that are down, and gain a range of the dead node that has another replica. */
    SortedSet<NodeId> downReceivers() {
        var ring = knowledge.view().ring();
        var after = request.ringAfter(ring);
        var receivers = new TreeSet<NodeId>();
        for (var keyspace : knowledge.keyspaces()) {
            ReplicaChange.between(ring, after, keyspace.replication()).stream()
                    .filter(change -> change.before().size() > 1)
                    .forEach(change -> receivers.addAll(change.gaining()));
        }
        receivers.removeIf(alive);
        return receivers;
    }

    /** Returns the replicas whose writes are out of reach, if they can have acknowledged a write by themselves. */
    private List<NodeId> absentQuorum(List<NodeId> replicas, ConsistencyLevel level, ReplicationStrategy strategy) {
        var ring = knowledge.view().ring();
        var absent = replicas.stream()
                .filter(node -> isLost(node) || !alive.test(node))
                .filter(node -> knowledge
                        .endingOf(node)
                        .filter(RingTopology.Ending::hasHandedOver)
                        .isEmpty())
                .toList();
        int quorum = level.required(strategy, ring, ring.location(dead()).datacenter());
        return absent.size() >= quorum ? absent : List.of();
    }

    private Optional<Refusal> refusal(SortedSet<NodeId> awaited) {
        awaited.removeIf(this::isLost);
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        var reason = awaited + " are down, and may have the only copies of writes to the ranges of " + dead()
                + ". Start them. If they are lost too, force the "
                + (request instanceof Replace ? "replacement" : "removal") + ", and repair the ranges that it reports";
        return Optional.of(new Refusal(Refusal.Kind.NO_SOURCE, reason, List.copyOf(awaited)));
    }

    private boolean isLost(NodeId node) {
        return node.equals(dead()) || request.lost().contains(node) || knowledge.hasLostData(node);
    }

    private NodeId dead() {
        return request.deadNode().orElseThrow();
    }
}
