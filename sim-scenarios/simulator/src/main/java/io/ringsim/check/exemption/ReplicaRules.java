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
import io.ringsim.operation.TopologyProtocol;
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
 * Decides whether one replica may lack an acknowledged write on its disk. It is the only judge of that question. Each
 * public method lists the rules that apply to one check, and returns empty if the replica must have the write. An
 * instance is valid until the ring runs again. Not thread-safe.
 */
public final class ReplicaRules {
    /** The time beyond the write timeout within which a coordinator has stored the hints of a write. */
    private static final Duration HINT_STORAGE_TIME = Duration.ofSeconds(3);

    private static final Duration NEVER = Duration.ofNanos(-1);

    private final RingInspector ring;
    private final RunHistory history;
    private final RingHistory rings;
    private final AlterRules alters;
    private final List<TrackedOperation> operations;
    private final ProtocolRules protocol;

    private final Map<NodeId, List<StoredHint>> hintsOnDisk = new HashMap<>();

    public ReplicaRules(RunHistory history) {
        this.ring = history.ring();
        this.history = history;
        this.rings = history.rings();
        this.alters = new AlterRules(history);
        this.operations = history.operations();
        this.protocol = ProtocolRules.of(ring);
    }

    RunHistory history() {
        return history;
    }

    /** Returns why a replica may have lost a write that it acknowledged. */
    public Optional<Exemption> mayHaveLost(AcknowledgedWrite write, NodeId replica) {
        return unsyncedWrite(write, replica).or(() -> lostDisk(write, replica)).or(() -> formerReplica(write, replica));
    }

    /** Returns why neither the write itself, nor a hint, nor streaming need have reached a replica. */
    public Optional<Exemption> mayHaveMissed(AcknowledgedWrite write, NodeId replica) {
        var hazard = hazard(write, replica);
        if (hazard.isPresent()) {
            return history.allowsDocumentedLoss() ? hazard : Optional.empty();
        }
        return unsyncedWrite(write, replica)
                .or(() -> rejectedWrite(write, replica))
                .or(() -> hintsDisabled(write, replica))
                .or(() -> expiredHint(write, replica))
                .or(() -> lostHint(write, replica))
                .or(() -> strandedHint(write, replica))
                .or(() -> protocol.staleView(this, write, replica))
                .or(() -> hasStreamed(write, replica) ? mayBeMissingAtSource(write, replica) : Optional.empty());
    }

    /**
     * Returns the cause if a known hazard of Cassandra has kept a write from a new replica for good. It excuses the
     * replica only if the scenario expects such losses.
     */
    public Optional<Exemption> hazard(AcknowledgedWrite write, NodeId replica) {
        if (write.sentTo().contains(replica)) {
            return Optional.empty();
        }
        return history.skippedSince(write.partition(), replica)
                .filter(attempt -> write.isAfter(attempt.started()))
                .map(ReplicaRules::skippedRange)
                .or(() -> evictedJoiner(write, replica));
    }

    private Optional<Exemption> evictedJoiner(AcknowledgedWrite write, NodeId replica) {
        if (ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG) {
            return Optional.empty();
        }
        var coordinator = write.coordinator().orElseThrow();
        var join = history.lastStreamed(write.partition(), replica).filter(operation -> operation.has(Effect.JOINS));
        boolean wasStreaming = join.isPresent()
                && join.get().progress().began().filter(write::isAfter).isPresent()
                && !write.isAfter(join.get().ended().orElseGet(ring::now));
        boolean wasUnknown = rings.timelines().statesSince(coordinator, write.began()).stream()
                .anyMatch(state -> !state.knowledge().view().knows(replica));
        return Rule.EVICTED_JOINER.when(
                wasStreaming && wasUnknown,
                coordinator + " did not know " + replica + " while it streamed (CASSANDRA-15439); run repair");
    }

    static Exemption skippedRange(TrackedOperation attempt) {
        return Rule.SKIPPED_RANGE.because("the repeated " + attempt.name() + " of " + attempt.node()
                + " skipped the ranges that it had streamed before the write ("
                + (attempt.is(Decommission.class) ? "CASSANDRA-16290" : "CASSANDRA-17679") + "); run repair");
    }

    private Optional<Exemption> mayBeMissingAtSource(AcknowledgedWrite write, NodeId replica) {
        return lossAtSource(write)
                .or(() -> deadReplica(write, replica))
                .or(() -> reportedMissing(write))
                .or(() -> alteredReplication(write, replica))
                .or(() -> notStreamed(write, replica))
                .or(() -> lostRange(write))
                .or(() -> protocol.hintForFormerReplica(this, write, replica));
    }

