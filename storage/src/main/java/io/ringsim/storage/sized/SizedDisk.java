package io.ringsim.storage.sized;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.DiskFaults;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.DiskJournal.Change;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The persistent state of a size-only store, which outlives the node's process. A restarted node finds its SSTables and
 * its node record here. Partly received files are deleted at startup. Not thread-safe.
 */
public final class SizedDisk {
    /**
     * The SSTables of a table that wait for compaction, or are being compacted.
     *
     * @param overlap the mean number of them that cover a token, and have never been compacted
     */
    public record Backlog(long bytes, double overlap) {
        static final Backlog NONE = new Backlog(0, 0);
    }

    /** The gradual change of the used space after which the journal gets an entry. */
    private static final double JOURNAL_RESOLUTION = 0.01;

    private final DiskFaults faults = new DiskFaults();
    private final SizedIncomingFiles incoming = new SizedIncomingFiles();
    private final SizedRing ring;
    private final SizedFiles files;
    private final DiskJournal journal;
    private final DiskQueue queue;
    private final Map<TableId, Backlog> backlogs = new HashMap<>();

    /** The peaks that no later one has reached, by their time in nanoseconds. */
    private final NavigableMap<Long, DiskUsage> peaks = new TreeMap<>();

    /** The parts of SSTables that are set aside. */
    private final SortedMap<TableId, List<SizedData>> oldCopies = new TreeMap<>();

    /** The times in nanoseconds at which snapshots expire. */
    private final SortedMap<String, Long> snapshotExpiries = new TreeMap<>();

    private StorageSettings settings;
    private LongSupplier clock = () -> 0;
    private LongSupplier occupied = () -> 0;
    private NodeRecord record = NodeRecord.NEW;
    private long oldCopyBytes;
    private long hintBytes;
    private long journaledBytes;
    private DiskUsage peak = DiskUsage.NONE;
    private long requiredPeak;
    private boolean hasRunOutOfSpace;
    private RewritePacer pacer = RewritePacer.NONE;
    private Consumer<Optional<ReceiveId>> observer = received -> {};
    private Runnable onNextChange = () -> {};
    private Runnable onCompactionDue = () -> {};

    SizedDisk(SizedRing ring, SizedFiles files, DiskJournal journal, DiskQueue queue, StorageSettings settings) {
        this.ring = ring;
        this.files = files;
        this.journal = journal;
        this.queue = queue;
        this.settings = settings;
    }

    /**
     * Deletes the incoming files and obsolete SSTables of the previous process. Called at startup.
     *
     * @param isStreamed tests whether a stream refers to an SSTable, which then keeps its space until {@link #release}
     * @param checkCompactions runs when background writes or expiry may have made a compaction due
     */
    void mount(LongSupplier nanos, Predicate<SizedSSTable.Id> isStreamed, Runnable checkCompactions) {
        clock = nanos;
        onNextChange = () -> {};
        onCompactionDue = checkCompactions;
        notePeak();
        incoming.clear();
        files.setStreamed(isStreamed);
        change(SizedFiles::abandonRewrites);
    }

    void configure(StorageSettings other) {
        settings = other;
    }

    SizedRing ring() {
        return ring;
    }

    /** Returns the live tables. */
    public SizedStore store() {
        return files.store();
    }

    /** Replaces the observer that is called after each change: with the received files, or with empty after a cleanup. */
    public void observe(Consumer<Optional<ReceiveId>> other) {
        observer = other;
    }

    /** Runs a task once, after the next change of the live tables. Replaces a task that has not run yet. */
    void onNextChange(Runnable task) {
        onNextChange = task;
    }

    private void notifyOfChange() {
        onNextChange.run();
        onNextChange = () -> {};
    }

    public NodeRecord record() {
        return record;
    }

    public void remember(NodeRecord next) {
        record = next;
        if (next.stage() == NodeRecord.Stage.DECOMMISSIONED) {
            retire();
        }
    }

    /** Leaves the disk out of the forecasts for later times. */
    void retire() {
        journal.end(clock.getAsLong());
    }

    public DiskFaults faults() {
        return faults;
    }

    public DiskQueue queue() {
        return queue;
    }

    /** Replaces the pacer of this disk's cleanups and compactions. */
    public void setPacer(RewritePacer other) {
        pacer = other;
    }

    RewritePacer pacer() {
        return pacer;
    }

    /** Shares the capacity with other data, whose size in bytes the supplier returns. */
    public void shareWith(LongSupplier other) {
        occupied = other;
    }

