package io.ringsim.workload;

import io.ringsim.process.RunningRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the clients of a workload pause in a steady state, and estimates the requests that they then leave out.
 *
 * <p>The clients alternate between bursts and pauses. They send a burst at their full rate, so that its requests overlap
 * as they would without sampling. Weighted copies of a burst's requests then represent the requests of the pause that
 * follows the burst. Not thread-safe.
 *
 * <p>Whether a pause follows a burst must not depend on the outcomes of that burst, or the metrics would underestimate
 * the failures. A burst with a failure is therefore still followed by its pause. After that pause, the clients send all
 * requests until the ring changes.
 *
 * <p>The latencies that speculative retry and the dynamic snitch have learned do not age during a pause, so both decide
 * as they would with all requests.
 */
final class RequestSampling {
    /** All requests are sent for this long after a change of the ring or of the pending hints. */
    private static final Duration AFTER_CHANGE = Duration.ofMinutes(1);

    /** A pause ends at least this long before the next step of the scenario. */
    private static final Duration BEFORE_STEP = Duration.ofSeconds(30);

    // A burst has at least this many requests, and lasts at least this long.
    private static final int BURST_REQUESTS = 10;
    private static final Duration BURST_MIN = Duration.ofMillis(250);

    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** A pause lasts at most the length of the preceding steady state, divided by this number. */
    private static final int PAUSES_PER_STEADY_STATE = 5;

    /**
     * A sampled request represents at most the number of all requests so far, divided by this number. However long a run
     * is, its percentiles are then about as precise as those of a sample of twice this size.
     */
    private static final int SAMPLE_SIZE = 2_000;

    /** Replaces {@link #SAMPLE_SIZE} under background traffic, where each request also simulates the queues before it. */
    private static final int SAMPLE_SIZE_WITH_TRAFFIC = 1_000;

    private final RunningRing ring;
    private final Workload workload;
    private final Supplier<Optional<Duration>> nextStep;
    private final Duration start;
    private final List<MeasuredRequest> burst = new ArrayList<>();
    private Duration burstStart;
    private Duration hintsChangedAt;

    /** The end of the last burst that had a failure although the ring was steady. */
    private Optional<Duration> failedAt = Optional.empty();

    private long hintChangesAtBurstStart;

    /** The running pause; null during a burst. */
    private @Nullable Pause pause;

    /** The total length of the pauses that have ended. */
    private long earlierPausesNanos;

    /**
     * Creates the sampling of clients that start now.
     *
     * @param nextStep returns the time of the next step or end of a fault, if one is scheduled
     */
    RequestSampling(RunningRing ring, Workload workload, Supplier<Optional<Duration>> nextStep) {
        this.ring = ring;
        this.workload = workload;
        this.nextStep = nextStep;
        this.start = ring.now();
        this.burstStart = start;
        this.hintsChangedAt = start;
    }

    boolean isPaused() {
        return pause != null;
    }

    /** Returns the total time of the pauses so far. */
    long pausedNanos() {
        return earlierPausesNanos
                + (pause == null ? 0 : ring.now().minus(pause.startedAt).toNanos());
    }

    /** Records a request that has ended. Returns the length of the pause that begins now, if any. */
    Optional<Duration> onCompleted(MeasuredRequest request) {
        burst.add(request);
        var now = ring.now();
        var burstLength = now.minus(burstStart);
        boolean isBurstComplete = burst.size() >= BURST_REQUESTS && burstLength.compareTo(BURST_MIN) >= 0;
        if (isPaused() || !isBurstComplete) {
            return Optional.empty();
        }

        var longest = longestPause(now, burstLength);
        if (longest.compareTo(burstLength) < 0) {
            beginBurst();
            return Optional.empty();
        }
        pause = new Pause(now, longest);
        return Optional.of(longest);
    }

