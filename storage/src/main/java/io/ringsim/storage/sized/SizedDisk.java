package io.ringsim.storage.sized;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.DiskFaults;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.KeptFiles;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.DiskJournal.Change;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import io.ringsim.storage.sized.TableLayout.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * its node record here. Partly received files are deleted at startup, and whole ones unless they are kept. Not thread-safe.
 *
 * <p>This class coordinates the parts that share the disk's space: the SSTables ({@link SizedFiles}), the incoming
 * streams ({@link SizedIncomingFiles}) and the {@link SetAsideData}. A change is recorded according to its kind:
 *
 * <ul>
 *   <li>Before a change frees space, {@link #recordPeak} adds the usage to the {@link DiskPeaks}.
 *   <li>A discrete change of the live tables, such as a committed stream, ends with {@link #publishChange}. If the
 *       {@link TableLayout} of a table is uncertain, the {@link DiskJournal} replays the change under all variants of
 *       the layout. {@link #applyChange} does both steps for a change that is the same in every replay.
 *   <li>A gradual change, such as a received chunk, is too frequent for a journal entry each time, and ends with {@link
 *       #maybeJournalGradualChange}.
 * </ul>
 *
 * <p>A <i>rewrite</i> is a compaction or a cleanup, and a <i>copy</i> is the unfinished output of a rewrite.
 */
public final class SizedDisk {
    /** Is notified when data arrives in the live tables by streaming, or is removed from them. */
    public interface Observer {
        /** Called after the files of a stream have become live. */
        default void onStreamCommitted(ReceiveId id) {}

        /** Called after a cleanup has removed data, or data has been set aside. */
        default void onDataRemoved() {}
    }

    /** The fraction by which the used space must change before a gradual change gets a journal entry. */
    private static final double JOURNAL_RESOLUTION = 0.01;

    private final DiskFaults faults = new DiskFaults();
    private final SizedIncomingFiles incoming = new SizedIncomingFiles();
    private final SizedRing ring;
    private final SizedFiles files;
    private final DiskAudit audit;
    private final DiskJournal journal;
    private final DiskQueue queue;
    private final Map<TableId, Long> backlogs = new HashMap<>();
    private final Map<TableId, LongSupplier> unreadBacklogs = new LinkedHashMap<>();
    private final DiskPeaks peaks = new DiskPeaks();
    private final SetAsideData setAsideData = new SetAsideData();

    /** The times in nanoseconds at which snapshots expire. */
    private final SortedMap<String, Long> snapshotExpiries = new TreeMap<>();

    private StorageSettings settings;
    private long totalBacklog;

    /** The simulation's clock, from the first process that mounts the disk. Earlier events are dated to the start. */
    private LongSupplier clock = () -> 0;

    private LongSupplier otherDataBytes = () -> 0;
    private NodeRecord record = NodeRecord.NEW;
    private long hintBytes;

    /** The value of {@link #usedWithoutUncertainCopies} at the last journal entry. */
    private long journaledBytes;

    private boolean hasRunOutOfSpace;
    private RewritePacer pacer = RewritePacer.NONE;
    private Observer observer = new Observer() {};
    private Runnable nextChangeTask = () -> {};
    private Runnable onCompactionDue = () -> {};

    SizedDisk(SizedRing ring, SizedFiles files, DiskJournal journal, DiskQueue queue, StorageSettings settings) {
        this.ring = ring;
        this.files = files;
        this.audit = new DiskAudit(files, incoming, setAsideData);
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
        nextChangeTask = () -> {};
        onCompactionDue = checkCompactions;
        recordPeak();
        incoming.onRestart(now());
        files.setStreamed(isStreamed);
        applyChange(SizedFiles::abandonRewrites);
    }

    void configure(StorageSettings settings) {
        this.settings = settings;
    }

    SizedRing ring() {
        return ring;
    }

    /** Returns the live tables. */
    public SizedStore store() {
        return files.store();
    }

    public void setObserver(Observer observer) {
        this.observer = observer;
    }

    /** Runs a task once, after the next change of the live tables. Replaces a task that has not run yet. */
    void setNextChangeTask(Runnable task) {
        nextChangeTask = task;
    }

    private void runNextChangeTask() {
        nextChangeTask.run();
        nextChangeTask = () -> {};
    }

    public NodeRecord record() {
        return record;
    }

    /** Stores the node record. The disk of a decommissioned node is left out of later forecasts. */
    public void saveRecord(NodeRecord record) {
        this.record = record;
        if (record.stage() == NodeRecord.Stage.DECOMMISSIONED) {
            retire();
        }
    }

    /** Leaves the disk out of the forecasts for later times. */
    void retire() {
        journal.retire(clock.getAsLong());
    }

    public DiskFaults faults() {
        return faults;
    }

    public DiskQueue queue() {
        return queue;
    }

    /** Replaces the pacer of this disk's cleanups and compactions. */
    public void setPacer(RewritePacer pacer) {
        this.pacer = pacer;
    }

    RewritePacer pacer() {
        return pacer;
    }

    /** Shares the capacity with other data, whose size in bytes the supplier returns. */
    public void shareWith(LongSupplier otherDataBytes) {
        this.otherDataBytes = otherDataBytes;
    }

    /** Returns the free space in bytes. It includes that of the idle kept files, which give way when it is needed. */
    public long freeBytes() {
        return faults.isFull() ? 0 : Math.max(0, unusedBytes() + incoming.kept().idleBytes());
    }

    private long unusedBytes() {
        return settings.capacity() - usedBytes() - otherDataBytes.getAsLong();
    }

    /** Deletes the idle kept files if other files have taken their space. */
    private void maybeEvictKeptFiles() {
        if (incoming.kept().idleBytes() > 0 && (faults.isFull() || unusedBytes() < 0)) {
            incoming.kept().evict();
        }
    }

    private Duration now() {
        return Duration.ofNanos(clock.getAsLong());
    }

    /** Applies a change to the kept files, and returns the time until the next of them expires. */
    Optional<Duration> changeKept(Consumer<KeptFiles<?>> change) {
        if (incoming.kept().all().isEmpty()) {
            change.accept(incoming.kept());
            return Optional.empty();
        }
        recordPeak();
        change.accept(incoming.kept());
        var untilExpiry = incoming.kept().expire(now());
        maybeJournalGradualChange();
        return untilExpiry;
    }

    /** Returns the bytes of all files of the size-only tables, and of their hints. */
    public long usedBytes() {
        return files.usedBytes() + incoming.bytes() + setAsideData.bytes() + hintBytes;
    }

    /**
     * Returns the space that these tables and the {@linkplain #shareWith other data} use. It leaves out the compactions of
     * tables with an uncertain layout, which depend on the seed; {@link DiskForecast} covers them.
     */
    public DiskUsage usage() {
        return usageWith(files);
    }

    private DiskUsage usageWith(SizedFiles sstables) {
        return certainUsageWith(sstables)
                .plus(sstables.usage(Sizes.UNCERTAIN::equals).required());
    }

    /** Returns the part of the usage that is the same under all variants of the layouts. */
    private DiskUsage certainUsageWith(SizedFiles sstables) {
        return sstables.usage(sizes -> sizes != Sizes.UNCERTAIN)
                .plus(new DiskUsage(
                        bytesBesidesSSTables(),
                        /* cleanup= */ 0,
                        /* compaction= */ 0,
                        incoming.bytes(),
                        hintBytes,
                        /* snapshots= */ 0));
    }

    private long bytesBesidesSSTables() {
        return usedBytes() - files.usedBytes() + otherDataBytes.getAsLong();
    }

    /**
     * Returns the highest {@link #usage} since the previous call, and resets that peak. The usage is sampled only when
     * the size-only tables change, so a peak of the {@linkplain #shareWith other data} may be missed.
     */
    public DiskUsage takePeak() {
        return peaks.takeRecent(usage());
    }

    /** Returns the highest {@link #usage} at or after a time of the simulation's clock, in nanoseconds. */
    public DiskUsage peakSince(long nanos) {
        return peaks.highestSince(nanos, usage());
    }

    /** Returns the highest required space so far, in bytes. */
    public long requiredPeak() {
        return peaks.highestRequiredBytes(usage());
    }

    /** Returns whether a cleanup has failed because it filled the disk. */
    public boolean hasRunOutOfSpace() {
        return hasRunOutOfSpace;
    }

    /** Updates the peaks with the current usage. Must be called before any space is freed. */
    private void recordPeak() {
        maybeEvictKeptFiles();
        audit.check(usedBytes() - hintBytes);
        peaks.record(clock.getAsLong(), usage());
    }

    /** Applies a change to the files, and adds it to the journal so that each replay applies the same change. */
    private void applyChange(Consumer<SizedFiles> change) {
        recordPeak();
        change.accept(files);
        publishChange(replay -> change.accept(replay.files));
    }

    /** Journals a discrete change that has been made to the live tables, and runs the task that waits for a change. */
    private void publishChange(Change change) {
        addToJournal(change);
        runNextChangeTask();
    }

    /**
     * Adds an entry that repeats the change in each replay, unless all SSTable sizes are known. For the tables with
     * assumed sizes, the entry has the bound of their copies in place of the copies of this run.
     */
    private void addToJournal(Change change) {
        if (ring.hasUnknownSizes()) {
            journaledBytes = usedWithoutUncertainCopies();
            var others = certainUsageWith(files).minusCopiesOf(files.usage(Sizes.ASSUMED::equals));
            journal.add(clock.getAsLong(), change, others, usage().data(), settings);
            journal.setAssumedCopies(clock.getAsLong(), files.largestAssumedCopies());
        }
    }

    private long usedWithoutUncertainCopies() {
        return usedBytes() - rewrites().copiedBytes(ring::isUncertain);
    }

    /**
     * Adds a journal entry if the used space has changed by more than {@link #JOURNAL_RESOLUTION} since the last entry.
     */
    private void maybeJournalGradualChange() {
        maybeEvictKeptFiles();
        if (Math.abs(usedWithoutUncertainCopies() - journaledBytes) > JOURNAL_RESOLUTION * journaledBytes) {
            addToJournal(Change.NONE);
        }
    }

    /** Stores data of the background write load. The caller must have checked that the data fits on the disk. */
    public void write(TableId table, SizedData data) {
        if (data.bytes() == 0) {
            return;
        }
        if (ring.isUncertain(table)) {
            journal.write(table, data);
        }
        boolean hasNewSSTable = files.write(table, data);
        if (hasNewSSTable) {
            onCompactionDue.run();
        }
        maybeJournalGradualChange();
        runNextChangeTask();
    }

    /** Sets the size of the hints of background writes that this node stores. */
    public void setHintBytes(long bytes) {
        if (bytes < hintBytes) {
            recordPeak();
        }
        hintBytes = bytes;
        maybeJournalGradualChange();
    }

    public long hintBytes() {
        return hintBytes;
    }

    /** Expires the writes to a table before a write time. */
    void expire(TableId table, long time) {
        applyChange(sstables -> sstables.expire(table, time));
        onCompactionDue.run();
    }

    public WriteTimes unexpiredTimes(TableId table) {
        return files.unexpiredTimes(table);
    }

    /** Returns the unexpired data of a table, without duplicates. */
    public SizedData data(TableId table) {
        return store().table(table).dataDuring(unexpiredTimes(table));
    }

    /** Flushes the tables, and returns the files that a selection streams: grouped by table, oldest first. */
    List<StreamableFile> select(StreamStore.Select select) {
        if (!select.requests().isEmpty()) {
            ring.flush();
            applyChange(SizedFiles::closeAggregates);
        }
        var selected = new ArrayList<StreamableFile>();
        for (var request : select.requests()) {
            var ranges = Coverage.of(request.ranges());
            for (var table : store().tablesOf(request.keyspace())) {
                if (!select.includes(table.id())) {
                    continue;
                }
                var fileSelector = newFileSelector(table.id(), ranges, select.repairPeer());
                boolean keepsLevels =
                        select.keepsLevels() && ring.layout(table.id()).shape().compaction() == Compaction.LEVELED;
                for (var sstable : table.sstables()) {
                    fileSelector.apply(sstable).ifPresent(file -> {
                        selected.add(file);
                        ring.setLeveled(file, keepsLevels && sstable.origin() == Origin.COMPACTED);
                    });
                }
            }
        }
        return selected;
    }

    /** Returns the function that finds an SSTable's part in the ranges or, in a repair, the part that differs. */
    private Function<SizedSSTable, Optional<StreamableFile>> newFileSelector(
            TableId table, Coverage ranges, Optional<NodeId> repairPeer) {
        var layout = ring.layout(table);
        if (repairPeer.isEmpty()) {
            return sstable -> sstable.fileFor(ranges, layout.shape(), settings.model());
        }
        var peer = ring.disk(repairPeer.get());
        var difference =
                new TableDifference(data(table).within(ranges), peer.data(table).within(ranges), layout);
        return sstable -> difference.fileOf(sstable, unexpiredTimes(table), settings.model());
    }

    /** Deletes an SSTable that a rewrite has replaced, once the last stream has released it. Keeps a live SSTable. */
    void release(SizedSSTable.Id sstable) {
        boolean hasObsoleteFiles =
                files.usedBytes() > store().bytes() + rewrites().copiedBytes();
        if (hasObsoleteFiles) {
            recordPeak();
            files.deleteIfUnused(sstable);
        }
    }

    SizedIncomingFiles incoming() {
        return incoming;
    }

    /** Returns the number of incoming files that are not committed yet. */
    public int incomingFileCount() {
        return incoming.count();
    }

    /** Opens an incoming stream. If its bytes fail the disk space check, its first write fails. */
    void beginStream(ReceiveId id, long bytes, List<FileIdentity> reused) {
        incoming.begin(id, bytes, reused);
        long compactionBytes = rewrites().remainingBytes();
        if (settings.refusesStream(incoming.outstandingBytes() + compactionBytes, freeBytes())) {
            incoming.reject(
                    id,
                    "Not enough disk space for stream: " + Amounts.bytes(incoming.outstandingBytes())
                            + " are incoming, "
                            + (compactionBytes > 0
                                    ? "compactions will write " + Amounts.bytes(compactionBytes) + ", "
                                    : "")
                            + "and only " + StorageSettings.USABLE_PERCENT + " % of the free "
                            + Amounts.bytes(freeBytes()) + " may be used");
        }
    }

    /** Adds received bytes to a file of an incoming stream. */
    void appendToStream(ReceiveId id, int sequence, long length) {
        incoming.append(id, sequence, length);
        maybeJournalGradualChange();
    }

    /** Makes all sealed files live and deletes the unsealed ones. Returns the number of new SSTables. */
    int commitStream(StreamStore.Commit commit) {
        var id = commit.id();
        var sealed = incoming.remove(id).stream()
                .flatMap(file -> ring.bundles().partsOf(file).stream())
                .toList();
        commit.requireSelection(sealed);
        incoming.kept().onCommitted(id, commit.incomplete(), now());
        var contents = sealed.stream().map(StreamableFile::data).toList();
        if (sealed.stream().anyMatch(ring::isLeveled)) {
            addToLevels(id.table(), sealed);
        } else {
            files.add(id.table(), contents, Origin.STREAMED);
        }
        publishChange(
                ring.isUncertain(id.table()) ? journal.recordArrival(id.table(), id.peer(), contents) : Change.NONE);
        observer.onStreamCommitted(id);
        return contents.size();
    }

    /** Adds the received files of an LCS table. Those that keep their levels need no compaction. */
    private void addToLevels(TableId table, List<StreamableFile> sealed) {
        var live = store().table(table).sstables().stream()
                .filter(sstable -> sstable.origin() == Origin.COMPACTED)
                .map(SizedSSTable::data)
                .toList();
        var levels = new Levels(live, sealed.stream().map(StreamableFile::data).toList());
        for (var file : sealed) {
            boolean keepsLevel = ring.isLeveled(file) && levels.hasRoomFor(file.data());
            files.add(table, List.of(file.data()), keepsLevel ? Origin.COMPACTED : Origin.STREAMED);
        }
    }

    /** Keeps or deletes the files of all streams of a session that are not committed. */
    void abortStreamSession(StreamStore.Abort abort) {
        recordPeak();
        incoming.abort(abort.session(), abort.unfinished(), now());
        maybeJournalGradualChange();
    }

    Set<String> snapshots() {
        return files.snapshotNames();
    }

    /** Flushes the tables and links their SSTables. A zero time to live means no expiry. */
    void takeSnapshot(String name, List<TableId> tables, Duration ttl) {
        ring.flush();
        applyChange(sstables -> sstables.takeSnapshot(name, tables));
        if (!ttl.isZero()) {
            snapshotExpiries.put(name, clock.getAsLong() + ttl.toNanos());
        }
    }

    void clearSnapshot(String name) {
        snapshotExpiries.remove(name);
        applyChange(sstables -> sstables.clearSnapshot(name));
    }

    /** Clears the expired snapshots, and returns the time until the next one expires. */
    Optional<Duration> expireSnapshots() {
        long now = clock.getAsLong();
        for (var expiry : new TreeMap<>(snapshotExpiries).entrySet()) {
            if (expiry.getValue() <= now) {
                clearSnapshot(expiry.getKey());
            }
        }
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
        applyChange(sstables -> sstables.beginCleanup(ranges));
        journal.addChanged(files.bytesToClean(ring::isUncertain));
    }

    /** Ends a cleanup that has completed, has been stopped, or has filled the disk. */
    void endCleanup() {
        boolean isCompleted = !isRewriting();
        // With less than one free byte for each thread, the copies cannot advance.
        boolean hasFilledDisk =
                !isCompleted && !faults.isFull() && freeBytes() < rewrites().threads();
        hasRunOutOfSpace |= hasFilledDisk;
        abandonRewrites();
        addToJournal(
                isCompleted || hasFilledDisk
                        ? replay -> replay.finishCleanup(isCompleted)
                        : replay -> replay.files.abandonRewrites());
    }

    /** Stops all rewrites, and deletes their copies. */
    void abandonRewrites() {
        recordPeak();
        files.abandonRewrites();
    }

    /** Advances the running rewrites by a total number of bytes. */
    void advanceRewrites(long bytes) {
        files.copy(bytes);
        maybeJournalGradualChange();
    }

    /**
     * Replaces the SSTables whose copies are complete, and gives each idle thread new work.
     *
     * @return the bytes by which the live tables have shrunk
     */
    long continueRewrites() {
        var before = store();
        recordPeak();
        files.completeRewrites();
        files.startRewrites(faults.isReadOnly() ? 0 : freeBytes());
        if (!store().equals(before)) {
            maybeJournalGradualChange();
            runNextChangeTask();
            if (isCleaning()) {
                observer.onDataRemoved();
            }
        }
        return before.bytes() - store().bytes();
    }

    /** Returns the bytes that are being compacted or wait for a compaction, apart from the newest flushes. */
    public long backlog() {
        unreadBacklogs.forEach((table, backlog) -> {
            long bytes = backlog.getAsLong();
            totalBacklog += bytes - backlogs.getOrDefault(table, 0L);
            backlogs.put(table, bytes);
        });
        unreadBacklogs.clear();
        return totalBacklog;
    }

    /** Returns how many bytes of the table's background writes compactions have copied so far. */
    public long compactedWrites(TableId table) {
        return files.compactedWrites(table);
    }

    /** Brings the backlogs up to date. */
    void updateBacklogs() {
        files.takeBacklogs(unreadBacklogs::put);
    }

    /**
     * Completes the running compactions and all that follow from them, without taking time, so that their peak is known.
     * The backlogs keep their values.
     */
    public void finishCompactions() {
        addToJournal(Change.NONE);
        if (!isCleaning() && !faults.isReadOnly()) {
            files.finishRewrites(files.usedBytes() + freeBytes(), this::recordPeak);
        }
        audit.requestRecount();
        recordPeak();
    }

    /** Returns the highest {@link #usage} from now until the compactions have ended, if nothing else happens. Changes nothing. */
    public DiskUsage projectedPeak() {
        var levels = new ArrayList<>(List.of(usage()));
        if (isRewriting() && !isCleaning()) {
            var future = new SizedFiles(files);
            future.finishRewrites(files.usedBytes() + freeBytes(), () -> levels.add(usageWith(future)));
        }
        return levels.stream().reduce(DiskUsage.NONE, DiskUsage::max);
    }

    /** Moves a table's data in the ranges from the live table to the {@link SetAsideData}, and stops the rewrites. */
    void setAside(TableId table, Coverage ranges) {
        recordPeak();
        files.removeRanges(table, ranges).forEach(part -> setAsideData.add(table, part));
        publishChange(replay -> replay.files.removeRanges(table, ranges));
        observer.onDataRemoved();
    }

    /** Makes the data that was set aside for the ranges of a table live again. */
    void restore(TableId table, Coverage ranges) {
        var parts = setAsideData.within(table, ranges);
        reduceSetAsideData(table, part -> part.outside(ranges));
        files.add(table, parts, Origin.COMPACTED);
        publishChange(
                ring.isUncertain(table) ? replay -> replay.files.add(table, parts, Origin.COMPACTED) : Change.NONE);
    }

    /** Replaces each set-aside part of a table with the part that the function returns, and frees the rest. */
    void reduceSetAsideData(TableId table, UnaryOperator<SizedData> partToKeep) {
        if (setAsideData.hasTable(table)) {
            recordPeak();
            setAsideData.reduce(table, partToKeep);
            maybeJournalGradualChange();
        }
    }
}
