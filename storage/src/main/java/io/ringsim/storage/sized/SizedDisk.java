package io.ringsim.storage.sized;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.DiskFaults;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.SizedIncomingFiles.Temporary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The persistent state of a size-only store, which outlives the node's process. A restarted node finds its SSTables and
 * its node record here. Partly received files are deleted at startup.
 */
public final class SizedDisk {
    private final DiskFaults faults = new DiskFaults();
    private final SizedIncomingFiles temporaries = new SizedIncomingFiles();
    private final DiskQueue queue;
    private final SortedMap<TableId, SortedMap<String, Long>> obsolete = new TreeMap<>();
    private final SortedMap<TableId, Integer> generations = new TreeMap<>();
    private final SortedMap<TableId, Long> rewritten = new TreeMap<>();
    private LongSupplier occupied = () -> 0;
    private SizedStore store;
    private NodeRecord record;
    private long storedBytes;
    private long obsoleteBytes;
    private long cleanupBytes;
    private CleanupPacer cleanupPacer = CleanupPacer.NONE;
    private long peak;
    private Consumer<Optional<ReceiveId>> observer = received -> {};
    private Runnable onNextChange = () -> {};

    public SizedDisk(SizedStore store) {
        this(store, NodeRecord.NEW);
    }

    /** Creates the disk of a node that has run before. */
    public SizedDisk(SizedStore store, NodeRecord record) {
        this(store, record, new DiskQueue(StorageSettings.defaults().readBytesPerSecond(), Randomness.of(0)));
    }

    /** Creates a disk with the given queue, which tables with rows may share. */
    public SizedDisk(SizedStore store, NodeRecord record, DiskQueue queue) {
        this.queue = queue;
        this.store = store;
        this.storedBytes = store.bytes();
        this.record = record;
    }

    public static SizedDisk empty() {
        return new SizedDisk(SizedStore.EMPTY);
    }

    /** Returns the live tables. */
    public SizedStore store() {
        return store;
    }

    /** Replaces the observer that is called after each change: with the received files, or with empty after a cleanup. */
    public void observe(Consumer<Optional<ReceiveId>> other) {
        observer = other;
    }

    /** Runs a task once, after the next change of the live tables. Replaces a task that has not run yet. */
    void onNextChange(Runnable task) {
        onNextChange = task;
    }

    public NodeRecord record() {
        return record;
    }

    public DiskFaults faults() {
        return faults;
    }

    public DiskQueue queue() {
        return queue;
    }

    /** Shares the capacity with other data, whose size in bytes the supplier returns. */
    public void shareWith(LongSupplier other) {
        occupied = other;
    }

    /** Returns the free space in bytes, given the capacity. */
    public long free(long capacity) {
        return faults.isFull() ? 0 : Math.max(0, capacity - usedByAll());
    }

    /** Returns the total bytes that streams and cleanups have written to a table. */
    public long rewritten(TableId table) {
        return rewritten.getOrDefault(table, 0L);
    }

    /** Adds flushed data to a table. Data of equal coverage is kept in one SSTable, as if it had been compacted. */
    public void grow(TableId table, Coverage coverage, long bytes) {
        var sstables = new ArrayList<>(store.table(table).sstables());
        var same =
                sstables.stream().filter(any -> any.coverage().equals(coverage)).findFirst();
        same.ifPresent(sstables::remove);
        sstables.add(new SizedSSTable(
                table,
                same.map(SizedSSTable::name).orElseGet(() -> freshName(table)),
                bytes + same.map(SizedSSTable::bytes).orElse(0L),
                coverage));
        replace(table, sstables);
    }

    /** Lets the cleanups of this disk take large steps. */
    public void setCleanupPacer(CleanupPacer pacer) {
        cleanupPacer = pacer;
    }

    CleanupPacer cleanupPacer() {
        return cleanupPacer;
    }

    /** Returns the number of incoming files that are not committed yet. */
    public int temporaries() {
        return temporaries.count();
    }

    /**
     * Returns the disk space used, in bytes: live SSTables, incoming files, a cleanup's copy, and obsolete SSTables that
     * are still being streamed.
     */
    public long used() {
        return storedBytes + temporaries.bytes() + obsoleteBytes + cleanupBytes;
    }

    /** Returns the disk space in bytes that these tables and the {@linkplain #shareWith other data} use. */
    public long usedByAll() {
        return used() + occupied.getAsLong();
    }

    /** Returns the highest value of {@link #usedByAll} since the previous call, as far as these tables have caused it. */
    public long takePeak() {
        long highest = Math.max(peak, usedByAll());
        peak = 0;
        return highest;
    }

