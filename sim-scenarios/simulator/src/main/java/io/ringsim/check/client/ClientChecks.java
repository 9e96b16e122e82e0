package io.ringsim.check.client;

import io.ringsim.check.InvariantChecks;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The checks of all workloads of a run. Not thread-safe. */
public final class ClientChecks {
    /**
     * The number of successful responses above which a workload's data on disk is checked only at the end of the run,
     * because each such check reads the workload's whole history.
     */
    private static final long EARLY_CHECKS_MAX = 5_000;

    private final InvariantChecks invariants;
    private final boolean expectsLosses;
    private final List<WorkloadChecks> workloads = new ArrayList<>();

    /** Creates the checks, which tolerate lost writes if the scenario expects them. */
    public ClientChecks(InvariantChecks invariants, boolean expectsLosses) {
        this.invariants = invariants;
        this.expectsLosses = expectsLosses;
    }

    public void add(WorkloadChecks started) {
        workloads.add(started);
        invariants.onClientsStarted();
    }

    /** Returns an unmodifiable view of the checks of each workload, in the order of their starts. */
    public List<WorkloadChecks> workloads() {
        return Collections.unmodifiableList(workloads);
    }

    /** Reports the responses and anomalies since the previous report. */
    public void reportResponses() {
        workloads.forEach(workload -> workload.report(invariants, expectsLosses));
    }

    /** Like {@link #reportResponses}, for the workloads that have a new anomaly. */
    public void reportAnomalies() {
        for (var workload : workloads) {
            if (workload.hasUnreportedAnomalies()) {
                workload.report(invariants, expectsLosses);
            }
        }
    }

    /** Checks the replicas' disks now, because later repairs, streams and deletions would hide a loss. */
    public void checkDisks(WorkloadChecks workload) {
        var replicas = workload.replicaData();
        invariants.reportEarly(Check.WRITES_ARE_DURABLE, replicas.checkDurability());
        invariants.reportEarly(Check.REPAIR_UPDATES_REPLICAS, replicas.checkRepairs());
    }

    /** Returns the running workloads that are still small enough for {@link #checkDisks}. */
    public List<WorkloadChecks> smallRunningWorkloads() {
        return workloads.stream()
                .filter(workload -> workload.clients().successCount() <= EARLY_CHECKS_MAX
                        && !workload.clients().isDone())
                .toList();
    }

    /** Looks for writes that have lost their quorum. Call this when a dead node's ranges have been restored. */
    public void checkQuorums() {
        workloads.forEach(WorkloadChecks::checkQuorums);
    }

    /** Checks that a change has kept the writes of a quorum on a majority, in the {@link #smallRunningWorkloads}. */
    public void checkHandover() {
        smallRunningWorkloads().forEach(WorkloadChecks::checkHandover);
    }

    /**
     * Reports the workloads' lost writes that {@link #reportResponses} has left out, together with the given ones.
     *
     * @param ofStatements the lost writes of the CQL statements in the scenario's timeline
     */
    public void reportLosses(List<Violation> ofStatements) {
        var lost = new ArrayList<Violation>();
        workloads.forEach(workload -> lost.addAll(workload.unreportedLosses(expectsLosses)));
        lost.addAll(ofStatements);
        invariants.reportLostWrites(lost);
    }

    /** Returns the {@linkplain WorkloadChecks#lostWrites lost writes} of all workloads. */
    public List<Violation> lostWrites() {
        return workloads.stream()
                .flatMap(workload -> workload.lostWrites().stream())
                .toList();
    }
}
