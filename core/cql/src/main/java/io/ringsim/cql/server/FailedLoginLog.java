package io.ringsim.cql.server;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Logs failed logins. To keep a client from flooding the log, only the first failures of each interval get a line, and
 * the others are counted in a summary when the interval ends. An interval starts with its first failure. This class is
 * thread-safe.
 */
final class FailedLoginLog {
    static final int LINES_PER_INTERVAL = 10;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_NAME_LENGTH = 64;

    private final Consumer<String> log;
    private final BiConsumer<Duration, Runnable> scheduler;
    private long failuresInInterval;
    private String lastClient = "";

    /** Creates a log that writes its lines to {@code log}, and runs delayed tasks with {@code scheduler}. */
    FailedLoginLog(Consumer<String> log, BiConsumer<Duration, Runnable> scheduler) {
        this.log = log;
        this.scheduler = scheduler;
    }

    synchronized void record(String user, String client, String reason) {
        lastClient = client;
        failuresInInterval++;
        if (failuresInInterval <= LINES_PER_INTERVAL) {
            log.accept("Failed login of user '" + sanitize(user) + "' from " + client + ": " + reason);
        }
        if (failuresInInterval == 1) {
            scheduler.accept(INTERVAL, this::endInterval);
        }
    }

    private synchronized void endInterval() {
        if (failuresInInterval > LINES_PER_INTERVAL) {
            log.accept((failuresInInterval - LINES_PER_INTERVAL) + " more failed logins in the last "
                    + Amounts.duration(INTERVAL) + "; the last was from " + lastClient);
        }
        failuresInInterval = 0;
    }

    /** Shortens a name that a client sent, and replaces the characters with which it could forge a log line. */
    private static String sanitize(String name) {
        var shortened = name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) + "..." : name;
        return shortened.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}']", "?");
    }
}
