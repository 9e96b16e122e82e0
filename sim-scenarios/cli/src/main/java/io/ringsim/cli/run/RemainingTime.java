package io.ringsim.cli.run;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Estimates the remaining time of a job from its progress, but only while its speed is steady. The first third of the
 * elapsed time is ignored, because the JIT compiler is still at work. Not thread-safe.
 */
final class RemainingTime {
    private static final Duration ELAPSED_MIN = Duration.ofSeconds(1);

    /** The factor by which the speeds in the last two thirds of the elapsed time may differ. */
    private static final double SPEED_CHANGE_MAX = 1.3;

    /**
     * The completed fraction by elapsed time. To limit the size, a sample is added only when 1% of the elapsed time has
     * passed since the previous sample.
     */
    private final NavigableMap<Long, Double> fractionByNanos = new TreeMap<>();

    RemainingTime() {
        fractionByNanos.put(0L, 0.0);
    }

    /** Records the completed fraction, from 0 to 1, and returns the estimate if there is one. */
    Optional<Duration> update(Duration elapsed, double fraction) {
        long elapsedNanos = elapsed.toNanos();
        if (elapsedNanos - fractionByNanos.lastKey() > elapsedNanos / 100) {
            fractionByNanos.put(elapsedNanos, fraction);
        }
        var firstThird = fractionByNanos.floorEntry(elapsedNanos / 3);
        var secondThird = fractionByNanos.floorEntry(elapsedNanos / 3 * 2);
        if (elapsed.compareTo(ELAPSED_MIN) < 0 || firstThird.getKey().equals(secondThird.getKey())) {
            return Optional.empty();
        }
        double earlierSpeed =
                (secondThird.getValue() - firstThird.getValue()) / (secondThird.getKey() - firstThird.getKey());
        double recentSpeed = (fraction - secondThird.getValue()) / (elapsedNanos - secondThird.getKey());
        boolean isSteady = recentSpeed > 0
                && recentSpeed <= SPEED_CHANGE_MAX * earlierSpeed
                && earlierSpeed <= SPEED_CHANGE_MAX * recentSpeed;
        return isSteady ? Optional.of(Duration.ofNanos((long) ((1 - fraction) / recentSpeed))) : Optional.empty();
    }
}
