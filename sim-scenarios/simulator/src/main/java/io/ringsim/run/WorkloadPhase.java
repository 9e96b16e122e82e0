package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.ReplicaData;
import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.history.EarlyEnd;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.verdict.Check;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The second phase of a run. Ends the workloads, waits for hints, and checks the replicas and the final reads. */
final class WorkloadPhase {
    /** The time without progress that is allowed for hint delivery, which is attempted every 10 s and waits for the failure detector. */
    private static final Duration HINTS_MAX = Duration.ofMinutes(5);

    /** The time limit for the final reads. They exceed it only if nodes do not respond. */
    private static final Duration FINISHING_MAX = Duration.ofHours(1);

    private static final Duration HINTS_POLL_INTERVAL = Duration.ofSeconds(5);

    private final RunParts parts;
    private final RunLimits limits;
    private final RunningRing ring;
    private final InvariantChecks invariants;

    /**
     * The number of workloads that have had their final checks. Whether the clients are done does not tell that,
     * because a test may have stopped them itself.
     */
    private int finishedWorkloadCount;

    WorkloadPhase(RunParts parts, RunLimits limits) {
        this.limits = limits;
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
    }

    private boolean isFinished() {
        return finishedWorkloadCount == parts.clients.workloads().size();
    }

    /** Records that a test has let the clients run until the given time, so that the recorded scenario does the same. */
    void extendWorkloadsTo(Duration end) {
        if (!isFinished()) {
            var workloads = parts.scenario().workloads().stream()
                    .map(workload -> workload.duration().compareTo(end) < 0 ? workload.lasting(end) : workload)
                    .toList();
            parts.setScenario(parts.scenario().withWorkloads(workloads));
        }
    }

    /** Stops the workload, reads all keys a final time, and checks the client invariants. */
    Optional<EarlyEnd> finish() {
        if (isFinished()) {
            return Optional.empty();
        }
        var running = List.copyOf(parts.clients
                .workloads()
                .subList(finishedWorkloadCount, parts.clients.workloads().size()));
        finishedWorkloadCount += running.size();
        running.forEach(workload -> workload.clients().stop());
        ring.runUntil(
                () -> running.stream().allMatch(WorkloadPhase::isIdle) || parts.progress.pollStopped(), FINISHING_MAX);

        Optional<EarlyEnd> limit = Optional.empty();
        for (var workload : running) {
            limit = limit.or(() -> finish(workload));
        }
        return limit;
    }

    private static boolean isIdle(WorkloadChecks workload) {
        return workload.clients().isStopped() || workload.clients().isDone();
    }

    private Optional<EarlyEnd> finish(WorkloadChecks workloadChecks) {
        var workloadClients = workloadChecks.clients();
        if (parts.progress.isStopped() || !awaitAndCheckHints(workloadChecks)) {
            return parts.progress.earlyEnd();
        }
        var replicas = replicasOf(workloadChecks);
        invariants.report(Check.WRITES_ARE_DURABLE, replicas.checkDurability());
        invariants.report(Check.REPAIR_UPDATES_REPLICAS, replicas.checkRepairs());
        invariants.report(Check.SNAPSHOTS_ARE_COMPLETE, replicas.checkSnapshots());

        if (!hasCoordinator()) {
            ring.runUntil(() -> hasCoordinator() || parts.progress.pollStopped(), TimelinePhase.MIN_GOSSIP_LAG);
        }
        workloadClients.finish();
        ring.runUntil(() -> workloadClients.isDone() || parts.progress.pollStopped(), FINISHING_MAX);
        if (parts.progress.isStopped()) {
            return parts.progress.earlyEnd();
        }

        parts.clients.reportResponses();
        invariants.report(Check.REQUESTS_ARE_ANSWERED, workloadChecks.checkResponses());
        if (workloadClients.isDone()) {
            parts.availability().orElseThrow().checkFinalReads(workloadClients.history(), workloadClients.finishedAt());
        } else {
            invariants.skip(Check.FINAL_READS_SUCCEED, "the final reads did not finish");
        }
        invariants.report(
                Check.READ_REPAIR_UPDATES_REPLICAS, replicasOf(workloadChecks).checkReadRepair());
        return Optional.empty();
    }

    /**
     * Waits for hint delivery, and checks that the writes have reached their replicas. Skips the checks if a fault is
     * active or hints are disabled. Returns false if the run was stopped.
     */
    private boolean awaitAndCheckHints(WorkloadChecks workloadChecks) {
        var hintSettings = parts.scenario()
                .tunings()
                .map(tuning -> tuning.requests().hints())
                .toList();
        boolean hasActiveFault = parts.settling.faultFreeSince().isEmpty();
        if (hasActiveFault
                || hintSettings.stream().allMatch(settings -> settings.window().isZero())) {
            var reason = hasActiveFault ? SettlingPhase.FAULT_AT_END : "hinted handoff is disabled";
            invariants.skip(Check.WRITES_REACH_REPLICAS, reason);
            if (workloadChecks.clients().workload().mix().batches() > 0) {
                invariants.skip(Check.BATCHES_ARE_ATOMIC, reason);
            }
            return true;
        }

        var start = ring.now();
        var timeout = hintTimeout(hintSettings);
        var replicas = replicasOf(workloadChecks);
        while (!areUpToDate(replicas) && limits.continueWaitingOrStopRun(start, timeout)) {
            // Each poll reads all replicas, and a lost write keeps the loop going until the timeout. The interval
            // therefore grows with the time waited.
            var backoff = ring.now().minus(start).dividedBy(10);
            limits.runFor(backoff.compareTo(HINTS_POLL_INTERVAL) > 0 ? backoff : HINTS_POLL_INTERVAL);
            replicas = replicasOf(workloadChecks);
        }
        if (parts.progress.isStopped()) {
            return false; // hints may still be on their way
        }
        invariants.report(Check.WRITES_REACH_REPLICAS, replicas.checkDelivery());
        invariants.report(Check.BATCHES_ARE_ATOMIC, replicas.checkBatchAtomicity());
        return true;
    }

    /**
     * Returns the timeout for hint delivery. Delivery takes longer in proportion to a lower throttle, so the default
     * timeout is scaled by the lowest throttle of the scenario.
     */
    private static Duration hintTimeout(List<HintSettings> hintSettings) {
        long slowdown = hintSettings.stream()
                .filter(settings -> settings.bytesPerSecond() > 0)
                .mapToLong(settings -> HintSettings.defaults().bytesPerSecond() / settings.bytesPerSecond())
                .max()
                .orElse(1);
        return HINTS_MAX.multipliedBy(Math.max(1, slowdown));
    }

    private static boolean areUpToDate(ReplicaData replicas) {
        return RingInvariants.holds(replicas.checkDelivery()) && RingInvariants.holds(replicas.checkBatchAtomicity());
    }

    private boolean hasCoordinator() {
        return ring.nodes().stream().anyMatch(RunningNode::acceptsClients);
    }

    private ReplicaData replicasOf(WorkloadChecks workload) {
        ring.deliverPending();
        return workload.replicaData();
    }
}
