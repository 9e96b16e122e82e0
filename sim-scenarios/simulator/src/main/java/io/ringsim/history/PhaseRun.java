package io.ringsim.history;

import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The requests and the load in one phase of a run.
 *
 * @param clients the requests that arrived in the phase; there may be none
 * @param resources one entry for each kind of resource; none if the phase is shorter than a second
 * @param fullestDisk the highest use of a disk. The last phase includes the compactions that are pending at the end of
 *     the run.
 */
public record PhaseRun(
        Phase phase,
        Duration from,
        Duration until,
        RequestStats clients,
        List<ResourceUse> resources,
        Optional<OperationFacts.Disk> fullestDisk) {

    /** The minute in which declared traffic had its highest error rate. */
    public record WorstMinute(Duration from, RequestStats clients) {}

    /**
     * The time that is cut off the end of the phase before the change, and off the start of the phase after it, so that
     * their utilizations exclude the change. A utilization is a mean over one second, and lags by another second.
     */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    public PhaseRun {
        resources = List.copyOf(resources);
    }

    /** Returns the results of a phase. */
    public static PhaseRun of(
            Phase phase, Period period, Measurements run, LoadLog load, Optional<OperationFacts.Disk> fullestDisk) {
        var resources =
                load.resources(period.length().toSeconds() > 0 ? List.of(withoutMargin(phase, period)) : List.of());
        return new PhaseRun(phase, period.from(), period.until(), run.requestsIn(period), resources, fullestDisk);
    }

    private static Period withoutMargin(Phase phase, Period period) {
        if (period.length().compareTo(MARGIN) <= 0) {
            return period;
        }
        return switch (phase) {
            case BEFORE -> new Period(period.from(), period.until().minus(MARGIN));
            case AFTER -> new Period(period.from().plus(MARGIN), period.until());
            case DURING, THROUGHOUT -> period;
        };
    }

    /** Returns the resource with the highest peak; empty if the run was too short for a sample. */
    public Optional<ResourceUse> busiestResource() {
        return resources.stream().max(Comparator.comparingDouble(ResourceUse::peak));
    }
}
