package io.ringsim.run;

import io.ringsim.history.DiskUse;
import io.ringsim.history.OperationFacts.Disk;
import io.ringsim.process.RingInspector;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.sized.DiskUsage;
import io.ringsim.storage.sized.SizedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The disk with the highest peak of a run, and the forecast for the whole ring.
 *
 * @param peak the disk at its peak
 * @param forecast empty if no disk has a forecast
 */
record FullestDisk(Disk peak, Optional<DiskForecast.Range> forecast) {
    /** The factor by which the highest peak of a forecast must exceed the lowest for their range to be reported. */
    private static final double REPORTED_RANGE_FACTOR_MIN = 1.01;

    DiskUse toDiskUse(RingInspector ring, long initialBytes) {
        var disk = ring.node(peak.node()).sizedDisk();
        var peakUsage = usageAtPeak(disk);
        return new DiskUse(
                peak.node(),
                peak.capacity(),
                initialBytes,
                peak.bytes(),
                disk.usage().bytes(),
                peakUsage.compaction(),
                peakUsage.cleanup(),
                highestRequiredSpace(ring),
                forecast.map(this::reportedBounds).orElse(List.of()));
    }

    /** Returns what occupies the disk at its peak: from the forecast if the peak is the forecast's, or else as sampled. */
    private DiskUsage usageAtPeak(SizedDisk disk) {
        return forecast.map(DiskForecast.Range::expected)
                .filter(this::explainsPeak)
                .map(Level::usage)
                .orElseGet(() -> disk.peakSince(/* nanos= */ 0));
    }

    private boolean explainsPeak(Level level) {
        return level.node().equals(peak.node()) && level.usage().bytes() >= peak.bytes();
    }

    /** Returns the disk that is fullest without the copies of compactions. It may belong to another node. */
    private Optional<Disk> highestRequiredSpace(RingInspector ring) {
        var disks = new ArrayList<Disk>();
        for (var node : ring.nodes()) {
            disks.add(new Disk(node.id(), node.sizedDisk().requiredPeak(), node.capacity()));
        }
        forecast.ifPresent(range -> disks.add(Disk.of(range.required())));
        return disks.stream().max(Disk.BY_FULLNESS);
    }

    /** Returns the low and the high end of a forecast, or no disks if the range is narrow or lies below the peak. */
    private List<Disk> reportedBounds(DiskForecast.Range range) {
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
}
