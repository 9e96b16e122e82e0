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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Samples the disk use of all nodes, and provides it as gauges, as chart rows and as the fullest disk of the run.
 *
 * <p>The peak use depends on the sizes of the initial SSTables, which a scenario often leaves open. The {@link
 * DiskForecast} then replays the journal of a disk under several variants of these sizes. Its peak is reported in place
 * of the sampled peak, so that the result does not depend on the sizes that one seed has generated. Not thread-safe.
 */
final class DiskSampler implements DiskGauges.Source {
    /**
     * The approximate limit on the chart rows of all nodes together. The more disks change, the fewer time windows each gets.
     */
    private static final int ROWS_MAX = 20_000;

    private static final int WINDOWS_MIN = 10;
    private static final int WINDOWS_MAX = 400;

    private final RingInspector ring;
    private final DiskPeaks peaks;
    private final DiskGauges ringGauges;

    /** The samples of each node that differ from the previous one. */
    private final Map<NodeId, List<Level>> samples = new LinkedHashMap<>();

    private final Map<NodeId, Long> initialBytes = new LinkedHashMap<>();

    DiskSampler(RingInspector ring) {
        this.ring = ring;
        this.peaks = new DiskPeaks(ring);
        ring.nodes()
                .forEach(node ->
                        initialBytes.put(node.id(), node.sizedDisk().usage().bytes()));
        this.ringGauges = createGauges(DiskPeaks.ANY_NODE);
    }

    private DiskGauges createGauges(Optional<NodeId> node) {
        var gauges = new DiskGauges();
        gauges.bytes.setForecast(
                periods -> peaks.expectedPeak(periods, Measure.BYTES, node).map(this::toBytesSample));
        gauges.percent.setForecast(
                periods -> peaks.expectedPeak(periods, Measure.SHARE, node).flatMap(this::toPercentSample));
        gauges.worstBytes.setForecast(
                periods -> peaks.forecastRange(periods, Measure.BYTES, node).map(range -> toBytesSample(range.high())));
        gauges.worstPercent.setForecast(periods ->
                peaks.forecastRange(periods, Measure.SHARE, node).flatMap(range -> toPercentSample(range.high())));
        return gauges;
    }

    @Override
    public List<String> nodes() {
        return samples.keySet().stream().map(NodeId::value).toList();
    }

    @Override
    public void replayAllVariants() {
        ring.disks().forecast().replayAllVariants();
    }

    @Override
    public DiskGauges ofRing() {
        return ringGauges;
    }

    @Override
    public DiskGauges ofNode(String name) {
        var node = new NodeId(name);
        var gauges = createGauges(Optional.of(node));
        samples.getOrDefault(node, List.of()).forEach(level -> addTo(gauges, List.of(level), peaks.timeOf(level)));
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

    @Override
    public List<DiskRow> rows() {
        Map<NodeId, List<Level>> forecasts = peaks.computeHistories();
        long endNanos = ring.clock().nanos();
        for (var history : forecasts.values()) {
            if (!history.isEmpty()) {
                endNanos = Math.max(endNanos, history.get(history.size() - 1).nanos());
            }
        }

        long busyDisks = samples.entrySet().stream()
                .filter(disk -> disk.getValue().size()
                                + forecasts
                                        .getOrDefault(disk.getKey(), List.of())
                                        .size()
                        > WINDOWS_MIN)
                .count();
        // A window has at most two rows.
        long windowCount = Math.max(WINDOWS_MIN, Math.min(WINDOWS_MAX, ROWS_MAX / (2 * busyDisks + 1)));
        long windowNanos = 1 + (endNanos - peaks.originNanos()) / windowCount;
        var chart = new DiskChart(peaks.originNanos(), windowNanos);
        var rows = new ArrayList<DiskRow>();
        samples.forEach(
                (node, nodeSamples) -> rows.addAll(chart.rowsOf(nodeSamples, forecasts.getOrDefault(node, List.of()))));
        return rows;
    }

    /**
     * Makes all later results of this sampler include the compactions that are still pending. Called at the end of the
     * run. Running these compactions could take hours of virtual time, so this method completes them at once and
     * samples their peaks. From then on, a forecast for a period that reaches the present also covers the future.
     */
    void includePendingCompactions() {
        peaks.includePendingCompactions();
        ring.nodes().stream()
                .filter(NodeInspector::isRunning)
                .forEach(node -> node.sizedDisk().finishCompactions());
        sample();
    }

    private Gauge.Sample toBytesSample(Level level) {
        return sampleOf(level, (double) Math.min(level.usage().bytes(), level.capacity()));
    }

    /** Returns the used percentage of a disk, or empty if its capacity is unknown. */
    private Optional<Gauge.Sample> toPercentSample(Level level) {
        if (!level.hasKnownCapacity()) {
            return Optional.empty();
        }
        return Optional.of(sampleOf(level, 100 * Math.min(1, level.share())));
    }

    private Gauge.Sample sampleOf(Level level, double value) {
        return new Gauge.Sample(peaks.timeOf(level), value, Optional.of(level.node()), value);
    }

    /** Describes the disk that peaked at the highest share or, if no capacity is known, at the most bytes. */
    Optional<DiskUse> fullestDiskUse() {
        var wholeRun = Period.fromStart(ring.now());
        return selectDisk(gauge -> gauge.peak(wholeRun)).map(peak -> {
            var initial = initialBytes.entrySet().stream()
                    .map(bytes -> new Disk(
                            bytes.getKey(),
                            bytes.getValue(),
                            ring.node(bytes.getKey()).capacity()))
                    .max(Disk.BY_FULLNESS);
            var fullestDisk = new FullestDisk(peak, initial.orElse(peak), peaks.fullestDiskRange());
            var atEnd = selectDisk(gauge -> gauge.lastSample(wholeRun));
            return fullestDisk.toDiskUse(ring, initialBytes.getOrDefault(peak.node(), 0L), atEnd);
        });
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

    /**
     * Returns the disk that needs the most space under any variant of the forecast. Returns empty if there is no
     * forecast, or if that disk has actually run out of space, which is reported separately.
     */
    Optional<Disk> forecastRequiredSpace() {
        return peaks.fullestDiskRange()
                .filter(range -> !ring.node(range.required().node()).sizedDisk().hasRunOutOfSpace())
                .map(range -> Disk.of(range.required()));
    }
}
