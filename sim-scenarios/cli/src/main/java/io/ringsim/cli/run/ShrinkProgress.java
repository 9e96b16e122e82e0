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
    private static final long NANOS_PER_SECOND = 1_000_000_000;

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
    public void now(Shrinker.Progress progress) {
        long now = System.nanoTime();
        long pause = style == ProgressStyle.BAR ? NANOS_PER_SECOND / 5 : 5 * NANOS_PER_SECOND;
        if (style == ProgressStyle.NONE || now - lastPrintNanos < pause) {
            return;
        }
        lastPrintNanos = now;
        var left = Duration.ofNanos((now - startNanos) / progress.runs() * progress.ahead());
        String line = name + ": " + ShrinkCommand.describeSize(progress.scenario()) + " after "
                + Amounts.count(progress.runs(), "run") + "; at most " + Amounts.count(progress.ahead())
                + " more in this round, about "
                + Amounts.duration(left);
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
