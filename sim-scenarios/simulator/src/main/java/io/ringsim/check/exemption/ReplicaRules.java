package io.ringsim.check.exemption;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.Loss;
import io.ringsim.history.RingHistory;
import io.ringsim.history.RunHistory;
import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether one replica may lack an acknowledged write on its disk. Each public {@code excuse} method lists the
 * rules that apply to one check, and returns empty if the replica must have the write. An instance is valid only until
 * the simulation advances. Not thread-safe.
 *
 * <p>A method that is named after a {@link Rule}, such as {@code lostDisk}, returns an exemption if that rule applies.
 */
public final class ReplicaRules {
    /** The time beyond the write timeout within which a coordinator has stored the hints of a write. */
    private static final Duration HINT_STORAGE_TIME = Duration.ofSeconds(3);

    private static final Duration NEVER = Duration.ofNanos(-1);

    private final RingInspector ring;
    private final RunHistory history;
    private final RingHistory rings;
    private final AlterRules alters;
    private final JoinerRules joiners;
    private final List<TrackedOperation> operations;
    private final ProtocolRules protocol;

    private final Map<NodeId, List<StoredHint>> hintsOnDisk = new HashMap<>();

    public ReplicaRules(RunHistory history) {
        this.ring = history.ring();
        this.history = history;
        this.rings = history.rings();
        this.alters = new AlterRules(history);
        this.joiners = new JoinerRules(history);
        this.operations = history.operations();
        this.protocol = ProtocolRules.of(ring);
    }

    RunHistory history() {
        return history;
    }

    /** Returns why a replica may have lost a write that it acknowledged. */
    public Optional<Exemption> excuseLostWrite(AcknowledgedWrite write, NodeId replica) {
        return unsyncedWrite(write, replica).or(() -> lostDisk(write, replica)).or(() -> formerReplica(write, replica));
    }

    /** Returns why a replica may never have received a write, whether directly, as a hint or by streaming. */
    public Optional<Exemption> excuseMissedWrite(AcknowledgedWrite write, NodeId replica) {
        var hazard = findHazard(write, replica);
        if (hazard.isPresent()) {
            return history.allowsDocumentedLoss() ? hazard : Optional.empty();
        }
        // If the only replica that acknowledged the write has lost it, no hint is due to that replica.
        boolean wasOnlyHolder = List.of(replica).equals(List.copyOf(write.acknowledgedBy()));
        return unsyncedWrite(write, replica)
                .or(() -> wasOnlyHolder ? lostDisk(write, replica) : Optional.empty())
                .or(() -> rejectedWrite(write, replica))
                .or(() -> hintsDisabled(write, replica))
                .or(() -> expiredHint(write, replica))
                .or(() -> lostHint(write, replica))
                .or(() -> strandedHint(write, replica))
                .or(() -> protocol.excuseWriteOnStaleView(this, write, replica))
                .or(() ->
                        dependsOnStreaming(write, replica) ? excuseMissingAtSource(write, replica) : Optional.empty());
    }

    /**
     * Returns the known Cassandra defect, if any, that has permanently kept a write from a new replica. Such a defect
     * excuses the replica only if the scenario accepts documented data loss.
     */
    public Optional<Exemption> findHazard(AcknowledgedWrite write, NodeId replica) {
        boolean hasReturnedSince = ring.node(replica)
                .lastReturn()
                .filter(at -> !write.beganAfter(at))
                .isPresent();
        if (hasReturnedSince && !write.acknowledgedBy().contains(replica)) {
            return Optional.of(Rule.RETURNED_NODE.because(
                    replica + " was removed or replaced, and has rejoined with its old data; run repair"));
        }
        if (write.sentTo().contains(replica)) {
            return Optional.empty();
        }
        return history.findSkippedAttempt(write.partition(), replica)
                .filter(attempt -> write.beganAfter(attempt.startedAt()))
                .map(ReplicaRules::skippedRange)
                .or(() -> joiners.findEviction(write, replica));
    }

    static Exemption skippedRange(TrackedOperation attempt) {
        return Rule.SKIPPED_RANGE.because("the repeated " + attempt.name() + " of " + attempt.node()
                + " skipped the ranges that it had streamed before the write ("
                + (attempt.hasRequestType(Decommission.class) ? "CASSANDRA-16290" : "CASSANDRA-17679")
                + "); run repair");
    }

