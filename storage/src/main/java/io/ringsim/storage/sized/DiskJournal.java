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
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The history of the changes to one disk's tables whose {@link TableLayout} is uncertain. The journal replays this
 * history under variants of the layout, to find the disk usage that the variant would have caused. Replays run only
 * when {@link #levels} is called. Not thread-safe.
 */
final class DiskJournal {
    private static final int MEBIBYTE = 1 << 20;

    /** A time after the end of all compactions, small enough to calculate with. */
    private static final long FAR_FUTURE_NANOS = Long.MAX_VALUE / 2;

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
        private int appliedEntries;
        private List<Level> projection = List.of();

        private Replay(int variant, SizedFiles files, List<Level> levels, Entry latest) {
            this.variant = variant;
            this.files = files;
            this.levels = levels;
            this.latest = latest;
            this.nanos = latest.nanos;
        }

        /** Applies the new entries, and returns the {@linkplain #projectLevels projected levels}. */
        private List<Level> catchUp() {
            if (appliedEntries < entries.size()) {
                entries.subList(appliedEntries, entries.size()).forEach(this::apply);
                appliedEntries = entries.size();
                projection = projectLevels();
            }
            return projection;
        }

        private void apply(Entry entry) {
            compactUntil(entry.nanos);
            nanos = entry.nanos;
            latest = entry;
            entry.writes.forEach(files::write);
            entry.change.apply(this);
            recordLevel();
        }

        /** Runs the due compactions until the given time in nanoseconds. Does nothing while a cleanup is running. */
        private void compactUntil(long end) {
            if (files.isCleaning()) {
                return;
            }
            long space = capacity - latest.others.bytes();
            files.startRewrites(space - files.usedBytes());
            while (files.isRewriting() && nanos < end) {
                long bytes = files.rewrites().bytesUntilNextCompletion();
                long neededNanos = 1 + nanosFor(bytes);
                long spentNanos = Math.min(neededNanos, end - nanos);
                nanos += spentNanos;
                long copiedBytes =
                        spentNanos == neededNanos ? bytes : (long) ((double) bytes * spentNanos / neededNanos);
                files.step(copiedBytes, space, this::recordLevel);
                recordLevel();
            }
        }

        /** Returns the time to rewrite some bytes, which the slowest of the CPU, the throttle and the disk determines. */
        private long nanosFor(long bytes) {
            double cpuNanos = files.rewriteCost() * TableShape.USUAL_REWRITE.toNanos() * bytes / MEBIBYTE;
            long cpuNanosPerThread = (long) (cpuNanos / files.rewrites().threads());
            long throttleNanos = DiskQueue.nanosFor(bytes, latest.settings.cleanupBytesPerSecond());
            long diskNanos = latest.settings.copyNanos(bytes);
            return Math.max(Math.max(throttleNanos, diskNanos), cpuNanosPerThread);
        }

        /**
         * Runs a whole cleanup in zero time. Called when the simulated cleanup ends, because the other data on the disk
         * is largest then.
         *
         * @param isCompleted false if the simulated cleanup filled the disk. The replay then records the space that the
         *     cleanup would have needed, but keeps its files unchanged.
         */
        void finishCleanup(boolean isCompleted) {
            var replay = isCompleted ? this : new Replay(variant, new SizedFiles(files), levels, latest);
            replay.files.finishRewrites(capacity, replay::recordLevel);
            files.abandonRewrites();
        }

        /** Records the current use. The copies of compactions count only as far as they fit beside the other data. */
        private void recordLevel() {
            var usage = files.usage(any -> true).plus(latest.others);
            levels.add(new Level(node, capacity, nanos, usage.limitCompactionTo(capacity)));
        }

        /** Returns the levels so far, followed by those of the remaining compactions. */
        private List<Level> projectLevels() {
            var future = new Replay(variant, new SizedFiles(files), new ArrayList<>(levels), latest);
            future.compactUntil(FAR_FUTURE_NANOS);
            return future.levels;
        }
    }

    private final SizedRing ring;
    private final NodeId node;
    private final SizedStore initial;
    private final long capacity;

    private final List<Entry> entries = new ArrayList<>();

    /** The replay of each variant that has been read. */
    private final Map<Integer, Replay> replays = new TreeMap<>();

    /** The background writes since the last entry. */
    private SortedMap<TableId, SizedData> writes = new TreeMap<>();

    /** The total size of the data that was written, streamed or cleaned up. While it is 0, no rewrite can have run. */
    private long changedBytes;

    private long highestDataBytes;

    /** The bound for the copies of the tables with assumed SSTable sizes, from each time in nanoseconds on. */
    private final NavigableMap<Long, DiskUsage> assumedCopies = new TreeMap<>();

    private long highestAssumedBytes;

    /** The time at which the disk was retired. */
    private long endNanos = Long.MAX_VALUE;

    DiskJournal(SizedRing ring, NodeId node, SizedStore initial, long capacity) {
        this.ring = ring;
        this.node = node;
        this.initial = initial;
        this.capacity = capacity;
    }

    /** Records background writes, which become part of the next entry. */
    void write(TableId table, SizedData data) {
        writes.merge(table, data, SizedData::plus);
        addChanged(data.bytes());
    }

    /** Counts bytes that were added or cleaned up, and so can cause rewrites. */
    void addChanged(long bytes) {
        changedBytes += bytes;
        ring.forecast().onJournalChanged();
    }

    void add(long nanos, Change change, DiskUsage others, long dataBytes, StorageSettings settings) {
        entries.add(new Entry(nanos, writes, change, others, settings));
        ring.forecast().onJournalChanged();
        writes = new TreeMap<>();
        highestDataBytes = Math.max(highestDataBytes, dataBytes);
    }

    void setAssumedCopies(long nanos, DiskUsage bound) {
        assumedCopies.put(nanos, bound);
        highestAssumedBytes = Math.max(highestAssumedBytes, bound.bytes());
    }

    /** Returns a replayed level, plus the largest copies that the tables with assumed SSTable sizes can have then. */
    Level withAssumedCopies(Level level) {
        var copies = Objects.requireNonNull(assumedCopies.floorEntry(level.nanos()));
        return new Level(
                node,
                capacity,
                level.nanos(),
                level.usage().plus(copies.getValue()).limitCompactionTo(capacity));
    }

    NodeId node() {
        return node;
    }

    boolean isReplayed() {
        return !replays.isEmpty();
    }

    void retire(long nanos) {
        endNanos = Math.min(endNanos, nanos);
    }

    /** Returns whether the SSTable sizes can matter, and the disk is still in use at a time. */
    boolean isRelevantAt(long nanos) {
        return (changedBytes > 0 || highestAssumedBytes > 0) && nanos <= endNanos;
    }

    /**
     * Returns a rough estimate of the peak, which is used to choose the disks to replay. The estimate assumes that the
     * changed data completes a size tier, so that a compaction copies several times as many bytes.
     */
    Level estimate() {
        long copyBytes = SizeTiered.defaults().minThreshold() * changedBytes + highestAssumedBytes;
        long compactionBytes = Math.min(highestDataBytes, copyBytes);
        return new Level(
                node, capacity, /* nanos= */ 0, new DiskUsage(highestDataBytes, /* cleanup= */ 0, compactionBytes));
    }

    /** Returns the use of the disk under a variant, in time order, until no compaction is left. */
    List<Level> levels(int variant) {
        return replays.computeIfAbsent(
                        variant,
                        any -> new Replay(variant, initialFiles(variant), new ArrayList<>(), entries.getFirst()))
                .catchUp();
    }

    private SizedFiles initialFiles(int variant) {
        var store = SizedStore.EMPTY;
        for (var table : initial.tables()) {
            TableId id = table.id();
            if (ring.isUncertain(id)) {
                List<SizedData> contents = ring.layout(id).divide(table.dataDuring(WriteTimes.PAST), node, variant);
                store = store.withTable(SizedTable.of(id, contents));
            }
        }
        return new SizedFiles(ring, node, store);
    }

    /**
     * Counts streamed SSTables as changed bytes, and returns the change that adds them to a replay. The change splits
     * the data that predates the simulation into the SSTables that the sender would have had under the replay's
     * variant.
     */
    Change recordArrival(TableId table, NodeId sender, List<SizedData> sstables) {
        var initialData = SizedData.union(
                sstables.stream().map(data -> data.during(WriteTimes.PAST)).toList());
        var laterWrites =
                sstables.stream().map(data -> data.during(WriteTimes.since(0))).toList();
        sstables.forEach(data -> addChanged(data.bytes()));
        return replay -> {
            var contents = new ArrayList<>(ring.layout(table).divide(initialData, sender, replay.variant));
            contents.addAll(laterWrites);
            replay.files.add(table, contents, SizedSSTable.Origin.STREAMED);
        };
    }
}
