package io.ringsim.check.client;

import io.ringsim.check.RingInvariants;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.verdict.CheckResult;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.WorkloadRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The built-in invariants that compare the requests of a workload with the data of the replicas. */
public final class ClientInvariants {
    private ClientInvariants() {}

    /**
     * Checks that hinted handoff delivers every acknowledged write to all replicas. Applies after the clients have
     * stopped and hints have had time to arrive. A replica is exempt from a write that it rejected with a full disk, that
     * it or the coordinator lost in a crash, or that its stream source may have missed.
     *
     * @param firstFault the virtual time of the first fault other than a permanent crash; empty if there was none
     * @param hasOnlyCrashes whether crashes were the only faults; hints must then also survive a decommission
     */
    public static CheckResult replicasGetEveryWrite(
            RunningRing ring, RunningWorkload clients, Optional<Duration> firstFault, boolean hasOnlyCrashes) {
        return RingInvariants.referenceView(ring)
                .map(view -> new ReplicaData(ring, clients).missed(view.ring(), firstFault, hasOnlyCrashes))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /**
     * Checks that a replica still has every write that it acknowledged, regardless of the other replicas. With periodic
     * commit log sync, the writes just before a crash are exempt.
     */
    public static CheckResult acknowledgedWritesAreDurable(RunningRing ring, RunningWorkload clients) {
        return RingInvariants.referenceView(ring)
                .map(view -> new ReplicaData(ring, clients).dropped(view.ring()))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /**
     * Checks that a logged batch is applied completely or not at all. Applies after the clients have stopped, and
     * exempts batches whose batchlog replica may be down permanently.
     */
    public static CheckResult batchesAreAtomic(RunningRing ring, RunningWorkload clients) {
        return RingInvariants.referenceView(ring)
                .map(view -> new ReplicaData(ring, clients).torn(view.ring()))
                .orElseGet(() -> noRunningMember(clients.history().attempts().stream()
                        .anyMatch(attempt -> attempt.request() instanceof WorkloadRequest.Write write
                                && !write.together().isEmpty())));
    }

    /** Checks that each snapshot holds the writes that its node had acknowledged before. */
    public static CheckResult snapshotsAreComplete(RunningRing ring, RunningWorkload clients) {
        return new ReplicaData(ring, clients).missedBySnapshots();
    }

    /** Checks that, after a repair of one replica of a key, all replicas have the writes that were acknowledged before. */
    public static CheckResult repairsReachReplicas(RunningRing ring, RunningWorkload clients) {
        return RingInvariants.referenceView(ring)
                .map(view -> new ReplicaData(ring, clients).missedByRepairs(view.ring()))
                .orElseGet(() -> noRunningMember(ring.operations().stream().anyMatch(RingOperation::hasRepaired)));
    }

    /** Checks that, after the final reads at ALL, read repair has given every replica the value that was read. */
    public static CheckResult readsRepairReplicas(RunningRing ring, RunningWorkload clients) {
        return new ReplicaData(ring, clients).unrepaired(ring.latestMembers());
    }

    private static CheckResult noRunningMember(boolean isApplicable) {
        return isApplicable ? RingInvariants.noRunningMember() : CheckResult.of(0, List.of());
    }
}
