package io.ringsim.check.exemption;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.data.Partition;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.RunHistory;
import io.ringsim.process.NodeInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Probes;
import io.ringsim.verdict.RequestRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A write or deletion that a client knows to be stored, in the form in which the rules judge it. Workloads and CQL steps
 * all use this form. For a value that a client has only read, the times and replicas are those of that read.
 *
 * @param coordinator the coordinator; empty if no client has sent the write
 * @param acknowledgedBy the replicas that are known to have stored the write; empty if the client cannot tell
 * @param sentTo the current and pending replicas in the view of the coordinator; empty if the client cannot tell
 * @param isIn tests whether a copy of the partition has the write, or data that supersedes it
 */
public record AcknowledgedWrite(
        PartitionId partition,
        ConsistencyLevel level,
        Optional<NodeId> coordinator,
        Duration began,
        Duration ended,
        List<NodeId> acknowledgedBy,
        List<NodeId> sentTo,
        Predicate<Partition> isIn) {

    /** Returns a write of which a client knows only the coordinator and the times. */
    public static AcknowledgedWrite atQuorum(
            PartitionId partition, RequestRef request, Duration ended, Predicate<Partition> isIn) {
        return new AcknowledgedWrite(
                partition,
                ConsistencyLevel.QUORUM,
                Optional.of(request.coordinator()),
                request.sent(),
                ended,
                List.of(),
                List.of(),
                isIn);
    }

    public boolean isOnQuorum() {
        return level == ConsistencyLevel.QUORUM
                || level == ConsistencyLevel.EACH_QUORUM
                || level == ConsistencyLevel.ALL;
    }

    /** Returns the replicas that have acknowledged the write, or all that it was sent to if the client cannot tell. */
    List<NodeId> holders() {
        return acknowledgedBy.isEmpty() ? sentTo : acknowledgedBy;
    }

    /** Returns whether the write began after the given time. */
    boolean beganAfter(Duration time) {
        return began.compareTo(time) > 0;
    }

    /** Returns whether a current replica, running or not, or a hint still has this write. */
    public boolean survives(RunHistory history) {
        // A test may ask more often than the replay of its scenario does.
        return Probes.unobserved(() -> isOnReplica(history) || isInHint(history));
    }

    boolean isOnReplica(RunHistory history) {
        var ring = history.ring();
        var replicas = new ArrayList<>(history.rings().replicas(partition));
        // Reading a stopped node opens all of its files.
        replicas.sort(Comparator.comparing(replica -> !ring.node(replica).isRunning()));
        for (var replica : replicas) {
            var disk = (RowsNodeDisk) ring.node(replica).disk();
            if (disk.readContents(partition).filter(isIn).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean isInHint(RunHistory history) {
        return history.ring().nodes().stream()
                .filter(NodeInspector::isPresent)
                .flatMap(node -> history.losses().hintsOn(node.id()).stream())
                .anyMatch(this::isIn);
    }

    /** Returns whether a hint carries this write. */
    public boolean isIn(StoredHint hint) {
        if (!hint.mutation().key().equals(partition.key())) {
            return false;
        }
        return hint.mutation().updates().stream()
                .anyMatch(update ->
                        update.table().withoutIncarnation().equals(partition.table()) && isIn.test(update.partition()));
    }
}
