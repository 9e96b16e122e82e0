package io.ringsim.metadata;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Status;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The part of a log entry by which a node can lose ranges: a finished or aborted topology change, or a change of
 * replication. A change of {@code gc_grace_seconds} counts too, because it outdates the copies of lost ranges. A node that has missed entries replays these, to find the ranges that it has not replicated throughout.
 * The lists are not copied, and must not be modified.
 *
 * @param seconds the time at which the entry was proposed, in seconds since the epoch
 * @param nodes the nodes whose earlier place no longer applies
 * @param states the new places of those nodes that are members afterwards
 * @param keyspaces the keyspaces whose change of replication has finished or was taken back, with the replication in effect
 * @param unstreamed the names of the keyspaces in which a node may have lost a range without streaming it
 * @param gcGraceChanges the names of the keyspaces in which {@code gc_grace_seconds} of a table has changed
 */
public record OwnershipChange(
        long epoch,
        long seconds,
        List<NodeId> nodes,
        List<Endpoint> states,
        List<Keyspace> keyspaces,
        List<String> unstreamed,
        List<String> gcGraceChanges) {

    /** Returns the change from an entry to its successor, or empty if the successor has none. */
    static Optional<OwnershipChange> between(ClusterMetadata before, ClusterMetadata after, long seconds) {
        var nodes = new ArrayList<NodeId>();
        var states = new ArrayList<Endpoint>();
        boolean hasUnstreamedArrival = false;
        var oldPlacements = new HashSet<>(before.topology().placements());
        for (var placement : after.topology().placements()) {
            if (placement.status() == Status.NORMAL && !oldPlacements.contains(placement)) {
                nodes.add(placement.node());
                states.add(placement.state());
                hasUnstreamedArrival |= before.topology().placementOf(placement.node()).stream()
                        .allMatch(RingTopology.NodePlacement::skipsStreaming);
            }
        }
        for (var placement : before.topology().placements()) {
            if (placement.status() != Status.NORMAL
                    && after.topology().placementOf(placement.node()).isEmpty()) {
                nodes.add(placement.node());
            }
        }
        for (var departure : after.topology().departures()) {
            if (departure.epoch() > before.epoch()) {
                nodes.add(departure.node());
            }
        }

        var keyspaces = new ArrayList<Keyspace>();
        var unstreamed = new ArrayList<String>();
        var gcGraceChanges = new ArrayList<String>();
        for (var keyspace : after.keyspaces()) {
            var old = before.schema()
                    .keyspace(keyspace.name())
                    .map(definition -> definition.keyspace())
                    .orElse(keyspace);
            var pending = after.topology().replicationChangeOf(keyspace.name());
            boolean hasEndedChange = before.topology()
                    .replicationChangeOf(keyspace.name())
                    .filter(change -> pending.filter(change::isSameAs).isEmpty())
                    .isPresent();
            if (!old.equals(keyspace) || hasEndedChange) {
                keyspaces.add(keyspace);
            }
            if (hasUnstreamedArrival || mayDropReplicas(old.replication(), keyspace.replication())) {
                unstreamed.add(keyspace.name());
            }
            if (changesGcGrace(before.schema(), after.schema(), keyspace.name())) {
                gcGraceChanges.add(keyspace.name());
            }
        }
        return nodes.isEmpty() && keyspaces.isEmpty() && gcGraceChanges.isEmpty()
                ? Optional.empty()
                : Optional.of(new OwnershipChange(
                        before.epoch() + 1, seconds, nodes, states, keyspaces, unstreamed, gcGraceChanges));
    }

    /** Returns the new replication of a keyspace, or empty if no change of it has ended. */
    public Optional<ReplicationStrategy> replicationOf(String keyspace) {
        return keyspaces.stream()
                .filter(altered -> altered.name().equals(keyspace))
                .map(Keyspace::replication)
                .findFirst();
    }

    private static boolean changesGcGrace(Schema before, Schema after, String keyspace) {
        return after.tables(keyspace).stream()
                .map(TableDefinition::metadata)
                .anyMatch(table -> before.table(table.id())
                        .filter(old -> !old.metadata().gcGrace().equals(table.gcGrace()))
                        .isPresent());
    }

    /** Returns false if the strategy stays and no factor falls. The options of a strategy are named after datacenters. */
    private static boolean mayDropReplicas(ReplicationStrategy old, ReplicationStrategy next) {
        return !old.name().equals(next.name())
                || old.options().keySet().stream()
                        .anyMatch(datacenter -> next.replicationFactor(datacenter) < old.replicationFactor(datacenter));
    }
}
