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
import java.util.Comparator;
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
 * The SSTables on a size-only disk, with their snapshots, cleanups and compactions. This class uses no clock and no
 * actors, so that a {@link DiskJournal} can replay a node's history with different initial SSTables. Not thread-safe.
 *
 * <p>Individual flushes are not modelled. Instead, new writes accumulate in one growing SSTable per table, the
 * <i>aggregate</i>, which stands for the recent flushes and their small compactions. A <i>copy</i> is the unfinished
 * output of a {@link Rewrite}.
 */
final class SizedFiles {
    private final SizedRing ring;
    private final RunningRewrites rewrites = new RunningRewrites();
    private final Map<TableId, Integer> generations = new HashMap<>();
    private final Map<TableId, Long> compactedWrites = new HashMap<>();
    private final Map<TableId, WriteTimes> unexpiredTimes = new HashMap<>();

    /** The tables that have changed. As in Cassandra, a change triggers the search for compactions. */
    private final SortedSet<TableId> changedTables = new TreeSet<>();

    /** The cached compaction plans of the changed tables. A plan is removed when it is out of date. */
    private final Map<TableId, CompactionPlan> plans = new HashMap<>();

    /** The rewrites that the running cleanup has not started. */
    private final Deque<Rewrite> pendingCleanup = new ArrayDeque<>();

    private final SortedMap<String, Set<SizedSSTable.Id>> snapshots = new TreeMap<>();

    /** The sizes of the replaced SSTables that a snapshot or a stream keeps on the disk. */
    private final Map<SizedSSTable.Id, Long> obsolete = new LinkedHashMap<>();

    /**
     * Maps each replaced SSTable that another cleanup thread still references to the SSTable that this thread is
     * rewriting. In Cassandra, a cleanup thread references all SSTables that overlap its input until the thread
     * finishes ({@code CompactionController#refreshOverlaps}).
     */
    private final Map<SizedSSTable.Id, SizedSSTable.Id> overlapHolders = new LinkedHashMap<>();

    private Predicate<SizedSSTable.Id> isStreamed = sstable -> false;
    private SizedStore store;
    private boolean isCleaning;

    /** The total size of the live SSTables, the obsolete SSTables and the unfinished copies. */
    private long usedBytes;

    SizedFiles(SizedRing ring, NodeId node, SizedStore initial) {
        this.ring = ring;
        this.store = initial;
        this.usedBytes = initial.bytes();
        for (var table : initial.tables().values()) {
            generations.put(table.id(), table.sstables().size());
            addInitialSnapshot(table, ring.layout(table.id()).filesOf(node));
        }
    }

    /** Creates a copy on which future rewrites can run without affecting the original. */
    SizedFiles(SizedFiles original) {
        this.ring = original.ring;
        this.store = original.store;
        this.isCleaning = original.isCleaning;
        this.usedBytes = original.usedBytes;
        rewrites.copyFrom(original.rewrites);
        generations.putAll(original.generations);
        unexpiredTimes.putAll(original.unexpiredTimes);
        changedTables.addAll(original.changedTables);
        pendingCleanup.addAll(original.pendingCleanup);
        snapshots.putAll(original.snapshots);
        obsolete.putAll(original.obsolete);
    }

