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

/** The rules by which an event of the history may cost a replica of one partition its writes. Each method is one rule. */
final class GapRules {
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
                addUnsyncedWriteGap(loss);
            } else if (loss.kind() == Loss.Kind.DISK_LOSS) {
                addLostDiskGap(loss);
            }
        }
        rings.changes().forEach(this::addReplicaChangeGaps);
        rings.reports().forEach(this::addReportedGap);
        rings.refills().forEach(this::addRebuildGap);
        gaps.sort(Comparator.comparing(Gap::at));
        return new Gaps(gaps);
    }

    /** Periodic sync acknowledges a write before its fsync. Cassandra treats Paxos state alike. */
    private void addUnsyncedWriteGap(Loss loss) {
        var copy = loss.copies().get(partition);
        boolean protectsPaxos = ring.settings().engine().protectsPaxosState();
        if (copy == null && loss.lostPaxosState().contains(partition.key()) && !protectsPaxos) {
            var unchanged = Optional.of(Partition.empty(partition.key()));
            copy = new Loss.Copy(unchanged, unchanged, true);
        }
        if (copy != null) {
            gaps.add(new Gap(
                    ReplicaRules.unsyncedWrite(loss),
                    loss.node(),
                    loss.at(),
                    loss.unsyncedSince(),
                    loss.at(),
                    loss.node()::equals,
                    Optional.of(copy),
                    copy.isOnAllOthers(),
                    protectsPaxos));
        }
    }

    /** The node starts from nothing, and can only copy what the other replicas have. */
    private void addLostDiskGap(Loss loss) {
        var replicas = rings.replicasAt(loss.at(), partition);
        if (replicas.contains(loss.node())) {
            var exemption = Rule.LOST_DISK.because(loss.toString());
            add(exemption, loss.node(), loss.at(), loss.at(), without(replicas, loss.node()), streamsFromQuorums());
        }
    }

    /** A new replica that does not copy from the replica it displaces inherits the gaps of its sources. */
    private void addReplicaChangeGaps(RingHistory.Change change) {
        var before = replicasIn(change.before(), change.at());
        var after = replicasIn(change.after(), change.at());
        var kept = after.stream().filter(before::contains).toList();
        for (var replica : after) {
            if (!before.contains(replica)) {
                history.skippedSince(partition, replica)
                        .ifPresent(attempt -> add(
                                ReplicaRules.skippedRange(attempt),
                                attempt.node(),
                                change.at(),
                                change.at(),
                                kept,
                                false));
            }
        }

        var cause = causeOf(change);
        boolean hasSameReplicas = before.containsAll(after) && after.containsAll(before);
        if (cause.isPresent() && !hasSameReplicas) {
            addDisplacementGap(change, cause.get(), kept);
        }
    }

    private void addDisplacementGap(RingHistory.Change change, TrackedOperation operation, List<NodeId> kept) {
        var owner = operation.dead().orElse(operation.node());
        var evidence = operation.name() + " " + operation.node()
                + " gave the key to a node that did not copy it from the displaced replica";
        if (operation.is(Bootstrap.class)) {
            // The joining node gets the later writes as a pending replica.
            var until = operation.progress().began().orElse(change.at());
            add(Rule.INCONSISTENT_MOVEMENT.because(evidence), owner, change.at(), until, kept, false);
        } else if (!operation.has(Effect.STREAMS_GAINED_RANGES)) {
            add(Rule.NOT_STREAMED.because(evidence), owner, change.at(), change.at(), kept, false);
        } else {
            var rule = ProtocolRules.of(ring).afterRestore();
            add(rule.because(evidence), owner, change.at(), change.at(), kept, streamsFromQuorums());
        }
    }

    /** Returns the operation behind a change, unless that streamed from the displaced replicas. */
    private Optional<TrackedOperation> causeOf(RingHistory.Change change) {
        var settings = ring.settings().operations();
        int replicas = replicasIn(change.before(), change.at()).size();
        int factor = replicationAt(change.at()).replicationFactor(change.before());
        boolean isStrict = settings.consistentRangeMovement()
                && StreamRules.mayUseAnySource(settings.rules(), replicas, factor)
                        .isEmpty();
        Optional<TrackedOperation> cause = Optional.empty();
        for (var operation : history.operations()) {
            var dead = operation.dead();
            boolean hasEvicted = dead.isPresent()
                    && change.before().isMember(dead.get())
                    && !change.after().isMember(dead.get());
            boolean hasJoined = !change.before().isMember(operation.node())
                    && change.after().isMember(operation.node());
            boolean joinsLoosely = operation.is(Replace.class)
                    || operation.is(Join.class)
                    || (operation.is(Bootstrap.class) && !isStrict);
            if (operation.started().compareTo(change.at()) <= 0 && (hasEvicted || (hasJoined && joinsLoosely))) {
                cause = Optional.of(operation);
            }
        }
        return cause;
    }

    /** The operator has been warned, and must repair the range. */
    private void addReportedGap(RingHistory.Report report) {
        if (ReplicaRules.covers(report, partition)) {
            var replicas = replicasIn(report.members(), report.at());
            var kept =
                    report.dead().isPresent() ? without(replicas, report.dead().get()) : replicas;
            add(
                    ReplicaRules.reportedMissing(report),
                    report.dead().orElse(report.missing().replica()),
                    report.at(),
                    report.at(),
                    kept,
                    false);
        }
    }

    /** A rebuild fills a range that was gained without streaming from one replica, and so copies its gaps. */
    private void addRebuildGap(RingHistory.Refill rebuild) {
        var replicas = replicasIn(rebuild.members(), rebuild.at());
        boolean followsGain = history.operations().stream()
                .anyMatch(gain ->
                        gain.has(Effect.SKIPS_STREAMING) && gain.started().compareTo(rebuild.at()) <= 0);
        if (followsGain && replicas.contains(rebuild.node())) {
            var exemption =
                    Rule.NOT_STREAMED.because("rebuild " + rebuild.node() + " copies each range from only one replica");
            add(exemption, rebuild.node(), rebuild.at(), rebuild.at(), without(replicas, rebuild.node()), false);
        }
    }

    /**
     * Adds the loss of a whole copy.
     *
     * @param kept the replicas that keep their data
     */
    private void add(
            Exemption exemption, NodeId owner, Duration at, Duration until, List<NodeId> kept, boolean hasAllSources) {
        boolean sparesQuorums = hasAllSources && replicationAt(at).replicationFactor(rings.latest()) > 1;
        boolean sparesPaxos = sparesQuorums && ring.settings().engine().protectsPaxosState();
        gaps.add(new Gap(
                exemption,
                owner,
                at,
                Duration.ZERO,
                until,
                node -> !kept.contains(node),
                Optional.empty(),
                sparesQuorums,
                sparesPaxos));
    }

    private List<NodeId> replicasIn(TokenRing members, Duration at) {
        return rings.replicas(members, replicationAt(at), partition.key());
    }

    private ReplicationStrategy replicationAt(Duration time) {
        return rings.replications().at(partition.table().keyspace(), time);
    }

    /** Returns whether a dead node's ranges are restored from enough replicas, or else reported as missing. */
    private boolean streamsFromQuorums() {
        return ProtocolRules.of(ring).afterRestore() == Rule.DEAD_REPLICA;
    }

    private static List<NodeId> without(List<NodeId> nodes, NodeId node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }
}
