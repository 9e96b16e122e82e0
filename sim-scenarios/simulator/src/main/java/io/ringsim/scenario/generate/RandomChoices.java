package io.ringsim.scenario.generate;

import io.ringsim.runtime.Randomness;
import java.time.Duration;

/** Picks random times. Times are whole milliseconds, to keep timelines readable. */
final class RandomChoices {
    private RandomChoices() {}

    /**
     * Picks a time uniformly from {@code from}, inclusive, to {@code until}, exclusive. Returns {@code from} if the
     * interval is empty.
     */
    static Duration pickTime(Duration from, Duration until, Randomness random) {
        return Duration.ofMillis(random.nextLong(from.toMillis(), Math.max(until.toMillis(), from.toMillis() + 1)));
    }
}
