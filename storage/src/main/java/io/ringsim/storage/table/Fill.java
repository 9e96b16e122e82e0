package io.ringsim.storage.table;

import static io.ringsim.storage.table.IncompleteRanges.intersection;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Row;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Recovery;
import io.ringsim.storage.sstable.PartitionScanner;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableSection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A table's part in the repair that fills its {@link IncompleteRanges}: see {@link Recovery}. The steps run on the flush
 * queue, so no flush or stream adds an SSTable during one.
 */
public final class Fill {
    private final TableStore store;
    private final SSTables sstables;

    Fill(TableStore store, SSTables sstables) {
        this.store = store;
        this.sstables = sstables;
    }

    /** Durably records that the table lacks data in the ranges. Does nothing if the table is dropped. */
    public void markIncomplete(List<TokenRange> ranges) throws IOException {
        store.markIncomplete(Loss.Cause.OTHER, ranges);
    }

    /** Returns what a repair of the ranges must know of the table. Does not use the disk. */
    public Recovery.TableState state(List<TokenRange> ranges) {
        var incomplete = store.incomplete();
        return new Recovery.TableState(
                store.table().id(),
                incomplete.lossId(),
                incomplete.within(ranges),
                store.purgeBounds().repairedIn(ranges),
                store.purgeBounds().needsNoRepair());
    }

    /** Runs the step, and returns 0. Skips the ranges that a concurrent repair has begun, whose old data may have arrived by now. */
    public long begin(Recovery.BeginFill step) throws IOException {
        store.availability().check();
        var incomplete = requireSameLoss(store.incomplete(), step.lossId());
        var ranges = incomplete.within(step.ranges());
        var setAside = intersection(ranges, step.setAside());
        // The repair is forced, and no complete replica has the data that an earlier attempt has set aside.
        var lastCopy = intersection(TokenRange.difference(ranges, setAside), incomplete.setAside());
        if (!lastCopy.isEmpty()) {
            store.tracker().restore(lastCopy);
        }
        var repaired = step.repaired().stream().map(Recovery.Repaired::range).toList();
        var outdated = TokenRange.difference(
                intersection(setAside, repaired), store.availability().admitted(incomplete));
        if (!outdated.isEmpty()) {
            store.availability().runGuarded(() -> setAsideOldData(outdated, step.repaired()));
        }
        store.clearRowCache();
        store.availability().admit(incomplete, ranges);
        return 0;
    }

    private IncompleteRanges requireSameLoss(IncompleteRanges current, long lossId) throws IOException {
        if (current.lossId() != lossId) {
            throw store.availability().incompleteFailure(current.ranges());
        }
        return current;
    }

    /** Turns all data of the ranges into an old copy, and in the same manifest adds an SSTable with its recent writes. */
    private boolean setAsideOldData(List<TokenRange> ranges, List<Recovery.Repaired> repaired) throws IOException {
        try (var snapshot = Snapshot.of(store)) {
            var scanners = new ArrayList<PartitionScanner>();
            long expectedPartitions = 0;
            for (var sstable : snapshot.sstables()) {
                var part = Selection.Part.of(sstable, ranges);
                if (part.isPresent()) {
                    scanners.add(sstable.scan(sstable.liveParts(ranges)));
                    expectedPartitions += part.get().sections().stream()
                            .mapToLong(SSTableSection::partitions)
                            .sum();
                }
            }
            try (var writer = store.newSSTable(expectedPartitions)) {
                var later = laterWrites(snapshot.sstables(), ranges, repaired);
                var nextLater = later.hasNext() ? later.next() : null;
                for (var partitions = new MergedPartitions(store.table(), scanners); partitions.hasNext(); ) {
                    var partition = recentWrites(partitions.next(), repaired);
                    if (nextLater != null && nextLater.key().equals(partition.key())) {
                        writer.append(UnfilteredRows.merge(List.of(partition, nextLater), store.table()));
                        nextLater = later.hasNext() ? later.next() : null;
                    } else {
                        writer.append(partition);
                    }
                }
                // The copy counts as later than these repairs, so that a repeated fill keeps all of it.
                long lastEnd = repaired.stream()
                        .mapToLong(Recovery.Repaired::endSeconds)
                        .max()
                        .orElseThrow();
                var recent = writer.partitions() == 0
                        ? List.<SSTableReader>of()
                        : List.of(writer.finish(SSTableOrigin.rewritten(/* level= */ 0, lastEnd)));
                store.publish(List.of(), recent, () -> store.tracker().setAsideExcept(ranges, recent));
            }
        }
        Probe.OLD_DATA_SET_ASIDE.reach();
        return true;
    }

    /** Returns the partitions in the ranges of the SSTables whose writes were all created after the latest repair there. */
    private MergedPartitions laterWrites(
            List<SSTableReader> candidates, List<TokenRange> ranges, List<Recovery.Repaired> repaired)
            throws IOException {
        var scanners = new ArrayList<PartitionScanner>();
        for (var sstable : candidates) {
            var repairedSince = repaired.stream()
                    .filter(repair ->
                            repair.endSeconds() > sstable.stats().origin().oldestWriteSeconds())
                    .map(Recovery.Repaired::range)
                    .toList();
            var parts = sstable.liveParts(TokenRange.difference(ranges, repairedSince));
            if (!parts.isEmpty()) {
                scanners.add(sstable.scan(parts));
            }
        }
        return new MergedPartitions(store.table(), scanners);
    }

    /** Returns a partition without the writes that, by their timestamps, its latest repair has brought to all replicas. */
    private UnfilteredRows recentWrites(UnfilteredRows partition, List<Recovery.Repaired> repaired) {
        var key = partition.key();
        long bound = repaired.stream()
                .filter(repair -> repair.range().contains(key.token()))
                .mapToLong(Recovery.Repaired::beforeSeconds)
                .max()
                .orElseThrow();
        var allOld = new Deletion(TimeUnit.SECONDS.toMicros(bound) - 1, bound);
        var filter = new UnfilteredRows(
                key, allOld, Row.empty(Bytes.EMPTY), /* reversed= */ false, Collections.emptyIterator());
        return UnfilteredRows.merge(List.of(partition, filter), store.table()).withDeletion(partition.deletion());
    }

    /** Runs the step, and returns 0. */
    public long end(Recovery.EndFill step) throws IOException {
        store.availability().check();
        boolean hasSetAside = !store.incomplete().setAside().isEmpty();
        synchronized (store.tracker()) { // excludes a salvage
            store.availability().checkAdmitted(requireSameLoss(store.incomplete(), step.lossId()), step.ranges());
            store.changeIncomplete(old -> old.without(step.ranges()));
        }
        Probe.RANGES_FILLED.reach();
        if (store.incomplete().within(step.owned()).isEmpty()) {
            sstables.unlisted().deleteLinkedAside();
        }
        if (hasSetAside) {
            store.compactOldCopies();
        }
        return 0;
    }

    /** Forgets the losses of ranges whose data a cleanup has removed, and deletes the corrupt files if no loss remains. Returns true. */
    boolean afterCleanup(List<TokenRange> owned) throws IOException {
        var removed = TokenRange.difference(store.wholeRing(), owned);
        if (!store.incomplete().within(removed).isEmpty()) {
            store.changeIncomplete(old -> old.without(removed));
        }
        if (store.incomplete().ranges().isEmpty()) {
            sstables.unlisted().deleteLinkedAside();
        }
        return true;
    }
}
