package io.ringsim.network.guard;

import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.function.Consumer;

/** Logs warnings that a client can provoke at most once a minute, so that it cannot flood the log. Thread-safe. */
@RealWorld("limits log lines per minute of wall-clock time")
public final class ThrottledLog {
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_CHARACTERS = 500;

    private final Consumer<String> log;
    private long nextNanos = System.nanoTime();
    private long suppressed;

    /** Creates a throttle that passes its lines to {@code log}. */
    public ThrottledLog(Consumer<String> log) {
        this.log = log;
    }

    /** Logs the message as one line of limited length, or only counts it if the last line is less than a minute old. */
    public synchronized void warn(String message) {
        long now = System.nanoTime();
        if (now - nextNanos < 0) {
            suppressed++;
            return;
        }
        var line = message.length() > MAX_CHARACTERS ? message.substring(0, MAX_CHARACTERS) + "..." : message;
        log.accept(line.replaceAll("\\p{Cntrl}", "?") + " (logged at most once a minute"
                + (suppressed == 0 ? ")" : "; " + suppressed + " similar warnings were suppressed)"));
        nextNanos = now + QUIET_NANOS;
        suppressed = 0;
    }
}
