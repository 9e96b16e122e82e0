package io.ringsim.run;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.history.EarlyEnd;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.process.RunningRing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the declared traffic running after the timeline, until it is clear whether the ring that is left can carry it. Workloads
 * have stopped and the data is frozen, so this extension of the run changes no final disk use. No duration includes it.
 */
final class AfterPhase {

    /** The load must be stable for this long. */
    private static final Duration STABLE_MIN = Duration.ofSeconds(30);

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
        var lengthMax = parts.scenario().limits().after();
        boolean hasTraffic = ring.traffic().isActive()
                && parts.traffic.requests().series().stream()
                        .anyMatch(series -> series.rate().at(ring.now()) > 0);
        // With an unfinished operation there is no final ring, and the operation's duration would grow.
        boolean isNeeded =
                hasTraffic && !lengthMax.isZero() && ring.unfinishedOperations().isEmpty();
        if (isNeeded && settleBeforeDeadline()) {
            freezeData();
            runUntilStable(lengthMax);
        }
        return parts.progress.end();
    }

    private void freezeData() {
        parts.clients.all().forEach(workload -> workload.clients().stop());
        ring.traffic().freezeData();
        parts.sampler.endBacklogs();
    }

    private void runUntilStable(Duration lengthMax) {
        var start = ring.now();
        var lastChangeEnd = Period.spanning(parts.changes()).map(Period::until).orElse(Duration.ZERO);
        var end = Collections.max(List.of(lastChangeEnd.plus(Phase.RECOVERY_TIME), start.plus(STABLE_MIN)));
        while (ring.now().minus(start).compareTo(lengthMax) < 0 && !parts.progress.isStopped()) {
            if (isLoadChanging()) {
                end = Collections.max(List.of(end, ring.now().plus(STABLE_MIN)));
            } else if (ring.now().compareTo(end) >= 0) {
                break;
            }
            limits.runFor(SettlingPhase.STEP);
            parts.settling.setExtension(new Period(start, ring.now()));
            parts.scheduledChecks.runDue(ring.now());
        }
    }

    /** The extension does not count against a deadline, so a ring that has one must settle first. */
    private boolean settleBeforeDeadline() {
        while (limits.deadline().isPresent() && !parts.settling.unsettled().isEmpty()) {
            if (limits.isPastDeadline() || !limits.runFor(SettlingPhase.STEP)) {
                return false;
            }
        }
        return true;
    }

    /** A compaction backlog changes the cost of reads, and with that the replicas that get them. */
    private boolean isLoadChanging() {
        return ring.traffic().hasChangingQueue()
                || ring.nodes().stream()
                        .anyMatch(node -> node.isServing() && node.backlog(NodeBacklog.COMPACTION_BACKLOG) > 0);
    }
}
