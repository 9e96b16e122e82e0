package io.ringsim.runtime;

import io.ringsim.runtime.junit.Seeds;
import java.util.stream.LongStream;

/**
 * The size of a randomized test: all seeds and rounds with {@code -Pnightly} or {@code -Dringsim.all-seeds}, and fewer
 * otherwise.
 */
public final class TestTier {
    private TestTier() {}

    /** Returns the seeds from 1 to {@link #count(int)}, unless {@code -Dringsim.seed} or {@code -Dringsim.seeds} is set. */
    public static long[] seeds(int full) {
        return Seeds.upTo(count(full));
    }

    /** Returns {@link #seeds(int)} as the arguments of a parameterized test. */
    public static LongStream seedStream(int full) {
        return LongStream.of(seeds(full));
    }

    /** Returns the number of rounds or cases to run: all in the nightly tier, otherwise a tenth, but at least 1. */
    public static int count(int full) {
        return choose(Math.max(1, full / 10), full);
    }

    /** Returns one of two values, for a test whose default is not a tenth of the full size. */
    public static <T> T choose(T byDefault, T full) {
        return Boolean.getBoolean("ringsim.all-seeds") ? full : byDefault;
    }
}
