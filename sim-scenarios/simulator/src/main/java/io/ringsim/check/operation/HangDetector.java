package io.ringsim.check.operation;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.availability.RingHealth;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunLog;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Checks that every operation ends. An operation hangs if it makes no progress for longer than any delay or timeout
 * that could end its wait, and no step or end of a fault is still scheduled. An operation that reaches new steps,
 * streams, or keeps a disk busy is only slow, however long it takes.
 */
public final class HangDetector {
    /** The interval at which the run must call {@link #poll}. */
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    /** Exceeds the fixed waits of an operation: the 90 s load delay of 0.6, and TCP keep-alive. */
    private static final Duration FIXED_WAITS = Duration.ofMinutes(3);

    /** The number of ring delays to allow. One step of an operation waits for at most two, and the rest is a margin. */
    private static final int RING_DELAYS = 4;

    /** The longest keep-alive period of a stream session, and the TCP user timeout of its connection. */
    private static final Duration SESSION_CHECKS = Duration.ofMinutes(5);

    /** The observable progress of an operation, and the time at which it was first seen. */
    private record Progress(String step, long bytes, long totalBytes, Duration since) {
        boolean isAt(String currentStep, long currentBytes, long currentTotal) {
            return step.equals(currentStep) && bytes == currentBytes && totalBytes == currentTotal;
        }
    }

    private final Scenario scenario;
    private final RingInspector ring;
    private final RunLog log;
    /** Supplies the time of the last step or change of a fault, or empty while another is still scheduled. */
    private final Supplier<Optional<Duration>> undisturbedSince;

    private final BooleanSupplier hasOpenSessions;
    private final Function<TrackedOperation, String> describeWait;
    private final InvariantChecks invariants;
    private final Duration maxSilence;
    private final IdentityHashMap<TrackedOperation, Progress> progressByOperation = new IdentityHashMap<>();
    private final List<TrackedOperation> hangingOperations = new ArrayList<>();
    private List<RunListener.Stream> sampledStreams = List.of();
    private List<Long> diskBusyNanos = List.of();
    private Duration lastWorkAt = Duration.ZERO;
    private Duration nextSampleAt = Duration.ZERO;
    private long removedHintCount;
    private Duration lastHintAt = Duration.ZERO;

    public HangDetector(
            Scenario scenario,
            RingInspector ring,
            RunLog log,
            Supplier<Optional<Duration>> undisturbedSince,
            InvariantChecks invariants,
            BooleanSupplier hasOpenSessions,
            Function<TrackedOperation, String> describeWait) {
        this.describeWait = describeWait;
        this.hasOpenSessions = hasOpenSessions;
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
        this.undisturbedSince = undisturbedSince;
        this.invariants = invariants;
        var replaceDelay = scenario.model().tuning().operations().replaceDelay();
        this.maxSilence = (replaceDelay.compareTo(FIXED_WAITS) > 0 ? replaceDelay : FIXED_WAITS)
                .plus(scenario.model().ringDelay().multipliedBy(RING_DELAYS))
                .plus(scenario.model().tuning().operations().gossipSettleWait().multipliedBy(2))
                .plus(RingHealth.detectionTime(scenario.model()).multipliedBy(2));
    }

    /** Returns the time without progress after which an operation hangs, unless a stream session is open. */
    public Duration maxSilence() {
        return maxSilence;
    }

    /** Returns whether the operation has been found to hang, and has not ended since. */
    public boolean hangs(TrackedOperation operation) {
        return !operation.isDone() && hangingOperations.contains(operation);
    }

    /**
     * Samples the progress of the running operations, and reports those that hang.
     *
     * @param intervention lets the operator end an operation that would otherwise hang, and returns whether it did
     */
    public void poll(Predicate<TrackedOperation> intervention) {
        var running = log.openOperations().stream()
                .filter(requested -> !requested.operation().isDone() && !hangs(requested.operation()))
                .toList();
        if (running.isEmpty()) {
            return;
        }
        sampleWork();
        for (var requested : running) {
            var since = latest(sampleProgress(requested.operation()), lastWorkAt);
            var silence = undisturbedSince.get().map(undisturbed -> ring.now().minus(latest(since, undisturbed)));
            if (silence.isPresent() && exceedsAllTimeouts(silence.get()) && !intervention.test(requested.operation())) {
                reportHang(requested, since);
            }
        }
    }