    private Optional<Exemption> excuseMissingAtSource(AcknowledgedWrite write, NodeId replica) {
        return lossAtSource(write)
                .or(() -> deadReplica(write, replica))
                .or(() -> reportedMissing(write))
                .or(() -> alteredReplication(write, replica))
                .or(() -> notStreamed(write, replica))
                .or(() -> lostRange(write))
                .or(() -> protocol.excuseHintForFormerReplica(this, write, replica));
    }

    /** Returns why a repair that began after a write need not have brought the write to a replica. */
    public Optional<Exemption> excuseUnrepairedWrite(AcknowledgedWrite write, NodeId replica, TrackedOperation repair) {
        return movedDuringRepair(write, repair)
                .or(() -> unsyncedWrite(
                        write, replica, repair.startedAt(), repair.endedAt().orElseThrow()))
                .or(() -> noSurvivingCopy(write))
                .or(() -> lostRange(write))
                .or(() -> leftWithOnlyCopy(write))
                .or(() -> leftOnFormerReplicas(write));
    }

    /** Excuses a repair if a write has missed a joining node, and has reached only the nodes that the join displaced. */
    private Optional<Exemption> leftOnFormerReplicas(AcknowledgedWrite write) {
        return Collections.disjoint(write.holders(), rings.replicas(write.partition()))
                ? joiners.excuseMissedWrite(write)
                : Optional.empty();
    }

    /**
     * Excuses a repair if the only node that had a write has left, and its repeated decommission skipped the range. The
     * receiver of that range may have passed it on since.
     */
    private Optional<Exemption> leftWithOnlyCopy(AcknowledgedWrite write) {
        if (!history.allowsDocumentedLoss() || write.isOnReplica(history)) {
            return Optional.empty();
        }
        var holders = write.holders();
        return allReplicasOfRun(write).stream()
                .filter(receiver -> !write.sentTo().contains(receiver))
                .flatMap(receiver -> history.findSkippedAttempt(write.partition(), receiver).stream())
                .filter(attempt -> attempt.hasRequestType(Decommission.class)
                        && write.beganAfter(attempt.startedAt())
                        && List.of(attempt.node()).equals(holders))
                .findFirst()
                .map(ReplicaRules::skippedRange);
    }

    /** Returns why the batchlog need not have completed a batch with these writes. */
    public Optional<Exemption> excuseTornBatch(List<AcknowledgedWrite> parts) {
        var batch = parts.get(0);
        for (var node : ring.nodes()) {
            if (hadHintsDisabled(node, batch.began(), ring.now())) {
                return Optional.of(Rule.HINTS_DISABLED.because("hinted handoff was disabled on " + node));
            }
            for (var part : parts) {
                var lost = unsyncedWrite(part, node.id(), part.began(), ring.now());
                if (lost.isPresent()) {
                    return lost;
                }
            }
        }
        return lostBatchlog(batch)
                .or(() -> expiredBatch(batch))
                .or(() -> parts.stream()
                        .filter(part -> !part.isOnReplica(history))
                        .flatMap(part -> lostPart(part).stream())
                        .findFirst());
    }

    /** Excuses a batch that is old enough for its batchlog entry or its hints to have expired, if any have. */
    private Optional<Exemption> expiredBatch(AcknowledgedWrite batch) {
        var age = ring.now().minus(batch.began());
        boolean isOld = ring.design().rowTables().stream()
                .anyMatch(table -> table.id().equals(batch.partition().table())
                        && table.gcGrace().compareTo(age) < 0);
        return Rule.LOST_BATCHLOG.when(
                isOld && ring.coordinatorReports().expiredHints() > 0,
                "writes have expired after gc_grace, before a replica had them");
    }

    /**
     * Excuses one write of a batch that may have been lost after the batchlog was replayed: a replica that had it died,
     * its hint was destroyed or stranded, or its range moved without its data.
     */
    private Optional<Exemption> lostPart(AcknowledgedWrite part) {
        for (var replica : allReplicasOfRun(part)) {
            if (hasDiedSince(part, replica)) {
                return Optional.of(
                        Rule.DEAD_REPLICA.because(replica + " died for good, and may have had the only copy"));
            }
            for (var loss : history.losses().all()) {
                if (wasDestroyedOnDisk(part, replica, loss)) {
                    return Optional.of(Rule.LOST_HINT.because(loss + ", and with it the hint"));
                }
            }
            var stranded = strandedHint(part, replica);
            if (stranded.isPresent()) {
                return stranded;
            }
        }
        return lostRange(part);
    }

