package io.ringsim.run;

import io.ringsim.history.DiskUse;
import io.ringsim.history.OperationFacts.Disk;
import io.ringsim.process.RingInspector;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.sized.DiskUsage;
import io.ringsim.storage.sized.SizedDisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The disk with the highest peak of a run, and the forecast for the whole ring.
 *
 * @param peak the disk at its peak
 * @param initial the fullest disk at the start of the run
 * @param forecast empty if no disk has a forecast
 */
record FullestDisk(Disk peak, Disk initial, Optional<DiskForecast.Range> forecast) {
    DiskUse toDiskUse(RingInspector ring, long initialBytes, Optional<Disk> fullestAtEnd) {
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
                fullestAtEnd,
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

    /**
     * Returns the low and the high end of the peak, or no disks if the SSTable sizes do not matter. The forecast omits
     * the disks that have not changed, and the peak of a run stops at the capacity, so both limit the low end.
     */
    private List<Disk> reportedBounds(DiskForecast.Range range) {
        var atLeastInitial = Collections.max(List.of(initial, Disk.of(range.low())), Disk.BY_FULLNESS);
        var low = Collections.min(List.of(peak, atLeastInitial), Disk.BY_FULLNESS);
        var high = Disk.of(range.high());
        boolean isWide = Disk.BY_FULLNESS.compare(high, low) > 0;
        return isWide && Disk.BY_FULLNESS.compare(high, peak) >= 0 ? List.of(low, high) : List.of();
    }
}
