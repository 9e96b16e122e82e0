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

    /** The completed fraction by the elapsed nanoseconds, at most one entry for each percent of that time. */
    private final NavigableMap<Long, Double> progress = new TreeMap<>();

    RemainingTime() {
        progress.put(0L, 0.0);
    }

    /** Records the completed fraction, from 0 to 1, and returns the estimate if there is one. */
    Optional<Duration> update(Duration elapsed, double fraction) {
        long now = elapsed.toNanos();
        if (now - progress.lastKey() > now / 100) {
            progress.put(now, fraction);
        }
        var first = progress.floorEntry(now / 3);
        var second = progress.floorEntry(now / 3 * 2);
        if (elapsed.compareTo(ELAPSED_MIN) < 0 || first.getKey().equals(second.getKey())) {
            return Optional.empty();
        }
        double earlier = (second.getValue() - first.getValue()) / (second.getKey() - first.getKey());
        double recent = (fraction - second.getValue()) / (now - second.getKey());
        boolean isSteady = recent > 0 && recent <= SPEED_CHANGE_MAX * earlier && earlier <= SPEED_CHANGE_MAX * recent;
        return isSteady ? Optional.of(Duration.ofNanos((long) ((1 - fraction) / recent))) : Optional.empty();
    }
}
