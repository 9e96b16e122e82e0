package io.ringsim.sim;

import io.ringsim.runtime.junit.Seeds;

/**
 * The seeds of the slowest randomized tests: a tenth of them in {@code mvn verify}, and all with {@code -Pfull},
 * which CI uses.
 */
public final class BuildSeeds {
    private BuildSeeds() {}

    /** Returns the seeds to run. Override them with {@code -Dringsim.seed=7} or {@code -Dringsim.seeds=100..900}. */
    public static long[] upTo(int all) {
        return Seeds.upTo(Boolean.getBoolean("ringsim.all-seeds") ? all : Math.max(1, all / 10));
    }
}
