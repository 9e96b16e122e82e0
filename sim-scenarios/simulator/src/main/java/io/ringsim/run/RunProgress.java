package io.ringsim.run;

import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunLog;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The progress reports of a run to its listener, which can respond by stopping the run. */
final class RunProgress {
    private static final int TURNS_PER_REPORT = 5_000;

    private final RunningRing ring;
    private final RunLog log;
    private final RingSampler sampler;
    private final RunListener listener;
    private final BooleanSupplier hasAssertionFailed;
    private int turnsSinceReport;
    private Duration reportedAt = Duration.ZERO;
    private Optional<EarlyEnd> stopReason = Optional.empty();

    RunProgress(
            RunningRing ring,
            RunLog log,
            RingSampler sampler,
            RunListener listener,
            BooleanSupplier hasAssertionFailed) {
        this.hasAssertionFailed = hasAssertionFailed;
        this.sampler = sampler;
        this.ring = ring;
        this.log = log;
        this.listener = listener;
    }

    /** Returns whether the listener, a failed assertion or {@link #stop} has stopped the run. */
    boolean isStopped() {
        return earlyEnd().isPresent();
    }

    /** Returns why the run has been stopped, or empty if it continues. */
    Optional<EarlyEnd> earlyEnd() {
        return stopReason.isEmpty() && hasAssertionFailed.getAsBoolean()
                ? Optional.of(EarlyEnd.CHECK_FAILED)
                : stopReason;
    }

    /** Ends the current wait and all later ones. */
    void stop(EarlyEnd reason) {
        stopReason = Optional.of(reason);
    }

    /** Counts a turn of an actor, and returns {@link #isStopped}. Every wait outside the timeline calls this method. */
    boolean pollStopped() {
        afterTurn();
        return isStopped();
    }

    /** Counts a turn of an actor, and reports progress every few thousand turns; returns whether it did. */
    boolean afterTurn() {
        sampler.afterTurn();
        turnsSinceReport++;
        if (turnsSinceReport < TURNS_PER_REPORT) {
            return false;
        }
        turnsSinceReport = 0;
        reportProgress();
        return true;
    }

    /** Reports progress if the listener's pace requires it. Returns {@link #isStopped}. */
    boolean reportIfDue() {
        if (ring.now().minus(reportedAt).compareTo(listener.pace()) >= 0) {
            reportProgress();
        }
        return isStopped();
    }

    private void reportProgress() {
        reportedAt = ring.now();
        var operations =
                ring.unfinishedOperations().stream().map(this::progressOf).toList();
        var progress = new RunListener.Progress(
                ring.now(),
                ring.simulation().trace().events(),
                operations,
                log.sessions().activeStreams());
        if (!listener.onProgress(progress)) {
            stop(EarlyEnd.INTERRUPTED);
        }
    }

    private RunListener.Underway progressOf(TrackedOperation operation) {
        long bytes = operation.progress().bytes();
        long total = operation.progress().totalBytes();
        return new RunListener.Underway(operation.name(), operation.node(), operation.step(), bytes, total);
    }
}
