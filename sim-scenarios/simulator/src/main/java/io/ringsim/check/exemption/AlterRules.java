package io.ringsim.check.exemption;

import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.history.RunHistory;
import io.ringsim.operation.Rebuild;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * The rules by which an {@code alter} weakens the guarantee of a write. As in Cassandra, an alter streams nothing, so the
 * write stays on the replicas that it had: a new replica lacks it, and a former one no longer serves it.
 */
record AlterRules(RunHistory history) {
    /**
     * The guarantee that the consistency levels of a write and a read give.
     *
     * @param replicas the number of replicas that both requests must have in common
     * @param isReduced whether an alter has left fewer of them than the levels have under the latest replication
     * @param areQuorums whether both requests need a majority, which no alter has reduced
     */
    record Overlap(int replicas, boolean isReduced, boolean areQuorums) {}

    static Exemption altered(PartitionId partition) {
        return Rule.ALTERED_REPLICATION.because(
                "the replication of " + partition.table().keyspace() + " was altered, which streams no data");
    }

    /** Returns the guarantee for a read that began at a time, of a write that was stored between two other times. */
    Overlap overlap(AcknowledgedWrite write, Duration from, Duration until, Reach reader, Duration began) {
        var keyspace = write.partition().table().keyspace();
        var datacenter = write.coordinator()
                .map(node -> history.ring().node(node).location().datacenter());
        var writer = new Reach(write.level(), datacenter.orElse(""));
        // A repair has spread the write if a read of all replicas would have found it.
        var effectiveReader = isRepaired(write, began) ? Reach.ALL : reader;
        int minOverlap = minOverlap(
                keyspace, writer, inUse(keyspace, from, until), effectiveReader, inUse(keyspace, began, now()));
        return compareWithUnaltered(keyspace, writer, reader, minOverlap);
    }

    /** Returns the weakest guarantee between any two requests at QUORUM since a time. */
    Overlap ofQuorums(PartitionId partition, Duration since) {
        var keyspace = partition.table().keyspace();
        var used = inUse(keyspace, since, now());
        return compareWithUnaltered(
                keyspace, Reach.QUORUM, Reach.QUORUM, minOverlap(keyspace, Reach.QUORUM, used, Reach.QUORUM, used));
    }

    private Overlap compareWithUnaltered(String keyspace, Reach writer, Reach reader, int minOverlap) {
        var latest = overlapOf(List.of(history.rings().replications().latest(keyspace)));
        int unaltered = latest.of(writer, reader);
        boolean areQuorums = latest.isQuorum(writer) && latest.isQuorum(reader);
        return new Overlap(
                Math.min(minOverlap, unaltered), minOverlap < unaltered, areQuorums && minOverlap >= unaltered);
    }

    /** Returns the fewest common replicas under any strategies that the two coordinators may have used. */
    private int minOverlap(
            String keyspace,
            Reach writer,
            List<Integer> writerStrategies,
            Reach reader,
            List<Integer> readerStrategies) {
        var replications = history.rings().replications().all(keyspace);
        int minOverlap = Integer.MAX_VALUE;
        for (int written : writerStrategies) {
            for (int read : readerStrategies) {
                var overlap = overlapOf(replications.subList(Math.min(written, read), Math.max(written, read) + 1));
                minOverlap =
                        Math.min(minOverlap, written <= read ? overlap.of(writer, reader) : overlap.of(reader, writer));
            }
        }
        return minOverlap;
    }

    /** Returns whether a coordinator has used an older strategy than the latest at or after a time. */
    boolean isAlteredSince(PartitionId partition, Duration time) {
        return history.rings().replications().isAlteredSince(partition.table().keyspace(), time);
    }

    /** Returns whether an alter has taken replicas from the key of a write since the write began. */
    boolean isLoweredSince(AcknowledgedWrite write) {
        var strategies = strategiesSince(write.partition(), write.began());
        int factor = strategies.get(0).replicationFactor(history.ring().design().ring());
        return overlapOf(strategies).of(Reach.ALL, Reach.ALL) < factor;
    }

    /** Returns whether all replicas of the key were repaired by a time, after the write and the last change of replicas. */
    boolean isRepaired(AcknowledgedWrite write, Duration deadline) {
        var partition = write.partition();
        var unrepaired = new TreeSet<>(history.rings().replicas(partition));
        for (var repair : history.operations()) {
            if (repair.hasRepaired(partition.table().keyspace())
                    && repair.ended().orElseThrow().compareTo(deadline) <= 0
                    && hasFinalReplicas(repair, write)) {
                unrepaired.remove(repair.node());
            }
        }
        return unrepaired.isEmpty();
    }

    /** Returns whether a replica has since rebuilt the key from a datacenter that has replicated it since the write. */
    boolean isRebuilt(AcknowledgedWrite write, NodeId replica) {
        var keyspace = write.partition().table().keyspace();
        var first = strategiesSince(write.partition(), write.began()).get(0);
        for (var operation : history.operations()) {
            var source = operation
                    .request(Rebuild.class)
                    .filter(rebuild -> rebuild.keyspace().orElse(keyspace).equals(keyspace))
                    .flatMap(Rebuild::fromDatacenter);
            if (source.isPresent()
                    && operation.node().equals(replica)
                    && operation.isCompleted()
                    && hasFinalReplicas(operation, write)) {
                var latest = history.rings().replications().latest(keyspace);
                var factor = ConsistencyLevel.datacenters(first).get(source.get());
                return factor != null && factor == latest.replicationFactor(source.get());
            }
        }
        return false;
    }

    /** Returns whether an operation began after a write, and after its node knew the present ring and replication. */
    private boolean hasFinalReplicas(TrackedOperation operation, AcknowledgedWrite write) {
        var started = operation.started();
        return started.compareTo(write.ended()) > 0
                && started.compareTo(history.rings().lastLearned(operation.node())) > 0
                && !isAlteredSince(write.partition(), started);
    }

    private List<ReplicationStrategy> strategiesSince(PartitionId partition, Duration time) {
        return history.rings().replications().since(partition.table().keyspace(), time);
    }

    private List<Integer> inUse(String keyspace, Duration from, Duration until) {
        return history.rings().replications().inUse(keyspace, from, until);
    }

    private ReplicaOverlap overlapOf(List<ReplicationStrategy> strategies) {
        return new ReplicaOverlap(strategies, history.ring().design().ring());
    }

    private Duration now() {
        return history.ring().now();
    }
}
