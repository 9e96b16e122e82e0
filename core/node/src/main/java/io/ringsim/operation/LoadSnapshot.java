package io.ringsim.operation;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.spi.Snapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to stream snapshots to the current replicas of their rows, like {@code sstableloader}. The snapshots can come
 * from any ring with the same partitioner. Missing keyspaces, types and tables are created. Immutable.
 *
 * @param directory a directory on the node's host that contains the snapshots to load, which any nodes may have taken;
 *     empty to load the node's own snapshot
 */
@API(status = API.Status.EXPERIMENTAL)
public record LoadSnapshot(NodeId node, SnapshotScope scope, Optional<Path> directory) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.LOAD_SNAPSHOT,
            "Streams a snapshot of the node to the current replicas of its rows.",
            List.of(SnapshotScope.TAG, SnapshotScope.KEYSPACE, SnapshotScope.TABLE),
            values -> new LoadSnapshot(values.node(), SnapshotScope.of(values), Optional.empty()));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public LoadSnapshot {}

    /**
     * {@return a request that the named node loads all tables of its own snapshot}
     *
     * @param tag the name of the snapshot
     * @throws IllegalArgumentException if the tag is not valid as the name of a directory
     */
    public static LoadSnapshot of(String node, String tag) {
        return new LoadSnapshot(new NodeId(node), new SnapshotScope(tag), Optional.empty());
    }

    /** {@return a copy that loads only the tables of this keyspace} */
    public LoadSnapshot withKeyspace(String name) {
        return new LoadSnapshot(node, new SnapshotScope(scope.name(), Optional.of(name), scope.table()), directory);
    }

    /** {@return a copy that loads only the tables with this name, which has no keyspace prefix} */
    public LoadSnapshot withTable(String name) {
        return new LoadSnapshot(node, new SnapshotScope(scope.name(), scope.keyspace(), Optional.of(name)), directory);
    }

    /** {@return a copy that loads the snapshots in this directory of the node's host, instead of the node's own} */
    public LoadSnapshot withDirectory(Path path) {
        return new LoadSnapshot(node, scope, Optional.of(path));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.LOAD_SNAPSHOT;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return scope.fieldValues(Duration.ZERO);
    }

    /**
     * Returns the data that each replica still lacks after several nodes have each loaded their own snapshot. These are the ranges
     * that none of the loaded snapshots covers.
     *
     * @param snapshots all snapshots of the nodes; only those with this request's name are considered
     * @param skipped the nodes that do not have the snapshot. For an automatic snapshot (taken before a DROP or TRUNCATE), their
     *     ranges count as restored, because a node takes no automatic snapshot of a table in which it has no rows
     * @param liveKeyspaces the keyspaces of the ring after the loads
     */
    @API(status = API.Status.INTERNAL)
    public List<MissingData> findMissingData(
            List<Snapshots.Stored> snapshots, List<NodeId> skipped, List<Keyspace> liveKeyspaces, TokenRing ring) {
        var snapshotSet = SnapshotSet.of(snapshots, scope);
        var keyspaces = liveKeyspaces.stream()
                .filter(keyspace ->
                        snapshotSet.schema().keyspace(keyspace.name()).isPresent())
                .toList();
        var loaded = new ArrayList<>(snapshotSet.specs());
        // Treat each skipped node as if it had loaded an empty snapshot of all its ranges.
        if (scope.name().startsWith(Snapshots.AUTOMATIC_PREFIX)) {
            skipped.forEach(skippedNode ->
                    loaded.add(Snapshots.Spec.of(scope.name(), skippedNode, ring, snapshotSet.schema(), any -> true)));
        }
        return SnapshotSet.findMissingData(loaded, keyspaces, ring);
    }
}
