package io.ringsim.storage.commitlog;

import io.ringsim.data.TableId;
import io.ringsim.storage.disk.DiskFile;
import io.ringsim.storage.disk.NoSpaceLeftException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

/** A commit log file written by this process. Tracks which tables have unflushed mutations in the file. */
final class Segment {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 16).asReadOnlyBuffer();

    /** For each table, the end offsets of its first entry (high 32 bits) and its last entry (low 32 bits). */
    private final ConcurrentMap<TableId, AtomicLong> dirtyIntervals = new ConcurrentHashMap<>();

    private final ConcurrentMap<TableId, FlushedPositions> flushedPositions = new ConcurrentHashMap<>();
    private final long number;
    private final int salt;
    private final DiskFile file;
    private long length;
    private boolean isComplete;

    /** Creates a segment in a file whose current size is {@code length} bytes. */
    Segment(long number, DiskFile file, long length) {
        this.number = number;
        this.salt = SegmentFormat.salt(number);
        this.file = file;
        this.length = length;
    }

    long number() {
        return number;
    }

    int salt() {
        return salt;
    }

    long length() {
        return length;
    }

    void write(ByteBuffer bytes, int offset) throws IOException {
        long end = offset + (long) bytes.remaining();
        file.write(bytes, offset);
        length = Math.max(length, end);
    }

    /** Extends the file with zeros to {@code size} bytes, or as far as the free space allows. */
    void grow(long size) throws IOException {
        try {
            while (length < size) {
                write(ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), size - length)), (int) length);
            }
        } catch (NoSpaceLeftException full) {
            length = file.size();
        }
    }

    void force() throws IOException {
        file.force(/* metadata= */ false);
    }

    /** Marks the segment as complete: no more sections will be written to it. */
    void markComplete() {
        isComplete = true;
    }

    boolean isComplete() {
        return isComplete;
    }

    void close() throws IOException {
        file.close();
    }

    /** Records that the table has an entry that ends at the offset. Thread-safe. */
    void markDirty(TableId table, int end) {
        var interval = dirtyIntervals.get(table);
        if (interval == null) {
            interval = dirtyIntervals.computeIfAbsent(table, any -> new AtomicLong(packInterval(end, end)));
        }
        while (true) {
            long current = interval.get();
            long wider = packInterval(Math.min(firstEnd(current), end), Math.max(lastEnd(current), end));
            if (wider == current || interval.compareAndSet(current, wider)) {
                return;
            }
        }
    }

    /** Records that the table's mutations in the interval ({@code after}, {@code upTo}] have been flushed. */
    void markClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {
        if (dirtyIntervals.containsKey(table)) {
            flushedPositions.merge(table, FlushedPositions.NOTHING.union(after, upTo), FlushedPositions::union);
        }
    }

    /** Returns true if the segment is complete and all its mutations have been flushed. */
    boolean isClean() {
        return isComplete && dirtyIntervals.keySet().stream().noneMatch(this::isDirty);
    }

    /** Returns the tables with unflushed mutations in this segment, sorted. */
    List<TableId> dirtyTables() {
        return dirtyIntervals.keySet().stream().filter(this::isDirty).sorted().toList();
    }

    private boolean isDirty(TableId table) {
        long interval = dirtyIntervals.getOrDefault(table, new AtomicLong()).get();
        return !flushedPositions
                .getOrDefault(table, FlushedPositions.NOTHING)
                .covers(
                        new CommitLogPosition(number, firstEnd(interval)),
                        new CommitLogPosition(number, lastEnd(interval)));
    }

    private static long packInterval(int firstEnd, int lastEnd) {
        return (long) firstEnd << Integer.SIZE | lastEnd;
    }

    private static int firstEnd(long interval) {
        return (int) (interval >>> Integer.SIZE);
    }

    private static int lastEnd(long interval) {
        return (int) interval;
    }
}
