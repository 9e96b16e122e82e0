package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The SSTables on a size-only disk, with their snapshots, cleanups and compactions. It knows neither time nor actors, so
 * that a {@link DiskJournal} can repeat a node's history with other SSTables. Not thread-safe.
 */
final class SizedFiles {
    private final SizedRing ring;
    private final RunningRewrites rewrites = new RunningRewrites();
    private final Map<TableId, Integer> generations = new HashMap<>();
    private final Map<TableId, Long> compactedWrites = new HashMap<>();
    private final Map<TableId, WriteTimes> unexpired = new HashMap<>();

    /** The tables that have changed. As in Cassandra, a change triggers the search for compactions. */
    private final SortedSet<TableId> changed = new TreeSet<>();

    /** The plans of those tables. A plan is removed when it is out of date. */
    private final Map<TableId, CompactionPlan> plans = new HashMap<>();

    /** The rewrites that the running cleanup has not started. */
    private final Deque<Rewrite> cleanup = new ArrayDeque<>();

    private final SortedMap<String, Set<SizedSSTable.Id>> snapshots = new TreeMap<>();

    /** The sizes of the replaced SSTables that a snapshot or a stream keeps on the disk. */
    private final Map<SizedSSTable.Id, Long> obsolete = new LinkedHashMap<>();

    /**
     * The replaced SSTables to which a thread of the cleanup still refers, each with the input of that thread. It refers to all
     * overlapping SSTables until it ends ({@code CompactionController#refreshOverlaps}).
     */
    private final Map<SizedSSTable.Id, SizedSSTable.Id> overlaps = new LinkedHashMap<>();

    private Predicate<SizedSSTable.Id> isStreamed = sstable -> false;
    private SizedStore store;
    private boolean isCleaning;

    /** The bytes that were written, less those that were deleted. */
    private long used;

    SizedFiles(SizedRing ring, NodeId node, SizedStore initial) {
        this.ring = ring;
        this.store = initial;
        this.used = initial.bytes();
        for (var table : initial.tables().values()) {
            generations.put(table.id(), table.sstables().size());
            addInitialSnapshot(table, ring.layout(table.id()).filesOf(node));
        }
    }

    /** Copies the files, to look ahead. */
    SizedFiles(SizedFiles original) {
        this.ring = original.ring;
        this.store = original.store;
        this.isCleaning = original.isCleaning;
        this.used = original.used;
        rewrites.copyFrom(original.rewrites);
        generations.putAll(original.generations);
        unexpired.putAll(original.unexpired);
        changed.addAll(original.changed);
        cleanup.addAll(original.cleanup);
        snapshots.putAll(original.snapshots);
        obsolete.putAll(original.obsolete);
    }

    private void addInitialSnapshot(SizedTable table, InitialFiles files) {
        long linked = 0;
        for (var sstable : table.sstables()) {
            if (linked < files.snapshotLinks()) {
                snapshot(InitialFiles.SNAPSHOT).add(sstable.id());
                linked += sstable.bytes();
            }
        }
        if (files.snapshotSpace() > 0) {
            var older = new SizedSSTable.Id(table.id(), SizedTable.nameOf(0));
            snapshot(InitialFiles.SNAPSHOT).add(older);
            obsolete.put(older, files.snapshotSpace());
            used += files.snapshotSpace();
        }
    }

    SizedStore store() {
        return store;
    }

    RunningRewrites rewrites() {
        return rewrites;
    }

    boolean isRewriting() {
        return rewrites.threads() > 0;
    }

    boolean isCleaning() {
        return isCleaning;
    }

    long used() {
        return used;
    }

    /** Returns the space that the files of some tables take. */
    DiskUsage usage(Predicate<TableId> tables) {
        long copies = rewrites.copied(tables);
        long inSnapshots = 0;
        long data = 0;
        for (var table : store.tables().values()) {
            data += tables.test(table.id()) ? table.bytes() : 0;
        }
        for (var file : obsolete.entrySet()) {
            long bytes = tables.test(file.getKey().table()) ? file.getValue() : 0;
            if (isInSnapshot(file.getKey())) {
                inSnapshots += bytes;
            } else {
                copies += bytes;
            }
        }
        return new DiskUsage(data + inSnapshots, isCleaning ? copies : 0, isCleaning ? 0 : copies, 0, 0, inSnapshots);
    }

    /** Returns the CPU time of the running rewrites: see {@link TableShape#rewriteCost}. */
    double rewriteCost() {
        return rewrites.mean(table -> ring.layout(table).shape().rewriteCost());
    }

    /** Adds live SSTables. */
    void add(TableId table, List<SizedData> contents, Origin origin) {
        var sstables = new ArrayList<>(store.table(table).sstables());
        for (var data : contents) {
            if (data.bytes() > 0) {
                sstables.add(new SizedSSTable(
                        table, SizedTable.nameOf(generations.merge(table, 1, Integer::sum)), data, origin));
                used += data.bytes();
            }
        }
        store = store.with(new SizedTable(table, sstables));
        changed.add(table);
        plans.remove(table);
    }

