package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to stream snapshots to the current replicas of their rows, like {@code sstableloader}. The snapshots can come
 * from any ring with the same partitioner. Missing keyspaces, types and tables are created. Immutable.
 *
 * @param directory a directory of the node's host with the snapshots of any nodes; if empty, the node's own snapshot is loaded
 */
@API(status = API.Status.INTERNAL)
public record LoadSnapshot(NodeId node, SnapshotScope scope, Optional<Path> directory) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.LOAD_SNAPSHOT,
            "Streams a snapshot of the node to the current replicas of its rows.",
            List.of(SnapshotScope.TAG, SnapshotScope.KEYSPACE, SnapshotScope.TABLE),
            values -> new LoadSnapshot(values.node(), SnapshotScope.of(values), Optional.empty()));

    @Override
    public OperationKind kind() {
        return OperationKind.LOAD_SNAPSHOT;
    }

    @Override
    public Behavior<Operation.Command> steps(OperationContext operation, RingKnowledge now) {
        return LoadSnapshotSteps.create(operation, this, now);
    }
}
