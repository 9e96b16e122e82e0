package io.ringsim.run;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.hardware.NodeBacklog;
import io.ringsim.history.EarlyEnd;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.process.RunningRing;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Extends a run after its timeline, until it is clear whether the final ring can carry the declared traffic. Declared
 * traffic is the rate of reads and writes that a scenario states for a table, which is computed and not sent.
 *
 * <p>The declared data is frozen during the extension, so the final disk use does not change. A workload is stopped,
 * unless an expectation bounds its latency after the change. Such a bound also extends a run without declared traffic.
 * The durations that the run reports exclude the extension.
 */
final class AfterPhase {

    /** The time for which the load must have been stable before the phase ends. */
    private static final Duration MIN_STABLE_TIME = Duration.ofSeconds(30);

    private final RunParts parts;
    private final RunLimits limits;
    private final RunningRing ring;

    AfterPhase(RunParts parts, RunLimits limits) {
        this.parts = parts;
        this.limits = limits;
        this.ring = parts.ring;
    }

    /** Runs the phase, if the run needs it. Returns why the run was stopped, if it was. */
    Optional<EarlyEnd> finish() {
        var maxLength = parts.scenario().limits().after();
        boolean hasTraffic = ring.traffic().isActive()
                && parts.traffic.requests().series().stream()
                        .anyMatch(series -> series.rate().at(ring.now()) > 0);
        // An unfinished operation rules out the extension: the ring is not final yet, and the extension would inflate
        // the duration of the operation.
        boolean canExtend = !maxLength.isZero() && ring.unfinishedOperations().isEmpty();
        var lastChangeEnd = Period.spanOf(parts.dispatcher.changePeriods()).map(Period::until);
        var recoveryEnd = lastChangeEnd.orElse(Duration.ZERO).plus(Phase.RECOVERY_TIME);
        boolean lacksLatencies = parts.scenario().workloads().stream().anyMatch(this::hasLatencyBound)
                && lastChangeEnd.isPresent()
                && ring.now().compareTo(recoveryEnd) < 0;
        if (canExtend && (hasTraffic || lacksLatencies) && settleBeforeDeadline()) {
            freezeData();
            runUntilStable(recoveryEnd, maxLength);
        }
        return parts.progress.earlyEnd();
    }

    private boolean hasLatencyBound(Workload workload) {
        return parts.scenario().expect().stream()
                .anyMatch(expectation -> expectation instanceof MetricThreshold threshold
                        && threshold.boundsFinalLatencyOf(workload.name()));
    }

    private void freezeData() {
        for (var checks : parts.clients.workloads()) {
            if (!hasLatencyBound(checks.clients().workload())) {
                checks.clients().stop();
            }
        }
        ring.traffic().freezeData();
        parts.sampler.stopSamplingCompaction();
    }

    private void runUntilStable(Duration recoveryEnd, Duration maxLength) {
        var start = ring.now();
        var end = Collections.max(List.of(recoveryEnd, start.plus(MIN_STABLE_TIME)));
        while (ring.now().minus(start).compareTo(maxLength) < 0 && !parts.progress.isStopped()) {
            if (ring.traffic().isActive() && isLoadChanging()) {
                end = Collections.max(List.of(end, ring.now().plus(MIN_STABLE_TIME)));
            } else if (ring.now().compareTo(end) >= 0) {
                break;
            }
            limits.runFor(SettlingPhase.STEP);
            parts.settling.setExtension(new Period(start, ring.now()));
            parts.scheduledChecks.runDue(ring.now());
        }
    }

    /**
     * Waits for the ring to settle if an expectation sets a deadline for that, because the time of the extension would
     * not count against the deadline. Returns false if the deadline has passed or the run was stopped.
     */
    private boolean settleBeforeDeadline() {
        while (limits.deadline().isPresent()
                && !parts.settling.unfinishedActivities().isEmpty()) {
            if (limits.isPastDeadline() || !limits.runFor(SettlingPhase.STEP)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether a queue is still changing, or a node has a compaction backlog. A backlog changes the cost of
     * reads, which in turn changes the replicas that the coordinators choose.
     */
    private boolean isLoadChanging() {
        return ring.traffic().hasChangingQueue()
                || ring.nodes().stream()
                        .anyMatch(node -> node.isServing() && node.backlog(NodeBacklog.COMPACTION_BACKLOG) > 0);
    }
}
