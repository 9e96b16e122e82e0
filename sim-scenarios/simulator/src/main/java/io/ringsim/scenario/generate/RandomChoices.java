package io.ringsim.scenario.generate;

import io.ringsim.runtime.Randomness;
import java.time.Duration;

/** Picks random times. Times are whole milliseconds, to keep timelines readable. */
final class RandomChoices {
    private RandomChoices() {}

    static Duration between(Duration from, Duration until, Randomness random) {
        return Duration.ofMillis(random.nextLong(from.toMillis(), Math.max(until.toMillis(), from.toMillis() + 1)));
    }
}
