package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.DiskForecast.Level;
import io.ringsim.storage.table.SizeTiered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The changes of one disk's tables with an uncertain layout, and the use of the disk that they would have caused under
 * each variant of that layout. The variants are computed only when they are read. Not thread-safe.
 */
final class DiskJournal {
    /** A change of the files under one variant. */
    interface Change {
        Change NONE = replay -> {};

        void apply(Replay replay);
    }

    /**
     * A change, and the state of the disk after it.
     *
     * @param writes the background writes since the previous entry
     * @param others the space that does not depend on the variant
     */
    private record Entry(
            long nanos, Map<TableId, SizedData> writes, Change change, DiskUsage others, StorageSettings settings) {}

    /** The history of the disk under one variant. */
    final class Replay {
        final int variant;
        final SizedFiles files;
        private final List<Level> levels;
        private Entry latest;
        private long nanos;

        private Replay(int variant, SizedFiles files, List<Level> levels, Entry latest) {
            this.variant = variant;
            this.files = files;
            this.levels = levels;
            this.latest = latest;
            this.nanos = latest.nanos;
        }

        private void apply(Entry entry) {
            compactUntil(entry.nanos);
            nanos = entry.nanos;
            latest = entry;
            entry.writes.forEach(files::write);
            entry.change.apply(this);
            note();
        }

        private void compactUntil(long end) {
            if (files.isCleaning()) {
                return;
            }
            long space = capacity - latest.others.bytes();
            files.startRewrites(space - files.used());
            while (files.isRewriting() && nanos < end) {
                long bytes = files.rewrites().untilNextEnd();
                long needed = 1 + nanosFor(bytes);
                long spent = Math.min(needed, end - nanos);
                nanos += spent;
                files.step(spent == needed ? bytes : (long) ((double) bytes * spent / needed), space, this::note);
                note();
            }
        }

        private long nanosFor(long bytes) {
            double cpu = files.rewriteCost() * TableShape.USUAL_REWRITE.toNanos() * bytes / (1 << 20);
            long throttle = DiskQueue.nanosFor(bytes, latest.settings.cleanupBytesPerSecond());
            return Math.max(Math.max(throttle, latest.settings.copyNanos(bytes)), (long)
                    (cpu / files.rewrites().threads()));
        }

        /**
         * Runs the whole cleanup at its end, when the other data is largest.
         *
         * @param isCompleted false if only the space that the cleanup would need counts
         */
        void finishCleanup(boolean isCompleted) {
            var replay = isCompleted ? this : new Replay(variant, new SizedFiles(files), levels, latest);
            replay.files.finishRewrites(capacity, replay::note);
            files.abandonRewrites();
        }

        /** A compaction gives way to data that has grown beside it. */
        private void note() {
            var usage = files.usage(table -> true).plus(latest.others);
            levels.add(new Level(node, capacity, nanos, usage.within(capacity)));
        }

        /** Returns the levels so far, followed by those of the remaining compactions. */
        private List<Level> projection() {
            var future = new Replay(variant, new SizedFiles(files), new ArrayList<>(levels), latest);
            future.compactUntil(Long.MAX_VALUE / 2);
            return future.levels;
        }
    }

    private final SizedRing ring;
    private final NodeId node;
    private final SizedStore initial;
    private final long capacity;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Replay> replays = new ArrayList<>();
    private SortedMap<TableId, SizedData> writes = new TreeMap<>();
    private List<List<Level>> projections = List.of();
    private long changedBytes;
    private long highestData;
    private long endNanos = Long.MAX_VALUE;

    DiskJournal(SizedRing ring, NodeId node, SizedStore initial, long capacity) {
        this.ring = ring;
        this.node = node;
        this.initial = initial;
        this.capacity = capacity;
    }

    /** Notes background writes, which become part of the next entry. */
    void write(TableId table, SizedData data) {
        writes.merge(table, data, SizedData::plus);
        addChanged(data.bytes());
    }

    /** Counts bytes that were added or cleaned up, and so can cause rewrites. */
    void addChanged(long bytes) {
        changedBytes += bytes;
        ring.forecast().onJournalChanged();
    }

    void add(long nanos, Change change, DiskUsage others, long data, StorageSettings settings) {
        entries.add(new Entry(nanos, writes, change, others, settings));
        ring.forecast().onJournalChanged();
        writes = new TreeMap<>();
        highestData = Math.max(highestData, data);
    }

    NodeId node() {
        return node;
    }

    boolean isReplayed() {
        return !replays.isEmpty();
    }

    void end(long nanos) {
        endNanos = Math.min(endNanos, nanos);
    }

    /** Returns whether the variants can differ, and the disk is still in use at a time. */
    boolean mattersAt(long nanos) {
        return changedBytes > 0 && nanos <= endNanos;
    }

    /** Returns a rough estimate of the peak, to choose the disks that are worth a replay. New data can complete a tier. */
    Level estimate() {
        long copies = Math.min(highestData, SizeTiered.defaults().minThreshold() * changedBytes);
        return new Level(node, capacity, 0, new DiskUsage(highestData, 0, copies));
    }

    /** Returns the use of the disk under a variant, in time order, until no compaction is left. */
    List<Level> levels(int variant) {
        if (!entries.isEmpty()) {
            while (replays.size() < TableLayout.VARIANTS) {
                replays.add(
                        new Replay(replays.size(), initialFiles(replays.size()), new ArrayList<>(), entries.get(0)));
            }
            replays.forEach(replay -> entries.forEach(replay::apply));
            entries.clear();
            projections = replays.stream().map(Replay::projection).toList();
        }
        return projections.get(variant);
    }

    private SizedFiles initialFiles(int variant) {
        var tables = new TreeMap<TableId, SizedTable>();
        initial.tables().forEach((id, table) -> {
            if (ring.isUncertain(id)) {
                tables.put(
                        id,
                        SizedTable.of(id, ring.layout(id).divide(table.dataDuring(WriteTimes.PAST), node, variant)));
            }
        });
        return new SizedFiles(ring, node, new SizedStore(tables));
    }

    /** Returns the arrival of streamed SSTables, in which the initial data is divided as the sender's variant has it. */
    Change arrival(TableId table, NodeId sender, List<SizedData> sstables) {
        var past = SizedData.union(
                sstables.stream().map(data -> data.during(WriteTimes.PAST)).toList());
        var newer =
                sstables.stream().map(data -> data.during(WriteTimes.since(0))).toList();
        sstables.forEach(data -> addChanged(data.bytes()));
        return replay -> {
            var contents = new ArrayList<>(ring.layout(table).divide(past, sender, replay.variant));
            contents.addAll(newer);
            replay.files.add(table, contents, SizedSSTable.Origin.STREAMED);
        };
    }
}
