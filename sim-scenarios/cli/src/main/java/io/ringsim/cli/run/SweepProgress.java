package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.runtime.RealWorld;
import io.ringsim.sweep.FailurePattern;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Prints the progress of a sweep, its remaining time, and the first run of each distinct failure. */
@RealWorld("reports progress in wall-clock time")
final class SweepProgress implements AutoCloseable {
    /** The number of plain progress lines in a whole sweep. */
    private static final long STEPS = 20;

    private final Shell shell;
    private final StatusLine status;
    private final ProgressStyle style;
    private final String name;
    private final long totalRuns;
    private final long startNanos = System.nanoTime();
    private final Set<FailurePattern> reportedFailures = new HashSet<>();
    private final RemainingTime remaining = new RemainingTime();
    private Optional<Duration> estimate = Optional.empty();
    private long finishedRuns;

    SweepProgress(Shell shell, ProgressStyle style, String name, long totalRuns) {
        this.shell = shell;
        status = new StatusLine(shell);
        this.style = style;
        this.name = name;
        this.totalRuns = totalRuns;
        maybeDrawBar(name + ": 0%, 0 of " + totalRuns + " runs");
    }

    /**
     * Counts a finished run and updates the progress. The first failure of each kind is also printed.
     *
     * @param label the name of the run in that message, or empty if the caller reports the outcome itself
     */
    void onResult(Optional<String> label, RunResult result) {
        finishedRuns++;
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        estimate = finishedRuns == totalRuns
                ? Optional.empty()
                : remaining.update(elapsed, (double) finishedRuns / totalRuns);
        if (style == ProgressStyle.NONE) {
            return;
        }
        boolean isReportable = label.isPresent() && result.outcome() != RunResult.Verdict.PASSED;
        boolean isNewFailure = isReportable && reportedFailures.add(FailurePattern.of(result));
        boolean completesStep = finishedRuns * STEPS / totalRuns != (finishedRuns - 1) * STEPS / totalRuns;
        if (isNewFailure) {
            status.erase();
            shell.printErr(text() + "; " + label.orElseThrow() + ": " + result.summary());
        } else if (style == ProgressStyle.PLAIN && completesStep) {
            shell.printErr(text());
        }
        maybeDrawBar(text());
    }

    /** Erases the progress bar until the next result, so that a line can be printed. */
    void erase() {
        status.erase();
    }

    private String text() {
        double seconds = Math.max(1e-3, (System.nanoTime() - startNanos) / 1e9);
        return name + ": " + finishedRuns * 100 / totalRuns + "%, " + finishedRuns + " of " + totalRuns + " runs, "
                + Amounts.decimal(finishedRuns / seconds, finishedRuns < seconds ? 2 : 1) + "/s"
                + estimate.map(time -> ", ETA " + Amounts.estimate(time)).orElse("");
    }

    private void maybeDrawBar(String line) {
        if (style == ProgressStyle.BAR) {
            status.draw(line);
        }
    }

    @Override
    public void close() {
        status.erase();
    }
}
