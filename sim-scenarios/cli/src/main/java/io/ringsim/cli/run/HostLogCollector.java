package io.ringsim.cli.run;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.ringsim.history.RunListener;
import io.ringsim.process.RingInspector;
import io.ringsim.report.RunFolder;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Copies the log messages of the simulated hosts, at INFO and above, to the run folder. Logging does not affect a run.
 * All runs share one logger, so only one run may be in progress while a collector is open.
 */
final class HostLogCollector implements RunListener, AutoCloseable {
    private final RunFolder folder;
    private Runnable detach = () -> {};

    HostLogCollector(RunFolder folder) {
        this.folder = folder;
    }

    @Override
    public void onRing(RingInspector ring) {
        if (!ring.membership().writesLogs() || !(LoggerFactory.getLogger("io.ringsim") instanceof Logger logger)) {
            return;
        }
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                folder.onHostLog(ring.now(), text(event));
            }
        };
        appender.setContext(logger.getLoggerContext());
        appender.start();
        logger.addAppender(appender);
        @Nullable Level level = logger.getLevel();
        if (!logger.isInfoEnabled()) {
            logger.setLevel(Level.INFO);
            logger.setAdditive(false); // keeps the INFO lines away from the console, whose level is higher
        }
        detach = () -> {
            logger.detachAppender(appender);
            logger.setLevel(level);
            logger.setAdditive(true);
        };
    }

    /** Formats an event. Akka puts the address and the path of the logging actor into the MDC. */
    private static String text(ILoggingEvent event) {
        var context = event.getMDCPropertyMap();
        var host = context.getOrDefault("akkaAddress", "").replaceFirst(".*@[\\d.]*\\.(\\d+):\\d+", "host$1");
        var actor = context.getOrDefault("akkaSource", "").replaceFirst("akka://[^/]*", "");
        var source = actor.isEmpty() ? event.getLoggerName().replaceFirst(".*\\.", "") : host + actor;
        var thrown = event.getThrowableProxy();
        return event.getLevel() + " " + source + ": " + event.getFormattedMessage()
                + (thrown == null
                        ? ""
                        : "\n" + ThrowableProxyUtil.asString(thrown).stripTrailing());
    }

    @Override
    public void close() {
        detach.run();
    }
}
