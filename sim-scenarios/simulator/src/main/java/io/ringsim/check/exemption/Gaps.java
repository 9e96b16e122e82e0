package io.ringsim.check.exemption;

import io.ringsim.data.Partition;
import io.ringsim.history.Loss;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The events that may have cost the replicas of one partition some writes, oldest first.
 * The list is not copied, and must not be modified.
 */
record Gaps(List<Gap> all) {
    /**
     * The period whose writes a gap affects.
     *
     * @param from the time from which acknowledged writes are affected
     * @param until the time after which new writes are not affected
     */
    record AffectedPeriod(Duration from, Duration until) {
        /** Returns the period from the start of the run to a time. */
        static AffectedPeriod endingAt(Duration until) {
            return new AffectedPeriod(Duration.ZERO, until);
        }

        private boolean overlaps(Duration began, Duration acknowledged) {
            return acknowledged.compareTo(from) >= 0 && began.compareTo(until) <= 0;
        }
    }

    /**
     * The guarantees that still hold after a gap.
     *
     * @param quorums whether every write that was on a quorum still is
     * @param paxos whether conditional writes stay linearizable
     */
    record Spared(boolean quorums, boolean paxos) {}

    /**
     * An event after which one replica of a partition may lack earlier writes.
     *
     * @param exemption the rule that excuses a write which the event has destroyed
     * @param owner the node whose copy is destroyed or left behind
     * @param at the time of the event
     * @param isSuspect tests whether a node's copy is destroyed, or no longer serves reads
     * @param copy what a power loss has destroyed; empty if the whole copy is gone
     */
    record Gap(
            Exemption exemption,
            NodeId owner,
            Duration at,
            AffectedPeriod period,
            Predicate<NodeId> isSuspect,
            Optional<Loss.Copy> copy,
            Spared spared) {

        boolean sparesQuorums() {
            return spared.quorums();
        }

        boolean sparesPaxos() {
            return spared.paxos();
        }

        /**
         * Returns whether the gap may affect a replica that acknowledged the write. If the client cannot tell which
         * replicas did, any replica counts.
         */
        private boolean hitsReplicaOf(AcknowledgedWrite write) {
            return period.overlaps(write.began(), write.ended())
                    && (write.acknowledgedBy().isEmpty()
                            || write.acknowledgedBy().stream().anyMatch(isSuspect));
        }

        boolean hasDestroyed(AcknowledgedWrite write) {
            return copy.isEmpty() || copy.get().hasLost(write.isIn());
        }
    }

    /** Returns the gaps from one time to another, both inclusive. */
    Gaps between(Duration since, Duration until) {
        return new Gaps(all.stream()
                .filter(gap -> gap.at().compareTo(since) >= 0 && gap.at().compareTo(until) <= 0)
                .toList());
    }

    /** Returns the number of nodes whose whole copy is gone. */
    long countLostCopies() {
        return all.stream()
                .filter(gap -> gap.copy().isEmpty())
                .map(Gap::owner)
                .distinct()
                .count();
    }

    /**
     * Returns the gaps that may have taken a write from a replica that was guaranteed to have it.
     *
     * @param forQuorums whether to omit the gaps after which a quorum still had the write
     */
    List<Gap> findAffecting(AcknowledgedWrite write, boolean forQuorums) {
        var affecting = new ArrayList<Gap>();
        // If a quorum still has the write after a gap, that quorum includes replicas that did not acknowledge the
        // write. From then on, a gap on any replica can affect the write.
        boolean restsOnOthers = false;
        for (var gap : all) {
            boolean isHit = !write.beganAfter(gap.at()) && (restsOnOthers || gap.hitsReplicaOf(write));
            if (isHit && gap.hasDestroyed(write)) {
                restsOnOthers |= gap.sparesQuorums();
                // Streaming from a quorum restores a whole copy only if no earlier gap has taken the write's quorum.
                boolean isSpared = gap.sparesQuorums()
                        && (affecting.isEmpty() || gap.copy().isPresent());
                if (!forQuorums || !isSpared) {
                    affecting.add(gap);
                }
            }
        }
        return affecting;
    }

    /**
     * Returns the first gap after which a quorum may lack the given number of a counter's increments. A power loss
     * counts only the increments that it destroyed and that were too recent to be fsynced. No increment counts twice.
     *
     * @param missingCount the number of increments that a read has missed
     * @param valueOf returns the value of the counter in a copy of the partition
     */
    Optional<Gap> findLosingIncrements(
            long missingCount, List<ReadRules.Increment> acknowledged, ToLongFunction<Partition> valueOf) {
        long destroyedCount = 0;
        var incrementsAtRisk = new BitSet();
        for (var gap : all) {
            if (gap.sparesQuorums()) {
                continue;
            }
            for (int i = 0; i < acknowledged.size(); i++) {
                var increment = acknowledged.get(i);
                if (gap.period().overlaps(increment.began(), increment.ended())) {
                    incrementsAtRisk.set(i);
                }
            }
            var before = gap.copy().flatMap(Loss.Copy::before);
            long remaining = gap.copy()
                    .flatMap(Loss.Copy::after)
                    .map(valueOf::applyAsLong)
                    .orElse(0L);
            destroyedCount += before.isPresent() ? valueOf.applyAsLong(before.get()) - remaining : acknowledged.size();
            if (Math.min(destroyedCount, incrementsAtRisk.cardinality()) >= missingCount) {
                return Optional.of(gap);
            }
        }
        return Optional.empty();
    }
}
