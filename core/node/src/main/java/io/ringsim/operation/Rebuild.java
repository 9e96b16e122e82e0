package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request for a member to stream all of its ranges from other replicas, like {@code nodetool rebuild}. Use it after
 * adding a datacenter to a keyspace's replication, or after raising the replication factor. Immutable.
 *
 * @param fromDatacenter the datacenter to stream from, or empty for any datacenter
 * @param keyspace the keyspace to rebuild, or empty for all keyspaces
 */
@API(status = API.Status.EXPERIMENTAL)
public record Rebuild(NodeId node, Optional<String> fromDatacenter, Optional<String> keyspace) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.REBUILD,
            "Streams all ranges of the node from other replicas.",
            List.of(
                    Field.optional("from", Kind.DATACENTER, "stream only from this datacenter", "dc1"),
                    Field.optional("keyspace", Kind.KEYSPACE, "rebuild only this keyspace", "shop")),
            values -> new Rebuild(values.node(), values.text("from"), values.text("keyspace")));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Rebuild {}

    /** {@return a request to rebuild all keyspaces of the named node, from any datacenter} */
    public static Rebuild of(String node) {
        return new Rebuild(new NodeId(node), Optional.empty(), Optional.empty());
    }

    /** {@return a copy that streams only from this datacenter} */
    public Rebuild from(String datacenter) {
        return new Rebuild(node, Optional.of(datacenter), keyspace);
    }

    /** {@return a copy that rebuilds only this keyspace} */
    public Rebuild withKeyspace(String name) {
        return new Rebuild(node, fromDatacenter, Optional.of(name));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.REBUILD;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(Map.entry("from", fromDatacenter.orElse("")), Map.entry("keyspace", keyspace.orElse("")));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        var selectedKeyspaces = keyspaces.stream()
                .filter(candidate -> keyspace.isEmpty() || keyspace.get().equals(candidate.name()))
                .toList();
        if (keyspace.isPresent() && selectedKeyspaces.isEmpty()) {
            return Refusal.invalid("Keyspace " + keyspace.get() + " does not exist");
        }
        return fromDatacenter.isPresent()
                ? RangeMovement.rebuild(view, selectedKeyspaces, node, fromDatacenter.get(), choice)
                : RangeMovement.rebuild(view, selectedKeyspaces, node, choice);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of("each range comes from one replica, which may have missed writes: run repair afterwards");
    }
}