    /** Returns why all replicas may lack a write, because its range has passed to them without its data. */
    private Optional<Exemption> lostRange(AcknowledgedWrite write) {
        if (write.isOnReplica(history)) {
            return Optional.empty();
        }
        var gaps = new GapRules(history, write.partition()).find();
        return gaps.findAffecting(write, /* forQuorums= */ false).stream()
                .map(Gaps.Gap::exemption)
                .filter(cause -> cause.rule() == Rule.REPORTED_MISSING || cause.rule() == Rule.NOT_STREAMED)
                .findFirst();
    }

    // Durability

    /**
     * Excuses a write that a power loss destroyed before its fsync. A node that did not acknowledge the write may have
     * received it at any time until now.
     */
    private Optional<Exemption> unsyncedWrite(AcknowledgedWrite write, NodeId node) {
        var latestReceivedAt = write.acknowledgedBy().contains(node) ? write.ended() : ring.now();
        return unsyncedWrite(write, node, write.began(), latestReceivedAt);
    }

    /** Excuses a write that the node received between two times, if a power loss destroyed it before its fsync. */
    private Optional<Exemption> unsyncedWrite(AcknowledgedWrite write, NodeId node, Duration from, Duration until) {
        for (var loss : history.losses().lossesSince(node, Loss.Kind.POWER_LOSS, from)) {
            if (loss.unsyncedSince().compareTo(until) <= 0 && loss.hasDestroyed(write.partition(), write.isIn())) {
                return Optional.of(unsyncedWrite(loss));
            }
        }
        return Optional.empty();
    }

    static Exemption unsyncedWrite(Loss loss) {
        return Rule.UNSYNCED_WRITE.because(loss + ", before the periodic sync of its commit log");
    }

    private Optional<Exemption> lostDisk(AcknowledgedWrite write, NodeId node) {
        return history.losses()
                .findEmptying(node, write.partition(), write.began())
                .map(ReplicaRules::lostCopy);
    }

    static Exemption lostCopy(Loss loss) {
        return (loss.kind() == Loss.Kind.BIT_ROT ? Rule.BIT_ROT : Rule.LOST_DISK).because(loss.toString());
    }

    /**
     * Excuses a node that may have deleted the key while it was not a replica, by a cleanup or by setting its old copy
     * aside. When the node becomes a replica again, it has only the writes that streaming brings.
     */
    private Optional<Exemption> formerReplica(AcknowledgedWrite write, NodeId node) {
        var partition = write.partition();
        var lastCleanupEnd = lastEnd(operation ->
                operation.hasRequestType(Cleanup.class) && operation.node().equals(node));
        boolean isSetAside = ring.node(node)
                .oldCopies()
                .beganSince(
                        write.began(),
                        partition.table().keyspace(),
                        partition.key().token());
        boolean mayBeDeleted = isSetAside || !write.beganAfter(lastCleanupEnd);
        return Rule.FORMER_REPLICA.when(
                mayBeDeleted && !wasReplica(write, node, Duration.ZERO),
                node + " was cleaned up, and was not a replica of the key throughout");
    }

    // Hints

    /** Excuses a replica whose disk was full. Cassandra stores no hint for a replica that responds with an error. */
    private Optional<Exemption> rejectedWrite(AcknowledgedWrite write, NodeId replica) {
        var faults = ((RowsNodeDisk) ring.node(replica).disk()).faultHistory();
        boolean wasFull =
                faults.wasFull(ring.now().minus(write.began()), ring.now().minus(hintDeadline(write)));
        return Rule.REJECTED_WRITE.when(
                wasFull && !ring.settings().requests().hints().coversRejections(),
                "the disk of " + replica + " was full, and a rejected write gets no hint");
    }

