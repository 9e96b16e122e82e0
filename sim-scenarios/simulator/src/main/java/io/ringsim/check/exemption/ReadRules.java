package io.ringsim.check.exemption;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Partition;
import io.ringsim.history.RingHistory;
import io.ringsim.history.RunHistory;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.Attempt;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Decides whether a read may miss an acknowledged write. The checks of registers, counters, queues, conditional writes
 * and CQL statements all use these rules. Not thread-safe.
 *
 * <p>The consistency levels of a write and a read guarantee that they have a number of replicas in common. A
 * {@linkplain GapRules gap} is an event, such as a disk loss, that may take the write from one of those replicas. The
 * read may miss the write once gaps have affected all of them. A {@linkplain AlterRules change of the replication} (an
 * alter) can reduce the number of common replicas.
 */
public final class ReadRules {

    /** An increment of a counter, and the time of its acknowledgement. */
    public record Increment(RequestRef request, Duration ended) {
        Duration began() {
            return request.sent();
        }
    }

    /** The exemption for a scenario that expects lost writes. Its own expectation limits their number. */
    public static final Exemption EXPECTED_LOSS = Rule.EXPECTED_LOSS.because("the scenario expects data loss");

    private static final List<ConsistencyLevel> BELOW_QUORUM =
            List.of(ConsistencyLevel.ONE, ConsistencyLevel.LOCAL_ONE, ConsistencyLevel.TWO, ConsistencyLevel.THREE);

    private final RingInspector ring;
    private final RunHistory history;
    private final RingHistory rings;
    private final AlterRules alters;
    private final JoinerRules joiners;
    private final Map<PartitionId, Gaps> gaps = new HashMap<>();

    /** The number of recorded events from which {@link #gaps} was derived. */
    private int cachedEventCount;

    public ReadRules(RunHistory history) {
        this.ring = history.ring();
        this.history = history;
        this.rings = history.rings();
        this.alters = new AlterRules(history);
        this.joiners = new JoinerRules(history);
    }

    /**
     * Returns why a read may miss a write.
     *
     * @param since the time at which a quorum was last seen to have the newest data of the partition, or zero
     * @param began the start of the read
     * @param ended the end of the read
     */
    public Optional<Exemption> excuseMiss(
            AcknowledgedWrite write, ReplicaOverlap.Reach reader, Duration since, Duration began, Duration ended) {
        boolean wasOnQuorum = write.ended().compareTo(since) < 0;
        var overlap = wasOnQuorum
                ? alters.overlap(write, since, since, reader, began)
                : alters.overlap(write, write.began(), write.ended(), reader, began);
        if (overlap.replicas() <= 0 && alters.isAlteredSince(write.partition(), wasOnQuorum ? since : write.began())) {
            return Optional.of(alters.exemption(write.partition()));
        }
        var openGaps = gapsOf(write.partition()).between(since, ended).findAffecting(write, overlap.areQuorums());
        var firstGapByOwner = new LinkedHashMap<NodeId, Gaps.Gap>();
        openGaps.forEach(gap -> firstGapByOwner.putIfAbsent(gap.owner(), gap));
        int affectedCopyCount = firstGapByOwner.size();
        boolean isRestored =
                affectedCopyCount == 1 && isRepaired(write, openGaps.getLast().at(), began);
        boolean isGuaranteed = affectedCopyCount == 0
                || (affectedCopyCount < overlap.replicas()
                        && !isAlteredWithoutMajority(write, openGaps.getLast(), affectedCopyCount));
        if (isGuaranteed || isRestored) {
            // A joining node that has missed the write costs one more copy.
            boolean needsEveryCopy = !wasOnQuorum && affectedCopyCount + 1 >= overlap.replicas();
            return needsEveryCopy
                    ? joiners.excuseMissedWrite(write).filter(_ -> !isRepaired(write, write.ended(), began))
                    : Optional.empty();
        }
        return Optional.of(
                List.copyOf(firstGapByOwner.values()).get(affectedCopyCount - 1).exemption());
    }

