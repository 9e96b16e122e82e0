package io.ringsim.operation;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/** A request to delete a snapshot of a node in any mode, like {@code nodetool clearsnapshot}. Immutable. */
@API(status = API.Status.EXPERIMENTAL)
public record ClearSnapshot(NodeId node, SnapshotScope scope) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.CLEAR_SNAPSHOT,
            "Deletes a snapshot of the node.",
            List.of(SnapshotScope.TAG),
            values -> new ClearSnapshot(values.node(), SnapshotScope.of(values)));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public ClearSnapshot {}

    /**
     * {@return a request to delete a snapshot of the named node}
     *
     * @param tag the name of the snapshot
     * @throws IllegalArgumentException if the tag is not valid as the name of a directory
     */
    public static ClearSnapshot of(String node, String tag) {
        return new ClearSnapshot(new NodeId(node), new SnapshotScope(tag));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.CLEAR_SNAPSHOT;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return scope.fieldValues(Duration.ZERO);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<String> rejectionReason(OperationPreconditions preconditions) {
        return Optional.empty();
    }
}
