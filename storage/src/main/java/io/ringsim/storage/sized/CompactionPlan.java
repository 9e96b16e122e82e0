package io.ringsim.storage.sized;

import io.ringsim.storage.sized.SizedSSTable.Origin;
import io.ringsim.storage.sized.SizedSSTable.Source;
import io.ringsim.storage.table.SizeTiered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the compactions that streamed SSTables cause in a size-only table. STCS merges buckets of similar size
 * ({@code SizeTieredCompactionStrategy#getBuckets}). The other strategies rewrite each streamed SSTable once, and
 * then drop the {@link Duplicates} among them.
 *
 * <p>The initial SSTables of a table join a bucket only if there are at most three. More of them stand for several
 * tiers, which need no compaction. A compacted SSTable is streamed as one file for each of its inputs.
 */
final class CompactionPlan {
    private static final SizeTiered TIERS = SizeTiered.defaults();

    private final SizedTable table;
    private final Compaction strategy;
    private final Set<Source> incoming;

    /** The SSTables that are not being compacted, in groups of which each needs a compaction. */
    private final List<List<SizedFile>> buckets = new ArrayList<>();

    private final List<SizedFile> running = new ArrayList<>();

    /** The compaction that drops the duplicates once all streamed SSTables are rewritten. It waits until it fits. */
    private Optional<Rewrite> deduplication;

    /**
     * Creates the plan.
     *
     * @param busy the names of the files that are being compacted
     * @param incoming the sources that may still deliver SSTables
     */
    CompactionPlan(SizedTable table, Compaction strategy, Set<String> busy, Set<Source> incoming) {
        this.incoming = incoming;
        this.table = table;
        this.strategy = strategy;
        var idle = new ArrayList<SizedFile>();
        for (var file : table.files()) {
            (busy.contains(file.name()) ? running : idle).add(file);
        }
        if (isTiered()) {
            // So many initial SSTables of equal size stand for several tiers, which need no compaction.
            if (idle.stream().filter(file -> file.origin() == Origin.INITIAL).count() >= TIERS.minThreshold()) {
                idle.removeIf(file -> file.origin() == Origin.INITIAL);
            }
            buckets.addAll(TIERS.buckets(idle, SizedFile::bytes));
        } else {
            idle.removeIf(file -> file.origin() != Origin.STREAMED);
            buckets.add(idle);
        }
        dropSmallBuckets();
        boolean isRewritten = !isTiered() && buckets.isEmpty() && running.isEmpty();
        deduplication = isRewritten ? dropDuplicates() : Optional.empty();
    }

    private void dropSmallBuckets() {
        buckets.removeIf(bucket -> bucket.size() < (isTiered() ? TIERS.minThreshold() : 1));
    }

    private boolean isTiered() {
        return strategy == Compaction.SIZE_TIERED;
    }

    /**
     * Returns the next compaction, if any, and counts it as running. It leaves out the largest SSTables of its bucket until the copy fits
     * ({@code CompactionTask#buildCompactionCandidatesForAvailableDiskSpace}).
     *
     * @param space the bytes that the copy may take
     */
    Optional<Rewrite> start(long space) {
        for (var bucket : buckets) {
            long bytesMax = strategy.compactionBytesMax(table.bytes());
            var inputs = new ArrayList<SizedSSTable>();
            long bytes = 0;
            int files = 0;
            for (var file : bucket) {
                boolean isFull = files == TIERS.maxThreshold() || (files > 0 && bytes + file.bytes() > bytesMax);
                if (isFull || bytes + file.bytes() > space) {
                    break;
                }
                inputs.addAll(file.parts());
                bytes += file.bytes();
                files++;
            }
            if (files >= (isTiered() ? 2 : 1)) {
                var started = bucket.subList(0, files);
                running.addAll(started);
                started.clear();
                dropSmallBuckets();
                var duplicates = new Duplicates(table, isTiered() ? inputs : List.of(), incoming);
                return Optional.of(rewrite(inputs, duplicates));
            }
        }
        var fitting = deduplication.filter(rewrite -> rewrite.bytes() <= space);
        if (fitting.isPresent()) {
            deduplication = Optional.empty();
        }
        return fitting;
    }

    private Optional<Rewrite> dropDuplicates() {
        var duplicates = new Duplicates(table, table.sstables(), incoming);
        var inputs = table.sstables().stream()
                .filter(sstable -> !duplicates.removeFrom(sstable).equals(sstable))
                .toList();
        return inputs.isEmpty() ? Optional.empty() : Optional.of(rewrite(inputs, duplicates));
    }

    private Rewrite rewrite(List<SizedSSTable> inputs, Duplicates duplicates) {
        var outputs = new SizedFile(inputs.stream().map(duplicates::removeFrom).toList());
        return new Rewrite(
                inputs,
                outputs.bytes(),
                isTiered(),
                input -> duplicates.removeFrom(input).compacted());
    }

    /** Returns the SSTables that are being compacted or wait for it. */
    SizedDisk.Backlog backlog() {
        var waiting = new ArrayList<>(running);
        buckets.forEach(waiting::addAll);
        long bytes = 0;
        double width = 0;
        for (var file : waiting) {
            bytes += file.bytes();
            if (file.origin() == Origin.STREAMED) {
                width += file.parts().get(0).coverage().width().doubleValue();
            }
        }
        return new SizedDisk.Backlog(
                bytes, width == 0 ? 0 : width / table.coverage().width().doubleValue());
    }
}
