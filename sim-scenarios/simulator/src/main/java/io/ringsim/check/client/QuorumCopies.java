package io.ringsim.check.client;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunHistory;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds the writes that a quorum has acknowledged, and that a read at the same level can now miss. It inspects the disks,
 * because a read misses such a write only sometimes.
 */
record QuorumCopies(RunHistory history, ReadRules rules, ReplicaDisks disks, RegisterWrites writes) {
    /** A write of a quorum, and the current replicas from which a read of the same reach chooses. */
    private record QuorumWrite(
            Attempt attempt, AcknowledgedWrite write, ReplicaOverlap.Reach reader, List<NodeId> replicas) {}

    /** Returns an anomaly if some replicas have the write, but too few, and a rule excuses that. */
    Optional<Anomaly> findExcusedLoss(Attempt attempt) {
        return asQuorumWrite(attempt)
                .filter(quorum -> excuse(quorum).isPresent())
                .filter(quorum ->
                        disks.anyHas(quorum.write().partition(), quorum.write().isIn()))
                .filter(quorum ->
                        2 * holdersOf(quorum).size() < quorum.replicas().size())
                .map(this::anomaly);
    }

    /** Returns an anomaly if a majority of the replicas serves the key without the write, and no rule excuses that. */
    Optional<Anomaly> findUnexcusedLoss(Attempt attempt) {
        return asQuorumWrite(attempt)
                .filter(this::isMissedByMajority)
                .filter(quorum -> excuse(quorum).isEmpty())
                .map(this::anomaly);
    }

    private Optional<QuorumWrite> asQuorumWrite(Attempt attempt) {
        var write = writes.asVisibleWrite(versionOf(attempt), attempt);
        boolean isLocal = attempt.request().level() == ConsistencyLevel.LOCAL_QUORUM;
        if (!isLocal && !write.isOnQuorum()) {
            return Optional.empty();
        }
        var readable = history.rings().replicas(write.partition()).stream()
                .filter(node -> !isLocal
                        || history.ring().node(node).location().datacenter().equals(attempt.datacenter()))
                .toList();
        var reader = isLocal ? Register.reachOf(attempt) : ReplicaOverlap.Reach.QUORUM;
        return Optional.of(new QuorumWrite(attempt, write, reader, readable));
    }

    private boolean isMissedByMajority(QuorumWrite quorum) {
        var write = quorum.write();
        long missingCount = quorum.replicas().stream()
                .filter(node -> disks.servesWithout(node, write.partition(), write.isIn()))
                .count();
        return 2 * missingCount > quorum.replicas().size();
    }

    private List<NodeId> holdersOf(QuorumWrite quorum) {
        return quorum.replicas().stream()
                .filter(node -> disks.has(
                        node, quorum.write().partition(), quorum.write().isIn()))
                .toList();
    }

    private Optional<Exemption> excuse(QuorumWrite quorum) {
        var now = history.ring().now();
        return rules.excuseMiss(quorum.write(), quorum.reader(), Duration.ZERO, now, now);
    }

    private Anomaly anomaly(QuorumWrite quorum) {
        var attempt = quorum.attempt();
        var holders = holdersOf(quorum);
        var message = "of " + quorum.replicas() + ", only " + holders + " had " + versionOf(attempt) + " of key "
                + DataLocation.nameOf(quorum.write().partition().key()) + " at "
                + Amounts.timestamp(history.ring().now())
                + ", which " + attempt.replicas() + " acknowledged at "
                + attempt.request().level();
        return new Anomaly(
                Violation.of(ViolationKind.QUORUM_LOST, message, holders), excuse(quorum), /* isLoss= */ false);
    }

    private static Version versionOf(Attempt attempt) {
        return ((Write) attempt.request()).version();
    }
}
