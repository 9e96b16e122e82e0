package io.ringsim.run;

import io.ringsim.history.DiskUse;
import io.ringsim.history.OperationFacts.Disk;
import io.ringsim.metric.DiskGauges;
import io.ringsim.metric.DiskRow;
import io.ringsim.metric.Gauge;
import io.ringsim.metric.Period;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.sized.DiskForecast.Measure;
import io.ringsim.storage.sized.DiskUsage;
import io.ringsim.storage.sized.SizedDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Samples the disk use of all nodes, and provides it as gauges, as chart rows and as the fullest disk of the run.
 *
 * <p>The peak use depends on the sizes of the initial SSTables, which a scenario often leaves open. The {@link
 * DiskForecast} then replays the journal of a disk under several variants of these sizes. Its peak is reported in place
 * of the sampled peak, so that the result does not depend on the sizes that one seed has generated. Not thread-safe.
 */
final class DiskSampler implements DiskGauges.Source {
    /** The factor by which the highest peak of a forecast must exceed the lowest for their range to be reported. */
    private static final double REPORTED_RANGE_FACTOR_MIN = 1.01;

    /**
     * The approximate limit on the chart rows of all nodes together. A larger ring therefore gets fewer time windows.
     */
    private static final int ROWS_MAX = 20_000;

    private static final int WINDOWS_MIN = 20;
    private static final int WINDOWS_MAX = 400;

    /** Selects the peak of the whole ring, in place of the peak of one node. */
    private static final Optional<NodeId> ANY_NODE = Optional.empty();

    private final RingInspector ring;
    private final DiskGauges ringGauges;

    /** The samples of each node that differ from the previous one. */
    private final Map<NodeId, List<Level>> samples = new LinkedHashMap<>();

    private final Map<NodeId, Long> initialBytes = new HashMap<>();

    /** The time of the simulation's clock at which the run began. */
    private final long originNanos;

    /**
     * Whether the peaks include the compactions that are pending at the end of the run; see {@link
     * #includePendingCompactions}.
     */
    private boolean includesPendingCompactions;

    DiskSampler(RingInspector ring) {
        this.ring = ring;

        this.originNanos = ring.clock().nanos() - ring.now().toNanos();
        ring.nodes()
                .forEach(node ->
                        initialBytes.put(node.id(), node.sizedDisk().usage().bytes()));
        this.ringGauges = createGauges(ANY_NODE);
    }

    private DiskGauges createGauges(Optional<NodeId> node) {
        var gauges = new DiskGauges();
        gauges.bytes.setForecast(
                periods -> expectedPeak(periods, Measure.BYTES, node).map(this::toBytesSample));
        gauges.percent.setForecast(
                periods -> expectedPeak(periods, Measure.SHARE, node).flatMap(this::toPercentSample));
        gauges.worstBytes.setForecast(
                periods -> forecastRange(periods, Measure.BYTES, node).map(range -> toBytesSample(range.high())));
        gauges.worstPercent.setForecast(
                periods -> forecastRange(periods, Measure.SHARE, node).flatMap(range -> toPercentSample(range.high())));
        return gauges;
    }

    @Override
    public List<String> nodes() {
        return samples.keySet().stream().map(NodeId::value).toList();
    }

    @Override
    public DiskGauges ofRing() {
        return ringGauges;
    }

    @Override
    public DiskGauges ofNode(String name) {
        var node = new NodeId(name);
        var gauges = createGauges(Optional.of(node));
        samples.getOrDefault(node, List.of()).forEach(level -> addTo(gauges, List.of(level), timeOf(level)));
        return gauges;
    }

    /**
     * Records two levels of each disk at the current instant: first its peak since the previous sample, such as the
     * temporary copy that a cleanup has written, and then its current use.
     */
    void sample() {
        sampleNodes(SizedDisk::takePeak);
        sampleNodes(SizedDisk::usage);
    }

