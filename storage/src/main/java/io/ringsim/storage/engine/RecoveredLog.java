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
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables' view of the commit log, both during replay and after the log is open for writes. Recovery replays the
 * mutations that are not in SSTables and flushes them, so that the old segments can be discarded.
 */
final class RecoveredLog implements CommitLogAccess {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredLog.class);

    private volatile @Nullable CommitLog log;
    /** The position of the last replayed mutation, which stands for the end of the log until the log is open. */
    private CommitLogPosition lastReplayed = CommitLogPosition.NONE;

    /** Whether the disk has been too full for a step of the recovery. */
    private boolean isFull;

    /** The tables whose mutations are not replayed. It is fixed before the replay, during which a salvage may end. */
    private List<TableStore> skipped = List.of();

    /** Whether the old segments wait for the flush of their mutations. */
    private boolean isDiscardPending;

    /**
     * Replays the log and opens it for writes. The old segments are kept if a table does not accept the replay. On a full disk, they are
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
        skipped = tables.all().stream().filter(store -> !store.acceptsReplay()).toList();
        var report = LogReplay.replay(
                disk,
                directory,
                settings.commitLog(),
                partitioner,
                table -> tables.find(table).flatMap(this::flushedPositions),
                (mutation, position) -> apply(mutation, position, disk, tables, settings));
        report.torn().forEach(region -> LOG.info("ignoring a torn write: {}", region));
        var openLog = CommitLog.open(disk, directory, settings.commitLog(), highestKnownPosition(tables), writeBehind);
        openLog.setSegmentInUseCheck(segment -> tables.all().stream().anyMatch(store -> store.needsSegment(segment)));
        log = openLog;
        if (report.segments() == 0) {
            // Creates the first segment. An open store always has one, so a host can detect that segments were deleted.
            Reserve.use(disk, openLog::discardReplayed);
        }
        for (var store : tables.all()) {
            if (store.memtableBytes() > 0) {
                runToleratingFullDisk(disk, store::flushNow);
            }
        }
        isDiscardPending = skipped.isEmpty();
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

    /** Returns the log positions whose mutations the table has in SSTables, or empty if the table is skipped. */
    private Optional<FlushedPositions> flushedPositions(TableStore store) {
        return skipped.contains(store)
                ? Optional.empty()
                : Optional.of(FlushedPositions.NOTHING.union(CommitLogPosition.NONE, store.flushedPosition()));
    }

    private void apply(Mutation mutation, CommitLogPosition position, Disk disk, Tables tables, EngineSettings settings)
            throws IOException {
        lastReplayed = position;
        for (var update : mutation.updates()) {
            var store = tables.find(update.table()).orElse(null);
            if (store == null || skipped.contains(store)) {
                continue;
            }
            store.apply(update.partition(), mutation.createdAtSeconds(), position);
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
