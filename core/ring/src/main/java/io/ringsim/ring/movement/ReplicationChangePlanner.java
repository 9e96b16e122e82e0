package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.util.ArrayList;
import java.util.List;

/** Plans the transfers to the nodes that become replicas when the replication of a keyspace changes. */
final class ReplicationChangePlanner {
    private ReplicationChangePlanner() {}

    static MovementPlan plan(
            RingView view, NodeId coordinator, List<Keyspace> before, List<Keyspace> after, SourceChoice choice) {
        var plans = new ArrayList<MovementPlan>();
        for (int i = 0; i < before.size(); i++) {
            plans.add(plan(view, coordinator, before.get(i), after.get(i), choice));
        }
        return RangeMovement.combine(coordinator, plans);
    }

    private static RangeMovement plan(
            RingView view, NodeId coordinator, Keyspace before, Keyspace after, SourceChoice choice) {
        var ring = view.ring();
        var transfers = new ArrayList<Transfer>();
        var lost = new ArrayList<Transfer>();
        for (var range : ring.ranges()) {
            var oldReplicas = before.replication().replicas(ring, range.right());
            var gaining = new ArrayList<>(after.replication().replicas(ring, range.right()));
            gaining.removeAll(oldReplicas);
            for (var node : gaining) {
                var alive = oldReplicas.stream().filter(choice.alive()).toList();
                var sources = choice.proximity().sort(node, alive, ring::location);
                if (sources.isEmpty()) {
                    // There is no sender. MissingData reads only the receiver, so the receiver fills both ends.
                    lost.add(new Transfer(before.name(), range, node, node));
                } else {
                    transfers.add(new Transfer(before.name(), range, sources.get(0), node));
                }
            }
        }

        int factor = after.replication().replicationFactor(ring);
        int nodeCount = ring.nodes().size();
        List<MovementWarning> warnings = factor <= nodeCount
                ? List.of()
                : List.of(new MovementWarning.Other("Your replication factor " + factor + " for keyspace "
                        + after.name() + " is higher than the number of nodes " + nodeCount));
        return new RangeMovement(coordinator, transfers, MissingData.of(lost, "no other replica was alive"), warnings)
                .withDownReceiverWarnings(choice.alive());
    }
}