    /** Returns the longest pause that all limits allow now. The result is zero or negative if they allow none. */
    private Duration longestPause(Duration now, Duration burstLength) {
        var steadyTime = Collections.min(List.of(ring.steadyState().length(), now.minus(hintsChangedAt)));
        var changedAt = now.minus(ring.steadyState().length());
        boolean hasFailed = failedAt.isPresent() && failedAt.get().compareTo(changedAt) > 0;
        // Every write can create a hint, so no write may be left out while the pending hints are changing.
        boolean haveHintsChanged = ring.coordinatorReports().hintChanges() != hintChangesAtBurstStart;
        if (hasFailed || haveHintsChanged || steadyTime.compareTo(AFTER_CHANGE) < 0) {
            return Duration.ZERO;
        }

        var limits = new ArrayList<>(List.of(PAUSE_MAX, steadyTime.dividedBy(PAUSES_PER_STEADY_STATE)));
        nextStep.get().ifPresent(stepTime -> limits.add(stepTime.minus(now).minus(BEFORE_STEP)));
        int sampleSize = ring.traffic().isActive() ? SAMPLE_SIZE_WITH_TRAFFIC : SAMPLE_SIZE;
        limits.add(burstLength.multipliedBy(arrivalsBy(now) / sampleSize - 1));
        var elapsed = now.minus(start);
        workload.rate().nextStageEnd(elapsed).ifPresent(stageStart -> limits.add(stageStart.minus(elapsed)));
        return Collections.min(limits);
    }

    /** Ends the pause and begins a new burst. Returns the {@linkplain #takeEstimates estimates} not yet taken. */
    List<MeasuredRequest> endPause() {
        var estimates = takeEstimates();
        earlierPausesNanos = pausedNanos();
        pause = null;
        beginBurst();
        return estimates;
    }

    private void beginBurst() {
        boolean hasFailure = !burst.stream().allMatch(MeasuredRequest::isSuccess);
        if (hasFailure && ring.steadyState().hasLasted(AFTER_CHANGE)) {
            failedAt = Optional.of(ring.now());
        }
        if (ring.coordinatorReports().hintChanges() != hintChangesAtBurstStart) {
            hintsChangedAt = ring.now();
        }
        hintChangesAtBurstStart = ring.coordinatorReports().hintChanges();
        burst.clear();
        burstStart = ring.now();
    }

    /**
     * Returns weighted copies of the burst's requests, which represent the requests that the pause has left out since
     * the previous call. The copies are spread evenly over that time, so that every window of a metric has its share.
     * Returns an empty list outside a pause.
     */
    List<MeasuredRequest> takeEstimates() {
        return pause == null ? List.of() : pause.takeEstimates();
    }

    /** Returns the number of requests that the workload's rate schedules from its start until the given time. */
    private long arrivalsBy(Duration time) {
        return Math.round(workload.rate().requestsBy(time.minus(start)));
    }

    /** One pause, and the part of it for which estimates have been taken. */
    private final class Pause {
        private final Duration startedAt;
        private final Duration plannedLength;
        private Duration estimatedUntil;
        private long estimatedRequests;
        private int nextSampleIndex;

        Pause(Duration startedAt, Duration plannedLength) {
            this.startedAt = startedAt;
            this.plannedLength = plannedLength;
            this.estimatedUntil = startedAt;
        }

        List<MeasuredRequest> takeEstimates() {
            var from = estimatedUntil;
            estimatedUntil = ring.now();
            var span = estimatedUntil.minus(from);
            // Count from the start of the burst: it ends with a request, so it has slightly more requests than its
            // length implies.
            long skippedRequests =
                    Math.max(0, arrivalsBy(estimatedUntil) - arrivalsBy(burstStart) - burst.size() - estimatedRequests);
            estimatedRequests += skippedRequests;

            // Over the whole pause, copy each request of the burst about once, but make at least one copy per count
            // interval.
            long burstShare = (long) Math.ceil((double) burst.size() * span.toNanos() / plannedLength.toNanos());
            long estimateCount =
                    Math.min(skippedRequests, Math.max(burstShare, span.dividedBy(Clients.COUNT_INTERVAL)));
            var estimates = new ArrayList<MeasuredRequest>();
            for (long i = 0; i < estimateCount; i++) {
                long weight = (i + 1) * skippedRequests / estimateCount - i * skippedRequests / estimateCount;
                var arrival = from.plus(span.multipliedBy(i).dividedBy(estimateCount));
                var sample = burst.get(nextSampleIndex++ % burst.size());
                estimates.add(sample.weightedCopy(weight, arrival, sample.latency()));
            }
            return estimates;
        }
    }
}