    /**
     * Links the table's oldest SSTables into the initial snapshot. The files that exist only in snapshots are modelled
     * as one obsolete SSTable of generation 0, which no live SSTable has.
     */
    private void addInitialSnapshot(SizedTable table, InitialFiles files) {
        long linkedBytes = 0;
        for (var sstable : table.sstables()) {
            if (linkedBytes < files.snapshotLinks()) {
                getOrCreateSnapshot(InitialFiles.SNAPSHOT).add(sstable.id());
                linkedBytes += sstable.bytes();
            }
        }
        if (files.snapshotSpace() > 0) {
            var snapshotOnlyFile = new SizedSSTable.Id(table.id(), SizedTable.nameOf(0));
            getOrCreateSnapshot(InitialFiles.SNAPSHOT).add(snapshotOnlyFile);
            obsolete.put(snapshotOnlyFile, files.snapshotSpace());
            usedBytes += files.snapshotSpace();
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

    long usedBytes() {
        return usedBytes;
    }

    /** Returns the space that the files of some tables take. */
    DiskUsage usage(Predicate<TableId> tables) {
        long copyBytes = rewrites.copiedBytes(tables);
        long snapshotBytes = 0;
        long data = 0;
        for (var table : store.tables().values()) {
            data += tables.test(table.id()) ? table.bytes() : 0;
        }
        for (var file : obsolete.entrySet()) {
            long bytes = tables.test(file.getKey().table()) ? file.getValue() : 0;
            if (isInSnapshot(file.getKey())) {
                snapshotBytes += bytes;
            } else {
                copyBytes += bytes;
            }
        }
        return new DiskUsage(
                data + snapshotBytes,
                isCleaning ? copyBytes : 0,
                isCleaning ? 0 : copyBytes,
                /* incoming= */ 0,
                /* hints= */ 0,
                snapshotBytes);
    }

    /**
     * Returns an upper bound for the copies of the tables whose SSTable sizes are assumed. A cleanup rewrites one table
     * at a time. Otherwise, each thread may be compacting any table that has changed.
     */
    DiskUsage largestAssumedCopies() {
        var sizes = new ArrayList<Long>();
        for (var table : store.tables().values()) {
            if (ring.hasAssumedSizes(table.id()) && (isCleaning || changedTables.contains(table.id()))) {
                long bytes = isCleaning ? bytesToClean(table.id()::equals) : table.bytes();
                sizes.add(ring.layout(table.id()).largestCopy(bytes, table.bytes(), isCleaning));
            }
        }
        long copyBytes = sizes.stream()
                .sorted(Comparator.reverseOrder())
                .limit(isCleaning ? 1 : RunningRewrites.THREADS)
                .reduce(0L, Long::sum);
        return new DiskUsage(/* data= */ 0, isCleaning ? copyBytes : 0, isCleaning ? 0 : copyBytes);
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
                int generation = generations.merge(table, 1, Integer::sum);
                sstables.add(new SizedSSTable(table, SizedTable.nameOf(generation), data, origin));
                usedBytes += data.bytes();
            }
        }
        store = store.withTable(new SizedTable(table, sstables));
        changedTables.add(table);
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
        store = store.withTable(new SizedTable(table, sstables));
        plans.remove(table);
    }

    /** Deletes an SSTable that is not live, unless a snapshot, a stream or a cleanup refers to it. */
    void deleteIfUnused(SizedSSTable.Id sstable) {
        if (obsolete.containsKey(sstable) && !isReferenced(sstable)) {
            usedBytes -= obsolete.remove(sstable);
        }
    }

    private boolean isReferenced(SizedSSTable.Id sstable) {
        return overlapHolders.containsKey(sstable) || isStreamed.test(sstable) || isInSnapshot(sstable);
    }

    /** Sets the test for the SSTables that streams refer to, and deletes the replaced SSTables that become unused. */
    void setStreamed(Predicate<SizedSSTable.Id> isStreamed) {
        this.isStreamed = isStreamed;
        List.copyOf(obsolete.keySet()).forEach(this::deleteIfUnused);
    }

