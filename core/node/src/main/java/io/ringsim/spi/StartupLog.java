package io.ringsim.spi;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of the steps of one start of a node. Thread-safe.
 *
 * <p>The component that performs a step reports the end of that step, which is then logged at INFO and passed to a
 * listener. A skipped step is passed to the listener, but not logged. The duration of a step is measured from the end
 * of the previous step. Reporting sends no actor message, so it does not change the course of a simulation.
 */
public final class StartupLog {
    /** The steps of Cassandra 0.6's {@code CassandraDaemon.setup} and {@code StorageService.initServer}, in order. */
    public enum Step {
        CONFIGURATION("configuration"),
        TABLES("tables"),
        COMMIT_LOG_REPLAY("commit log replay"),
        STORAGE_METADATA("storage metadata"),
        GC_INSPECTOR("GC inspector"),
        MESSAGING("messaging"),
        LOAD_BROADCAST("load broadcast"),
        GOSSIP("gossip"),
        BOOTSTRAP_DECISION("bootstrap decision"),
        JOIN("join"),
        CLIENT_SERVER("client server");

        private final String title;

        Step(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /**
     * A step that has ended.
     *
     * @param ended the time on the node's monotonic clock
     */
    public record Entry(NodeId node, Step step, Duration ended, Duration duration, String detail) {}

    private static final Logger LOG = LoggerFactory.getLogger(StartupLog.class);

    private final Clock clock;
    private final Consumer<Report> sink;
    private final Set<Step> reportedSteps = EnumSet.noneOf(Step.class);
    private long previousEndNanos;

    private record Report(Step step, Duration ended, Duration duration, String detail, boolean isSkipped) {}

    private StartupLog(Clock clock, Consumer<Report> sink) {
        this.clock = clock;
        this.sink = sink;
        this.previousEndNanos = clock.nanos();
    }

    /**
     * Returns the log of a node that starts now.
     *
     * @param listener receives each step, on the thread that reports it
     */
    public static StartupLog begin(NodeId node, Clock clock, Consumer<Entry> listener) {
        return new StartupLog(clock, report -> publish(node, report, listener));
    }

    private static void publish(NodeId node, Report report, Consumer<Entry> listener) {
        if (!report.isSkipped() && LOG.isInfoEnabled()) {
            LOG.info(
                    "{} {} ({}): {}",
                    node,
                    report.step().title(),
                    Amounts.duration(report.duration()),
                    report.detail());
        }
        listener.accept(new Entry(node, report.step(), report.ended(), report.duration(), report.detail()));
    }

    /** Returns a log that discards all steps, for a component that runs outside a node. */
    public static StartupLog discarding() {
        return new StartupLog(new VirtualClock(), report -> {});
    }

    /** Reports that a step has just ended. Only the first report of a step counts, because a node starts once. */
    public void reportEnd(Step step, String detail) {
        reportEnd(step, clock.nanos(), detail);
    }

    /** Reports that a step ended at the given time of the node's monotonic clock, in nanoseconds. */
    public void reportEnd(Step step, long endNanos, String detail) {
        report(step, endNanos, detail, /* isSkipped= */ false);
    }

    /** Reports that a step does not apply to this start. */
    public void reportSkipped(Step step, String reason) {
        report(step, clock.nanos(), "skipped: " + reason, /* isSkipped= */ true);
    }

    private synchronized void report(Step step, long endNanos, String detail, boolean isSkipped) {
        if (reportedSteps.add(step)) {
            sink.accept(new Report(
                    step,
                    Duration.ofNanos(endNanos),
                    Duration.ofNanos(endNanos - previousEndNanos),
                    detail,
                    isSkipped));
            previousEndNanos = endNanos;
        }
    }
}
