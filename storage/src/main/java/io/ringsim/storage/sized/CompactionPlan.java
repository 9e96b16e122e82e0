package io.ringsim.storage.sized;

import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import io.ringsim.storage.table.SizeTiered;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Chooses the compactions of a size-only table. Not thread-safe.
 *
 * <ul>
 *   <li>STCS merges buckets of similar size ({@code SizeTieredCompactionStrategy#getBuckets}).
 *   <li>TWCS merges each window that has a new SSTable.
 *   <li>LCS rewrites up to 32 new SSTables together with level 1, and UCS four new SSTables. The compactions into
 *       higher levels need less space and are not modelled. This first compaction therefore also drops the data that
 *       older SSTables already have.
 * </ul>
 */
final class CompactionPlan {
    /**
     * LCS and UCS rewrite an SSTable once more than this fraction has expired: the default {@code tombstone_threshold}.
     */
    private static final double EXPIRED_MAX = 0.2;

    private final SizedTable table;
    private final TableLayout layout;
    private final Compaction strategy;
    private final SizeTiered tiers;
    private final RunningRewrites rewrites;
    private final WriteTimes unexpired;

    /** The names of the SSTables that were being compacted when the plan was made. */
    private final Set<String> busyNames;

    /**
     * The groups of SSTables that wait for a compaction. Each compaction takes its inputs from one group. Under STCS,
     * only the smallest SSTables are in groups: see {@link #addSmallestTiers}. Under TWCS, groups are added
     * on demand: see {@link #addNextWindow}.
     */
    private final List<List<SizedSSTable>> buckets = new ArrayList<>();

    /** The SSTables that are being compacted. */
    private final List<SizedSSTable> running;

    /** The SSTables of LCS and UCS that need no compaction. */
    private final List<SizedSSTable> settled = new ArrayList<>();

    /** The windows of TWCS that wait for a compaction and have no bucket yet, newest first. */
    private Iterator<SortedSet<SizedSSTable>> olderWindows = Collections.emptyIterator();

    /** The bytes that wait for a compaction under TWCS and are in no bucket. */
    private long unlistedBytes;

    /**
     * Creates a plan, which is valid until the table changes.
     *
     * @param windows supplies the windows of the table. Only TWCS calls it.
     */
    CompactionPlan(
            SizedTable table,
            TableLayout layout,
            RunningRewrites rewrites,
            WriteTimes unexpired,
            Supplier<TimeWindows> windows) {
        this.rewrites = rewrites;
        this.table = table;
        this.layout = layout;
        this.strategy = layout.shape().compaction();
        this.tiers = layout.shape().tiers();
        this.unexpired = unexpired;

        this.running = rewrites.inputs(table.id());
        this.busyNames = namesOf(running);
        switch (strategy) {
            case SIZE_TIERED -> addSmallestTiers();
            case TIME_WINDOW -> findIdleWindows(windows.get());
            case LEVELED, UNIFIED -> addShards(idleOf(table.sstables(), Integer.MAX_VALUE));
        }
    }

    private static Set<String> namesOf(List<SizedSSTable> sstables) {
        return sstables.stream().map(SizedSSTable::name).collect(Collectors.toSet());
    }

    private List<SizedSSTable> idleOf(List<SizedSSTable> sstables, int limit) {
        return sstables.stream()
                .filter(sstable -> !busyNames.contains(sstable.name()))
                .limit(limit)
                .toList();
    }

    /**
     * Buckets the smallest SSTables, until the buckets are sure to keep all threads busy. A larger SSTable never moves a
     * smaller one to another bucket, and each finished compaction leads to a new plan.
     */
    private void addSmallestTiers() {
        int needed = RunningRewrites.THREADS * (tiers.maxThreshold() + tiers.minThreshold());
        for (int count = needed; ; count *= 2) {
            var smallest = new ArrayList<>(tiers.buckets(idleOf(table.smallestFirst(), count), SizedSSTable::bytes));
            dropSmallBuckets(smallest);
            if (count >= table.sstables().size()
                    || smallest.stream().mapToInt(List::size).sum() >= needed) {
                buckets.addAll(smallest);
                return;
            }
        }
    }

    private void findIdleWindows(TimeWindows windows) {
        var busy =
                running.stream().map(sstable -> layout.windowOf(sstable.data())).collect(Collectors.toSet());
        olderWindows = windows.dueExcept(busy);
        unlistedBytes = windows.dueBytesExcept(busy);
    }

    /**
     * Adds a bucket for the next window, and returns whether there was one. The bucket has at most one SSTable more than
     * the threads can take, because each finished compaction leads to a new plan.
     */
    private boolean addNextWindow() {
        if (!olderWindows.hasNext()) {
            return false;
        }
        var smallest = olderWindows.next().stream()
                .limit((long) RunningRewrites.THREADS * tiers.maxThreshold() + 1)
                .toList();
        buckets.add(new ArrayList<>(smallest));
        unlistedBytes -= bytesOf(List.of(smallest));
        return true;
    }

    /** Puts the new and the partly expired SSTables into a single bucket, and all others into {@link #settled}. */
    private void addShards(List<SizedSSTable> idle) {
        var candidates = new ArrayList<SizedSSTable>();
        for (var sstable : idle) {
            if (sstable.origin() == Origin.GROWING) {
                continue;
            }
            boolean hasExpired = !layout.shape().ttl().isZero()
                    && sstable.data().during(unexpired).bytes() < (1 - EXPIRED_MAX) * sstable.bytes();
            if (isNew(sstable) || hasExpired) {
                candidates.add(sstable);
            } else {
                settled.add(sstable);
            }
        }
        if (!candidates.isEmpty()) {
            buckets.add(candidates);
        }
    }

    static boolean isNew(SizedSSTable sstable) {
        return sstable.origin() != Origin.COMPACTED;
    }

    /**
     * Returns the minimum number of SSTables for a compaction of a bucket, given its first. Under TWCS, one flushed
     * SSTable is enough, because it models all the flushes of its time window.
     */
    static int minInputs(Compaction strategy, SizedSSTable first) {
        boolean isFlushedWindow = strategy == Compaction.TIME_WINDOW && first.origin() == Origin.FLUSHED;
        return strategy.isSharded() || isFlushedWindow ? 1 : 2;
    }

    private void dropSmallBuckets(List<List<SizedSSTable>> groups) {
        int minSize = strategy == Compaction.SIZE_TIERED ? tiers.minThreshold() : 1;
        groups.removeIf(bucket -> bucket.size() < minSize);
    }

    /**
     * Chooses the next compaction, if any, and marks its inputs as being compacted. The largest SSTables of the bucket
     * are left out until the output fits on the disk ({@code
     * CompactionTask#buildCompactionCandidatesForAvailableDiskSpace}).
     *
     * @param space the disk space, in bytes, that the output may use
     */
    Optional<Rewrite> start(long space) {
        boolean isLevelOneBusy = strategy == Compaction.LEVELED && !running.isEmpty();
        if (isLevelOneBusy) {
            return Optional.empty();
        }
        int maxInputs = strategy == Compaction.UNIFIED ? tiers.minThreshold() : tiers.maxThreshold();
        for (int i = 0; i < buckets.size() || addNextWindow(); i++) {
            var bucket = buckets.get(i);
            var inputs = selectFitting(bucket, maxInputs, space);
            if (inputs.size() >= minInputs(strategy, bucket.getFirst())) {
                var rewrite = newRewrite(inputs, space);
                running.addAll(rewrite.inputs());
                bucket.subList(0, inputs.size()).clear();
                dropSmallBuckets(buckets);
                return Optional.of(rewrite);
            }
        }
        return Optional.empty();
    }

    /** Returns the longest prefix of the candidates that exceeds neither the number of files nor the space. */
    private static List<SizedSSTable> selectFitting(List<SizedSSTable> candidates, int maxInputs, long space) {
        var fitting = new ArrayList<SizedSSTable>();
        long bytes = 0;
        for (var sstable : candidates) {
            bytes += sstable.bytes();
            if (bytes > space || fitting.size() == maxInputs) {
                break;
            }
            fitting.add(sstable);
        }
        return fitting;
    }

    /**
     * Returns the rewrite that merges the selected SSTables and drops their expired data. Under LCS and UCS, the
     * rewrite also drops the data that other SSTables already have. Under LCS, it also copies the SSTables of level 1
     * that fit in the space.
     */
    private Rewrite newRewrite(List<SizedSSTable> selected, long space) {
        var data = SizedData.union(selected.stream().map(SizedSSTable::data).toList())
                .during(unexpired);
        if (strategy.isSharded()) {
            for (var sstable : settled) {
                data = data.minus(sstable.data());
            }
            for (var output : rewrites.outputs(table.id())) {
                data = data.minus(output);
            }
        }

        var inputs = new ArrayList<>(selected);
        var outputs = new ArrayList<>(layout.shards(data, table.bytes()));
        if (strategy == Compaction.LEVELED) {
            // The oldest SSTables stand for level 1, so that all of them are replaced in time.
            long bytesMax = 2 * layout.shardBytes(table.bytes());
            var levelOne = settled.stream()
                    .filter(sstable -> sstable.bytes() <= bytesMax)
                    .limit(Compaction.LEVEL_FAN_OUT)
                    .toList();
            for (var sstable : selectFitting(levelOne, levelOne.size(), space - data.bytes())) {
                inputs.add(sstable);
                outputs.add(sstable.data());
            }
        }
        return new Rewrite(inputs, outputs, Origin.COMPACTED);
    }

    /**
     * Returns the bytes of the SSTables that are being compacted or wait for a compaction now. Under STCS, that takes a
     * search for all buckets, which is put off until the result is needed.
     */
    LongSupplier backlog() {
        if (strategy != Compaction.SIZE_TIERED || !hasWaitingSSTables()) {
            long bytes = bytesOf(List.of(running)) + bytesOf(buckets) + unlistedBytes;
            return () -> bytes;
        }
        var compacting = List.copyOf(running);
        return () -> table.bytesOfSmallest(table.smallestFirst().size()) - bytesInSmallTiers(compacting);
    }

    /** Returns the bytes of the SSTables whose buckets are too small for a compaction, apart from the running ones. */
    private long bytesInSmallTiers(List<SizedSSTable> compacting) {
        var idle = table;
        for (var sstable : compacting) {
            idle = busyNames.contains(sstable.name()) ? idle.without(sstable) : idle;
        }
        var names = namesOf(compacting);
        return bytesOf(tiers.searchBuckets(idle.smallestFirst(), SizedSSTable::bytes, idle::bytesOfSmallest).stream()
                .map(bucket -> bucket.stream()
                        .filter(sstable -> !names.contains(sstable.name()))
                        .limit(tiers.minThreshold())
                        .toList())
                .filter(waiting -> waiting.size() < tiers.minThreshold())
                .toList());
    }

    private static long bytesOf(List<List<SizedSSTable>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .mapToLong(SizedSSTable::bytes)
                .sum();
    }

    boolean hasWaitingSSTables() {
        return !buckets.isEmpty() || olderWindows.hasNext();
    }
}
