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
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.sized.DiskForecast.Measure;
import io.ringsim.storage.sized.DiskUsage;
import io.ringsim.storage.sized.SizedDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures the use of the disks. Where the sizes of the SSTables are uncertain, the peak is that of the {@link DiskForecast},
 * so that it does not depend on the sizes that one seed has drawn. Not thread-safe.
 */
final class DiskSampler implements DiskGauges.Source {
    /** A range whose ends differ by a smaller factor is not reported. */
    private static final double REPORTED_RANGE_FACTOR_MIN = 1.01;

    /** The rows of all nodes together are about this many at most, so a larger ring gets fewer windows. */
    private static final int ROWS_MAX = 20_000;

    private static final int WINDOWS_MIN = 20;
    private static final int WINDOWS_MAX = 400;

    private final RingInspector ring;
    private final DiskGauges ringGauges;

    /** The samples of each node that differ from the previous one. */
    private final Map<NodeId, List<Level>> samples = new LinkedHashMap<>();

    private final Map<NodeId, Long> initialBytes = new HashMap<>();

    /** The time of the simulation's clock at which the run began. */
    private final long originNanos;

    private boolean includesComingCompactions;

    DiskSampler(RingInspector ring) {
        this.ring = ring;

        this.originNanos = ring.clock().nanos() - ring.now().toNanos();
        ring.nodes()
                .forEach(node ->
                        initialBytes.put(node.id(), node.sizedDisk().usage().bytes()));
        this.ringGauges = withForecasts(Optional.empty());
    }

    private DiskGauges withForecasts(Optional<NodeId> node) {
        var gauges = new DiskGauges();
        gauges.bytes.setForecast(periods -> judged(periods, Measure.BYTES, node).flatMap(this::inBytes));
        gauges.percent.setForecast(
                periods -> judged(periods, Measure.SHARE, node).flatMap(this::inPercent));
        gauges.worstBytes.setForecast(
                periods -> range(periods, Measure.BYTES, node).flatMap(range -> inBytes(range.high())));
        gauges.worstPercent.setForecast(
                periods -> range(periods, Measure.SHARE, node).flatMap(range -> inPercent(range.high())));
        return gauges;
    }

    @Override
    public List<String> nodes() {
        return samples.keySet().stream().map(NodeId::value).toList();
    }

    @Override
    public DiskGauges of(String name) {
        if (name.isEmpty()) {
            return ringGauges;
        }
        var node = new NodeId(name);
        var gauges = withForecasts(Optional.of(node));
        samples.getOrDefault(node, List.of()).forEach(level -> addTo(gauges, List.of(level), timeOf(level)));
        return gauges;
    }

    /** A peak between two samples, such as the copy that a cleanup writes, precedes the current value at one instant. */
    void sample() {
        sampleNodes(SizedDisk::takePeak);
        sampleNodes(SizedDisk::usage);
    }

    private void sampleNodes(Function<SizedDisk, DiskUsage> usageOf) {
        var present = new ArrayList<Level>();
        for (var node : ring.nodes()) {
            var usage = node.isPresent() ? usageOf.apply(node.sizedDisk()) : DiskUsage.NONE;
            var level = new Level(
                    node.id(),
                    node.capacity().orElse(Long.MAX_VALUE),
                    ring.clock().nanos(),
                    usage);
            var nodeSamples = samples.computeIfAbsent(node.id(), any -> new ArrayList<>());
            if (nodeSamples.isEmpty()
                    || !nodeSamples.get(nodeSamples.size() - 1).usage().equals(usage)) {
                nodeSamples.add(level);
            }
            if (node.isPresent()) {
                present.add(level);
            }
        }
        addTo(ringGauges, present, ring.now());
    }