    private void remove(TableId table, List<SizedSSTable> removed) {
        var names = new HashSet<String>();
        for (var sstable : removed) {
            names.add(sstable.name());
            obsolete.put(sstable.id(), sstable.bytes());
            deleteIfUnused(sstable.id());
        }
        var sstables = new ArrayList<>(store.table(table).sstables());
        sstables.removeIf(sstable -> names.remove(sstable.name()));
        Assertion.SSTABLES_ARE_REWRITTEN_ONCE.check(names.isEmpty(), "%s has lost inputs of a rewrite", table);
        store = store.with(new SizedTable(table, sstables));
        plans.remove(table);
    }

    /** Deletes an SSTable that is not live, unless a snapshot, a stream or a cleanup refers to it. */
    void deleteIfUnused(SizedSSTable.Id sstable) {
        if (obsolete.containsKey(sstable)
                && !overlaps.containsKey(sstable)
                && !isStreamed.test(sstable)
                && !isInSnapshot(sstable)) {
            used -= obsolete.remove(sstable);
        }
    }

    /** Sets the test for the SSTables that streams refer to. */
    void setStreamed(Predicate<SizedSSTable.Id> test) {
        isStreamed = test;
        List.copyOf(obsolete.keySet()).forEach(this::deleteIfUnused);
    }

    /** Adds background writes to the aggregate of the newest flushes. Returns whether that has completed an SSTable. */
    boolean write(TableId table, SizedData writes) {
        boolean hasNewSSTable = false;
        var aggregate = takeAggregate(table);
        var rest = writes;
        while (true) {
            var part = ring.layout(table).partOfAggregate(rest, aggregate, store.table(table));
            aggregate = aggregate.plus(part);
            if (part.equals(rest)) {
                break;
            }
            addFlushed(table, aggregate);
            hasNewSSTable = true;
            aggregate = SizedData.NONE;
            rest = rest.minus(part);
        }
        var sstables = new ArrayList<>(store.table(table).sstables());
        sstables.add(new SizedSSTable(table, "flushes", aggregate, Origin.GROWING));
        store = store.with(new SizedTable(table, sstables));
        used += aggregate.bytes();
        return hasNewSSTable;
    }

    private SizedData takeAggregate(TableId table) {
        var sstables = new ArrayList<>(store.table(table).sstables());
        for (int i = sstables.size() - 1; i >= 0; i--) {
            if (sstables.get(i).origin() == Origin.GROWING) {
                var aggregate = sstables.remove(i);
                store = store.with(new SizedTable(table, sstables));
                used -= aggregate.bytes();
                return aggregate.data();
            }
        }
        return SizedData.NONE;
    }

    private void addFlushed(TableId table, SizedData data) {
        if (!data.isEmpty()) {
            add(table, ring.layout(table).shards(data, store.table(table).bytes() + data.bytes()), Origin.FLUSHED);
        }
    }

    /** Ends the growth of the aggregates, so that they can be streamed, linked and rewritten. */
    void closeAggregates() {
        store.tables().keySet().forEach(table -> addFlushed(table, takeAggregate(table)));
    }

    WriteTimes unexpired(TableId table) {
        return unexpired.getOrDefault(table, WriteTimes.since(Long.MIN_VALUE));
    }

    /** Expires the writes before a time, and drops the idle SSTables that have no others. */
    void expire(TableId table, long time) {
        unexpired.put(table, WriteTimes.since(time));
        var busy = rewrites.files(table);
        if (!isCleaning) {
            remove(
                    table,
                    store.table(table).sstables().stream()
                            .filter(sstable -> sstable.data().newest() < time && !busy.contains(sstable.name()))
                            .toList());
        }
    }

    /** Removes and returns the part of each SSTable in some ranges. Stops the rewrites. */
    List<SizedData> take(TableId table, Coverage ranges) {
        abandonRewrites();
        var taken = new ArrayList<SizedData>();
        var rest = new ArrayList<SizedSSTable>();
        for (var sstable : store.table(table).sstables()) {
            var kept = sstable.data().outside(ranges);
            taken.add(sstable.data().within(ranges));
            rest.add(new SizedSSTable(table, sstable.name(), kept, sstable.origin()));
            used -= sstable.bytes() - kept.bytes();
        }
        rest.removeIf(sstable -> sstable.bytes() == 0);
        store = store.with(new SizedTable(table, rest));
        return taken;
    }

    private Set<SizedSSTable.Id> snapshot(String name) {
        return snapshots.computeIfAbsent(name, any -> new LinkedHashSet<>());
    }

    private boolean isInSnapshot(SizedSSTable.Id sstable) {
        for (var links : snapshots.values()) {
            if (links.contains(sstable)) {
                return true;
            }
        }
        return false;
    }

    Set<String> snapshotNames() {
        return snapshots.keySet();
    }

    void takeSnapshot(String name, List<TableId> tables) {
        closeAggregates();
        var links = snapshot(name);
        tables.forEach(table -> store.table(table).sstables().forEach(sstable -> links.add(sstable.id())));
    }

