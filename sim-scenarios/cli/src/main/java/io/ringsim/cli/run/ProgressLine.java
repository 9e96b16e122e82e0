package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.process.SteadyState;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A listener that prints a run's progress to standard error: the completed fraction of the run, the current operation,
 * the remaining wall time and the event rate. It stops the run on an interrupt.
 */
@RealWorld("progress is shown in wall-clock time and does not affect the run")
final class ProgressLine implements RunListener, AutoCloseable {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long REDRAW_NANOS = NANOS_PER_SECOND / 10;
    /** The shortest time before each line in the plain style, so that short runs add nothing to logs. */
    private static final long MIN_LINE_INTERVAL_NANOS = 2 * NANOS_PER_SECOND;

    /** The longest time between two lines in the plain style. */
    private static final long MAX_LINE_INTERVAL_NANOS = 10 * NANOS_PER_SECOND;

    /** The value of {@link #phase} once the set-up has ended. */
    private static final String RUN_PHASE = "";

    /** The progress after which a new line is due in the plain style. */
    private static final int STEP_PERCENT = 5;

    private static final int BAR_WIDTH = 16;

    /** Keeps the display below 100% until the run has ended. */
    private static final double FRACTION_MAX = 0.99;

    private final Shell shell;
    private final StatusLine status;
    private final ProgressStyle style;
    private final Interrupt interrupt;
    private String name;
    private long operationCount;
    private boolean hasOneKindOfOperation;
    /** The virtual duration of the longest workload that is limited by time only, or zero if there is none. */
    private final Duration clientTime;

    private final long startNanos = System.nanoTime();
    private String phase = RUN_PHASE;
    private long phaseStartNanos = startNanos;
    private RemainingTime remaining = new RemainingTime();

    private long lastDrawnNanos = startNanos - REDRAW_NANOS;
    private long endedOperationCount;
    private int lastPercent;

    /** Formats the text that follows the percentage. It is called only when a line is due. */
    private interface Details {
        String format(long nowNanos, Optional<Duration> estimate);
    }

    ProgressLine(Shell shell, ProgressStyle style, Scenario scenario, Interrupt interrupt) {
        this.shell = shell;
        status = new StatusLine(shell);
        this.style = style;
        this.interrupt = interrupt;
        name = scenario.name();
        countOperations(scenario);
        clientTime = scenario.workloads().stream()
                .filter(workload -> workload.requests() == Workload.UNLIMITED)
                .map(Workload::duration)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /**
     * Adapts the line to a command that consists of several runs. The time until the first line then counts from the
     * start of the command, so that a long series of short runs still shows progress. Must be called before the run
     * starts.
     *
     * @param title the label that replaces the name of the scenario
     * @param commandStartNanos the value of {@link System#nanoTime} when the command began
     */
    void continueCommand(String title, long commandStartNanos) {
        name = title;
        lastDrawnNanos = commandStartNanos;
        lastPercent = -STEP_PERCENT; // makes even 0% count as a step forward
    }

    private void countOperations(Scenario scenario) {
        var kinds = scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction)
                .map(step -> step.action().name())
                .toList();
        operationCount = kinds.size();
        hasOneKindOfOperation = kinds.stream().distinct().count() <= 1;
    }

    @Override
    public void onAmended(Scenario scenario) {
        countOperations(scenario);
        lastPercent = 0;
    }

    @Override
    public void onEvent(RunEvent event) {
        if (event instanceof RunEvent.OperationEnded) {
            endedOperationCount++;
        }
    }

    @Override
    public boolean onSetUp(SetUp setUp, int completed, int nodeCount) {
        boolean isAllocating = setUp == SetUp.ALLOCATING_TOKENS;
        // The cost of an allocation grows with the ring, so the total cost is quadratic.
        double fraction = Math.min(FRACTION_MAX, Math.pow((double) completed / nodeCount, isAllocating ? 2 : 1));
        var activity = isAllocating ? "allocating tokens" : "starting nodes";
        Details details = (nowNanos, estimate) -> "  set-up: " + activity + ", " + Amounts.count(completed) + " of "
                + Amounts.count(nodeCount, "node") + formatEstimate(estimate);
        update(activity, fraction, /* isPredictable= */ true, details);
        return !interrupt.isRequested();
    }

    @Override
    public boolean onProgress(Progress progress) {
        double fraction = fraction(progress);
        update(
                RUN_PHASE,
                fraction,
                isPredictable(progress, fraction),
                (nowNanos, estimate) -> text(progress, nowNanos, estimate));
        return !interrupt.isRequested();
    }