    private static void addTo(DiskGauges gauges, List<Level> levels, Duration at) {
        var bytes = new Gauge.Tally();
        var percent = new Gauge.Tally();
        for (var level : levels) {
            bytes.add(level.node(), level.bytes());
            if (level.capacity() < Long.MAX_VALUE) {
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
        var whole = Period.fromStart(ring.now());
        range(whole, Measure.SHARE, Optional.empty());
        var forecasts = new HashMap<NodeId, List<Level>>();
        long end = ring.clock().nanos();
        for (var node : ring.disks().forecast().replayed()) {
            var history = judged(whole, Measure.SHARE, Optional.of(node))
                    .map(this::historyWith)
                    .orElse(List.of());
            forecasts.put(node, history);
            if (!history.isEmpty()) {
                end = Math.max(end, history.get(history.size() - 1).nanos());
            }
        }

        int windowCount = Math.max(WINDOWS_MIN, Math.min(WINDOWS_MAX, ROWS_MAX / samples.size()));
        long window = 1 + (end - originNanos) / windowCount;
        var rows = new ArrayList<DiskRow>();
        samples.forEach((node, nodeSamples) -> {
            var forecast = withGrowingCopies(forecasts.getOrDefault(node, List.of()), window);
            addRows(Disk.of(nodeSamples.get(0)), merge(nodeSamples, forecast), window, rows);
        });
        return rows;
    }

    /** The chart shows the peak that is judged, even if that is the required space of a variant with larger copies. */
    private List<Level> historyWith(Level peak) {
        return ring.disks().forecast().historyWith(peak).stream()
                .filter(level -> includesComingCompactions
                        || level.nanos() <= ring.clock().nanos())
                .map(level -> new Level(
                        level.node(),
                        level.capacity(),
                        level.nanos(),
                        level.usage().within(peak.usage().bytes())))
                .toList();
    }

    /** A forecast has only the start and the end of a compaction, whose copy grows evenly between them. */
    private static List<Level> withGrowingCopies(List<Level> forecast, long window) {
        var levels = new ArrayList<Level>();
        for (var next : forecast) {
            var last = levels.isEmpty() ? next : levels.get(levels.size() - 1);
            double growth = (double) (next.usage().compaction() - last.usage().compaction());
            for (long nanos = last.nanos() + window; growth > 0 && nanos < next.nanos(); nanos += window) {
                var copied =
                        new DiskUsage(0, 0, (long) (growth * (nanos - last.nanos()) / (next.nanos() - last.nanos())));
                levels.add(new Level(
                        last.node(), last.capacity(), nanos, last.usage().plus(copied)));
            }
            levels.add(next);
        }
        return levels;
    }

    /** Returns the samples and the forecast of one node as one history, in order of time. */
    private static List<Level> merge(List<Level> sampled, List<Level> forecast) {
        var levels = new ArrayList<>(forecast);
        // The samples lack the copies of the forecast's compactions, so they count only where none is running.
        var forecastAt = new TreeMap<Long, DiskUsage>(Collections.singletonMap(Long.MIN_VALUE, DiskUsage.NONE));
        forecast.forEach(level -> forecastAt.put(level.nanos(), level.usage()));
        for (var level : sampled) {
            var expected =
                    Objects.requireNonNull(forecastAt.floorEntry(level.nanos())).getValue();
            if (expected.compaction() == 0 || level.bytes() == 0 || level.bytes() > expected.bytes()) {
                levels.add(level);
            }
        }
        levels.sort(Comparator.comparingLong(Level::nanos));
        return levels;
    }

    /** Adds the rows of one disk: for each window with a change, the highest use in it, and then the use at its end. */
    private void addRows(Disk disk, List<Level> levels, long window, List<DiskRow> rows) {
        var byWindow = new TreeMap<Long, DiskUsage>();
        for (var level : levels) {
            long index = timeOf(level).toNanos() / window;
            byWindow.merge(index, level.usage(), DiskUsage::max);
            byWindow.put(index + 1, level.usage());
        }
        byWindow.forEach((index, usage) -> rows.add(DiskRow.of(
                disk.node(), Duration.ofNanos(index * window), disk.capacity().orElse(0L), usage)));
    }

    /** Samples the peaks of the compactions that are left, which could take many hours of virtual time. */
    void finishCompactions() {
        includesComingCompactions = true;
        ring.nodes().stream()
                .filter(NodeInspector::isRunning)
                .forEach(node -> node.sizedDisk().finishCompactions());
        sample();
    }

    private DiskForecast.Interval intervalOf(Period period) {
        boolean isOpen = includesComingCompactions && period.until().compareTo(ring.now()) >= 0;
        return new DiskForecast.Interval(
                originNanos + period.from().toNanos(),
                isOpen ? Long.MAX_VALUE : originNanos + period.until().toNanos());
    }

    private Optional<DiskForecast.Range> range(List<Period> periods, Measure measure, Optional<NodeId> node) {
        return ring.disks()
                .forecast()
                .range(periods.stream().map(this::intervalOf).toList(), measure, node);
    }

    /** The variants peak at different times and nodes. The peak of the whole run must still be that of one window and one node. */
    private Optional<Level> judged(List<Period> periods, Measure measure, Optional<NodeId> node) {
        return Stream.of(Optional.<NodeId>empty(), node)
                .flatMap(scope -> range(Period.fromStart(ring.now()), measure, scope).stream())
                .map(DiskForecast.Range::judged)
                .filter(level -> node.orElse(level.node()).equals(level.node()))
                .filter(level ->
                        periods.stream().anyMatch(period -> intervalOf(period).contains(level.nanos())))
                .findFirst()
                .or(() -> range(periods, measure, node).map(DiskForecast.Range::judged));
    }

    private Optional<Gauge.Sample> inBytes(Level level) {
        return Optional.of(sampleOf(level, (double) Math.min(level.usage().bytes(), level.capacity())));
    }

    private Optional<Gauge.Sample> inPercent(Level level) {
        return Disk.of(level).capacity().map(any -> sampleOf(level, 100 * Math.min(1, level.share())));
    }

    private Gauge.Sample sampleOf(Level level, double value) {
        return new Gauge.Sample(timeOf(level), value, Optional.of(level.node()), value);
    }

    /** Returns the disk with the highest share in use or, if no capacity is known, with the most bytes. */
    Optional<DiskUse> fullest() {
        var whole = Period.fromStart(ring.now());
        return fullest(gauge -> gauge.peak(whole))
                .map(peak -> describe(peak, range(whole, Measure.SHARE, Optional.empty())));
    }

    /** Returns the disk of a sample that a function selects from the ring's gauge. */
    Optional<Disk> fullest(Function<Gauge, Optional<Gauge.Sample>> selector) {
        var byShare = selector.apply(ringGauges.percent);
        return byShare.or(() -> selector.apply(ringGauges.bytes)).map(sample -> {
            var node = ring.node(sample.node().orElseThrow());
            double bytes = byShare.isPresent()
                    ? sample.highest() / 100 * node.capacity().orElseThrow()
                    : sample.highest();
            return new Disk(node.id(), Math.round(bytes), node.capacity());
        });
    }

    private DiskUse describe(Disk peak, Optional<DiskForecast.Range> forecast) {
        var disk = ring.node(peak.node()).sizedDisk();
        var copies = forecast.map(DiskForecast.Range::judged)
                .filter(level ->
                        level.node().equals(peak.node()) && level.usage().bytes() >= peak.bytes())
                .map(Level::usage)
                .orElseGet(() -> disk.peakSince(0));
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
                copies.compaction(),
                copies.cleanup(),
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
        // A disk that no layout affects can be fuller than the low end.
        var low = range.judged().node().equals(peak.node()) ? Disk.of(range.low()) : peak;
        var high = Disk.of(range.high());
        return Disk.BY_FULLNESS.compare(high, peak) >= 0 ? List.of(low, high) : List.of();
    }

    /** Returns the highest required space of any layout, unless that disk has already failed an operation. */
    Optional<Disk> requiredByForecast() {
        return range(Period.fromStart(ring.now()), Measure.SHARE, Optional.empty())
                .filter(range -> !ring.node(range.required().node()).sizedDisk().hasRunOutOfSpace())
                .map(range -> Disk.of(range.required()));
    }
}
