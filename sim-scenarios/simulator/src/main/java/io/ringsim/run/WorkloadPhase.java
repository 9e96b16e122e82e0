package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.ClientInvariants;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.EarlyEnd;
import io.ringsim.ring.Token;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The second phase of a run. Ends the workloads, waits for hints, and checks the replicas and the final reads. */
final class WorkloadPhase {
    /** The time allowed for hint delivery, which is attempted every 10 s and waits for the failure detector. */
    private static final Duration HINTS_MAX = Duration.ofMinutes(5);

    private static final Duration HINTS_STEP = Duration.ofSeconds(5);

    private final RunParts parts;
    private final RunningRing ring;
    private final InvariantChecks invariants;
    private boolean isFinished;

    WorkloadPhase(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
    }

    RunningWorkload start(Workload workload, List<Token> joining) {
        var started = parts.startClients(workload, joining);
        isFinished = false;
        return started;
    }

    /** Records that a test has let the clients run until the given time, so that the recorded scenario does the same. */
    void ranUntil(Duration end) {
        if (!isFinished) {
            var workloads = parts.scenario().workloads().stream()
                    .map(workload -> workload.duration().compareTo(end) < 0 ? workload.lasting(end) : workload)
                    .toList();
            parts.amend(parts.scenario().withWorkloads(workloads));
        }
    }

    /** Stops the workload, reads all keys a final time, and checks the client invariants. */
    Optional<EarlyEnd> finish() {
        if (parts.clients.isEmpty() || isFinished) {
            return Optional.empty();
        }
        isFinished = true;
        var running =
                parts.clients.stream().filter(some -> !some.clients().isDone()).toList();
        running.forEach(some -> some.clients().stop());
        ring.runUntil(
                () -> running.stream().allMatch(some -> some.clients().isStopped()) || parts.progress.isInterrupted(),
                RunClients.FINISHING_MAX);
        Optional<EarlyEnd> limit = Optional.empty();
        for (var some : running) {
            limit = limit.or(() -> finish(some));
        }
        return limit;
    }

    private Optional<EarlyEnd> finish(RunClients stopped) {
        var workloadClients = stopped.clients();
        if (!awaitHints(workloadClients)) {
            return Optional.of(EarlyEnd.INTERRUPTED);
        }
        invariants.report(Check.WRITES_ARE_DURABLE, ClientInvariants.acknowledgedWritesAreDurable(ring, workloadClients));
        invariants.report(Check.REPAIR_UPDATES_REPLICAS, ClientInvariants.repairsReachReplicas(ring, workloadClients));
        invariants.report(Check.SNAPSHOTS_ARE_COMPLETE, ClientInvariants.snapshotsAreComplete(ring, workloadClients));
        if (!hasCoordinator()) {
            ring.runUntil(() -> hasCoordinator() || parts.progress.isInterrupted(), TimelinePhase.MIN_GOSSIP_LAG);
        }
        var finishing = ring.now();
        workloadClients.finish();
        ring.runUntil(() -> workloadClients.isDone() || parts.progress.isInterrupted(), RunClients.FINISHING_MAX);
        if (parts.progress.isStopped()) {
            return Optional.of(EarlyEnd.INTERRUPTED);
        }
        stopped.report(invariants);
        invariants.report(
                Check.REQUESTS_ARE_ANSWERED,
                CheckResult.of(
                        workloadClients.history().attempts().size(),
                        workloadClients.isDone()
                                ? workloadClients.unanswered()
                                : List.of(Violation.of(
                                        ViolationKind.REQUEST_UNANSWERED, "the final reads did not finish"))));
        if (workloadClients.isDone()) {
            parts.availability().orElseThrow().checkFinalReads(workloadClients.history(), finishing);
        } else {
            invariants.skip(Check.FINAL_READS_SUCCEED, "the final reads did not finish");
        }
        invariants.report(Check.READ_REPAIR_UPDATES_REPLICAS, ClientInvariants.readsRepairReplicas(ring, workloadClients));
        return Optional.empty();
    }

    /**
     * Waits for hint delivery, if hints alone can bring all replicas up to date. Returns false if the run was
     * interrupted.
     */
    private boolean awaitHints(RunningWorkload workloadClients) {
        var hints = parts.scenario()
                .tunings()
                .map(tuning -> tuning.requests().hints())
                .toList();
        if (hints.stream().allMatch(any -> any.window().isZero())
                || parts.settling.faultFreeSince().isEmpty()) {
            var reason = parts.settling.faultFreeSince().isEmpty()
                    ? SettlingPhase.FAULT_AT_END
                    : "hinted handoff is disabled";
            invariants.skip(Check.WRITES_REACH_REPLICAS, reason);
            if (workloadClients.workload().mix().batches() > 0) {
                invariants.skip(Check.BATCHES_ARE_ATOMIC, reason);
            }
            return true;
        }

        // Delivery takes longer in proportion to a lower throttle.
        long slowdown = hints.stream()
                .filter(any -> any.bytesPerSecond() > 0)
                .mapToLong(any -> HintSettings.defaults().bytesPerSecond() / any.bytesPerSecond())
                .max()
                .orElse(1);
        var began = ring.now();
        var end = began.plus(HINTS_MAX.multipliedBy(Math.max(1, slowdown)));
        var firstFault = parts.operations.hasStoppedNodes()
                ? Optional.of(Duration.ZERO)
                : RunClients.firstFault(parts.scenario());
        Supplier<CheckResult> arrive = () -> ClientInvariants.replicasGetEveryWrite(ring, 
                workloadClients, firstFault, RunClients.hasOnlyCrashes(parts.scenario()));
        Supplier<CheckResult> whole = () -> ClientInvariants.batchesAreAtomic(ring, workloadClients);
        while (ring.now().compareTo(end) < 0
                && !(RingInvariants.holds(arrive.get()) && RingInvariants.holds(whole.get()))
                && !parts.progress.isStopped()) {
            // Each test reads all replicas, so the interval grows: a lost write is awaited for the whole time.
            var backoff = ring.now().minus(began).dividedBy(10);
            ring.runUntil(parts.progress::isInterrupted, backoff.compareTo(HINTS_STEP) > 0 ? backoff : HINTS_STEP);
        }
        if (parts.progress.isStopped()) {
            return false; // hints may still be on their way
        }
        invariants.check(Check.WRITES_REACH_REPLICAS, arrive);
        invariants.check(Check.BATCHES_ARE_ATOMIC, whole);
        return true;
    }

    private boolean hasCoordinator() {
        return ring.nodes().stream().anyMatch(RingNode::acceptsClients);
    }
}