    private void sampleNodes(Function<SizedDisk, DiskUsage> usageOf) {
        var presentLevels = new ArrayList<Level>();
        for (var node : ring.nodes()) {
            var usage = node.isPresent() ? usageOf.apply(node.sizedDisk()) : DiskUsage.NONE;
            var level = new Level(
                    node.id(),
                    node.capacity().orElse(Model.Disk.UNKNOWN),
                    ring.clock().nanos(),
                    usage);
            var nodeSamples = samples.computeIfAbsent(node.id(), any -> new ArrayList<>());
            if (nodeSamples.isEmpty()
                    || !nodeSamples.get(nodeSamples.size() - 1).usage().equals(usage)) {
                nodeSamples.add(level);
            }
            if (node.isPresent()) {
                presentLevels.add(level);
            }
        }
        addTo(ringGauges, presentLevels, ring.now());
    }

    private static void addTo(DiskGauges gauges, List<Level> levels, Duration at) {
        var bytes = new Gauge.Tally();
        var percent = new Gauge.Tally();
        for (var level : levels) {
            bytes.add(level.node(), level.bytes());
            if (level.hasKnownCapacity()) {
                percent.add(level.node(), 100 * level.bytes() / level.capacity());
            }
        }
        List.of(gauges.bytes, gauges.worstBytes).forEach(gauge -> bytes.addTo(gauge, at));
        List.of(gauges.percent, gauges.worstPercent).forEach(gauge -> percent.addTo(gauge, at));
    }

    private Duration timeOf(Level level) {
        return Duration.ofNanos(Math.max(0, level.nanos() - originNanos));
    }

    @Override
    public List<DiskRow> rows() {
        Map<NodeId, List<Level>> forecasts = computeForecasts();
        long endNanos = ring.clock().nanos();
        for (var history : forecasts.values()) {
            if (!history.isEmpty()) {
                endNanos = Math.max(endNanos, history.get(history.size() - 1).nanos());
            }
        }

        int windowCount = Math.max(WINDOWS_MIN, Math.min(WINDOWS_MAX, ROWS_MAX / samples.size()));
        long windowNanos = 1 + (endNanos - originNanos) / windowCount;
        var chart = new DiskChart(originNanos, windowNanos);
        var rows = new ArrayList<DiskRow>();
        samples.forEach(
                (node, nodeSamples) -> rows.addAll(chart.rowsOf(nodeSamples, forecasts.getOrDefault(node, List.of()))));
        return rows;
    }