    /**
     * Excuses a replica that may have needed a hint because of a fault, while hinted handoff was disabled. If the
     * coordinator has left the ring, it may have transferred its hints to any node, so every node's setting counts.
     */
    private Optional<Exemption> hintsDisabled(AcknowledgedWrite write, NodeId replica) {
        var coordinator = ring.node(write.coordinator().orElseThrow());
        boolean wereDisabled = coordinator.isPresent()
                ? hadHintsDisabled(coordinator, write.began(), hintDeadline(write))
                : ring.nodes().stream().anyMatch(node -> hadHintsDisabled(node, write.began(), ring.now()));
        return Rule.HINTS_DISABLED.when(
                wereDisabled
                        && history.hadFault(hintDeadline(write))
                        && !write.acknowledgedBy().contains(replica),
                "hinted handoff was disabled");
    }

    private static boolean hadHintsDisabled(NodeInspector node, Duration from, Duration until) {
        return node.tunings(from, until).values().stream()
                .anyMatch(tuning -> tuning.requests().hints().window().isZero());
    }

    /**
     * Excuses a replica whose hints may have expired, if the repair that had to replace them did not complete. The run
     * already reports the failure of that repair. Nor can a repair bring a write of which no copy has survived.
     */
    private Optional<Exemption> expiredHint(AcknowledgedWrite write, NodeId replica) {
        if (ring.coordinatorReports().expiredHints() == 0) {
            return Optional.empty();
        }
        var unfinishedRepair = history.processes().wasResponsive(replica, Duration.ZERO, ring.now())
                ? Optional.<Exemption>empty()
                : RefillRules.unfinishedRepair(ring, allReplicasOfRun(write), write.began());
        return unfinishedRepair.or(() -> write.isOnReplica(history) ? Optional.empty() : noSurvivingCopy(write));
    }

