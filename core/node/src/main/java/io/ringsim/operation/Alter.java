package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Arguments;
import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.CustomStrategy;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request to change the replication factor of keyspaces, like {@code ALTER KEYSPACE}. The operation completes
 * once the new replicas have their data. A scenario of a Cassandra profile streams nothing, so each node needs a repair
 * afterwards. Immutable.
 *
 * @param node the node that makes the schema change
 * @param keyspace the keyspace to change, or empty for all keyspaces except the unaltered system keyspaces
 * @param replicas the new replication factor
 * @param datacenter the datacenter whose replication factor changes, or empty for all datacenters. Naming one
 *     converts a system keyspace from SimpleStrategy to NetworkTopologyStrategy.
 */
@API(status = API.Status.EXPERIMENTAL)
public record Alter(NodeId node, Optional<String> keyspace, int replicas, Optional<String> datacenter)
        implements Request {
    private static final String FACTOR = "replication_factor";

    /** The time allowed for the schema change to propagate. Until then, some nodes reject data sent to new replicas. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(2);

    static final RequestForm FORM = RequestForm.of(
            OperationKind.ALTER,
            "Changes the replication factor of a keyspace, and streams to the new replicas. A Cassandra profile needs a repair instead.",
            List.of(
                    Field.required(FACTOR, Kind.COUNT, "the new replication factor", "2"),
                    Field.optional("keyspace", Kind.KEYSPACE, "change only this keyspace", "shop"),
                    Field.optional(
                            "dc", Kind.DATACENTER, "change the replication factor only in this datacenter", "dc1")),
            Alter::read);

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Alter {}

    /** {@return a request that the named node sets the replication factor of all keyspaces, in all datacenters} */
    public static Alter of(String node, int replicationFactor) {
        return new Alter(new NodeId(node), Optional.empty(), replicationFactor, Optional.empty());
    }

    /** {@return a copy that changes only this keyspace} */
    public Alter withKeyspace(String name) {
        return new Alter(node, Optional.of(name), replicas, datacenter);
    }

    /** {@return a copy that changes the replication factor only in this datacenter} */
    public Alter withDatacenter(String name) {
        return new Alter(node, keyspace, replicas, Optional.of(name));
    }

    /** {@return the request that a node reports with its streams for a keyspace, whichever request began the change} */
    @API(status = API.Status.INTERNAL)
    public static Alter streamsOf(NodeId driver, String keyspace) {
        return new Alter(driver, Optional.of(keyspace), /* replicas= */ 0, Optional.empty());
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public boolean ownsStreamsOf(Request reported) {
        return reported instanceof Alter other && (keyspace.isEmpty() || keyspace.equals(other.keyspace));
    }

    private static Request read(Arguments values) {
        return new Alter(values.node(), values.text("keyspace"), values.count(FACTOR), values.text("dc"));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.ALTER;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(
                Map.entry(FACTOR, Integer.toString(replicas)),
                Map.entry("dc", datacenter.orElse("")),
                Map.entry("keyspace", keyspace.orElse("")));
    }

    /** Returns the transfers that later repairs need in order to populate the new replicas. */
    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        if (replicas < 0) {
            return Refusal.invalid("the replication factor must not be negative, but is " + replicas);
        }
        var changed = new ArrayList<Keyspace>();
        for (var target : selectKeyspaces(keyspaces, choice.rules())) {
            var next = alteredReplication(target, choice.rules());
            if (next.isEmpty()) {
                return Refusal.invalid("cannot set this replication factor for keyspace " + target.name()
                        + ": its replication is " + target.replication().name() + " "
                        + target.replication().options());
            }
            if (next.get().replicationFactor() == 0) {
                return Refusal.invalid("keyspace " + target.name()
                        + " would have no replicas; use 0 only for one of several datacenters");
            }
            changed.add(new Keyspace(target.name(), next.get()));
        }
        return RangeMovement.replicate(view, node, selectKeyspaces(keyspaces, choice.rules()), changed, choice);
    }

    /**
     * {@return the keyspaces after this change, in the same order} A system keyspace is appended when it is first altered.
     *
     * @param rules the rules that define the system keyspaces
     */
    @API(status = API.Status.INTERNAL)
    public List<Keyspace> applyTo(List<Keyspace> keyspaces, TopologyRules rules) {
        var byName = new LinkedHashMap<String, Keyspace>();
        keyspaces.forEach(existing -> byName.put(existing.name(), existing));
        for (var target : selectKeyspaces(keyspaces, rules)) {
            alteredReplication(target, rules)
                    .ifPresent(next -> byName.put(target.name(), new Keyspace(target.name(), next)));
        }
        return List.copyOf(byName.values());
    }

    /** Returns the keyspaces that this request alters. A system keyspace that was never altered is included only if it is named. */
    private List<Keyspace> selectKeyspaces(List<Keyspace> keyspaces, TopologyRules rules) {
        if (keyspace.isEmpty()) {
            return keyspaces;
        }
        return Stream.concat(keyspaces.stream(), rules.unalteredSystemKeyspaces(keyspaces).stream())
                .filter(candidate -> candidate.name().equals(keyspace.get()))
                .toList();
    }

    /** Returns the strategy with the new replication factor, or empty if the strategy has no matching option. */
    private Optional<ReplicationStrategy> alteredReplication(Keyspace current, TopologyRules rules) {
        var strategy = current.replication();
        var options = new TreeMap<>(strategy.options());
        var factor = Integer.toString(replicas);
        boolean hasSingleFactor = options.containsKey(FACTOR);
        if (hasSingleFactor && datacenter.isEmpty()) {
            options.put(FACTOR, factor);
            return Optional.of(ReplicationStrategy.of(strategy.name(), options));
        }
        // Naming a datacenter converts a system keyspace from SimpleStrategy to NetworkTopologyStrategy.
        if (hasSingleFactor
                && rules.systemKeyspaces().stream()
                        .anyMatch(system -> system.name().equals(current.name()))) {
            options.clear();
            options.put(datacenter.orElseThrow(), factor);
            return Optional.of(ReplicationStrategy.of("NetworkTopologyStrategy", options));
        }
        boolean hasFactorPerDatacenter =
                !options.isEmpty() && !hasSingleFactor && !(strategy instanceof CustomStrategy);
        if (!hasFactorPerDatacenter) {
            return Optional.empty();
        }

        if (datacenter.isEmpty()) {
            options.replaceAll((option, before) -> factor);
        } else {
            options.put(datacenter.get(), factor);
            if (replicas == 0 && options.size() > 1) {
                options.remove(datacenter.get());
            }
        }
        return Optional.of(ReplicationStrategy.of(strategy.name(), options));
    }

    /** {@return the schema after this change} */
    @API(status = API.Status.INTERNAL)
    public Schema applyTo(Schema schema, TopologyRules rules) {
        var defined =
                schema.keyspaces().stream().map(KeyspaceDefinition::requested).toList();
        var next = schema;
        for (var altered : selectKeyspaces(applyTo(defined, rules), rules)) {
            next = next.withDefinition(schema.keyspaces().stream()
                    .filter(candidate -> candidate.keyspace().name().equals(altered.name()))
                    .findFirst()
                    .map(definition -> definition.withReplication(altered.replication()))
                    .orElseGet(() -> KeyspaceDefinition.of(altered)));
        }
        return next;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return PROPAGATION_DELAY;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of(
                "no data is streamed: run repair on each node afterwards, or cleanup if the replication factor was lowered");
    }
}