    /** Returns the free space in bytes. */
    public long free() {
        return faults.isFull() ? 0 : Math.max(0, settings.capacity() - used() - occupied.getAsLong());
    }

    /** Returns the bytes of all files of the size-only tables, and of their hints. */
    public long used() {
        return files.used() + incoming.bytes() + oldCopyBytes + hintBytes;
    }

    /**
     * Returns the space that these tables and the {@linkplain #shareWith other data} use. It leaves out the compactions of
     * tables with an uncertain layout, which are a matter of the seed; {@link DiskForecast} has those.
     */
    public DiskUsage usage() {
        return usageWith(files);
    }

    private DiskUsage usageWith(SizedFiles sstables) {
        return certainUsageWith(sstables).plus(sstables.usage(ring::isUncertain).required());
    }

    private DiskUsage certainUsageWith(SizedFiles sstables) {
        return sstables.usage(table -> !ring.isUncertain(table))
                .plus(new DiskUsage(besidesSSTables(), 0, 0, incoming.bytes(), hintBytes, 0));
    }

    private long besidesSSTables() {
        return used() - files.used() + occupied.getAsLong();
    }

    /** Returns the highest {@link #usage} since the previous call, as far as these tables have caused it. */
    public DiskUsage takePeak() {
        var highest = usage().max(peak);
        peak = DiskUsage.NONE;
        return highest;
    }

    /** Returns the highest {@link #usage} at or after a time of the simulation's clock, in nanoseconds. */
    public DiskUsage peakSince(long nanos) {
        var earlier = peaks.ceilingEntry(nanos);
        return earlier == null ? usage() : usage().max(earlier.getValue());
    }

    /** Returns the highest required space so far, in bytes. */
    public long requiredPeak() {
        return Math.max(requiredPeak, usage().required().bytes());
    }

    /** Returns whether a cleanup has failed because it filled the disk. */
    public boolean hasRunOutOfSpace() {
        return hasRunOutOfSpace;
    }

    /** Called before any space is freed. */
    private void notePeak() {
        long parts = files.usage(table -> true).bytes() + incoming.sumOfFiles() + oldCopyBytes + hintBytes;
        Assertion.DISK_USE_IS_SUM_OF_PARTS.check(
                used() == parts, "%s bytes are in use, but the files have %s", used(), parts);
        var usage = usage();
        peak = peak.max(usage);
        requiredPeak = Math.max(requiredPeak, usage.required().bytes());
        while (!peaks.isEmpty() && peaks.lastEntry().getValue().bytes() <= usage.bytes()) {
            peaks.pollLastEntry();
        }
        peaks.putIfAbsent(clock.getAsLong(), usage);
    }

    /** Applies a change to the files, and to those of all variants. */
    private void change(Consumer<SizedFiles> change) {
        notePeak();
        change.accept(files);
        addToJournal(replay -> change.accept(replay.files));
        notifyOfChange();
    }

    private void addToJournal(Change change) {
        if (ring.hasUncertainTable()) {
            journaledBytes = used() - rewrites().copied(ring::isUncertain);
            journal.add(clock.getAsLong(), change, certainUsageWith(files), usage().data(), settings);
        }
    }

    private void noteGradualChange() {
        if (Math.abs(used() - rewrites().copied(ring::isUncertain) - journaledBytes)
                > JOURNAL_RESOLUTION * journaledBytes) {
            addToJournal(Change.NONE);
        }
    }

    /** Stores background writes, which must fit. */
    public void write(TableId table, SizedData data) {
        if (data.bytes() == 0) {
            return;
        }
        if (ring.isUncertain(table)) {
            journal.write(table, data);
        }
        if (files.write(table, data)) {
            onCompactionDue.run();
        }
        noteGradualChange();
        notifyOfChange();
    }

    /** Sets the size of the hints of background writes that this node stores. */
    public void setHintBytes(long bytes) {
        if (bytes < hintBytes) {
            notePeak();
        }
        hintBytes = bytes;
        noteGradualChange();
    }

    public long hintBytes() {
        return hintBytes;
    }

    /** Expires the writes to a table before a write time. */
    void expire(TableId table, long time) {
        change(sstables -> sstables.expire(table, time));
        onCompactionDue.run();
    }

    public WriteTimes unexpired(TableId table) {
        return files.unexpired(table);
    }

    /** Returns the unexpired data of a table, without duplicates. */
    public SizedData data(TableId table) {
        return store().table(table).dataDuring(unexpired(table));
    }

