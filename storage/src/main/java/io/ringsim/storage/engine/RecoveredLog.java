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
    /** The position of the last replayed mutation, which stands for the end of the log until the log is open. */
    private CommitLogPosition lastReplayed = CommitLogPosition.NONE;

    /** Whether the disk has been too full for a step of the recovery. */
    private boolean isFull;

    /** Whether the old segments wait for the flush of their mutations. */
    private boolean isDiscardPending;

    /**
     * Replays the log and opens it for writes. The old segments are kept if any table is quarantined. On a full disk, they are
     * kept until {@link #discardIfFlushed} succeeds.
     */
    ReplayReport recover(
            Disk disk,
            String directory,
            Partitioner partitioner,
            Tables tables,
            EngineSettings settings,
            WriteBehind writeBehind)
            throws IOException {
        var report = LogReplay.replay(
                disk,
                directory,
                settings.commitLog(),
                partitioner,
                table -> tables.find(table).flatMap(RecoveredLog::flushedPositions),
                (mutation, position) -> apply(mutation, position, disk, tables, settings));
        var openLog = CommitLog.open(disk, directory, settings.commitLog(), highestKnownPosition(tables), writeBehind);
        openLog.setSegmentInUseCheck(segment -> tables.all().stream().anyMatch(store -> store.needsSegment(segment)));
        log = openLog;
        if (report.segments() == 0) {
            // Creates the first segment. An open store always has one, so a host can detect that segments were deleted.
            Reserve.use(disk, openLog::discardReplayed);
        }
        // The mutations of a quarantined table were not replayed, so the old segments may go only if all tables flush.
        isDiscardPending = flushAll(disk, tables);
        runToleratingFullDisk(disk, () -> discardIfFlushed(disk, tables));
        return report;
    }

    /** Frees the replayed segments if they still exist and all tables have flushed the replayed mutations. */
    void discardIfFlushed(Disk disk, Tables tables) throws IOException {
        if (isDiscardPending && tables.all().stream().noneMatch(TableStore::hasSealedMemtable)) {
            Reserve.useHalf(disk, log()::discardReplayed);
            isDiscardPending = false;
        }
    }

    /**
     * Runs a step of the recovery, and continues the recovery if the disk is too full for the step. Rethrows the
     * failure if the disk has no {@link Reserve}, because the node could then not even save its node record.
     */
    private void runToleratingFullDisk(Disk disk, Reserve.Write step) throws IOException {
        try {
            step.run();
        } catch (NoSpaceLeftException full) {
            if (!Reserve.exists(disk)) {
                throw full;
            }
            isFull = true;
        }
    }

    /** Returns the log positions whose mutations the table has in SSTables, or empty if the table is quarantined. */
    private static Optional<FlushedPositions> flushedPositions(TableStore store) {
        return store.quarantineCause().isPresent()
                ? Optional.empty()
                : Optional.of(FlushedPositions.NOTHING.union(CommitLogPosition.NONE, store.flushedPosition()));
    }

    private void apply(Mutation mutation, CommitLogPosition position, Disk disk, Tables tables, EngineSettings settings)
            throws IOException {
        lastReplayed = position;
        for (var update : mutation.updates()) {
            var store = tables.find(update.table()).orElse(null);
            if (store == null || store.quarantineCause().isPresent()) {
                continue;
            }
            store.apply(update.partition(), position);
            if (!isFull && store.memtableBytes() >= settings.memtables().bytes()) {
                runToleratingFullDisk(disk, store::flushNow);
            }
        }
    }

    /** Returns the highest log position that an earlier run may have assigned. */
    private CommitLogPosition highestKnownPosition(Tables tables) {
        var highest = lastReplayed;
        for (var store : tables.all()) {
            if (store.flushedPosition().isAfter(highest)) {
                highest = store.flushedPosition();
            }
        }
        return highest;
    }

    /** Flushes all tables. Returns false if a table is quarantined, in which case the old segments must be kept. */
    private boolean flushAll(Disk disk, Tables tables) throws IOException {
        boolean isComplete = true;
        for (var store : tables.all()) {
            if (store.quarantineCause().isPresent()) {
                isComplete = false;
            } else if (store.memtableBytes() > 0) {
                runToleratingFullDisk(disk, store::flushNow);
            }
        }
        return isComplete;
    }

    CommitLog log() {
        return requireNonNull(log);
    }

    @Override
    public CommitLogPosition appendedPosition() {
        var openLog = log;
        return openLog == null ? lastReplayed : openLog.appendedPosition();
    }

    @Override
    public void sync(CommitLogPosition upTo) throws IOException {
        var openLog = log;
        if (openLog != null) {
            openLog.sync(upTo);
        }
    }

    @Override
    public void markClean(TableId table, CommitLogPosition from, CommitLogPosition upTo) throws IOException {
        var openLog = log;
        if (openLog != null) {
            openLog.markClean(table, from, upTo);
        }
    }
}
