package io.ringsim.storage.commitlog;

import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.storage.codec.MutationCodec;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.WriteBehind;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of all mutations that are not yet in SSTables. {@link #append} buffers a mutation in memory.
 * {@link #writeThrough} writes it to the operating system, so that it survives a process crash. {@link #sync} fsyncs
 * it, so that it survives a power loss.
 *
 * <p>Thread-safe, and starts no threads. Each append atomically reserves space in the current {@link Section}
 * and fills that space concurrently with other appends. A thread that finds the section full, or needs it written,
 * swaps in a new section, waits for the remaining writers, and writes the old section. Other threads append to the new
 * section in the meantime, and return at once if their entry is already written. One write or fsync therefore covers
 * many appends (group commit).
 *
 * <p>When the disk is full, appends throw {@link NoSpaceLeftException} as soon as the buffers are full
 * too, and succeed again when space is available. After a failed fsync the log rejects all writes, because the state of
 * the data on disk is unknown and a second fsync would not report the loss.
 */
public final class CommitLog implements Closeable {
    private final CommitLogSettings settings;
    private final LogSegments segments;
    private final Sections sections;
    private final WriteBehind writeBehind;
    /** The number of the first segment that this instance creates; see {@link SegmentFormat}. */
    private final long generation;

    /** Held while segments are fsynced or freed. Must be acquired before {@link #writeLock}. */
    private final ReentrantLock syncLock = new ReentrantLock();

    /** Held while a section is swapped out and written. */
    private final SpinThenParkLock writeLock = new SpinThenParkLock();

    private final UnsyncedSegments unsynced;
    private volatile Section current;
    /** The section that was swapped out and is not written yet. It stays here if its write fails, for a retry. */
    private @Nullable Section unwrittenSection;

    private volatile CommitLogPosition writtenPosition;
    private volatile CommitLogPosition durablePosition;

    /** Held while the {@link SyncMark} is written. No append or fsync of a segment waits for it. */
    private final ReentrantLock markLock = new ReentrantLock();

    /** The position in the {@link SyncMark}. */
    private volatile CommitLogPosition markedPosition;

    /** The reason why the log rejects all writes: an fsync has failed, or the log is closed. */
    private volatile @Nullable IOException failure;

    private CommitLog(LogSegments segments, CommitLogSettings settings, WriteBehind writeBehind) {
        this.settings = settings;
        this.segments = segments;
        this.writeBehind = writeBehind;
        this.unsynced = new UnsyncedSegments(2L * settings.bufferSize());
        this.sections = new Sections(settings, segments);
        this.generation = segments.nextNumber();
        this.current = Section.placeholder(generation);
        this.writtenPosition = current.endPosition();
        this.durablePosition = writtenPosition;
        this.markedPosition = new CommitLogPosition(generation, 0);
    }

    /**
     * Opens the log for new writes. Existing segments remain until {@link #discardReplayed}; replay them first.
     *
     * @param highestKnown the highest position that the store has recorded; new entries get higher positions, even if the
     *     segment files were deleted
     * @param writeBehind runs background fsyncs while appends continue, so that {@code sync} has little left to do
     */
    public static CommitLog open(
            Disk disk,
            String directory,
            CommitLogSettings settings,
            CommitLogPosition highestKnown,
            WriteBehind writeBehind)
            throws IOException {
        var segments = LogSegments.open(disk, directory, settings);
        segments.skipNumbersUpTo(highestKnown.segment());
        return new CommitLog(segments, settings, writeBehind);
    }

    /**
     * Returns whether a file name is that of a segment. Once a log has created its first segment, its directory always
     * contains at least one, even after a crash.
     */
    public static boolean isSegment(String name) {
        return SegmentFormat.parseSegmentNumber(name).isPresent();
    }

    /**
     * Appends a mutation to the in-memory buffer.
     *
     * @return the position just after the new entry
     * @throws MutationTooLargeException if the serialized mutation exceeds the maximum mutation size
     * @throws IOException if the buffer is full and cannot be written, or the log has failed or is closed; the mutation
     *     was not appended
     */
    public CommitLogPosition append(Mutation mutation) throws IOException {
        int size = MutationCodec.size(mutation);
        if (size < 0 || size > settings.maxMutationSize()) {
            throw new MutationTooLargeException(mutation, Integer.toUnsignedLong(size), settings.maxMutationSize());
        }
        int entrySize = size + SegmentFormat.ENTRY_OVERHEAD;
        while (true) {
            checkUsable();
            var section = current;
            int offset = section.reserve(entrySize);
            if (offset != Section.NO_ROOM) {
                try {
                    return section.put(offset, mutation, size, observer());
                } finally {
                    section.release();
                }
            }
            makeRoom(section, entrySize);
        }
    }

    /** Replaces a section that has no room for an entry, unless another thread has already replaced it. */
    private void makeRoom(Section full, int entrySize) throws IOException {
        writeLock.lock();
        try {
            if (current == full) {
                checkUsable();
                replaceCurrent(entrySize);
            }
        } finally {
            writeLock.unlock();
        }
        syncInBackgroundIfDue();
    }

    /**
     * Schedules a background fsync if enough bytes are unsynced. Must be called without the locks, because the executor
     * may run the task inline.
     */
    private void syncInBackgroundIfDue() {
        if (unsynced.pollSyncDue()) {
            writeBehind.submit(this::syncInBackground);
        }
    }

    /**
     * Writes all entries up to the position to the operating system, without an fsync. These entries then survive a
     * process crash.
     */
    public void writeThrough(CommitLogPosition position) throws IOException {
        if (!writeLock.lockUnless(() -> !position.isAfter(writtenPosition))) {
            return;
        }
        try {
            checkUsable();
            writeAll();
        } finally {
            writeLock.unlock();
        }
        syncInBackgroundIfDue();
    }

    /**
     * Fsyncs all entries appended so far. Blocks until the sync completes.
     *
     * @return the position up to which the log is durable
     * @throws IOException if the write fails, which can be retried, or if the fsync fails, after which the log rejects
     *     all writes
     */
    public CommitLogPosition sync() throws IOException {
        return sync(appendedPosition());
    }

    /**
     * Fsyncs all entries appended so far, unless the log is already durable up to {@code position}. Blocks, and returns
     * the durable position.
     */
    public CommitLogPosition sync(CommitLogPosition position) throws IOException {
        if (!position.isAfter(durablePosition)) {
            return durablePosition;
        }
        syncLock.lock();
        try {
            if (position.isAfter(durablePosition)) {
                checkUsable();
                writeAndForce();
            }
            return durablePosition;
        } finally {
            syncLock.unlock();
        }
    }

    /** Writes and fsyncs all appended entries. The caller must hold {@link #syncLock}. */
    private void writeAndForce() throws IOException {
        try {
            writeAndPreallocate();
        } catch (NoSpaceLeftException full) {
            // Fsync the entries that were written before the disk filled up, because they may have been acknowledged.
            forceWritten();
            throw full;
        }
        forceWritten();
    }

    private void writeAndPreallocate() throws IOException {
        writeLock.lock();
        try {
            writeAll();
            maybePreallocate();
        } finally {
            writeLock.unlock();
        }
    }

    /** Fsyncs the written entries in the background, while other threads append. */
    private void syncInBackground() {
        syncLock.lock();
        try {
            if (failure == null) {
                forceWritten();
            }
        } catch (IOException alreadyRecorded) {
            // A failed fsync is recorded in 'failure' and reported to later writes. Unfreed segments are freed later.
        } finally {
            syncLock.unlock();
        }
    }

    /**
     * Fsyncs the entries that have been written, and then frees the segments that are no longer needed. The caller must
     * hold {@link #syncLock}. This method does not take {@link #writeLock} for the fsync itself, so that other threads can
     * write in the meantime.
     */
    private void forceWritten() throws IOException {
        CommitLogPosition upTo;
        List<Segment> segmentsToSync;
        writeLock.lock();
        try {
            upTo = writtenPosition;
            segmentsToSync = unsynced.take();
        } finally {
            writeLock.unlock();
        }
        forceOrFailLog(segmentsToSync, upTo);
        durablePosition = upTo;
        observer().onSynced(upTo);

        writeLock.lock();
        try {
            segments.closeAndFreeSynced(segmentsToSync, unsynced);
        } finally {
            writeLock.unlock();
        }
    }

    /** Fsyncs the segments. After a failure, the log rejects all writes. */
    private void forceOrFailLog(List<Segment> segmentsToSync, CommitLogPosition upTo) throws IOException {
        try {
            for (var segment : segmentsToSync) {
                segment.force();
            }
            if (!Assertion.FSYNC_COVERS_EARLIER_WRITES.check(
                    segments.isSynced(durablePosition, upTo), "missed %s", upTo)) {
                throw new IOException("internal error: the fsync did not cover position " + upTo);
            }
        } catch (IOException cause) {
            failure = new IOException(
                    "the commit log rejects writes because an fsync failed; check the disk and restart: "
                            + cause.getMessage(),
                    cause);
            throw cause;
        }
    }

    /**
     * Preallocates the segment file if a small write has just extended it, so that later fsyncs need not update the
     * file size.
     */
    private void maybePreallocate() throws IOException {
        var segment = current.segment();
        boolean isSmallWrite = writtenPosition.segment() == durablePosition.segment()
                && writtenPosition.offset() - durablePosition.offset() < settings.growAhead() / 4;
        boolean hasExtendedFile = segment.isPresent() && segment.get().length() == writtenPosition.offset();
        if (isSmallWrite && hasExtendedFile) {
            segment.get()
                    .grow(Math.min((long) writtenPosition.offset() + settings.growAhead(), settings.segmentSize()));
        }
    }

    /** Returns whether {@link #markSynced} has a new position to record, and would not wait for an earlier call. */
    public boolean needsSyncMark() {
        return durablePosition.isAfter(markedPosition) && !markLock.isLocked();
    }

    /**
     * Records the durable position outside the segments, so that replay reports later damage to the newest entries as
     * corruption. Blocks on an fsync, for which no write waits. Does nothing if the disk has no space for the first mark.
     */
    public void markSynced() throws IOException {
        mark(/* isClosed= */ false);
    }

    /** Like {@link #markSynced}, and also records {@link SyncMark#isClosed}. */
    public void markClosed() throws IOException {
        mark(/* isClosed= */ true);
    }

    private void mark(boolean isClosed) throws IOException {
        markLock.lock();
        try {
            var durable = durablePosition;
            if (isClosed || durable.isAfter(markedPosition)) {
                boolean isFirst = markedPosition.equals(new CommitLogPosition(generation, 0));
                segments.write(new SyncMark(generation, durable, isClosed), isFirst);
                markedPosition = durable;
            }
        } catch (NoSpaceLeftException full) {
            // The next call tries again.
        } finally {
            markLock.unlock();
        }
    }

    /** Replaces the observer of this log. */
    public void observe(CommitLogObserver newObserver) {
        segments.observe(newObserver);
    }

    /**
     * Sets the predicate that tells, for a segment number, whether a memtable still holds a write from that segment. The
     * log asserts that the predicate is false before it frees a segment.
     */
    public void setSegmentInUseCheck(LongPredicate isNeeded) {
        segments.setSegmentInUseCheck(isNeeded);
    }

    /** Returns the inventory in which this log lists its segments. */
    public Inventory inventory() {
        return segments.inventory();
    }

    public CommitLogObserver observer() {
        return segments.observer();
    }

    /** Returns the position after the last appended entry. */
    public CommitLogPosition appendedPosition() {
        return current.endPosition();
    }

    /** Returns the position up to which the log has been written to the operating system. */
    public CommitLogPosition writtenPosition() {
        return writtenPosition;
    }

    /** Returns the position up to which the log has been fsynced. */
    public CommitLogPosition durablePosition() {
        return durablePosition;
    }

    /**
     * Records that the table's mutations in the interval ({@code after}, {@code upTo}] have been flushed. A segment
     * without unflushed mutations is freed once it is complete and fsynced.
     */
    public void markClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) throws IOException {
        syncLock.lock();
        writeLock.lock();
        try {
            segments.markClean(table, after, upTo);
            observer().onMarkedClean(table, after, upTo);
            segments.freeClean(unsynced);
        } finally {
            writeLock.unlock();
            syncLock.unlock();
        }
    }

    /**
     * Frees the segments that existed when the log was opened. Call this only after all mutations replayed from them
     * have been flushed.
     */
    public void discardReplayed() throws IOException {
        writeLock.lock();
        try {
            if (current.segment().isEmpty()) {
                // Create a segment first: after a restart, segment numbers continue from the existing files.
                checkUsable();
                replaceCurrent(SegmentFormat.ENTRY_OVERHEAD);
            }
            segments.discardReplayed();
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Frees the disk space that no unflushed mutation needs: the spare files, and the current segment if it is clean. A failed
     * call can be retried.
     */
    public void shrink() throws IOException {
        writeLock.lock();
        try {
            checkUsable();
            segments.deleteSpares();
            boolean isUsedAndClean = current.end() > 0
                    && current.segment().orElseThrow().dirtyTables().isEmpty();
            if (isUsedAndClean) {
                replaceCurrent(Sections.NEW_SEGMENT);
            }
        } finally {
            writeLock.unlock();
        }
        sync();
    }

    /** Returns the disk space that the log uses. */
    public LogUsage usage() {
        writeLock.lock();
        try {
            return segments.usage();
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Returns the position up to which tables must be flushed to bring the log below its total space limit, or empty if
     * the log is within the limit.
     */
    public Optional<CommitLogPosition> overflow() {
        writeLock.lock();
        try {
            return segments.overflow();
        } finally {
            writeLock.unlock();
        }
    }

    /** Returns the tables that have unflushed mutations up to the position, sorted. */
    public List<TableId> dirtyTables(CommitLogPosition upTo) {
        writeLock.lock();
        try {
            return segments.dirtyTables(upTo);
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Fsyncs the log, and writes an end marker, so that replay reports any damaged byte as corruption. A failed call can
     * be retried.
     */
    @Override
    public void close() throws IOException {
        syncLock.lock();
        writeLock.lock();
        try {
            if (failure == null) {
                sync();
                writeEndMarker(current);
                failure = new IOException("the commit log is closed");
            }
            segments.close();
        } finally {
            writeLock.unlock();
            syncLock.unlock();
        }
    }

    private void writeEndMarker(Section last) throws IOException {
        last.seal();
        last.awaitWriters();
        last.markClosing();
        last.write(generation, durablePosition);
        if (last.segment().isPresent()) {
            last.segment().get().force();
        }
    }

    /** Writes all appended entries to the file. The caller must hold {@link #writeLock}. */
    private void writeAll() throws IOException {
        writeUnwrittenSection();
        var end = current.endPosition();
        if (current.beginsAt(end)) {
            writtenPosition = end;
        } else {
            replaceCurrent(/* entrySize= */ 0);
        }
    }

    /**
     * Swaps in an empty section, and writes the old section. The caller must hold {@link #writeLock}.
     *
     * <p>The old section is sealed first, because its end is the start of its successor. It is written only after the
     * appends that have reserved space in it have finished.
     *
     * @param entrySize the room that the new section must have, as {@link Sections#createSuccessor} defines it
     */
    private void replaceCurrent(int entrySize) throws IOException {
        writeUnwrittenSection();
        var full = current;
        full.seal();
        try {
            current = sections.createSuccessor(full, entrySize);
        } catch (IOException cause) {
            full.unseal();
            throw cause;
        }
        full.awaitWriters();
        unwrittenSection = full;
        writeUnwrittenSection();
    }

    /** Writes the swapped-out section, if it is not written yet. The caller must hold {@link #writeLock}. */
    private void writeUnwrittenSection() throws IOException {
        var section = unwrittenSection;
        if (section == null) {
            return;
        }
        section.write(generation, durablePosition);
        unwrittenSection = null;
        writtenPosition = section.endPosition();
        if (section.length() > 0) {
            observer().onWritten(writtenPosition);
        }
        sections.recycle(section);
        unsynced.add(section);
    }

    private void checkUsable() throws IOException {
        var cause = failure;
        if (cause != null) {
            throw new IOException(cause.getMessage(), cause);
        }
    }
}
