package io.ringsim.check.exemption;

import io.ringsim.check.exemption.Gaps.Gap;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Partition;
import io.ringsim.history.Loss;
import io.ringsim.history.RingHistory;
import io.ringsim.history.RunHistory;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the {@linkplain Gap gaps} of one partition: the events of a run after which a replica may lack earlier writes.
 * Each kind of event has its own method. An instance is used for a single call of {@link #find}.
 */
final class GapRules {
    /** The replicas from which a lost copy is restored. */
    private enum Sources {
        /** Enough replicas to include one that has each write of a quorum. */
        ENOUGH,
        /** One replica, or none. */
        TOO_FEW
    }

    private final RingInspector ring;
    private final RunHistory history;
    private final RingHistory rings;
    private final PartitionId partition;
    private final List<Gap> gaps = new ArrayList<>();

    GapRules(RunHistory history, PartitionId partition) {
        this.ring = history.ring();
        this.history = history;
        this.rings = history.rings();
        this.partition = partition;
    }

    Gaps find() {
        for (var loss : history.losses().all()) {
            if (loss.kind() == Loss.Kind.POWER_LOSS) {
                maybeAddUnsyncedWriteGap(loss);
            } else if (loss.hasEmptied(partition)) {
                maybeAddLostDiskGap(loss);
            }
        }
        rings.changes().forEach(this::addReplicaChangeGaps);
        rings.reports().forEach(this::maybeAddReportedGap);
        rings.refills().forEach(this::maybeAddRebuildGap);
        gaps.sort(Comparator.comparing(Gap::at));
        return new Gaps(gaps);
    }

    /**
     * Adds the gap of a power loss, if it destroyed data of the partition. With periodic commit log sync, a write is
     * acknowledged before its fsync. In Cassandra, the same is true of Paxos state.
     */
    private void maybeAddUnsyncedWriteGap(Loss loss) {
        var copy = loss.copies().get(partition);
        boolean protectsPaxos = ring.settings().engine().protectsPaxosState();
        if (copy == null && loss.lostPaxosState().contains(partition.key()) && !protectsPaxos) {
            // Only Paxos state is lost, so the data of the partition is the same before and after.
            var unchanged = Optional.of(Partition.empty(partition.key()));
            copy = new Loss.Copy(unchanged, unchanged, /* isOnAllOthers= */ true);
        }
        if (copy != null) {
            gaps.add(new Gap(
                    ReplicaRules.unsyncedWrite(loss),
                    loss.node(),
                    loss.at(),
                    new Gaps.AffectedPeriod(loss.unsyncedSince(), loss.at()),
                    loss.node()::equals,
                    Optional.of(copy),
                    new Gaps.Spared(copy.isOnAllOthers(), protectsPaxos)));
        }
    }

    /** Adds the gap of a replica that lost its disk or its copy, and can only get back what the other replicas have. */
    private void maybeAddLostDiskGap(Loss loss) {
        var replicas = rings.replicasAt(loss.at(), partition);
        // A damaged only copy is served again only after a forced repair, which reports its range.
        boolean isWithheld = loss.kind() == Loss.Kind.BIT_ROT
                && replicas.size() == 1
                && rings.reports().stream().noneMatch(report -> ReplicaRules.covers(report, partition));
        if (replicas.contains(loss.node()) && !isWithheld) {
            var exemption = ReplicaRules.lostCopy(loss);
            addLostCopyGap(
                    exemption, loss.node(), loss.at(), loss.at(), without(replicas, loss.node()), sourcesOfRestore());
        }
    }

    /**
     * Adds the gaps of a topology change. A new replica may lack writes if a repeated operation skipped its range, or
     * if it did not stream from the replica that it displaced, and so got only the writes that its sources had.
     */
    private void addReplicaChangeGaps(RingHistory.Change change) {
        var before = replicasIn(change.before(), change.at());
        var after = replicasIn(change.after(), change.at());
        var staying = after.stream().filter(before::contains).toList();
        for (var replica : after) {
            if (!before.contains(replica)) {
                history.findSkippedAttempt(partition, replica)
                        .ifPresent(attempt -> addLostCopyGap(
                                ReplicaRules.skippedRange(attempt),
                                attempt.node(),
                                change.at(),
                                change.at(),
                                staying,
                                Sources.TOO_FEW));
            }
        }

        var cause = causeOf(change);
        boolean hasSameReplicas = before.containsAll(after) && after.containsAll(before);
        if (cause.isPresent() && !hasSameReplicas) {
            addDisplacementGap(change, cause.get(), staying);
        }
    }

    /** Adds the gap of an operation that displaced a replica without streaming from that replica. */
    private void addDisplacementGap(RingHistory.Change change, TrackedOperation operation, List<NodeId> staying) {
        var owner = operation.deadNode().orElse(operation.node());
        var evidence = operation.name() + " " + operation.node()
                + " gave the key to a node that did not copy it from the displaced replica";
        if (operation.hasRequestType(Bootstrap.class)) {
            // The joining node gets the later writes as a pending replica.
            var until = operation.progress().startedAt().orElse(change.at());
            addLostCopyGap(
                    Rule.INCONSISTENT_MOVEMENT.because(evidence), owner, change.at(), until, staying, Sources.TOO_FEW);
        } else if (!operation.hasEffect(Effect.STREAMS_GAINED_RANGES)) {
            addLostCopyGap(
                    Rule.NOT_STREAMED.because(evidence), owner, change.at(), change.at(), staying, Sources.TOO_FEW);
        } else {
            var rule = ProtocolRules.of(ring).ruleAfterRestore();
            addLostCopyGap(rule.because(evidence), owner, change.at(), change.at(), staying, sourcesOfRestore());
        }
    }

    /** Returns the operation that caused a change, or empty if that operation streamed from the displaced replicas. */
    private Optional<TrackedOperation> causeOf(RingHistory.Change change) {
        var settings = ring.settings().operations();
        int replicaCount = replicasIn(change.before(), change.at()).size();
        int factor = replicationAt(change.at()).replicationFactor(change.before());
        boolean isStrict = settings.consistentRangeMovement()
                && StreamRules.excuseAnySource(settings.rules(), replicaCount, factor)
                        .isEmpty();
        Optional<TrackedOperation> cause = Optional.empty();
        for (var operation : history.operations()) {
            var dead = operation.deadNode();
            boolean hasEvicted = dead.isPresent()
                    && change.before().isMember(dead.get())
                    && !change.after().isMember(dead.get());
            boolean hasJoined = !change.before().isMember(operation.node())
                    && change.after().isMember(operation.node())
                    && !hasReturnedBy(operation.node(), change.at());
            boolean usesAnySource = operation.hasRequestType(Replace.class)
                    || operation.hasRequestType(Join.class)
                    || (operation.hasRequestType(Bootstrap.class) && !isStrict);
            boolean displacesReplica = hasEvicted || (hasJoined && usesAnySource);
            if (displacesReplica && operation.startedAt().compareTo(change.at()) <= 0) {
                cause = Optional.of(operation);
            }
        }
        return cause;
    }

    /** Returns whether an evicted node has rejoined. Its original join does not excuse the writes that it has missed. */
    private boolean hasReturnedBy(NodeId node, Duration time) {
        return ring.find(node)
                .flatMap(NodeInspector::lastReturn)
                .filter(at -> at.compareTo(time) <= 0)
                .isPresent();
    }

    /** Adds a gap for a range that an operation has reported as missing. The operator must repair such a range. */
    private void maybeAddReportedGap(RingHistory.Report report) {
        if (ReplicaRules.covers(report, partition)) {
            var replicas = replicasIn(report.members(), report.at());
            var staying = report.deadNode().isPresent()
                    ? without(replicas, report.deadNode().get())
                    : replicas;
            addLostCopyGap(
                    ReplicaRules.reportedMissing(report),
                    report.deadNode().orElse(report.missingData().replica()),
                    report.at(),
                    report.at(),
                    staying,
                    Sources.TOO_FEW);
        }
    }

    /**
     * Adds the gap of a rebuild that fills a range which was gained without streaming. A rebuild copies from a single
     * replica, so the rebuilt node lacks every write that this source lacks.
     */
    private void maybeAddRebuildGap(RingHistory.Refill rebuild) {
        var replicas = replicasIn(rebuild.members(), rebuild.at());
        boolean followsGain = history.operations().stream()
                .anyMatch(gain -> gain.hasEffect(Effect.SKIPS_STREAMING)
                        && gain.startedAt().compareTo(rebuild.at()) <= 0);
        if (followsGain && replicas.contains(rebuild.node())) {
            var exemption =
                    Rule.NOT_STREAMED.because("rebuild " + rebuild.node() + " copies each range from only one replica");
            addLostCopyGap(
                    exemption,
                    rebuild.node(),
                    rebuild.at(),
                    rebuild.at(),
                    without(replicas, rebuild.node()),
                    Sources.TOO_FEW);
        }
    }

    /**
     * Adds a gap in which a whole copy of the partition is lost.
     *
     * @param owner the node whose copy is destroyed or left behind
     * @param at the time of the event
     * @param until the time after which new writes are not affected
     * @param staying the replicas that keep their data
     */
    private void addLostCopyGap(
            Exemption exemption, NodeId owner, Duration at, Duration until, List<NodeId> staying, Sources sources) {
        boolean sparesQuorums =
                sources == Sources.ENOUGH && replicationAt(at).replicationFactor(rings.latestRing()) > 1;
        boolean sparesPaxos = sparesQuorums && ring.settings().engine().protectsPaxosState();
        gaps.add(new Gap(
                exemption,
                owner,
                at,
                Gaps.AffectedPeriod.endingAt(until),
                node -> !staying.contains(node),
                Optional.empty(),
                new Gaps.Spared(sparesQuorums, sparesPaxos)));
    }

    private List<NodeId> replicasIn(TokenRing members, Duration at) {
        return rings.replicas(members, replicationAt(at), partition.key());
    }

    private ReplicationStrategy replicationAt(Duration time) {
        return rings.replications().strategyAt(partition.table().keyspace(), time);
    }

    /**
     * Returns whether the protocol restores a dead node's ranges from enough replicas. If such a protocol finds too few
     * for a range, it reports that range, which {@link #maybeAddReportedGap} covers.
     */
    private Sources sourcesOfRestore() {
        return ProtocolRules.of(ring).ruleAfterRestore() == Rule.DEAD_REPLICA ? Sources.ENOUGH : Sources.TOO_FEW;
    }

    private static List<NodeId> without(List<NodeId> nodes, NodeId node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }
}