    /** Returns the forecast history of each disk that may be the fullest one. The other disks have only their samples. */
    private Map<NodeId, List<Level>> computeForecasts() {
        var wholeRun = Period.fromStart(ring.now());
        var forecast = ring.disks().forecast();
        forecast.replayFullestDisks(intervalsOf(wholeRun), Measure.SHARE);
        var forecasts = new LinkedHashMap<NodeId, List<Level>>();
        for (var node : forecast.replayedNodes()) {
            forecasts.put(
                    node,
                    expectedPeak(wholeRun, Measure.SHARE, Optional.of(node))
                            .map(this::historyWith)
                            .orElse(List.of()));
        }
        return forecasts;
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

    /**
     * Makes all later results of this sampler include the compactions that are still pending. Called at the end of the
     * run. Running these compactions could take hours of virtual time, so this method completes them at once and
     * samples their peaks. From then on, a forecast for a period that reaches the present also covers the future.
     */
    void includePendingCompactions() {
        includesPendingCompactions = true;
        ring.nodes().stream()
                .filter(NodeInspector::isRunning)
                .forEach(node -> node.sizedDisk().finishCompactions());
        sample();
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

    private Optional<DiskForecast.Range> forecastRange(List<Period> periods, Measure measure, Optional<NodeId> node) {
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
    private Optional<Level> expectedPeak(List<Period> periods, Measure measure, Optional<NodeId> node) {
        return Stream.of(ANY_NODE, node)
                .flatMap(scope -> forecastRange(Period.fromStart(ring.now()), measure, scope).stream())
                .map(DiskForecast.Range::expected)
                .filter(level -> node.orElse(level.node()).equals(level.node()))
                .filter(level ->
                        periods.stream().anyMatch(period -> intervalOf(period).contains(level.nanos())))
                .findFirst()
                .or(() -> forecastRange(periods, measure, node).map(DiskForecast.Range::expected));
    }

    private Gauge.Sample toBytesSample(Level level) {
        return sampleOf(level, (double) Math.min(level.usage().bytes(), level.capacity()));
    }

    /** Returns the used percentage of a disk, or empty if its capacity is unknown. */
    private Optional<Gauge.Sample> toPercentSample(Level level) {
        return Disk.of(level).capacity().map(any -> sampleOf(level, 100 * Math.min(1, level.share())));
    }

    private Gauge.Sample sampleOf(Level level, double value) {
        return new Gauge.Sample(timeOf(level), value, Optional.of(level.node()), value);
    }

    /** Describes the disk that peaked at the highest share or, if no capacity is known, at the most bytes. */
    Optional<DiskUse> fullestDiskUse() {
        var wholeRun = Period.fromStart(ring.now());
        return selectDisk(gauge -> gauge.peak(wholeRun))
                .map(peak -> toDiskUse(peak, forecastRange(wholeRun, Measure.SHARE, ANY_NODE)));
    }

    /**
     * Returns the disk of the sample that the selector picks from the ring's gauge of percentages or, if no capacity is
     * known, from its gauge of bytes.
     */
    Optional<Disk> selectDisk(Function<Gauge, Optional<Gauge.Sample>> selector) {
        var byShare = selector.apply(ringGauges.percent);
        return byShare.or(() -> selector.apply(ringGauges.bytes)).map(sample -> {
            var node = ring.node(sample.node().orElseThrow());
            double bytes = byShare.isPresent()
                    ? sample.highest() / 100 * node.capacity().orElseThrow()
                    : sample.highest();
            return new Disk(node.id(), Math.round(bytes), node.capacity());
        });
    }

    private DiskUse toDiskUse(Disk peak, Optional<DiskForecast.Range> forecast) {
        var disk = ring.node(peak.node()).sizedDisk();
        var peakUsage = forecast.map(DiskForecast.Range::expected)
                .filter(level ->
                        level.node().equals(peak.node()) && level.usage().bytes() >= peak.bytes())
                .map(Level::usage)
                .orElseGet(() -> disk.peakSince(/* nanos= */ 0));
        var required = new ArrayList<Disk>();
        ring.nodes()
                .forEach(node ->
                        required.add(new Disk(node.id(), node.sizedDisk().requiredPeak(), node.capacity())));
        forecast.ifPresent(range -> required.add(Disk.of(range.required())));
        var ends = forecast.map(range -> reportedEnds(range, peak)).orElse(List.of());
        return new DiskUse(
                peak.node(),
                peak.capacity(),
                initialBytes.getOrDefault(peak.node(), 0L),
                peak.bytes(),
                disk.usage().bytes(),
                peakUsage.compaction(),
                peakUsage.cleanup(),
                required.stream().max(Disk.BY_FULLNESS),
                ends);
    }

    /** Returns the low and the high end of a forecast, or no disks if the range is narrow or lies below the peak. */
    private static List<Disk> reportedEnds(DiskForecast.Range range, Disk peak) {
        boolean isWide =
                range.high().share() > REPORTED_RANGE_FACTOR_MIN * range.low().share();
        if (!isWide) {
            return List.of();
        }
        // If the fullest disk is not the one that the forecast expects, its use does not depend on the variant, and it
        // is the low end of the range.
        var low = range.expected().node().equals(peak.node()) ? Disk.of(range.low()) : peak;
        var high = Disk.of(range.high());
        return Disk.BY_FULLNESS.compare(high, peak) >= 0 ? List.of(low, high) : List.of();
    }

    /**
     * Returns the disk that needs the most space under any variant of the forecast. Returns empty if there is no
     * forecast, or if that disk has actually run out of space, which is reported separately.
     */
    Optional<Disk> forecastRequiredSpace() {
        return forecastRange(Period.fromStart(ring.now()), Measure.SHARE, ANY_NODE)
                .filter(range -> !ring.node(range.required().node()).sizedDisk().hasRunOutOfSpace())
                .map(range -> Disk.of(range.required()));
    }
}
