package io.ringsim.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * A console appender that bounds the rate of repeated warnings and errors, including those of libraries: Akka logs each
 * failed accept while the process has no file descriptor. {@code logback.xml} installs it. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ThrottledConsoleAppender extends ConsoleAppender<ILoggingEvent> {
    private static final int INTERVAL_MILLIS = 10_000;
    private static final int MAX_REPEATS = 20;

    /** Above this number of different messages in an interval, all messages of a logger count as repeats. */
    private static final int MAX_MESSAGES = 200;

    private final Map<String, Integer> counts = new TreeMap<>();
    private long intervalStartMillis;

    @Override
    protected void append(ILoggingEvent event) {
        int count = event.getLevel().isGreaterOrEqual(Level.WARN) ? incrementCount(event) : 0;
        if (count <= MAX_REPEATS) {
            super.append(event);
        } else if (count == MAX_REPEATS + 1) {
            var notice = new LoggingEvent();
            notice.setLoggerName(event.getLoggerName());
            notice.setLevel(event.getLevel());
            notice.setTimeStamp(event.getTimeStamp());
            notice.setMDCPropertyMap(event.getMDCPropertyMap());
            notice.setMessage(event.getFormattedMessage() + " (similar lines are suppressed for up to 10 s)");
            super.append(notice);
        }
    }

    /** Counts the event, and returns how many messages of the interval differ from it only in their numbers, including itself. */
    private synchronized int incrementCount(ILoggingEvent event) {
        if (Math.abs(event.getTimeStamp() - intervalStartMillis) >= INTERVAL_MILLIS) {
            intervalStartMillis = event.getTimeStamp();
            counts.clear();
        }
        var text = counts.size() < MAX_MESSAGES ? String.valueOf(event.getFormattedMessage()) : "";
        return counts.merge(event.getLoggerName() + text.replaceAll("\\d+", ""), 1, Integer::sum);
    }
}
