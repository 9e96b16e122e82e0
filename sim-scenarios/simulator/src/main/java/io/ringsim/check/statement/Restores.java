package io.ringsim.check.statement;

import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.RunHistory;
import io.ringsim.history.StatementAttempt;
import io.ringsim.node.Node;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.process.RingObserver;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.scenario.CqlStep;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records which writes of the timeline are in each snapshot that a node loads. The snapshot is read as soon as its load
 * begins, because a later step may delete it.
 */
final class Restores implements RingObserver {

    private final RunHistory history;

    /** The numbers of the writes that each load brings back. */
    private final Map<TrackedOperation, BitSet> writesByLoad = new LinkedHashMap<>();

    Restores(RunHistory history) {
        this.history = history;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.OperationProgressed progress && progress.request() instanceof LoadSnapshot load) {
            var node = history.ring().node(load.node());
            if (node.disk() instanceof RowsNodeDisk disk) {
                node.operation()
                        .ifPresent(operation -> writesByLoad.computeIfAbsent(operation, any -> writesOf(load, disk)));
            }
        }
    }

    private BitSet writesOf(LoadSnapshot load, RowsNodeDisk disk) {
        var writes = new BitSet();
        var snapshot = disk.findSnapshot(load.scope().name()).orElse(null);
        if (snapshot == null) {
            return writes;
        }
        for (var write : history.statements()) {
            var table = write.table().id();
            boolean isTableLoaded = load.scope().includes(table)
                    && snapshot.spec().schema().table(table).isPresent();
            if (write.kind() != CqlStep.Kind.WRITE || !isTableLoaded) {
                continue;
            }
            var row = write.row().orElseThrow();
            var key = row.partition().key();
            var snapshotRanges = Coverage.of(
                    KeyspaceRanges.of(table.keyspace(), snapshot.spec().ranges()));
            if (snapshotRanges.contains(key.token())
                    && TableHistory.newestTimestamp(disk.readFromSnapshot(snapshot, table, key)) == row.timestamp()) {
                writes.set(write.number());
            }
        }
        return writes;
    }

    /** Returns the loads of those snapshots that contain the given write, oldest first. */
    List<TrackedOperation> loadsContaining(StatementAttempt write) {
        return writesByLoad.entrySet().stream()
                .filter(load -> load.getValue().get(write.number()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
