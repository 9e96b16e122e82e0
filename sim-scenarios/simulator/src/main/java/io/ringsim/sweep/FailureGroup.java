package io.ringsim.sweep;

import io.ringsim.history.RunResult;
import java.util.List;

/**
 * The seeds of a sweep that failed in the same way.
 *
 * @param first the run of the first seed, which represents the group
 * @param seeds the seeds, in sweep order
 */
public record FailureGroup(RunResult first, List<Long> seeds) {
    public FailureGroup {
        seeds = List.copyOf(seeds);
    }
}
