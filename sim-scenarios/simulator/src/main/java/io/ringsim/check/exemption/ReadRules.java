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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Decides whether a read may miss an acknowledged write. It is the only judge of that question, for registers, counters,
 * queues, conditional writes and CQL statements. Not thread-safe.
 *
 * <p>The levels of a write and a read guarantee that they have some replicas in common. A {@linkplain GapRules gap} since the write
 * takes the write from one of them, and the read may miss the write once none is left. An
 * {@linkplain AlterRules alter} can leave fewer to begin with.
 */
public final class ReadRules {

    /** The times at which an increment of a counter was sent and acknowledged. */
    public record Increment(Duration began, Duration ended) {}

    /** A scenario that expects lost writes bounds their number itself. */
    public static final Exemption EXPECTED_LOSS = Rule.EXPECTED_LOSS.because("the scenario expects data loss");

    private static final List<ConsistencyLevel> BELOW_QUORUM =
            List.of(ConsistencyLevel.ONE, ConsistencyLevel.LOCAL_ONE, ConsistencyLevel.TWO, ConsistencyLevel.THREE);

    private final RingInspector ring;
    private final RunHistory history;
    private final RingHistory rings;
    private final AlterRules alters;
    private final Map<PartitionId, Gaps> gaps = new HashMap<>();

    /** The number of recorded events from which {@link #gaps} was derived. */
    private int events;

    public ReadRules(RunHistory history) {
        this.ring = history.ring();
        this.history = history;
        this.rings = history.rings();
        this.alters = new AlterRules(history);
    }

    /**
     * Returns why a read may miss a write.
     *
     * @param since the time at which a quorum was last seen to have the newest data of the partition, or zero
     * @param began the start of the read
     * @param ended the end of the read
     */
    public Optional<Exemption> mayMiss(
            AcknowledgedWrite write, ReplicaOverlap.Reach reader, Duration since, Duration began, Duration ended) {
        boolean wasOnQuorum = write.ended().compareTo(since) < 0;
        var overlap = wasOnQuorum
                ? alters.overlap(write, since, since, reader, began)
                : alters.overlap(write, write.began(), write.ended(), reader, began);
        if (overlap.replicas() <= 0 && alters.isAlteredSince(write.partition(), wasOnQuorum ? since : write.began())) {
            return Optional.of(AlterRules.altered(write.partition()));
        }
        var openGaps = gapsOf(write.partition()).between(since, ended).affecting(write, overlap.areQuorums());
        var firstOfEachCopy = new LinkedHashMap<NodeId, Gaps.Gap>();
        openGaps.forEach(gap -> firstOfEachCopy.putIfAbsent(gap.owner(), gap));
        int copies = firstOfEachCopy.size();
        boolean isRestored = copies == 1 && isRepaired(write, openGaps.get(openGaps.size() - 1), began);
        if (copies == 0 || copies < overlap.replicas() || isRestored) {
            return Optional.empty();
        }
        return Optional.of(List.copyOf(firstOfEachCopy.values()).get(copies - 1).exemption());
    }

    /** Returns whether a replica that had a write may no longer have it, or the key may have other replicas. */
    public boolean mayHaveLostCopy(AcknowledgedWrite write) {
        return alters.isAlteredSince(write.partition(), write.began())
                || !gapsOf(write.partition()).affecting(write, false).isEmpty();
    }

    /**
     * Returns why a counter may lack increments: no more than were destroyed before their fsync, unless a whole copy is
     * gone. An alter can only cost the increments that began while a coordinator still used the former replication.
     *
     * @param missing the number of acknowledged increments that a read has missed
     * @param acknowledged the increments that have been acknowledged
     * @param valueOf returns the value of the counter in a copy of the partition
     */
    public Optional<Exemption> mayMissIncrements(
            PartitionId partition,
            Duration since,
            long missing,
            List<Increment> acknowledged,
            ToLongFunction<Partition> valueOf) {
        var openGaps = gapsOf(partition).between(since, ring.now());
        var lost = openGaps.losing(missing, acknowledged, valueOf).map(Gaps.Gap::exemption);
        if (lost.isPresent() || !mayQuorumsBeDisjoint(partition, since)) {
            return lost;
        }
        var later = acknowledged.stream()
                .filter(increment -> !alters.isAlteredSince(partition, increment.began()))
                .toList();
        long missingLater = missing - (acknowledged.size() - later.size());
        boolean isExplained = missingLater <= 0
                || openGaps.losing(missingLater, later, valueOf).isPresent();
        return isExplained ? Optional.of(AlterRules.altered(partition)) : Optional.empty();
    }

