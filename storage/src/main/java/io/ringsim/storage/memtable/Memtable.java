package io.ringsim.storage.memtable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.commitlog.CommitLogPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory writes to a table since its last flush, by partition. Writers update a memtable concurrently. Each
 * partition is an immutable value that is replaced by compare-and-set, so a write to one partition is atomic for
 * readers.
 *
 * <p>A flush {@link #seal}s the memtable at a commit log position. Writes after that position go to the next memtable.
 */
public final class Memtable {
    /** The measured heap overhead, in bytes, of a partition with one row and one cell, excluding names and values. */
    private static final int PARTITION_OVERHEAD = 350;

    private static final long ROW_OVERHEAD = 200;
    private static final long INDEX_ENTRY_OVERHEAD = 64;
    private static final long CELL_OVERHEAD = 128;

    /**
     * The number of leading cells in a row for which no {@link #CELL_OVERHEAD} is counted, unless they are collection
     * elements.
     */
    private static final int FREE_CELLS = 4;

    private final TableMetadata table;
    private final Partitions partitions;
    private final CommitLogPosition from;
    private final long createdNanos;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong operations = new AtomicLong();
    private final AtomicLong minTimestamp = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong oldestWriteSeconds = new AtomicLong(Long.MAX_VALUE);
    private final ConcurrentSkipListSet<IndexedKey> indexedKeys = new ConcurrentSkipListSet<>(IndexedKey.ORDER);
    /** The commit log segments that have a write of this memtable. */
    private final Set<Long> segments = new ConcurrentSkipListSet<>();

    private volatile @Nullable CommitLogPosition sealedAt;

    /** An entry of a secondary index. */
    private record IndexedKey(long term, Key key) {
        static final Comparator<IndexedKey> ORDER =
                Comparator.comparingLong(IndexedKey::term).thenComparing(IndexedKey::key);
    }

    /**
     * Creates an empty memtable.
     *
     * @param from the commit log position up to which the table's writes are in other memtables or in SSTables
     * @param createdNanos the creation time on the node's clock, in nanoseconds
     */
    public Memtable(TableMetadata table, CommitLogPosition from, long createdNanos) {
        this.table = table;
        this.partitions = new Partitions(table);
        this.from = from;
        this.createdNanos = createdNanos;
    }

    /** Stops accepting writes that are after the given commit log position. */
    public void seal(CommitLogPosition position) {
        sealedAt = position;
    }

    /** Returns true if a write at the commit log position belongs in this memtable rather than in a later one. */
    public boolean accepts(CommitLogPosition position) {
        var end = sealedAt;
        return end == null || position.compareTo(end) <= 0;
    }

    /** Records the commit log position of a write that this memtable is about to take. */
    public void recordLogPosition(CommitLogPosition position) {
        Assertion.MEMTABLE_TAKES_LATER_WRITES.require(
                position.isAfter(from), "a memtable of %s starts at %s, and got %s", table.id(), from, position);
        segments.add(position.segment());
    }

    /** Records the creation time of a write that this memtable is about to take, in seconds since the epoch. */
    public void recordCreationTime(long seconds) {
        if (seconds < oldestWriteSeconds.get()) {
            oldestWriteSeconds.accumulateAndGet(Math.max(0, seconds), Math::min);
        }
    }

    /** Returns the earliest creation time of a write, or 0 if one was undated. */
    public long oldestWriteSeconds() {
        return oldestWriteSeconds.get();
    }

    public boolean hasWriteFrom(long segment) {
        return segments.contains(segment);
    }

    /** Merges an update into the memtable, and returns the change in size, in bytes, which may be negative. */
    public long put(Partition update) {
        return put(update, MergeObserver.NONE);
    }

    /** Merges an update like {@link #put(Partition)}, and reports the merge to an observer. */
    public long put(Partition update, MergeObserver observer) {
        long addedBytes = partitions.put(update, observer) + cellOverhead(update);
        long timestamp = minTimestampOf(update);
        if (timestamp < minTimestamp.get()) {
            minTimestamp.accumulateAndGet(timestamp, Math::min);
        }
        operations.incrementAndGet();
        bytes.addAndGet(addedBytes);
        return addedBytes;
    }

    /** Adds an entry of a secondary index, and returns the change in size, in bytes. */
    public long index(long term, Key key) {
        long addedBytes = indexedKeys.add(new IndexedKey(term, key)) ? INDEX_ENTRY_OVERHEAD : 0;
        bytes.addAndGet(addedBytes);
        return addedBytes;
    }

    /** Returns up to {@code limit} keys that were indexed under the term, in token order, starting at a key or after it. */
    public List<Key> indexedKeys(long term, Key from, boolean inclusive, int limit) {
        var keys = new ArrayList<Key>();
        for (var entry : indexedKeys.tailSet(new IndexedKey(term, from), inclusive)) {
            if (entry.term() != term || keys.size() == limit) {
                break;
            }
            keys.add(entry.key());
        }
        return keys;
    }

    private static long minTimestampOf(Partition update) {
        long oldest =
                update.deletion().isLive() ? Long.MAX_VALUE : update.deletion().markedForDeleteAt();
        oldest = Math.min(oldest, minTimestampOf(update.staticRow()));
        for (int i = 0; i < update.rowCount(); i++) {
            oldest = Math.min(oldest, minTimestampOf(update.row(i)));
        }
        for (var range : update.rangeTombstones()) {
            oldest = Math.min(oldest, range.deletion().markedForDeleteAt());
        }
        return oldest;
    }

    private static long minTimestampOf(Row row) {
        long oldest = row.liveness().isEmpty() ? Long.MAX_VALUE : row.liveness().timestamp();
        if (!row.deletion().isLive()) {
            oldest = Math.min(oldest, row.deletion().markedForDeleteAt());
        }
        for (int i = 0; i < row.size(); i++) {
            oldest = Math.min(oldest, row.cell(i).timestamp());
        }
        return oldest;
    }

    public Optional<Partition> get(Key key) {
        return partitions.get(key);
    }

    /** Returns all partitions in token order. */
    public Iterator<Partition> iterator() {
        return partitions.iterator();
    }

    /** Returns the partitions in token order, starting at the key, or after it if {@code inclusive} is false. */
    public Iterator<Partition> iteratorFrom(Key key, boolean inclusive) {
        return partitions.iteratorFrom(key, inclusive);
    }

    /** Returns whether a partition lies in a non-wrapping range. */
    public boolean hasKeyIn(TokenRange range) {
        Iterator<Partition> candidates = iteratorFrom(new Key(range.left(), Bytes.EMPTY), /* inclusive= */ true);
        while (candidates.hasNext()) {
            var token = candidates.next().key().token();
            if (!token.equals(range.left())) {
                return range.contains(token);
            }
        }
        return false;
    }

    /** Returns the commit log position after which this memtable's writes start. */
    public CommitLogPosition from() {
        return from;
    }

    /** Returns the commit log position at which this memtable was sealed. Throws if it is not sealed. */
    public CommitLogPosition upTo() {
        var end = sealedAt;
        if (end == null) {
            throw new IllegalStateException("the memtable of " + table.id() + " is not sealed yet");
        }
        return end;
    }

    /** Returns the creation time on the node's clock, in nanoseconds. */
    public long createdNanos() {
        return createdNanos;
    }

    /** Returns the estimated heap size, in bytes. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns the number of updates applied. */
    public long operations() {
        return operations.get();
    }

    public long partitionCount() {
        return partitions.count();
    }

    public boolean isEmpty() {
        return operations.get() == 0;
    }

    /** Returns the smallest write timestamp in this memtable. */
    public long minTimestamp() {
        return minTimestamp.get();
    }

    /** Returns the estimated heap size of a partition in bytes, including object overhead. */
    static long footprint(Partition partition) {
        return PARTITION_OVERHEAD + partition.dataSize() + (partition.rowCount() - 1) * ROW_OVERHEAD;
    }

    /**
     * Returns the heap overhead, in bytes, of an update's collection elements, range tombstones and cells of wide rows.
     * This overhead can be many times their data size. A memtable counts the overhead until the flush, even if the
     * cells are overwritten.
     */
    public static long cellOverhead(Partition update) {
        long bytes = 0;
        for (var range : update.rangeTombstones()) {
            bytes += ROW_OVERHEAD
                    + range.slice().from().clustering().size()
                    + range.slice().to().clustering().size();
        }
        bytes += cellOverhead(update.staticRow());
        for (int i = 0; i < update.rowCount(); i++) {
            bytes += cellOverhead(update.row(i));
        }
        return bytes;
    }

    private static long cellOverhead(Row row) {
        long bytes = 0;
        for (int i = 0; i < row.size(); i++) {
            if (i >= FREE_CELLS || row.cell(i).isElement()) {
                bytes += CELL_OVERHEAD;
            }
        }
        return bytes;
    }
}
