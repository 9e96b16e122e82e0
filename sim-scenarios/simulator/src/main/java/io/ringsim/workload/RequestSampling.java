package io.ringsim.workload;

import io.ringsim.process.RunningRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when the clients of a workload pause in a steady state, and estimates the requests that they then leave out.
 *
 * <p>The clients send bursts at their full rate, so that the requests of a burst overlap as all requests would. The
 * requests of a burst stand for those of the pause that follows it. A pause must therefore not depend on their outcomes,
 * or failures would count too little: a failure ends the sampling only after that pause, and until the ring changes. Not thread-safe.
 *
 * <p>The latencies that speculative retry and the dynamic snitch have learned do not age during a pause, so both decide
 * as they would with all requests.
 */
final class RequestSampling {
    /** All requests are sent for this long after a change of the ring or of the pending hints. */
    private static final Duration AFTER_CHANGE = Duration.ofMinutes(1);

    private static final Duration BEFORE_STEP = Duration.ofSeconds(30);
    private static final int BURST_REQUESTS = 10;
    private static final Duration BURST_MIN = Duration.ofMillis(250);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** A pause lasts at most this fraction of the steady state before it. */
    private static final int PAUSES_PER_STEADY_STATE = 5;

    /**
     * A request stands for at most this fraction of all requests so far. However long a run is, its percentiles are then
     * about as precise as those of twice as many requests.
     */
    private static final int SAMPLE_SIZE = 2_000;

    /** The sample size beside declared traffic, which then provides the percentiles of the run. */
    private static final int SAMPLE_SIZE_WITH_TRAFFIC = 250;

    private final RunningRing ring;
    private final Workload workload;
    private final Supplier<Optional<Duration>> nextStep;
    private final Duration start;
    private final List<MeasuredRequest> burst = new ArrayList<>();
    private Duration burstStart;
    private Duration hintsChangedAt;

    /** The end of the last burst that had a failure although the ring was steady. */
    private Optional<Duration> failedAt = Optional.empty();

    private long hintChanges;

    /** The length of the running pause, or zero. */
    private Duration pause = Duration.ZERO;

    private Duration estimatedUntil = Duration.ZERO;
    private Duration pausedAt = Duration.ZERO;
    private long earlierPausesNanos;
    private long estimatedRequests;
    private int copyCount;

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
        return !pause.isZero();
    }

    /** Returns the total time of the pauses so far. */
    long pausedNanos() {
        return earlierPausesNanos + (isPaused() ? ring.now().minus(pausedAt).toNanos() : 0);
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
        pause = longest;
        pausedAt = now;
        estimatedUntil = now;
        estimatedRequests = 0;
        copyCount = 0;
        return Optional.of(pause);
    }

    private Duration longestPause(Duration now, Duration burstLength) {
        var steadyTime = Collections.min(List.of(ring.steadyState().length(), now.minus(hintsChangedAt)));
        var changedAt = now.minus(ring.steadyState().length());
        boolean hasFailed = failedAt.isPresent() && failedAt.get().compareTo(changedAt) > 0;
        // Hints depend on every write, so the pending ones must not have changed during this burst either.
        boolean haveHintsChanged = ring.requests().hintChanges() != hintChanges;
        if (hasFailed || haveHintsChanged || steadyTime.compareTo(AFTER_CHANGE) < 0) {
            return Duration.ZERO;
        }

        var limits = new ArrayList<>(List.of(PAUSE_MAX, steadyTime.dividedBy(PAUSES_PER_STEADY_STATE)));
        nextStep.get().ifPresent(time -> limits.add(time.minus(now).minus(BEFORE_STEP)));
        int size = ring.traffic().isActive() ? SAMPLE_SIZE_WITH_TRAFFIC : SAMPLE_SIZE;
        limits.add(burstLength.multipliedBy(arrivalsBy(now) / size - 1));
        var elapsed = now.minus(start);
        workload.rate().nextStage(elapsed).ifPresent(time -> limits.add(time.minus(elapsed)));
        return Collections.min(limits);
    }

    /** Ends the pause, if any. The caller must have called {@link #estimate}. */
    void beginBurst() {
        boolean hasFailure = !burst.stream().allMatch(MeasuredRequest::isSuccess);
        if (hasFailure && ring.steadyState().hasLasted(AFTER_CHANGE)) {
            failedAt = Optional.of(ring.now());
        }
        if (ring.requests().hintChanges() != hintChanges) {
            hintsChangedAt = ring.now();
        }
        hintChanges = ring.requests().hintChanges();
        earlierPausesNanos = pausedNanos();
        burst.clear();
        burstStart = ring.now();
        pause = Duration.ZERO;
    }

    /**
     * Returns weighted copies of the burst's requests, for the arrivals of the pause since the previous call. They are
     * spread over that time, so every window of a metric has its share. Returns none outside a pause.
     */
    List<MeasuredRequest> estimate() {
        if (!isPaused()) {
            return List.of();
        }
        var from = estimatedUntil;
        estimatedUntil = ring.now();
        var time = estimatedUntil.minus(from);
        // A burst ends with a request, so it has slightly more than its time would suggest.
        long skippedRequests =
                Math.max(0, arrivalsBy(estimatedUntil) - arrivalsBy(burstStart) - burst.size() - estimatedRequests);
        estimatedRequests += skippedRequests;

        long share = (long) Math.ceil((double) burst.size() * time.toNanos() / pause.toNanos());
        long count = Math.min(skippedRequests, Math.max(share, time.dividedBy(Clients.COUNTING)));
        var estimates = new ArrayList<MeasuredRequest>();
        for (long i = 0; i < count; i++) {
            long weight = (i + 1) * skippedRequests / count - i * skippedRequests / count;
            var arrival = from.plus(time.multipliedBy(i).dividedBy(count));
            var sample = burst.get(copyCount++ % burst.size());
            estimates.add(sample.standingFor(weight, arrival, sample.latency()));
        }
        return estimates;
    }

    private long arrivalsBy(Duration time) {
        return Math.round(workload.rate().requestsBy(time.minus(start)));
    }
}