    /**
     * Updates the samples, and returns when the ring last streamed, kept a disk busy or delivered a hint. The result can be
     * up to {@link #INTERVAL} late. Unlike this method, {@link #poll} does not count hints as progress, because clients
     * keep creating hints while an operation hangs.
     */
    public Duration lastProgress() {
        if (ring.now().compareTo(nextSampleAt) >= 0) {
            sampleWork();
        }
        if (ring.coordinatorReports().removedHints() > removedHintCount) {
            removedHintCount = ring.coordinatorReports().removedHints();
            lastHintAt = ring.now();
        }
        return latest(lastWorkAt, lastHintAt);
    }

    /** Records the progress of an operation, and returns when the operation last made progress. */
    private Duration sampleProgress(TrackedOperation operation) {
        var before = progressByOperation.get(operation);
        long bytes = operation.progress().bytes();
        long totalBytes = operation.progress().totalBytes();
        boolean isPlannedDowntime = operation.isRestart()
                && !ring.node(operation.node()).isRunning()
                && !ring.node(operation.node()).isRestartPending();
        // Planned downtime counts as progress, because the operation waits for the scenario.
        if (before != null && !isPlannedDowntime && before.isAt(operation.step(), bytes, totalBytes)) {
            return before.since();
        }
        progressByOperation.put(operation, new Progress(operation.step(), bytes, totalBytes, ring.now()));
        return ring.now();
    }

    /** Notes work that an operation may be waiting for: streamed bytes, or a disk that is busy most of the time. */
    private void sampleWork() {
        var newStreams = log.sessions().activeStreams();
        var newDiskBusyNanos =
                ring.nodes().stream().map(node -> node.disk().busyNanos()).toList();
        boolean isDiskBusy = newDiskBusyNanos.size() != diskBusyNanos.size()
                || IntStream.range(0, diskBusyNanos.size())
                        .anyMatch(i -> newDiskBusyNanos.get(i) - diskBusyNanos.get(i) > INTERVAL.toNanos() / 2);
        boolean isCleaning = ring.nodes().stream().anyMatch(node -> node.isRunning() && node.isCleaning());
        if (isDiskBusy || isCleaning || !newStreams.equals(sampledStreams)) {
            lastWorkAt = ring.now();
        }
        sampledStreams = newStreams;
        diskBusyNanos = newDiskBusyNanos;
        nextSampleAt = ring.now().plus(INTERVAL);
    }

    /**
     * Returns whether a period without progress is longer than every timeout that could end it. The timeouts of stream
     * sessions count only while a session is open.
     */
    private boolean exceedsAllTimeouts(Duration silence) {
        var excess = silence.minus(maxSilence);
        var sessionTimeout = scenario.model().streaming().socketTimeout().plus(SESSION_CHECKS);
        return !excess.isNegative() && (excess.compareTo(sessionTimeout) >= 0 || !hasOpenSessions.getAsBoolean());
    }

    private void reportHang(RunLog.RequestedOperation requested, Duration since) {
        var operation = requested.operation();
        hangingOperations.add(operation);
        boolean isExpected = scenario.expect().stream()
                .filter(expected -> expected.coversStep(log.operationLog().stepNamesOf(operation)))
                .anyMatch(expected ->
                        expected.expectsOutcome(requested.name(), operation.node(), Expectation.Outcome.UNFINISHED));
        var message = name(requested) + " hangs (started at " + Amounts.timestamp(operation.startedAt())
                + ", no progress since " + Amounts.timestamp(since) + "): " + describeWait.apply(operation);
        var hang = Violation.of(ViolationKind.OPERATION_HUNG, message, operation.node())
                .withSubject(requested.name());
        invariants.reportAlways(Check.OPERATIONS_END, CheckResult.of(1, isExpected ? List.of() : List.of(hang)));
    }

    /** Reports the operations that have ended, and those that were still running when the run ended. */
    public void finish() {
        for (var requested : log.requested()) {
            var operation = requested.operation();
            if (!hangingOperations.contains(operation)) {
                invariants.report(
                        Check.OPERATIONS_END,
                        operation.isDone()
                                ? CheckResult.of(1, List.of())
                                : CheckResult.skipped(name(requested)
                                        + " was still running when the run ended, and had not been found to hang"));
            }
        }
    }

    private static String name(RunLog.RequestedOperation requested) {
        return requested.name() + " " + requested.operation().node();
    }

    private static Duration latest(Duration first, Duration second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
