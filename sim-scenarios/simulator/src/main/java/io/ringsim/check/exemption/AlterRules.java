package io.ringsim.check.exemption;

import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.history.RunHistory;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * The rules by which a change of a keyspace's replication (an <em>alter</em>) weakens the guarantee of a write. In
 * Cassandra, ALTER KEYSPACE streams no data, so the write stays where it was: a new replica lacks the write, and a
 * former replica no longer serves it. With the metadata log, an alter {@linkplain #streams streams}, and keeps the guarantee
 * of any two levels that overlap under each of the factors.
 */
record AlterRules(RunHistory history) {
    /**
     * The guarantee that the consistency levels of a write and a read give.
     *
     * @param replicas the number of replicas that both requests must have in common
     * @param isReduced whether an alter has made that number smaller than it would be under the latest replication
     *     alone
     * @param areQuorums whether both requests need a majority, and no alter has reduced their overlap
     */
    record Overlap(int replicas, boolean isReduced, boolean areQuorums) {}

    boolean streams() {
        return history.ring().settings().operations().topologyProtocol() == TopologyProtocol.LOG;
    }

    Exemption exemption(PartitionId partition) {
        var reason = streams() ? "to or from a factor under which the levels do not overlap" : "which streams no data";
        return Rule.ALTERED_REPLICATION.because(
                "the replication of " + partition.table().keyspace() + " was altered, " + reason);
    }

    /**
     * Returns the guarantee that a read sees a write.
     *
     * @param from the start of the period in which the write was stored
     * @param until the end of that period
     * @param readBegan the time at which the read began
     */
    Overlap overlap(AcknowledgedWrite write, Duration from, Duration until, Reach reader, Duration readBegan) {
        var keyspace = write.partition().table().keyspace();
        var datacenter = write.coordinator()
                .map(node -> history.ring().node(node).location().datacenter());
        var writer = new Reach(write.level(), datacenter.orElse(""));
        if (streams()) {
            return overlapUnderEachFactor(keyspace, writer, reader, from);
        }
        // A repair has spread the write if a read of all replicas would have found it.
        var effectiveReader = isRepaired(write, readBegan) ? Reach.ALL : reader;
        int minOverlap = minOverlap(
                keyspace,
                writer,
                strategiesInUse(keyspace, from, until),
                effectiveReader,
                strategiesInUse(keyspace, readBegan, now()));
        return compareWithUnaltered(keyspace, writer, reader, minOverlap);
    }

    /** Returns the weakest guarantee between any two requests at QUORUM since a time. */
    Overlap quorumOverlap(PartitionId partition, Duration since) {
        var keyspace = partition.table().keyspace();
        if (streams()) {
            return overlapUnderEachFactor(keyspace, Reach.QUORUM, Reach.QUORUM, since);
        }
        var used = strategiesInUse(keyspace, since, now());
        return compareWithUnaltered(
                keyspace, Reach.QUORUM, Reach.QUORUM, minOverlap(keyspace, Reach.QUORUM, used, Reach.QUORUM, used));
    }

    private Overlap overlapUnderEachFactor(String keyspace, Reach writer, Reach reader, Duration since) {
        var overlaps = history.rings().replications().strategiesSince(keyspace, since).stream()
                .map(strategy -> overlapOf(List.of(strategy)))
                .toList();
        return new Overlap(
                overlaps.stream()
                        .mapToInt(overlap -> overlap.commonReplicas(writer, reader))
                        .min()
                        .orElseThrow(),
                /* isReduced= */ false,
                overlaps.stream().allMatch(overlap -> overlap.isQuorum(writer) && overlap.isQuorum(reader)));
    }

    private Overlap compareWithUnaltered(String keyspace, Reach writer, Reach reader, int minOverlap) {
        var latest = overlapOf(List.of(history.rings().replications().latestStrategy(keyspace)));
        int unaltered = latest.commonReplicas(writer, reader);
        boolean areQuorums = latest.isQuorum(writer) && latest.isQuorum(reader);
        return new Overlap(
                Math.min(minOverlap, unaltered), minOverlap < unaltered, areQuorums && minOverlap >= unaltered);
    }

    /**
     * Returns the fewest common replicas under any strategies that the two coordinators may have used. The strategies
     * are given as indexes into the keyspace's history of replication strategies.
     */
    private int minOverlap(
            String keyspace,
            Reach writer,
            List<Integer> writerStrategies,
            Reach reader,
            List<Integer> readerStrategies) {
        var replications = history.rings().replications().strategiesOf(keyspace);
        int minOverlap = Integer.MAX_VALUE;
        for (int writerIndex : writerStrategies) {
            for (int readerIndex : readerStrategies) {
                var overlap = overlapOf(replications.subList(
                        Math.min(writerIndex, readerIndex), Math.max(writerIndex, readerIndex) + 1));
                minOverlap = Math.min(
                        minOverlap,
                        writerIndex <= readerIndex
                                ? overlap.commonReplicas(writer, reader)
                                : overlap.commonReplicas(reader, writer));
            }
        }
        return minOverlap;
    }

    /** Returns whether a coordinator has used an older strategy than the latest at or after a time. */
    boolean isAlteredSince(PartitionId partition, Duration time) {
        return history.rings().replications().isAlteredSince(partition.table().keyspace(), time);
    }

    /** Returns whether an alter has taken replicas from the key of a write since the write began, without streaming. */
    boolean isLoweredSince(AcknowledgedWrite write) {
        return !streams() && hasLostReplicas(write.partition(), write.began());
    }

    /** Returns whether an alter that takes replicas from a key had begun at one time, and had not ended at another. */
    boolean isBeingLowered(PartitionId partition, Duration begunAt, Duration runningAt) {
        return hasLostReplicas(partition, runningAt)
                && history.operations().stream()
                        .anyMatch(operation -> operation.hasBegun()
                                && operation.startedAt().compareTo(begunAt) <= 0
                                && operation.endedAt().orElseGet(this::now).compareTo(runningAt) >= 0
                                && lowersFactor(operation, partition.table().keyspace()));
    }

    private boolean lowersFactor(TrackedOperation operation, String keyspace) {
        var former = history.rings().replications().strategyAt(keyspace, operation.startedAt());
        return operation
                .request(Alter.class)
                .filter(alter -> alter.keyspace().orElse(keyspace).equals(keyspace))
                .filter(alter -> alter.replicas()
                        < alter.datacenter()
                                .map(former::replicationFactor)
                                .orElseGet(() -> former.replicationFactor(
                                        history.ring().design().ring())))
                .isPresent();
    }

    private boolean hasLostReplicas(PartitionId partition, Duration since) {
        var strategies = strategiesSince(partition, since);
        int factor = strategies.get(0).replicationFactor(history.ring().design().ring());
        return overlapOf(strategies).commonReplicas(Reach.ALL, Reach.ALL) < factor;
    }

    /**
     * Returns whether every replica of the key has completed a repair by the deadline. Only a repair that began after
     * the write and after the last change of replicas counts.
     */
    boolean isRepaired(AcknowledgedWrite write, Duration deadline) {
        var partition = write.partition();
        var unrepaired = new TreeSet<>(history.rings().replicas(partition));
        for (var repair : history.operations()) {
            if (repair.hasRepaired(partition.table().keyspace())
                    && repair.endedAt().orElseThrow().compareTo(deadline) <= 0
                    && hasFinalReplicas(repair, write)) {
                unrepaired.remove(repair.node());
            }
        }
        return unrepaired.isEmpty();
    }

    /**
     * Returns whether a replica has completed a rebuild after the write, from a datacenter whose replication factor is
     * the same now as when the write began.
     */
    boolean isRebuilt(AcknowledgedWrite write, NodeId replica) {
        var keyspace = write.partition().table().keyspace();
        var strategyAtWrite = strategiesSince(write.partition(), write.began()).get(0);
        for (var operation : history.operations()) {
            var source = operation
                    .request(Rebuild.class)
                    .filter(rebuild -> rebuild.keyspace().orElse(keyspace).equals(keyspace))
                    .filter(rebuild -> rebuild.ranges().isEmpty()
                            || rebuild.ranges().stream()
                                    .anyMatch(range -> range.contains(
                                            write.partition().key().token())))
                    .flatMap(Rebuild::fromDatacenter);
            boolean isRebuildOfReplica = source.isPresent() && operation.node().equals(replica);
            if (isRebuildOfReplica && operation.isCompleted() && hasFinalReplicas(operation, write)) {
                var latest = history.rings().replications().latestStrategy(keyspace);
                var factor = ConsistencyLevel.datacenters(strategyAtWrite).get(source.get());
                return factor != null && factor == latest.replicationFactor(source.get());
            }
        }
        return false;
    }

    /** Returns whether an operation began after a write, and after its node knew the present ring and replication. */
    private boolean hasFinalReplicas(TrackedOperation operation, AcknowledgedWrite write) {
        var started = operation.startedAt();
        return started.compareTo(write.ended()) > 0
                && started.compareTo(history.rings().lastLearnedAt(operation.node())) > 0
                && !isAlteredSince(write.partition(), started);
    }

    private List<ReplicationStrategy> strategiesSince(PartitionId partition, Duration time) {
        return history.rings().replications().strategiesSince(partition.table().keyspace(), time);
    }

    private List<Integer> strategiesInUse(String keyspace, Duration from, Duration until) {
        return history.rings().replications().indexesInUse(keyspace, from, until);
    }

    private ReplicaOverlap overlapOf(List<ReplicationStrategy> strategies) {
        return new ReplicaOverlap(strategies, history.ring().design().ring());
    }

    private Duration now() {
        return history.ring().now();
    }
}
