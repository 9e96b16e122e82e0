package io.ringsim.cql.server;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Logs failed logins. To keep a client from flooding the log, only the first failures of each interval get a line, and
 * the others are counted in a summary at its end. This class is thread-safe.
 */
final class FailedLoginLog {
    static final int LINES_PER_INTERVAL = 10;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int NAME_MAX = 64;

    private final Consumer<String> log;
    private final BiConsumer<Duration, Runnable> scheduler;
    private long failures;
    private String lastClient = "";

    /** Creates a log that writes its lines to {@code log}, and runs delayed tasks with {@code scheduler}. */
    FailedLoginLog(Consumer<String> log, BiConsumer<Duration, Runnable> scheduler) {
        this.log = log;
        this.scheduler = scheduler;
    }

    synchronized void record(String user, String client, String reason) {
        lastClient = client;
        if (++failures <= LINES_PER_INTERVAL) {
            log.accept("Failed login of user '" + printable(user) + "' from " + client + ": " + reason);
        }
        if (failures == 1) {
            scheduler.accept(INTERVAL, this::endInterval);
        }
    }

    private synchronized void endInterval() {
        if (failures > LINES_PER_INTERVAL) {
            log.accept((failures - LINES_PER_INTERVAL) + " more failed logins in the last " + Amounts.duration(INTERVAL)
                    + "; the last was from " + lastClient);
        }
        failures = 0;
    }

    /** Shortens a name that a client sent, and replaces the characters with which it could forge a log line. */
    private static String printable(String name) {
        var shown = name.length() > NAME_MAX ? name.substring(0, NAME_MAX) + "..." : name;
        return shown.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}']", "?");
    }
}
