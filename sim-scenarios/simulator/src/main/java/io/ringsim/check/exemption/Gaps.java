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
 * The events that may have cost the replicas of one partition some writes, oldest first. Immutable.
 */
record Gaps(List<Gap> all) {
    /**
     * An event after which one replica of a partition may lack earlier writes.
     *
     * @param owner the node whose copy is destroyed or left behind
     * @param from the time from which acknowledged writes are affected
     * @param until the time after which new writes are not affected
     * @param isSuspect tests whether a node's copy is destroyed, or no longer serves reads
     * @param copy what a power loss has destroyed; empty if the whole copy is gone
     * @param sparesQuorums whether every write that was on a quorum still is
     * @param sparesPaxos whether conditional writes stay linearizable
     */
    record Gap(
            Exemption exemption,
            NodeId owner,
            Duration at,
            Duration from,
            Duration until,
            Predicate<NodeId> isSuspect,
            Optional<Loss.Copy> copy,
            boolean sparesQuorums,
            boolean sparesPaxos) {

        private boolean isInPeriod(Duration began, Duration acknowledged) {
            return acknowledged.compareTo(from) >= 0 && began.compareTo(until) <= 0;
        }

        private boolean hitsReplicaOf(AcknowledgedWrite write) {
            return isInPeriod(write.began(), write.ended())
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
    long lostCopies() {
        return all.stream()
                .filter(gap -> gap.copy().isEmpty())
                .map(Gap::owner)
                .distinct()
                .count();
    }

    /**
     * Returns the gaps that have taken a write from a replica on which its guarantee rests.
     *
     * @param forQuorums whether to omit the gaps after which a quorum still had the write
     */
    List<Gap> affecting(AcknowledgedWrite write, boolean forQuorums) {
        var affecting = new ArrayList<Gap>();
        // After a gap that spared the quorums, the guarantee also rests on replicas that did not acknowledge the write.
        boolean restsOnOthers = false;
        for (var gap : all) {
            boolean isHit = !write.isAfter(gap.at()) && (restsOnOthers || gap.hitsReplicaOf(write));
            if (isHit && gap.hasDestroyed(write)) {
                restsOnOthers |= gap.sparesQuorums();
                // Streaming from a quorum spares only a write that is still on a quorum.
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
     * Returns the first gap by which a quorum may have lost a number of increments. A power loss counts only with the
     * increments that it has destroyed, and that were too recent to be fsynced. Each increment counts once.
     */
    Optional<Gap> losing(long missing, List<ReadRules.Increment> acknowledged, ToLongFunction<Partition> valueOf) {
        long destroyed = 0;
        var atRisk = new BitSet();
        for (var gap : all) {
            if (gap.sparesQuorums()) {
                continue;
            }
            for (int i = 0; i < acknowledged.size(); i++) {
                if (gap.isInPeriod(
                        acknowledged.get(i).began(), acknowledged.get(i).ended())) {
                    atRisk.set(i);
                }
            }
            var before = gap.copy().flatMap(Loss.Copy::before);
            long kept = gap.copy()
                    .flatMap(Loss.Copy::after)
                    .map(valueOf::applyAsLong)
                    .orElse(0L);
            destroyed += before.isPresent() ? valueOf.applyAsLong(before.get()) - kept : acknowledged.size();
            if (Math.min(destroyed, atRisk.cardinality()) >= missing) {
                return Optional.of(gap);
            }
        }
        return Optional.empty();
    }
}