    /**
     * Returns whether the replication changed after gaps had taken half of a write's copies. A quorum of an even factor still
     * reads such a write, but a change keeps only the writes of a majority.
     */
    private boolean isAlteredWithoutMajority(AcknowledgedWrite write, Gaps.Gap lastGap, int lostCopyCount) {
        var partition = write.partition();
        int factor = rings.replications()
                .strategyAt(partition.table().keyspace(), lastGap.at())
                .replicationFactor(rings.latestRing());
        return 2 * lostCopyCount >= factor && alters.isAlteredSince(partition, lastGap.at());
    }

    /** Returns whether a replica that had a write may no longer have it, or the key may have other replicas. */
    public boolean mayHaveLostCopy(AcknowledgedWrite write) {
        return alters.isAlteredSince(write.partition(), write.began())
                || !gapsOf(write.partition())
                        .findAffecting(write, /* forQuorums= */ false)
                        .isEmpty();
    }

    /**
     * Returns why a counter may lack increments. A power loss excuses only as many increments as it destroyed before
     * their fsync, whereas the loss of a whole copy excuses all earlier ones. An alter excuses only the increments that
     * began while a coordinator still used the former replication.
     *
     * @param missingCount the number of acknowledged increments that a read has missed
     * @param acknowledged the increments that have been acknowledged
     * @param valueOf returns the value of the counter in a copy of the partition
     */
    public Optional<Exemption> excuseMissedIncrements(
            PartitionId partition,
            Duration since,
            long missingCount,
            List<Increment> acknowledged,
            ToLongFunction<Partition> valueOf) {
        var openGaps = gapsOf(partition).between(since, ring.now());
        var lossExemption = openGaps.findLosingIncrements(missingCount, acknowledged, valueOf)
                .map(Gaps.Gap::exemption)
                .or(() -> excuseIncrementsForJoiner(partition, since, missingCount, acknowledged));
        if (lossExemption.isPresent() || !mayQuorumsBeDisjoint(partition, since)) {
            return lossExemption;
        }
        var incrementsAfterAlter = acknowledged.stream()
                .filter(increment -> !alters.isAlteredSince(partition, increment.began()))
                .toList();
        long missingAfterAlterCount = missingCount - (acknowledged.size() - incrementsAfterAlter.size());
        boolean isExplained = missingAfterAlterCount <= 0
                || openGaps.findLosingIncrements(missingAfterAlterCount, incrementsAfterAlter, valueOf)
                        .isPresent();
        return isExplained ? Optional.of(alters.exemption(partition)) : Optional.empty();
    }

    /** Excuses as many missing increments as were sent through coordinators that did not know a joining replica. */
    private Optional<Exemption> excuseIncrementsForJoiner(
            PartitionId partition, Duration since, long missingCount, List<Increment> acknowledged) {
        if (alters.quorumOverlap(partition, since).replicas() > 1) {
            return Optional.empty();
        }
        return acknowledged.stream()
                .filter(increment -> increment.ended().compareTo(since) >= 0)
                .map(increment ->
                        AcknowledgedWrite.atQuorum(partition, increment.request(), increment.ended(), _ -> false))
                .flatMap(write -> joiners.excuseMissedWrite(write).stream())
                .skip(missingCount - 1)
                .findFirst();
    }

    /** Returns why the conditional writes of a partition need not be linearizable. */
    public Optional<Exemption> excuseNonLinearizable(PartitionId partition, Duration since) {
        return gapsOf(partition).between(since, ring.now()).all().stream()
                .filter(gap -> !gap.sparesPaxos())
                .findFirst()
                .map(gap -> Rule.PAXOS_STATE_LOST.because(gap.exemption().evidence()))
                .or(() -> mayQuorumsBeDisjoint(partition, since)
                        ? Optional.of(alters.exemption(partition))
                        : Optional.empty());
    }

    /**
     * Returns whether the quorums before and after an alter have no replica in common, or only replicas that have lost
     * their whole copy. Streaming from a quorum does not restore such a copy, because the write is no longer on a quorum.
     * A power loss does not count here: its own rule excuses the data that it destroyed.
     */
    private boolean mayQuorumsBeDisjoint(PartitionId partition, Duration since) {
        var overlap = alters.quorumOverlap(partition, since);
        return overlap.isReduced()
                && overlap.replicas()
                        <= gapsOf(partition).between(since, ring.now()).countLostCopies();
    }

