package io.ringsim.run;

import io.ringsim.data.Amounts;
import io.ringsim.history.EarlyEnd;
import io.ringsim.input.Units;
import io.ringsim.process.RunningRing;
import io.ringsim.workload.Clients;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The limits that end a run before its timeline is over. */
final class RunLimits {
    private final RunParts parts;
    private final RunningRing ring;
    private boolean isOverdue;

    RunLimits(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
    }

    /**
     * Records whether the deadline of an expectation has passed. This is too slow to do in every call of {@link
     * #reachedLimit}, which therefore uses the result of the last poll.
     */
    void pollExpectations() {
        isOverdue = parts.scenario().expect().stream().anyMatch(expectation -> expectation.isOverdue(parts.checker));
    }

    /** Returns the future times at which a limit is reached. */
    Stream<Duration> upcomingLimitTimes() {
        return Stream.of(deadline(), Optional.of(parts.scenario().limits().virtual()))
                .flatMap(Optional::stream)
                .filter(limit -> limit.compareTo(ring.now()) > 0);
    }

    Optional<EarlyEnd> reachedLimit() {
        if (parts.progress.isStopped()) {
            return parts.progress.earlyEnd();
        }
        if (isPastDeadline()) {
            return Optional.of(EarlyEnd.limit("the ring did not settle"));
        }
        if (isOverdue) {
            return Optional.of(EarlyEnd.limit("the deadline of an expectation passed"));
        }
        return exhaustedLimit();
    }

    /** Returns the limit of time, requests or events that the run has reached, if any. */
    private Optional<EarlyEnd> exhaustedLimit() {
        var limits = parts.scenario().limits();
        if (ring.now().minus(parts.checker.extension()).compareTo(limits.virtual()) >= 0) {
            return Optional.of(EarlyEnd.limit(
                    "the limit of " + Units.formatDuration(limits.virtual()) + " of virtual time was reached"));
        }
        if (parts.history.workloads().stream().anyMatch(RunningWorkload::isAtLimit)) {
            return Optional.of(EarlyEnd.limit("the limit of " + Amounts.count(Clients.REQUESTS_MAX, "request")
                    + " (a workload's requests: key replaces it) was reached"));
        }
        if (ring.simulation().trace().events() >= limits.events()) {
            return Optional.of(EarlyEnd.limit("the limit of " + limits.events() + " events was reached"));
        }
        return Optional.empty();
    }

    /**
     * Returns whether a wait after the timeline should continue. The timeout counts from the last progress of the ring,
     * because a ring that makes progress does not hang.
     *
     * <p>Progress could prolong a wait for ever. If the wait has outlasted its original timeout and has reached a limit
     * of the run, this method therefore also stops the run, without a verdict.
     */
    boolean continueWaitingOrStopRun(Duration start, Duration timeout) {
        var since = Collections.max(List.of(start, parts.hangs.lastProgress()));
        if (since.compareTo(start.plus(timeout)) > 0) {
            exhaustedLimit().ifPresent(parts.progress::stop);
        }
        return !parts.progress.isStopped() && ring.now().compareTo(since.plus(timeout)) < 0;
    }

    /**
     * Runs the ring until a condition holds, or until {@link #continueWaitingOrStopRun} ends the wait. Returns false only if the
     * run has been stopped, and not on a timeout.
     */
    boolean await(BooleanSupplier condition, Duration interval, Duration timeout) {
        var start = ring.now();
        while (!parts.progress.isStopped() && !condition.getAsBoolean() && continueWaitingOrStopRun(start, timeout)) {
            runFor(interval);
        }
        return !parts.progress.isStopped();
    }

    /** Runs the ring outside the timeline. Returns false if the run has been stopped. */
    boolean runFor(Duration time) {
        return !ring.runUntil(parts.progress::pollStopped, time);
    }

    /** Returns whether the time by which an expectation requires the ring to settle has passed. */
    boolean isPastDeadline() {
        return deadline().filter(due -> ring.now().compareTo(due) >= 0).isPresent();
    }

    /** Returns the time after the given delay, or the settling deadline if that is earlier. */
    Duration endOfWait(Duration time) {
        var end = ring.now().plus(time);
        return deadline().filter(due -> due.compareTo(end) < 0).orElse(end);
    }

    /**
     * Returns the time by which the ring must have settled. Empty if the scenario sets no limit, a fault is active or a
     * step is pending.
     */
    Optional<Duration> deadline() {
        return parts.scenario().expect().stream()
                .flatMap(expectation -> expectation.settlesBy(parts.checker).stream())
                .min(Comparator.naturalOrder())
                .map(due -> due.plusNanos(1));
    }
}
