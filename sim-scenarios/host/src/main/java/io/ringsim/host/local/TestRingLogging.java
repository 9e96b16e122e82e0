package io.ringsim.host.local;

import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The SLF4J provider inside the class loader of {@code ringsim-junit}, and registered only there. It prints errors to standard
 * error; with {@code -Dringsim.verbose=true} also warnings and progress. The stock providers would read the application's system
 * properties, and could overwrite its log file.
 */
public final class TestRingLogging implements SLF4JServiceProvider {
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new NOPMDCAdapter();

    @Override
    public ILoggerFactory getLoggerFactory() {
        return StandardError::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}

    private static final class StandardError extends LegacyAbstractLogger {
        private static final boolean IS_VERBOSE = Boolean.getBoolean("ringsim.verbose");

        StandardError(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return IS_VERBOSE;
        }

        @Override
        public boolean isWarnEnabled() {
            return IS_VERBOSE;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return name;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            System.err.println(
                    "ringsim " + level + " " + name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments));
            if (cause != null) {
                cause.printStackTrace(System.err);
            }
        }
    }
}
