package io.ringsim.operation;

import io.ringsim.input.Units;
import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Snapshots;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to take a snapshot of a member, like {@code nodetool snapshot}. The snapshot has every write that the node
 * had acknowledged before. Immutable.
 *
 * @param ttl the time after which the node deletes the snapshot; zero means never
 */
@API(status = API.Status.EXPERIMENTAL)
public record TakeSnapshot(NodeId node, SnapshotScope scope, Duration ttl) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.SNAPSHOT,
            "Takes a snapshot of the node's tables and their schema.",
            List.of(
                    SnapshotScope.TAG,
                    SnapshotScope.KEYSPACE,
                    SnapshotScope.TABLE,
                    Field.optional("ttl", Kind.TIME, "delete the snapshot after this time", "7d")),
            values -> new TakeSnapshot(
                    values.node(),
                    SnapshotScope.of(values),
                    values.text("ttl").map(Units::time).orElse(Duration.ZERO)));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public TakeSnapshot {}

    /**
     * {@return a request for a snapshot of all tables of the named node, which does not expire}
     *
     * @param tag the name of the snapshot
     * @throws IllegalArgumentException if the tag is not valid as the name of a directory
     */
    public static TakeSnapshot of(String node, String tag) {
        return new TakeSnapshot(new NodeId(node), new SnapshotScope(tag), Duration.ZERO);
    }

    /** {@return a copy that includes only the tables of this keyspace} */
    public TakeSnapshot withKeyspace(String name) {
        return new TakeSnapshot(node, new SnapshotScope(scope.name(), Optional.of(name), scope.table()), ttl);
    }

    /** {@return a copy that includes only the tables with this name, which has no keyspace prefix} */
    public TakeSnapshot withTable(String name) {
        return new TakeSnapshot(node, new SnapshotScope(scope.name(), scope.keyspace(), Optional.of(name)), ttl);
    }

    /** {@return a copy whose snapshot the node deletes after this time} Zero means never. */
    public TakeSnapshot withTtl(Duration time) {
        return new TakeSnapshot(node, scope, time);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.SNAPSHOT;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return scope.fieldValues(ttl);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<String> rejectionReason(OperationPreconditions preconditions) {
        return scope.name().startsWith(Snapshots.AUTOMATIC_PREFIX)
                ? Optional.of("names that start with auto- are reserved for DROP and TRUNCATE; use another name")
                : preconditions.rejectIfNotMember();
    }
}
