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

    private static final Duration HINTS_STEP = Duration.ofSeconds(5);

    private final RunParts parts;
    private final RunLimits limits;
    private final RunningRing ring;
    private final InvariantChecks invariants;

    /** The number of workloads that have had their final checks. A test may have ended their clients itself. */
    private int finishedWorkloads;

    WorkloadPhase(RunParts parts, RunLimits limits) {
        this.limits = limits;
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
    }

    private boolean isFinished() {
        return finishedWorkloads == parts.clients.all().size();
    }

    /** Records that a test has let the clients run until the given time, so that the recorded scenario does the same. */
    void ranUntil(Duration end) {
        if (!isFinished()) {
            var workloads = parts.scenario().workloads().stream()
                    .map(workload -> workload.duration().compareTo(end) < 0 ? workload.lasting(end) : workload)
                    .toList();
            parts.amend(parts.scenario().withWorkloads(workloads));
        }
    }

    /** Stops the workload, reads all keys a final time, and checks the client invariants. */
    Optional<EarlyEnd> finish() {
        if (isFinished()) {
            return Optional.empty();
        }
        var running = List.copyOf(parts.clients
                .all()
                .subList(finishedWorkloads, parts.clients.all().size()));
        finishedWorkloads += running.size();
        running.forEach(workload -> workload.clients().stop());
        ring.runUntil(
                () -> running.stream().allMatch(WorkloadPhase::isIdle) || parts.progress.isInterrupted(),
                FINISHING_MAX);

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
        if (!awaitHints(workloadChecks)) {
            return parts.progress.end();
        }
        var replicas = replicasOf(workloadChecks);
        invariants.report(Check.WRITES_ARE_DURABLE, replicas.dropped());
        invariants.report(Check.REPAIR_UPDATES_REPLICAS, replicas.missedByRepairs());
        invariants.report(Check.SNAPSHOTS_ARE_COMPLETE, replicas.missedBySnapshots());

        if (!hasCoordinator()) {
            ring.runUntil(() -> hasCoordinator() || parts.progress.isInterrupted(), TimelinePhase.MIN_GOSSIP_LAG);
        }
        workloadClients.finish();
        ring.runUntil(() -> workloadClients.isDone() || parts.progress.isInterrupted(), FINISHING_MAX);
        if (parts.progress.isStopped()) {
            return parts.progress.end();
        }

        parts.clients.reportResponses();
        invariants.report(Check.REQUESTS_ARE_ANSWERED, workloadChecks.responses());
        if (workloadClients.isDone()) {
            parts.availability().orElseThrow().checkFinalReads(workloadClients.history(), workloadClients.finishedAt());
        } else {
            invariants.skip(Check.FINAL_READS_SUCCEED, "the final reads did not finish");
        }
        invariants.report(
                Check.READ_REPAIR_UPDATES_REPLICAS, replicasOf(workloadChecks).unrepaired());
        return Optional.empty();
    }

    /**
     * Waits for hint delivery, if hints alone can bring all replicas up to date. Returns false if the run was
     * interrupted.
     */
    private boolean awaitHints(WorkloadChecks workloadChecks) {
        var hints = parts.scenario()
                .tunings()
                .map(tuning -> tuning.requests().hints())
                .toList();
        boolean hasActiveFault = parts.settling.faultFreeSince().isEmpty();
        if (hasActiveFault
                || hints.stream().allMatch(settings -> settings.window().isZero())) {
            var reason = hasActiveFault ? SettlingPhase.FAULT_AT_END : "hinted handoff is disabled";
            invariants.skip(Check.WRITES_REACH_REPLICAS, reason);
            if (workloadChecks.clients().workload().mix().batches() > 0) {
                invariants.skip(Check.BATCHES_ARE_ATOMIC, reason);
            }
            return true;
        }

        var start = ring.now();
        var timeout = hintTimeout(hints);
        var replicas = replicasOf(workloadChecks);
        while (!areUpToDate(replicas) && limits.keepsWaiting(start, timeout)) {
            // Each test reads all replicas, so the interval grows: a lost write is awaited for the whole time.
            var backoff = ring.now().minus(start).dividedBy(10);
            limits.runFor(backoff.compareTo(HINTS_STEP) > 0 ? backoff : HINTS_STEP);
            replicas = replicasOf(workloadChecks);
        }
        if (parts.progress.isStopped()) {
            return false; // hints may still be on their way
        }
        invariants.report(Check.WRITES_REACH_REPLICAS, replicas.missed());
        invariants.report(Check.BATCHES_ARE_ATOMIC, replicas.torn());
        return true;
    }

    /** The pause between two hints is longer in proportion to a lower throttle, so the slowest node sets the timeout. */
    private static Duration hintTimeout(List<HintSettings> hints) {
        long slowdown = hints.stream()
                .filter(settings -> settings.bytesPerSecond() > 0)
                .mapToLong(settings -> HintSettings.defaults().bytesPerSecond() / settings.bytesPerSecond())
                .max()
                .orElse(1);
        return HINTS_MAX.multipliedBy(Math.max(1, slowdown));
    }

    private static boolean areUpToDate(ReplicaData replicas) {
        return RingInvariants.holds(replicas.missed()) && RingInvariants.holds(replicas.torn());
    }

    private boolean hasCoordinator() {
        return ring.nodes().stream().anyMatch(RunningNode::acceptsClients);
    }

    private ReplicaData replicasOf(WorkloadChecks workload) {
        ring.deliverPending();
        return workload.replicaData();
    }
}
