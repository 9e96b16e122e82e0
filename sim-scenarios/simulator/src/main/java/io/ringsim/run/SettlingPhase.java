package io.ringsim.run;

import io.ringsim.check.DiskChecks;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.LastCopies;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.operation.EmptyReplicas;
import io.ringsim.history.EarlyEnd;
import io.ringsim.process.RunningRing;
import io.ringsim.verdict.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The third phase of a run. Waits until the nodes agree and are idle, and then checks their views and disks. */
final class SettlingPhase {
    /** The interval at which a run tests whether the nodes agree. */
    static final Duration STEP = Duration.ofSeconds(1);

    static final String FAULT_AT_END = "a fault was still active at the end";

    /** The time without progress after which the ring must have settled. It exceeds the longest timeout of a node. */
    private static final Duration SETTLING_MAX = Duration.ofMinutes(30);

    /**
     * The time without progress after which the last metadata entry must have reached all nodes. It exceeds the longest
     * delay between two proposals of a voter.
     */
    private static final Duration SPREADING_MAX = Duration.ofMinutes(2);

    private final RunParts parts;
    private final RunningRing ring;
    private final InvariantChecks invariants;

    SettlingPhase(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
    }

    /** Waits for the ring to settle, then checks the end-of-run invariants. */
    Optional<EarlyEnd> finish(RunLimits limits) {
        var start = ring.now();
        while (!limits.isPastDeadline() && limits.continueWaitingOrStopRun(start, SETTLING_MAX)) {
            parts.scheduledChecks.runDue(ring.now());
            if (hasSettled()) {
                break;
            }
            limits.runFor(STEP);
        }
        if (parts.progress.isStopped()) {
            return parts.progress.earlyEnd();
        }

        if (parts.settling.faultFreeSince().isPresent()) {
            parts.statements.finish(limits);
            checkMetadata(limits);
            awaitRequests();
            if (parts.progress.isStopped()) {
                return parts.progress.earlyEnd();
            }
            ring.deliverPending();
            invariants.check(Check.LIVENESS_IS_KNOWN, () -> RingInvariants.livenessIsKnown(ring));
        } else {
            parts.statements.checks().skipSettled(FAULT_AT_END);
            List.of(Check.LIVENESS_IS_KNOWN, Check.VOTERS_ARE_MEMBERS, Check.SCHEMAS_AGREE)
                    .forEach(check -> invariants.skip(check, FAULT_AT_END));
        }

        checkSettledRing();
        if (parts.settling.faultFreeSince().isPresent()) {
            awaitRequests(); // The checks above take virtual time, in which a batch of hints may have been sent.
        }
        if (parts.progress.isStopped()) {
            return parts.progress.earlyEnd();
        }
        checkIdleNodes();
        if (ring.operations().stream().anyMatch(operation -> operation.endedAt().equals(Optional.of(ring.now())))) {
            // The pending compactions count in every period that lasts until now, but are no part of the operation.
            ring.runFor(Duration.ofNanos(1));
        }
        parts.sampler.finishCompactions();
        return Optional.empty();
    }

    private boolean hasSettled() {
        return (parts.settling.isAgreed() || hasTokenCollision())
                && RingInvariants.holds(RingInvariants.requestsEnd(ring))
                && RingInvariants.holds(RingInvariants.nothingLeaks(ring, ring.queryOpenResources()));
    }

    private void checkMetadata(RunLimits limits) {
        if (hasTokenCollision()) {
            invariants.skip(Check.VOTERS_ARE_MEMBERS, "two nodes have the same tokens");
        } else if (limits.await(parts.watchers.metadata()::hasSpread, STEP, SPREADING_MAX)) {
            parts.watchers.metadata().finish();
        }
    }

    /**
     * Returns whether two nodes have the same token. Such a ring never agrees, so the phase does not wait for
     * agreement, and the check of the views reports the collision.
     */
    private boolean hasTokenCollision() {
        return !RingInvariants.findTokenCollisions(ring).isEmpty();
    }

    /**
     * Waits until the nodes have no open requests. Requests can outlive the clients: a read waits for late replicas
     * after it has responded, and the delivery of a hint is a request too.
     */
    private void awaitRequests() {
        ring.runUntil(
                () -> parts.progress.pollStopped() || RingInvariants.holds(RingInvariants.requestsEnd(ring)),
                parts.scenario().clientTimeout());
    }

    private void checkSettledRing() {
        ring.deliverPending();
        invariants.check(Check.VIEWS_AGREE, () -> RingInvariants.viewsAgree(ring));
        invariants.report(Check.LAST_COPIES_ARE_KEPT, new LastCopies(parts.history).check(this::liveWrites));
        var rangesResult = RingInvariants.replicasHoldTheirRanges(ring, Optional.of(parts.history));
        invariants.report(
                Check.RANGES_ARE_HELD,
                EmptyReplicas.addTo(rangesResult, parts.log.operationLog().endedOperations()));
        invariants.check(Check.BYTES_ARE_CONSERVED, () -> RingInvariants.bytesAreConserved(ring));
        invariants.check(Check.SESSIONS_AGREE, () -> RingInvariants.sessionsAgree(ring));
        invariants.checkMembership();
    }

    private void checkIdleNodes() {
        invariants.check(Check.REQUESTS_END, () -> RingInvariants.requestsEnd(ring));
        invariants.check(Check.NOTHING_LEAKS, () -> RingInvariants.nothingLeaks(ring, ring.queryOpenResources()));
        parts.watchers.hosts().finish(parts.settling.faultFreeSince().isPresent());

        var disks = new DiskChecks(ring, parts.log, invariants);
        disks.checkCleanups(parts.history, parts.faults.faultFreeSince());
        disks.checkFiles();
        disks.checkIndexes();

        var settledRing = new PluginControl(parts, PluginControl.Caller.FINAL_INVARIANT).ring();
        parts.scenario().invariants().forEach(custom -> invariants.check(custom, settledRing));
    }

    private List<AcknowledgedWrite> liveWrites() {
        var writes = new ArrayList<>(parts.statements.checks().liveWrites());
        parts.clients.workloads().forEach(workload -> writes.addAll(workload.liveWrites()));
        return writes;
    }
}