    /** Returns why the conditional writes of a partition need not be linearizable. */
    public Optional<Exemption> mayContradict(PartitionId partition, Duration since) {
        return gapsOf(partition).between(since, ring.now()).all().stream()
                .filter(gap -> !gap.sparesPaxos())
                .findFirst()
                .map(gap -> Rule.PAXOS_STATE_LOST.because(gap.exemption().evidence()))
                .or(() -> mayQuorumsBeDisjoint(partition, since)
                        ? Optional.of(AlterRules.altered(partition))
                        : Optional.empty());
    }

    /**
     * Returns whether the quorums before and after an alter have no replica in common, or only replicas that have lost
     * their whole copy. Streaming from a quorum does not restore such a copy, because the write is no longer on a quorum.
     * A power loss does not count here: its own rule excuses the data that it destroyed.
     */
    private boolean mayQuorumsBeDisjoint(PartitionId partition, Duration since) {
        var overlap = alters.ofQuorums(partition, since);
        return overlap.isReduced()
                && overlap.replicas()
                        <= gapsOf(partition).between(since, ring.now()).lostCopies();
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
     * Returns why a read may miss a write because of what their coordinators knew. With gossip, a coordinator can use
     * replicas that the other has replaced, or ignore a member that it has quarantined.
     */
    public static Optional<Exemption> staleView(Attempt write, Attempt read) {
        if (read.known().areOlderThan(write.known()) || read.known().lackOneOf(write.known())) {
            return Optional.of(staleView(read.coordinator()));
        }
        return write.known().lackOneOf(read.known()) ? Optional.of(staleView(write.coordinator())) : Optional.empty();
    }

    /** Returns why a read may miss any write: with gossip, its coordinator still used a former replica. */
    public Optional<Exemption> staleView(RequestRef read, PartitionId partition) {
        return ProtocolRules.of(ring).staleView(rings, read, partition);
    }

    static Exemption staleView(NodeId coordinator) {
        return Rule.STALE_VIEW.because(coordinator + " had not yet learned that the replicas changed");
    }

    /**
     * Returns why a read may miss a value that an earlier read has returned. The write failed while a present replica was
     * pending: streaming may have preceded it, and read repair does not reach a pending replica. With the metadata log it
     * reaches enough of them for a quorum read.
     */
    public Optional<Exemption> failedWrite(Attempt write, Attempt earlierRead, Attempt read) {
        boolean areQuorums = !BELOW_QUORUM.contains(earlierRead.request().level())
                && !BELOW_QUORUM.contains(read.request().level());
        if (areQuorums && ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG) {
            return Optional.empty();
        }
        boolean wasPending = read.known().nodes().stream()
                .anyMatch(node -> write.wasKnownReplica(node) && !earlierRead.wasKnownReplica(node));
        return wasPending && !write.result().isSuccess()
                ? Optional.of(Rule.FAILED_WRITE.because("the write failed while the key moved to a new replica"))
                : Optional.empty();
    }

    /** A write of a quorum survives the loss of one copy on another replica, from which a repair of all members restores it. */
    private boolean isRepaired(AcknowledgedWrite write, Gaps.Gap gap, Duration by) {
        var unrepaired = new TreeSet<>(rings.latest().nodes());
        for (var operation : history.operations()) {
            if (operation.hasRepaired()
                    && operation.started().compareTo(gap.at()) >= 0
                    && operation.ended().orElseThrow().compareTo(by) <= 0) {
                unrepaired.remove(operation.node());
            }
        }
        var latest = rings.replications().latest(write.partition().table().keyspace());
        boolean hadOtherCopy = !alters.isAlteredSince(write.partition(), write.began())
                && latest.replicationFactor(rings.latest()) > 1;
        return unrepaired.isEmpty() && write.isOnQuorum() && hadOtherCopy;
    }

    private Gaps gapsOf(PartitionId partition) {
        int recorded = history.losses().all().size()
                + rings.changes().size()
                + rings.reports().size()
                + rings.refills().size();
        if (recorded != events) {
            events = recorded;
            gaps.clear();
        }
        return gaps.computeIfAbsent(partition, any -> new GapRules(history, partition).find());
    }
}
