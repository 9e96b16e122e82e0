package io.ringsim.check.exemption;

import io.ringsim.data.Partition;
import io.ringsim.history.Loss;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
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
     * @param from the time from which acknowledged writes are affected
     * @param until the time after which new writes are not affected
     * @param isSuspect tests whether a node's copy is destroyed, or no longer serves reads
     * @param copy what a power loss has destroyed; empty if the whole copy is gone
     * @param sparesQuorums whether every write that was on a quorum still is
     * @param sparesPaxos whether conditional writes stay linearizable
     */
    record Gap(
            Exemption exemption,
            Duration at,
            Duration from,
            Duration until,
            Predicate<NodeId> isSuspect,
            Optional<Loss.Copy> copy,
            boolean sparesQuorums,
            boolean sparesPaxos) {

        boolean hitsReplicaOf(AcknowledgedWrite write) {
            boolean isInPeriod = write.ended().compareTo(from) >= 0 && !write.isAfter(until);
            return isInPeriod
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
                if (!forQuorums || !gap.sparesQuorums()) {
                    affecting.add(gap);
                }
            }
        }
        return affecting;
    }

    /**
     * Returns the first gap by which a quorum may have lost a number of increments. A power loss counts only with the
     * increments that it has destroyed, and that were acknowledged too recently to be fsynced.
     */
    Optional<Gap> losing(long increments, List<Duration> acknowledged, ToLongFunction<Partition> valueOf) {
        long destroyed = 0;
        for (var gap : all) {
            if (gap.sparesQuorums()) {
                continue;
            }
            long recent = acknowledged.stream()
                    .filter(at -> at.compareTo(gap.from()) >= 0)
                    .count();
            var before = gap.copy().flatMap(Loss.Copy::before);
            long kept = gap.copy()
                    .flatMap(Loss.Copy::after)
                    .map(valueOf::applyAsLong)
                    .orElse(0L);
            destroyed += before.isPresent() ? Math.min(recent, valueOf.applyAsLong(before.get()) - kept) : recent;
            if (destroyed >= increments) {
                return Optional.of(gap);
            }
        }
        return Optional.empty();
    }
}