    /** Flushes the tables, and returns the files that a selection streams: grouped by table, oldest first. */
    List<StreamableFile> select(StreamStore.Select select) {
        if (!select.requests().isEmpty()) {
            ring.flush();
            change(SizedFiles::closeAggregates);
        }
        var selected = new ArrayList<StreamableFile>();
        for (var request : select.requests()) {
            var ranges = Coverage.of(request.ranges());
            for (var table : store().tablesOf(request.keyspace())) {
                var fileOf = selector(table.id(), ranges, select.repairPeer());
                table.sstables().forEach(sstable -> fileOf.apply(sstable).ifPresent(selected::add));
            }
        }
        return selected;
    }

    private Function<SizedSSTable, Optional<StreamableFile>> selector(
            TableId table, Coverage ranges, Optional<NodeId> repairPeer) {
        var layout = ring.layout(table);
        if (repairPeer.isEmpty()) {
            return sstable -> sstable.fileFor(ranges, layout.shape(), settings.model());
        }
        var peer = ring.disk(repairPeer.get());
        var difference =
                new TableDifference(data(table).within(ranges), peer.data(table).within(ranges), layout);
        return sstable -> difference.fileOf(sstable, unexpired(table), settings.model());
    }

    /** Deletes an SSTable to which no stream refers any more, if it has been replaced. */
    void release(SizedSSTable.Id sstable) {
        if (files.used() > store().bytes() + rewrites().copied()) {
            notePeak();
            files.deleteIfUnused(sstable);
        }
    }

    SizedIncomingFiles incoming() {
        return incoming;
    }

    /** Returns the number of incoming files that are not committed yet. */
    public int temporaries() {
        return incoming.count();
    }

    /** Opens an incoming stream. If its bytes fail the disk space check, its first write fails. */
    void begin(ReceiveId id, long bytes) {
        incoming.begin(id, bytes);
        long compactions = rewrites().remaining();
        if (settings.refusesStream(incoming.outstanding() + compactions, free())) {
            incoming.reject(
                    id,
                    "Not enough disk space for stream: " + Amounts.bytes(incoming.outstanding()) + " are incoming, "
                            + (compactions > 0 ? "compactions will write " + Amounts.bytes(compactions) + ", " : "")
                            + "and only 95 % of the free " + Amounts.bytes(free()) + " may be used");
        }
    }

    void append(ReceiveId id, int sequence, long length) {
        incoming.append(id, sequence, length);
        noteGradualChange();
    }

    /** Makes all sealed files live and deletes the unsealed ones. Returns the number of new SSTables. */
    int commit(ReceiveId id) {
        var contents = incoming.remove(id);
        files.add(id.table(), contents, Origin.STREAMED);
        addToJournal(ring.isUncertain(id.table()) ? journal.arrival(id.table(), id.peer(), contents) : Change.NONE);
        notifyOfChange();
        observer.accept(Optional.of(id));
        return contents.size();
    }

    void abort(String plan, NodeId peer, int session) {
        notePeak();
        incoming.abort(plan, peer, session);
        noteGradualChange();
    }

    Set<String> snapshots() {
        return files.snapshotNames();
    }

    /** Flushes the tables and links their SSTables. A zero time to live means no expiry. */
    void takeSnapshot(String name, List<TableId> tables, Duration ttl) {
        ring.flush();
        change(sstables -> sstables.takeSnapshot(name, tables));
        if (!ttl.isZero()) {
            snapshotExpiries.put(name, clock.getAsLong() + ttl.toNanos());
        }
    }

    void clearSnapshot(String name) {
        snapshotExpiries.remove(name);
        change(sstables -> sstables.clearSnapshot(name));
    }

    /** Clears the expired snapshots, and returns the time until the next one expires. */
    Optional<Duration> expireSnapshots() {
        long now = clock.getAsLong();
        new TreeMap<>(snapshotExpiries).forEach((name, expiry) -> {
            if (expiry <= now) {
                clearSnapshot(name);
            }
        });
        return snapshotExpiries.values().stream().min(Long::compare).map(expiry -> Duration.ofNanos(expiry - now));
    }

    RunningRewrites rewrites() {
        return files.rewrites();
    }

    /** Returns whether a cleanup or a compaction is running. */
    public boolean isRewriting() {
        return files.isRewriting();
    }

    public boolean isCleaning() {
        return files.isCleaning();
    }

    /** Returns the CPU time of the running rewrites: see {@link TableShape#rewriteCost}. */
    public double rewriteCost() {
        return files.rewriteCost();
    }