    /**
     * Updates the estimate of the remaining time, and prints the line if it is due. Each phase of the set-up, and then
     * the run itself, counts from 0%.
     */
    private void update(String currentPhase, double fraction, boolean isPredictable, Details details) {
        long now = System.nanoTime();
        if (!currentPhase.equals(phase)) {
            phase = currentPhase;
            phaseStartNanos = now;
            remaining = new RemainingTime();
            lastPercent = 0;
        }
        var predicted = remaining.update(Duration.ofNanos(now - phaseStartNanos), fraction);
        Optional<Duration> estimate = isPredictable ? predicted : Optional.empty();
        int percent = (int) (fraction * 100);
        Supplier<String> line = () -> String.format(Locale.ROOT, "%3d%%", percent) + details.format(now, estimate);
        if (style == ProgressStyle.BAR && now - lastDrawnNanos >= REDRAW_NANOS) {
            lastDrawnNanos = now;
            status.draw(bar(fraction) + " " + line.get());
        } else if (style == ProgressStyle.PLAIN && isPlainLineDue(now, percent)) {
            lastDrawnNanos = now;
            lastPercent = percent - percent % STEP_PERCENT;
            shell.printErr(name + ": " + line.get());
        }
    }

    private boolean isPlainLineDue(long now, int percent) {
        long idleNanos = now - lastDrawnNanos;
        boolean hasAdvanced = percent >= lastPercent + STEP_PERCENT;
        return idleNanos >= MAX_LINE_INTERVAL_NANOS || (hasAdvanced && idleNanos >= MIN_LINE_INTERVAL_NANOS);
    }

    /**
     * Returns whether the past speed predicts the speed of the rest of the run. It does not if the run has different
     * kinds of operations, which differ in cost. Nor does it while a long run has yet to reach {@link
     * SteadyState#SHORT_RUN}, after which the simulation becomes much faster.
     */
    private boolean isPredictable(Progress progress, double fraction) {
        var shortRun = SteadyState.SHORT_RUN;
        // The second comparison means that the run will last longer than shortRun at its current pace.
        boolean willSpeedUp = progress.virtualTime().compareTo(shortRun) < 0
                && progress.virtualTime().toNanos() > fraction * shortRun.toNanos();
        return hasOneKindOfOperation && !willSpeedUp;
    }

    private static String formatEstimate(Optional<Duration> estimate) {
        return estimate.map(time -> "; " + Amounts.estimate(time) + " remaining")
                .orElse("");
    }

    private double fraction(Progress progress) {
        double completed = endedOperationCount;
        for (Underway underway : progress.operations()) {
            completed += underway.total() > 0 ? (double) underway.bytes() / underway.total() : 0;
        }
        return fraction(completed, operationCount, progress.virtualTime(), clientTime);
    }

    /**
     * Returns the completed fraction of the operations or of the client workloads, whichever is smaller. The result is
     * at most {@link #FRACTION_MAX}.
     */
    static double fraction(double completed, long operationCount, Duration now, Duration clientTime) {
        if (operationCount == 0 && clientTime.isZero()) {
            return 0;
        }
        double ofOperations = operationCount == 0 ? 1 : completed / operationCount;
        double ofClients = clientTime.isZero() ? 1 : (double) now.toNanos() / clientTime.toNanos();
        return Math.min(FRACTION_MAX, Math.min(ofOperations, ofClients));
    }

    private static String bar(double fraction) {
        int filledWidth = (int) (fraction * BAR_WIDTH);
        return "[" + "#".repeat(filledWidth) + ".".repeat(BAR_WIDTH - filledWidth) + "]";
    }

    private String text(Progress progress, long nowNanos, Optional<Duration> estimate) {
        double seconds = Math.max(1e-3, (nowNanos - startNanos) / 1e9);
        var text = new StringBuilder();
        // A narrow terminal cuts the end of the line, so the most useful parts come first.
        var operation = progress.operations().stream().findFirst();
        text.append("  virtual ").append(Amounts.duration(progress.virtualTime()));
        if (operation.isPresent()) {
            Underway first = operation.get();
            text.append(": ").append(first.operation()).append(' ').append(first.node());
            if (first.total() > 0) {
                text.append(", " + Amounts.bytes(first.bytes()) + " of " + Amounts.bytes(first.total()));
            }
        }
        text.append(formatEstimate(estimate));
        operation.ifPresent(first -> text.append(first.phase().isEmpty() ? "" : "; " + first.phase()));
        return text + "; " + Amounts.count(Math.round(progress.events() / seconds)) + " events/s";
    }

    @Override
    public void close() {
        status.erase();
    }
}
