package io.ringsim.operation.logged;

import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.RingHandover;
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
        var awaited = new RingHandover(
                        ring, request.ringAfter(ring), knowledge.keyspaces(), request.deadNode(), this::isWithinReach)
                .absentSources();
        awaited.removeIf(this::isLost);
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        var reason = awaited + " are down, and may have the only copies of writes to the ranges of " + dead()
                + ". Start them. If they are lost too, force the "
                + (request instanceof Replace ? "replacement" : "removal")
                + ", replace or remove them, and then repair the ranges that it reports";
        return Optional.of(new Refusal(Refusal.Kind.NO_SOURCE, reason, List.copyOf(awaited)));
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

    /** Returns whether a node can stream its writes, or has already streamed them to the other replicas. */
    private boolean isWithinReach(NodeId node) {
        return (alive.test(node) && !isLost(node))
                || knowledge
                        .endingOf(node)
                        .filter(RingTopology.Ending::hasHandedOver)
                        .isPresent();
    }

    private boolean isLost(NodeId node) {
        return node.equals(dead()) || request.lost().contains(node) || knowledge.hasLostData(node);
    }

    private NodeId dead() {
        return request.deadNode().orElseThrow();
    }
}
