package io.ringsim.storage.engine;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.commitlog.FlushedPositions;
import io.ringsim.storage.commitlog.LogReplay;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.WriteBehind;
import io.ringsim.storage.table.CommitLogAccess;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tables' view of the commit log, both during replay and after the log is open for writes. Recovery replays the
 * mutations that are not in SSTables and flushes them, so that the old segments can be discarded.
 */
final class RecoveredLog implements CommitLogAccess {
    private volatile @Nullable CommitLog log;
    private CommitLogPosition replayed = CommitLogPosition.NONE;

    /** Whether the disk has been too full for a step of the recovery. */
    private boolean isFull;

    /** Whether the old segments wait for the flush of their mutations. */
    private boolean isDiscardPending;

    /** Replays the log and opens it for writes. The old segments are kept if any table is quarantined. On a full disk, they are kept until {@link #discardIfFlushed} succeeds. */
    ReplayReport recover(
            Disk disk,
            String directory,
            Partitioner partitioner,
            Tables tables,
            EngineSettings settings,
            WriteBehind writeBehind)
            throws IOException {
        var report = LogReplay.of(
                disk,
                directory,
                settings.commitLog(),
                partitioner,
                table -> tables.find(table).flatMap(RecoveredLog::flushed),
                (mutation, position) -> apply(mutation, position, disk, tables, settings));
        var opened = CommitLog.open(disk, directory, settings.commitLog(), known(tables), writeBehind);
        opened.protect(segment -> tables.all().stream().anyMatch(store -> store.needsSegment(segment)));
        log = opened;
        if (report.segments() == 0) {
            // Creates the first segment. An open store always has one, so a host can detect that segments were deleted.
            Reserve.use(disk, opened::discardReplayed);
        }
        isDiscardPending = flushAll(disk, tables);
        unlessFull(disk, () -> discardIfFlushed(disk, tables));
        return report;
    }

    /** Frees the replayed segments, unless a table has yet to flush their mutations. */
    void discardIfFlushed(Disk disk, Tables tables) throws IOException {
        if (isDiscardPending && tables.all().stream().noneMatch(TableStore::hasSealed)) {
            Reserve.useHalf(disk, log()::discardReplayed);
            isDiscardPending = false;
        }
    }

    /** A store opens on a full disk only if it has a reserve, because its node must be able to save its record. */
    private void unlessFull(Disk disk, Reserve.Write step) throws IOException {
        try {
            step.run();
        } catch (NoSpaceLeftException full) {
            if (!Reserve.exists(disk)) {
                throw full;
            }
            isFull = true;
        }
    }

    private static Optional<FlushedPositions> flushed(TableStore store) {
        return store.quarantined().isPresent()
                ? Optional.empty()
                : Optional.of(FlushedPositions.NOTHING.and(CommitLogPosition.NONE, store.flushed()));
    }

    private void apply(Mutation mutation, CommitLogPosition position, Disk disk, Tables tables, EngineSettings settings)
            throws IOException {
        replayed = position;
        for (var update : mutation.updates()) {
            var store = tables.find(update.table())
                    .filter(table -> table.quarantined().isEmpty());
            if (store.isPresent()) {
                store.get().apply(update.partition(), position);
                if (!isFull
                        && store.get().memtableBytes() >= settings.memtables().bytes()) {
                    unlessFull(disk, store.get()::flushNow);
                }
            }
        }
    }

    /** Returns the highest log position that an earlier run may have assigned. */
    private CommitLogPosition known(Tables tables) {
        var highest = replayed;
        for (var store : tables.all()) {
            highest = store.flushed().compareTo(highest) > 0 ? store.flushed() : highest;
        }
        return highest;
    }

    /** Flushes all tables. Returns false if a table is quarantined, in which case the old segments must be kept. */
    private boolean flushAll(Disk disk, Tables tables) throws IOException {
        boolean isComplete = true;
        for (var store : tables.all()) {
            if (store.quarantined().isPresent()) {
                isComplete = false;
            } else if (store.memtableBytes() > 0) {
                unlessFull(disk, store::flushNow);
            }
        }
        return isComplete;
    }

    CommitLog log() {
        return requireNonNull(log);
    }

    @Override
    public CommitLogPosition appended() {
        var opened = log;
        return opened == null ? replayed : opened.appended();
    }

    @Override
    public void sync(CommitLogPosition upTo) throws IOException {
        var opened = log;
        if (opened != null) {
            opened.sync(upTo);
        }
    }

    @Override
    public void markClean(TableId table, CommitLogPosition from, CommitLogPosition upTo) throws IOException {
        var opened = log;
        if (opened != null) {
            opened.markClean(table, from, upTo);
        }
    }
}
