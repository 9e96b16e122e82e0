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
            var holders = before.replication().replicas(ring, range.right());
            var gaining = new ArrayList<>(after.replication().replicas(ring, range.right()));
            gaining.removeAll(holders);
            for (var node : gaining) {
                var alive = holders.stream().filter(choice.alive()).toList();
                var sources = choice.proximity().sorted(node, alive, ring::location);
                var from = sources.isEmpty() ? node : sources.get(0);
                (sources.isEmpty() ? lost : transfers).add(new Transfer(before.name(), range, from, node));
            }
        }
        int wanted = after.replication().replicationFactor(ring);
        int nodes = ring.nodes().size();
        List<MovementWarning> warnings = wanted <= nodes
                ? List.of()
                : List.of(new MovementWarning.Other("Your replication factor " + wanted + " for keyspace "
                        + after.name() + " is higher than the number of nodes " + nodes));
        return new RangeMovement(coordinator, transfers, MissingData.of(lost, "no other replica was alive"), warnings)
                .withDownReceiverWarnings(choice.alive());
    }
}
