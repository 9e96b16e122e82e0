package io.ringsim.network.guard;

import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Logs warnings that a client can provoke at most once a minute, so that it cannot flood the log. Thread-safe. */
@RealWorld("limits log lines per minute of wall-clock time")
public final class ThrottledLog {
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_CHARACTERS = 500;

    private final Consumer<String> log;
    private final LongSupplier clock;
    private long quietUntilNanos;
    private long suppressedCount;

    /** Creates a throttle that passes its lines to {@code log}. */
    public ThrottledLog(Consumer<String> log) {
        this(log, System::nanoTime);
    }

    /** Creates a throttle with a clock in nanoseconds, for code that also runs in simulations. */
    public ThrottledLog(Consumer<String> log, LongSupplier clock) {
        this.log = log;
        this.clock = clock;
        this.quietUntilNanos = clock.getAsLong();
    }

    /** Logs the message as one line of limited length, or only counts it if the last line is less than a minute old. */
    public void warn(String message) {
        warn(message, log);
    }

    /** Like {@link #warn(String)}, but passes the line to {@code target}, which can add a stack trace. */
    public synchronized void warn(String message, Consumer<String> target) {
        long now = clock.getAsLong();
        if (now - quietUntilNanos < 0) {
            suppressedCount++;
            return;
        }
        var line = message.length() > MAX_CHARACTERS ? message.substring(0, MAX_CHARACTERS) + "..." : message;
        target.accept(line.replaceAll("\\p{Cntrl}", "?") + " (logged at most once a minute"
                + (suppressedCount == 0 ? ")" : "; " + suppressedCount + " similar warnings were suppressed)"));
        quietUntilNanos = now + QUIET_NANOS;
        suppressedCount = 0;
    }
}
