package io.ringsim.run;

import io.ringsim.metric.Period;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.sized.DiskForecast.Measure;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The peaks that the {@link DiskForecast} predicts for periods of a run, whose times start at zero. The forecast itself
 * uses the simulation's clock. Not thread-safe.
 */
final class DiskPeaks {
    /** Selects the peak of the whole ring, in place of the peak of one node. */
    static final Optional<NodeId> ANY_NODE = Optional.empty();

    private final RingInspector ring;

    /** The time of the simulation's clock at which the run began. */
    private final long originNanos;

    private boolean includesPendingCompactions;

    DiskPeaks(RingInspector ring) {
        this.ring = ring;
        this.originNanos = ring.clock().nanos() - ring.now().toNanos();
    }

    long originNanos() {
        return originNanos;
    }

    Duration timeOf(Level level) {
        return Duration.ofNanos(Math.max(0, level.nanos() - originNanos));
    }

    /** From now on, extends each period that reaches the present to the compactions that are still pending. */
    void includePendingCompactions() {
        includesPendingCompactions = true;
    }

    /** Returns the range of the highest share that any disk reaches during the whole run. */
    Optional<DiskForecast.Range> fullestDiskRange() {
        return forecastRange(Period.fromStart(ring.now()), Measure.SHARE, ANY_NODE);
    }

    Optional<DiskForecast.Range> forecastRange(List<Period> periods, Measure measure, Optional<NodeId> node) {
        return ring.disks().forecast().range(intervalsOf(periods), measure, node);
    }

    /**
     * Returns the {@linkplain DiskForecast.Range#expected expected} peak within the periods. The gauges report this
     * peak, so it is the value that is checked against limits.
     *
     * <p>The variants of the forecast peak at different times and on different nodes, so a forecast for a part of the
     * run could contradict the forecast for the whole run. To keep them consistent, the first of these peaks that lies
     * within the periods and on the node is used: that of the whole run and ring, that of the whole run on the node,
     * and that of the periods.
     */
    Optional<Level> expectedPeak(List<Period> periods, Measure measure, Optional<NodeId> node) {
        Predicate<Level> isInScope = level -> isOn(node, level) && isWithin(periods, level);
        return wholeRunPeak(measure, ANY_NODE)
                .filter(isInScope)
                .or(() -> wholeRunPeak(measure, node).filter(isInScope))
                .or(() -> forecastRange(periods, measure, node).map(DiskForecast.Range::expected));
    }

    private Optional<Level> wholeRunPeak(Measure measure, Optional<NodeId> node) {
        return forecastRange(Period.fromStart(ring.now()), measure, node).map(DiskForecast.Range::expected);
    }

    private static boolean isOn(Optional<NodeId> node, Level level) {
        return node.isEmpty() || node.get().equals(level.node());
    }

    private boolean isWithin(List<Period> periods, Level level) {
        return periods.stream().anyMatch(period -> intervalOf(period).contains(level.nanos()));
    }

    /** Returns the forecast history of each disk that may be the fullest one. The other disks have only their samples. */
    Map<NodeId, List<Level>> computeHistories() {
        var wholeRun = Period.fromStart(ring.now());
        var forecast = ring.disks().forecast();
        forecast.replayFullestDisks(intervalsOf(wholeRun), Measure.SHARE);
        var histories = new LinkedHashMap<NodeId, List<Level>>();
        for (var node : forecast.replayedNodes()) {
            histories.put(
                    node,
                    expectedPeak(wholeRun, Measure.SHARE, Optional.of(node))
                            .map(this::historyWith)
                            .orElse(List.of()));
        }
        return histories;
    }

    /**
     * Returns the forecast history that leads to a peak. The history ends now, unless pending compactions are included.
     * The output of compactions is limited, so that the chart does not exceed the peak that is checked against the
     * limits.
     */
    private List<Level> historyWith(Level peak) {
        return ring.disks().forecast().historyWith(peak).stream()
                .filter(level -> includesPendingCompactions
                        || level.nanos() <= ring.clock().nanos())
                .map(level -> new Level(
                        level.node(),
                        level.capacity(),
                        level.nanos(),
                        level.usage().limitCompactionTo(peak.usage().bytes())))
                .toList();
    }

    private List<DiskForecast.Interval> intervalsOf(List<Period> periods) {
        return periods.stream().map(this::intervalOf).toList();
    }

    /** Converts a period to the simulation's clock. If pending compactions are included, the last period has no end. */
    private DiskForecast.Interval intervalOf(Period period) {
        boolean includesFuture = includesPendingCompactions && period.until().compareTo(ring.now()) >= 0;
        return new DiskForecast.Interval(
                originNanos + period.from().toNanos(),
                includesFuture ? Long.MAX_VALUE : originNanos + period.until().toNanos());
    }
}