    /** Excuses a replica whose hint was destroyed, either in the coordinator's memory or on a disk. */
    private Optional<Exemption> lostHint(AcknowledgedWrite write, NodeId replica) {
        for (var loss : history.losses().all()) {
            if (write.beganAfter(loss.at())) {
                continue;
            }
            if (wasDestroyedOnDisk(write, replica, loss)) {
                return Optional.of(Rule.LOST_HINT.because(loss + ", and with it the hint"));
            }
            if (wasInFlight(write, replica, loss)) {
                return Optional.of(Rule.LOST_HINT.because(loss + ", before it had stored the hint"));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the coordinator stopped before it had stored the hint, while it may still have been waiting for
     * the replica or for its own disk.
     */
    private boolean wasInFlight(AcknowledgedWrite write, NodeId replica, Loss loss) {
        boolean needsHint = !write.acknowledgedBy().contains(replica) || dependsOnStreaming(write, replica);
        return needsHint
                && (loss.kind() == Loss.Kind.STOP || loss.kind() == Loss.Kind.POWER_LOSS)
                && write.coordinator().equals(Optional.of(loss.node()))
                && loss.blockedSince().compareTo(hintDeadline(write)) <= 0
                && loss.keptHints().stream().noneMatch(isOwedTo(write, replica));
    }

    /**
     * Returns whether a loss has destroyed a stored hint for the replica. A disk loss can destroy any hint, but a power
     * loss only a recent one. A coordinator stores its own hints by the {@link #hintDeadline}, whereas a transferred
     * hint, or a copy for a new replica, can be stored at any later time.
     */
    private boolean wasDestroyedOnDisk(AcknowledgedWrite write, NodeId replica, Loss loss) {
        boolean mayBeRecent = !write.coordinator().equals(Optional.of(loss.node()))
                || dependsOnStreaming(write, replica)
                || loss.unsyncedSince().compareTo(hintDeadline(write)) <= 0;
        boolean mayDestroy = loss.kind() == Loss.Kind.DISK_LOSS || (loss.kind() == Loss.Kind.POWER_LOSS && mayBeRecent);
        return mayDestroy && loss.lostHints().stream().anyMatch(isOwedTo(write, replica));
    }

    /** Excuses a replica whose hint is still on the disk of a node that is down or evicted. */
    private Optional<Exemption> strandedHint(AcknowledgedWrite write, NodeId replica) {
        for (var node : ring.nodes()) {
            if (isStranded(node, write)
                    && hintsOnDisk.computeIfAbsent(node.id(), history.losses()::hintsOn).stream()
                            .anyMatch(isOwedTo(write, replica))) {
                return Optional.of(Rule.STRANDED_HINT.because("the hint is on " + node + ", which is down or evicted"));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a node can no longer deliver the hints and batchlog entries that it may have for a write. A
     * completed decommission has handed them off, except that Cassandra can miss those of writes during the
     * decommission.
     */
    private boolean isStranded(NodeInspector node, AcknowledgedWrite write) {
        if (node.mode() != Mode.DECOMMISSIONED) {
            return !node.isRunning() || !node.isPresent();
        }
        boolean awaitsAll = ring.settings().operations().rules().has(Improvement.AWAITS_LAST_HINTS);
        boolean hasHandedOff = operations.stream()
                .filter(operation -> operation.hasRequestType(Decommission.class)
                        && operation.node().equals(node.id())
                        && operation.isCompleted())
                .anyMatch(decommission -> awaitsAll || hintDeadline(write).compareTo(decommission.startedAt()) < 0);
        return !hasHandedOff && !history.processes().wasResponsive(node.id(), write.began(), ring.now());
    }

    /**
     * Returns a filter for the hints that would bring a write to a replica. For a new replica, a hint for any node
     * counts, because that node may have been its stream source.
     */
    private Predicate<StoredHint> isOwedTo(AcknowledgedWrite write, NodeId replica) {
        boolean isNewReplica = dependsOnStreaming(write, replica);
        return hint -> (isNewReplica || hint.replica().equals(replica)) && write.isIn(hint);
    }

    /** Returns the time by which the coordinator has stored the hints of a write, unless a fault holds it up. */
    Duration hintDeadline(AcknowledgedWrite write) {
        var coordinator = ring.node(write.coordinator().orElseThrow());
        var timeout = coordinator.tuningAt(write.began()).requests().writeRequestTimeout();
        return write.ended().plus(timeout).plus(HINT_STORAGE_TIME);
    }

    /**
     * Excuses a batch whose batchlog entry may have been lost or stranded. The entry is on two peers of the
     * coordinator, and the client cannot tell which ones, so every node is considered.
     */
    private Optional<Exemption> lostBatchlog(AcknowledgedWrite batch) {
        for (var node : ring.nodes()) {
            for (var loss : history.losses().lossesSince(node.id(), Loss.Kind.POWER_LOSS, batch.began())) {
                if (loss.unsyncedSince().compareTo(hintDeadline(batch)) <= 0) {
                    return Optional.of(Rule.LOST_BATCHLOG.because(loss + ", before its batchlog was fsynced"));
                }
            }
            if (history.losses()
                    .lastBatchlogLoss(node.id())
                    .filter(lost -> !batch.beganAfter(lost))
                    .isPresent()) {
                return Optional.of(Rule.LOST_BATCHLOG.because(node + " lost its disk, which had batchlog entries"));
            }
            boolean mayHaveReceived = node.isRunning()
                    || history.losses().all().stream()
                            .anyMatch(stop -> stop.node().equals(node.id()) && !batch.beganAfter(stop.at()));
            if (mayHaveReceived && isStranded(node, batch) && ((RowsNodeDisk) node.disk()).hasBatches()) {
                return Optional.of(Rule.LOST_BATCHLOG.because(node + " has batchlog entries, and is down or evicted"));
            }
        }
        return Optional.empty();
    }

    // Range movements

    /** Excuses a new replica if a power loss destroyed the write on a node from which it may have streamed. */
    private Optional<Exemption> lossAtSource(AcknowledgedWrite write) {
        for (var source : allReplicasOfRun(write)) {
            var lost = unsyncedWrite(write, source);
            if (lost.isPresent()) {
                return Optional.of(Rule.LOSS_AT_SOURCE.because(lost.get().evidence()));
            }
        }
        return Optional.empty();
    }

    /**
     * Excuses a write below QUORUM that a replaced node may have had. A replacement streams from only as many replicas
     * as are needed to find every write that reached a quorum.
     */
    private Optional<Exemption> deadReplica(AcknowledgedWrite write, NodeId replica) {
        for (var dead : allReplicasOfRun(write)) {
            // A node that replaces itself may have received the write after the acknowledgement, and so got no hint.
            boolean mayHaveHad =
                    write.acknowledgedBy().isEmpty() || write.acknowledgedBy().contains(dead) || dead.equals(replica);
            boolean isReplaced = !write.beganAfter(lastEnd(operation -> operation.hasRequestType(Replace.class)
                    && operation.deadNode().equals(Optional.of(dead))));
            if (!write.isOnQuorum() && mayHaveHad && isReplaced) {
                return Optional.of(Rule.DEAD_REPLICA.because(dead + " was replaced, and no quorum had the write"));
            }
        }
        return Optional.empty();
    }

    private Optional<Exemption> reportedMissing(AcknowledgedWrite write) {
        for (var report : rings.reports()) {
            if (!write.beganAfter(report.at()) && covers(report, write.partition()) && wasMoveDisturbed(write)) {
                return Optional.of(reportedMissing(report));
            }
        }
        return Optional.empty();
    }

    static boolean covers(RingHistory.Report report, PartitionId partition) {
        return report.missingData().keyspace().equals(partition.table().keyspace())
                && report.missingData().ranges().stream()
                        .anyMatch(range -> range.contains(partition.key().token()));
    }

    static Exemption reportedMissing(RingHistory.Report report) {
        return Rule.REPORTED_MISSING.because(
                report.missingData().replica() + " was reported to be missing the key's range: "
                        + report.missingData().reason());
    }

    /**
     * Excuses a replica that gained the key through an alter, which streams no data. A later repair or rebuild ends the
     * excuse, unless the write's copies may be gone, or the write may exist only as a hint.
     */
    private Optional<Exemption> alteredReplication(AcknowledgedWrite write, NodeId replica) {
        if (alters.streams() || !alters.isAlteredSince(write.partition(), write.began())) {
            return Optional.empty();
        }
        boolean isOnFormerReplicas = write.level() != ConsistencyLevel.ANY
                && !alters.isLoweredSince(write)
                && write.beganAfter(lastEnd(operation -> operation.deadNode().isPresent()));
        boolean isRefilled = alters.isRepaired(write, ring.now()) || alters.isRebuilt(write, replica);
        return isOnFormerReplicas && isRefilled ? Optional.empty() : Optional.of(alters.exemption(write.partition()));
    }

    /**
     * Excuses a replica that gained the key without streaming. A later rebuild copies from a single replica, which may
     * have missed the write because of a fault.
     */
    private Optional<Exemption> notStreamed(AcknowledgedWrite write, NodeId replica) {
        return Rule.NOT_STREAMED.when(
                !write.beganAfter(lastMoveEnd(write, move -> move.hasEffect(Effect.SKIPS_STREAMING)))
                        && wasMoveDisturbed(write),
                replica + " gained the key without streaming it from enough replicas");
    }

    /** Returns whether a fault may have kept a write from a replica that a later range movement used as a source. */
    boolean wasMoveDisturbed(AcknowledgedWrite write) {
        var lastMoveEnd = lastMoveEnd(write, any -> true);
        return !write.beganAfter(lastMoveEnd)
                && history.hadFault(hintDeadline(write))
                && history.hadTemporaryFault(lastMoveEnd);
    }

    /** Returns whether a replica depends on streaming for a write, because it has gained the key since. */
    private boolean dependsOnStreaming(AcknowledgedWrite write, NodeId replica) {
        return !write.sentTo().contains(replica) || !wasReplica(write, replica, write.began());
    }

    // Repair

    /**
     * Excuses a repair after whose start the key's replicas changed. A repair compares only the replicas that its
     * coordinator knew when the repair began.
     */
    private Optional<Exemption> movedDuringRepair(AcknowledgedWrite write, TrackedOperation repair) {
        boolean hasMoved = !allReplicasOfRun(write).stream().allMatch(node -> wasReplica(write, node, Duration.ZERO));
        boolean beganEarly = repair.startedAt().compareTo(lastMoveEnd(write, any -> true)) <= 0
                || alters.isAlteredSince(write.partition(), repair.startedAt())
                || protocol.mayUseOldRing(rings, repair);
        return Rule.MOVED_DURING_REPAIR.when(
                hasMoved && beganEarly, "the replicas of the key changed after the repair began");
    }

    /**
     * Excuses a repair if no replica may have had the write any more: the nodes that had it have died, were not real
     * replicas, lost it in a power loss or with their disk, or were displaced by a bootstrap or an alter.
     */
    private Optional<Exemption> noSurvivingCopy(AcknowledgedWrite write) {
        var holders = write.holders();
        if (!holders.isEmpty() && holders.stream().allMatch(node -> hasDiedSince(write, node))) {
            return Optional.of(Rule.DEAD_REPLICA.because("every replica that acknowledged the write died for good"));
        }
        if (mayBeLostWithItsOnlyCopy(write)) {
            return Optional.of(Rule.DEAD_REPLICA.because("a replica died for good, and may have had the only copy"));
        }
        var replicas = allReplicasOfRun(write);
        if (!holders.isEmpty() && Collections.disjoint(holders, replicas)) {
            return protocol.excuseWriteOnStaleView(this, write, replicas.get(0));
        }
        Optional<Exemption> lost = Optional.empty();
        for (var node : holders) {
            var lostOnNode = unsyncedWrite(write, node).or(() -> lostDisk(write, node));
            boolean stillHasWrite = lostOnNode.isEmpty()
                    && write.acknowledgedBy().contains(node)
                    && wasReplica(write, node, Duration.ZERO);
            if (stillHasWrite) {
                return Optional.empty();
            }
            lost = lost.or(() -> lostOnNode);
        }
        lost = lost.or(() -> displacedHolder(write, holders));
        return lost.isEmpty() && alters.isLoweredSince(write) ? Optional.of(alters.exemption(write.partition())) : lost;
    }

    /** Returns whether no replica has a write that one unknown replica acknowledged, as in a batch, and one has died. */
    private boolean mayBeLostWithItsOnlyCopy(AcknowledgedWrite write) {
        boolean needsOneReplica = write.level() == ConsistencyLevel.ONE || write.level() == ConsistencyLevel.LOCAL_ONE;
        return needsOneReplica
                && write.acknowledgedBy().isEmpty()
                && write.sentTo().stream().anyMatch(node -> hasDiedSince(write, node))
                && !write.isOnReplica(history);
    }

    /** Excuses a write whose replicas were all displaced by a bootstrap without consistent range movement. */
    private Optional<Exemption> displacedHolder(AcknowledgedWrite write, List<NodeId> holders) {
        boolean hasJoinedSince = !write.beganAfter(lastMoveEnd(write, move -> move.hasRequestType(Bootstrap.class)));
        boolean areDisplaced = holders.stream().noneMatch(node -> wasReplica(write, node, write.began()));
        return Rule.INCONSISTENT_MOVEMENT.when(
                !ring.settings().operations().consistentRangeMovement() && hasJoinedSince && areDisplaced,
                "a bootstrap displaced the replicas that had the write");
    }

    private boolean hasDiedSince(AcknowledgedWrite write, NodeId node) {
        return !write.beganAfter(lastEnd(operation -> operation.deadNode().equals(Optional.of(node))));
    }

    // The history of a key

    /** Returns whether a node has replicated the write's key from a time until now, on the same disk. */
    private boolean wasReplica(AcknowledgedWrite write, NodeId node, Duration since) {
        return history.losses().findEmptying(node, write.partition(), since).isEmpty()
                && rings.replicasSince(since, write.partition()).stream().allMatch(replicas -> replicas.contains(node));
    }

    /** Returns the nodes that have replicated the write's key at any time of the run. */
    private List<NodeId> allReplicasOfRun(AcknowledgedWrite write) {
        return rings.replicasSince(Duration.ZERO, write.partition()).stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Like {@link #lastEnd}, for the operations that move ranges of the write's keyspace. */
    Duration lastMoveEnd(AcknowledgedWrite write, Predicate<TrackedOperation> filter) {
        var keyspace = write.partition().table().keyspace();
        return lastEnd(
                operation -> operation.movesRanges() && operation.affectsKeyspace(keyspace) && filter.test(operation));
    }

    /**
     * Returns the latest end time of the matching operations, or {@link #NEVER} if there is none. An operation that is
     * still running counts as ending now.
     */
    private Duration lastEnd(Predicate<TrackedOperation> filter) {
        var last = NEVER;
        for (var operation : operations) {
            if (filter.test(operation)) {
                last = Collections.max(List.of(last, operation.endedAt().orElseGet(ring::now)));
            }
        }
        return last;
    }
}
