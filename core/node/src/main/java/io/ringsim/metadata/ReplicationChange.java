package io.ringsim.metadata;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A change of a keyspace's replication that has started, and has neither finished nor been taken back. Meanwhile, the
 * keyspace's definition has the new options and the old strategy. Immutable.
 *
 * @param target the keyspace with its new replication
 * @param epoch the entry that started the change
 * @param driver the node that takes the change through its steps; the same for all changes of an entry
 * @param isSwitching whether streaming has ended, so that reads need the new replicas too
 * @param missing the data that the streams did not cover
 * @param obstacle why the last attempt has failed; empty while an attempt runs
 */
public record ReplicationChange(
        Keyspace target,
        long epoch,
        NodeId driver,
        boolean isSwitching,
        List<MissingData> missing,
        Optional<Obstacle> obstacle) {
    /**
     * The reason why a change cannot continue, and the nodes that cause it.
     *
     * @param cause the name of the cause with which an operation fails on it
     */
    public record Obstacle(String cause, String reason, List<NodeId> nodes) {}

    public ReplicationChange {
        missing = List.copyOf(missing);
    }

    /**
     * Returns an entry with the requested schema, except that each keyspace with tables keeps its strategy. The entry
     * starts, continues or takes back the change of that keyspace instead.
     *
     * @param sizeOnly the keyspaces that have tables which the schema does not list
     */
    public static ClusterMetadata request(
            ClusterMetadata entry, Schema requested, List<String> sizeOnly, NodeId proposer) {
        var driver = entry.topology().replicationChanges().stream()
                .map(ReplicationChange::driver)
                .findFirst()
                .orElse(proposer);
        var changes = new ArrayList<ReplicationChange>();
        var schema = requested;
        for (var definition : requested.keyspaces()) {
            var target = definition.requested();
            var current = entry.schema()
                    .keyspace(target.name())
                    .filter(any -> hasTables(target.name(), requested, sizeOnly))
                    .map(KeyspaceDefinition::keyspace)
                    .orElse(target);
            if (!current.equals(target)) {
                changes.add(entry.topology()
                        .replicationChangeOf(target.name())
                        .filter(pending -> pending.target().equals(target))
                        .orElse(new ReplicationChange(
                                target,
                                entry.epoch() + 1,
                                driver,
                                /* isSwitching= */ false,
                                List.of(),
                                Optional.empty())));
            }
            if (!current.equals(definition.keyspace())) {
                schema = schema.withDefinition(definition.inEffect(current));
            }
        }
        return entry.with(entry.topology().withReplicationChanges(changes)).with(schema);
    }

    private static boolean hasTables(String keyspace, Schema schema, List<String> sizeOnly) {
        return !schema.tables(keyspace).isEmpty() || sizeOnly.contains(keyspace);
    }

    /** Returns why a schema must not be {@linkplain #request requested}: it alters a keyspace with tables to no replica. */
    public static Optional<String> refusal(ClusterMetadata entry, Schema requested, List<String> sizeOnly) {
        return requested.keyspaces().stream()
                .map(KeyspaceDefinition::requested)
                .filter(target -> entry.schema()
                        .keyspace(target.name())
                        .filter(before -> !before.requested().equals(target))
                        .isPresent())
                .filter(target -> hasTables(target.name(), requested, sizeOnly))
                .flatMap(target -> lackOfReplicas(target, entry.topology()).stream())
                .findFirst();
    }

    /** Returns the cause and a remedy if no member that stays in the ring would be a replica of the keyspace. */
    public static Optional<String> lackOfReplicas(Keyspace target, RingTopology topology) {
        var datacenters = topology.members()
                .filter(member -> !member.status().isBootstrapping()
                        && !member.status().isRemoval()
                        && member.status() != Status.LEAVING)
                .map(member -> member.location().datacenter())
                .distinct()
                .sorted()
                .toList();
        var strategy = target.replication();
        return datacenters.stream().anyMatch(datacenter -> strategy.replicationFactor(datacenter) > 0)
                ? Optional.empty()
                : Optional.of("keyspace " + target.name() + " would have no replicas with " + strategy.options()
                        + ", and would lose its data; give it a replication factor above 0 in one of the datacenters "
                        + datacenters + ", or drop it");
    }

    public String keyspace() {
        return target.name();
    }

    /** Returns whether both are steps of one change. */
    public boolean isSameAs(ReplicationChange other) {
        return epoch == other.epoch && target.equals(other.target);
    }

    public ReplicationChange withDriver(NodeId node) {
        return new ReplicationChange(target, epoch, node, isSwitching, missing, obstacle);
    }

    public ReplicationChange withObstacle(Optional<Obstacle> reason) {
        return new ReplicationChange(target, epoch, driver, isSwitching, missing, reason);
    }

    public ReplicationChange withSwitch(List<MissingData> notStreamed) {
        return new ReplicationChange(target, epoch, driver, /* isSwitching= */ true, notStreamed, obstacle);
    }

    /** Returns the last entry of the change, in which the keyspace has its new strategy. */
    public ClusterMetadata finish(ClusterMetadata entry) {
        var others = entry.topology().replicationChanges().stream()
                .filter(change -> !change.isSameAs(this))
                .toList();
        var definition = entry.schema().keyspace(keyspace()).orElseThrow();
        return entry.with(entry.topology().withReplicationChanges(others))
                .with(entry.schema().withDefinition(definition.inEffect(target)));
    }

    @Override
    public String toString() {
        var step = isSwitching ? "reads switch" : "streaming";
        return "keyspace " + keyspace() + " changes its replication to "
                + target.replication().name() + " " + target.replication().options() + ": "
                + obstacle.map(blocked -> "waiting, because " + blocked.reason())
                        .orElse(step);
    }
}