    /** Returns whether quorum reads or conditional writes of a partition may have lost data after a time. */
    public boolean hasGapAfter(PartitionId partition, Duration time) {
        for (var gap : gapsOf(partition).all()) {
            if (gap.at().compareTo(time) > 0 && !(gap.sparesQuorums() && gap.sparesPaxos())) {
                return true;
            }
        }
        return mayQuorumsBeDisjoint(partition, time);
    }

    /**
     * Returns an exemption if a read may miss a write because their coordinators had different rings. With gossip, one
     * coordinator can still use replicas that the other knows to be replaced, or can ignore a quarantined member.
     */
    public static Optional<Exemption> excuseStaleView(Attempt write, Attempt read) {
        if (read.known().isOlderThan(write.known()) || read.known().lacksReplicaOf(write.known())) {
            return Optional.of(staleViewExemption(read.coordinator()));
        }
        return write.known().lacksReplicaOf(read.known())
                ? Optional.of(staleViewExemption(write.coordinator()))
                : Optional.empty();
    }

    /** Returns why a read may miss any write: with gossip, its coordinator still used a former replica. */
    public Optional<Exemption> excuseStaleView(RequestRef read, PartitionId partition) {
        return ProtocolRules.of(ring).excuseReadOnStaleView(rings, read, partition);
    }

    static Exemption staleViewExemption(NodeId coordinator) {
        return Rule.STALE_VIEW.because(coordinator + " had not yet learned that the replicas changed");
    }

    /**
     * Returns why a read may miss a value that an earlier read has returned. This is allowed if the write failed while
     * one of the current replicas was pending: that replica may have finished streaming before the write, and read
     * repair does not reach pending replicas. The same holds for a replica that stays while the factor is lowered. With
     * the metadata log, read repair reaches enough of them, so two quorum reads are never excused.
     */
    public Optional<Exemption> excuseFailedWrite(
            PartitionId partition, Attempt write, Attempt earlierRead, Attempt read) {
        boolean areQuorums = !BELOW_QUORUM.contains(earlierRead.request().level())
                && !BELOW_QUORUM.contains(read.request().level());
        if (areQuorums && ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG) {
            return Optional.empty();
        }
        boolean wasPending = read.known().nodes().stream()
                .anyMatch(node -> write.wasKnownReplica(node) && !earlierRead.wasKnownReplica(node));
        boolean wasReadFromFormerReplicas = earlierRead.result() instanceof Attempt.Found found
                && Collections.disjoint(found.replicas(), read.known().nodes());
        boolean hasMoved = wasPending
                || (wasReadFromFormerReplicas
                        && alters.isBeingLowered(
                                partition,
                                write.ended(),
                                Collections.max(List.of(write.began(), earlierRead.began()))));
        return Rule.FAILED_WRITE.when(
                hasMoved && !write.result().isSuccess(), "the write failed while the replicas of the key changed");
    }

    /**
     * Returns whether repairs have restored a write after a gap. A write on a quorum survives the loss of one copy on
     * another replica, so it is restored once every member has completed a repair between the gap and the deadline.
     */
    private boolean isRepaired(AcknowledgedWrite write, Duration gapAt, Duration deadline) {
        var unrepaired = new TreeSet<>(rings.latestRing().nodes());
        for (var operation : history.operations()) {
            if (operation.hasRepaired()
                    && operation.startedAt().compareTo(gapAt) >= 0
                    && operation.endedAt().orElseThrow().compareTo(deadline) <= 0) {
                unrepaired.remove(operation.node());
            }
        }
        var latest =
                rings.replications().latestStrategy(write.partition().table().keyspace());
        boolean hadOtherCopy = !alters.isAlteredSince(write.partition(), write.began())
                && latest.replicationFactor(rings.latestRing()) > 1;
        return unrepaired.isEmpty() && write.isOnQuorum() && hadOtherCopy;
    }

    /** Returns the gaps of a partition. They are cached until the history records another event. */
    private Gaps gapsOf(PartitionId partition) {
        int currentEventCount = history.losses().all().size()
                + rings.changes().size()
                + rings.reports().size()
                + rings.refills().size();
        if (currentEventCount != cachedEventCount) {
            cachedEventCount = currentEventCount;
            gaps.clear();
        }
        return gaps.computeIfAbsent(partition, any -> new GapRules(history, partition).find());
    }
}
