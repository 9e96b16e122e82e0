package io.ringsim.workload;

import io.ringsim.runtime.Randomness;
import io.ringsim.setup.RequestRate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The arrival times of one client's requests. Arrivals are generated one at a time, so the backlog of a client that is
 * behind its schedule takes no memory. Not thread-safe.
 *
 * <p>In an open loop, requests arrive regardless of the responses. In a closed loop, the next request arrives a random
 * pause after the previous request has completed.
 */
final class ArrivalSchedule {
    /** The delay before an application retry, and the minimum pause of a closed-loop client after a failure. */
    static final Duration BACKOFF = Duration.ofMillis(100);

    private final Workload.Arrivals arrivals;
    private final RequestRate rate;
    private final double intervalNanos;
    private final Randomness random;
    private final Duration start;

    /** The index of the next interval. Only fixed arrivals use it: they place exactly one arrival in each interval. */
    private long nextInterval;

    private boolean isPaused;
    private Optional<Duration> next;
    private Optional<Duration> end = Optional.empty();

    /** Creates a closed loop with the given mean pause, which may be 0. */
    static ArrivalSchedule closedLoop(double pauseSeconds, Randomness random, Duration start) {
        // Every constant rate has the same effect here, because only the rate relative to its peak matters.
        return new ArrivalSchedule(Workload.Arrivals.CLOSED, RequestRate.of(1), pauseSeconds, random, start);
    }

    /** Creates a schedule that follows the stages of a rate, with the given mean time between arrivals at its peak. */
    ArrivalSchedule(
            Workload.Arrivals arrivals, RequestRate rate, double intervalSeconds, Randomness random, Duration start) {
        this.arrivals = arrivals;
        this.rate = rate;
        this.intervalNanos = intervalSeconds * 1e9;
        this.random = random;
        this.start = start;
        this.next = drawArrivalAfter(start);
    }

    /** Generates a random arrival, or returns empty if the rate has dropped to zero for good. */
    private Optional<Duration> drawArrivalAfter(Duration previous) {
        var elapsed = previous.minus(start);
        var offset = switch (arrivals) {
            case FIXED -> rate.advance(Duration.ZERO, intervalNanos * (nextInterval++ + random.nextDouble()));
            case POISSON -> rate.advance(elapsed, intervalNanos * random.nextExponential());
            case CLOSED -> rate.advance(elapsed, intervalNanos * 2 * random.nextDouble());
        };
        return offset.map(start::plus);
    }

    /**
     * Returns the time of the next arrival. The result is empty after the end, during a pause, and while a closed-loop
     * client waits for a response.
     */
    Optional<Duration> next() {
        return isPaused ? Optional.empty() : next.filter(time -> end.isEmpty() || time.compareTo(end.get()) < 0);
    }

    /** Returns whether a request has arrived by the given time and has not been taken. */
    boolean isDue(Duration time) {
        return next().filter(arrival -> arrival.compareTo(time) <= 0).isPresent();
    }

    /** Removes the next arrival, and returns its time. */
    Duration take() {
        var arrival = next.orElseThrow();
        next = arrivals == Workload.Arrivals.CLOSED ? Optional.empty() : drawArrivalAfter(arrival);
        return arrival;
    }

    /** Schedules the next arrival of a closed loop after a request has completed. Has no effect on an open loop. */
    void onCompleted(MeasuredRequest request) {
        if (arrivals == Workload.Arrivals.CLOSED) {
            var earliest = request.ended().plus(request.isSuccess() ? Duration.ZERO : BACKOFF);
            next = drawArrivalAfter(request.ended()).map(time -> Collections.max(List.of(earliest, time)));
        }
    }

    /** Leaves out the arrivals of an open loop until {@link #resume}. */
    void pause() {
        isPaused = true;
    }

    /** Continues with the first arrival from the given time on. */
    void resume(Duration now) {
        isPaused = false;
        double elapsedIntervals = rate.requestsBy(now.minus(start)) / rate.peak() * 1e9 / intervalNanos;
        nextInterval = Math.max(nextInterval, (long) elapsedIntervals);
        while (next.isPresent() && next.get().compareTo(now) < 0) {
            next = drawArrivalAfter(now);
        }
    }

    /** Cancels the arrivals at and after the given time. */
    void endAt(Duration time) {
        end = end.filter(earlier -> earlier.compareTo(time) < 0).or(() -> Optional.of(time));
    }

    boolean hasEnded() {
        return end.isPresent() && next().isEmpty();
    }
}
