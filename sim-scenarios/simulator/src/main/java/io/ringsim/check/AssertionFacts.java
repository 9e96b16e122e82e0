package io.ringsim.check;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts a failed assertion into a {@link Violation}. The <em>facts</em> of an assertion are the arguments of its
 * message, from which this class extracts the nodes, keys, tables and epochs. It sends no message to any node, and so
 * does not change the run.
 */
final class AssertionFacts {
    private final Set<NodeId> nodes = new LinkedHashSet<>();
    private final Set<Key> keys = new LinkedHashSet<>();
    private final Set<TableId> tables = new LinkedHashSet<>();
    private final Set<Long> epochs = new LinkedHashSet<>();

    private AssertionFacts() {}

    /**
     * Returns the violation of a failure.
     *
     * @param owner the node whose code evaluated the assertion, if any
     */
    static Violation toViolation(RingInspector ring, AssertionFailedException failure, Optional<NodeId> owner) {
        var facts = new AssertionFacts();
        owner.ifPresent(facts::add);
        facts.add(failure.facts());
        var rule = failure.assertion();
        var message = owner.map(node -> "on " + node + ", ").orElse("") + failure.details() + ". The rule is \""
                + rule.sentence() + "\" in docs/design/" + rule.page() + ".md";
        var violation = Violation.of(ViolationKind.ASSERTION_FAILED, message, List.copyOf(facts.nodes))
                .withSubject(rule.toString())
                .withKeys(facts.keys.stream().map(DataLocation::nameOf).toList())
                .withEpochs(facts.epochs.toArray(Long[]::new));
        return facts.locate(ring).map(violation::withLocation).orElse(violation);
    }

    private void add(Object fact) {
        if (fact instanceof NodeId node) {
            nodes.add(node);
        } else if (fact instanceof Key key) {
            keys.add(key);
        } else if (fact instanceof TableId table) {
            tables.add(table.withoutIncarnation());
        } else if (fact instanceof Partition partition) {
            keys.add(partition.key());
        } else if (fact instanceof PartitionId partition) {
            add(List.of(partition.table(), partition.key()));
        } else if (fact instanceof Mutation mutation) {
            mutation.updates().forEach(update -> add(List.of(update.table(), update.partition())));
        } else if (fact instanceof ClusterMetadata entry) {
            epochs.add(entry.epoch());
        } else if (fact instanceof Iterable<?> collection) {
            collection.forEach(this::add);
        }
    }

    /** Returns the location of the first key that has a history: a key of the initial rows or of a workload. */
    private Optional<DataLocation> locate(RingInspector ring) {
        var candidates = new ArrayList<>(ring.workloadTables());
        ring.design().rowTables().forEach(table -> candidates.add(table.id()));
        candidates.removeIf(table -> !tables.isEmpty() && !tables.contains(table.withoutIncarnation()));
        for (var key : keys) {
            for (var table : candidates) {
                if (ring.keys(table).contains(key)) {
                    return Optional.of(locate(ring, table, key));
                }
            }
        }
        return Optional.empty();
    }

    /** Locates a key by the ring view of the first node among the facts, or by the initial ring if there is no such view. */
    private DataLocation locate(RingInspector ring, TableId table, Key key) {
        var members = ring.design().ring();
        var replication = ring.design().replicationOf(table.keyspace());
        var state = nodes.stream().findFirst().flatMap(ring::find).flatMap(ring::peekState);
        if (state.isPresent() && state.get().knowledge().view().ring().size() > 0) {
            members = state.get().knowledge().view().ring();
            var keyspace = state.get().schema().keyspace(table.keyspace());
            replication = keyspace.map(definition -> definition.keyspace().replication())
                    .orElse(replication);
        }
        return DataLocation.of(table, key, members, replication.replicas(members, key.token()));
    }
}