    /**
     * Adds background writes to the table's aggregate. Each time the aggregate is full, it becomes a flushed SSTable
     * and a new aggregate starts.
     *
     * @return whether an aggregate has become a flushed SSTable
     */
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
        store = store.withTable(new SizedTable(table, sstables));
        usedBytes += aggregate.bytes();
        return hasNewSSTable;
    }

    /** Removes a table's growing SSTable, if any, and returns its data. */
    private SizedData takeAggregate(TableId table) {
        var sstables = new ArrayList<>(store.table(table).sstables());
        for (int i = sstables.size() - 1; i >= 0; i--) {
            if (sstables.get(i).origin() == Origin.GROWING) {
                var aggregate = sstables.remove(i);
                store = store.withTable(new SizedTable(table, sstables));
                usedBytes -= aggregate.bytes();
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

    WriteTimes unexpiredTimes(TableId table) {
        return unexpiredTimes.getOrDefault(table, WriteTimes.since(Long.MIN_VALUE));
    }

    /**
     * Expires the writes before a write time, and drops the fully expired SSTables that are not being rewritten. Drops
     * nothing during a cleanup.
     */
    void expire(TableId table, long time) {
        unexpiredTimes.put(table, WriteTimes.since(time));
        var busyNames = rewrites.inputNames(table);
        if (!isCleaning) {
            List<SizedSSTable> expired = store.table(table).sstables().stream()
                    .filter(sstable -> sstable.data().newest() < time && !busyNames.contains(sstable.name()))
                    .toList();
            remove(table, expired);
        }
    }

    /** Removes and returns the part of each SSTable in some ranges. Stops the rewrites. */
    List<SizedData> removeRanges(TableId table, Coverage ranges) {
        abandonRewrites();
        var removedParts = new ArrayList<SizedData>();
        var rest = new ArrayList<SizedSSTable>();
        for (var sstable : store.table(table).sstables()) {
            var remainingData = sstable.data().outside(ranges);
            removedParts.add(sstable.data().within(ranges));
            rest.add(new SizedSSTable(table, sstable.name(), remainingData, sstable.origin()));
            usedBytes -= sstable.bytes() - remainingData.bytes();
        }
        rest.removeIf(sstable -> sstable.bytes() == 0);
        store = store.withTable(new SizedTable(table, rest));
        return removedParts;
    }

    /** Returns the mutable set of a snapshot's SSTables. Creates the snapshot if it does not exist. */
    private Set<SizedSSTable.Id> getOrCreateSnapshot(String name) {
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
        var links = getOrCreateSnapshot(name);
        for (var table : tables) {
            store.table(table).sstables().forEach(sstable -> links.add(sstable.id()));
        }
    }

    void clearSnapshot(String name) {
        var links = getOrCreateSnapshot(name);
        snapshots.remove(name);
        links.forEach(this::deleteIfUnused);
    }

    /** Stops the cleanup or the compactions, and deletes their copies. */
    void abandonRewrites() {
        usedBytes -= rewrites.copiedBytes();
        rewrites.clear();
        pendingCleanup.clear();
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
        for (var keyspace : owned.entrySet()) {
            for (var table : store.tablesOf(keyspace.getKey())) {
                pendingCleanup.addAll(Rewrite.ofCleanup(table, keyspace.getValue()));
            }
        }
    }

    /** Returns the output size of the cleanup rewrites that have not started yet, for the matching tables. */
    long bytesToClean(Predicate<TableId> tables) {
        return pendingCleanup.stream()
                .filter(rewrite -> tables.test(rewrite.table()))
                .mapToLong(Rewrite::bytes)
                .sum();
    }

    /**
     * Starts a rewrite on each idle thread: the next rewrite of the running cleanup or, if there is no cleanup, a
     * compaction that fits in the free bytes.
     */
    void startRewrites(long freeBytes) {
        while (rewrites.hasIdleThread()) {
            var next = isCleaning ? pollCleanup() : startCompaction(freeBytes);
            if (next.isEmpty()) {
                return;
            }
            rewrites.start(next.get());
            completeRewrites(); // an SSTable of which nothing is kept needs no copy
        }
    }

    /** Removes and returns the next rewrite of the cleanup, unless a thread still works on the previous table. */
    private Optional<Rewrite> pollCleanup() {
        if (pendingCleanup.isEmpty()) {
            return Optional.empty();
        }
        boolean isOtherTableRunning = isRewriting()
                && rewrites.inputNames(pendingCleanup.getFirst().table()).isEmpty();
        return isOtherTableRunning ? Optional.empty() : Optional.of(pendingCleanup.removeFirst());
    }

    private Optional<Rewrite> startCompaction(long freeBytes) {
        for (var table : changedTables) {
            long usable = StorageSettings.spaceForCompactions(
                    freeBytes, ring.layout(table).shape());
            var next = planOf(table).start(usable - rewrites.remainingBytes());
            if (next.isPresent()) {
                return next;
            }
        }
        return Optional.empty();
    }

    private CompactionPlan planOf(TableId table) {
        return plans.computeIfAbsent(
                table,
                any -> new CompactionPlan(store.table(table), ring.layout(table), rewrites, unexpiredTimes(table)));
    }

    long compactedWrites(TableId table) {
        return compactedWrites.getOrDefault(table, 0L);
    }

    long backlog(TableId table) {
        return changedTables.contains(table) ? planOf(table).backlog() : 0;
    }

    /** Adds at most {@link RunningRewrites#bytesUntilNextCompletion} bytes to the running copies. */
    void copy(long bytes) {
        long before = rewrites.copiedBytes();
        rewrites.advance(bytes);
        usedBytes += rewrites.copiedBytes() - before;
    }

    /** Replaces the SSTables whose copies are complete. */
    void completeRewrites() {
        for (var rewrite : rewrites.takeComplete()) {
            usedBytes -= rewrite.bytes();
            if (!isCleaning) {
                countCompactedWrites(rewrite);
            }
            add(rewrite.table(), rewrite.outputs(), rewrite.origin());

            var input = rewrite.inputs().get(0).id();
            if (isCleaning) {
                retainOverlap(input);
            }
            remove(rewrite.table(), rewrite.inputs());
            releaseOverlaps(input::equals);
        }
    }

    private void countCompactedWrites(Rewrite compaction) {
        for (var output : compaction.outputs()) {
            compactedWrites.merge(
                    compaction.table(), output.during(WriteTimes.since(0)).bytes(), Long::sum);
        }
    }

    /**
     * Keeps a replaced SSTable on the disk while another thread cleans up the same table. Does nothing under LCS and
     * UCS, whose SSTables do not overlap.
     */
    private void retainOverlap(SizedSSTable.Id replaced) {
        TableId table = replaced.table();
        if (!ring.layout(table).shape().compaction().isSharded()) {
            rewrites.inputNames(table).forEach(name -> overlapHolders.put(replaced, new SizedSSTable.Id(table, name)));
        }
    }

    /**
     * Drops the references that finished cleanup threads held, and deletes the SSTables that become unused.
     *
     * @param hasRewriteEnded tests whether the rewrite of an input SSTable has ended
     */
    private void releaseOverlaps(Predicate<SizedSSTable.Id> hasRewriteEnded) {
        var referenced = List.copyOf(overlapHolders.keySet());
        overlapHolders.values().removeIf(hasRewriteEnded);
        referenced.forEach(this::deleteIfUnused);
    }

    /**
     * Runs the current rewrites, and all rewrites that become due as a result, to completion in zero time.
     *
     * @param space the disk space, in bytes, that all files together may use. A cleanup may exceed this limit.
     * @param onPeak runs whenever the usage has peaked, just before files are deleted
     */
    void finishRewrites(long space, Runnable onPeak) {
        startRewrites(space - usedBytes);
        while (isRewriting()) {
            step(rewrites.bytesUntilNextCompletion(), space, onPeak);
        }
    }

    /**
     * Advances the running rewrites by some bytes, and starts the rewrites that are then due. Compactions that run out
     * of space are abandoned. The other parameters are those of {@link #finishRewrites}.
     */
    void step(long bytes, long space, Runnable onPeak) {
        boolean fits = isCleaning || bytes <= space - usedBytes;
        copy(fits ? bytes : Math.max(0, space - usedBytes));
        onPeak.run();
        if (fits) {
            completeRewrites();
        } else {
            abandonRewrites();
        }
        startRewrites(space - usedBytes);
    }
}
