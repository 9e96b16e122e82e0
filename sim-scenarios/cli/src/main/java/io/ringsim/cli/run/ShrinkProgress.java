package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.runtime.RealWorld;
import io.ringsim.sweep.Shrinker;
import java.time.Duration;

/** Prints the current size of a scenario that is being shrunk, and an estimate of the remaining time. */
@RealWorld("progress is shown in wall-clock time")
final class ShrinkProgress implements Shrinker.Watcher {
    private static final long BAR_INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final long PLAIN_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final Shell shell;
    private final StatusLine status;
    private final ProgressStyle style;
    private final String name;
    private final long startNanos = System.nanoTime();
    private long lastPrintNanos = startNanos;

    ShrinkProgress(Shell shell, ProgressStyle style, String name) {
        this.shell = shell;
        status = new StatusLine(shell);
        this.style = style;
        this.name = name;
    }

    @Override
    public void onProgress(Shrinker.Progress progress) {
        long now = System.nanoTime();
        long intervalNanos = style == ProgressStyle.BAR ? BAR_INTERVAL_NANOS : PLAIN_INTERVAL_NANOS;
        if (style == ProgressStyle.NONE || now - lastPrintNanos < intervalNanos) {
            return;
        }
        lastPrintNanos = now;
        var remaining = Duration.ofNanos((now - startNanos) / progress.runs() * progress.remainingRuns());
        String line = name + ": " + ShrinkCommand.describeSize(progress.scenario()) + " after "
                + Amounts.count(progress.runs(), "run") + "; at most " + Amounts.count(progress.remainingRuns())
                + " more in this round, about "
                + Amounts.duration(remaining);
        if (style == ProgressStyle.BAR) {
            status.draw(line);
        } else {
            shell.printErr(line);
        }
    }

    /** Erases the progress line. */
    void clear() {
        status.erase();
    }
}
