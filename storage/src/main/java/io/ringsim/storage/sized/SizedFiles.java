package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import io.ringsim.storage.sized.TableLayout.Sizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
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
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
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

    /** The changed tables, except those whose current plan has no compaction left. */
    private final SortedSet<TableId> dueTables = new TreeSet<>();

    /** The changed tables whose backlog may differ from the one that {@link #takeBacklogs} last reported. */
    private final Set<TableId> outdatedBacklogs = new LinkedHashSet<>();

    /** The cached compaction plans of the changed tables. A plan is removed when it is out of date. */
    private final Map<TableId, CompactionPlan> plans = new LinkedHashMap<>();

    /** The windows of each TWCS table that has had a plan. Unlike the plans, they outlast changes. */
    private final Map<TableId, TimeWindows> windows = new HashMap<>();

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

    /** The space of the live and the obsolete SSTables. Obsolete ones outside snapshots count as a compaction's. */
    private final Map<Sizes, DiskUsage> stored = new EnumMap<>(Sizes.class);

    /** The changed tables whose SSTable sizes are assumed, ordered by the bound for the copies of their compactions. */
    private final SortedSet<SizedTable> largestCopyFirst =
            new TreeSet<>(Comparator.comparingLong(this::largestCopy).reversed().thenComparing(SizedTable::id));

    private Predicate<SizedSSTable.Id> isStreamed = sstable -> false;
    private SizedStore store;
    private boolean isCleaning;

    /** The total size of the live SSTables, the obsolete SSTables and the unfinished copies. */
    private long usedBytes;

    SizedFiles(SizedRing ring, NodeId node, SizedStore initial) {
        this.ring = ring;
        this.store = initial;
        this.usedBytes = initial.bytes();
        for (var table : initial.tables()) {
            count(table.id(), new DiskUsage(table.bytes(), /* cleanup= */ 0, /* compaction= */ 0));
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
        dueTables.addAll(original.changedTables);
        stored.putAll(original.stored);
        largestCopyFirst.addAll(original.largestCopyFirst);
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
            countObsolete(snapshotOnlyFile, files.snapshotSpace());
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
    DiskUsage usage(Predicate<Sizes> tables) {
        var sum = DiskUsage.NONE;
        for (var part : stored.entrySet()) {
            sum = tables.test(part.getKey()) ? sum.plus(part.getValue()) : sum;
        }
        long copyBytes = sum.compaction() + rewrites.copiedBytes(table -> tables.test(ring.sizesOf(table)));
        return usageOf(sum.data(), copyBytes, sum.snapshots());
    }

    /** Returns what {@link #usage} should, by adding up the files. It reads no running total. */
    DiskUsage recount(Sizes sizes) {
        Predicate<TableId> isCounted = table -> ring.sizesOf(table) == sizes;
        long liveBytes = store.tables().stream()
                .filter(table -> isCounted.test(table.id()))
                .flatMap(table -> table.sstables().stream())
                .mapToLong(SizedSSTable::bytes)
                .sum();
        long copyBytes = rewrites.copiedBytes(isCounted);
        long snapshotBytes = 0;
        for (var file : obsolete.entrySet()) {
            long bytes = isCounted.test(file.getKey().table()) ? file.getValue() : 0;
            if (isInSnapshot(file.getKey())) {
                snapshotBytes += bytes;
            } else {
                copyBytes += bytes;
            }
        }
        return usageOf(liveBytes + snapshotBytes, copyBytes, snapshotBytes);
    }

    private DiskUsage usageOf(long dataBytes, long copyBytes, long snapshotBytes) {
        return new DiskUsage(
                dataBytes,
                isCleaning ? copyBytes : 0,
                isCleaning ? 0 : copyBytes,
                /* incoming= */ 0,
                /* hints= */ 0,
                snapshotBytes);
    }

    /** Returns the number of live and obsolete SSTables, but at least that of the tables, which may be empty. */
    int fileCount() {
        return Math.max(store.sstableCount() + obsolete.size(), store.tables().size());
    }

    private void count(TableId table, DiskUsage difference) {
        stored.merge(ring.sizesOf(table), difference, DiskUsage::plus);
    }

    /** Counts the space of an obsolete SSTable, or with negative bytes stops counting it. */
    private void countObsolete(SizedSSTable.Id sstable, long bytes) {
        long linked = isInSnapshot(sstable) ? bytes : 0;
        count(
                sstable.table(),
                new DiskUsage(linked, /* cleanup= */ 0, bytes - linked, /* incoming= */ 0, /* hints= */ 0, linked));
    }

    private void replaceTable(SizedTable table) {
        var replaced = store.table(table.id());
        count(table.id(), new DiskUsage(table.bytes() - replaced.bytes(), /* cleanup= */ 0, /* compaction= */ 0));
        store = store.withTable(table);
        if (ring.sizesOf(table.id()) == Sizes.ASSUMED && changedTables.contains(table.id())) {
            largestCopyFirst.remove(replaced);
            largestCopyFirst.add(table);
        }
    }

    private void discardPlan(TableId table) {
        plans.remove(table);
        if (changedTables.contains(table)) {
            dueTables.add(table);
            outdatedBacklogs.add(table);
        }
    }

    /**
     * Returns an upper bound for the copies of the tables whose SSTable sizes are assumed. A cleanup rewrites one table
     * at a time. Otherwise, each thread may be compacting any table that has changed.
     */
    DiskUsage largestAssumedCopies() {
        if (!stored.containsKey(Sizes.ASSUMED)) {
            return DiskUsage.NONE;
        }
        if (!isCleaning) {
            var compacted = largestCopyFirst.stream().limit(RunningRewrites.THREADS);
            return new DiskUsage(
                    /* data= */ 0,
                    /* cleanup= */ 0,
                    compacted.mapToLong(this::largestCopy).sum());
        }
        var bytesByTable = new LinkedHashMap<TableId, Long>();
        pendingCleanup.forEach(rewrite -> bytesByTable.merge(rewrite.table(), rewrite.bytes(), Long::sum));
        bytesByTable.keySet().removeIf(table -> ring.sizesOf(table) != Sizes.ASSUMED);
        bytesByTable.replaceAll((table, bytes) ->
                ring.layout(table).largestCopy(bytes, store.table(table).bytes(), /* isCleanup= */ true));
        return new DiskUsage(/* data= */ 0, bytesByTable.values().stream().reduce(0L, Math::max), /* compaction= */ 0);
    }

    private long largestCopy(SizedTable table) {
        return ring.layout(table.id()).largestCopy(table.bytes(), table.bytes(), /* isCleanup= */ false);
    }

    /** Returns the CPU time of the running rewrites: see {@link TableShape#rewriteCost}. */
    double rewriteCost() {
        return rewrites.mean(table -> ring.layout(table).shape().rewriteCost());
    }

    /** Adds live SSTables. */
    void add(TableId table, List<SizedData> contents, Origin origin) {
        var live = store.table(table);
        for (var data : contents) {
            if (data.bytes() > 0) {
                int generation = generations.merge(table, 1, Integer::sum);
                live = live.with(SizedTable.nameOf(generation), data, origin);
                if (windows.containsKey(table)) {
                    windowsOf(table).add(live.sstables().getLast());
                }
                usedBytes += data.bytes();
            }
        }
        changedTables.add(table);
        replaceTable(live);
        discardPlan(table);
    }

    private void remove(TableId table, List<SizedSSTable> removed) {
        var live = store.table(table);
        Assertion.SSTABLES_ARE_REWRITTEN_ONCE.check(
                removed.stream().allMatch(live::contains), "%s has lost inputs of a rewrite", table);
        for (var sstable : removed) {
            live = live.without(sstable);
            if (windows.containsKey(table)) {
                windowsOf(table).remove(sstable);
            }
            obsolete.put(sstable.id(), sstable.bytes());
            countObsolete(sstable.id(), sstable.bytes());
            deleteIfUnused(sstable.id());
        }
        replaceTable(live);
        discardPlan(table);
    }

    /** Deletes an SSTable that is not live, unless a snapshot, a stream or a cleanup refers to it. */
    void deleteIfUnused(SizedSSTable.Id sstable) {
        if (obsolete.containsKey(sstable) && !isReferenced(sstable)) {
            long bytes = obsolete.remove(sstable);
            countObsolete(sstable, -bytes);
            usedBytes -= bytes;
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

        replaceTable(store.table(table).with("flushes", aggregate, Origin.GROWING));
        usedBytes += aggregate.bytes();
        return hasNewSSTable;
    }

    /** Removes a table's growing SSTable, if any, and returns its data. */
    private SizedData takeAggregate(TableId table) {
        var live = store.table(table);
        live.growing().ifPresent(aggregate -> {
            replaceTable(live.without(aggregate));
            usedBytes -= aggregate.bytes();
        });
        return live.growing().map(SizedSSTable::data).orElse(SizedData.NONE);
    }

    private void addFlushed(TableId table, SizedData data) {
        if (!data.isEmpty()) {
            add(table, ring.layout(table).shards(data, store.table(table).bytes() + data.bytes()), Origin.FLUSHED);
        }
    }

    /** Ends the growth of the aggregates, so that they can be streamed, linked and rewritten. */
    void closeAggregates() {
        store.tables().forEach(table -> addFlushed(table.id(), takeAggregate(table.id())));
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
        var busy = rewrites.inputs(table);
        if (!isCleaning) {
            List<SizedSSTable> expired = store.table(table).sstables().stream()
                    .filter(sstable -> sstable.data().newest() < time && !busy.contains(sstable))
                    .toList();
            remove(table, expired);
        }
    }

    /** Removes and returns the part of each SSTable in some ranges. Stops the rewrites. */
    List<SizedData> removeRanges(TableId table, Coverage ranges) {
        abandonRewrites();
        var removedParts = new ArrayList<SizedData>();
        var rest = SizedTable.empty(table);
        for (var sstable : store.table(table).sstables()) {
            var remainingData = sstable.data().outside(ranges);
            removedParts.add(sstable.data().within(ranges));
            if (remainingData.bytes() > 0) {
                rest = rest.with(sstable.name(), remainingData, sstable.origin());
            }
            usedBytes -= sstable.bytes() - remainingData.bytes();
        }
        replaceTable(rest);
        windows.remove(table);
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
        links.forEach(link -> countObsolete(link, -obsolete.getOrDefault(link, 0L)));
        snapshots.remove(name);
        links.forEach(link -> countObsolete(link, obsolete.getOrDefault(link, 0L)));
        links.forEach(this::deleteIfUnused);
    }

    /** Stops the cleanup or the compactions, and deletes their copies. */
    void abandonRewrites() {
        usedBytes -= rewrites.copiedBytes();
        rewrites.clear();
        pendingCleanup.clear();
        releaseOverlaps(input -> true);
        List.copyOf(plans.keySet()).forEach(this::discardPlan);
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
                && rewrites.inputs(pendingCleanup.getFirst().table()).isEmpty();
        return isOtherTableRunning ? Optional.empty() : Optional.of(pendingCleanup.removeFirst());
    }

    private Optional<Rewrite> startCompaction(long freeBytes) {
        for (var due = dueTables.iterator(); due.hasNext(); ) {
            var table = due.next();
            long usable = StorageSettings.spaceForCompactions(
                    freeBytes, ring.layout(table).shape());
            var plan = planOf(table);
            var next = plan.start(usable - rewrites.remainingBytes());
            if (next.isPresent()) {
                outdatedBacklogs.add(table);
                return next;
            }
            if (!plan.hasWaitingSSTables()) {
                due.remove();
            }
        }
        return Optional.empty();
    }

    private CompactionPlan planOf(TableId table) {
        return plans.computeIfAbsent(
                table,
                any -> new CompactionPlan(
                        store.table(table),
                        ring.layout(table),
                        rewrites,
                        unexpiredTimes(table),
                        () -> windowsOf(table)));
    }

    private TimeWindows windowsOf(TableId table) {
        return windows.computeIfAbsent(table, any -> new TimeWindows(store.table(table), ring.layout(table)));
    }

    long compactedWrites(TableId table) {
        return compactedWrites.getOrDefault(table, 0L);
    }

    /** Passes on the {@linkplain CompactionPlan#backlog backlogs} that may have changed since the previous call. */
    void takeBacklogs(BiConsumer<TableId, LongSupplier> backlogs) {
        outdatedBacklogs.forEach(table -> backlogs.accept(table, planOf(table).backlog()));
        outdatedBacklogs.clear();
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
            rewrites.inputs(table).forEach(input -> overlapHolders.put(replaced, input.id()));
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
