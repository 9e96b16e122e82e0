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
    private static final long STEPS = 20;

    private final Shell shell;
    private final StatusLine status;
    private final ProgressStyle style;
    private final String name;
    private final long total;
    private final long startNanos = System.nanoTime();
    private final Set<FailurePattern> reportedFailures = new HashSet<>();
    private final RemainingTime remaining = new RemainingTime();
    private Optional<Duration> estimate = Optional.empty();
    private long done;

    SweepProgress(Shell shell, ProgressStyle style, String name, long total) {
        this.shell = shell;
        status = new StatusLine(shell);
        this.style = style;
        this.name = name;
        this.total = total;
        draw(name + ": 0%, 0 of " + total + " runs");
    }

    /** Counts a run. Its failure is not announced if {@code label} is empty. */
    void onResult(Optional<String> label, RunResult result) {
        done++;
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        estimate = done == total ? Optional.empty() : remaining.update(elapsed, (double) done / total);
        if (style == ProgressStyle.NONE) {
            return;
        }
        if (label.isPresent()
                && result.outcome() != RunResult.Verdict.PASSED
                && reportedFailures.add(FailurePattern.of(result))) {
            status.erase();
            shell.printErr(text() + "; " + label.get() + ": " + result.summary());
        } else if (style == ProgressStyle.PLAIN && done * STEPS / total != (done - 1) * STEPS / total) {
            shell.printErr(text());
        }
        draw(text());
    }

    /** Erases the progress bar until the next result, so that a line can be printed. */
    void erase() {
        status.erase();
    }

    private String text() {
        double seconds = Math.max(1e-3, (System.nanoTime() - startNanos) / 1e9);
        return name + ": " + done * 100 / total + "%, " + done + " of " + total + " runs, "
                + Amounts.decimal(done / seconds, done < seconds ? 2 : 1) + "/s"
                + estimate.map(time -> ", ETA " + Amounts.estimate(time)).orElse("");
    }

    private void draw(String line) {
        if (style == ProgressStyle.BAR) {
            status.draw(line);
        }
    }

    @Override
    public void close() {
        status.erase();
    }
}
