package io.ringsim.history;

import io.ringsim.metric.Gauge;
import io.ringsim.metric.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the overloads of a run, and records the load of the ring that explains them. Not thread-safe. */
final class OverloadDetector {
    private static final double ANY_POSITIVE_RATE = Double.MIN_VALUE;

    /**
     * While background requests arrive, this utilization in percent is an overload if it lasts for {@link
     * #MIN_OVERLOAD_TIME} without a break.
     */
    private static final double SLIGHTLY_OVERLOADED = 100.1;

    /** The utilization in percent that is always an overload. A stream at full speed does not reach it by itself. */
    private static final double OVERLOADED = 105;

    /** An overload is reported if the resource was saturated for this long. */
    private static final Duration MIN_OVERLOAD_TIME = Duration.ofSeconds(10);

    private final Gauge backgroundRates = Gauge.ofLevel();
    private final Gauge sstablesPerRead = Gauge.ofLevel();
    private final Gauge compactionBacklog = Gauge.ofLevel();

    /** Records the SSTables per read and the compaction backlogs of all nodes, and the rate of background requests. */
    void recordLoad(Duration now, Gauge.Tally sstables, Gauge.Tally backlogs, double requestsPerSecond) {
        sstables.addTo(sstablesPerRead, now);
        backlogs.addTo(compactionBacklog, now);
        backgroundRates.add(now, requestsPerSecond);
    }

    /** Returns the overload of one kind of resource, or empty if that resource was not overloaded for long enough. */
    Optional<Overload> find(ResourceUse use, Gauge utilization, List<Period> wholeRun) {
        var periods = overloadedPeriods(utilization, wholeRun);
        boolean isOverloaded = !periods.isEmpty() && use.saturated().compareTo(MIN_OVERLOAD_TIME) >= 0;
        return isOverloaded ? Optional.of(overloadIn(periods, use)) : Optional.empty();
    }

    private List<Period> overloadedPeriods(Gauge utilization, List<Period> wholeRun) {
        var periods = new ArrayList<>(utilization.periodsAtLeast(SLIGHTLY_OVERLOADED, periodsWithTraffic(wholeRun)));
        periods.removeIf(period -> period.length().compareTo(MIN_OVERLOAD_TIME) < 0);
        periods.addAll(utilization.periodsAtLeast(OVERLOADED, wholeRun));
        return Period.union(periods);
    }

    private List<Period> periodsWithTraffic(List<Period> periods) {
        return backgroundRates.periodsAtLeast(ANY_POSITIVE_RATE, periods);
    }

    private Overload overloadIn(List<Period> periods, ResourceUse use) {
        // The traffic may stop at the end of a period, so the last rate is the one just before that.
        var trafficPeriods = periodsWithTraffic(periods).stream()
                .map(period -> new Period(period.from(), period.until().minusNanos(1)))
                .toList();
        return new Overload(
                use.resource(),
                use.node(),
                use.peak(),
                periods.get(0).from(),
                periods.get(periods.size() - 1).until(),
                highest(backgroundRates.peak(periods)),
                highest(backgroundRates.lastSample(trafficPeriods)),
                (long) highest(compactionBacklog.peak(periods)),
                highest(sstablesPerRead.peak(periods)));
    }

    private static double highest(Optional<Gauge.Sample> sample) {
        return sample.map(Gauge.Sample::highest).orElse(0.0);
    }
}
