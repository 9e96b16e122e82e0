package io.ringsim.bench.harness;

import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of a long benchmark and its estimated remaining time, at most every ten seconds. */
@RealWorld("measures real time")
public final class TimeLeft {
    private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final double total;
    private final Consumer<String> progress;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private long lastReportNanos;
    private double completed;

    /** Creates a reporter for the given total amount of work, in any unit. */
    public TimeLeft(double total, Consumer<String> progress) {
        this(total, progress, System::nanoTime);
    }

    public TimeLeft(double total, Consumer<String> progress, LongSupplier nanoClock) {
        this.total = total;
        this.progress = progress;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.lastReportNanos = startNanos;
    }

    /** Adds to the completed work, and reports progress if a report is due. */
    public void advance(double work) {
        completed += work;
        long now = nanoClock.getAsLong();
        if (now - lastReportNanos >= REPORT_INTERVAL_NANOS) {
            lastReportNanos = now;
            double secondsLeft = (now - startNanos) / 1e9 * (total - completed) / completed;
            progress.accept(String.format(
                    Locale.ROOT,
                    "%.0f %% done, about %d:%02d left",
                    100 * completed / total,
                    (long) secondsLeft / 60,
                    (long) secondsLeft % 60));
        }
    }
}