    /** Returns why a repair that began after a write need not have brought the write to a replica. */
    public Optional<Exemption> mayBeUnrepaired(AcknowledgedWrite write, NodeId replica, TrackedOperation repair) {
        return movedDuringRepair(write, repair)
                .or(() -> unsyncedWrite(
                        write, replica, repair.started(), repair.ended().orElseThrow()))
                .or(() -> noSurvivingCopy(write))
                .or(() -> lostRange(write));
    }

    /** Returns why the batchlog need not have completed a batch with these writes. */
    public Optional<Exemption> mayBeTorn(List<AcknowledgedWrite> parts) {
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
                .or(() -> parts.stream()
                        .filter(part -> !part.isOnReplica(history))
                        .flatMap(part -> lostPart(part).stream())
                        .findFirst());
    }

    /** A write of a batch can be lost after its replay: with the replicas that had it, or as the hint of a departing node. */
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
        return gaps.affecting(write, false).stream()
                .map(Gaps.Gap::exemption)
                .filter(cause -> cause.rule() == Rule.REPORTED_MISSING || cause.rule() == Rule.NOT_STREAMED)
                .findFirst();
    }

    // Durability

    /** A replica that did not acknowledge the write may have received it at any later time. */
    private Optional<Exemption> unsyncedWrite(AcknowledgedWrite write, NodeId node) {
        var received = write.acknowledgedBy().contains(node) ? write.ended() : ring.now();
        return unsyncedWrite(write, node, write.began(), received);
    }

    /** A power loss has destroyed the node's copy, which it received between two times and need not have fsynced yet. */
    private Optional<Exemption> unsyncedWrite(AcknowledgedWrite write, NodeId node, Duration from, Duration until) {
        for (var loss : history.losses().of(node, Loss.Kind.POWER_LOSS, from)) {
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
        return history.losses().of(node, Loss.Kind.DISK_LOSS, write.began()).stream()
                .findFirst()
                .map(loss -> Rule.LOST_DISK.because(loss.toString()));
    }

    /** A node may delete a key while it is no replica, and gets the key by streaming when it becomes one again. */
    private Optional<Exemption> formerReplica(AcknowledgedWrite write, NodeId node) {
        var partition = write.partition();
        var lastCleanupEnd = lastEnd(
                operation -> operation.is(Cleanup.class) && operation.node().equals(node));
        boolean isSetAside = ring.node(node)
                .oldCopies()
                .beganSince(
                        write.began(),
                        partition.table().keyspace(),
                        partition.key().token());
        boolean mayBeDeleted = isSetAside || !write.isAfter(lastCleanupEnd);
        return Rule.FORMER_REPLICA.when(
                mayBeDeleted && !wasReplica(write, node, Duration.ZERO),
                node + " was cleaned up, and was not a replica of the key throughout");
    }

    // Hints

    /** Cassandra stores no hint for a replica that responds with an error. */
    private Optional<Exemption> rejectedWrite(AcknowledgedWrite write, NodeId replica) {
        var faults = ((RowsNodeDisk) ring.node(replica).disk()).faultHistory();
        boolean wasFull =
                faults.wasFull(ring.now().minus(write.began()), ring.now().minus(hintedAt(write)));
        return Rule.REJECTED_WRITE.when(
                wasFull && !ring.settings().requests().hints().coversRejections(),
                "the disk of " + replica + " was full, and a rejected write gets no hint");
    }

    /** Without a fault, a write needs no hint. The hints of a coordinator that has left passed to any other node. */
    private Optional<Exemption> hintsDisabled(AcknowledgedWrite write, NodeId replica) {
        var coordinator = ring.node(write.coordinator().orElseThrow());
        boolean wereDisabled = coordinator.isPresent()
                ? hadHintsDisabled(coordinator, write.began(), hintedAt(write))
                : ring.nodes().stream().anyMatch(node -> hadHintsDisabled(node, write.began(), ring.now()));
        return Rule.HINTS_DISABLED.when(
                wereDisabled
                        && history.hadFault(hintedAt(write))
                        && !write.acknowledgedBy().contains(replica),
                "hinted handoff was disabled");
    }

    private static boolean hadHintsDisabled(NodeInspector node, Duration from, Duration until) {
        return node.tunings(from, until).values().stream()
                .anyMatch(tuning -> tuning.requests().hints().window().isZero());
    }

    /** Expired hints need a repair. If that repair failed, the run reports its failure, and not the gap as well. */
    private Optional<Exemption> expiredHint(AcknowledgedWrite write, NodeId replica) {
        if (ring.requests().expiredHints() == 0
                || history.processes().wasResponsive(replica, Duration.ZERO, ring.now())) {
            return Optional.empty();
        }
        return RefillRules.unfinishedRepair(ring, allReplicasOfRun(write), write.began());
    }

    /** The hint that a replica was owed has been destroyed, in the coordinator's memory or on a disk. */
    private Optional<Exemption> lostHint(AcknowledgedWrite write, NodeId replica) {
        for (var loss : history.losses().all()) {
            if (write.isAfter(loss.at())) {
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

    /** The coordinator stopped while it could still be waiting for the replica or its own disk, and left no hint. */
    private boolean wasInFlight(AcknowledgedWrite write, NodeId replica, Loss loss) {
        boolean needsHint = !write.acknowledgedBy().contains(replica) || hasStreamed(write, replica);
        return needsHint
                && loss.kind() != Loss.Kind.DISK_LOSS
                && write.coordinator().equals(Optional.of(loss.node()))
                && loss.blockedSince().compareTo(hintedAt(write)) <= 0
                && loss.keptHints().stream().noneMatch(owedTo(write, replica));
    }

    /**
     * A lost disk takes any hint with it, and a power loss only a recent one. The coordinator stores its own hints at once,
     * but a transferred hint, or a copy for a new replica, can be stored at any later time.
     */
    private boolean wasDestroyedOnDisk(AcknowledgedWrite write, NodeId replica, Loss loss) {
        boolean mayBeRecent = !write.coordinator().equals(Optional.of(loss.node()))
                || hasStreamed(write, replica)
                || loss.unsyncedSince().compareTo(hintedAt(write)) <= 0;
        boolean mayDestroy = loss.kind() == Loss.Kind.DISK_LOSS || (loss.kind() == Loss.Kind.POWER_LOSS && mayBeRecent);
        return mayDestroy && loss.lostHints().stream().anyMatch(owedTo(write, replica));
    }

    /** The hint is still on the disk of a node that is down or evicted. A node that leaves must transfer its hints. */
    private Optional<Exemption> strandedHint(AcknowledgedWrite write, NodeId replica) {
        for (var node : ring.nodes()) {
            if (isStranded(node, write)
                    && hintsOnDisk.computeIfAbsent(node.id(), history.losses()::hintsOn).stream()
                            .anyMatch(owedTo(write, replica))) {
                return Optional.of(Rule.STRANDED_HINT.because("the hint is on " + node + ", which is down or evicted"));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a node can no longer pass on its hints and batches. A completed decommission has passed them on,
     * except in Cassandra those of the writes during it.
     */
    private boolean isStranded(NodeInspector node, AcknowledgedWrite write) {
        if (node.mode() != Mode.DECOMMISSIONED) {
            return !node.isRunning() || !node.isPresent();
        }
        boolean awaitsAll = ring.settings().operations().rules().has(Improvement.AWAITS_LAST_HINTS);
        boolean hasHandedOff = operations.stream()
                .filter(operation -> operation.is(Decommission.class)
                        && operation.node().equals(node.id())
                        && operation.isCompleted())
                .anyMatch(decommission -> awaitsAll || hintedAt(write).compareTo(decommission.started()) < 0);
        return !hasHandedOff && !history.processes().wasResponsive(node.id(), write.began(), ring.now());
    }

    /** Selects the hints that would bring a write to a replica. A new replica also depends on those of its sources. */
    private Predicate<StoredHint> owedTo(AcknowledgedWrite write, NodeId replica) {
        boolean isNewReplica = hasStreamed(write, replica);
        return hint -> (isNewReplica || hint.replica().equals(replica)) && write.isIn(hint);
    }

    /** Returns the time by which the coordinator has stored the hints of a write, unless a fault holds it up. */
    Duration hintedAt(AcknowledgedWrite write) {
        var coordinator = ring.node(write.coordinator().orElseThrow());
        var timeout = coordinator.tuningAt(write.began()).requests().writeRequestTimeout();
        return write.ended().plus(timeout).plus(HINT_STORAGE_TIME);
    }

    /** The batchlog is on any two peers of the coordinator, and the client cannot tell on which. */
    private Optional<Exemption> lostBatchlog(AcknowledgedWrite batch) {
        for (var node : ring.nodes()) {
            for (var loss : history.losses().of(node.id(), Loss.Kind.POWER_LOSS, batch.began())) {
                if (loss.unsyncedSince().compareTo(hintedAt(batch)) <= 0) {
                    return Optional.of(Rule.LOST_BATCHLOG.because(loss + ", before its batchlog was fsynced"));
                }
            }
            if (history.losses()
                    .lostBatchlog(node.id())
                    .filter(lost -> !batch.isAfter(lost))
                    .isPresent()) {
                return Optional.of(Rule.LOST_BATCHLOG.because(node + " lost its disk, which had batchlog entries"));
            }
            boolean mayHaveReceived = node.isRunning()
                    || history.losses().all().stream()
                            .anyMatch(stop -> stop.node().equals(node.id()) && !batch.isAfter(stop.at()));
            if (mayHaveReceived && isStranded(node, batch) && ((RowsNodeDisk) node.disk()).hasBatches()) {
                return Optional.of(Rule.LOST_BATCHLOG.because(node + " has batchlog entries, and is down or evicted"));
            }
        }
        return Optional.empty();
    }

    // Range movements

    /** A new replica cannot stream what its source has lost. */
    private Optional<Exemption> lossAtSource(AcknowledgedWrite write) {
        for (var source : allReplicasOfRun(write)) {
            var lost = unsyncedWrite(write, source);
            if (lost.isPresent()) {
                return Optional.of(Rule.LOSS_AT_SOURCE.because(lost.get().evidence()));
            }
        }
        return Optional.empty();
    }

    /** A replacement streams from enough replicas to find each write of a quorum, and no more. */
    private Optional<Exemption> deadReplica(AcknowledgedWrite write, NodeId replica) {
        for (var dead : allReplicasOfRun(write)) {
            // A node that replaces itself may have received the write after the acknowledgement, and so got no hint.
            boolean mayHaveHad =
                    write.acknowledgedBy().isEmpty() || write.acknowledgedBy().contains(dead) || dead.equals(replica);
            boolean isReplaced = !write.isAfter(lastEnd(
                    operation -> operation.is(Replace.class) && operation.dead().equals(Optional.of(dead))));
            if (!write.isOnQuorum() && mayHaveHad && isReplaced) {
                return Optional.of(Rule.DEAD_REPLICA.because(dead + " was replaced, and no quorum had the write"));
            }
        }
        return Optional.empty();
    }

    private Optional<Exemption> reportedMissing(AcknowledgedWrite write) {
        for (var report : rings.reports()) {
            if (!write.isAfter(report.at()) && covers(report, write.partition()) && wasMoveDisturbed(write)) {
                return Optional.of(reportedMissing(report));
            }
        }
        return Optional.empty();
    }

    static boolean covers(RingHistory.Report report, PartitionId partition) {
        return report.missing().keyspace().equals(partition.table().keyspace())
                && report.missing().ranges().stream()
                        .anyMatch(range -> range.contains(partition.key().token()));
    }

    static Exemption reportedMissing(RingHistory.Report report) {
        return Rule.REPORTED_MISSING.because(
                report.missing().replica() + " was reported to be missing the key's range: "
                        + report.missing().reason());
    }

    /** An alter streams nothing. A later repair or rebuild brings the write, unless its copies may be gone or still hints. */
    private Optional<Exemption> alteredReplication(AcknowledgedWrite write, NodeId replica) {
        if (!alters.isAlteredSince(write.partition(), write.began())) {
            return Optional.empty();
        }
        boolean isOnFormerReplicas = write.level() != ConsistencyLevel.ANY
                && !alters.isLoweredSince(write)
                && write.isAfter(lastEnd(operation -> operation.dead().isPresent()));
        boolean isRefilled = alters.isRepaired(write, ring.now()) || alters.isRebuilt(write, replica);
        return isOnFormerReplicas && isRefilled ? Optional.empty() : Optional.of(AlterRules.altered(write.partition()));
    }

    /** A rebuild copies from one replica, which a fault may have left behind. */
    private Optional<Exemption> notStreamed(AcknowledgedWrite write, NodeId replica) {
        return Rule.NOT_STREAMED.when(
                !write.isAfter(lastMove(write, move -> move.has(Effect.SKIPS_STREAMING))) && wasMoveDisturbed(write),
                replica + " gained the key without streaming it from enough replicas");
    }

    /** Returns whether a fault may have kept a write from a replica, and a later move may have streamed from it. */
    boolean wasMoveDisturbed(AcknowledgedWrite write) {
        var lastMove = lastMove(write, any -> true);
        return !write.isAfter(lastMove) && history.hadFault(hintedAt(write)) && history.hadTemporaryFault(lastMove);
    }

    /** Returns whether a replica depends on streaming for a write, because it has gained the key since. */
    private boolean hasStreamed(AcknowledgedWrite write, NodeId replica) {
        return !write.sentTo().contains(replica) || !wasReplica(write, replica, write.began());
    }

    // Repair

    /** A repair compares the replicas that its coordinator knew when it began. */
    private Optional<Exemption> movedDuringRepair(AcknowledgedWrite write, TrackedOperation repair) {
        boolean hasMoved = !allReplicasOfRun(write).stream().allMatch(node -> wasReplica(write, node, Duration.ZERO));
        boolean beganEarly = repair.started().compareTo(lastMove(write, any -> true)) <= 0
                || alters.isAlteredSince(write.partition(), repair.started())
                || protocol.mayUseOldRing(rings, repair);
        return Rule.MOVED_DURING_REPAIR.when(
                hasMoved && beganEarly, "the replicas of the key changed after the repair began");
    }

    /** A repair can only spread what some replica still has. */
    private Optional<Exemption> noSurvivingCopy(AcknowledgedWrite write) {
        var holders = write.acknowledgedBy().isEmpty() ? write.sentTo() : write.acknowledgedBy();
        if (!holders.isEmpty() && holders.stream().allMatch(node -> hasDiedSince(write, node))) {
            return Optional.of(Rule.DEAD_REPLICA.because("every replica that acknowledged the write died for good"));
        }
        var replicas = allReplicasOfRun(write);
        if (!holders.isEmpty() && Collections.disjoint(holders, replicas)) {
            return protocol.staleView(this, write, replicas.get(0));
        }
        Optional<Exemption> lost = Optional.empty();
        for (var node : holders) {
            var lostOnNode = unsyncedWrite(write, node);
            boolean stillHasWrite = lostOnNode.isEmpty()
                    && write.acknowledgedBy().contains(node)
                    && wasReplica(write, node, Duration.ZERO);
            if (stillHasWrite) {
                return Optional.empty();
            }
            lost = lost.or(() -> lostOnNode);
        }
        lost = lost.or(() -> displacedHolder(write, holders));
        return lost.isEmpty() && alters.isLoweredSince(write)
                ? Optional.of(AlterRules.altered(write.partition()))
                : lost;
    }

    /** Without consistent range movement, a joining node can displace the only replica that has a write. */
    private Optional<Exemption> displacedHolder(AcknowledgedWrite write, List<NodeId> holders) {
        boolean hasJoinedSince = !write.isAfter(lastMove(write, move -> move.is(Bootstrap.class)));
        boolean areDisplaced = holders.stream().noneMatch(node -> wasReplica(write, node, write.began()));
        return Rule.INCONSISTENT_MOVEMENT.when(
                !ring.settings().operations().consistentRangeMovement() && hasJoinedSince && areDisplaced,
                "a bootstrap displaced the replicas that had the write");
    }

    private boolean hasDiedSince(AcknowledgedWrite write, NodeId node) {
        return !write.isAfter(lastEnd(operation -> operation.dead().equals(Optional.of(node))));
    }

    // The history of a key

    /** Returns whether a node has replicated the write's key from a time until now, on the same disk. */
    private boolean wasReplica(AcknowledgedWrite write, NodeId node, Duration since) {
        return history.losses().of(node, Loss.Kind.DISK_LOSS, since).isEmpty()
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
    Duration lastMove(AcknowledgedWrite write, Predicate<TrackedOperation> filter) {
        var keyspace = write.partition().table().keyspace();
        return lastEnd(operation -> operation.movesRanges() && operation.concerns(keyspace) && filter.test(operation));
    }

    /** Returns the time at which the last matching operation ended, or a negative time if there is none. */
    private Duration lastEnd(Predicate<TrackedOperation> filter) {
        var last = NEVER;
        for (var operation : operations) {
            if (filter.test(operation)) {
                last = Collections.max(List.of(last, operation.ended().orElseGet(ring::now)));
            }
        }
        return last;
    }
}