    void clearSnapshot(String name) {
        var links = snapshot(name);
        snapshots.remove(name);
        links.forEach(this::deleteIfUnused);
    }

    /** Stops the cleanup or the compactions, and deletes their copies. */
    void abandonRewrites() {
        used -= rewrites.copied();
        rewrites.clear();
        cleanup.clear();
        releaseOverlaps(input -> true);
        plans.clear();
        isCleaning = false;
    }

    /**
     * Begins a cleanup, which stops the compactions ({@code ColumnFamilyStore#markAllCompacting}). It lasts until
     * {@link #abandonRewrites}.
     *
     * @param owned the ranges to keep, by keyspace. Other keyspaces are unaffected.
     */
    void beginCleanup(Map<String, Coverage> owned) {
        abandonRewrites();
        closeAggregates();
        isCleaning = true;
        owned.forEach((keyspace, ranges) ->
                store.tablesOf(keyspace).forEach(table -> cleanup.addAll(Rewrite.ofCleanup(table, ranges))));
    }

    /** Returns the bytes that the cleanup has yet to start on, in some tables. */
    long bytesToClean(Predicate<TableId> tables) {
        return cleanup.stream()
                .filter(rewrite -> tables.test(rewrite.table()))
                .mapToLong(Rewrite::bytes)
                .sum();
    }

    /** Gives each idle thread an SSTable of the table that is being cleaned up, or else a compaction that fits. */
    void startRewrites(long free) {
        while (rewrites.hasIdleThread()) {
            var next = isCleaning ? nextOfCleanup() : nextCompaction(free);
            if (next.isEmpty()) {
                return;
            }
            rewrites.start(next.get());
            completeRewrites(); // an SSTable of which nothing is kept needs no copy
        }
    }

    private Optional<Rewrite> nextOfCleanup() {
        boolean mayStart = !cleanup.isEmpty()
                && (!isRewriting()
                        || !rewrites.files(cleanup.getFirst().table()).isEmpty());
        return mayStart ? Optional.of(cleanup.removeFirst()) : Optional.empty();
    }

    private Optional<Rewrite> nextCompaction(long free) {
        for (var table : changed) {
            long usable =
                    StorageSettings.spaceForCompactions(free, ring.layout(table).shape());
            var next = planOf(table).start(usable - rewrites.remaining());
            if (next.isPresent()) {
                return next;
            }
        }
        return Optional.empty();
    }

    private CompactionPlan planOf(TableId table) {
        return plans.computeIfAbsent(
                table, any -> new CompactionPlan(store.table(table), ring.layout(table), rewrites, unexpired(table)));
    }

    long compactedWrites(TableId table) {
        return compactedWrites.getOrDefault(table, 0L);
    }

    SizedDisk.Backlog backlog(TableId table) {
        return changed.contains(table) ? planOf(table).backlog() : SizedDisk.Backlog.NONE;
    }

    /** Adds at most {@link RunningRewrites#untilNextEnd} bytes to the running copies. */
    void copy(long bytes) {
        long before = rewrites.copied();
        rewrites.advance(bytes);
        used += rewrites.copied() - before;
    }

    /** Replaces the SSTables whose copies are complete. */
    void completeRewrites() {
        for (var rewrite : rewrites.takeComplete()) {
            used -= rewrite.bytes();
            if (!isCleaning) {
                rewrite.outputs()
                        .forEach(data -> compactedWrites.merge(
                                rewrite.table(),
                                data.during(WriteTimes.since(0)).bytes(),
                                Long::sum));
            }
            add(rewrite.table(), rewrite.outputs(), rewrite.origin());
            var input = rewrite.inputs().get(0).id();
            if (isCleaning && !ring.layout(input.table()).shape().compaction().isSharded()) {
                rewrites.files(input.table())
                        .forEach(name -> overlaps.put(input, new SizedSSTable.Id(input.table(), name)));
            }
            remove(rewrite.table(), rewrite.inputs());
            releaseOverlaps(input::equals);
        }
    }

    private void releaseOverlaps(Predicate<SizedSSTable.Id> hasEnded) {
        var referenced = List.copyOf(overlaps.keySet());
        overlaps.values().removeIf(hasEnded);
        referenced.forEach(this::deleteIfUnused);
    }

    /**
     * Runs the rewrites, and those that follow from them, without taking time. A cleanup ignores the space.
     *
     * @param space the bytes that all of these files may take
     * @param onPeak runs before each deletion
     */
    void finishRewrites(long space, Runnable onPeak) {
        startRewrites(space - used);
        while (isRewriting()) {
            step(rewrites.untilNextEnd(), space, onPeak);
        }
    }

    /** Copies some bytes, and starts the rewrites that are then due. Compactions that fill the disk are abandoned. */
    void step(long bytes, long space, Runnable onPeak) {
        boolean fits = isCleaning || bytes <= space - used;
        copy(fits ? bytes : Math.max(0, space - used));
        onPeak.run();
        if (fits) {
            completeRewrites();
        } else {
            abandonRewrites();
        }
        startRewrites(space - used);
    }
}
