package io.ringsim.check.client;

import io.ringsim.check.ReplicaComparison;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Partition;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.RingHistory;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the copies of a partition from the disks of its current replicas, without changing the run. */
record ReplicaDisks(RingInspector ring, RingHistory rings) {

    /** Returns whether any replica, running or not, has a copy that passes the test. */
    boolean anyHas(PartitionId partition, Predicate<Partition> test) {
        return rings.replicas(partition).stream().anyMatch(replica -> has(replica, partition, test));
    }

    boolean has(NodeId replica, PartitionId partition, Predicate<Partition> test) {
        return disk(replica).readContents(partition).filter(test).isPresent();
    }

    /** Returns whether a replica would answer a read with a copy that fails the test. */
    boolean servesWithout(NodeId replica, PartitionId partition, Predicate<Partition> test) {
        return ring.node(replica).isServing()
                && disk(replica).readServedCopy(partition).filter(test.negate()).isPresent();
    }

    /** Returns the merged copies of all replicas, running or not, without the data that any of them has deleted. */
    Partition mergeCopies(PartitionId partition) {
        var merged = Partition.empty(partition.key());
        var table = rings.replicas(partition).stream()
                .flatMap(replica -> disk(replica).findTable(partition.table()).stream())
                .findFirst();
        for (var replica : rings.replicas(partition)) {
            var copy = disk(replica).readContents(partition);
            if (copy.isPresent() && table.isPresent()) {
                merged = ReplicaComparison.reconcile(merged, copy.get(), table.get());
            }
        }
        return merged;
    }

    /**
     * Returns the merged copies if a majority of the replicas has all of that data, so that every quorum read must find
     * it. Returns empty otherwise, or if any replica is not serving the partition.
     */
    Optional<Partition> quorumCopy(PartitionId partition) {
        var copies = new ArrayList<Partition>();
        for (var replica : rings.replicas(partition)) {
            var copy = ring.node(replica).isServing()
                    ? disk(replica).readServedCopy(partition)
                    : Optional.<Partition>empty();
            if (copy.isEmpty()) {
                return Optional.empty();
            }
            copies.add(copy.get());
        }
        var merged = mergeCopies(partition);
        var newest = ReplicaComparison.liveCells(ring, merged);
        long staleCopyCount = copies.stream()
                .filter(copy -> !ReplicaComparison.liveCells(ring, copy).equals(newest))
                .count();
        return 2 * staleCopyCount < copies.size() ? Optional.of(merged) : Optional.empty();
    }

    RowsNodeDisk disk(NodeId node) {
        return (RowsNodeDisk) ring.node(node).disk();
    }
}