    /** Called before any space is freed. */
    private void notePeak() {
        peak = Math.max(peak, usedByAll());
    }

    /** Deletes the incoming files and obsolete SSTables of the previous process. Called at startup. */
    void mount() {
        notePeak();
        onNextChange = () -> {};
        temporaries.clear();
        obsolete.clear();
        obsoleteBytes = 0;
        cleanupBytes = 0;
    }

    public void remember(NodeRecord next) {
        record = next;
    }

    /** Opens an incoming stream. If its bytes fail the disk space check, its first write fails. */
    void begin(ReceiveId id, long bytes, StorageSettings settings) {
        temporaries.begin(id, bytes);
        long incoming = temporaries.outstanding();
        long free = free(settings.capacity());
        if (settings.refusesStream(incoming, free)) {
            temporaries.reject(
                    id,
                    "Not enough disk space for stream: " + Amounts.bytes(incoming)
                            + " are incoming, and only 95 % of the free " + Amounts.bytes(free) + " may be used");
        }
    }

    Optional<String> rejection(ReceiveId id) {
        return temporaries.rejection(id);
    }

    /** Reserves space for the copy that a cleanup is writing, in place of the previous reservation. */
    void reserveForCleanup(long bytes) {
        notePeak();
        cleanupBytes = bytes;
    }

    /** Returns whether a cleanup is rewriting an SSTable. */
    public boolean isCleaning() {
        return cleanupBytes > 0;
    }

    boolean isReceiving(ReceiveId id) {
        return temporaries.isReceiving(id);
    }

    void append(ReceiveId id, int sequence, long length) {
        temporaries.append(id, sequence, length);
    }

    /** Returns the number of bytes written to an incoming file. */
    long received(ReceiveId id, int sequence) {
        return temporaries.received(id, sequence);
    }

    void discard(ReceiveId id, int sequence) {
        temporaries.discard(id, sequence);
    }

    void seal(ReceiveId id, int sequence, Coverage coverage, long stored) {
        temporaries.seal(id, sequence, coverage, stored);
    }

    /** Makes all sealed files live and deletes the unsealed ones. Returns the number of new SSTables. */
    int commit(ReceiveId id) {
        var files = temporaries.remove(id);
        var sstables = new ArrayList<>(store.table(id.table()).sstables());
        for (var file : files) {
            sstables.add(sstableOf(file, id.table()));
            rewritten.merge(id.table(), file.bytes(), Long::sum);
        }
        replace(id.table(), sstables);
        observer.accept(Optional.of(id));
        return files.size();
    }

    void abort(String plan, NodeId peer, int session) {
        notePeak();
        temporaries.abort(plan, peer, session);
    }

    /**
     * Replaces an SSTable with a new one that has the bytes that are left in the remaining ranges. If {@code keep} is true, the old
     * SSTable is still being streamed, and occupies disk space until {@link #drop}.
     */
    void shrink(SizedSSTable old, Coverage remaining, long left, boolean keep) {
        notePeak();
        var sstables = new ArrayList<>(store.table(old.table()).sstables());
        sstables.remove(old);
        if (left > 0) {
            var rest = new Temporary(left, true, remaining);
            sstables.add(sstableOf(rest, old.table()));
            rewritten.merge(old.table(), left, Long::sum);
        }
        replace(old.table(), sstables);
        observer.accept(Optional.empty());
        if (keep) {
            obsolete.computeIfAbsent(old.table(), any -> new TreeMap<>()).put(old.name(), old.bytes());
            obsoleteBytes += old.bytes();
        }
    }

    void drop(TableId table, String sstable) {
        notePeak();
        var kept = obsolete.get(table);
        var dropped = kept == null ? null : kept.remove(sstable);
        obsoleteBytes -= dropped == null ? 0 : dropped;
    }

    private void replace(TableId table, List<SizedSSTable> sstables) {
        store = store.with(new SizedTable(table, sstables));
        storedBytes = store.bytes();
        onNextChange.run();
        onNextChange = () -> {};
    }

    private SizedSSTable sstableOf(Temporary file, TableId table) {
        return new SizedSSTable(table, freshName(table), file.bytes(), file.coverage());
    }

    private String freshName(TableId table) {
        var taken = store.table(table).sstables();
        int generation = generations.getOrDefault(table, taken.size());
        String name;
        do {
            generation++;
            name = SizedTable.nameOf(generation);
        } while (isTaken(name, taken));
        generations.put(table, generation);
        return name;
    }

    private static boolean isTaken(String name, List<SizedSSTable> taken) {
        return taken.stream().anyMatch(sstable -> sstable.name().equals(name));
    }
}