    void beginCleanup(List<KeyspaceRanges> owned) {
        var ranges = new LinkedHashMap<String, Coverage>();
        owned.forEach(keyspace -> ranges.put(keyspace.keyspace(), Coverage.of(keyspace.ranges())));
        ring.flush();
        change(sstables -> sstables.beginCleanup(ranges));
        journal.addChanged(files.bytesToClean(ring::isUncertain));
    }

    /** Ends a cleanup that has completed, has been stopped, or has filled the disk. */
    void endCleanup() {
        boolean isCompleted = !isRewriting();
        boolean hasFilledDisk =
                !isCompleted && !faults.isFull() && free() < rewrites().threads();
        hasRunOutOfSpace |= hasFilledDisk;
        abandonRewrites();
        addToJournal(
                isCompleted || hasFilledDisk
                        ? replay -> replay.finishCleanup(isCompleted)
                        : replay -> replay.files.abandonRewrites());
    }

    /** Stops all rewrites, and deletes their copies. */
    void abandonRewrites() {
        notePeak();
        files.abandonRewrites();
    }

    /** Adds bytes to the running copies. */
    void copy(long bytes) {
        files.copy(bytes);
        noteGradualChange();
    }

    /**
     * Replaces the SSTables whose copies are complete, and gives each idle thread new work.
     *
     * @return the bytes by which the live tables have shrunk
     */
    long continueRewrites() {
        var before = store();
        notePeak();
        files.completeRewrites();
        files.startRewrites(faults.isReadOnly() ? 0 : free());
        if (!store().equals(before)) {
            noteGradualChange();
            notifyOfChange();
            if (isCleaning()) {
                observer.accept(Optional.empty());
            }
        }
        return before.bytes() - store().bytes();
    }

    /** Returns the compaction that is left to do in a table, apart from that of its newest flushes. */
    public Backlog backlog(TableId table) {
        return backlogs.getOrDefault(table, Backlog.NONE);
    }

    /** Returns the bytes of background writes that compactions have copied so far. */
    public long compactedWrites(TableId table) {
        return files.compactedWrites(table);
    }

    /** Brings the backlogs up to date, and notifies the pacer. */
    void updateBacklogs() {
        store().tables().keySet().forEach(table -> backlogs.put(table, files.backlog(table)));
        pacer.onBacklogChanged();
    }

    /**
     * Completes the running compactions and all that follow from them, without taking time, so that their peak is known.
     * The backlogs keep their values.
     */
    public void finishCompactions() {
        addToJournal(Change.NONE);
        if (!isCleaning() && !faults.isReadOnly()) {
            files.finishRewrites(files.used() + free(), this::notePeak);
        }
        notePeak();
    }

    /** Returns the highest {@link #usage} from now until the compactions have ended, if nothing else happens. Changes nothing. */
    public DiskUsage comingPeak() {
        var levels = new ArrayList<>(List.of(usage()));
        if (isRewriting() && !isCleaning()) {
            var future = new SizedFiles(files);
            future.finishRewrites(files.used() + free(), () -> levels.add(usageWith(future)));
        }
        return levels.stream().reduce(DiskUsage.NONE, DiskUsage::max);
    }

    /** Turns a table's data in the ranges into an old copy, and stops the rewrites. */
    void setAside(TableId table, Coverage ranges) {
        notePeak();
        for (var part : files.take(table, ranges)) {
            oldCopies.computeIfAbsent(table, any -> new ArrayList<>()).add(part);
            oldCopyBytes += part.bytes();
        }
        addToJournal(replay -> replay.files.take(table, ranges));
        notifyOfChange();
        observer.accept(Optional.empty());
    }

    /** Makes a table's old copy of the ranges live again. */
    void restore(TableId table, Coverage ranges) {
        var parts = oldCopies.getOrDefault(table, List.of()).stream()
                .map(copy -> copy.within(ranges))
                .toList();
        reduceOldCopies(table, copy -> copy.outside(ranges));
        files.add(table, parts, Origin.COMPACTED);
        addToJournal(
                ring.isUncertain(table) ? replay -> replay.files.add(table, parts, Origin.COMPACTED) : Change.NONE);
        notifyOfChange();
    }

    /** Keeps a part of each of a table's old copies. */
    void reduceOldCopies(TableId table, UnaryOperator<SizedData> kept) {
        if (oldCopies.containsKey(table)) {
            notePeak();
            oldCopies.get(table).replaceAll(kept);
            oldCopyBytes = oldCopies.values().stream()
                    .flatMap(List::stream)
                    .mapToLong(SizedData::bytes)
                    .sum();
            noteGradualChange();
        }
    }
}
